// Decides which steps of a story playback hurries through, because a story of that kind has told
// them before. The film is the same either way, so the story can still be told in full.
#pragma once

#include "diagram/motion/director.h"

#include <map>

namespace maqueta::app {

class ExplainedSteps {
public:
    // The first story whose action is not before that record is told in full.
    void explainFrom(cluster::RecordSeq action) { wanted_ = action, explained_.reset(); }
    // Call it as the film plays.
    void note(const diagram::Director& director, double movie);

    bool hurries(const story::Story& story) const; // Through its last step.
    // Returns how many times faster the film plays at that moment.
    double rateAt(const diagram::Director& director, double movie) const;
    // Returns where that rate changes next, if that is known.
    static std::optional<double> nextChangeAfter(const diagram::Director& director, double movie);

private:
    std::map<std::string, cluster::RecordSeq> firstTold_; // The action, by the kind of its steps.
    std::optional<cluster::RecordSeq> wanted_, explained_;
};

} // namespace maqueta::app
