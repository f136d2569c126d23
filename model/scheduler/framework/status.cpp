#include "scheduler/framework/status.h"

#include "base/strings.h"

namespace maqueta::scheduler {

std::string_view text(Code code) {
    switch (code) {
    case Code::Success: return "Success";
    case Code::Error: return "Error";
    case Code::Unschedulable: return "Unschedulable";
    case Code::UnschedulableAndUnresolvable: return "UnschedulableAndUnresolvable";
    case Code::Skip: break;
    }
    return "Skip";
}

std::string Status::message() const {
    return base::joined(*reasons, ", ");
}

std::string reasonOfTaint(const api::Taint& taint) {
    return "node(s) had untolerated taint {" + taint.key + ": " + taint.value + "}";
}

std::string reasonAsReported(const std::string& reason, api::Version version) {
    const bool hidden = version.has(api::Feature::TaintsUnnamed) &&
                        reason.starts_with("node(s) had untolerated taint");
    return hidden ? std::string(unnamedTaints) : reason;
}

std::string_view withoutPostFilters(std::string_view message) {
    if (message.ends_with(". not found")) return message.substr(0, message.rfind('.') + 1);
    return message.substr(
        0, std::min(message.find(noClaimsToDeallocate), message.find(" preemption:")));
}

} // namespace maqueta::scheduler
