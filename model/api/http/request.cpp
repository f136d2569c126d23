#include "api/http/request.h"

#include "api/authentication/tokens.h"
#include "api/codec/parts.h"
#include "api/custom/versions.h"
#include "api/serving/failures.h"
#include "api/validation/field_error.h"
#include "api/validation/name_rules.h"
#include "base/bytes/base64.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api::http {
namespace {

using base::Json;
using Type = FieldError::Type;

constexpr std::string_view continueVersion = "meta.k8s.io/v1";

std::optional<Failure> invalidOptions(std::string_view options, const FieldErrors& errors,
                                      Version version = oldestVersion) {
    if (errors.empty()) return std::nullopt;
    KindInfo kind;
    kind.group = "meta.k8s.io";
    kind.name = options;
    return invalidObject(kind, "", errors, version);
}

bool parseNumber(std::string_view text, std::int64_t& number) {
    number = base::wholeNumber(text).value_or(-1);
    return number >= 0;
}

std::string quotedText(std::string_view text) {
    return std::string("\"").append(text).append("\"");
}

std::string_view optionsOf(std::string_view method) {
    if (method == "POST") return "CreateOptions";
    if (method == "PUT") return "UpdateOptions";
    return "PatchOptions";
}

// A parameter that is absent or empty leaves `number` as it is.
std::optional<Failure> readInteger(const Url& url, std::string_view name, std::int64_t& number) {
    const std::string text = url.value(name);
    const auto read = base::wholeNumber(text);
    number = read.value_or(number);
    if (read || text.empty()) return std::nullopt;
    return badRequest("strconv.ParseInt: parsing " + quotedText(text) + ": invalid syntax");
}

Json dryRunsIn(const Url& url) {
    Json values = Json::array();
    for (const auto& [name, value] : url.query)
        if (name == "dryRun") values.push_back(value);
    return values;
}

void checkDryRun(const Json& values, FieldErrors& errors) {
    std::vector<BadValue> shown;
    bool known = true;
    for (const Json& value : values) {
        shown.emplace_back(value.dump());
        known = known && value == "All";
    }
    if (!known)
        errors.push_back({Type::NotSupported, "dryRun", BadValue::ofList("string", shown),
                          "supported values: \"All\""});
}

// What the registry is told by a write's URL.
std::optional<Failure> readWriteOptions(const Call& call, const Url& url, Request& request) {
    constexpr std::size_t longestManager = 128;
    FieldErrors errors;
    request.fieldManager = url.value("fieldManager");
    if (request.fieldManager.size() > longestManager)
        errors.push_back({Type::TooLong, "fieldManager", "", "may not be more than 128 bytes"});
    const std::string_view manager = request.fieldManager;
    for (std::size_t i = 0; i < manager.size(); ++i) {
        constexpr char digits[] = "0123456789ABCDEF";
        const auto c = static_cast<unsigned char>(manager[i]);
        if (c < ' ' || c == 127)
            errors.push_back({Type::Invalid, "fieldManager", goQuoted(manager),
                              std::string("invalid character U+00") + digits[c / 16] +
                                  digits[c % 16] + " (at position " + std::to_string(i) + ")"});
    }
    // endpoints/handlers: managerOrUserAgent
    if (request.fieldManager.empty()) request.fieldManager = request.userAgent;
    request.dryRun = url.find("dryRun") != nullptr;
    checkDryRun(dryRunsIn(url), errors);
    const std::string validation = url.value("fieldValidation");
    if (validation == "Strict")
        request.fieldValidation = FieldValidation::Strict;
    else if (validation == "Ignore")
        request.fieldValidation = FieldValidation::Ignore;
    else if (!validation.empty() && validation != "Warn")
        errors.push_back({Type::NotSupported, "fieldValidation", quotedText(validation),
                          R"(supported values: "", "Ignore", "Strict", "Warn")"});
    return invalidOptions(optionsOf(call.method), errors, call.version);
}

std::optional<Failure> readPatch(const Call& call, const Url& url, Request& request) {
    const std::string type = call.contentType.substr(0, call.contentType.find(';'));
    const bool custom = request.kind == Kind::Other;
    if (type == "application/json-patch+json") {
        request.patchType = PatchType::Json;
    } else if (type == "application/merge-patch+json") {
        request.patchType = PatchType::Merge;
    } else if (type == "application/strategic-merge-patch+json" && !custom) {
        request.patchType = PatchType::StrategicMerge;
    } else if (type == "application/apply-patch+yaml") {
        request.patchType = PatchType::Apply;
    } else if (!custom) {
        return Failure{415, "UnsupportedMediaType", "415: Unsupported Media Type",
                       base::shareJson(Json::object())};
    } else {
        return Failure{415,
                       "UnsupportedMediaType",
                       "the body of the request was in an unknown format - accepted media types "
                       "include: application/json-patch+json, application/merge-patch+json, "
                       "application/apply-patch+yaml",
                       {}};
    }
    const bool applies = request.patchType == PatchType::Apply;
    request.force = url.flag("force");
    if (applies && url.value("fieldManager").empty())
        return invalidOptions(
            "PatchOptions", {{Type::Required, "fieldManager", "", "is required for apply patch"}});
    if (!applies && url.find("force"))
        return invalidOptions("PatchOptions", {{Type::Forbidden, "force", "",
                                                "may not be specified for non-apply patch"}});
    return std::nullopt;
}

void readPropagation(const Json& options, Propagation& out, FieldErrors& errors) {
    const Json& policy = codec::at(options, "propagationPolicy");
    if (const Json& orphans = codec::at(options, "orphanDependents"); orphans.is_boolean()) {
        out = orphans.get<bool>() ? Propagation::Orphan : Propagation::Background;
        if (!policy.is_null())
            errors.push_back({Type::Invalid, "propagationPolicy", policy.dump(),
                              "orphanDependents and deletionPropagation cannot be both set"});
    }
    if (policy == "Background")
        out = Propagation::Background;
    else if (policy == "Foreground")
        out = Propagation::Foreground;
    else if (policy == "Orphan")
        out = Propagation::Orphan;
    else if (!policy.is_null())
        errors.push_back({Type::NotSupported, "propagationPolicy", policy.dump(),
                          R"(supported values: "Foreground", "Background", "Orphan", "nil")"});
}

std::optional<Failure> readDeleteParameters(const Url& url, Json& options) {
    options = Json::object();
    std::int64_t seconds = 0;
    if (auto why = readInteger(url, "gracePeriodSeconds", seconds)) return why;
    if (!url.value("gracePeriodSeconds").empty()) options["gracePeriodSeconds"] = seconds;
    if (const std::string* policy = url.find("propagationPolicy"))
        options["propagationPolicy"] = *policy;
    if (url.find("orphanDependents")) options["orphanDependents"] = url.flag("orphanDependents");
    return std::nullopt;
}

// In DeleteOptions, an empty uid and a version of 0 mean "no precondition". If the client sends
// such a value, it is replaced with a value that no object has, so that the precondition fails.
void readDeletePreconditions(const Json& preconditions, DeleteOptions& remove) {
    remove.uid = codec::textAt(preconditions, "uid");
    if (codec::at(preconditions, "uid").is_string() && remove.uid.empty())
        remove.uid = quotedText("");

    if (const Json& version = codec::at(preconditions, "resourceVersion"); version.is_string())
        if (!parseNumber(version.get<std::string>(), remove.resourceVersion) ||
            remove.resourceVersion == 0)
            remove.resourceVersion = -1;
}

// DeleteOptions come in the body. Without one they are parameters of the URL.
std::optional<Failure> readDeletion(const Call& call, const Url& url, Json options,
                                    Request& request) {
    if (!options.is_object())
        if (auto why = readDeleteParameters(url, options)) return why;

    DeleteOptions& remove = request.remove;
    const Json& grace = codec::at(options, "gracePeriodSeconds");
    if (grace.is_number_integer())
        remove.graceSeconds = grace.get<std::int64_t>();
    else if (!grace.is_null())
        return Failure{500,
                       {},
                       std::string("json: cannot unmarshal ") +
                           (grace.is_boolean() ? "bool" : grace.type_name()) +
                           " into Go struct field DeleteOptions.gracePeriodSeconds of type int64",
                       {}};
    if (const Text kind = codec::textAt(options, "kind"); !kind.empty() && kind != "DeleteOptions")
        return Failure{500,
                       {},
                       "no kind " + quotedText(kind) + " is registered for version " +
                           quotedText(codec::textAt(options, "apiVersion")) +
                           R"( in scheme "pkg/apis/meta/internalversion/scheme/register.go:27")",
                       {}};

    readDeletePreconditions(codec::at(options, "preconditions"), remove);
    FieldErrors errors;
    readPropagation(options, remove.propagation, errors);

    // Kubernetes overlooks a dry run in the URL when there is a body. Here it deletes nothing.
    const Json& inBody = codec::at(options, "dryRun");
    const Json dryRuns = inBody.is_array() && !inBody.empty() ? inBody : dryRunsIn(url);
    request.dryRun = !dryRuns.empty();
    checkDryRun(dryRuns, errors);
    return invalidOptions("DeleteOptions", errors, call.version);
}

// The group events.k8s.io has other names for some fields of an Event.
void nameAsCoreEvents(FieldSelector& selector) {
    constexpr std::string_view regarding = "regarding.";
    for (FieldRequirement& each : selector)
        if (each.path.view().starts_with(regarding))
            each.path = "involvedObject." + each.path.str().substr(regarding.size());
        else if (each.path == "reportingController")
            each.path = "reportingComponent";
}

std::optional<Failure> readSelectors(const Url& url, ListOptions& list) {
    if (const std::string text = url.value("labelSelector"); !text.empty()) {
        auto selector = parseLabelSelector(text);
        if (!selector) return badRequest(selector.error().message);
        list.labelSelector = *std::move(selector);
    }
    if (const std::string text = url.value("fieldSelector"); !text.empty()) {
        auto selector = parseFieldSelector(text);
        if (!selector) return badRequest(selector.error().message);
        list.fieldSelector = *std::move(selector);
    }
    return std::nullopt;
}

// Which versions a list or a watch may be asked for, and how.
std::optional<Failure> checkMatch(const Url& url, bool watches) {
    const std::string match = url.value("resourceVersionMatch");
    const std::string version = url.value("resourceVersion");
    const bool initial = url.find("sendInitialEvents") != nullptr;
    FieldErrors errors;
    const auto forbid = [&](bool wrong, const char* why) {
        if (wrong) errors.push_back({Type::Forbidden, "resourceVersionMatch", "", why});
    };
    const auto support = [&](bool known, const char* values) {
        if (!known && match != "NotOlderThan")
            errors.push_back(
                {Type::NotSupported, "resourceVersionMatch", quotedText(match), values});
    };
    const bool continues = !match.empty() && !url.value("continue").empty();
    constexpr const char* notWithContinue =
        "resourceVersionMatch is forbidden when continue is provided";
    if (watches) {
        forbid(initial && match != "NotOlderThan",
               "sendInitialEvents requires setting resourceVersionMatch to NotOlderThan");
        forbid(!initial && !match.empty(),
               "resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided");
        support(match.empty(), R"(supported values: "NotOlderThan")");
        forbid(continues, notWithContinue);
        return invalidOptions("ListOptions", errors);
    }
    forbid(!match.empty() && version.empty(),
           "resourceVersionMatch is forbidden unless resourceVersion is provided");
    forbid(continues, notWithContinue);
    support(match.empty() || match == "Exact", R"(supported values: "Exact", "NotOlderThan", "")");
    forbid(match == "Exact" && version == "0",
           R"(resourceVersionMatch "exact" is forbidden for resourceVersion "0")");
    if (initial)
        errors.push_back(
            {Type::Forbidden, "sendInitialEvents", "", "sendInitialEvents is forbidden for list"});
    return invalidOptions("ListOptions", errors);
}

std::optional<Failure> readList(const Url& url, Request& request) {
    std::int64_t timeout = 0;
    if (auto why = readInteger(url, "timeoutSeconds", timeout)) return why;
    if (auto why = readInteger(url, "limit", request.list.limit)) return why;
    request.list.limit = std::max<std::int64_t>(request.list.limit, 0);
    if (auto why = readSelectors(url, request.list)) return why;
    if (auto why = checkMatch(url, url.flag("watch"))) return why;
    request.list.exact = url.value("resourceVersionMatch") == "Exact";
    if (const std::string token = url.value("continue"); !token.empty()) {
        auto plain = parsedContinue(token);
        if (auto* failure = std::get_if<Failure>(&plain)) return std::move(*failure);
        if (request.resourceVersion > 0)
            return badRequest("specifying resource version is not allowed when using continue");
        request.list.continueToken = std::get<Text>(std::move(plain));
    }
    return std::nullopt;
}

// Without a version a read is up to date; "0" takes whatever the server has.
std::optional<Failure> readVersion(const Url& url, Request& request) {
    const std::string version = url.value("resourceVersion");
    request.resourceVersion = -1;
    if (version.empty() || parseNumber(version, request.resourceVersion)) return std::nullopt;
    const std::string why = "resourceVersion: Invalid value: " + quotedText(version) +
                            ": strconv.ParseUint: parsing " + quotedText(version) +
                            ": invalid syntax";
    // A list in pieces goes to etcd. The watch cache, which answers the others, words it otherwise.
    if (url.find("limit")) return badRequest("invalid resource version: " + why);
    return Failure{500, {}, why, {}};
}

bool readSubresource(const std::string& sub, Request& request) {
    const Kind kind = request.kind;
    if (sub.empty()) return true;
    if (sub == "status" && (info(kind).has(Trait::Status) || kind == Kind::Other))
        request.sub = Subresource::Status;
    else if (sub == "approval" && kind == Kind::CertificateSigningRequest)
        request.sub = Subresource::Approval;
    else if (sub == "scale" && (info(kind).workload.scales() || kind == Kind::Other))
        request.sub = Subresource::Scale;
    else if (sub == "binding" && kind == Kind::Pod)
        request.sub = Subresource::Binding;
    else if (sub == "eviction" && kind == Kind::Pod)
        request.sub = Subresource::Eviction;
    else if (sub == "ephemeralcontainers" && kind == Kind::Pod)
        request.sub = Subresource::EphemeralContainers;
    else if (sub == "resize" && kind == Kind::Pod)
        request.sub = Subresource::Resize;
    else if (sub == "finalize" && kind == Kind::Namespace)
        request.sub = Subresource::Finalize;
    else
        return false;
    return true;
}

// Whether the API allows the call's HTTP method on this resource.
bool mayDo(const Call& call, const Request& request, bool inNamespace) {
    const bool named = !request.name.empty();
    const bool onlyCreated =
        request.sub == Subresource::Binding || request.sub == Subresource::Eviction;
    if (onlyCreated) return call.method == "POST";
    if (call.method == "POST")
        return !named &&
               (inNamespace || !info(request.kind).namespaced || request.kind == Kind::Other);
    if (request.sub == Subresource::Finalize) return call.method == "PUT";
    if (request.sub != Subresource::None && call.method == "DELETE") return false;
    if (call.method == "PUT" || call.method == "PATCH") return named;
    if (call.method == "DELETE")
        return named ||
               (request.kind != Kind::Namespace &&
                (inNamespace || !info(request.kind).namespaced || request.kind == Kind::Other));
    return call.method == "GET";
}

Verb verbForMethod(const std::string& method, bool named) {
    if (method == "POST") return Verb::Create;
    if (method == "PUT") return Verb::Update;
    if (method == "PATCH") return Verb::Patch;
    if (method == "DELETE") return named ? Verb::Delete : Verb::DeleteCollection;
    return named ? Verb::Get : Verb::List;
}

std::optional<Failure> readOptions(const Call& call, const Url& url, Request& request) {
    const Json& body = codec::valueOf(call.body);
    if (call.method == "GET") {
        if (auto why = readVersion(url, request)) return why;
        return request.verb == Verb::List ? readList(url, request) : std::nullopt;
    }
    if (call.method == "DELETE") {
        if (request.verb == Verb::DeleteCollection)
            if (auto why = readSelectors(url, request.list)) return why;
        return readDeletion(call, url, body, request);
    }
    if (auto why = readWriteOptions(call, url, request)) return why;
    request.json = call.body;
    const std::string named = codec::textAt(body, "metadata", "name").str();
    if (call.method == "PUT" && !named.empty() && named != request.name.view())
        return badRequest("the name of the object (" + named +
                          ") does not match the name on the URL (" + request.name + ")");
    if (request.sub == Subresource::Eviction)
        return readDeletion(call, url, codec::at(body, "deleteOptions"), request);
    return call.method == "PATCH" ? readPatch(call, url, request) : std::nullopt;
}

// Sets the kind, namespace, name and subresource that the request is for.
std::optional<Failure> readRequestTarget(const Call& call, const Route& route,
                                         const Resource& resource, Request& request) {
    request.kind = resource.kind;
    request.ns = route.ns;
    request.name = route.name;
    request.apiVersion = resource.apiVersion;
    if (resource.kind == Kind::Other) {
        request.kindName = resource.kindName;
        if (resource.plural != guessPlural(resource.kindName)) request.plural = resource.plural;
    }

    // The old resource "bindings" is pods/binding with the pod's name in the body.
    const bool binds = resource.kind == Kind::Pod && route.plural == "bindings";
    if (binds) request.name = codec::textAt(codec::valueOf(call.body), "metadata", "name");

    const bool known = readSubresource(binds ? "binding" : route.sub, request);
    const bool isCustomSubresource = resource.kind == Kind::Other && !route.sub.empty();
    if (isCustomSubresource &&
        !(known && custom::hasSubresource(resource.customVersion(), request.sub))) {
        request.sub = Subresource::None;
        return notFound(request, route.name);
    }

    const bool misplaced =
        resource.namespaced ? route.ns.empty() && !route.name.empty() : !route.ns.empty();
    if (!known || misplaced) return noSuchResource();
    return std::nullopt;
}

} // namespace

