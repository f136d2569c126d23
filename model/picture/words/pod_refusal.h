// Shortens the scheduler's message about a pod that fits on no node.
#pragma once

#include "picture/pod_picture.h"

#include <string>
#include <string_view>

namespace maqueta::cluster {

// Returns the text without the scheduler's explanation of why preemption does not help.
std::string withoutPreemption(std::string_view text);

// Shortens the scheduler's message to a few words. Ignores the control-plane nodes, which ordinary
// pods never use.
Trouble plainRefusal(std::string_view message, const PodPicture& pod);
// Whether other pods are in the way, so that an empty node might take the pod.
bool needsAnotherNode(const Trouble& trouble);

// Returns why one node was rejected, worded to follow the node's name: "lacks CPU".
base::Sentence plainRejection(std::string_view reason);

} // namespace maqueta::cluster
