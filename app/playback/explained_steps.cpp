#include "app/playback/explained_steps.h"

#include <algorithm>

namespace maqueta::app {
namespace {

using Told = diagram::Director::Told;

constexpr double wholeStoryMs = 3000;

// The action and the milestones so far. A machine's role tells a lost worker from a lost leader.
std::string kindOf(const story::Story& story) {
    const cluster::Beat& first = *story.steps.front()->beat;
    std::string kind{char(story.goal), char(first.kind)};
    kind.append(first.get(cluster::field::role)).append(first.get(cluster::field::fault)) += '/';
    for (const auto& step : story.steps) kind += char(step->milestone);
    return kind;
}

const Told* stepShownAt(const diagram::Director& director, double movie) {
    const Told* told = director.leadingAt(movie);
    if (!told) told = director.toldAt(movie);
    return told && told->story ? told : nullptr;
}

} // namespace

void ExplainedSteps::note(const diagram::Director& director, double movie) {
    const Told* told = stepShownAt(director, movie);
    if (!told) return;

    const cluster::RecordSeq action = told->story->action->seq;
    if (wanted_ && action >= *wanted_) wanted_.reset(), explained_ = action;
    if (movie >= told->movie) firstTold_.try_emplace(kindOf(*told->story), action);
}

bool ExplainedSteps::hurries(const story::Story& story) const {
    const cluster::RecordSeq action = story.action->seq;
    if (story.steps.empty() || action == explained_ || (wanted_ && action >= *wanted_))
        return false;

    const auto first = firstTold_.find(kindOf(story));
    return first != firstTold_.end() && first->second != action;
}

// A step lasts until the next one of its story begins, or else until it has been read.
double ExplainedSteps::rateAt(const diagram::Director& director, double movie) const {
    constexpr double stepMs = wholeStoryMs / story::mostSteps;
    const Told* told = stepShownAt(director, movie);
    if (!told || !hurries(*told->story)) return 1;

    const Told* next = director.toldAfter(told->movie);
    const bool goesOn = next && next->story && next->story->action == told->story->action;
    const bool waits =
        director.waits().inForce(director.film().simulatedAt(movie)) > sim::Duration{};
    const double end = goesOn && !waits ? next->leadsFrom : told->readUntil();
    return movie < end ? std::max(1.0, (end - told->leadsFrom) / stepMs) : 1;
}

std::optional<double> ExplainedSteps::nextChangeAfter(const diagram::Director& director,
                                                      double movie) {
    const Told* told = stepShownAt(director, movie);
    const Told* next = director.toldAfter(told ? told->movie : movie);
    std::optional<double> change;
    if (next && next->leadsFrom > movie) change = next->leadsFrom;
    if (told && told->readUntil() > movie)
        change = std::min(told->readUntil(), change.value_or(told->readUntil()));
    return change;
}

} // namespace maqueta::app
