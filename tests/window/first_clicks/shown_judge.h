// Holds what the window says against what the cluster really does. Each function returns what is
// false, or nothing.
#pragma once

#include "window/first_clicks/cluster_probe.h"
#include "window/first_clicks/shown.h"

namespace maqueta::first_clicks {

class ShownJudge {
public:
    // `counted` are the visitors' own counts for the period of the summary.
    ShownJudge(const Shown& shown, const cluster::World& world, cluster::VisitCounts counted)
        : shown_(shown), caption_(shown.caption), world_(world), probe_(world), counted_(counted) {}

    std::string falsehood() const {
        if (caption_.outcome == Outcome::Open) return {};

        for (const auto part : {&ShownJudge::ofCaption, &ShownJudge::ofRecords,
                                &ShownJudge::ofVisits, &ShownJudge::ofRow, &ShownJudge::ofStore})
            if (std::string lie = (this->*part)(); !lie.empty()) return lie;
        return {};
    }

private:
    std::string ofCaption() const {
        if (caption_.says.empty()) return "it says nothing";

        const bool isWell =
            shown_.hasWorker && caption_.has({"The cluster is calm", "No fault is left"});
        if (isWell || caption_.has({"The cluster works"})) {
            const Abilities can = ClusterProbe::abilitiesOf(world_);
            if (!can.storesWrite) return "no write is stored";
            if (!can.startsPod) return "no node takes a pod";
            if (!can.resolvesName) return "a name does not resolve";
        }

        if (caption_.has({"The control plane works"}) && !storesWrite())
            return "no write is stored";
        if (caption_.has({"nothing can change", "refuses writes"}) && storesWrite())
            return "a write is stored";
        return {};
    }

    std::string ofRecords() const {
        bool sharesObstacle = !caption_.has({"The obstacle: "});
        for (const ShownRecord& record : shown_.records) {
            const std::string& name = record.id.name;
            const bool isRed = !record.failure.empty();
            sharesObstacle = sharesObstacle || (isRed && caption_.has({record.failure}));
            if (record.id.kind != "Deployment") continue;

            const bool runs = probe_.containers(name) >= record.wanted;
            if (caption_.outcome == Outcome::Met && !runs) return name + " lacks containers";
            if (isRed && runs && probe_.hasOnlyReadyPods(name)) return name + " is red, but runs";
        }
        return sharesObstacle ? "" : "no record has the caption's obstacle";
    }

    std::string ofVisits() const {
        if (!shown_.visits) return {};
        if (caption_.has({"All visitors"}) && !probe_.answersVisitors()) return "visits fail";

        // The summary has whole seconds, and a visit takes time.
        constexpr std::int64_t slack = 12;
        const cluster::VisitSummary& visits = *shown_.visits;
        if (std::abs(visits.answered - counted_.answered) > slack)
            return "another number of visits is answered";
        if (std::abs(visits.total() - counted_.sent) > slack)
            return "another number of visits came";

        using enum cluster::VisitSummary::Failing;
        const std::pair<const char*, cluster::VisitSummary::Failing> shares[] = {
            {"All visits fail", All}, {"Most visits fail", Most}, {"Some visits fail", Some}};
        for (const auto& [words, share] : shares)
            if (caption_.has({words}) && visits.failing() != share) return "another share fails";
        return {};
    }

    std::string ofRow() const {
        if (shown_.rows.empty()) return "the click has no row";

        const ShownRow& row = shown_.rows.back();
        if (row.brief.empty()) return "its row says nothing";
        if (shown_.rows.size() > 1) return {}; // The caption may be about another row.

        const bool differs =
            (row.outcome == Outcome::Failed) != (caption_.outcome == Outcome::Failed);
        return differs ? "its row says: " + row.brief : "";
    }

    std::string ofStore() const {
        if (!shown_.storeNumber) return "the store has no number";

        const auto works = [&](network::ProcessId id) {
            return world_.process(id).running && !world_.process(id).paused;
        };
        const auto running =
            std::ranges::count_if(world_.processesOf(cluster::ProcessKind::Etcd), works);
        if (*shown_.storeNumber > running) return "fewer members run";

        const auto majority = std::ssize(world_.electorate().conf.voters) / 2 + 1;
        return *shown_.storeNumber < majority && storesWrite() ? "more members run" : "";
    }

    bool storesWrite() const { return ClusterProbe::abilitiesOf(world_).storesWrite; }

    const Shown& shown_;
    const Caption& caption_;
    const cluster::World& world_;
    tests::StoryProbe probe_;
    cluster::VisitCounts counted_;
};

} // namespace maqueta::first_clicks
