#include "api/registry/pod_strategy.h"

#include "api/codec/parts.h"
#include "api/defaulting/pod_spec.h"
#include "api/kinds/pod_rest.h"
#include "api/kinds/workloads/pod_annotations.h"
#include "api/registry/strategy.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api::registering {
namespace {

using base::Json;
using defaulting::descend;
using defaulting::podSpecOf;

std::vector<Json*> entriesOf(Json* owner, std::initializer_list<const char*> lists) {
    std::vector<Json*> all;
    for (const char* name : lists)
        if (Json* list = owner ? descend(*owner, {name}) : nullptr)
            for (Json& entry : *list) all.push_back(&entry);
    return all;
}

std::vector<Json*> containerTreesOf(Json& spec) {
    return entriesOf(&spec, {"initContainers", "containers", "ephemeralContainers"});
}

// This and the functions after it return whether they took anything out.
bool dropField(Json* owner, const char* name) {
    return owner && owner->is_object() && owner->erase(name) > 0;
}

template <class F>
bool dropEntries(Json& owner, const char* name, F&& goes) {
    Json* list = descend(owner, {name});
    if (!list || std::erase_if(list->get_ref<Json::array_t&>(), goes) == 0) return false;
    if (list->empty()) owner.erase(name);
    return true;
}

bool dropResizePolicies(Json& spec) {
    bool any = false;
    for (Json* container : containerTreesOf(spec)) any |= dropField(container, "resizePolicy");
    return any;
}

bool dropResourceClaims(Json& spec) {
    bool any = dropField(&spec, "resourceClaims");
    for (Json* container : containerTreesOf(spec)) {
        if (!dropField(descend(*container, {"resources"}), "claims")) continue;
        any = true;
        if ((*container)["resources"].empty()) container->erase("resources");
    }
    return any;
}

bool dropProcMounts(Json& spec) {
    bool any = false;
    for (Json* container : containerTreesOf(spec))
        if (Json* type = descend(*container, {"securityContext", "procMount"}))
            any |= std::exchange(*type, "Default") != "Default";
    return any;
}

bool dropTrustBundles(Json& spec) {
    bool any = false;
    for (Json* volume : entriesOf(&spec, {"volumes"}))
        for (Json* source : entriesOf(descend(*volume, {"projected"}), {"sources"}))
            any |= dropField(source, "clusterTrustBundle");
    return any;
}

bool dropImageVolumes(Json& spec) {
    std::vector<Text> gone;
    const bool any = dropEntries(spec, "volumes", [&](const Json& volume) {
        if (volume.contains("image")) gone.push_back(codec::textAt(volume, "name"));
        return volume.contains("image");
    });
    if (!any) return false;
    for (Json* container : containerTreesOf(spec))
        dropEntries(*container, "volumeMounts", [&](const Json& mount) {
            return base::isAmong(codec::textAt(mount, "name"), gone);
        });
    return true;
}

using DropGated = bool (*)(Json& spec);
constexpr DropGated gatedPodFields[] = {
    dropResizePolicies,
    dropResourceClaims,
    dropProcMounts,
    dropTrustBundles,
    dropImageVolumes,
    [](Json& spec) { return dropField(&spec, "hostUsers"); },
    [](Json& spec) { return dropField(&spec, "resources"); },
    [](Json& spec) {
        return dropField(descend(spec, {"securityContext"}), "supplementalGroupsPolicy");
    },
    [](Json& spec) {
        return dropField(descend(spec, {"securityContext"}), "seLinuxChangePolicy");
    }};

// The selector of a term learns which values the pod's own labels have. Returns whether any did.
bool mergeLabelKeys(Json& affinity, const StringMap& labels) {
    bool any = false;
    for (const char* sort : {"podAffinity", "podAntiAffinity"})
        for (Json* entry : entriesOf(descend(affinity, {sort}),
                                     {"requiredDuringSchedulingIgnoredDuringExecution",
                                      "preferredDuringSchedulingIgnoredDuringExecution"})) {
            Json& term = entry->contains("podAffinityTerm") ? (*entry)["podAffinityTerm"] : *entry;
            if (!term.contains("labelSelector")) continue;
            for (const bool same : {true, false})
                for (const Text& key :
                     codec::textsAt(term, same ? "matchLabelKeys" : "mismatchLabelKeys"))
                    if (const Text* value = labels.find(key)) {
                        term["labelSelector"]["matchExpressions"].push_back(
                            {{"key", key.view()},
                             {"operator", same ? "In" : "NotIn"},
                             {"values", Json::array({value->view()})}});
                        any = true;
                    }
        }
    return any;
}

void completeAffinity(Pod& pod, Json* tree) {
    const Json& shared = codec::at(codec::valueOf(pod.spec->rest), "affinity");
    if (shared.is_null()) return;
    Json affinity = shared;
    if (!mergeLabelKeys(affinity, pod.meta.labels)) return;
    setPart(pod.spec.write().rest, "affinity", affinity);
    if (tree) mergeLabelKeys((*tree)["spec"]["affinity"], pod.meta.labels);
}

const Json& appArmorOf(const base::JsonRef& owner) {
    return codec::at(codec::valueOf(owner), "securityContext", "appArmorProfile");
}

// An annotation and a field say the same of a container's AppArmor profile, for the kubelets that
// know only one of them.
void completeAppArmor(Pod& pod) {
    const sim::Cow<PodSpec> given = pod.spec;
    if (codec::textAt(codec::valueOf(given->rest), "os", "name") == "windows") return;
    const Json& ofPod = appArmorOf(given->rest);
    for (const auto list : {&PodSpec::initContainers, &PodSpec::containers})
        for (std::size_t i = 0; i < ((*given).*list).size(); ++i) {
            const Container& container = ((*given).*list)[i];
            const Json& own = appArmorOf(container.rest);
            if (own.is_null() && ofPod.is_null() && pod.meta.annotations.empty()) continue;
            const std::string key = std::string(appArmorAnnotationPrefix) + container.name.str();
            const Text* annotation = pod.meta.annotations.find(key);
            if (!annotation) {
                if (const std::string text = appArmorAnnotationFor(own.is_null() ? ofPod : own);
                    !text.empty())
                    pod.meta.annotations.set(key, text);
            } else if (const Json profile = appArmorProfileFor(*annotation);
                       own.is_null() && !profile.is_null() && profile != ofPod) {
                Json rest = codec::valueOf(container.rest);
                rest["securityContext"]["appArmorProfile"] = profile;
                (pod.spec.write().*list)[i].rest = base::shareJson(std::move(rest));
            }
        }
}

bool isKubeletCondition(std::string_view type) {
    return type == "Ready" || type == "ContainersReady" || type == "Initialized" ||
           type == "PodReadyToStartContainers";
}

} // namespace

void dropGatedPodFields(Kind kind, Json& tree, const Json* before) {
    Json* spec = podSpecOf(kind, tree);
    if (!spec) return;
    const Json* stored = before ? podSpecOf(kind, *before) : nullptr;
    if (!stored || *stored != *spec) {
        Json old = stored ? *stored : Json::object();
        for (const DropGated drop : gatedPodFields)
            if (!drop(old)) drop(*spec);
    }
    if (kind == Kind::StatefulSet &&
        !(before &&
          descend(*before, {"spec", "updateStrategy", "rollingUpdate", "maxUnavailable"})))
        dropField(descend(tree, {"spec", "updateStrategy", "rollingUpdate"}), "maxUnavailable");
}

void completeNewPod(Pod& pod, Json* tree) {
    completeAffinity(pod, tree);
    completeAppArmor(pod);
}

void keepGateConditions(const Pod& before, Pod& now) {
    for (const PodReadinessGate& gate : readRest(*before.spec).readinessGates)
        if (const Condition* stored = findCondition(before.status.conditions, gate.conditionType);
            stored && !isKubeletCondition(gate.conditionType))
            setCondition(now.status.conditions, *stored);
}

} // namespace maqueta::api::registering
