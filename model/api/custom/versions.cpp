#include "api/custom/versions.h"

#include "api/custom/fitting.h"
#include "api/custom/scale.h"
#include "api/discovery.h"
#include "api/kinds/kept.h"
#include "api/serving/failures.h"
#include "base/strings.h"

#include <algorithm>
#include <charconv>
#include <tuple>

namespace maqueta::api::custom {
namespace {

// A higher rank is more stable, then newer (apimachinery/pkg/version/helpers.go). Names of any
// other form have the rank of zeros.
std::tuple<int, unsigned, unsigned> versionRank(std::string_view name) {
    const auto takeNumber = [&](std::string_view prefix, unsigned& number) {
        if (!name.starts_with(prefix)) return false;
        const auto [end, error] =
            std::from_chars(name.data() + prefix.size(), name.data() + name.size(), number);
        if (error == std::errc()) name.remove_prefix(static_cast<std::size_t>(end - name.data()));
        return error == std::errc();
    };
    unsigned whole = 0, step = 0;
    if (!takeNumber("v", whole)) return {};
    const int stability = takeNumber("alpha", step) ? 1 : takeNumber("beta", step) ? 2 : 3;
    if (!name.empty()) return {};
    return {stability, whole, step};
}

} // namespace

const Json& versionIn(const Json& spec, std::string_view apiVersion) {
    const std::string_view name = apiVersion.substr(apiVersion.find('/') + 1);
    for (const Json& version : elementsOf(at(spec, "versions")))
        if (textAt(version, "name") == name) return version;
    return codec::valueOf({});
}

std::string storageVersionOf(const Json& spec) {
    const Json::array_t& versions = elementsOf(at(spec, "versions"));
    auto found = std::find_if(versions.begin(), versions.end(),
                              [](const Json& version) { return flagAt(version, "storage"); });
    // A definition that was stored unchecked may name none.
    if (found == versions.end()) found = versions.begin();
    return textAt(spec, "group") + "/" + (versions.empty() ? "" : textAt(*found, "name").str());
}

bool hasSubresource(const Json& version, Subresource sub) {
    return at(version, "subresources", text(sub)).is_object();
}

ObjectRef converted(const ObjectRef& object, const Json& spec, const std::string& apiVersion) {
    const Json& from = schemaIn(versionIn(spec, apiVersionOf(*object)));
    const Json& to = schemaIn(versionIn(spec, apiVersion));
    Json content = object->rest ? object->rest->value : Json::object();
    // What came from a file has no managers, and keeps the fields that are not declared.
    const bool prunes = !at(content, "metadata", "managedFields").is_null() &&
                        !flagAt(spec, "preserveUnknownFields");
    if (prunes && from.is_object()) prune(content, from, true);
    if (Json filled = content; fillDefaults(filled, from)) content = std::move(filled);
    if (prunes && to.is_object() && &to != &from) prune(content, to, true);
    const bool same = object->rest ? content == object->rest->value : content.empty();
    if (same && apiVersionOf(*object) == apiVersion) return object;
    const base::Ref<Kept> copy = mutableCopy(objectAs<Kept>(*object));
    copy->apiVersion = apiVersion;
    copy->rest = content.empty() ? base::JsonRef() : base::shareJson(std::move(content));
    return copy;
}

bool isPreferred(std::string_view a, std::string_view b) {
    return versionRank(a) == versionRank(b) ? a < b : versionRank(a) > versionRank(b);
}

std::optional<std::string> deprecationOf(const Json& spec, std::string_view apiVersion) {
    const Json& version = versionIn(spec, apiVersion);
    if (!flagAt(version, "deprecated")) return std::nullopt;
    if (const Text own = textAt(version, "deprecationWarning"); !own.empty()) return own.str();
    const Text name = textAt(version, "name");
    Text best = name;
    for (const Json& other : elementsOf(at(spec, "versions")))
        if (flagAt(other, "served") && !flagAt(other, "deprecated") &&
            isPreferred(textAt(other, "name"), best))
            best = textAt(other, "name");
    const auto shown = [&](const Text& one) {
        return textAt(spec, "group") + "/" + one + " " + textAt(spec, "names", "kind");
    };
    return shown(name) + " is deprecated" + (best == name ? "" : "; use " + shown(best));
}

std::optional<std::string> unselectableField(const Json& spec, std::string_view apiVersion,
                                             const FieldSelector& selector) {
    const Json::array_t& fields = elementsOf(at(versionIn(spec, apiVersion), "selectableFields"));
    for (const FieldRequirement& wish : selector) {
        const bool always = wish.path == "metadata.name" ||
                            (wish.path == "metadata.namespace" && at(spec, "scope") != "Cluster");
        const Json entry = {{"jsonPath", "." + wish.path}};
        if (!always && !base::isAmong(entry, fields))
            return "field label not supported: " + wish.path;
    }
    return std::nullopt;
}

void amendAnswer(Response& response, const Request& request, const store::Table& table) {
    const Json* spec = findCustomSpec(table, request.apiVersion, request.kindName);
    if (!spec) return;
    if (const auto warning = deprecationOf(*spec, request.apiVersion))
        response.warnings.insert(response.warnings.begin(), *warning);
    if (request.sub != Subresource::Scale || !response.ok() || !response.object) return;
    const Json& version = versionIn(*spec, request.apiVersion);
    response.object.object = converted(response.object.object, *spec, request.apiVersion.str());
    if (!hasSubresource(version, Subresource::Scale))
        response.failure = noSuchResource();
    else if (!readScale(*response.object.object, version).wanted)
        response.failure = internalError(replicasFieldOf(version) + " does not exist");
    if (response.failure.code != 0) response.code = response.failure.code;
}

} // namespace maqueta::api::custom
