#include "app/playback/player.h"
#include "app/storage/spanish.h"
#include "base/check.h"
#include "document/keeping.h"
#include "picture/picture.h"

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr sim::Duration longestBoot = sim::seconds(60);

bool everyNodeReady(const cluster::Picture& picture) {
    return std::ranges::all_of(picture.machines,
                               [](const auto& m) { return !m.spec.isNode() || !m.on || m.ready; });
}

// The history of an opened document, where its run begins.
history::History begun(document::Document& document, cluster::Configuration configuration) {
    history::History history(document.topology, std::move(configuration), document.seed);
    history.adopt(std::move(document.journal));
    return history;
}

} // namespace

Player::Player(document::Document document, cluster::Configuration configuration,
               std::optional<history::History> replayed, const document::Progress& progress,
               sim::Time begin, sim::Time withMessages)
    : Playhead(begun(document, std::move(configuration)))
    , editor_(std::move(document), EditList(history_.journal(), begin)) {
    const sim::Time cursor = std::max(editor_.document().cursor, begin);
    if (replayed) history_ = *std::move(replayed);
    const auto advance = [this](sim::Time to) { history_.advance(to); };
    if (!document::runInSteps(history_.now(), cursor, advance, progress)) return;
    if (!history_.journal().path().empty()) editor_.touch();

    if (withMessages > lookahead_.reached()) {
        history::History earlier = history_;
        earlier.seek(withMessages);
        lookahead_.rebuildFilmAfter(earlier, film().end());
    }

    const auto shoot = [this](sim::Time to) { lookahead_.runTo(history_, to); };
    if (begin > lookahead_.reached()) {
        const sim::Time before = begin - sim::nanoseconds(1);
        if (!document::runInSteps(lookahead_.reached(), before, shoot, progress)) return;
        lookahead_.beginAt(begin);
        lookahead_.runTo(history_, begin);
        editor_.touch();
    }
    if (!document::runInSteps(lookahead_.reached(), cursor, shoot, progress)) return;
    movie_ = film().movieAt(history_.now());
    lookahead_.show(movie_);
}

Player::Player(const document::Document& document, std::vector<base::Json> objects,
               std::string title, sim::Time calm,
               const std::optional<cluster::SetVisitors>& visitors)
    : Player(document, *document.settings.configuration()) {
    const sim::Time latest = history_.now() + longestBoot;
    while (history_.now() < latest && !everyNodeReady(cluster::pictureOf(history_.world())))
        history_.advance(history_.now() + sim::milliseconds(500));
    if (!objects.empty()) {
        const base::Status status = history_.act(cluster::builtIn(
            cluster::ApplyObjects{.objects = std::move(objects), .title = std::move(title)}));
        MAQUETA_CHECK(status.ok());
    }
    if (visitors) {
        constexpr sim::Duration head = sim::seconds(25); // Its pods are Ready by then.
        history_.advance(std::max(calm - head, history_.now()));
        const base::Status status = history_.act(cluster::builtIn(*visitors));
        MAQUETA_CHECK(status.ok());
    }
    runTo(std::max(calm, history_.now()));
}

// A cluster that never settles is tried again and again, which must not keep the window busy.
Activity Player::activity() const {
    if (past_) return Activity::Work;
    const Activity film = Playhead::activity();
    if (!lesson_.exercise() || !lesson_.exercise()->working()) return film;
    return film == Activity::None ? Activity::Work : std::max(film, Activity::Events);
}

std::shared_ptr<Moment> Player::moment() {
    auto out = moments_.moment();
    if (!past_) return out;
    out->frame.caption = {.bold = tr("Replaying the past: %1 %.").arg(past_->percent()),
                          .rest = tr("Meanwhile you can work with the saved state.")};
    if (!out->recording) out->runBegins.reset(); // Its notice would cover the caption.
    return out;
}

void Player::awaitPast(std::unique_ptr<PastReplay> past) {
    past_ = std::move(past);
    editor_.edits().clear();
}

std::optional<Reply> Player::replayPast() {
    past_->history().setMemoryBudget(branches_.memoryBudget());
    if (runsToGoal() || !past_->catchUp(history_)) return std::nullopt;
    const std::unique_ptr<PastReplay> past = std::move(past_);
    const history::Journal& saved = past->preview().saved();
    branches_.stopComparing();
    branches_.forgetFilms();
    replaceRun(std::move(past->history()), std::move(past->film()));
    const history::Journal& journal = history_.journal();
    if (past->diverged()) return Reply{}; // The moment tells.
    editor_.edits().prepend(EditList(saved, {}));
    editor_.edits().forgetGone(journal);
    return Reply{.text = journal.nextNumber() == saved.nextNumber()
                             ? tr("The past is ready.")
                             : tr("The past is ready. Your actions were repeated after it, so new "
                                  "pods may have other names.")};
}

document::Document Player::documentToKeep() {
    if (!past_)
        return document::keptWithRows(document(), history_, spanishPattern,
                                      lookahead_.director().storiesAt(movie_));

    document::Document out = document();
    out.journal = past_->preview().toKeep(history_, spanishPattern);
    return out;
}

document::Document Player::document() const {
    document::Document out = editor_.document();
    out.journal = past_ ? past_->preview().withPast(history_.journal()) : history_.journal();
    out.cursor = history_.now();
    if (lesson_.exercise()) out.handIn = lesson_.exercise()->handIn(history_);
    if (editor_.recording()) out.recording = *editor_.recording();
    return out;
}

std::optional<FailedCopy> Player::failedCopy(std::size_t goal) const {
    return lesson_.exercise() ? lesson_.exercise()->failedCopy(goal, document()) : std::nullopt;
}

} // namespace maqueta::app
