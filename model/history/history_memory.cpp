// A History takes checkpoints, estimates their memory, and drops some to stay within its budget.
#include "history/history.h"
#include "history/log_bytes.h"
#include "store/member.h"

#include <algorithm>
#include <functional>

namespace maqueta::history {
namespace {

// What a checkpoint alone holds, once the world has moved on: state of its own, of every process,
// the older revisions that etcd has compacted away since, and what belongs to keys that came or
// went since. Bytes, after measurements of clusters of 3 to 5,000 nodes, idle and filling.
constexpr std::size_t bytesPerCopy = 96 * 1024;
constexpr std::size_t bytesPerProcess = 1024;
constexpr std::size_t bytesPerRevision = 384;
constexpr std::size_t bytesPerKey = 3072;
constexpr std::size_t bytesPerSandbox = 8192;
// Enough for gaps of a twentieth of their age in a day.
constexpr std::size_t mostCheckpoints = 160;
// A large cluster fills the budget with log entries in minutes. Those of this last stretch are not
// counted, so that it stays in reach.
constexpr sim::Duration recentPast = sim::minutes(15);

// Whether an action worked is asked at the end of a run. These beats grow only with the journal.
bool staysForGood(const cluster::Beat& beat) {
    return beat.kind == cluster::BeatKind::Acted || beat.kind == cluster::BeatKind::RequestAnswered;
}

std::size_t bytesOf(const std::string& text) {
    return text.size() < 16 ? 0 : text.size() + 17; // short ones need no memory of their own
}

// Any member of etcd that runs; nullptr when none does.
const store::Member* anyMember(const cluster::World& world) {
    for (std::uint32_t i = 0; i < world.processCount(); ++i) {
        const cluster::World::Process& p = world.process(network::ProcessId{i});
        if (p.kind == cluster::ProcessKind::Etcd && p.running) return &world.member(p);
    }
    return nullptr;
}

// What etcd has compacted away since that revision is not counted.
std::int64_t keysCreatedAfter(const store::Mvcc& store, std::int64_t revision) {
    std::int64_t created = 0;
    for (auto r = std::max(revision + 1, store.firstChange()); r <= store.revision(); ++r)
        for (const store::Change& change : store.changes(r)) created += !change.previous.value;
    return created;
}

// The files, logs and programs of containers that each checkpoint has, and the next one has not.
std::size_t containerBytes(const auto& checkpoints) {
    std::int64_t bytes = 0;
    for (std::size_t i = 1; i < checkpoints.size(); ++i)
        bytes += checkpoints[i - 1].world->containerBudget().replacedUntil(
            checkpoints[i].world->containerBudget());
    return static_cast<std::size_t>(bytes);
}

} // namespace

std::size_t History::bytesOfBeat(const cluster::Beat& beat) {
    if (staysForGood(beat)) return 0;
    std::size_t bytes = sizeof beat + bytesOf(beat.part) + bytesOf(beat.object) +
                        bytesOf(beat.text) + beat.fields.size() * sizeof beat.fields.front();
    for (const cluster::BeatField& one : beat.fields)
        bytes += bytesOf(one.name) + bytesOf(one.text);
    return bytes;
}

void History::takeCheckpoint() {
    Extent extent = extentOf(world_);
    for (std::uint32_t i = 0; i < world_.machineCount(); ++i)
        extent.ownBytes += world_.runtime({i}).insides().size() * bytesPerSandbox;
    double entryBytes = 0;
    if (!checkpoints_.empty()) {
        const Checkpoint& last = checkpoints_.back();
        const auto known = static_cast<store::Index>(last.extent.lastEntry);
        const store::Member* member = anyMember(world_);
        entryBytes =
            member ? meanEntryBytes(member->raft().log(), known, last.entryBytes) : last.entryBytes;
    }
    checkpoints_.push_back(
        {done_, extent, entryBytes, std::make_shared<const cluster::World>(world_.toKeep())});
    if (checkpoints_.size() > mostCheckpoints)
        checkpoints_.erase(checkpoints_.begin() + static_cast<std::ptrdiff_t>(leastMissed()));
    options_.memoryBudget = budget();
    thinOut();
}

History::Extent History::extentOf(const cluster::World& world) const {
    const store::Root root = world.storeRoot();
    Extent extent{.at = world.now(),
                  .ownBytes = bytesPerCopy + world.pending() * sizeof(sim::Event) +
                              world.processCount() * bytesPerProcess,
                  .keys = static_cast<std::int64_t>(root.table.size()),
                  .revision = root.revision};
    const Extent last = checkpoints_.empty() ? extent : checkpoints_.back().extent;
    extent.createdKeys = last.createdKeys;
    if (const store::Member* member = anyMember(world)) {
        extent.createdKeys += keysCreatedAfter(member->store(), last.revision);
        extent.oldestRevision = member->store().firstChange();
        extent.firstEntry = static_cast<std::int64_t>(member->raft().log().firstIndex());
        extent.lastEntry = static_cast<std::int64_t>(member->lastIndex());
    }
    return extent;
}

// What each checkpoint holds and the next one has dropped. That is never more than it had, so
// power-on holds nothing.
std::size_t History::pastBytes() const {
    const auto dropped = [](std::int64_t first, std::int64_t last, std::int64_t nextFirst) {
        return static_cast<std::size_t>(
            std::max<std::int64_t>(std::min(last, nextFirst) - first, 0));
    };
    const Extent present = extentOf(world_);
    const sim::Time recent = checkpoints_.back().at() - recentPast;
    std::size_t bytes = 0;
    for (std::size_t i = 0; i < checkpoints_.size(); ++i) {
        const Extent& its = checkpoints_[i].extent;
        const Extent& next = i + 1 < checkpoints_.size() ? checkpoints_[i + 1].extent : present;
        // Where events expire as fast as others come, the number of keys alone would show nothing.
        const std::int64_t created =
            std::max(next.createdKeys - its.createdKeys, next.keys - its.keys);
        const std::int64_t deleted = created - (next.keys - its.keys);
        const std::int64_t keys = std::min(std::max(created, deleted), its.keys);
        bytes += dropped(its.oldestRevision, its.revision, next.oldestRevision) * bytesPerRevision +
                 static_cast<std::size_t>(keys) * bytesPerKey;
        if (its.at < recent)
            bytes += dropped(its.firstEntry, its.lastEntry, next.firstEntry) *
                     static_cast<std::size_t>(checkpoints_[i].entryBytes);
    }
    return bytes;
}

void History::countBeats() {
    beatBytes_ = 0;
    for (const cluster::Beat& beat : beats_) beatBytes_ += bytesOfBeat(beat);
    for (const auto& [branch, trail] : trails_)
        for (const cluster::Beat& beat : trail.beats) beatBytes_ += bytesOfBeat(beat);
}

// The Raft log of the newest checkpoint is most of what a long run of a small cluster holds. No
// thinning frees it, so it counts only as far as a quarter of the budget is left for checkpoints.
std::size_t History::memoryUsed() const {
    const Checkpoint& newest = checkpoints_.back();
    const std::int64_t entries = newest.extent.lastEntry + 1 - newest.extent.firstEntry;
    const auto log = static_cast<std::size_t>(static_cast<double>(entries) * newest.entryBytes);
    std::size_t bytes = beatBytes_ + transits_.size() * sizeof(cluster::Transit) + pastBytes();
    bytes = std::max(bytes, std::min(bytes + log, options_.memoryBudget / 4 * 3));
    bytes += containerBytes(checkpoints_);
    for (const Checkpoint& c : checkpoints_) bytes += c.extent.ownBytes;
    for (const auto& [branch, trail] : trails_)
        for (const Checkpoint& c : trail.checkpoints) bytes += c.extent.ownBytes;
    return bytes;
}

// With a small cluster the whole program is to fit into the usual budget. A large one cannot, and
// needs all of it for a few checkpoints.
std::size_t History::budget() const {
    constexpr std::size_t smallCluster = 50; // machines
    constexpr std::size_t least = std::size_t{80} << 20;
    constexpr std::size_t restOfProgram = HistoryOptions{}.memoryBudget - least;
    const std::size_t all = wholeBudget_;
    if (world_.machineCount() > smallCluster || all <= least) return all;
    return all - std::min(restOfProgram, all - least);
}

void History::setMemoryBudget(std::size_t bytes) {
    wholeBudget_ = bytes;
    options_.memoryBudget = budget();
    forgetOldBeats();
    thinOut();
}

// Beats get a third of the budget: the oldest of the current branch go, a tenth at a time.
void History::forgetOldBeats() {
    std::size_t gone = 0;
    while (gone < beats_.size() && beatBytes_ > options_.memoryBudget / 3)
        for (const std::size_t end = gone + (beats_.size() - gone) / 10 + 1; gone < end; ++gone)
            beatBytes_ -= std::min(beatBytes_, bytesOfBeat(beats_[gone]));
    const auto end = beats_.begin() + static_cast<std::ptrdiff_t>(gone);
    beats_.erase(std::remove_if(beats_.begin(), end, std::not_fn(staysForGood)), end);
}

// The first and the newest checkpoint stay. Old revisions and log entries that only checkpoints
// hold may take half of the budget: beyond that an old one goes, because no other lets go of
// them. Else the one goes that leaves the smallest gap for its age.
void History::thinOut() {
    // Other branches whose containers hold too much are run again when they are needed.
    std::size_t ofOthers = 0;
    for (auto& [branch, trail] : trails_) {
        const shell::Budget& last = trail.checkpoints.back().world->containerBudget();
        ofOthers += containerBytes(trail.checkpoints) +
                    static_cast<std::size_t>(last.files + last.logs + last.memory);
        if (ofOthers > options_.memoryBudget / 2 &&
            journal_.branches()[branch].begin.get() == journal_.begin())
            trail.checkpoints = {checkpoints_.front()};
    }
    while (checkpoints_.size() > 2 && memoryUsed() > options_.memoryBudget) {
        const bool old = pastBytes() > options_.memoryBudget / 2;
        const std::size_t victim = old ? oldestToSpare() : leastMissed();
        checkpoints_.erase(checkpoints_.begin() + static_cast<std::ptrdiff_t>(victim));
    }
}

// While there is room, no seek replays more than a third of the run.
std::size_t History::oldestToSpare() const {
    const sim::Time newest = checkpoints_.back().at();
    for (std::size_t i = 1; checkpoints_[i].at() < newest - recentPast; ++i)
        if ((checkpoints_[i + 1].at() - checkpoints_[i - 1].at()) * 3 <= newest - begin()) return i;
    return 1;
}

std::size_t History::leastMissed() const {
    const sim::Time newest = checkpoints_.back().at();
    std::size_t victim = 1;
    double least = 0;
    for (std::size_t i = 1; i + 1 < checkpoints_.size(); ++i) {
        const double gap = (checkpoints_[i + 1].at() - checkpoints_[i - 1].at()).seconds();
        const double age = (newest - checkpoints_[i].at()).seconds() + 1;
        if (i == 1 || gap / age < least) {
            least = gap / age;
            victim = i;
        }
    }
    return victim;
}

} // namespace maqueta::history
