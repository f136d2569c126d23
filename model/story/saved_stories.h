// What a save point keeps of its stories. A verdict rests on evidence that a save point lacks, such
// as the count of failed visits, so a story from before it is never judged again.
//
// Conclusions are kept as finished text. A later version may reword or drop their patterns.
#pragma once

#include "base/translated_text.h"
#include "trace/trace.h"

#include <optional>
#include <vector>

namespace maqueta::story {

// Open: not met yet. Partly and Failed: blocked. Ended: superseded by a later action, or closed
// without a verdict.
enum class Outcome : std::uint8_t { Open, Met, Partly, Failed, Ended };

struct SavedConclusion {
    Outcome outcome = Outcome::Ended; // Never Open.
    sim::Time at = {};                // When it was judged.
    // The action was met, refused or ended. Otherwise the conclusion names an obstacle that may go.
    bool isFinal = false;
    base::TranslatedText says = {};
    base::TranslatedText why = {};
    base::TranslatedText brief = {};
};

struct SavedStory {
    cluster::RecordSeq action = 0;
    sim::Time at = {}; // The time of the action.
    bool isSetUp = false;
    base::TranslatedText title = {};
    // An unfinished story has neither. The caption may also speak of other actions.
    std::optional<SavedConclusion> row = {};
    std::optional<SavedConclusion> caption = {};
};

struct SavedStories {
    std::vector<SavedStory> all = {}; // The oldest comes first.
    cluster::RecordSeq told = 0;      // The action of the story that had the caption.
};

// The part of a run that lies before the save point at which it begins.
struct Past {
    cluster::RecordSeq lastBeat = 0;
    std::optional<SavedStories> stories = {}; // Older files have none.
};

} // namespace maqueta::story
