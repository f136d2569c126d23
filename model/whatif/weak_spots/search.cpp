#include "whatif/weak_spots/search.h"

#include "cluster/world.h"
#include "whatif/lookup.h"
#include "whatif/run.h"
#include "whatif/weak_spots/remedies.h"
#include "whatif/words.h"

#include <algorithm>

namespace maqueta::whatif {

// Runs trials one after the other, each on a copy of one world.
struct TrialSeries {
    explicit TrialSeries(const cluster::World& asked) : world(asked), survey(asked) {}

    bool work(std::size_t events) {
        if (done == trials.size()) return true;
        if (!run) {
            auto started = Run::start(world, questionOf(trials[done], world));
            if (started)
                run.emplace(*std::move(started));
            else
                giveUp(started.error().message);
        } else if (run->work(events)) {
            take(run->answer());
            run.reset();
        }
        return false;
    }

    void giveUp(const std::string& why) {
        if (refused++ == 0) refusal = why;
        ++done;
    }

    void take(const Answer& answer) {
        if (!answer.refused.empty()) return giveUp(answer.refused);
        // The nodes are tried after the zones, so the smaller loss is the one that stays.
        if (answer.controlPlaneStops) stopsControlPlane = answer.condition;
        doubts.add(answer.doubts);
        findings.read(survey, trials[done++], answer, run->afterwards());
        for (const base::Sentence& sentence : answer.assumed)
            if (std::ranges::none_of(assumed, [&](const base::Sentence& known) {
                    return std::string_view(known.pattern) == sentence.pattern;
                }))
                assumed.push_back(sentence);
    }

    double progress() const {
        return trials.empty()
                   ? 1
                   : (double(done) + (run ? run->progress() : 0)) / double(trials.size());
    }

    cluster::World world;
    Survey survey;
    std::vector<Trial> trials;
    std::size_t done = 0;
    std::size_t refused = 0;
    std::string refusal;
    base::Sentence stopsControlPlane;
    std::optional<Run> run;
    Weaknesses findings;
    Doubts doubts;
    std::vector<base::Sentence> assumed;
};

struct WeakSpotSearch::State {
    explicit State(const cluster::World& world) : series(world) {
        Trials chosen = trialsFor(series.survey);
        series.trials = std::move(chosen.list);
        found.assumed = std::move(chosen.remarks);
    }

    void finish() {
        for (const Weakness& finding : series.findings.ranked(series.survey)) {
            found.ranked.push_back(finding.spot);
            found.ranked.back().remedy = remedyFor(series.survey, finding);
        }
        const base::SentenceFields fields{{"count", std::to_string(found.ranked.size())},
                                          {"trials", std::to_string(series.done - series.refused)},
                                          {"refused", std::to_string(series.refused)},
                                          {"why", series.refusal}};
        found.headline = {
            found.ranked.empty()
                ? MAQUETA_TEXT("WhatIf",
                               "No weak spot was found in {trials} {trials|trial|trials}.")
                : MAQUETA_TEXT("WhatIf", "{count} weak {count|spot was|spots were} found in "
                                         "{trials} {trials|trial|trials}."),
            fields};
        if (const std::size_t down = series.survey.alreadyDown.size(); down > 0)
            found.headline =
                inARow({found.headline,
                        {MAQUETA_TEXT("WhatIf", "{count} {count|workload has|workloads have} no "
                                                "ready pod today, and {count|was|were} not tried."),
                         {{"count", std::to_string(down)}}}});
        if (!series.stopsControlPlane.empty())
            found.headline = inARow({found.headline,
                                     {MAQUETA_TEXT("WhatIf", "{loss}, the control plane stops."),
                                      {},
                                      {{"loss", series.stopsControlPlane}}}});
        found.doubts = series.doubts;
        found.headline = found.doubts.around(found.headline);
        found.counts = countsOf(found.ranked);
        if (series.refused > 0)
            found.assumed.push_back(
                {MAQUETA_TEXT("WhatIf", "{refused} {refused|trial|trials} could not run: {why}"),
                 fields});
        found.assumed.insert(found.assumed.begin(), series.assumed.begin(), series.assumed.end());
        finished = true;
    }

    TrialSeries series;
    WeakSpots found;
    bool finished = false;
};

WeakSpotSearch::WeakSpotSearch(const cluster::World& world, base::Sentence gap)
    : state_(std::make_unique<State>(world)) {
    state_->series.doubts.gap = std::move(gap);
}
WeakSpotSearch::WeakSpotSearch(WeakSpotSearch&&) noexcept = default;
WeakSpotSearch& WeakSpotSearch::operator=(WeakSpotSearch&&) noexcept = default;
WeakSpotSearch::~WeakSpotSearch() = default;

bool WeakSpotSearch::work(std::size_t events) {
    if (!state_->finished && state_->series.work(events)) state_->finish();
    return state_->finished;
}

double WeakSpotSearch::progress() const {
    return state_->series.progress();
}

const WeakSpots& WeakSpotSearch::found() const {
    return state_->found;
}

struct RemedyTrial::State {
    State(const cluster::World& world, WeakSpot weak)
        : spot(std::move(weak)), remedy(spot.remedy.value_or(Remedy())) {
        tried.question.changes = remedy.changes;
        if (!spot.remedy) {
            end(false, {MAQUETA_TEXT("WhatIf", "It has no fix that the model could try.")},
                spot.question);
        } else if (auto started = Run::start(world, tried.question)) {
            applying.emplace(*std::move(started));
        } else {
            endRefused(started.error().message);
        }
    }

