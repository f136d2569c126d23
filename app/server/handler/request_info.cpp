#include "app/server/handler/request_info.h"

#include "api/admission/webhooks.h"
#include "api/authentication/tokens.h"
#include "api/codec/parts.h"
#include "api/custom/values.h"
#include "api/http/access.h"
#include "api/http/discovery_pages.h"
#include "api/http/reviews.h"
#include "api/kinds/kept.h"
#include "api/managed_fields/typed_tree.h"
#include "api/schema/schema.h"
#include "api/serving/failures.h"
#include "api/view/cluster_view.h"
#include "app/server/discovery/open_api.h"
#include "app/server/handler/body.h"
#include "app/server/handler/list_writer.h"
#include "app/server/transport/account_key.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::app {
namespace {

RequestInfo page(HttpResponse response) {
    RequestInfo result;
    result.page = std::move(response);
    return result;
}

// The router refuses an unknown media type, and the handler an unknown form of a known one.
api::Failure notAcceptable(std::string_view header, const api::http::Route& route) {
    std::string types = "application/json, application/yaml, application/vnd.kubernetes.protobuf";
    if (header.find("as=") != header.npos)
        return {406, "NotAcceptable", "only the following media types are accepted: " + types, {}};
    if (route.name.empty())
        types +=
            ", application/json;stream=watch, application/vnd.kubernetes.protobuf;stream=watch";
    return {406, "NotAcceptable", "406: Not Acceptable\n\nAvailable representations: " + types,
            base::shareJson(base::Json::object())};
}

// Says why a read cannot be answered in the form that it asks for.
std::optional<api::Failure> checkForm(std::string_view header, const RequestInfo& asked) {
    using Form = api::http::Accepted::Form;
    const std::string& include = asked.style.includeObject;
    if (asked.style.accepted.form == Form::Table && !include.empty() && include != "Metadata" &&
        include != "Object" && include != "None")
        return api::badRequest(
            "Unable to convert to Table as requested: includeObject: Invalid value: \"" + include +
            "\": must be 'Metadata', 'Object', 'None', or empty");
    const bool list = asked.request->verb == api::Verb::List;
    const bool wantsList = header.find("as=PartialObjectMetadataList") != header.npos;
    if (asked.style.accepted.form != Form::Metadata || list == wantsList) return std::nullopt;
    const std::string& group = asked.route.group;
    const std::string type =
        (group.empty() ? "core" : group.substr(0, group.find('.'))) + "." + asked.resource.kindName;
    return api::Failure{
        406,
        "NotAcceptable",
        list
            ? "you requested PartialObjectMetadata, but the requested object is a list (*" + type +
                  "List)"
            : "you requested PartialObjectMetadataList, but the requested object is not a list (*" +
                  type + ")",
        {}};
}

// Go's durations are numbers with units, and a lone 0.
std::optional<api::Failure> checkTimeout(const std::string& given) {
    std::string_view rest = given;
    if (rest.starts_with('-') || rest.starts_with('+')) rest.remove_prefix(1);
    if (given.empty() || rest == "0") return std::nullopt;
    do {
        const std::size_t digits = std::min(rest.find_first_not_of("0123456789."), rest.size());
        rest.remove_prefix(digits);
        const std::string unit(rest.substr(0, rest.find_first_of("0123456789.")));
        rest.remove_prefix(unit.size());
        constexpr std::string_view units[] = {"ns", "us", "\xc2\xb5s", "ms", "s", "m", "h"};
        if (digits > 0 && std::find(std::begin(units), std::end(units), unit) != std::end(units))
            continue;

        std::string why = "invalid";
        if (digits > 0) why = unit.empty() ? "missing unit in" : "unknown unit \"" + unit + "\" in";
        return api::badRequest("invalid timeout specified in the request URL - time: " + why +
                               " duration \"" + given + "\"");
    } while (!rest.empty());
    return std::nullopt;
}

HttpResponse noSuchPage() {
    HttpResponse response;
    response.status = 404;
    response.contentType = "text/plain; charset=utf-8";
    response.body = "404 page not found\n";
    return response;
}

HttpResponse responseOf(const api::http::Page& found) {
    HttpResponse response = jsonResponse(found.status, found.content);
    if (found.content.is_string()) response.body = found.content.get<std::string>();
    response.contentType = found.type;
    return response;
}

// Whoever came without a certificate or the token of an account has shown the server's own token,
// and is the administrator.
std::variant<api::authorization::UserInfo, api::Failure> userOf(const HttpRequest& http,
                                                                const store::Table& objects,
                                                                std::int64_t unixNow,
                                                                api::Version version) {
    api::authorization::UserInfo sender = api::authorization::administrator();
    if (http.holder) {
        sender = {http.holder->name, {}, http.holder->groups};
        sender.groups.emplace_back("system:authenticated");
    } else if (!http.accountToken.empty()) {
        auto bearer = api::authentication::bearerOf(http.accountToken, objects, unixNow);
        if (!bearer) return api::http::unauthorized();
        sender = std::move(bearer->user);
    }
    return api::http::permittedUser(sender, http.method, http.target, http.headers, objects,
                                    version);
}

// Adds the empty `details` that the API server sends when a request reaches no object.
api::Failure withDetails(api::Failure failure) {
    if (!failure.details) failure.details = base::shareJson(base::Json::object());
    return failure;
}

bool servesGroup(const api::http::Route& route, const store::Table& definitions,
                 api::Version version) {
    api::http::Url url;
    url.path = route.group.empty() ? std::vector<std::string>{"api", route.version}
                                   : std::vector<std::string>{"apis", route.group, route.version};
    return discoveryPage(url, {}, definitions, version).has_value();
}

bool isBuiltIn(const std::string& group) {
    api::http::Url url;
    url.path = {"apis", group};
    return group.empty() || discoveryPage(url, {}, store::Table(), {}).has_value();
}

api::Failure strictFailure(const api::http::Resource& resource, const std::string& why) {
    const std::string version = resource.apiVersion.substr(resource.apiVersion.find('/') + 1);
    return api::badRequest(resource.kindName + " in version \"" + version +
                           "\" cannot be handled as a " + resource.kindName +
                           ": strict decoding error: " + why);
}

// Sets `asked.body`. Duplicate fields are ignored, warned of or refused, as fieldValidation says.
std::optional<api::Failure> takeBody(const HttpRequest& http, RequestInfo& asked) {
    const std::string header = headerText(http, "Content-Type");
    const std::string type = base::lowerCase(header.substr(0, header.find(';')));
    const bool readable = type.empty() || type == "application/json" ||
                          type == "application/yaml" ||
                          type == "application/vnd.kubernetes.protobuf";
    if (!readable && !http.body.empty() && http.method != "PATCH" && http.method != "GET")
        return api::Failure{415,
                            "UnsupportedMediaType",
                            "the body of the request was in an unknown format - accepted media "
                            "types include: application/json, application/yaml, "
                            "application/vnd.kubernetes.protobuf",
                            {}};
    auto body = readBody(http.body, header, asked.resource.kindName);
    if (auto* failure = std::get_if<api::Failure>(&body)) {
        if (http.method != "DELETE" || failure->code != 400) return std::move(*failure);
        // The handler of deletions passes on the decoder's error as it is.
        const std::string said = failure->message.str();
        const std::size_t begin = said.find("): ") + 3;
        return api::Failure{500, {}, said.substr(begin, said.rfind(" (") - begin), {}};
    }
    Body& read = std::get<Body>(body);
    asked.body = std::move(read.json);
    const std::string validation = asked.url.value("fieldValidation");
    if (read.duplicates.empty() || validation == "Ignore") return std::nullopt;
    if (validation != "Strict") {
        asked.warnings = std::move(read.duplicates);
        return std::nullopt;
    }
    std::string list;
    for (const std::string& one : read.duplicates) list += (list.empty() ? "" : ", ") + one;
    return strictFailure(asked.resource, list);
}

// A review's response repeats the spec, with the sender as its manager in managedFields.
void noteAsker(base::Json& review, const std::string& manager, std::int64_t unixNow) {
    using base::Json;
    const std::string kind = review["kind"];
    if (manager.empty() || !(kind == "TokenReview" || kind.ends_with("AccessReview"))) return;
    const Json before = {{"metadata", Json::object()}, {"spec", Json::object()}};
    Json sent = before;
    sent["spec"] = review["spec"];
    for (const auto& [field, value] : review["metadata"].items())
        if (value.is_structured() && field != "managedFields") sent["metadata"][field] = value;
    const auto place = api::ownership::SchemaType::ofStruct(api::schema::structNamed(kind));
    const Json entry = {{"manager", manager},
                        {"operation", "Update"},
                        {"apiVersion", review["apiVersion"]},
                        {"time", sim::rfc3339(sim::fromUnixSeconds(unixNow))},
                        {"fieldsType", "FieldsV1"},
                        {"fieldsV1", changesBetween(before, sent, place).changed.toJson()}};
    review["metadata"]["managedFields"] = Json::array({entry});
}

HttpResponse reviewPage(const HttpRequest& http, const api::http::Route& route,
                        api::http::Review about) {
    if (!http.accountKey.empty())
        about.signature = [&](std::string_view token) {
            return signatureOf(http.accountKey, token);
        };
    if (http.method != "POST") return failureResponse(api::http::methodNotAllowed());
    auto body = readBody(http.body, headerText(http, "Content-Type"), reviewKind(route));
    if (const auto* failure = std::get_if<api::Failure>(&body)) return failureResponse(*failure);
    const base::JsonRef& json = std::get<Body>(body).json;
    auto answer = answerReview(route, json->value, about);
    if (const auto* failure = std::get_if<api::Failure>(&answer)) return failureResponse(*failure);
    base::Json& review = std::get<base::Json>(answer);
    const std::string agent = headerText(http, "User-Agent");
    const std::string manager = api::http::parseUrl(http.target).value("fieldManager");
    noteAsker(review, manager.empty() ? agent.substr(0, agent.find('/')) : manager, about.unixNow);
    return jsonResponse(201, review);
}

bool leadsIntoContainers(const api::http::Route& route) {
    const std::string way = route.sub.substr(0, route.sub.find('/'));
    return route.group.empty() && (way == "log" || way == "exec" || way == "attach" ||
                                   way == "portforward" || way == "proxy");
}

// Webhooks also see the requests that store nothing: connections, tokens and reviews.
std::optional<api::Failure> refusalOfWebhook(const api::http::Route& route,
                                             const api::authorization::UserInfo& user,
                                             const store::Table& objects) {
    const bool connects = leadsIntoContainers(route) && route.sub != "log";
    if (!connects && reviewKind(route).empty()) return std::nullopt;

    const api::ClusterView view(objects);
    api::Kept review(api::Kind::Other);
    review.apiVersion = route.apiVersion();
    review.plural = route.plural;
    review.meta.ns = route.ns;
    const api::Object* object =
        route.name.empty() ? &review
                           : view.get(api::findKindByWord(route.plural), route.ns, route.name);
    if (!object) return std::nullopt;
    const auto hook = api::admission::refusingWebhook(view, {*object,
                                                             connects ? "CONNECT" : "CREATE",
                                                             base::cut(route.sub, '/').first,
                                                             nullptr,
                                                             {},
                                                             user.groups});
    return hook ? std::optional(hook->failure) : std::nullopt;
}

RequestInfo forKubelet(RequestInfo asked, const store::Table& objects) {
    const api::http::Route& route = asked.route;
    asked.page =
        failureResponse(api::badRequest("\"" + route.sub + "\" is not simulated in this model"));
    if (route.sub.starts_with("proxy")) {
        if (route.plural == "pods" || route.plural == "services")
            asked.what = RequestInfo::What::Kubelet;
        return asked;
    }
    if (route.plural != "pods" || route.sub.find('/') != std::string::npos) return asked;
    auto container = containerFor(asked.url, route, objects);
    if (const auto* failure = std::get_if<api::Failure>(&container))
        return page(failureResponse(*failure));
    asked.what = RequestInfo::What::Kubelet;
    asked.container = std::get<PodContainer>(std::move(container));
    return asked;
}

// Reads the body and sets `asked.request`.
std::optional<api::Failure> takeApiRequest(const HttpRequest& http, api::Version version,
                                           RequestInfo& asked) {
    if (!http.body.empty())
        if (auto failure = takeBody(http, asked)) return failure;

    const api::http::Call call{.method = http.method,
                               .contentType = headerText(http, "Content-Type"),
                               .userAgent = headerText(http, "User-Agent"),
                               .body = asked.body,
                               .version = version};
    auto made = api::http::requestOf(call, asked.url, asked.route, asked.resource);
    if (const auto* failure = std::get_if<api::Failure>(&made)) {
        const bool hasNoHandler = failure->code == 404 || failure->code == 405;
        return hasNoHandler ? withDetails(*failure) : *failure;
    }
    asked.request = std::get<base::Ref<api::Request>>(std::move(made));

    // A missing body is reported only if the URL and the method are right.
    if (http.body.empty() && http.method != "GET" && http.method != "DELETE") {
        if (auto failure = takeBody(http, asked)) return failure;
        asked.request->json = asked.body;
    }
    return std::nullopt;
}

RequestInfo::What resourceOperation(const HttpRequest& http, const RequestInfo& asked) {
    if (http.method != "GET") return RequestInfo::What::Write;
    if (asked.route.watch || asked.url.flag("watch")) return RequestInfo::What::Watch;
    return RequestInfo::What::Read;
}

// Completes a request that reads, watches or writes API objects.
RequestInfo forResource(RequestInfo asked, const HttpRequest& http,
                        const api::authorization::UserInfo& user, const store::Table& objects,
                        api::Version version) {
    const api::http::Route& route = asked.route;
    const auto resource = api::http::findResource(objects, route);
    if (!resource) {
        asked.page = failureResponse(withDetails(api::noSuchResource()));
        const bool health = http.method == "GET" && route.group.empty() &&
                            route.plural == "componentstatuses" && route.sub.empty();
        if (health) asked.what = RequestInfo::What::Health;
        return asked;
    }

    asked.resource = *resource;
    if (auto failure = takeApiRequest(http, version, asked)) return page(failureResponse(*failure));
    if (user != api::authorization::administrator())
        asked.request->user = std::make_shared<const api::authorization::UserInfo>(user);

    asked.what = resourceOperation(http, asked);
    if (asked.what != RequestInfo::What::Watch)
        if (auto failure = checkTimeout(asked.url.value("timeout")))
            return page(failureResponse(*failure));
    if (asked.what == RequestInfo::What::Read)
        if (auto failure = checkForm(headerText(http, "Accept"), asked))
            return page(failureResponse(*failure));
    return asked;
}

// A real server might have refused what such a write has stored. Controllers write the subresources
// again and again, and the warning would fill their logs.
bool skipsRulesInCel(const RequestInfo& asked, const api::Response& response) {
    namespace custom = api::custom;
    if (asked.what != RequestInfo::What::Write || asked.request->verb == api::Verb::Delete ||
        !asked.route.sub.empty() || !response.ok() || !response.object)
        return false;
    const base::Json& content = api::codec::valueOf(response.object->rest);
    if (asked.resource.kind != api::Kind::CustomResourceDefinition)
        return asked.resource.definition &&
               custom::meetsRules(content, custom::schemaIn(asked.resource.customVersion()));
    for (const base::Json& version : custom::at(custom::at(content, "spec"), "versions"))
        if (custom::usesKeyword(custom::schemaIn(version), custom::celRules)) return true;
    return false;
}

} // namespace

