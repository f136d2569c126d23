#include "app/whatif/weak_spots_text.h"

#include "app/console/output.h"
#include "app/console/progress_line.h"

namespace maqueta::app {

WeakSpotsResult searchWeakSpots(const cluster::World& world, bool tryRemedies,
                                const base::Sentence& gap) {
    constexpr std::size_t events = 20'000;
    WeakSpotsResult result;
    {
        whatif::WeakSpotSearch search(world, gap);
        ProgressLine line("looking for weak spots");
        while (!search.work(events))
            line.count(static_cast<std::size_t>(100 * search.progress()), 100);
        result.spots = search.found();
    }
    if (!tryRemedies) return result;
    ProgressLine line("trying fixes");
    for (const whatif::WeakSpot& spot : result.spots.ranked) {
        whatif::RemedyTrial trial(world, spot);
        while (!trial.work(events)) line.count(result.tried.size(), result.spots.ranked.size());
        result.tried.push_back(trial.tried());
    }
    return result;
}

void printWeakSpots(const WeakSpotsResult& result) {
    const auto detail = [](const char* label, const std::string& text) {
        print(stdout, "     %-7s %s\n", label, oneLine(text).c_str());
    };
    print(stdout, "%s\n", result.spots.headline.text().c_str());
    if (!result.spots.counts.empty()) print(stdout, "%s\n", result.spots.counts.text().c_str());
    for (std::size_t i = 0; i < result.spots.ranked.size(); ++i) {
        const whatif::WeakSpot& spot = result.spots.ranked[i];
        print(stdout, "\n%3zu  %s\n", i + 1,
              oneLine(spot.workload.text() + ": " + spot.weakness.text()).c_str());
        detail("Cost", spot.cost.text());
        if (!spot.reason.empty()) detail("Why", spot.reason.text());
        detail("Trial", sentenceOf(spot.question).text());
        if (!spot.remedy) continue;
        const base::Sentence& caveat = spot.remedy->caveat;
        detail("Fix", spot.remedy->title.text() + (caveat.empty() ? "" : ". " + caveat.text()));
        if (!result.tried.empty()) detail("Tried", result.tried[i].says.text());
    }
}

base::Json weakSpotsJson(const WeakSpotsResult& result) {
    base::Json rows = base::Json::array();
    for (const whatif::WeakSpot& spot : result.spots.ranked) {
        base::Json row{{"rank", rows.size() + 1},  {"workload", spot.workload.text()},
                       {"kind", text(spot.kind)},  {"weakness", spot.weakness.text()},
                       {"cost", spot.cost.text()}, {"reason", spot.reason.text()},
                       {"callers", spot.callers},  {"question", sentenceOf(spot.question).text()},
                       {"nodes", spot.nodes}};
        if (spot.remedy) {
            base::Json& remedy = row["remedy"];
            remedy = {{"title", spot.remedy->title.text()},
                      {"caveat", spot.remedy->caveat.text()},
                      {"yaml", spot.remedy->yaml}};
            if (!result.tried.empty()) {
                remedy["helps"] = result.tried[rows.size()].helps;
                remedy["tried"] = result.tried[rows.size()].says.text();
            }
        }
        rows.push_back(std::move(row));
    }
    return rows;
}

} // namespace maqueta::app
