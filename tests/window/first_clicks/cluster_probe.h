// Finds out by trying what a cluster can do: store a write, start a pod, resolve a name. Whatever
// it tries happens on a copy.
#pragma once

#include "stories/story_probe.h"

namespace maqueta::first_clicks {

struct Abilities {
    bool storesWrite = false;
    bool startsPod = false;
    bool resolvesName = false;

    bool works() const { return storesWrite && startsPod && resolvesName; }
};

class ClusterProbe final : private cluster::Observer {
public:
    static Abilities abilitiesOf(const cluster::World& world) {
        ClusterProbe probe(world);
        probe.repairOwnComputer();
        probe.deploy();
        if (probe.found_.startsPod) probe.lookUp();
        return probe.found_;
    }

private:
    explicit ClusterProbe(const cluster::World& world) : world_(world) {}

    void onBeat(const cluster::Beat& beat) override {
        using enum cluster::BeatKind;
        namespace field = cluster::field;
        if (beat.kind == ObjectCreated && beat.object == "Deployment default/probe")
            found_.storesWrite = true;
        if (beat.kind == PodReady && beat.object.starts_with("Pod default/probe-"))
            found_.startsPod = true;
        if (beat.kind != RequestStep || beat.get(field::question) != 1) return;

        ++lookedUp_;
        if (beat.get(field::ok)) ++resolved_;
    }

    void act(const cluster::Intervention& what) {
        static_cast<void>(world_.apply(what, ++acts_, *this));
    }
    void run(int seconds) { world_.runUntil(world_.now() + sim::seconds(seconds), *this); }

    // The cluster may work although the person cannot reach it.
    void repairOwnComputer() {
        const cluster::Picture now = cluster::pictureOf(world_);
        for (const cluster::FaultPicture& fault : now.faults)
            if (fault.machines.size() == 1 &&
                now.machines[fault.machines.front()].spec.role == cluster::Role::Client)
                act(fault.heal);
        run(1);
    }

    // Over a bad link, a person tries again.
    void deploy() {
        const base::Json probe = tests::Story::deployment("probe", 1, "1m", "1Mi");
        for (int second = 0; second < (found_.storesWrite ? 90 : 40) && !found_.startsPod;
             ++second) {
            if (second % 10 == 0 && !found_.storesWrite)
                act(cluster::ApplyObjects{{probe}, "probe"});
            run(1);
        }
    }

    // Each lookup draws one of CoreDNS's pods. Over a bad link, its answer comes late.
    void lookUp() {
        constexpr int lookups = 5;
        constexpr int resolverTimeout = 5; // s
        for (int i = 0; i < lookups; ++i) {
            act(cluster::SendRequest{
                .pod = {}, .workload = "probe", .to = "http://kubernetes:443"});
            for (int second = 0; second < resolverTimeout && lookedUp_ <= i; ++second) run(1);
        }
        found_.resolvesName = resolved_ >= lookups;
    }

    cluster::World world_;
    std::uint64_t acts_ = 1000;
    Abilities found_;
    int lookedUp_ = 0;
    int resolved_ = 0;
};

} // namespace maqueta::first_clicks
