// What a plugin says about a pod, or about a pod on a node
// (pkg/scheduler/framework/interface.go, Status). Its reasons are the text that people read.
#pragma once

#include "api/kinds/node.h"
#include "api/version.h"
#include "sim/cow.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace maqueta::scheduler {

enum class Code : std::uint8_t {
    Success,
    Error,                        // the plugin could not tell: the attempt fails
    Unschedulable,                // not now; preempting other pods might help
    UnschedulableAndUnresolvable, // not now, and preemption would not help
    Skip                          // the plugin has nothing to say about this pod
};
std::string_view text(Code code);

struct Status {
    Code code = Code::Success;
    std::string_view plugin; // who said so, a name of the registry table; empty = the framework
    using Reasons = sim::Cow<std::vector<std::string>>; // Many nodes are given the same ones.
    Reasons reasons;

    bool ok() const { return code == Code::Success; }
    bool skip() const { return code == Code::Skip; }
    bool rejected() const {
        return code == Code::Unschedulable || code == Code::UnschedulableAndUnresolvable;
    }
    // The reasons in one line, as Status.Message() joins them.
    std::string message() const;

    static Status skipped() { return {Code::Skip, {}, {}}; }
    static Status unschedulable(std::string_view reason) {
        return {Code::Unschedulable, {}, Reasons(std::vector{std::string(reason)})};
    }
    static Status unresolvable(std::string_view reason) {
        return {Code::UnschedulableAndUnresolvable, {}, Reasons(std::vector{std::string(reason)})};
    }
    static Status error(std::string_view reason) {
        return {Code::Error, {}, Reasons(std::vector{std::string(reason)})};
    }
};

// A plugin's reason always names the taint, because that is what a person has to know. Later
// versions do not tell it to whoever can read the pod, and say this instead.
inline constexpr std::string_view unnamedTaints = "node(s) had untolerated taint(s)";
std::string reasonOfTaint(const api::Taint& taint);
std::string reasonAsReported(const std::string& reason, api::Version version);
// The part of the scheduler's message that is about the nodes, with its full stop.
std::string_view withoutPostFilters(std::string_view message);
inline constexpr std::string_view noClaimsToDeallocate = " no new claims to deallocate,";

} // namespace maqueta::scheduler
