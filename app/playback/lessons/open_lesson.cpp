#include "app/playback/lessons/open_lesson.h"

#include "app/platform/process.h"
#include "app/playback/open_player.h"
#include "lessons/exercise/grade.h"
#include "lessons/exercise/start.h"
#include "machines/options.h"

#include <algorithm>
#include <future>
#include <thread>

namespace maqueta::app {
namespace {

// Work that cannot tell how far it is runs on a thread of its own, while this one keeps the
// person's way out open. No world comes back from it.
template <class Work>
auto awaitedWork(const Opening& how, Work work) {
    std::packaged_task<decltype(work())()> task(std::move(work));
    auto result = task.get_future();
    const std::jthread thread([&] { platform::onLargeStack(std::ref(task)); });
    while (result.wait_for(std::chrono::milliseconds(50)) != std::future_status::ready)
        how.progress({}, sim::seconds(1));
    return result.get();
}

bool isOfOtherModel(const history::Journal& journal) {
    return std::ranges::any_of(journal.branches(), [](const history::Branch& branch) {
        return branch.begin || std::ranges::any_of(branch.acts, &history::Act::ofOtherModel);
    });
}

lessons::Grade gradedToItsEnd(const lessons::Lesson& lesson, document::Document work,
                              lessons::Stop stop) {
    const auto start = lessons::startOf(lesson, stop);
    if (!start) return lessons::ungraded(lesson, start.error());
    for (const history::Act* act : work.journal.path())
        work.cursor = std::max(work.cursor, act->at);
    return lessons::grade(lesson, *start, work, stop);
}

} // namespace

base::Result<std::unique_ptr<Player>> lessonPlayer(const lessons::Lesson& lesson,
                                                   const Opening& how) {
    auto performance = awaitedWork(how, [&] { return lessons::perform(lesson, how.stop); });
    if (how.stop && *how.stop) return std::unique_ptr<Player>();
    if (!performance) return performance.error();
    return lessonPlayer(lesson, *std::move(performance), how);
}

base::Result<std::unique_ptr<Player>>
lessonPlayer(const lessons::Lesson& lesson, lessons::Performance performance, const Opening& how) {
    const auto configuration = lesson.stage.cluster.settings.configuration();
    if (!configuration) return configuration.error();
    // The stage of an exercise may plant a fault up to its last moment.
    const sim::Time begin =
        lesson.exercise ? std::min(performance.begin + sim::nanoseconds(1), performance.turn)
                        : sim::Time{};
    auto player =
        openPlayer(lessons::documentOf(lesson, performance), *configuration, how.progress, begin);
    if (player) player->lesson().start(lesson, std::move(performance));
    return player;
}

Resumed resumedPlayer(document::Document document, const cluster::Configuration& configuration,
                      const Opening& how) {
    const auto plain = [&](std::optional<base::Error> why) {
        return Resumed{openAtOnce(std::move(document), configuration, how.progress), false,
                       std::move(why)};
    };
    if (document.handIn.is_null()) return plain({});
    auto handIn = lessons::handInOf(document);
    if (!handIn) return plain(handIn.error());
    const bool sealed = lessons::isSealed(document);
    Resumed out;
    if (!isOfOtherModel(document.journal)) {
        out.player = openPlayer(document, configuration, how.progress);
        if (!out.player) return out;
    }
    // A replay that did not lead to what was saved also goes on from a saved state.
    if (!out.player || isOfOtherModel(out.player->history().journal())) {
        const lessons::Grade grade =
            awaitedWork(how, [&] { return gradedToItsEnd(handIn->lesson, document, how.stop); });
        if (how.stop && *how.stop) return {};
        if (grade.error) return plain(grade.error);
        const document::Document& replay = *grade.replay;
        const auto ofReplay = replay.settings.configuration();
        if (!ofReplay) return plain(ofReplay.error());
        document.topology = replay.topology;
        document.settings = replay.settings;
        document.seed = replay.seed;
        document.journal = replay.journal;
        document.cursor = grade.end;
        handIn->turn = grade.turn;
        handIn->hints = grade.hints;
        out = {openPlayer(std::move(document), *ofReplay, how.progress, grade.turn), true};
    }
    if (out.player && !out.player->lesson().resumeExercise(*std::move(handIn), how.progress))
        return {};
    out.sealed = sealed;
    return out;
}

} // namespace maqueta::app
