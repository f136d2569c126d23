#include "controllers/workload/stateful_identity.h"

#include "api/codec/codec.h"
#include "api/names.h"
#include "api/selectors/selector_json.h"
#include "controllers/workload/kept_workload.h"
#include "controllers/workload/pods.h"

#include <algorithm>
#include <charconv>

namespace maqueta::controllers {
namespace {

using api::Text;
using base::Json;

const Json& claimTemplates(const api::Object& set) {
    static const Json none = Json::array();
    const Json* list = api::member(&specOf(set), "volumeClaimTemplates");
    return list && list->is_array() ? *list : none;
}

Text templateName(const Json& claim) {
    return api::textMember(api::member(&claim, "metadata"), "name");
}

Text claimName(const api::Object& set, const Json& claim, std::int64_t ordinal) {
    return templateName(claim) + "-" + podName(set, ordinal);
}

Json volumeOf(const api::Object& set, const Json& claim, std::int64_t ordinal) {
    return {{"name", templateName(claim).view()},
            {"persistentVolumeClaim", {{"claimName", claimName(set, claim, ordinal).view()}}}};
}

// Volumes of the template that a claim's name hides are left out.
Json volumesOf(const api::Object& set, const Json& before, std::int64_t ordinal) {
    Json volumes = Json::array();
    for (const Json& claim : claimTemplates(set)) volumes.push_back(volumeOf(set, claim, ordinal));
    if (!before.is_array()) return volumes;
    for (const Json& volume : before) {
        const Text name = api::textMember(&volume, "name");
        const bool hidden =
            std::any_of(claimTemplates(set).begin(), claimTemplates(set).end(),
                        [&](const Json& claim) { return templateName(claim) == name; });
        if (!hidden) volumes.push_back(volume);
    }
    return volumes;
}

} // namespace

std::optional<std::int64_t> ordinalIn(std::string_view name) {
    const std::size_t dash = name.rfind('-');
    if (dash == std::string_view::npos) return std::nullopt;
    const std::string_view digits = name.substr(dash + 1);
    std::uint32_t ordinal = 0; // ordinals.start and replicas together pass what int32 holds
    const auto [end, error] =
        std::from_chars(digits.data(), digits.data() + digits.size(), ordinal);
    if (error != std::errc() || end != digits.data() + digits.size()) return std::nullopt;
    return ordinal;
}

bool isNamedAfter(const api::Object& set, const api::Object& pod) {
    const std::string_view name = pod.meta.name.view();
    return ordinalIn(name) && name.substr(0, name.rfind('-')) == set.meta.name.view();
}

Text podName(const api::Object& set, std::int64_t ordinal) {
    return set.meta.name + "-" + std::to_string(ordinal);
}

void giveIdentity(const api::Object& set, api::Pod& pod, std::int64_t ordinal) {
    pod.meta.name = podName(set, ordinal);
    pod.meta.labels.set(podNameLabel, pod.meta.name);
    pod.meta.labels.set(podIndexLabel, std::to_string(ordinal));
    if (claimTemplates(set).empty()) return;
    api::PodSpec spec = *pod.spec;
    Json rest = spec.rest ? spec.rest->value : Json::object();
    rest["volumes"] = volumesOf(set, rest.value("volumes", Json()), ordinal);
    spec.rest = base::shareJson(std::move(rest));
    pod.spec = sim::Cow<api::PodSpec>(std::move(spec));
}

bool hasIdentity(const api::Object& set, const api::Pod& pod, std::int64_t ordinal) {
    const Text* name = pod.meta.labels.find(podNameLabel);
    const Text* index = pod.meta.labels.find(podIndexLabel);
    if (!name || *name != podName(set, ordinal) || !index || *index != std::to_string(ordinal))
        return false;
    const Json* rest = pod.spec->rest ? &pod.spec->rest->value : nullptr;
    const Json* volumes = api::member(rest, "volumes");
    const auto mounts = [&](const Json& claim) {
        const Json wanted = volumeOf(set, claim, ordinal);
        return volumes && std::find(volumes->begin(), volumes->end(), wanted) != volumes->end();
    };
    return std::all_of(claimTemplates(set).begin(), claimTemplates(set).end(), mounts);
}

base::Ref<api::Pod> statefulPod(const api::Object& set, const api::PodTemplate& podTemplate,
                                std::int64_t ordinal, std::string_view revision) {
    base::Ref<api::Pod> pod = podFromTemplate(podTemplate, set);
    api::PodSpec spec = *pod->spec;
    Json rest = spec.rest ? spec.rest->value : Json::object();
    rest["hostname"] = podName(set, ordinal).view();
    if (const Text service = api::textMember(&specOf(set), "serviceName"); !service.empty())
        rest["subdomain"] = service.view();
    spec.rest = base::shareJson(std::move(rest));
    pod->spec = sim::Cow<api::PodSpec>(std::move(spec));
    giveIdentity(set, *pod, ordinal);
    pod->meta.labels.set(api::names::labelRevisionHash, revision);
    return pod;
}

std::vector<Text> claimPrefixes(const api::Object& set) {
    std::vector<Text> prefixes;
    for (const Json& claim : claimTemplates(set))
        prefixes.emplace_back(
            templateName(claim).str().append("-").append(set.meta.name.view()).append("-"));
    return prefixes;
}

base::Ref<api::Object> claimFromTemplate(const api::Object& set, std::size_t nth) {
    Json json = claimTemplates(set)[nth];
    if (!json.is_object()) return nullptr;
    json["apiVersion"] = "v1";
    json["kind"] = "PersistentVolumeClaim";
    json.erase("status");
    const auto decoded = api::decode(json);
    if (!decoded) return nullptr;
    base::Ref<api::Object> claim = (*decoded)->copy();
    claim->meta.ns = set.meta.ns;
    if (const auto selector = selectorOf(set))
        for (const auto& [name, value] : selector->matchLabels) claim->meta.labels.set(name, value);
    return claim;
}

} // namespace maqueta::controllers
