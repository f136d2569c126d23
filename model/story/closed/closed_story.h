// Makes the stories of a run's past from what its save point has kept, and says what still holds of
// their conclusions.
#pragma once

#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::story {

Story closedStory(Story story, const std::shared_ptr<const Past>& past);
// `saved` is one of `past`'s stories.
Story storyWithoutBeats(const SavedStory& saved, const std::shared_ptr<const Past>& past);
// Returns exactly the saved stories, with the steps that `retold` has of them. Returns `retold`
// for an older file.
Stories storiesAsSaved(const Stories& retold, const std::shared_ptr<const Past>& past);

// Whether something is in the way of the cluster or its visitors.
bool isHindered(const cluster::Picture& now);
// Both return null if the story has no such conclusion, or if it may no longer be true.
const SavedConclusion* standingRowOf(const Closed& story);
const SavedConclusion* standingCaptionOf(const Closed& story, const cluster::Picture& now);

// Without `saved`, it says that the story has no verdict.
Conclusion wordsOfClosed(const Story& story, const SavedConclusion* saved, sim::Time now);

} // namespace maqueta::story
