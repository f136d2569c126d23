// What the person can do for a workload that lacks pods.
#pragma once

#include "picture/words/workload_trouble.h"
#include "story/workload_pods.h"

namespace maqueta::story {

// Returns advice for pods whose containers keep restarting.
base::Sentence remedyForRestarts(const cluster::Picture& now, const Pods& pods);
// Empty when nothing is known to help.
base::Sentence remedyFor(const cluster::Picture& now, const Pods& pods,
                         const cluster::Trouble& trouble);
// Explains why a StatefulSet does not replace a Terminating pod on an unreachable node.
base::Sentence whyNotReplaced(const cluster::PodPicture& pod, const cluster::MachinePicture& node);
// For the last node, which takes no pods.
base::Sentence remedyForUnfitNode(const cluster::MachinePicture& node);

} // namespace maqueta::story
