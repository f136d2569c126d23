// The annotations that an import adds (model/dump/README.md). Kubernetes has none of them.
#pragma once

#include "api/meta.h"
#include "base/strings.h"

namespace maqueta::api {

// The object was missing from the dump, and the import created it.
inline constexpr std::string_view assumedMark = "maqueta.dev/assumed";
// The dump does not say that this Node runs etcd, or how large it is.
inline constexpr std::string_view assumedEtcdMark = "maqueta.dev/assumed-etcd";
inline constexpr std::string_view assumedSizeMark = "maqueta.dev/assumed-size";
// The scheduler that placed the pod in the real cluster, if it is not the default one.
inline constexpr std::string_view schedulerMark = "maqueta.dev/scheduler";
// The object's controller leaves it unchanged, because the model lacks that controller's inputs.
inline constexpr std::string_view heldMark = "maqueta.dev/held";
// A quota may have refused the workload's missing pods for long, so its retries have slowed down.
inline constexpr std::string_view backedOffMark = "maqueta.dev/backed-off";
// Uids of owners that exist in the real cluster but that the model cannot look up.
inline constexpr std::string_view outsideOwnersMark = "maqueta.dev/outside-owners";

inline bool isOutside(const ObjectMeta& dependent, const OwnerReference& owner) {
    const Text* uids = dependent.annotations.find(outsideOwnersMark);
    return uids && base::contains(uids->view(), owner.uid.view());
}

} // namespace maqueta::api
