// The table of faults lists what can be broken in a cluster and healed again. What happens at once
// (a power cut, a crash, a pulled cable, a cut network) is an act of its own.
//
// A Fault is plain data: it is journalled, saved in documents, and told in pictures.
#pragma once

#include "base/result.h"
#include "base/sentence.h"
#include "network/fabric.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace maqueta::cluster {

enum class ProcessKind : std::uint8_t;

enum class FaultKind : std::uint8_t {
    Pause,       // a process stands still, as after SIGSTOP: it answers nobody, and nobody is told
    CrashLoop,   // a process ends again a while after each start
    ClockSkew,   // a machine's clock runs too fast or too slow
    SlowDisk,    // each sync takes longer
    FullDisk,    // etcd cannot write its log, and ends; the other members go on
    FullStore,   // etcd's quota is used up: its NOSPACE alarm stops writes in the whole cluster
    LostDisk,    // etcd's data is gone; the member must be replaced
    CorruptLog,  // an entry of etcd's log on disk does not fit its checksum any more
    Latency,     // messages take longer
    Loss,        // messages are lost; a TCP stream sends them again, later
    Duplication, // messages between etcd members arrive twice
    Reordering,  // messages overtake one another; within a TCP stream they wait instead
    Bandwidth,   // few bytes fit through in a second
};

// Where it sits.
enum class FaultPlace : std::uint8_t { Process, Machine, Link };

// The palette shows the faults of a category side by side.
enum class FaultCategory : std::uint8_t { Crash, Pause, Clock, Disk, Delay, Loss };

struct FaultTexts {
    const char* sentence; // It may hold {machine}, {process}, {way} and {amount}.
    const char* menu;
    const char* palette;
    const char* toolTip; // The palette shows it.
    const char* badge;
    const char* legend; // It says what comes of the fault.
};

// A row holds all that tells one fault from another. Whatever offers, checks, applies, saves or
// tells a fault reads it here.
struct FaultInfo {
    FaultKind kind;
    std::string_view name; // in documents and scripts: "slow-disk"
    FaultPlace place;
    FaultCategory category;
    // A fault of a machine is refused where this process is missing. Its effect works on it.
    std::optional<ProcessKind> needs = {};
    // The amount has this unit. It is empty when the fault has no amount.
    std::string_view unit = {};
    std::int64_t least = 0; // the amounts that make sense
    std::int64_t usual = 0; // what is offered first
    std::int64_t most = 0;
    FaultTexts texts;
    // A fault of a link has a trouble, which the fabric applies. Every other one has an effect
    // in machines/processes/fault_effects.cpp.
    void (*trouble)(network::Trouble&, int amount) = nullptr;
    // Its process forgets the effect when it ends, so each start of the process applies it again.
    bool appliedAtStart = false;
    // The etcd member has lost its data. The fault ends when it is replaced or restored.
    bool destroysData = false;
};
std::span<const FaultInfo> allFaults();
const FaultInfo& info(FaultKind kind);

struct Fault {
    FaultKind kind = FaultKind::Pause;
    std::string machine;
    // Place Link: the other end; empty = all that goes through the machine's cable.
    std::string other{};
    ProcessKind process{};   // place Process
    std::int64_t amount = 0; // 0 = the usual one
    bool oneWay = false;     // place Link: only what the machine sends
    friend bool operator==(const Fault&, const Fault&) = default;
};
// Returns the process that the fault works on, if it works on one.
std::optional<ProcessKind> targetProcess(const Fault& fault);
// The same kind at the same place, whatever the amount.
bool samePlace(const Fault& a, const Fault& b);
// "the etcd of control-plane-1 is paused", "worker-1 loses 20 % of its messages"
base::Sentence sentenceOf(const Fault& fault);
inline std::string describe(const Fault& fault) {
    return sentenceOf(fault).text();
}

} // namespace maqueta::cluster
