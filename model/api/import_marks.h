// An import marks objects with these annotations (dump/README.md). Kubernetes has none of them.
#pragma once

#include "api/meta.h"

namespace maqueta::api {

// The dump did not have the object, and the import has made it up.
inline constexpr std::string_view assumedMark = "maqueta.dev/assumed";
// The model lacks what the object's controller goes by, so that controller leaves it as it is.
inline constexpr std::string_view heldMark = "maqueta.dev/held";
// A quota may have refused the workload's missing pods for long, so its retries have slowed down.
inline constexpr std::string_view backedOffMark = "maqueta.dev/backed-off";
// It lists the uids of owners that exist in the real cluster, and that the model cannot look up.
inline constexpr std::string_view outsideOwnersMark = "maqueta.dev/outside-owners";

inline bool isOutside(const ObjectMeta& dependent, const OwnerReference& owner) {
    const Text* uids = dependent.annotations.find(outsideOwnersMark);
    return uids && uids->view().find(owner.uid.view()) != std::string_view::npos;
}

} // namespace maqueta::api
