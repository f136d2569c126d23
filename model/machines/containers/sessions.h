// Reads the sessions of commands that users run in containers.
#pragma once

#include "machines/containers/places.h"

namespace maqueta::cluster {

// Returns the id that the pod's sandbox has for the session of an ExecInContainer.
std::string sessionIdOf(std::string_view session);
// An act without a session gets one that is named after its number in the journal.
std::string sessionOfAct(std::uint64_t number);

// Returns the names that Tab offers for the beginning of a word, each as the whole word. That of a
// folder ends with a slash. `session` is the sandbox's id.
std::vector<std::string> completionsOf(const Machines& world, const PodPlace& pod,
                                       std::string_view session, std::string_view word,
                                       bool isCommand);

} // namespace maqueta::cluster
