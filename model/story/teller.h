// Reads beats in their order and makes the story of each action.
//
// A beat becomes a step if the action caused it (Beat::action), its milestone has no step yet, and
// it concerns the story's pod. Every action keeps its story. A Teller is cheap to copy; to rewind,
// go back to an earlier copy.
#pragma once

#include "sim/cow.h"
#include "story/story.h"

namespace maqueta::cluster {
struct Picture;
}

namespace maqueta::story {

struct Plot;

// A ready-made cluster is calm by then, and people see it from then on.
inline constexpr sim::Time firstShownMoment{sim::seconds(60).ns};

class Teller {
public:
    Teller() = default;
    // For a run that begins at a save point. The stories of the beats before it are closed.
    explicit Teller(Past past);

    enum class News : std::uint8_t {
        None,
        Counted, // The teller's state has changed, but there is no new step.
        Begun,   // An action has begun a story that has no step yet.
        Step     // The last step of story() is new.
    };
    News see(const cluster::Beat& beat);

    // Judges the rows that are still live (row.h). `now` must follow the last beat that was seen.
    // Call it before each action, and at intervals. A row stays live until then.
    void settle(const cluster::Picture& now);
    bool hasLiveRows() const;
    // Takes the rows that another teller of the same run has settled.
    void adoptRows(const Stories& settled);

    // Forgets all stories, so later effects of past actions produce no steps.
    void endStories() { stories_.clear(); }
    // The story that began or got a step last. Null before the first action.
    std::shared_ptr<const Story> story() const;
    // The stories of up to 24 recent actions. Superseded stories are dropped first.
    const Stories& stories() const { return stories_; }
    // What the commands before the last action wrote, the oldest first. It outlasts their stories.
    std::span<const api::ObjectId> typedEarlier() const { return *typed_; }

private:
    News hear(const cluster::Beat& beat);
    bool takesBeats(const Story& story) const { return past_ || !story.closed; }
    bool addSavedStories(cluster::RecordSeq before);
    void leavePast();
    bool outdateClosedStories();

    bool noteElection(const cluster::Beat& beat);
    bool noteMeanwhile(const cluster::Beat& beat);
    void rememberTyped();
    void dropCommands();
    bool begin(const cluster::Beat& beat);
    Stories::iterator ownerOf(const cluster::Beat& beat);
    bool add(Stories::iterator owner, const cluster::Beat& beat);
    void followRepairs(Story& request) const;
    void recall(Story& restore);
    BeatRef withEarlierFacts(const cluster::Beat& shown, const cluster::Beat& beat) const;
    bool tell(Story& story, const cluster::Beat& beat);

    Stories stories_;
    sim::Cow<std::vector<api::ObjectId>> typed_;
    std::shared_ptr<const Past> past_; // Null once its last beat has been seen.
    cluster::RecordSeq seenOfPast_ = 0;
    std::optional<sim::Time> booted_; // When the last node became Ready, before any action.
    cluster::RecordSeq told_ = 0;     // The action of story(); 0 before the first.
    std::string leader_;
    cluster::Names voters_; // "voter>candidate" for each vote of the current election.
    std::vector<std::shared_ptr<const Step>> snapshots_;
    std::vector<std::shared_ptr<const Step>> changes_; // The last requests' first steps.
};

} // namespace maqueta::story
