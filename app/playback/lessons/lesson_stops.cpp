#include "app/playback/lessons/lesson_stops.h"

#include "app/playback/lessons/open_lesson.h"

namespace maqueta::app {
namespace {

// Returns the moment at which the step ends. The turn of an exercise may follow its last step
// without a pause.
std::shared_ptr<const Moment> afterOneStep(Player& player) {
    constexpr double tickMs = 500;
    player.stepForward();

    std::shared_ptr<const Moment> moment = player.moment();
    while (!moment->rests) {
        player.tick(tickMs);
        std::shared_ptr<const Moment> next = player.moment();
        if (next->exercise) break;
        moment = std::move(next);
    }
    return moment;
}

} // namespace

base::Result<std::vector<LessonStop>> stopsOf(const lessons::Lesson& lesson,
                                              const lessons::Performance& performance,
                                              lessons::Stop stop) {
    const auto isWanted = [stop](sim::Duration, sim::Duration) { return !stop || !*stop; };
    const auto opened = lessonPlayer(lesson, performance, {isWanted, stop});
    if (!opened) return opened.error();
    if (!*opened) return lessons::cancelled();
    Player& player = **opened;
    player.pause();

    using Kind = LessonStop::Kind;
    std::vector<LessonStop> stops;
    cluster::Subject subject = lesson.subject;
    const auto add = [&](Kind kind, std::size_t beat, std::shared_ptr<const Moment> moment) {
        subject = moment->lesson.subject.value_or(subject);
        stops.push_back({kind, beat, std::move(moment), subject});
    };

    add(Kind::Beginning, 0, player.moment());
    for (std::size_t i = 0; i < performance.beats.size(); ++i) {
        if (stop && *stop) return lessons::cancelled();
        if (!performance.beats[i].question) {
            add(Kind::Step, i, afterOneStep(player));
            continue;
        }

        add(Kind::Question, i, afterOneStep(player));
        add(Kind::Answer, i, afterOneStep(player));
        player.lesson().endAnswer();
        add(Kind::Step, i, player.moment());
    }
    if (!lesson.exercise) return stops;

    player.moments().setSubject(subject);
    player.lesson().skipToTurn();
    player.pause();
    add(Kind::Turn, 0, player.moment());
    return stops;
}

} // namespace maqueta::app
