// PodResizeValidator refuses a size that the pod's node could never give
// (plugin/pkg/admission/podresize).
#include "api/admission/plugins.h"
#include "api/kinds/node.h"
#include "api/kinds/pod.h"
#include "api/names.h"
#include "api/registry/refusals.h"

namespace maqueta::api::admission {

std::optional<Failure> validatePodResize(const Attributes& attributes) {
    const RequestContext& context = attributes.context;
    if (attributes.subresource != Subresource::Resize || !context.source ||
        !context.version.has(Feature::PodResizeValidator))
        return std::nullopt;
    const auto& pod = objectAs<Pod>(attributes.object);
    const Versioned node = context.source->find(Kind::Node, {}, pod.nodeName);
    if (!node) return std::nullopt;
    const ResourceList asked = podRequests(*pod.spec);
    for (const std::string_view name : {names::cpu, names::memory}) {
        const auto amountIn = [&](const ResourceList& list) {
            return name == names::cpu ? list.milliCpu() : list.value(name);
        };
        if (const std::int64_t most = amountIn(node.as<Node>().allocatable); amountIn(asked) > most)
            return registering::forbid(
                pod, "node didn't have enough allocatable resources: " + std::string(name) +
                         ", requested: " + std::to_string(amountIn(asked)) +
                         ", allocatable: " + std::to_string(most));
    }
    return std::nullopt;
}

} // namespace maqueta::api::admission