RequestInfo parseRequest(const HttpRequest& http, const store::Table& objects, api::Version version,
                         std::int64_t unixNow, bool etcdAnswers) {
    RequestInfo asked;
    asked.url = api::http::parseUrl(http.target);
    const auto accepted = api::http::acceptedBy(headerText(http, "Accept"));
    const auto route = api::http::routeOf(asked.url);
    // A page such as /healthz has one form, whatever is asked for.
    if (!accepted && route)
        return page(failureResponse(notAcceptable(headerText(http, "Accept"), *route)));

    const auto permitted = userOf(http, objects, unixNow, version);
    if (const auto* failure = std::get_if<api::Failure>(&permitted))
        return page(failureResponse(*failure));
    const auto& user = std::get<api::authorization::UserInfo>(permitted);
    asked.user = user.name;

    const api::http::Accepted form = accepted.value_or(api::http::Accepted{});
    if (http.method == "GET" || http.method == "HEAD") {
        if (auto found = discoveryPage(asked.url, form, objects, version, etcdAnswers))
            return page(responseOf(*found));
        if (auto found = openApiPage(asked.url, headerText(http, "Accept"), objects, version))
            return page(*std::move(found));
    }

    if (!route) return page(noSuchPage());
    if (!servesGroup(*route, objects, version))
        return page(isBuiltIn(route->group) ? failureResponse(withDetails(api::noSuchResource()))
                                            : noSuchPage());
    if (const auto failure = refusalOfWebhook(*route, user, objects))
        return page(failureResponse(*failure));
    if (!reviewKind(*route).empty())
        return page(reviewPage(http, *route, {user, unixNow, objects}));

    asked.route = *route;
    if (leadsIntoContainers(*route)) return forKubelet(std::move(asked), objects);
    asked.style.accepted = form;
    asked.style.includeObject = asked.url.value("includeObject");
    return forResource(std::move(asked), http, user, objects, version);
}

