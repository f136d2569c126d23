// What the player shows: the moment as it crosses to the window.
#include "app/playback/player.h"
#include "app/playback/present_caption.h"

#include "views/canvas/words.h"
#include "views/style/trace_words.h"
#include "views/timeline/marks.h"

#include <QCoreApplication>

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr double trailMs = 3000;                          // of messages behind the picture
constexpr sim::Duration drainToldAfter = sim::seconds(4); // The last sentence is read by then.
constexpr double shortCaptionsFrom = 2;                   // times speed

bool isAboutScheduling(const diagram::Director::Told* told) {
    using enum cluster::BeatKind;
    return told && (told->beat.kind == NodesFiltered || told->beat.kind == NodesScored ||
                    told->beat.kind == PodScheduled);
}

bool tellsOfTrouble(const cluster::Beat& beat) {
    return beat.kind == cluster::BeatKind::PodUnschedulable ||
           views::markStyle(beat.kind).tone == views::Tone::Failed;
}

} // namespace

views::Caption Player::caption(const cluster::Picture& picture) const {
    if (document_.origin && !explored_ && history_.journal().pathLength() == 0)
        return {.bold = QCoreApplication::translate("Player", "This is a copy of your cluster."),
                .rest =
                    QCoreApplication::translate("Player", "Ask what happens if a part is lost.")};
    if (!touched_ && !explored_)
        return {.bold = QCoreApplication::translate("Player", "This cluster is running."),
                .rest = QCoreApplication::translate(
                    "Player", "Add a worker, drag in a Deployment, or switch a machine off."),
                .welcomes = true};
    const diagram::Director::Told* last = told();
    const views::Caption said = captionOf(last);
    if (last && picture.now - last->beat.at >= drainToldAfter && (!lesson_ || lesson_->over()))
        if (const auto waits = drainCaption(picture)) return *waits;
    const bool old =
        last && last->rule &&
        (lookahead_.director().isOld(*last, movie_) || isOvertaken(picture, last->beat));
    if (veil_ && !lesson_) {
        const bool stands = last && !old && !(hidesCauses() && tellsOfTrouble(last->beat));
        return stands ? said : symptomCaption(picture);
    }
    if (!last || !last->rule || (lesson_ && !lesson_->over())) return said;
    std::optional<views::Caption> instead = stuckCaption(picture, last->beat);
    if (old) instead = presentCaption(picture);
    return instead ? views::Caption{.bold = instead->bold,
                                    .rest = instead->rest,
                                    .beat = said.beat,
                                    .idle = old}
                   : said;
}

views::Caption Player::captionOf(const diagram::Director::Told* told) const {
    if (!lesson_ || (lesson_->over() && told && told->rule)) {
        views::Caption said = told ? views::captionText(*told) : views::Caption{};
        if (veil_ && told && told->rule->advises) said.rest.clear();
        return said;
    }
    views::Caption said = lesson_->caption(told);
    // A bold half that is no whole sentence needs the other one.
    const bool fast = pacing_ == diagram::Pacing::Story && rate_ >= shortCaptionsFrom;
    if (fast && said.bold.endsWith('.')) said.rest.clear();
    return said;
}

views::Invitation Player::invitation(const cluster::Picture& picture) const {
    if (touched_ || document_.origin || picture.etcdLeader < 0) return {};
    const auto& leader = picture.processes[static_cast<std::size_t>(picture.etcdLeader)];
    return {.machine = QString::fromStdString(picture.machines[leader.machine].spec.name),
            .bold = QCoreApplication::translate("Player", "etcd's leader lives on this machine."),
            .rest = QCoreApplication::translate("Player", "Switch it off and watch.")};
}

// As far back as the history knows every message, wherever the cursor came from.
sim::Time Player::trailBegin() const {
    return std::max(film().simulatedAt(std::max(0.0, movie_ - trailMs)),
                    history_.now() - history::HistoryOptions{}.trail);
}

