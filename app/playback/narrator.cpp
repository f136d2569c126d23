#include "app/playback/narrator.h"

#include "picture/machine_state.h"
#include "story/conclusion.h"
#include "story/row.h"
#include "views/canvas/words.h"

namespace maqueta::app {
namespace {

// A step stays when its successor is this near: nobody could read what came between.
constexpr double nearMs = 2500;
// Judging a large cluster in every frame would slow the film down.
constexpr double judgeEveryMs = 250;
// A fast clock leaves a step behind before it has been read.
constexpr sim::Duration staleAfter = sim::seconds(30);

bool isBeingTold(const Moment& moment, const diagram::Director& director) {
    const views::Frame& frame = moment.frame;
    const diagram::Director::Told* told = director.toldAt(frame.movieMs);
    if (!frame.story || !told || !told->story || told->story->action != frame.story->action)
        return false;
    if (moment.pacing == diagram::Pacing::Clock && frame.picture->now - told->beat.at > staleAfter)
        return false;
    const diagram::Director::Told* next = director.toldAfter(frame.movieMs);
    return frame.movieMs < told->readUntil() ||
           (next && next->story && next->story->action == frame.story->action &&
            next->leadsFrom < told->readUntil() + nearMs);
}

// Nobody could read "Not over yet" then, so the last step stays.
bool isShortWait(const Moment& moment, const diagram::Director& director) {
    constexpr sim::Duration longWait = sim::seconds(20);
    constexpr double readableMs = 4000;
    const views::Frame& frame = moment.frame;
    const bool waits = std::ranges::any_of(moment.actions, [&](const JudgedAction& action) {
        return action.story->action == frame.story->action &&
               action.conclusion.outcome == story::Outcome::Open;
    });
    if (!waits || moment.pacing != diagram::Pacing::Story || moment.followsClock) return false;

    const sim::Time shownFrom = frame.story->steps.back()->beat->at + longWait;
    if (frame.picture->now < shownFrom) return true;

    // The film hurries through a timer, whose end it may not know yet.
    const diagram::Director::Told* next = director.toldAfter(frame.movieMs);
    const bool hurries =
        !moment.rests && director.waits().inForce(frame.picture->now) > sim::Duration{};
    return hurries || (next && next->movie < frame.film->movieAt(shownFrom) + readableMs);
}

views::Caption firstSentenceOf(const story::Story& story) {
    views::Caption caption = views::captionText(*story.steps.front());
    caption.rest.clear();
    return caption;
}

// Steps that were shown before going back stay in the list.
std::shared_ptr<const story::Story> furthestShownOf(const Moment& moment,
                                                    const diagram::Director& director) {
    const views::Frame& frame = moment.frame;
    std::shared_ptr<const story::Story> furthest = frame.story;
    if (!furthest) return furthest;

    for (auto told = director.told().rbegin();
         told != director.told().rend() && told->movie > frame.movieMs; ++told) {
        const bool isOfSameAction = told->story && told->story->action == furthest->action;
        if (isOfSameAction && told->movie <= moment.shown &&
            told->story->steps.size() > furthest->steps.size())
            furthest = told->story;
    }
    return furthest;
}

bool givesACauseAway(const story::Step& step) {
    using enum story::Milestone;
    return step.milestone == Unfit || step.milestone == Failed || step.milestone == Blocked ||
           (step.milestone == RequestEnds && step.beat->get(cluster::field::leg) > 0);
}

// An unmet wish keeps its mark. A met or a refused one has it only while the caption tells of it.
void markWorkloads(Moment& moment) {
    using enum story::Outcome;
    views::Frame& frame = moment.frame;
    frame.verdicts.clear();
    for (const JudgedAction& action : moment.actions) {
        const story::Story& story = *action.story;
        const story::Outcome outcome = action.conclusion.outcome.value_or(Ended);
        const bool isTold = frame.story && frame.story->action == story.action;
        const bool isOver = outcome == Met || (outcome != Open && story.steps.empty());
        const bool isOutdated = story.closed && story.closed->isOutdated;
        if (outcome == Ended || isOutdated || (isOver && !isTold)) continue;

        if (story::WorkloadId asked = story::workloadAskedBy(story); !asked.name.empty())
            frame.verdicts.emplace_back(std::move(asked), outcome);
    }
}

} // namespace

views::Caption Narrator::captionOf(const story::Story& story, Says says) {
    views::Caption caption = views::captionText(*story.steps.back());
    caption.beat = static_cast<int>(story.steps.size());
    if (says != Says::All) caption.rest.clear();
    return caption;
}

views::Caption Narrator::symptomsOf(const cluster::Picture& picture) {
    const cluster::PodCounts pods = picture.podCounts();
    const std::size_t others = pods.starting + pods.waiting + pods.unready;
    const cluster::VisitsPicture visits = picture.visits();
    const auto isOut = [](const cluster::MachinePicture& machine) {
        return machine.exists && isOutOfReach(machine);
    };
    if (visits.perSecond == 0 || (others > 0 && visits.lately.failed == 0))
        return {picture.health.writes != cluster::Writes::Confirmed
                    ? tr("Nothing in the cluster can change now.")
                : others > 0                                   ? tr("Not every pod is ready.")
                : std::ranges::any_of(picture.machines, isOut) ? tr("Not every machine works.")
                                                               : tr("The cluster runs."),
                tr("Pods that are ready: %1 of %2.").arg(pods.running).arg(pods.running + others)};
    return {tr("Visitors keep coming, %1 a second.").arg(visits.perSecond),
            visits.lately.failed == 0     ? tr("All of them get an answer.")
            : visits.lately.answered == 0 ? tr("None of them gets an answer.")
                                          : tr("Some of them get no answer.")};
}

void Narrator::judge(const Moment& moment) {
    const views::Frame& frame = moment.frame;
    const auto sameStep = [&] {
        if (!judged_ || !frame.story) return judged_ == frame.story;
        return judged_->action == frame.story->action && judged_->answer == frame.story->answer &&
               judged_->steps.size() == frame.story->steps.size();
    };
    if (!moment.rests && judgedAt_ && std::abs(frame.movieMs - *judgedAt_) < judgeEveryMs &&
        sameStep())
        return;

    judged_ = frame.story;
    judgedAt_ = frame.movieMs;
    const cluster::Picture& now = *frame.picture;
    conclusion_ = views::captionText(judged_ ? story::closingOf(*judged_, frame.stories, now)
                                             : story::stateOf(now));

    actions_.clear();
    for (const auto& each : frame.stories) {
        if (each->isSetUp) continue;
        const story::Conclusion end =
            story::wordsOf(story::rowOf(*each, frame.stories, now), now.now);
        actions_.push_back({each, views::sentenceText(story::shortTitleOf(*each)),
                            views::sentenceText(end.brief), views::captionText(end)});
    }
}

void Narrator::tell(Moment& moment, const diagram::Director& director, Says says) {
    views::Frame& frame = moment.frame;
    frame.story = director.storyAt(frame.movieMs);
    frame.stories = director.storiesAt(frame.movieMs);
    const bool hasSteps = frame.story && !frame.story->steps.empty();
    bool tells = hasSteps && isBeingTold(moment, director);
    if (says == Says::All) {
        moment.story = furthestShownOf(moment, director);
        judge(moment);
        frame.caption = moment.conclusion = conclusion_;
        moment.actions = actions_;
        markWorkloads(moment);

        // Steps are about the control plane, which people do not see while they build.
        const bool hasNoVerdict = frame.caption.bold.isEmpty();
        if (moment.building && hasSteps && frame.story->goal != story::Goal::Follow) {
            if (hasNoVerdict) frame.caption = firstSentenceOf(*frame.story);
            return;
        }

        tells = tells || (hasSteps && (hasNoVerdict || isShortWait(moment, director)));
        if (!frame.story) frame.caption.outcome.reset();
    } else {
        tells = tells && (says != Says::NoCauses || !givesACauseAway(*frame.story->steps.back()));
        if (!tells) frame.caption = symptomsOf(*frame.picture);
    }
    if (!tells) return;
    frame.step = frame.story->steps.back();
    frame.caption = captionOf(*frame.story, says);
}

} // namespace maqueta::app
