#include "controllers/workload/stateful_identity.h"

#include "api/names.h"
#include "base/strings.h"
#include "controllers/workload/pods.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

using api::ClaimTemplate;
using api::Text;
using base::Json;

constexpr std::string_view podNameLabel = "statefulset.kubernetes.io/pod-name";
constexpr std::string_view podIndexLabel = "apps.kubernetes.io/pod-index";

Json volumeOf(const api::Object& set, const ClaimTemplate& claim, std::int64_t ordinal) {
    return {{"name", claim.name.view()},
            {"persistentVolumeClaim", {{"claimName", claim.name + "-" + podName(set, ordinal)}}}};
}

// Volumes of the template that a claim's name hides are left out.
Json volumesOf(const api::Object& set, const api::StatefulSetSpec& spec, const Json& before,
               std::int64_t ordinal) {
    Json volumes = Json::array();
    for (const ClaimTemplate& claim : spec.volumeClaimTemplates)
        volumes.push_back(volumeOf(set, claim, ordinal));
    if (!before.is_array()) return volumes;
    for (const Json& volume : before) {
        const Text name = api::codec::textAt(volume, "name");
        const bool hidden =
            std::ranges::any_of(spec.volumeClaimTemplates,
                                [&](const ClaimTemplate& claim) { return claim.name == name; });
        if (!hidden) volumes.push_back(volume);
    }
    return volumes;
}

} // namespace

std::optional<std::int64_t> ordinalIn(std::string_view name) {
    const std::size_t dash = name.rfind('-');
    if (dash == std::string_view::npos) return std::nullopt;
    // ordinals.start and replicas together pass what int32 holds
    return base::wholeNumber<std::uint32_t>(name.substr(dash + 1));
}

bool isNamedAfter(const api::Object& set, const api::Object& pod) {
    const std::string_view name = pod.meta.name.view();
    return ordinalIn(name) && name.substr(0, name.rfind('-')) == set.meta.name.view();
}

Text podName(const api::Object& set, std::int64_t ordinal) {
    return set.meta.name + "-" + std::to_string(ordinal);
}

bool identityMatches(const api::Object& set, const api::Pod& pod, std::int64_t ordinal) {
    const Text* name = pod.meta.labels.find(podNameLabel);
    return name && *name == pod.meta.name && *name == podName(set, ordinal);
}

void updateIdentity(const api::Object& set, api::Pod& pod, std::int64_t ordinal) {
    pod.meta.name = podName(set, ordinal);
    pod.meta.labels.set(podNameLabel, pod.meta.name);
    pod.meta.labels.set(podIndexLabel, std::to_string(ordinal));
}

void updateStorage(const api::Object& set, const api::StatefulSetSpec& spec, api::Pod& pod,
                   std::int64_t ordinal) {
    if (spec.volumeClaimTemplates.empty()) return;
    api::PodSpec podSpec = *pod.spec;
    Json rest = podSpec.rest ? podSpec.rest->value : Json::object();
    rest["volumes"] = volumesOf(set, spec, rest.value("volumes", Json()), ordinal);
    podSpec.rest = base::shareJson(std::move(rest));
    pod.spec = sim::Cow<api::PodSpec>(std::move(podSpec));
}

bool storageMatches(const api::Object& set, const api::StatefulSetSpec& spec, const api::Pod& pod,
                    std::int64_t ordinal) {
    const auto mounts = [&](const ClaimTemplate& claim) {
        if (!pod.spec->rest) return false;
        for (const Json& volume : api::codec::at(pod.spec->rest->value, "volumes"))
            if (api::codec::textAt(volume, "name") == claim.name)
                return api::codec::textAt(volume, "persistentVolumeClaim", "claimName") ==
                       claim.name + "-" + podName(set, ordinal);
        return false;
    };
    return std::ranges::all_of(spec.volumeClaimTemplates, mounts);
}

base::Ref<api::Pod> statefulPod(const api::Object& set, const api::StatefulSetSpec& spec,
                                const api::PodTemplate& podTemplate, std::int64_t ordinal,
                                std::string_view revision) {
    base::Ref<api::Pod> pod = podFromTemplate(podTemplate, set);
    api::PodSpec podSpec = *pod->spec;
    Json rest = podSpec.rest ? podSpec.rest->value : Json::object();
    rest["hostname"] = podName(set, ordinal).view();
    rest.erase("subdomain");
    if (!spec.serviceName.empty()) rest["subdomain"] = spec.serviceName.view();
    podSpec.rest = base::shareJson(std::move(rest));
    pod->spec = sim::Cow<api::PodSpec>(std::move(podSpec));
    updateIdentity(set, *pod, ordinal);
    updateStorage(set, spec, *pod, ordinal);
    pod->meta.labels.set(api::names::labelRevisionHash, revision);
    return pod;
}

} // namespace maqueta::controllers
