// The container runtime of one machine: its sandboxes, containers and images.
//
// It belongs to the machine, not to the kubelet: containers go on running while the kubelet is
// down. A power cut ends what runs; the disk keeps the images and the records of what ran. Passive:
// it has no timers, a container that will end knows when, and every question names the moment.
// Owned by the cluster's machine, copied with the world.
#pragma once

#include "api/condition.h"
#include "api/meta.h"
#include "api/metrics/pod_metrics.h"
#include "network/address.h"
#include "shell/sandbox.h"
#include "sim/cow.h"
#include "sim/time.h"

#include <cstdint>
#include <string_view>
#include <vector>

namespace maqueta::node {

using api::Text;

// How a container's last run ended (containerd's and the kubelet's words).
enum class ExitReason : std::uint8_t { Completed, Error, OomKilled, Unknown, StartError };
std::string_view text(ExitReason reason);

// When and how a program ends by itself.
struct ProgramEnd {
    sim::Time at = sim::Time::never();
    std::int32_t exitCode = 0;
    bool assumed = false; // the model says so, because it does not know the program
    bool read = false;    // Its command decides.
    bool outOfMemory = false;
};

inline constexpr std::int32_t killedExitCode = 137; // 128 + SIGKILL

// One run of a container, past or present.
enum class FatalProbe : std::uint8_t { None, Startup, Liveness };

struct Run {
    std::uint64_t id = 0; // 0 = there was none
    sim::Time startedAt;
    sim::Time endsAt = sim::Time::never();
    std::int32_t exitCode = 0;
    ExitReason reason = ExitReason::Completed;
    bool assumed = false; // it ends, or ended, because the model assumes that it does
    bool read = false;    // Its command runs in the sandbox, and decides what it does.
    FatalProbe fatalProbe = FatalProbe::None; // The kubelet has stopped it for this probe.

    bool happened() const { return id != 0; }
    bool running(sim::Time at) const { return id != 0 && startedAt <= at && at < endsAt; }
    bool ended(sim::Time at) const { return id != 0 && endsAt <= at; }
};

// How a program answers on its ports.
enum class Answers : std::uint8_t { Well, Late, Never };

// While a program runs and does not answer, or answers late.
struct Silence {
    sim::Time from = sim::Time::never();
    sim::Time to = sim::Time::never();
    sim::Duration late; // the time that each answer takes; 0 = there is none

    bool covers(sim::Time at) const { return from <= at && at < to; }
    friend bool operator==(const Silence&, const Silence&) = default;
};

struct Use {
    std::int32_t cpuMilli = 0;
    std::int64_t memoryBytes = 0;
};

// A container has these once it has run in a sandbox.
struct ContainerNotes {
    Text unknown; // The current run met this, and is assumed from there on: "the program java".
    Text message, lastMessage; // The current run and the last one left these when they ended.
    std::vector<Text> secretVariables; // Their values come from a Secret.
    bool messageFromLog = false;       // The log stands in for the message of a failure.
    // A run that comes to be assumed goes on for so long. Without a value it does not end.
    std::optional<sim::Duration> assumedRun;
    Use idle;     // It uses this while its programs claim nothing.
    Use programs; // They account for this part of its use.
};

struct ContainerRecord {
    Text name;
    Text image;
    std::int32_t attempt = 0;        // restarts before `current`
    std::int32_t sandboxAttempt = 0; // which of the pod's sandboxes it ran in
    Run current;
    Run last; // the one before, as the kubelet keeps one dead container
    // What it takes of the machine while it runs.
    std::int32_t cpuMilli = 0;
    std::int32_t visitsCpuMilli = 0; // Visitors cause this part of cpuMilli.
    std::int64_t memoryBytes = 0;
    std::int64_t memoryLimitBytes = 0; // 0 = none; beyond it the kernel ends the container
    Silence silence;                   // the last one; a new run answers
    sim::Cow<ContainerNotes> notes;
};

// A pod's place on the machine: its network sandbox and the containers in it.
struct PodRecord {
    Text uid;
    Text ns;
    Text name;
    // The workload that the pod belongs to, by its labels and owner when it was started. A picture
    // names the pod by it once the API has forgotten the pod.
    Text workload;
    network::Ip ip;
    bool hostNetwork = false;
    bool ofMachine = false; // See Runtime::addMachinePod().
    bool sandboxReady = false;
    std::int32_t sandboxAttempt = -1; // none yet
    std::int32_t inside = -1;         // This numbers its Inside, once it needs one.
    sim::Time sandboxSince;
    sim::Time changedAt; // last change that the kubelet's relist finds
    std::vector<ContainerRecord> containers;