HttpResponse answerTo(const RequestInfo& asked, const api::Response& response,
                      const ShownMoment& shown, ListWriter* lists) {
    AnswerStyle style = asked.style;
    style.shown = shown;
    const api::Request& request = *asked.request;
    ListWriter once;
    HttpResponse http =
        request.verb == api::Verb::List && response.ok() && !style.accepted.yaml
            ? jsonTextResponse(
                  response.code,
                  (lists ? *lists : once).write(response, request, asked.resource, style))
            : jsonResponse(response.code, answerBody(response, request, asked.resource, style),
                           style.accepted.yaml);
    // Only a deletion with the old option orphanDependents=false gets 202 Accepted.
    const bool cascades =
        asked.body ? api::codec::at(asked.body->value, "orphanDependents") == false
                   : asked.url.find("orphanDependents") && !asked.url.flag("orphanDependents");
    if (request.verb == api::Verb::Delete && response.ok() && !response.gone && cascades)
        http.status = 202;
    const sim::Duration wait = response.failure.retryAfter();
    if (wait > sim::Duration{})
        http.headers.emplace_back("Retry-After", std::to_string(wait.wholeSeconds()));
    const auto warn = [&](std::string_view text) {
        http.headers.emplace_back("Warning", "299 - " + base::jsonText(text));
    };
    for (const std::string& text : asked.warnings) warn(text);
    for (const base::Text& text : response.warnings) warn(text.view());
    if (skipsRulesInCel(asked, response))
        warn("the rules in CEL (x-kubernetes-validations) are not checked in this model");
    return http;
}

} // namespace maqueta::app
