// A cluster through time: the world at a cursor, the journal that made it, and checkpoints to come
// back to.
//
// A run is a pure function of (topology, configuration, seed, journal), so any moment is the
// nearest checkpoint plus replay. Owns the world. The caller moves the cursor; acting at a cursor
// in the past starts a branch.
//
// In a long run most memory is etcd's, because each checkpoint holds the Raft log and the revisions
// of its moment. What etcd has dropped since may take half of the budget. Beyond that all but a few
// old checkpoints go, and earlier moments take longer to reach. The world's own log (up to
// 15,000 entries) cannot be dropped. It counts only as far as a quarter of the budget is left for
// checkpoints, so a run that writes large objects can exceed the budget.
#pragma once

#include "base/check.h"
#include "cluster/world.h"
#include "history/history_options.h"
#include "history/journal.h"
#include "history/pod_name_map.h"
#include "history/save_point.h"
#include "history/series.h"

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <vector>

namespace maqueta::history {

class History {
public:
    History(cluster::Topology topology, cluster::Configuration configuration, std::uint64_t seed,
            HistoryOptions options = {});

    const cluster::World& world() const { return world_; }
    sim::Time now() const { return world_.now(); }
    const Journal& journal() const { return journal_; }
    const cluster::Topology& startTopology() const { return topology_; }
    // Acts of the path that lie behind the cursor.
    std::size_t actsDone() const { return done_; }
    // The furthest moment that was ever reached on the current branch.
    sim::Time end() const { return end_; }
    // The same, or the moment of the last act if that lies later.
    sim::Time lastMoment() const;

    // Runs forward to that moment, replaying the journal's acts on the way. `stop`, when given, is
    // looked at after every few events; true ends the run early (the cursor is then where it came
    // to). `also` gets the beats and transits.
    void advance(sim::Time until, const std::atomic<bool>* stop = nullptr,
                 cluster::Observer* also = nullptr);
    // Runs until the next beat, or that moment.
    void advanceToBeat(sim::Time until);
    // Runs to the moment of the next event or act; false when there is none up to that moment, and
    // the cursor is there then.
    bool advanceToEvent(sim::Time until);
    // Moves the cursor back to the moment of the event or act before it, or to power-on.
    void backToEvent();
    // Moves the cursor to any moment, past or future.
    void seek(sim::Time to, const std::atomic<bool>* stop = nullptr);
    // The latest moment up to that one which seek() reaches at once.
    sim::Time quickMoment(sim::Time at) const;

    // The world as it was at a moment of the current branch that was reached; the cursor stays.
    // For a moment before begin() it is the world with which the run begins, before any action.
    // So ask unknownPast() first.
    cluster::World worldAt(sim::Time at) const;

    // Does something at the cursor. Refused acts leave no mark.
    base::Status act(cluster::Intervention what, bool forks = false); // See Journal::add().
    // Moves the cursor to just before the last act and takes it back; nullopt when there is none.
    // With the number of an act, all acts from that one on are taken back in one replay.
    std::optional<Act> undo(std::uint64_t backTo = 0);
    // Plays the act that was taken back again, at its own time.
    std::optional<Act> redo();
    // Goes to that moment of another branch. What is left behind keeps its beats, its journal and a
    // few checkpoints; everything else is computed again when somebody comes back.
    void switchTo(std::uint32_t branch, sim::Time to);
    std::uint32_t fork(std::size_t acts, sim::Time at, std::vector<Act> own = {}) {
        return journal_.fork(acts, at, std::move(own));
    }
    void renameBranch(std::uint32_t branch, std::string name) {
        journal_.rename(branch, std::move(name));
    }
    base::Status removeBranch(std::uint32_t branch);
    // Takes over a saved journal; the cursor is where its run begins.
    void adopt(Journal journal);
    // Takes over a later version of the journal. If its path parts from this one before the cursor,
    // the cursor goes back to a checkpoint of both.
    void adoptChanged(Journal journal);
    // The earliest moment that the cursor can go to: power-on, or where the run of the branch
    // begins.
    sim::Time begin() const { return checkpoints_.front().at(); }
    UnknownPast unknownPast() const;

