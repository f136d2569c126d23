#include "picture/machine_marks.h"

#include "base/strings.h"

#include <algorithm>
#include <array>

namespace maqueta::cluster {
namespace {

bool isOwnNode(const MachinePicture& machine) {
    return machine.spec.isNode() && !machine.spec.managed;
}

bool isMarkedNotReady(const MachinePicture& machine) {
    return isOwnNode(machine) && machine.registered && !machine.ready;
}

using MarkSeverity = MachineMark::Severity;

constexpr std::array rankedMarks{
    MachineMark{MAQUETA_TEXT("Board", "leaving"), MarkSeverity::Warning,
                [](const MachinePicture& m) { return m.leaving; }},
    MachineMark{
        MAQUETA_TEXT("Board", "a guess"), MarkSeverity::Note,
        [](const MachinePicture& m) { return m.spec.managed && m.spec.role != Role::Etcd; }},
    MachineMark{MAQUETA_TEXT("Board", "no Node"), MarkSeverity::Warning,
                [](const MachinePicture& m) { return isOwnNode(m) && !m.registered && m.on; }},
    MachineMark{MAQUETA_TEXT("Board", "NotReady"), MarkSeverity::Warning,
                [](const MachinePicture& m) { return isMarkedNotReady(m) && isStarting(m); }},
    MachineMark{MAQUETA_TEXT("Board", "NotReady"), MarkSeverity::Failure,
                [](const MachinePicture& m) { return isMarkedNotReady(m) && !isStarting(m); }},
    MachineMark{MAQUETA_TEXT("Board", "Cordoned"), MarkSeverity::Warning,
                [](const MachinePicture& m) { return m.unschedulable; }},
};

} // namespace

std::span<const MachineMark> allMachineMarks() {
    return rankedMarks;
}

std::vector<MachineMark> marksOf(const MachinePicture& machine) {
    std::vector<MachineMark> marks;
    std::ranges::copy_if(rankedMarks, std::back_inserter(marks),
                         [&](const MachineMark& mark) { return mark.applies(machine); });
    return marks;
}

bool isStarting(const MachinePicture& machine) {
    const bool waitsForNetwork = !machine.ready && machine.on && machine.plugged &&
                                 base::contains(machine.readyMessage, "NetworkPluginNotReady");
    return !machine.registered || waitsForNetwork;
}

} // namespace maqueta::cluster
