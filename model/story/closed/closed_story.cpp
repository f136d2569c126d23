#include "story/closed/closed_story.h"

#include "base/strings.h"
#include "story/goals.h"
#include "story/judging/verdict.h"
#include "story/judging/visit_checks.h"
#include "story/words.h"

#include <algorithm>

namespace maqueta::story {

Story closedStory(Story story, const std::shared_ptr<const Past>& past) {
    story.closed.emplace();
    if (!past->stories) return story;

    if (const auto* saved =
            base::findBy(past->stories->all, &SavedStory::action, story.action->seq)) {
        story.closed->saved = {past, saved};
        story.isSetUp = saved->isSetUp;
    }
    return story;
}

Story storyWithoutBeats(const SavedStory& saved, const std::shared_ptr<const Past>& past) {
    cluster::Beat action;
    action.kind = cluster::BeatKind::Acted;
    action.seq = action.action = saved.action;
    action.at = saved.at;
    return closedStory(storyOf(action), past);
}

Stories storiesAsSaved(const Stories& retold, const std::shared_ptr<const Past>& past) {
    if (!past->stories) return retold;
    const auto actionOf = [](const auto& story) { return story->action->seq; };

    Stories all;
    for (const SavedStory& saved : past->stories->all) {
        const auto found = std::ranges::find(retold, saved.action, actionOf);
        all.push_back(found != retold.end()
                          ? *found
                          : std::make_shared<const Story>(storyWithoutBeats(saved, past)));
    }
    return all;
}

const SavedConclusion* standingRowOf(const Closed& story) {
    if (!story.saved || !story.saved->row) return nullptr;
    return story.saved->row->isFinal || !story.isOutdated ? &*story.saved->row : nullptr;
}

// A fault that the cluster has got over hinders nothing.
bool isHindered(const cluster::Picture& now) {
    const Verdict verdict = verdictOf(now);
    return verdict.finding == Finding::FaultLeft ? failingVisits(now).has_value()
                                                 : verdict.isBlocked();
}

// People read the caption as the state of the cluster, so an old result must not hide an obstacle.
const SavedConclusion* standingCaptionOf(const Closed& story, const cluster::Picture& now) {
    if (!story.saved || !story.saved->caption) return nullptr;

    const SavedConclusion& caption = *story.saved->caption;
    const bool stands = !story.isOutdated || (caption.isFinal && !isHindered(now));
    return stands ? &caption : nullptr;
}

Conclusion wordsOfClosed(const Story& story, const SavedConclusion* saved, sim::Time now) {
    if (!saved)
        return {Outcome::Ended,
                {"{title}.", {}, {{"title", titleOf(story)}}},
                {MAQUETA_TEXT("Story", "That was before the saved state, so it has no verdict.")},
                {MAQUETA_TEXT("Story", "No verdict")}};

    base::Sentence why = base::inReadersLanguage(saved->why);
    if (saved->outcome != Outcome::Ended) why = why + timeOfResult(saved->at, now);
    return {saved->outcome, base::inReadersLanguage(saved->says), why,
            base::inReadersLanguage(saved->brief)};
}

} // namespace maqueta::story
