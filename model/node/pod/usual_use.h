// The model makes up what a container uses until its programs or a person say otherwise.
#pragma once

#include "api/kinds/pod.h"
#include "node/options.h"
#include "node/runtime.h"

namespace maqueta::node {

// The record has the container's names, its limit and that use, and no run yet.
ContainerRecord recordWithUsualUse(const api::Container& container, const KubeletOptions& options);

} // namespace maqueta::node
