#include "document/save_point/saved_story_fields.h"

#include <array>

namespace maqueta::document {
namespace {

// In the order of Outcome.
constexpr std::array<std::string_view, 5> outcomeNames{"open", "met", "partly", "failed", "ended"};

void savedConclusionField(SavedIo story, const char* name,
                          std::optional<story::SavedConclusion>& conclusion) {
    if (!story.has(name, conclusion.has_value())) return;

    const SavedIo io = story[name];
    story::SavedConclusion& saved = conclusion ? *conclusion : conclusion.emplace();
    io["outcome"].named(saved.outcome, outcomeNames, story::Outcome::Open);
    io.field("atNs", saved.at.ns, 0, sim::longestRun.ns);
    io.field("final", saved.isFinal);
    io["says"].plain(saved.says);
    io["why"].plain(saved.why);
    io["brief"].plain(saved.brief);

    // A later version may have more outcomes.
    if (saved.outcome == story::Outcome::Open) conclusion.reset();
}

} // namespace

void savedStoriesFields(SavedIo io, story::SavedStories& stories,
                        const cluster::SavedState& state) {
    constexpr std::size_t mostStories = 1000;
    io.field("told", stories.told);

    cluster::RecordSeq before = 0;
    io["all"].list(stories.all, [&](SavedIo item, story::SavedStory& story) {
        item.field("action", story.action);
        item.field("atNs", story.at.ns, 0, state.at.ns);
        item.expect(story.action > before && story.action < state.nextSeq);
        item.expect(stories.all.size() <= mostStories);
        before = story.action;

        item.field("setUp", story.isSetUp);
        item["title"].plain(story.title);
        savedConclusionField(item, "row", story.row);
        savedConclusionField(item, "caption", story.caption);
    });
}

} // namespace maqueta::document
