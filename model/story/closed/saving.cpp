#include "story/closed/saving.h"

#include "story/closed/closed_story.h"
#include "story/closed/spanish.h"
#include "story/conclusion.h"
#include "story/row.h"

namespace maqueta::story {
namespace {

base::TranslatedText writtenOut(const base::Sentence& sentence) {
    if (sentence.empty()) return {};
    return {{"en", sentence.text()}, {"es", sentence.text(spanishPattern)}};
}

// The mark of the actor is not kept.
base::TranslatedText writtenOutWithActor(const base::Sentence& says) {
    if (says.empty()) return {};
    const auto english = [](const char* pattern) { return std::string(pattern); };
    return {{"en", saidOf(says, english).text()}, {"es", saidOf(says, spanishPattern).text()}};
}

std::optional<SavedConclusion> savedFormOf(const Conclusion& conclusion, bool final, sim::Time at) {
    if (conclusion.outcome == Outcome::Open) return std::nullopt;
    return SavedConclusion{.outcome = conclusion.outcome,
                           .at = at,
                           .isFinal = final,
                           .says = writtenOutWithActor(conclusion.says),
                           .why = writtenOut(conclusion.why),
                           .brief = writtenOut(conclusion.brief)};
}

void keepWhatStands(const Closed& story, const cluster::Picture& now, SavedStory& saved) {
    if (const SavedConclusion* row = standingRowOf(story)) saved.row = *row;
    if (const SavedConclusion* caption = standingCaptionOf(story, now)) saved.caption = *caption;
}

void concludeForSaving(const Story& story, const Teller& teller, const cluster::Picture& now,
                       SavedStory& saved) {
    const Row row = rowOf(story, teller.stories(), now);
    // While an outage lasts, row.at is its beginning, but the row's words describe the present.
    const sim::Time judgedAt = row.isFinal ? row.at : now.now;
    saved.row = saved.caption = savedFormOf(row.conclusion, row.isFinal, judgedAt);
    if (teller.story().get() != &story) return;

    const Conclusion closing = closingOf(story, teller.stories(), now);
    const bool isFinal = row.isFinal && closing.outcome == row.conclusion.outcome;
    saved.caption = savedFormOf(closing, isFinal, now.now);
}

} // namespace

SavedStories savedStoriesOf(const Teller& teller, const cluster::Picture& now) {
    SavedStories out;
    if (const auto told = teller.story()) out.told = told->action->seq;

    for (const auto& story : teller.stories()) {
        SavedStory saved{.action = story->action->seq,
                         .at = story->action->at,
                         .isSetUp = story->isSetUp,
                         .title = writtenOut(shortTitleOf(*story))};
        if (story->closed)
            keepWhatStands(*story->closed, now, saved);
        else
            concludeForSaving(*story, teller, now, saved);
        out.all.push_back(std::move(saved));
    }
    return out;
}

} // namespace maqueta::story
