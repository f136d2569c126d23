// Reads beats in their order and makes the story of each action.
//
// A beat becomes a step when it descends from the action (Beat::action), fills a milestone that is
// still open, and concerns the story's pod. Several stories may be open at once. A teller is a
// small value, so whoever rewinds keeps a copy.
#pragma once

#include "story/story.h"

namespace maqueta::story {

struct Plot;

class Teller {
public:
    enum class News : std::uint8_t {
        None,
        Counted, // The teller has changed, and there is nothing to tell.
        Begun,   // An action has begun a story that has no step yet.
        Step     // The last step of story() is new.
    };
    News see(const cluster::Beat& beat);
    // What follows from the actions so far is not told.
    void endStories() { open_.clear(); }
    // The story that began or got a step last. Null before the first action.
    std::shared_ptr<const Story> story() const;

private:
    struct Open {
        std::shared_ptr<const Story> story;
        // The first is its own. The others are of the same command, or of stories that it ended.
        std::vector<cluster::RecordSeq> actions;
        std::size_t ownActions = 1;
        BeatRef decision = {}; // The Scheduler's choice for the pod that is followed.
    };

    bool noteElection(const cluster::Beat& beat);
    bool noteDisturbance(const cluster::Beat& beat);
    bool begin(const cluster::Beat& beat);
    void endOthers(Open& newer);
    void followRepairs(Open& request);
    void recall(Story& restore);
    bool tell(Open& open, Story& story, const cluster::Beat& beat);

    std::vector<Open> open_; // The oldest comes first.
    cluster::RecordSeq told_ = 0;
    std::string leader_;
    cluster::Names voters_; // They have voted in the election that is under way.
    std::vector<std::shared_ptr<const Step>> snapshots_;
    std::vector<std::shared_ptr<const Step>> changes_; // The last requests' first steps.
};

} // namespace maqueta::story
