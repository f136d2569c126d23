#include "story/closed/saving.h"

#include "story/closed/closed_story.h"
#include "story/conclusion.h"
#include "story/row.h"

namespace maqueta::story {
namespace {

base::TranslatedText writtenOut(const base::Sentence& sentence, Translate spanish) {
    if (sentence.empty()) return {};
    return {{"en", sentence.text()}, {"es", sentence.text(spanish)}};
}

// The mark of the actor is not kept.
base::TranslatedText writtenOutWithActor(const base::Sentence& says, Translate spanish) {
    if (says.empty()) return {};
    return {{"en", saidOf(says, base::untranslated).text()}, {"es", saidOf(says, spanish).text()}};
}

std::optional<SavedConclusion> savedFormOf(const Conclusion& conclusion, bool final, sim::Time at,
                                           Translate spanish) {
    if (conclusion.outcome == Outcome::Open) return std::nullopt;
    return SavedConclusion{.outcome = conclusion.outcome,
                           .at = at,
                           .isFinal = final,
                           .says = writtenOutWithActor(conclusion.says, spanish),
                           .why = writtenOut(conclusion.why, spanish),
                           .brief = writtenOut(conclusion.brief, spanish)};
}

void keepWhatStands(const Closed& story, const cluster::Picture& now, SavedStory& saved) {
    if (const SavedConclusion* row = standingRowOf(story)) saved.row = *row;
    if (const SavedConclusion* caption = standingCaptionOf(story, now)) saved.caption = *caption;
}

void concludeForSaving(const Story& story, const Teller& teller, const cluster::Picture& now,
                       Translate spanish, SavedStory& saved) {
    const Row row = rowOf(story, teller.stories(), now);
    // While an outage lasts, row.at is its beginning, but the row's words describe the present.
    const sim::Time judgedAt = row.isFinal ? row.at : now.now;
    saved.row = saved.caption = savedFormOf(row.conclusion, row.isFinal, judgedAt, spanish);
    if (teller.story().get() != &story) return;

    const Conclusion closing = closingOf(story, teller.stories(), now);
    const bool isFinal = row.isFinal && closing.outcome == row.conclusion.outcome;
    saved.caption = savedFormOf(closing, isFinal, now.now, spanish);
}

} // namespace

SavedStories savedStoriesOf(const Teller& teller, const cluster::Picture& now, Translate spanish) {
    SavedStories out;
    if (const auto told = teller.story()) out.told = told->action->seq;

    for (const auto& story : teller.stories()) {
        SavedStory saved{.action = story->action->seq,
                         .at = story->action->at,
                         .isSetUp = story->isSetUp,
                         .title = writtenOut(shortTitleOf(*story), spanish)};
        if (story->closed)
            keepWhatStands(*story->closed, now, saved);
        else
            concludeForSaving(*story, teller, now, spanish, saved);
        out.all.push_back(std::move(saved));
    }
    return out;
}

} // namespace maqueta::story
