// A pod that is resized in place has two sizes until its kubelet has room for the new one: its spec
// says what it asks for, and its status what it has.
#pragma once

#include "api/kinds/pod.h"

namespace maqueta::api {

// Its reason is Deferred or Infeasible.
inline constexpr std::string_view resizePending = "PodResizePending";

bool isResizePending(const Pod& pod);
// Also true while no kubelet has heard of the resize, so that the pod has no condition yet.
bool isResizing(const Pod& pod);
// The fields of a ContainerStatus that report this size. Empty if the container asks for nothing.
base::JsonRef sizeInStatusOf(const Container& container);
// The spec with the requests and limits that the kubelet has granted.
sim::Cow<PodSpec> allocatedSpecOf(const Pod& pod);
// What the pod takes of its node. A resize that may still happen counts already
// (component-helpers/resource/helpers.go).
ResourceList podRequests(const Pod& pod, const ResourceList& leastOfContainer = {});
// `spec` with the requests and limits of the containers of `sized`. It is shared if they are the
// same.
sim::Cow<PodSpec> withSizesOf(const PodSpec& sized, sim::Cow<PodSpec> spec);
// Whether its resizePolicy asks for a restart when it gets the size of `resized`.
bool restartsToResize(const Container& container, const Container& resized);

} // namespace maqueta::api
