// What the person can do for a workload that lacks pods.
#pragma once

#include "picture/words/workload_trouble.h"
#include "story/workload_pods.h"

namespace maqueta::story {

// For pods whose containers keep ending.
base::Sentence remedyForRestarts(const cluster::Picture& now, const Pods& pods);
// Empty when nothing is known to help.
base::Sentence remedyFor(const cluster::Picture& now, const Pods& pods,
                         const cluster::Trouble& trouble);
// For a StatefulSet's pod that is Terminating on a node out of reach.
base::Sentence whyNotReplaced(const cluster::PodPicture& pod, const cluster::MachinePicture& node);

} // namespace maqueta::story