    const ContainerRecord* find(std::string_view container) const;
    ContainerRecord* find(std::string_view container);
    bool anyRunning(sim::Time at) const;
};

// A pod gets files and processes when a command is read, or somebody looks into it.
struct Inside {
    Text uid;                              // It is empty while the place is free.
    sim::Time wakeAt = sim::Time::never(); // Only the cluster's event of this moment counts.
    shell::Sandbox sandbox;
};

// The kubelet's own connections to a sandbox have this bit in their tickets.
inline constexpr shell::Ticket kubeletTicket = shell::Ticket{1} << 63;

struct StoredImage {
    Text name;
    std::int64_t bytes = 0;
    sim::Time pulledAt;
};

class Runtime {
public:
    // All that it consists of, for files.
    struct Records {
        std::vector<PodRecord> pods;
        std::vector<StoredImage> images;
        Text podCidr;
        std::uint32_t nextIp = 0;
        std::uint32_t boots = 0;
        std::uint64_t nextId = 1;
        bool isStopped = false;
    };
    Runtime() = default;
    explicit Runtime(Records records);
    Records records() const;

    // The pod addresses that this machine may give out. They outlive restarts, as the configuration
    // of the network plug-in does. False when the text is no CIDR.
    bool setPodCidr(std::string_view cidr);
    const Text& podCidr() const { return cidr_; }
    bool networkReady() const { return !cidr_.empty(); }
    // Counts power-ons; the kubelet tells a reboot by it.
    std::uint32_t boots() const { return boots_; }

    // While containerd is stopped, containers run on, but nobody can start, stop or list them.
    bool isStopped() const { return isStopped_; }
    void setStopped(bool stopped) { isStopped_ = stopped; }
    // The room on the machine's disk, if that is below the threshold of eviction.
    std::optional<std::int64_t> lowDiskBytes() const { return lowDiskBytes_; }
    void setLowDiskBytes(std::optional<std::int64_t> bytes) { lowDiskBytes_ = bytes; }

    const PodRecord* find(std::string_view uid) const;
    // Of a mirror pod, it finds the static pod.
    const PodRecord* findFor(const api::ObjectMeta& pod) const;
    // For a control-plane component or the machine's shell. No kubelet manages such a pod, so
    // pods() and records() leave it out.
    void addMachinePod(const api::ObjectMeta& meta, network::Ip ip);
    void removeMachinePods();
    const std::vector<sim::Cow<PodRecord>>& pods() const { return *pods_; }
    // Returns nullptr for a pod without an inside.
    const shell::Sandbox* sandboxOf(const PodRecord& pod) const {
        return pod.inside < 0 ? nullptr : &insides()[static_cast<std::size_t>(pod.inside)].sandbox;
    }
    const std::vector<Inside>& insides() const { return *insides_; }
    Inside& editInside(std::int32_t number) {
        return insides_.write()[static_cast<std::size_t>(number)];
    }
    // Gives a pod that the runtime has, and that has no Inside, this one. Returns its number.
    std::int32_t addInside(std::string_view uid, shell::Sandbox sandbox);
    const std::vector<StoredImage>& images() const { return *images_; }
    bool hasImage(std::string_view name) const;
    void addImage(StoredImage image);