Failure methodNotAllowed() {
    return {405, "MethodNotAllowed",
            "the server does not allow this method on the requested resource",
            base::shareJson(Json::object())};
}

std::variant<base::Ref<Request>, Failure> requestOf(const Call& call, const Url& url,
                                                    const Route& route, const Resource& resource) {
    auto request = base::makeRef<Request>();
    request->userAgent = call.userAgent.substr(0, call.userAgent.find('/'));
    if (auto why = readRequestTarget(call, route, resource, *request)) return std::move(*why);
    if (!mayDo(call, *request, !route.ns.empty())) return methodNotAllowed();

    request->verb = verbForMethod(call.method, !request->name.empty());
    if (auto why = readOptions(call, url, *request)) return std::move(*why);
    for (const char c : {'/', '%'})
        if (base::contains(request->name, c))
            return badRequest("Name parameter invalid: " + goQuoted(request->name) +
                              ": may not contain '" + c + "'");

    if (resource.kind == Kind::Event && resource.apiVersion != "v1")
        nameAsCoreEvents(request->list.fieldSelector);
    if (resource.kind == Kind::Other)
        if (const auto why = custom::unselectableField(resource.customSpec(), resource.apiVersion,
                                                       request->list.fieldSelector))
            return badRequest(*why);
    return request;
}