    void end(bool helps, base::Sentence says, const Question& loss) {
        tried.helps = helps;
        tried.says = std::move(says);
        tried.question.changes.insert(tried.question.changes.end(), loss.changes.begin(),
                                      loss.changes.end());
        finished = true;
    }

    void endRefused(const std::string& why) {
        end(false, {MAQUETA_TEXT("WhatIf", "The fix could not be tried: {why}"), {{"why", why}}},
            {});
    }

    void beginTrials(const Run& applied) {
        const Answer& answer = applied.answer();
        if (!answer.refused.empty()) return endRefused(answer.refused);
        const auto waits = std::ranges::find(answer.unplaced, remedy.workload, &Unplaced::workload);
        if (waits != answer.unplaced.end())
            return end(false,
                       {MAQUETA_TEXT("WhatIf",
                                     "The fix does not help, because {pod} finds no node: {why}"),
                        {{"pod", waits->pod}, {"why", waits->reason}}},
                       {});
        series.emplace(applied.afterwards());
        const auto candidate = series->survey.candidates.find(remedy.workload);
        if (candidate == series->survey.candidates.end())
            return end(
                false,
                {MAQUETA_TEXT("WhatIf", "The fix does not help, because no pod gets ready.")}, {});
        series->trials = trialsAgainst(series->survey, candidate->second, spot);
    }

    void judge(const TrialSeries& over) {
        if (over.refused > 0) return endRefused(over.refusal);
        const auto* loss = std::get_if<Lose>(&spot.question.changes.front());
        const bool ofZone = loss && loss->nodes.key == "zone";
        for (const Weakness& finding : over.findings.ranked(over.survey)) {
            const WeakSpot& left = finding.spot;
            // More nodes are not meant to end a weakness of placement.
            if (left.workload != remedy.workload ||
                (concernOf(spot) == Concern::Room && left.kind != WeakSpot::Kind::NoRoom))
                continue;
            const bool takesMore = left.harm == spot.harm && finding.ofZone && !ofZone &&
                                   concernOf(spot) == Concern::Placement;
            const bool milder = left.harm > spot.harm || takesMore;
            return end(milder,
                       {milder
                            ? MAQUETA_TEXT("WhatIf", "The fix helps in part. {weakness}: {cost}.")
                            : MAQUETA_TEXT("WhatIf", "The fix does not help. {weakness}: {cost}."),
                        {},
                        {{"weakness", left.weakness}, {"cost", left.cost}}},
                       left.question);
        }
        end(true,
            {relief(), {{"name", remedy.workload.name}, {"trials", std::to_string(over.done)}}},
            ofZone ? spot.question : questionOf(over.trials.front(), over.world));
    }

    const char* relief() const {
        switch (concernOf(spot)) {
        case Concern::Placement:
            return MAQUETA_TEXT("WhatIf",
                                "The fix helps: {name} stays up in {trials} of {trials} trials.");
        case Concern::Room:
            return MAQUETA_TEXT(
                "WhatIf",
                "The fix helps: all pods of {name} find a node in {trials} of {trials} trials.");
        case Concern::Drains:
            return MAQUETA_TEXT("WhatIf",
                                "The fix helps: {name} lets {trials} of {trials} drains pass.");
        case Concern::Memory: break;
        }
        return MAQUETA_TEXT("WhatIf", "The fix helps: the pods of {name} stay, as long as they use "
                                      "no more than they request.");
    }

    WeakSpot spot;
    Remedy remedy;
    std::optional<Run> applying;
    std::optional<TrialSeries> series;
    TriedRemedy tried;
    bool finished = false;
};

RemedyTrial::RemedyTrial(const cluster::World& world, WeakSpot spot)
    : state_(std::make_unique<State>(world, std::move(spot))) {}
RemedyTrial::RemedyTrial(RemedyTrial&&) noexcept = default;
RemedyTrial& RemedyTrial::operator=(RemedyTrial&&) noexcept = default;
RemedyTrial::~RemedyTrial() = default;

bool RemedyTrial::work(std::size_t events) {
    State& s = *state_;
    if (s.finished) return true;
    if (s.series) {
        if (s.series->work(events)) s.judge(*s.series);
    } else if (s.applying && s.applying->work(events)) {
        s.beginTrials(*s.applying);
    }
    return s.finished;
}

double RemedyTrial::progress() const {
    constexpr double shareOfApplying = 0.2;
    const State& s = *state_;
    if (s.finished) return 1;
    if (s.series) return shareOfApplying + (1 - shareOfApplying) * s.series->progress();
    return s.applying ? shareOfApplying * s.applying->progress() : 0;
}

const TriedRemedy& RemedyTrial::tried() const {
    return state_->tried;
}

} // namespace maqueta::whatif
