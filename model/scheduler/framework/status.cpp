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

} // namespace maqueta::scheduler
