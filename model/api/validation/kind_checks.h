// The checks of one kind each, behind validation.h. An update's checks come after those of its
// metadata.
#pragma once

#include "api/kinds/all.h"
#include "api/validation/checks.h"

namespace maqueta::api::validation {

// `tree` is the object as checked and defaulted JSON; nullptr when one of the cluster's own parts
// sent it.
void check(Checks& checks, const Pod& pod, const Json* tree);
void check(Checks& checks, const ReplicaSet& set, const Json* tree);
void check(Checks& checks, const Deployment& deployment, const Json* tree);

void checkUpdate(Checks& checks, const Pod& before, const Pod& now, const Json* treeBefore,
                 const Json* tree);
void checkUpdate(Checks& checks, const ReplicaSet& before, const ReplicaSet& now,
                 const Json* treeBefore, const Json* tree);
void checkUpdate(Checks& checks, const Deployment& before, const Deployment& now,
                 const Json* treeBefore, const Json* tree);

} // namespace maqueta::api::validation
