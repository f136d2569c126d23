// What the views need to know of the scheduler's message about a pod that fits nowhere.
#pragma once

#include "base/sentence.h"

#include <string>
#include <string_view>

namespace maqueta::cluster {

// The message goes on to say why preemption does not help. This cuts that from any text.
std::string withoutPreemption(std::string_view text);

// One node's reason, as it continues the node's name: "lacks CPU".
base::Sentence plainRejection(std::string_view reason);

} // namespace maqueta::cluster
