// An exercise's goals stand on the lane where they were met, and its rules where they were broken.
#include "views/style/drawing.h"
#include "views/timeline/timeline_lane.h"

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr double laneGoalRadius = 9;

} // namespace

void TimelineLane::setGoals(std::vector<TimelineGoal> goals) {
    std::ranges::stable_sort(goals, {}, &TimelineGoal::at);
    goals_ = std::move(goals);
    update();
}

void TimelineLane::revealGoal(int id) {
    for (const TimelineGoal& goal : goals_) {
        if (goal.mark.id != id || !state_.film) continue;
        const double movie = state_.film->movieAt(goal.at);
        if (movie < window_.from() || movie > window_.to())
            window_.pan(movie - window_.from() - window_.length() / 2);
    }
    update();
}

// Signs of one moment stand side by side.
std::vector<std::pair<const GoalMark*, QPointF>> TimelineLane::goalPlaces() const {
    std::vector<std::pair<const GoalMark*, QPointF>> places;
    const TimeScale s = scale();
    double free = 0;
    for (const TimelineGoal& goal : goals_) {
        const double x = state_.film ? s.x(state_.film->movieAt(goal.at)) : -1;
        if (x < s.left || x > s.right()) continue;
        places.emplace_back(&goal.mark, QPointF(std::max(x, free), laneY(Lane::You)));
        free = places.back().second.x() + 2 * laneGoalRadius + 2;
    }
    return places;
}

const GoalMark* TimelineLane::goalAt(QPoint p) const {
    for (const auto& [mark, centre] : goalPlaces())
        if (QLineF(centre, p).length() <= laneGoalRadius) return mark;
    return nullptr;
}

void TimelineLane::paintGoals(QPainter& p) const {
    const Look look{.theme = panelTheme()};
    Drawing d(p, look);
    for (const auto& [mark, centre] : goalPlaces()) {
        if (mark->chosen) drawChosenRing(d, centre, laneGoalRadius);
        drawGoalSign(d, centre, laneGoalRadius, mark->sign);
    }
}

} // namespace maqueta::views
