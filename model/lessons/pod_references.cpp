#include "lessons/pod_references.h"
#include "api/kind.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

std::string nodeOfPod(const cluster::PodPicture& pod, const cluster::Picture& now) {
    if (pod.machine < 0) return {};
    return now.machines[static_cast<std::size_t>(pod.machine)].spec.name;
}

// A StatefulSet numbers its pods, so their names hold in every run.
bool hasGeneratedName(const cluster::PodPicture& pod) {
    return pod.workload != pod.name &&
           api::info(pod.workloadKind).workload.pods != api::Pods::Ordinals;
}

void dropPreconditions(base::Json& object) {
    if (!object.is_object()) return;
    object.erase("preconditions");
    if (const auto options = object.find("deleteOptions"); options != object.end())
        dropPreconditions(*options);
    if (const auto meta = object.find("metadata"); meta != object.end() && meta->is_object()) {
        meta->erase("resourceVersion");
        meta->erase("uid");
    }
}

} // namespace

base::Json withTexts(base::Json json,
                     const std::function<std::string(const std::string&)>& change) {
    if (json.is_string()) return change(json.get_ref<const std::string&>());
    if (json.is_structured())
        for (base::Json& item : json) item = withTexts(std::move(item), change);
    return json;
}

std::string PodReferences::portable(const std::string& text, const cluster::Picture& now) {
    for (const cluster::PodPicture& pod : now.pods) {
        if (!hasGeneratedName(pod) || !base::contains(text, pod.name)) continue;
        const std::string node = nodeOfPod(pod, now);
        std::string reference = pod.ns;
        reference.append("/").append(pod.workload).append(node.empty() ? "" : "@").append(node);
        reference.append("#").append(std::to_string(references_.size() + 1));
        references_.try_emplace(pod.name, std::move(reference));
    }
    std::string out = text;
    for (const auto& [name, reference] : references_) {
        const std::string field = std::string("{pod.").append(reference).append("}");
        for (std::size_t at = out.find(name); at != std::string::npos;
             at = out.find(name, at + field.size()))
            out.replace(at, name.size(), field);
    }
    return out;
}

std::string PodReferences::nameOf(std::string_view reference, const cluster::Picture& now) {
    if (const auto known = names_.find(reference); known != names_.end()) return known->second;
    const std::string_view place = reference.substr(0, reference.find('#'));
    const bool numbered = place.size() < reference.size();
    const std::string_view workload = place.substr(0, place.find('@'));
    const std::string_view node = place.substr(std::min(workload.size() + 1, place.size()));
    const auto rank = [&](const cluster::PodPicture& pod) {
        const bool taken = numbered && std::any_of(names_.begin(), names_.end(), [&](auto& one) {
                               return one.second == pod.name;
                           });
        return std::tuple(!taken, pod.look != cluster::PodLook::Terminating,
                          nodeOfPod(pod, now) == node, pod.look == cluster::PodLook::Ready);
    };
    const cluster::PodPicture* best = nullptr;
    for (const cluster::PodPicture& pod : now.pods)
        if (!pod.onlyRunning && pod.ns + '/' + pod.workload == workload &&
            (!best || rank(pod) > rank(*best)))
            best = &pod;
    if (!best) return {};
    if (numbered) names_.emplace(reference, best->name);
    return best->name;
}

base::Json withoutPreconditions(base::Json act) {
    if (const auto body = act.find("body"); body != act.end()) dropPreconditions(*body);
    return act;
}

} // namespace maqueta::lessons
