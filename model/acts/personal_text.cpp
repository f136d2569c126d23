#include "acts/personal_text.h"

#include <utility>

namespace maqueta::cluster {
namespace {

// The name of the program stays.
bool leaveOutText(ExecInContainer& act) {
    if (act.command.empty()) return false;

    const std::string& first = act.command.front();
    const std::vector<std::string> program{first.substr(0, first.find_first_of(" =\n"))};
    return std::exchange(act.command, program) != program;
}

bool leaveOutText(WriteToContainer& act) {
    return !std::exchange(act.bytes, {}).empty();
}

bool leaveOutText(CommandOutput& act) {
    const bool holdsText = !act.out.empty() || !act.err.empty() || !act.files.empty();
    act = {.pod = act.pod, .session = act.session, .command = act.command};
    return holdsText;
}

bool leaveOutText(ConnectToPod& act) {
    return !std::exchange(act.bytes, {}).empty();
}

} // namespace

bool leaveOutTypedText(Intervention& act) {
    const auto leaveOut = []<class Act>(Act& each) {
        static_assert(DeclaresItsText<Act>, "Add the action to one list in personal_text.h.");
        if constexpr (HoldsTypedText<Act>) return leaveOutText(each);
        return false;
    };
    return std::visit(leaveOut, static_cast<InterventionVariant&>(act));
}

} // namespace maqueta::cluster