std::string printedContinue(std::string_view token) {
    const auto [revision, start] = base::cut(token, ':');
    const Json tree = {
        {"v", continueVersion}, {"rv", base::wholeNumber(revision).value_or(0)}, {"start", start}};
    return authentication::tokenText(tree.dump());
}

std::variant<Text, Failure> parsedContinue(std::string_view printed) {
    const std::string invalid = "invalid continue token: continue key is not valid: ";
    const std::optional<std::string> plain = authentication::tokenBytes(printed);
    if (!plain) return badRequest(invalid + "illegal base64 data at input byte 0");
    const auto read = base::parseJson(*plain, {});
    const Json tree = read ? *read : Json();
    if (!tree.is_object())
        return badRequest(invalid + "invalid character '" + plain->substr(0, 1) +
                          "' looking for beginning of value");
    if (codec::textAt(tree, "v") != continueVersion)
        return badRequest(invalid + "server does not recognize this encoded version " +
                          codec::textAt(tree, "v"));
    if (codec::numberAt(tree, "rv") == 0)
        return badRequest(invalid +
                          "incorrect encoded start resourceVersion (version meta.k8s.io/v1)");
    if (codec::textAt(tree, "start").empty())
        return badRequest(invalid + "encoded start key empty (version meta.k8s.io/v1)");
    return Text(std::to_string(codec::numberAt(tree, "rv")) + ":" +
                codec::textAt(tree, "start").str());
}

} // namespace maqueta::api::http
