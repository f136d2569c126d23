#include "acts/fault.h"

#include "acts/intervention.h"

namespace maqueta::cluster {
namespace {

constexpr sim::Duration heldUpTo = sim::milliseconds(50);

// The rows stand in the order of FaultKind.
constexpr FaultInfo faults[] = {
    {.kind = FaultKind::Pause,
     .name = "pause",
     .place = FaultPlace::Process,
     .category = FaultCategory::Pause,
     .texts = {.sentence = MAQUETA_TEXT("Interventions", "the {process} of {machine} is paused"),
               .menu = MAQUETA_TEXT("Faults", "Pause it"),
               .palette = MAQUETA_TEXT("Faults", "Pause a process"),
               .toolTip = MAQUETA_TEXT("Faults",
                                       "Drop it on a process: it stands still, and nobody is told"),
               .badge = MAQUETA_TEXT("Faults", "paused"),
               .legend = MAQUETA_TEXT("Faults", "stands still")},
     .appliedAtStart = true},
    {.kind = FaultKind::CrashLoop,
     .name = "crash-loop",
     .place = FaultPlace::Process,
     .category = FaultCategory::Crash,
     .unit = "ms",
     .least = 0,
     .usual = 2000,
     .most = 600'000,
     .texts = {.sentence =
                   MAQUETA_TEXT("Interventions", "the {process} of {machine} keeps crashing"),
               .menu = MAQUETA_TEXT("Faults", "Make it crash repeatedly"),
               .palette = MAQUETA_TEXT("Faults", "Crash loop"),
               .toolTip = MAQUETA_TEXT(
                   "Faults", "Drop it on a process: it ends again a while after each start"),
               .badge = MAQUETA_TEXT("Faults", "crashes"),
               .legend = MAQUETA_TEXT("Faults", "ends again and again")},
     .appliedAtStart = true},
    {.kind = FaultKind::ClockSkew,
     .name = "clock-skew",
     .place = FaultPlace::Machine,
     .category = FaultCategory::Clock,
     .unit = "percent",
     .least = 20,
     .usual = 50,
     .most = 400,
     .texts = {.sentence = MAQUETA_TEXT("Interventions",
                                        "the clock of {machine} runs at {amount} % of its speed"),
               .menu = MAQUETA_TEXT("Faults", "Skew its clock"),
               .palette = MAQUETA_TEXT("Faults", "Skew a clock"),
               .toolTip = MAQUETA_TEXT("Faults", "Drop it on a machine: its clock runs too fast"),
               .badge = MAQUETA_TEXT("Faults", "clock"),
               .legend = MAQUETA_TEXT("Faults", "time runs wrong")}},
    {.kind = FaultKind::SlowDisk,
     .name = "slow-disk",
     .place = FaultPlace::Machine,
     .category = FaultCategory::Disk,
     .needs = ProcessKind::Etcd,
     .unit = "ms",
     .least = 1,
     .usual = 100,
     .most = 60'000,
     .texts = {.sentence = MAQUETA_TEXT("Interventions",
                                        "each sync of {machine}'s disk takes {amount} ms longer"),
               .menu = MAQUETA_TEXT("Faults", "Slow disk"),
               .palette = MAQUETA_TEXT("Faults", "Slow disk"),
               .toolTip =
                   MAQUETA_TEXT("Faults", "Drop it on a control plane: etcd waits for each sync"),
               .badge = MAQUETA_TEXT("Faults", "slow disk"),
               .legend = MAQUETA_TEXT("Faults", "each write waits")}},
    {.kind = FaultKind::FullDisk,
     .name = "full-disk",
     .place = FaultPlace::Machine,
     .category = FaultCategory::Disk,
     .needs = ProcessKind::Etcd,
     .texts = {.sentence = MAQUETA_TEXT("Interventions", "the disk of {machine} is full"),
               .menu = MAQUETA_TEXT("Faults", "Full disk"),
               .palette = MAQUETA_TEXT("Faults", "Full disk"),
               .toolTip = MAQUETA_TEXT(
                   "Faults", "Drop it on a control plane: its etcd ends at the next write"),
               .badge = MAQUETA_TEXT("Faults", "disk full"),
               .legend = MAQUETA_TEXT("Faults", "etcd ends at each write")}},
    {.kind = FaultKind::FullStore,
     .name = "full-store",
     .place = FaultPlace::Machine,
     .category = FaultCategory::Disk,
     .needs = ProcessKind::Etcd,
     .texts = {.sentence = MAQUETA_TEXT("Interventions", "etcd on {machine} has used up its quota"),
               .menu = MAQUETA_TEXT("Faults", "Fill etcd's database"),
               .palette = MAQUETA_TEXT("Faults", "Full database"),
               .toolTip = MAQUETA_TEXT(
                   "Faults",
                   "Drop it on a control plane: etcd's quota is used up, and nobody can write"),
               .badge = MAQUETA_TEXT("Faults", "database full"),
               .legend = MAQUETA_TEXT("Faults", "etcd takes no writes")}},
    {.kind = FaultKind::LostDisk,
     .name = "lost-disk",
     .place = FaultPlace::Machine,
     .category = FaultCategory::Disk,
     .needs = ProcessKind::Etcd,
     .texts = {.sentence = MAQUETA_TEXT("Interventions", "the disk of {machine} is lost"),
               .menu = MAQUETA_TEXT("Faults", "Lose the disk"),
               .palette = MAQUETA_TEXT("Faults", "Lost disk"),
               .toolTip = MAQUETA_TEXT("Faults", "Drop it on a control plane: etcd's data is gone"),
               .badge = MAQUETA_TEXT("Faults", "disk lost"),
               .legend = MAQUETA_TEXT("Faults", "etcd's data is gone")},
     .destroysData = true},
    {.kind = FaultKind::CorruptLog,
     .name = "corrupt-log",
     .place = FaultPlace::Machine,
     .category = FaultCategory::Disk,
     .needs = ProcessKind::Etcd,
     .texts = {.sentence = MAQUETA_TEXT("Interventions", "etcd's log on {machine} is damaged"),
               .menu = MAQUETA_TEXT("Faults", "Damage etcd's log"),
               .palette = MAQUETA_TEXT("Faults", "Damaged log"),
               .toolTip = MAQUETA_TEXT(
                   "Faults", "Drop it on a control plane: an entry of etcd's log is corrupted"),
               .badge = MAQUETA_TEXT("Faults", "log damaged"),
               .legend = MAQUETA_TEXT("Faults", "etcd cannot start")},
     .destroysData = true},
    {.kind = FaultKind::Latency,
     .name = "latency",
     .place = FaultPlace::Link,
     .category = FaultCategory::Delay,
     .unit = "ms",
     .least = 1,
     .usual = 100,
     .most = 60'000,
     .texts = {.sentence =
                   MAQUETA_TEXT("Interventions", "messages of {way} take {amount} ms longer"),
               .menu = MAQUETA_TEXT("Faults", "Slow link"),
               .palette = MAQUETA_TEXT("Faults", "Slow link"),
               .toolTip = MAQUETA_TEXT(
                   "Faults",
                   "Drop it on a machine, or on the network between two: messages take longer"),
               .badge = MAQUETA_TEXT("Faults", "slow link"),
               .legend = MAQUETA_TEXT("Faults", "messages take longer")},
     .trouble = [](network::Trouble& t, int ms) { t.latency = sim::milliseconds(ms); }},
    {.kind = FaultKind::Loss,
     .name = "loss",
     .place = FaultPlace::Link,
     .category = FaultCategory::Loss,
     .unit = "percent",
     .least = 1,
     .usual = 20,
     .most = 100,
     .texts = {.sentence =
                   MAQUETA_TEXT("Interventions", "{amount} % of the messages of {way} are lost"),
               .menu = MAQUETA_TEXT("Faults", "Lose messages"),
               .palette = MAQUETA_TEXT("Faults", "Lost messages"),
               .toolTip = MAQUETA_TEXT(
                   "Faults",
                   "Drop it on a machine, or on the network between two: messages are lost"),
               .badge = MAQUETA_TEXT("Faults", "loses"),
               .legend = MAQUETA_TEXT("Faults", "messages get lost")},
     .trouble = [](network::Trouble& t, int percent) { t.lossPerMillion = percent * 10'000; }},
    {.kind = FaultKind::Duplication,
     .name = "duplication",
     .place = FaultPlace::Link,
     .category = FaultCategory::Loss,
     .unit = "percent",
     .least = 1,
     .usual = 20,
     .most = 100,
     .texts = {.sentence = MAQUETA_TEXT("Interventions",
                                        "{amount} % of the messages of {way} arrive twice"),
               .menu = MAQUETA_TEXT("Faults", "Deliver messages twice"),
               .palette = MAQUETA_TEXT("Faults", "Duplication"),
               .toolTip = MAQUETA_TEXT(
                   "Faults",
                   "Drop it on a machine, or on the network between two: messages arrive twice"),
               .badge = MAQUETA_TEXT("Faults", "twice"),
               .legend = MAQUETA_TEXT("Faults", "messages come twice")},
     .trouble =
         [](network::Trouble& t, int percent) {
             t.duplicatePerMillion = percent * 10'000;
             t.heldUpTo = heldUpTo;
         }},
    {.kind = FaultKind::Reordering,
     .name = "reordering",
     .place = FaultPlace::Link,
     .category = FaultCategory::Loss,
     .unit = "percent",
     .least = 1,
     .usual = 20,
     .most = 100,
     .texts =
         {.sentence =
              MAQUETA_TEXT("Interventions", "{amount} % of the messages of {way} are held up"),
          .menu = MAQUETA_TEXT("Faults", "Reorder messages"),
          .palette = MAQUETA_TEXT("Faults", "Reordering"),
          .toolTip = MAQUETA_TEXT(
              "Faults",
              "Drop it on a machine, or on the network between two: messages arrive out of order"),
          .badge = MAQUETA_TEXT("Faults", "reorders"),
          .legend = MAQUETA_TEXT("Faults", "messages out of order")},
     .trouble =
         [](network::Trouble& t, int percent) {
             t.heldPerMillion = percent * 10'000;
             t.heldUpTo = heldUpTo;
         }},
    {.kind = FaultKind::Bandwidth,
     .name = "bandwidth",
     .place = FaultPlace::Link,
     .category = FaultCategory::Delay,
     .unit = "kB/s",
     .least = 1,
     .usual = 100,
     .most = 1'000'000,
     .texts = {.sentence = MAQUETA_TEXT("Interventions", "messages of {way} share {amount} kB/s"),
               .menu = MAQUETA_TEXT("Faults", "Low bandwidth"),
               .palette = MAQUETA_TEXT("Faults", "Low bandwidth"),
               .toolTip = MAQUETA_TEXT(
                   "Faults",
                   "Drop it on a machine, or on the network between two: the bandwidth is limited"),
               .badge = MAQUETA_TEXT("Faults", "limited"),
               .legend = MAQUETA_TEXT("Faults", "low bandwidth")},
     .trouble = [](network::Trouble& t, int kB) { t.bytesPerSecond = std::int64_t{kB} * 1000; }},
};

// Whose messages: "worker-1", "worker-1 → control-plane-1".
std::string wayText(const Fault& f) {
    if (f.other.empty()) return f.oneWay ? f.machine + " →" : f.machine;
    return f.machine + (f.oneWay ? " → " : " ↔ ") + f.other;
}

} // namespace

std::span<const FaultInfo> allFaults() {
    return faults;
}

const FaultInfo& info(FaultKind kind) {
    return faults[static_cast<std::size_t>(kind)];
}

std::optional<ProcessKind> targetProcess(const Fault& f) {
    const FaultInfo& row = info(f.kind);
    return row.place == FaultPlace::Process ? f.process : row.needs;
}

bool samePlace(const Fault& a, const Fault& b) {
    return a.kind == b.kind && a.machine == b.machine && a.other == b.other &&
           a.oneWay == b.oneWay &&
           (info(a.kind).place != FaultPlace::Process || a.process == b.process);
}

base::Sentence sentenceOf(const Fault& f) {
    return {info(f.kind).texts.sentence,
            {{"machine", f.machine},
             {"process", std::string(text(f.process))},
             {"way", wayText(f)},
             {"amount", std::to_string(f.amount)}}};
}

} // namespace maqueta::cluster
