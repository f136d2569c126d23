#include "api/kinds/pod_resize.h"

#include "api/codec/parts.h"
#include "api/codec/typed.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api {

bool isResizePending(const Pod& pod) {
    return pod.meta.generation > 1 && isTrue(pod.status.conditions, resizePending);
}

bool isResizing(const Pod& pod) {
    return pod.meta.generation > 1 &&
           (isResizePending(pod) || !withSizesOf(*allocatedSpecOf(pod), pod.spec).shares(pod.spec));
}

base::JsonRef sizeInStatusOf(const Container& container) {
    if (container.requests.empty() && container.limits.empty()) return {};
    base::Json size;
    if (!container.limits.empty()) size["resources"]["limits"] = codec::treeOf(container.limits);
    if (!container.requests.empty())
        size["allocatedResources"] = size["resources"]["requests"] =
            codec::treeOf(container.requests);
    return base::shareJson(std::move(size));
}

sim::Cow<PodSpec> allocatedSpecOf(const Pod& pod) {
    sim::Cow<PodSpec> spec = pod.spec;
    // A kubelet that was down has not seen a resize, so the condition may be missing.
    if (pod.meta.generation <= 1) return spec;
    const auto hasSize = [](const ContainerStatus& status) {
        return status.rest.contains("resources");
    };
    if (std::ranges::none_of(*pod.status.containerStatuses, hasSize) &&
        std::ranges::none_of(*pod.status.initContainerStatuses, hasSize))
        return spec;
    for (const auto& [list, statuses] :
         {std::pair(&PodSpec::containers, &pod.status.containerStatuses),
          std::pair(&PodSpec::initContainers, &pod.status.initContainerStatuses)})
        for (Container& container : spec.write().*list) {
            const ContainerStatus* status =
                base::findBy(**statuses, &ContainerStatus::name, container.name);
            // This kubelet reports sizes, so a started container without one has been granted none.
            if (!status || (!hasSize(*status) && status->containerId.empty())) continue;
            const base::Json& has = codec::at(codec::valueOf(status->rest), "resources");
            container.requests = container.limits = {};
            codec::readInto(codec::at(has, "requests"), container.requests);
            codec::readInto(codec::at(has, "limits"), container.limits);
        }
    return spec;
}

ResourceList podRequests(const Pod& pod, const ResourceList& leastOfContainer) {
    ResourceList asked = podRequests(*pod.spec, leastOfContainer);
    if (!isResizing(pod)) return asked;
    ResourceList requests = podRequests(*allocatedSpecOf(pod), leastOfContainer);
    if (isResizePending(pod) &&
        findCondition(pod.status.conditions, resizePending)->reason == "Infeasible")
        return requests;
    for (const auto& [name, amount] : asked)
        if (const base::Quantity* has = requests.find(name); !has || *has < amount)
            requests.set(name, amount);
    return requests;
}

sim::Cow<PodSpec> withSizesOf(const PodSpec& sized, sim::Cow<PodSpec> spec) {
    for (const auto list : {&PodSpec::containers, &PodSpec::initContainers})
        for (std::size_t i = 0; i < std::min((sized.*list).size(), ((*spec).*list).size()); ++i) {
            const Container &from = (sized.*list)[i], &to = ((*spec).*list)[i];
            if (from.requests == to.requests && from.limits == to.limits) continue;
            (spec.write().*list)[i].requests = from.requests;
            (spec.write().*list)[i].limits = from.limits;
        }
    return spec;
}

bool restartsToResize(const Container& container, const Container& resized) {
    const base::Json& policies = codec::at(codec::valueOf(container.rest), "resizePolicy");
    return std::any_of(policies.begin(), policies.end(), [&](const base::Json& policy) {
        const Text name = codec::textAt(policy, "resourceName");
        const auto amountIn = [&](const ResourceList& list) {
            return list.find(name) ? *list.find(name) : base::Quantity();
        };
        return codec::at(policy, "restartPolicy") == "RestartContainer" &&
               (amountIn(container.requests) != amountIn(resized.requests) ||
                amountIn(container.limits) != amountIn(resized.limits));
    });
}

} // namespace maqueta::api
