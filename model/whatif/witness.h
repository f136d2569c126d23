// A witness follows the pods that a question disturbs. It reads only what has changed in the store
// since its last look, and never alters the run.
#pragma once

#include "whatif/lookup.h"

#include <map>
#include <set>

namespace maqueta::cluster {
class World;
}

namespace maqueta::whatif {

using PodRef = base::Ref<const api::Pod>;

class Witness {
public:
    // A track counts the pods of one workload that serve, and the time without any.
    struct Track {
        std::size_t serving = 0;
        bool served = false;  // It had a pod that served when the question touched it.
        bool edited = false;  // The question scales or edits it, so all its pods are followed.
        std::size_t owed = 0; // So many of its pods were disturbed and do not run again yet.
        std::vector<std::size_t> seats = {};
        std::vector<std::size_t> vacant = {};
        std::optional<sim::Time> firstDown = {};
        std::optional<sim::Time> downSince = {};
        sim::Duration downFor = {};
    };
    using Tracks = std::map<Workload, Track>;

    // A seat is the place of one pod in its workload. The pods that replace it inherit the seat.
    struct Seat {
        enum class State : std::uint8_t {
            Doomed,  // Its pod is to go.
            Vacant,  // Its pod has gone, or is ending.
            Filling, // Its pod waits for a node, or starts.
            Settled,
            Dropped // Nobody needs it any more.
        };
        Tracks::value_type* track = nullptr;
        PodRef first;  // This pod was disturbed. It is null for a pod that was added.
        PodRef pod;    // This one sits here, or did so last.
        PodRef placed; // This one had a node last.
        State state = State::Filling;
        sim::Time since = {};     // The seat has not moved on since then.
        bool lost = false;        // Its pod was on a lost or drained node.
        bool served = false;      // Its pod served when it was disturbed.
        bool heldByQuota = false; // A quota has kept it vacant for a while.

        const Workload& workload() const { return track->first; }
        bool open() const { return state != State::Settled && state != State::Dropped; }
    };

    // Something happened to several nodes, and `about` names the first object that it happened to.
    struct Span {
        sim::Time from = {};
        sim::Time to = {};
        std::string about = {};
        std::set<std::string> nodes = {};
    };

    explicit Witness(const cluster::World& world);
    Witness(const Witness&) = delete;
    Witness& operator=(const Witness&) = delete;

    void follow(const Workload& workload);
    // The pods on these nodes are to go. Those of machines without power serve no longer.
    void strike(const std::set<std::string>& nodes);
    // The scheduler or a kubelet has ended this pod since the last look.
    void displace(std::string_view name);
    // The run has done something, whose effects are still to come.
    void expectNews();
    void look();

    struct Patience {
        sim::Time until;     // Nothing more will happen, if nothing has by then.
        bool beyond = false; // Something is due after the horizon.
    };
    // It stops at the first reason to wait. So while `until` lies ahead, the true end may be later.
    Patience patience(sim::Duration leastCalm, sim::Time horizon) const;
    // It is false when the workload has all the pods that it wants without this one.
    bool wanted(const Seat& seat) const;
    // The node's taints evict the pod after so long, or never.
    std::optional<sim::Duration> toleranceOf(const api::Pod& pod) const;
    bool onDeadMachine(const api::Pod& pod) const;

    const store::Table& table() const { return table_; }
    const Tracks& tracks() const { return tracks_; }
    const std::vector<Seat>& seats() const { return seats_; }
    const std::vector<Move>& moves() const { return moves_; }
    const std::vector<PodRef>& leftWithNodes() const { return leftWithNodes_; }
    const Span& notReady() const { return notReady_; }
    const Span& evictions() const { return evictions_; }
    const Hiccup& hiccup() const { return hiccup_; }

private:
    struct Known {
        PodRef pod;
        Tracks::value_type* track = nullptr;
        std::optional<std::size_t> seat = {};
        bool serves = false;
        bool ghost = false; // The API calls it ready, and its machine is dead.
    };
    bool serves(const api::Pod& pod) const;
    Known& meet(const api::Pod& pod);
    void welcome(const api::Pod& pod, const store::Table& before);
    void update(Known& known, const api::Pod* pod);
    void advance(Known& known);
    Seat& seatOf(Known& known);
    void doom(Known& known);
    void enter(Seat& seat, Seat::State state);
    void lookAtNode(const api::Node* was, const api::Node* is);
    void findHiccup(const std::vector<const api::Pod*>& ghosts);
    void countOutages();
    sim::Time patienceFor(const Seat& seat) const;

    const cluster::World& world_;
    store::Table table_;
    Tracks tracks_;
    std::map<api::Text, Known> pods_; // The key is "namespace/name".
    std::vector<Seat> seats_;
    std::vector<Track*> changed_;
    std::map<api::Text, sim::Time> ending_; // These pods hold room on a machine that is on.
    std::set<std::string> unnoticed_;       // These nodes are dead, and still Ready.
    std::map<std::string, sim::Time> tainted_;
    std::vector<Move> moves_;
    std::vector<PodRef> leftWithNodes_;
    Span notReady_, evictions_;
    Hiccup hiccup_;
    std::size_t ghosts_ = 0;
    sim::Time lostAt_, news_, nodeNews_;
};

} // namespace maqueta::whatif