    // Makes the stories of a save point from the branch's past, its beats so far and its world.
    using StoriesOf = std::function<story::SavedStories(story::Past, std::span<const cluster::Beat>,
                                                        const cluster::World&)>;
    // A branch where it was left, or the current one at the cursor. A branch that nobody has looked
    // at since the document was opened is run first.
    SavePoint savePoint(std::uint32_t branch, const StoriesOf& storiesOf = {}) const;
    void keepSavePoint(std::uint32_t branch, std::shared_ptr<const std::string> packed) {
        journal_.keepSavePoint(branch, std::move(packed));
    }
    // The current branch at its last moment, wherever the cursor stands.
    SavePoint endSavePoint(const StoriesOf& storiesOf = {}) const;
    void keepEnd(sim::Time at, std::shared_ptr<const std::string> packed) {
        journal_.keepEnd(journal_.current(), at, std::move(packed));
    }
    // Replaces pods that an act of another model names and `world` lacks. The history and the
    // player's lookahead call it before they do an act; the first call decides.
    void fit(const Act& act, const cluster::World& world);
    // How many pods were replaced that way.
    std::size_t replacedPods() const { return podNames_.replaced(); }
    // Acts of that journal that the world refused when their moment came, by their number: the
    // document was damaged, or written by a version that allowed more. The run goes on without
    // them, and whoever opened the document tells why.
    const std::map<std::uint64_t, base::Error>& refusedActs() const { return refused_; }

    // Beats of the current branch, up to the furthest moment reached, in order.
    const std::vector<cluster::Beat>& beats() const { return beats_; }
    // Messages before the cursor: at least those of the trail, as far as the ring holds them.
    const std::vector<cluster::Transit>& transits() const { return transits_; }
    // What a real client's request came to, by the number of the act; nullptr while it is not
    // answered. Only the newest ones are kept.
    const api::Response* answerTo(std::uint64_t act) const;
    // Figures of the current branch, up to the furthest moment reached.
    const Series& series() const { return series_; }
    std::size_t checkpoints() const { return checkpoints_.size(); }
    // What is kept besides the world, as estimated; within the budget, except that the first and
    // the newest checkpoint always stay.
    std::size_t memoryUsed() const;
    void setMemoryBudget(std::size_t bytes);

private:
    class Recorder;
    class Held;
    // What the estimate of memory needs to know of a world. It is read once for each checkpoint.
    struct Extent {
        sim::Time at;
        std::size_t ownBytes = 0;
        std::int64_t keys = 0;
        std::int64_t createdKeys = 0;    // since the first checkpoint
        std::int64_t oldestRevision = 0; // that etcd has not compacted away
        std::int64_t revision = 0;
        std::int64_t firstEntry = 0; // The Raft log begins at this index.
        std::int64_t lastEntry = 0;
    };
    struct Checkpoint {
        std::size_t acts; // This many acts of the path were done before it.
        Extent extent;
        double entryBytes; // the mean of all log entries so far
        std::shared_ptr<const cluster::World> world;
        sim::Time at() const { return extent.at; }
    };
    // What a branch that nobody looks at keeps.
    struct Trail {
        std::vector<cluster::Beat> beats;
        Series series;
        sim::Time end;
        std::vector<Checkpoint> checkpoints; // They are few, and the newest is the last.
    };
    Trail leaveTrail() const;
    void beginAnew();
    bool step(sim::Time until, Recorder& recorder);
    // history_memory.cpp defines these.
    void takeCheckpoint();
    Extent extentOf(const cluster::World& world) const;
    std::size_t pastBytes() const;
    std::size_t budget() const;
    void thinOut();
    std::size_t oldestToSpare() const;
    std::size_t leastMissed() const;
    static std::size_t bytesOfBeat(const cluster::Beat& beat);
    void countBeats();
    void forgetOldBeats();

    void goTo(const Checkpoint& checkpoint);
    // The newest checkpoint from which the trail of that moment is run through.
    const Checkpoint& checkpointFor(sim::Time at) const;
    void dropAfter(sim::Time at, std::uint64_t beatSeq);

    cluster::Topology topology_;
    cluster::Configuration configuration_;
    std::uint64_t seed_;
    HistoryOptions options_; // with budget() as its budget
    std::size_t wholeBudget_ = options_.memoryBudget;
    Journal journal_;
    cluster::World world_;
    std::size_t done_ = 0; // acts of the path that the world has behind it
    std::map<std::uint64_t, base::Error> refused_;
    PodNameMap podNames_;
    sim::Time end_;
    std::vector<Checkpoint>
        checkpoints_; // of the current path, in order of time; the first is where the run begins
    // Shortly before the target of the last slow seek, so that seeks near it are quick.
    std::optional<Checkpoint> revisited_;
    std::vector<cluster::Beat> beats_;
    std::size_t beatBytes_ = 0; // of all branches
    std::vector<cluster::Transit> transits_;
    std::map<std::uint64_t, api::ResponseRef> answers_; // by the number of the act
    Series series_;
    std::map<std::uint32_t, Trail> trails_; // by branch, of those that are not the current one
};

} // namespace maqueta::history