std::vector<BranchInfo> Player::branchList() const {
    const history::Journal& journal = history_.journal();
    std::vector<BranchInfo> out;
    for (std::uint32_t i = 0; i < journal.branches().size(); ++i) {
        const history::Branch& branch = journal.branches()[i];
        BranchInfo info{.id = i,
                        .name = branch.name,
                        .parent = branch.parent,
                        .forkedAt = branch.forkedAt,
                        .parting = {},
                        .reached = {},
                        .acts = static_cast<std::size_t>(std::count_if(
                            branch.acts.begin(), branch.acts.end() - std::ptrdiff_t(branch.undone),
                            [&](const history::Act& act) { return act.at >= begin(); })),
                        .whyKept = {}};
        if (i != journal.current()) info.parting = journal.parting(journal.current(), i);
        const auto branchFilm = branchFilms_.find(i);
        if (i == journal.current())
            info.reached = film().simulatedAt(shown());
        else if (branchFilm != branchFilms_.end())
            info.reached = branchFilm->second.director.film().simulatedAt(branchFilm->second.shown);
        if (const base::Status removable = journal.removable(i); !removable)
            info.whyKept = views::errorText(removable.error()).toStdString();
        out.push_back(std::move(info));
    }
    return out;
}

void Player::closeRequest() {
    const cluster::Picture picture = pictures_.make(history_.world());
    if (picture.request.empty()) return;
    closedRequest_ = picture.request.front().began;
    // Its steps take milliseconds, and the film would stop at each to tell what nobody sees.
    const sim::Time told = closedRequest_ + sim::seconds(1);
    if (playing_ && !inLesson() && history_.now() < told) seek(told);
}

std::shared_ptr<Moment> Player::moment() {
    auto out = std::make_shared<Moment>();
    auto picture = std::make_shared<cluster::Picture>(pictures_.make(history_.world()));
    if (picture->now < closedRequest_) closedRequest_ = sim::Time::never();
    if (!picture->request.empty() && picture->request.front().began == closedRequest_)
        picture->request.clear();
    const sim::Time trail = trailBegin();
    const auto& transits = history_.transits();
    auto from = transits.end();
    while (from != transits.begin() && std::prev(from)->sent >= trail) --from;

    views::Frame& frame = out->frame;
    frame.invitation = invitation(*picture);
    frame.application = graphs_.make(history_.world().storeRoot(), picture->scope);
    frame.picture = std::move(picture);
    if (veil_) veil_->drawOver(frame);
    frame.transits = std::make_shared<const std::vector<cluster::Transit>>(from, transits.end());
    frame.film = std::make_shared<const diagram::MovieMap>(film());
    frame.cast = lookahead_.director().cast();
    frame.movieMs = movie_;
    frame.caption = caption(*frame.picture);
    if (lesson_) frame.focus = lesson_->focus(told(), movie_);
    frame.verdicts = frame.focus.isEmpty() || isAboutScheduling(told());
    frame.asks = lesson_ && lesson_->asks();
    if (frame.asks) frame.transits = nullptr; // nothing moves while people think
    frame.layout = layout_;
    frame.settled = rests();
    frame.speed = pacing_ == diagram::Pacing::Story ? rate_ : 1;
    lists_.put(*out, history_, lookahead_, rests(),
               [this](const diagram::Director::Told& one) { return captionOf(&one); });
    out->shown = shown();
    out->playing = playing_ || hurried_;
    out->readsCommands = history_.world().configuration().kubelet.readsCommands;
    out->rests = rests();
    out->pacing = pacing_;
    out->rate = rate_;
    if (history_.journal().begin()) {
        out->runBegins = history_.begin();
        out->beginReason = history_.journal().begin()->reason;
        out->recorded = movie_ < movieOfBegin();
    }
    if (lesson_) out->lesson = lesson_->state(told());
    if (exercise_ && exercise_->begun()) out->exercise = exercise_->state(history_, rests());
    const history::Journal& journal = history_.journal();
    if (!edits_.done().empty()) out->undoText = EditList::nameOf(edits_.done().back(), journal);
    if (const auto next = edits_.nextRedo(journal))
        out->redoText = EditList::nameOf(*next, journal);
    out->branch = journal.branches()[journal.current()].name;
    out->branchId = journal.current();
    if (run_) out->run = run_->info(lookahead_, history_);
    out->branches = branchList();
    out->edits = edits_.list(journal);
    if (journal.forksAt(history_.now()))
        out->fork = QCoreApplication::translate("Player", "branch %1")
                        .arg(journal.branches().size() + 1)
                        .toStdString();
    if (compared_) out->comparison = compared_->beside(*out, nameOf(compared_->branch()), trail);
    if (out->comparison && comparedVeil_) comparedVeil_->drawOver(out->comparison->frame);
    out->memoryUsed = memoryUsed();
    out->recording = recording_;
    out->origin = document_.origin;
    out->changed = changed_;
    out->fingerprint = history_.world().fingerprint().text();
    return out;
}

} // namespace maqueta::app
