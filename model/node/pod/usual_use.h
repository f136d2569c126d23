// A container's default resource use, until its programs or the user set another.
#pragma once

#include "api/kinds/pod.h"
#include "node/options.h"
#include "node/runtime.h"

namespace maqueta::node {

// The record has the container's names, its limit and that use, and no run yet.
ContainerRecord recordWithUsualUse(const api::Container& container, const KubeletOptions& options);

} // namespace maqueta::node
