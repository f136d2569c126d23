#include "app/playback/past/past_replay.h"

#include "app/storage/spanish.h"
#include "document/saved_states.h"

#include <QDeadlineTimer>

namespace maqueta::app {
namespace {

constexpr std::chrono::milliseconds replayInOneTick{25}; // commands wait for it

} // namespace

int PastReplay::percent() const {
    return int(99 * replayer_.done().seconds() / std::max(replayer_.all().seconds(), 1.0));
}

void PastReplay::adopt(history::Journal journal) {
    const bool otherBegin = journal.begin() != history().journal().begin();
    const sim::Time before = history().now();
    history().adoptChanged(std::move(journal));
    if (otherBegin)
        film_ = Lookahead(history());
    else if (history().now() < before)
        film_.rebuildFilmAfter(history(), film_.film().movieAt(history().now()));
}

bool PastReplay::catchUp(const history::History& shown) {
    constexpr sim::Duration step = document::Replayer::shortStep;
    QDeadlineTimer deadline(replayInOneTick, Qt::PreciseTimer);
    film_.follow([&](cluster::Observer& feed) {
        while (!replayer_.finished() && !deadline.hasExpired()) replayer_.step(step, &feed);
        return history().now();
    });
    if (!replayer_.finished()) return false;
    if (replayer_.diverged()) {
        // As document::replay() does. The preview has read these save points.
        adopt(document::fromSavedStates(preview_.toKeep(shown, spanishPattern),
                                        history::BeginReason::OtherFingerprint)
                  .value());
        deadline = QDeadlineTimer::Forever;
    } else {
        adopt(preview_.withPast(shown.journal()));
    }
    const sim::Time end = std::max(shown.end(), history().now());
    film_.follow([&](cluster::Observer& feed) {
        do {
            history().advance(std::min(end, history().now() + step), nullptr, &feed);
        } while (history().now() < end && !deadline.hasExpired());
        return history().now();
    });
    if (history().now() < end) return false;
    if (!replayer_.diverged()) adopt(preview_.toKeep(shown, spanishPattern));
    return true;
}

} // namespace maqueta::app
