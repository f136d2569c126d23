#include "node/runtime.h"

#include "api/kinds/workloads/pod_annotations.h"
#include "api/names.h"
#include "base/check.h"
#include "base/strings.h"
#include "network/ip_range.h"

#include <algorithm>

namespace maqueta::node {
namespace {

constexpr std::int32_t lostPowerExitCode = 255; // what containerd reports of a run it lost

std::int32_t boundedCpu(std::int64_t milli) {
    return static_cast<std::int32_t>(std::clamp<std::int64_t>(milli, 0, INT32_MAX));
}

bool uidBefore(const sim::Cow<PodRecord>& a, std::string_view uid) {
    return a->uid < uid;
}

} // namespace

std::string_view text(ExitReason reason) {
    switch (reason) {
    case ExitReason::Completed: return "Completed";
    case ExitReason::Error: return "Error";
    case ExitReason::OomKilled: return "OOMKilled";
    case ExitReason::Unknown: return "Unknown";
    case ExitReason::StartError: return "StartError";
    }
    return "Unknown";
}

const ContainerRecord* PodRecord::find(std::string_view container) const {
    return base::findBy(containers, &ContainerRecord::name, container);
}

ContainerRecord* PodRecord::find(std::string_view container) {
    return const_cast<ContainerRecord*>(std::as_const(*this).find(container));
}

bool PodRecord::anyRunning(sim::Time at) const {
    return std::any_of(containers.begin(), containers.end(),
                       [&](const ContainerRecord& c) { return c.current.running(at); });
}

Runtime::Runtime(Records records)
    : images_(std::move(records.images))
    , boots_(records.boots)
    , nextId_(records.nextId)
    , isStopped_(records.isStopped) {
    std::sort(records.pods.begin(), records.pods.end(),
              [](const PodRecord& a, const PodRecord& b) { return a.uid < b.uid; });
    for (PodRecord& pod : records.pods) {
        pod.inside = -1; // addInside() gives it one.
        pods_.write().emplace_back(std::move(pod));
    }
    if (!setPodCidr(records.podCidr)) return; // it had none yet
    if (records.nextIp >= firstIp_ && records.nextIp <= lastIp_) nextIp_ = records.nextIp;
}

Runtime::Records Runtime::records() const {
    Records out{.pods = {},
                .images = *images_,
                .podCidr = cidr_,
                .nextIp = nextIp_,
                .boots = boots_,
                .nextId = nextId_,
                .isStopped = isStopped_};
    for (const sim::Cow<PodRecord>& pod : *pods_) out.pods.push_back(*pod);
    return out;
}

bool Runtime::setPodCidr(std::string_view cidr) {
    if (cidr_ == cidr) return true;
    const auto range = network::readIpRange(cidr);
    if (!range || range->bits < 1 || range->bits > 30) return false;
    const std::uint32_t size = 1U << (32 - range->bits);
    const std::uint32_t base = range->first.value & ~(size - 1);
    cidr_ = cidr;
    firstIp_ = base + 2;
    lastIp_ = base + size - 2;
    nextIp_ = firstIp_;
    return true;
}

const PodRecord* Runtime::find(std::string_view uid) const {
    for (const auto* pods : {&*pods_, &*machinePods_}) {
        const auto at = std::lower_bound(pods->begin(), pods->end(), uid, uidBefore);
        if (at != pods->end() && (*at)->uid == uid) return &at->read();
    }
    return nullptr;
}

const PodRecord* Runtime::findFor(const api::ObjectMeta& pod) const {
    if (const PodRecord* found = find(pod.uid)) return found;
    const Text* hash = pod.annotations.find(api::mirrorAnnotation);
    return hash ? find(*hash) : nullptr;
}

void Runtime::addMachinePod(const api::ObjectMeta& meta, network::Ip ip) {
    auto& pods = machinePods_.write();
    PodRecord& pod =
        pods.emplace(std::lower_bound(pods.begin(), pods.end(), meta.uid.view(), uidBefore))
            ->write();
    pod.uid = meta.uid;
    pod.ns = meta.ns;
    pod.workload = pod.name = meta.name;
    pod.ip = ip;
    pod.hostNetwork = pod.ofMachine = pod.sandboxReady = true;
}

void Runtime::removeMachinePods() {
    while (!machinePods_->empty()) removePod(machinePods_->back()->uid.str());
}

PodRecord* Runtime::edit(std::string_view uid) {
    const PodRecord* pod = find(uid);
    if (!pod) return nullptr;
    auto& pods = (pod->ofMachine ? machinePods_ : pods_).write();
    return &std::lower_bound(pods.begin(), pods.end(), uid, uidBefore)->write();
}

ContainerRecord* Runtime::editRunning(std::string_view uid, std::string_view container,
                                      sim::Time now) {
    PodRecord* pod = edit(uid);
    ContainerRecord* record = pod ? pod->find(container) : nullptr;
    return record && record->current.running(now) ? record : nullptr;
}

bool Runtime::hasImage(std::string_view name) const {
    return base::findBy(*images_, &StoredImage::name, name);
}

void Runtime::addImage(StoredImage image) {
    if (!hasImage(image.name)) images_.write().push_back(std::move(image));
}

bool Runtime::takeAddress(network::Ip& ip) {
    if (!networkReady()) return false;
    for (std::uint32_t tried = firstIp_; tried <= lastIp_; ++tried) {
        const std::uint32_t candidate = nextIp_;
        nextIp_ = nextIp_ == lastIp_ ? firstIp_ : nextIp_ + 1;
        const bool used =
            std::any_of(pods_->begin(), pods_->end(), [&](const sim::Cow<PodRecord>& pod) {
                return pod->ip.value == candidate && !pod->hostNetwork;
            });
        if (used) continue;
        ip = {candidate};
        return true;
    }
    return false;
}

bool Runtime::startSandbox(const PodRecord& identity, sim::Time now) {
    network::Ip ip = identity.ip;
    if (const PodRecord* old = find(identity.uid); old && !old->hostNetwork) {
        // The address of a sandbox that died is given back first.
        if (old->ip.valid()) edit(identity.uid)->ip = {};
    }
    if (!identity.hostNetwork && !takeAddress(ip)) return false;
    PodRecord* pod = edit(identity.uid);
    if (!pod) {
        auto& pods = pods_.write();
        const auto at = std::lower_bound(pods.begin(), pods.end(), identity.uid.view(), uidBefore);
        pod = &pods.insert(at, sim::Cow<PodRecord>(identity))->write();
    }
    pod->ip = ip;
    pod->hostNetwork = identity.hostNetwork;
    pod->sandboxReady = true;
    ++pod->sandboxAttempt;
    pod->sandboxSince = now;
    pod->changedAt = now;
    return true;
}

void Runtime::startContainer(std::string_view uid, const ContainerRecord& container,
                             const ProgramEnd& end, sim::Time now) {
    PodRecord* pod = edit(uid);
    MAQUETA_CHECK(pod && pod->sandboxReady);
    ContainerRecord* record = pod->find(container.name);
    if (!record) {
        pod->containers.push_back(container);
        record = &pod->containers.back();
    } else {
        const ContainerRecord old = *record;
        *record = container;
        record->last = old.current;
        if (!old.notes->message.empty()) record->notes.write().lastMessage = old.notes->message;
        record->attempt = old.attempt + (old.current.happened() ? 1 : 0);
    }
    record->sandboxAttempt = pod->sandboxAttempt;
    record->current = {.id = nextId_++,
                       .startedAt = now,
                       .endsAt = end.at,
                       .exitCode = end.exitCode,
                       .reason = end.exitCode == 0 ? ExitReason::Completed : ExitReason::Error,
                       .assumed = end.assumed,
                       .read = end.read};
    if (end.outOfMemory) record->current.reason = ExitReason::OomKilled;
    pod->changedAt = now;
}

void Runtime::stopContainer(std::string_view uid, std::string_view container, sim::Time now,
                            sim::Duration stopTime, std::int32_t exitCode, sim::Duration grace) {
    ContainerRecord* record = editRunning(uid, container, now);
    if (!record) return;
    const bool killed = stopTime > grace;
    const sim::Time end = now + std::min(stopTime, grace);
    if (record->current.endsAt <= end) return; // it ends by itself, or was told so before
    record->current.endsAt = end;
    record->current.assumed = false;
    record->current.exitCode = killed ? killedExitCode : exitCode;
    record->current.reason =
        record->current.exitCode == 0 ? ExitReason::Completed : ExitReason::Error;
}

void Runtime::stopSandbox(std::string_view uid, sim::Time now) {
    PodRecord* pod = edit(uid);
    if (!pod) return;
    pod->sandboxReady = false;
    pod->ip = {};
    pod->changedAt = now;
}

void Runtime::removePod(std::string_view uid) {
    const PodRecord* pod = find(uid);
    if (!pod) return;
    if (pod->inside >= 0) editInside(pod->inside) = {};
    auto& pods = (pod->ofMachine ? machinePods_ : pods_).write();
    pods.erase(std::lower_bound(pods.begin(), pods.end(), uid, uidBefore));
}

bool Runtime::crash(std::string_view uid, std::string_view container, std::int32_t exitCode,
                    ExitReason reason, sim::Time now) {
    ContainerRecord* record = editRunning(uid, container, now);
    if (!record) return false;
    record->current.endsAt = now;
    record->current.assumed = false;
    record->current.exitCode = exitCode;
    record->current.reason = reason;
    PodRecord& pod = *edit(uid);
    pod.changedAt = now;
    if (pod.inside >= 0) editInside(pod.inside).sandbox.killAt(container, {});
    return true;
}

bool Runtime::setUsage(std::string_view uid, std::string_view container, std::int32_t cpuMilli,
                       std::int64_t memoryBytes, sim::Time now) {
    ContainerRecord* record = editRunning(uid, container, now);
    if (!record) return false;
    record->cpuMilli = boundedCpu(std::int64_t{cpuMilli} + record->visitsCpuMilli);
    record->memoryBytes = memoryBytes;
    if (record->memoryLimitBytes > 0 && memoryBytes > record->memoryLimitBytes)
        crash(uid, container, killedExitCode, ExitReason::OomKilled, now);
    return true;
}

void Runtime::setLimits(std::string_view uid, std::string_view container,
                        const api::ResourceList& limits, sim::Time now) {
    ContainerRecord* record = editRunning(uid, container, now);
    if (!record) return;
    record->memoryLimitBytes = limits.value(api::names::memory);
    if (const std::int32_t inside = find(uid)->inside; inside >= 0)
        editInside(inside).sandbox.setLimits(container, boundedCpu(limits.milliCpu()),
                                             record->memoryLimitBytes);
}

void Runtime::setVisitsUse(std::string_view uid, std::string_view container,
                           std::int32_t cpuMilli) {
    PodRecord* pod = edit(uid);
    ContainerRecord* record = pod ? pod->find(container) : nullptr;
    if (!record) return;
    record->cpuMilli = boundedCpu(std::int64_t{record->cpuMilli} + cpuMilli -
                                  std::exchange(record->visitsCpuMilli, cpuMilli));
}

// What a person has set stays, and what the programs claim moves it.
bool Runtime::takeUse(std::string_view uid, const shell::effect::Used& used, sim::Time now) {
    ContainerRecord* record = editRunning(uid, used.container, now);
    if (!record) return false;
    ContainerNotes& notes = record->notes.write();
    // A program that states its memory states its processor time, too, and may use next to none.
    const Use use = used.memoryBytes > 0
                        ? Use{std::max(used.cpuMilli, 1), used.memoryBytes}
                        : Use{std::max(used.cpuMilli, notes.idle.cpuMilli), notes.idle.memoryBytes};
    const Use before = std::exchange(notes.programs, use);
    const std::int64_t own = record->cpuMilli - record->visitsCpuMilli;
    setUsage(uid, used.container, boundedCpu(own + use.cpuMilli - before.cpuMilli),
             std::max<std::int64_t>(record->memoryBytes + use.memoryBytes - before.memoryBytes, 0),
             now);
    return use.memoryBytes > before.memoryBytes;
}

bool Runtime::setAnswering(std::string_view uid, std::string_view container, Answers answers,
                           sim::Time now) {
    constexpr sim::Duration lateAnswer = sim::seconds(5); // a probe waits for 1 s unless it says so
    ContainerRecord* record = editRunning(uid, container, now);
    if (!record) return false;
    const sim::Duration late = answers == Answers::Late ? lateAnswer : sim::Duration{};
    const bool silent = record->silence.covers(now);
    if (answers == Answers::Well ? !silent : silent && record->silence.late == late) return true;
    if (answers == Answers::Well)
        record->silence.to = now;
    else
        record->silence = {now, sim::Time::never(), late};
    edit(uid)->changedAt = now;
    return true;
}

void Runtime::cutPower(sim::Time now) {
    for (auto* pods : {&pods_, &machinePods_})
        for (sim::Cow<PodRecord>& slot : pods->write()) {
            PodRecord& pod = slot.write();
            pod.sandboxReady = pod.ofMachine;
            pod.changedAt = now;
            if (pod.inside >= 0) editInside(pod.inside).sandbox.killAll();
            for (ContainerRecord& c : pod.containers)
                if (c.current.running(now)) {
                    c.current.endsAt = now;
                    c.current.assumed = false;
                    c.current.exitCode = lostPowerExitCode;
                    c.current.reason = ExitReason::Unknown;
                }
        }
}

std::int32_t Runtime::usedCpuMilli(sim::Time now) const {
    std::int32_t sum = 0;
    for (const sim::Cow<PodRecord>& pod : *pods_)
        for (const ContainerRecord& c : pod->containers)
            if (c.current.running(now)) sum += c.cpuMilli;
    return sum;
}

std::vector<api::PodUsage> Runtime::podUsages(sim::Time now) const {
    // metrics-server's resolution: over how long cpu is averaged.
    constexpr sim::Duration window = sim::seconds(15);
    std::vector<api::PodUsage> usages;
    for (const auto* pods : {&pods_, &machinePods_})
        for (const sim::Cow<PodRecord>& pod : **pods) {
            api::PodUsage usage{pod->ns, pod->name, now, window, {}};
            for (const ContainerRecord& c : pod->containers)
                if (c.current.running(now))
                    usage.containers.push_back({c.name, c.cpuMilli, c.memoryBytes});
            if (!usage.containers.empty() && !pod->ns.empty()) usages.push_back(std::move(usage));
        }
    return usages;
}

std::int64_t Runtime::usedMemoryBytes(sim::Time now) const {
    std::int64_t sum = 0;
    for (const sim::Cow<PodRecord>& pod : *pods_)
        for (const ContainerRecord& c : pod->containers)
            if (c.current.running(now)) sum += c.memoryBytes;
    return sum;
}

} // namespace maqueta::node
