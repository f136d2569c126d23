// What there is to say about a machine, the most important first, and where each fact stands. Every
// view and every figure shows this one list.
#pragma once

#include "diagram/text/local_text.h"
#include "picture/picture.h"

#include <span>

namespace maqueta::diagram {

struct MachineFact {
    enum class Kind : std::uint8_t { Name, Fault, Mark, Silence, Plain, Taint };
    enum class Severity : std::uint8_t { Note, Warning, Failure };

    Kind kind = Kind::Plain;
    std::vector<std::string> ways; // To say it, the longest first. There is at least one.
    Severity severity = Severity::Note;
    bool isRequired = false; // Layouts reserve room for it, and the name gives way to it.
    bool isDetail = false;   // Only a wide card has it, after all else.

    bool isNews() const { return kind > Kind::Name && kind < Kind::Plain; }
};
using MachineFacts = std::vector<MachineFact>;

struct FactSource {
    const cluster::Picture& picture;
    LocalPattern local = {};
    bool saysFault = true;                   // Unless a badge or a switch shows it.
    std::span<const std::string> zones = {}; // Without them, no zone is abbreviated.
};
// The name comes first.
MachineFacts factsOf(const cluster::MachinePicture& machine, const FactSource& source);
// Returns the required facts but the name, such as "off · NotReady".
std::string stateTextOf(const MachineFacts& facts);

inline constexpr std::string_view controlPlaneTaint =
    "node-role.kubernetes.io/control-plane:NoSchedule";
bool followsFromStatus(std::string_view taint);
// Returns the taints of a node without those that Kubernetes derives from what its status says.
std::vector<std::string> ownTaintsOf(const cluster::MachinePicture& node);

// A card shows a machine's name without the domain that a cloud puts behind it.
inline std::string_view hostOf(std::string_view machine) {
    return machine.substr(0, machine.find('.'));
}
// Returns the width of the name in bold. Every digit counts as the widest, so that worker-1 and
// worker-4 are fitted alike.
double machineNameWidth(std::string_view name, double px);

} // namespace maqueta::diagram
