// A take is a teacher's run, made again from power-on without a window. A lesson always begins at
// power-on, so the take shows what the class will get, also where the run began at a save point.
#pragma once

#include "cluster/world.h"
#include "history/pod_name_map.h"
#include "lessons/performance.h"
#include "lessons/pod_references.h"
#include "lessons/recording/draft.h"

namespace maqueta::lessons {

// Everything that determines a run. Plain data.
struct Footage {
    document::Document cluster; // Without actions.
    std::vector<history::Act> acts;
    // Identifies actions that are replayed, so that the run stays the same, but that no lesson
    // keeps.
    bool (*isRoutine)(const cluster::Intervention&) = nullptr;
};
// Uses the current branch.
Footage footageOf(document::Document document);

// Plain data that may cross threads.
struct Take {
    struct Act {
        Spot spot; // Every record that follows from the act has this number or a higher one.
        cluster::Intervention done;
        base::Json portable; // The action as a lesson file has it.
    };
    struct GeneratedPod {
        std::string ns;
        std::string workload;
        std::string node = {};
        cluster::RecordSeq created = 0;
        cluster::RecordSeq deleted = 0; // 0 while the pod exists.
        std::size_t number = 0;         // Pods are numbered as they come.
        std::string reference = {};     // How actions refer to it, if any does.
    };

    document::Document cluster;
    std::vector<std::shared_ptr<const Act>> acts;
    std::vector<std::shared_ptr<const cluster::Beat>> beats;
    std::vector<Spot> stops; // The beats that a marker snaps to.
    std::vector<Spot> messages;
    std::map<std::string, GeneratedPod, std::less<>> pods;
    sim::Time end;

    std::shared_ptr<const cluster::Beat> beat(cluster::RecordSeq seq) const;
    // Replaces the name of each generated pod by what `instead` returns for it.
    using Instead = std::function<std::string(const std::string& name, const GeneratedPod&)>;
    std::string renamed(std::string text, const Instead& instead) const;
    // Writes "web-…" for each generated pod of web.
    std::string nameless(std::string text) const;
    // Returns the line of the last action from `begin` to `at`, if that was typed in a terminal.
    std::string lastTypedLine(sim::Time begin, sim::Time at) const;
};

// Builds a take, and extends it as the run grows. It holds a world, so it must stay on one thread.
// Copies are independent.
class Follower : private cluster::Observer {
public:
    // Brings the follower to that moment of the footage. It begins anew when it is past the moment
    // or has done other acts. With `actsThen` it also does the acts of that very moment.
    static base::Status follow(std::optional<Follower>& follower, const Footage& footage,
                               sim::Time to, Stop stop = nullptr, bool actsThen = true);

    Follower(const document::Document& cluster, cluster::Configuration configuration);
    // Returns whether follow() would go on from here.
    bool leadsTo(const Footage& footage, sim::Time to, bool actsThen) const;
    const Take& take() const { return take_; }
    const cluster::World& world() const { return world_; }

private:
    bool runTo(sim::Time to, Stop stop);
    void play(const history::Act& act, bool routine);
    void notePod(const cluster::Beat& beat);
    void onBeat(const cluster::Beat& beat) override;
    bool wantsTransits() const override { return true; }
    void onTransit(const cluster::Transit& transit) override;

    cluster::World world_;
    Take take_;
    std::vector<history::Act> done_;
    history::PodNameMap standIns_;
    PodReferences references_;
};

} // namespace maqueta::lessons
