#include "node/imported.h"

#include "api/names.h"

namespace maqueta::node {

network::Ip Imported::addressOfMachine(std::size_t number) const {
    return {spare.value + 1 + static_cast<std::uint32_t>(number)};
}

std::string Imported::rangeOfAddedPods() const {
    constexpr int bits = spareBits + 1;
    return network::Ip{spare.value + (1U << (32 - bits))}.text() + "/" + std::to_string(bits);
}

std::array<std::string, 3> importedStateKeys(const api::Pod& pod, const api::Container& container) {
    const std::string its = pod.meta.ns + " " + container.name + " " + container.image;
    const api::OwnerReference* owner = pod.meta.controller();
    const Text* revision = pod.meta.labels.find(api::names::labelRevisionHash);
    return {its + " pod " + pod.meta.name,
            its + " template " + (owner ? owner->name : pod.meta.name) + " " +
                (revision ? *revision : Text()),
            its + " workload " + api::workloadName(pod)};
}

const ImportedState* importedStateOf(const api::Pod& pod, const api::Container& container,
                                     const KubeletOptions& options) {
    if (!options.imported || options.imported->importedStates.empty()) return nullptr;
    const auto& importedStates = options.imported->importedStates;
    for (const std::string& key : importedStateKeys(pod, container))
        if (const auto found = importedStates.find(key); found != importedStates.end())
            return &found->second;
    return nullptr;
}

bool marksControlPlane(std::string_view key, std::string_view value) {
    const auto names = [](std::string_view role) {
        return role == "control-plane" || role == "controlplane" || role == "master";
    };
    if (constexpr std::string_view prefix = "node-role.kubernetes.io/"; key.starts_with(prefix))
        return names(key.substr(prefix.size())) && value != "false";
    if (key == "kubernetes.io/role" || key == "node.kubernetes.io/role") return names(value);
    return key == "node.kubernetes.io/microk8s-controlplane";
}

} // namespace maqueta::node
