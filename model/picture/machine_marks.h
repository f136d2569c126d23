// What the API says of a machine, unless that is an ordinary, Ready node. Every view shows these
// marks, and layouts reserve room for the widest.
#pragma once

#include "base/sentence.h"
#include "picture/machine_picture.h"

#include <span>

namespace maqueta::cluster {

struct MachineMark {
    enum class Severity : std::uint8_t { Note, Warning, Failure };

    const char* says = "";
    Severity severity = Severity::Note;
    bool (*applies)(const MachinePicture&) = nullptr;
};

// Both are ranked: where only one mark has room, the first is shown.
std::span<const MachineMark> allMachineMarks();
std::vector<MachineMark> marksOf(const MachinePicture& machine);

// A new node is not Ready yet, and not broken.
bool isStarting(const MachinePicture& machine);

} // namespace maqueta::cluster
