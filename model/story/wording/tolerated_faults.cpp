#include "story/wording/tolerated_faults.h"

#include "base/strings.h"
#include "story/words.h"

namespace maqueta::story {
namespace {

using cluster::FaultKind;
using cluster::ProcessKind;
namespace field = cluster::field;

const char* whyOf(FaultKind kind) {
    switch (kind) {
    case FaultKind::ClockSkew:
        return MAQUETA_TEXT("Story", "Only its timers run wrong. Elections and Leases do not "
                                     "compare the clocks of machines.");
    case FaultKind::SlowDisk:
        return MAQUETA_TEXT("Story",
                            "A write waits only for the fastest majority of etcd's disks.");
    case FaultKind::FullDisk: return MAQUETA_TEXT("Story", "Its etcd ends at each write.");
    case FaultKind::FullStore:
        return MAQUETA_TEXT("Story", "That member raises its alarm when it is asked to write.");
    case FaultKind::LostDisk:
        return MAQUETA_TEXT("Story", "Each of the other members has every record.");
    case FaultKind::CorruptLog:
        return MAQUETA_TEXT("Story", "etcd reads its log only when it starts, and will fail then.");
    case FaultKind::Latency:
    case FaultKind::Bandwidth:
        return MAQUETA_TEXT(
            "Story", "Messages can be late, but enough of them arrive before their timeouts.");
    case FaultKind::Loss:
        return MAQUETA_TEXT("Story", "What is lost is sent again. That costs time.");
    case FaultKind::Duplication:
        return MAQUETA_TEXT("Story", "TCP drops a second copy, and in Raft it changes nothing.");
    case FaultKind::Reordering:
        return MAQUETA_TEXT(
            "Story", "TCP puts them back in order, and Raft takes log entries only in order.");
    case FaultKind::Pause:
    case FaultKind::CrashLoop: break;
    }
    return nullptr;
}

const char* whyOfAbsence(ProcessKind process, const Story& fault, const cluster::Picture& now) {
    const bool wasTakenOver = fault.tally.scheduler || fault.tally.controllerManager;
    const bool hasOthers =
        std::ranges::count(now.processes, process, &cluster::ProcessPicture::kind) > 1;
    switch (process) {
    case ProcessKind::ApiServer:
        return hasOthers
                   ? MAQUETA_TEXT("Story", "Any other API server can answer the same requests.")
                   : "";
    case ProcessKind::Scheduler:
    case ProcessKind::ControllerManager:
        return hasOthers && !wasTakenOver
                   ? MAQUETA_TEXT("Story",
                                  "Only the one that holds the Lease works. The others stand by.")
                   : "";
    case ProcessKind::Kubelet:
        return MAQUETA_TEXT(
            "Story", "Containers keep running without their kubelet, but only it restarts them.");
    default: return "";
    }
}

} // namespace

base::Sentence whyItIsTolerated(const Story& fault, const cluster::Picture& now) {
    const cluster::Beat& cause = fault.cause();
    const auto faults = cluster::allFaults();
    const auto* injected = base::findBy(faults, &cluster::FaultInfo::name, cause.get(field::fault));
    if (const char* why = injected ? whyOf(injected->kind) : nullptr) return {why};

    const std::string_view process = cause.get(field::process);
    return {process.empty() ? "" : whyOfAbsence(processCalled(process), fault, now)};
}

} // namespace maqueta::story
