// What the person can do where a machine is in the way of pods.
#pragma once

#include "picture/picture.h"

namespace maqueta::story {

// Empty unless that object has a diagnosis with advice.
base::Sentence adviceFor(const api::ObjectId& object, const cluster::Picture& now);
// Explains why a StatefulSet does not replace a Terminating pod on an unreachable node.
base::Sentence whyNotReplaced(const cluster::PodPicture& pod, const cluster::MachinePicture& node);
// For the last node, which takes no pods.
base::Sentence remedyForUnfitNode(const cluster::MachinePicture& node);

} // namespace maqueta::story