    // Makes or renews a pod's sandbox and gives it an address (none for the host's network). False
    // when no address is free.
    bool startSandbox(const PodRecord& identity, sim::Time now);
    // Starts a container, again if it ran before. Its sandbox is there.
    void startContainer(std::string_view uid, const ContainerRecord& container,
                        const ProgramEnd& end, sim::Time now);
    // SIGTERM now, SIGKILL after the grace: it ends after stopTime with the code, or is killed.
    void stopContainer(std::string_view uid, std::string_view container, sim::Time now,
                       sim::Duration stopTime, std::int32_t exitCode, sim::Duration grace);
    // The container has a record.
    ContainerNotes& editNotes(std::string_view uid, std::string_view container) {
        return edit(uid)->find(container)->notes.write();
    }
    void noteFatalProbe(std::string_view uid, std::string_view container, FatalProbe probe) {
        edit(uid)->find(container)->current.fatalProbe = probe;
    }
    // Records that the container, which has just been started, could not run its program.
    void failStart(std::string_view uid, std::string_view container, std::string_view why,
                   sim::Time now);
    // Lets the container's processes end when its record says so. The caller wakes the sandbox.
    void planKill(std::string_view uid, std::string_view container, const shell::Host& host);
    // Ends the sandbox and frees its address; records stay until removePod.
    void stopSandbox(std::string_view uid, sim::Time now);
    void removePod(std::string_view uid);

    // Hands on the hardware. False when there is no such running container. The caller wakes the
    // pod's sandbox, in which processes may have to end.
    bool crash(std::string_view uid, std::string_view container, std::int32_t exitCode,
               ExitReason reason, sim::Time now);
    bool setUsage(std::string_view uid, std::string_view container, std::int32_t cpuMilli,
                  std::int64_t memoryBytes, sim::Time now);
    void setLimits(std::string_view uid, std::string_view container,
                   const api::ResourceList& limits, sim::Time now);
    void setVisitsUse(std::string_view uid, std::string_view container, std::int32_t cpuMilli);
    bool setAnswering(std::string_view uid, std::string_view container, Answers answers,
                      sim::Time now);
    // The power goes: whatever ran has ended, nobody saw how. Images and records stay.
    void cutPower(sim::Time now);
    void powerOn() { ++boots_, isStopped_ = false; }

    // Records what a pod's sandbox has told. Returns whether the kubelet must hear of it.
    bool take(std::string_view uid, const shell::Effect& effect, const shell::Host& host);

    // What all running containers take together.
    std::int32_t usedCpuMilli(sim::Time now) const;
    std::int64_t usedMemoryBytes(sim::Time now) const;
    // Of each pod with a running container.
    std::vector<api::PodUsage> podUsages(sim::Time now) const;

private:
    PodRecord* edit(std::string_view uid);
    // Returns nullptr when the container does not run.
    ContainerRecord* editRunning(std::string_view uid, std::string_view container, sim::Time now);
    bool takeExit(std::string_view uid, const shell::effect::Exited& exited, sim::Time now);
    bool takeAssumed(std::string_view uid, const shell::effect::Assumed& assumed,
                     const shell::Host& host);
    bool takeUse(std::string_view uid, const shell::effect::Used& used, sim::Time now);
    bool takeAddress(network::Ip& ip);

    sim::Cow<std::vector<sim::Cow<PodRecord>>> pods_; // by uid
    sim::Cow<std::vector<StoredImage>> images_;       // in order of arrival
    sim::Cow<std::vector<Inside>> insides_;
    sim::Cow<std::vector<sim::Cow<PodRecord>>> machinePods_; // by uid
    Text cidr_;
    std::uint32_t firstIp_ = 0; // of the CIDR, the bridge's own and the broadcast left out
    std::uint32_t lastIp_ = 0;
    std::uint32_t nextIp_ = 0; // addresses are given out in turn, as host-local does
    std::uint32_t boots_ = 0;
    std::uint64_t nextId_ = 1;
    bool isStopped_ = false;
    std::optional<std::int64_t> lowDiskBytes_;
};

} // namespace maqueta::node
