// Makes one click on a copy of a cluster, follows it for 15 minutes, and holds each closing caption
// against what the cluster really does.
#pragma once

#include "base/strings.h"
#include "story/conclusion.h"
#include "story/judging/cluster_checks.h"
#include "story/teller.h"
#include "window/first_clicks/cluster_probe.h"

namespace maqueta::first_clicks {

using story::Outcome;

struct Caption {
    Outcome outcome = Outcome::Open;
    std::string says;
    std::string why;

    std::string text() const { return says + ' ' + why; }
    bool has(std::initializer_list<std::string_view> phrases) const {
        return std::ranges::any_of(phrases, [&](auto one) { return base::contains(text(), one); });
    }
    bool isStuck() const { return outcome == Outcome::Partly || outcome == Outcome::Failed; }
};

class ClickTrial final : private cluster::Observer {
public:
    explicit ClickTrial(const history::History& booted) : world_(booted.world()) {
        for (const cluster::Beat& beat : booted.beats()) teller_.see(beat);
    }

    cluster::Picture picture() const { return cluster::pictureOf(world_); }
    void runTo(sim::Time end) { world_.runUntil(end, *this); }
    bool click(const cluster::Intervention& what) {
        return world_.apply(what, ++acts_, *this).ok();
    }

    Caption caption() const {
        const auto end = story::closingOf(*teller_.story(), teller_.stories(), picture());
        const auto english = [](const char* pattern) { return std::string(pattern); };
        return {end.outcome, story::saidOf(end.says, english).text(), end.why.text()};
    }

    // Returns what is false about the captions that follow the last click, or nothing.
    std::string follow() {
        const sim::Time begin = world_.now();
        Caption last, stuck;
        for (const int seconds : {20, 45, 70, 130, 250, 420, 900}) {
            runTo(begin + sim::seconds(seconds));
            const Caption before = std::exchange(last, caption());
            const bool isNews = last.outcome != before.outcome || last.says != before.says;
            if (const std::string lie = isNews ? falsehoodOf(last) : ""; !lie.empty())
                return lie + ", at " + std::to_string(seconds) + " s: " + last.text();
            if (last.isStuck()) stuck = last;
        }

        if (last.outcome == Outcome::Open) return "it never ends: " + last.text();
        if (last.outcome == Outcome::Met && !stuck.says.empty() && !stuck.has({"isit", "for now"}))
            return "it ends unaided: " + stuck.text();
        return {};
    }

    std::string falsehoodOf(const Caption& caption) const {
        if (caption.outcome == Outcome::Open) return {};
        if (caption.says.empty()) return "it says nothing";

        if (caption.has({"The control plane works"}) &&
            !ClusterProbe::abilitiesOf(world_).storesWrite)
            return "no write is stored";
        const bool isWell =
            story::hasWorker(picture()) && caption.has({"The cluster is calm", "No fault is left"});
        if (isWell || caption.has({"The cluster works"})) {
            const Abilities can = ClusterProbe::abilitiesOf(world_);
            if (!can.storesWrite) return "no write is stored";
            if (!can.startsPod) return "no node takes a pod";
            if (!can.resolvesName) return "a name does not resolve";
        }
        if (caption.has({"nothing can change", "refuses writes"}) &&
            ClusterProbe::abilitiesOf(world_).storesWrite)
            return "a write is stored";
        if (caption.has({"All visitors"}) && !tests::StoryProbe(world_).answersVisitors())
            return "visits fail";
        return caption.outcome == Outcome::Met ? missingContainers() : "";
    }

private:
    void onBeat(const cluster::Beat& beat) override {
        static const bool isTraced = qEnvironmentVariableIsSet("MAQUETA_CLICK");
        if (isTraced)
            qInfo("%.1f %s %s", beat.at.seconds(), beat.object.c_str(), beat.text.c_str());
        teller_.see(beat);
    }

    std::string missingContainers() const {
        const tests::StoryProbe probe(world_);
        for (const cluster::WorkloadPicture& workload : picture().workloads)
            if (workload.isDeployment() && probe.containers(workload.name) < workload.wanted)
                return workload.name + " lacks containers";
        return {};
    }

    cluster::World world_;
    story::Teller teller_;
    std::uint64_t acts_ = 100;
};

} // namespace maqueta::first_clicks
