#include "app/playback/moment_maker.h"

#include "app/playback/present_caption.h"
#include "views/canvas/words.h"
#include "views/style/trace_words.h"
#include "views/timeline/marks.h"

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr double trailMs = 3000;                          // of messages behind the picture
constexpr sim::Duration drainToldAfter = sim::seconds(4); // The last sentence is read by then.
constexpr double idleAfterMs = 8000;                      // of one caption
constexpr double shortCaptionsFrom = 2;                   // times speed

bool isAboutScheduling(const diagram::Director::Told* told) {
    using enum cluster::BeatKind;
    return told && (told->beat.kind == NodesFiltered || told->beat.kind == NodesScored ||
                    told->beat.kind == PodDecided || told->beat.kind == PodScheduled);
}

bool tellsOfTrouble(const cluster::Beat& beat) {
    return beat.kind == cluster::BeatKind::PodUnschedulable ||
           views::markStyle(beat.kind).tone == views::Tone::Failed;
}

} // namespace

views::Caption MomentMaker::caption(const cluster::Picture& picture) const {
    if (editor_.document().origin && !playhead_.explored_ && history_.journal().pathLength() == 0)
        return {.bold = tr("This is a copy of your cluster."),
                .rest = tr("Ask what happens if a part is lost.")};
    if (!editor_.touched() && !playhead_.explored_)
        return {.bold = tr("This cluster is running."),
                .rest = tr("Add a worker, drag in a Deployment, or switch a machine off."),
                .welcomes = true};
    const diagram::Director::Told* last = playhead_.told();
    const views::Caption said = captionOf(last);
    if (last && picture.now - last->beat.at >= drainToldAfter && (!lesson_ || lesson_->over()))
        if (const auto waits = drainCaption(picture)) return *waits;
    const bool old =
        last && last->rule &&
        (lookahead_.director().isOld(*last, movie_) || isOvertaken(picture, last->beat));
    if (run_.spoilerFilter_ && !lesson_) {
        const bool stands = last && !old && !(run_.hidesCauses() && tellsOfTrouble(last->beat));
        return stands ? said : symptomCaption(picture);
    }
    if (!last || !last->rule || (lesson_ && !lesson_->over())) return said;
    std::optional<views::Caption> instead = stuckCaption(picture, last->beat);
    const bool idle = old || (!instead && movie_ > last->movie + idleAfterMs);
    if (old) instead = presentCaption(picture);
    views::Caption out =
        instead ? views::Caption{.bold = instead->bold, .rest = instead->rest, .beat = said.beat}
                : said;
    out.idle = idle;
    return out;
}

views::Caption MomentMaker::captionOf(const diagram::Director::Told* told) const {
    if (!lesson_ || (lesson_->over() && told && told->rule)) {
        views::Caption said = told ? views::captionText(*told) : views::Caption{};
        if (run_.spoilerFilter_ && told && told->rule->advises) said.rest.clear();
        return said;
    }
    views::Caption said = lesson_->caption(told);
    // A bold half that is no whole sentence needs the other one.
    const bool fast =
        playhead_.pacing_ == diagram::Pacing::Story && playhead_.rate_ >= shortCaptionsFrom;
    if (fast && said.bold.endsWith('.')) said.rest.clear();
    return said;
}

// As far back as the history knows every message, wherever the cursor came from.
sim::Time MomentMaker::trailBegin() const {
    return std::max(playhead_.film().simulatedAt(std::max(0.0, movie_ - trailMs)),
                    history_.now() - history::HistoryOptions{}.trail);
}

void MomentMaker::closeRequest() {
    const cluster::Picture picture = pictures_.make(history_.world());
    if (picture.request.empty()) return;
    closedRequest_ = picture.request.front().began;
    // Its steps take milliseconds, and the film would stop at each to tell what nobody sees.
    const sim::Time told = closedRequest_ + sim::seconds(1);
    if (playhead_.playing_ && !playhead_.inLesson() && history_.now() < told) playhead_.seek(told);
}

std::shared_ptr<Moment> MomentMaker::moment() {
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
    frame.application = graphs_.make(history_.world().storeRoot(), picture->scope);
    frame.picture = std::move(picture);
    if (run_.spoilerFilter_) run_.spoilerFilter_->drawOver(frame);
    frame.transits = std::make_shared<const std::vector<cluster::Transit>>(from, transits.end());
    frame.film = std::make_shared<const diagram::MovieMap>(playhead_.film());
    frame.cast = lookahead_.director().cast();
    frame.movieMs = movie_;
    frame.caption = caption(*frame.picture);
    if (lesson_) frame.focus = lesson_->focus(playhead_.told(), movie_);
    frame.verdicts = frame.focus.isEmpty() || isAboutScheduling(playhead_.told());
    if (isAboutScheduling(playhead_.told())) frame.toldPod = playhead_.told()->beat.object;
    frame.asks = lesson_ && lesson_->asks();
    if (frame.asks) frame.transits = nullptr; // nothing moves while people think
    frame.layout = editor_.layout();
    frame.settled = playhead_.rests();
    frame.speed = playhead_.pacing_ == diagram::Pacing::Story ? playhead_.rate_ : 1;
    if (std::exchange(listsOfReshoot_, playhead_.reshoots_) != playhead_.reshoots_) lists_.forget();
    lists_.put(*out, history_, lookahead_, playhead_.rests(),
               [this](const diagram::Director::Told& one) { return captionOf(&one); });
    out->shown = playhead_.shown();
    out->playing = playhead_.playing_ || playhead_.hurried_;
    out->readsCommands = history_.world().configuration().kubelet.readsCommands;
    out->rests = playhead_.rests();
    out->pacing = playhead_.pacing_;
    out->rate = playhead_.rate_;
    if (history_.journal().begin()) {
        out->runBegins = history_.begin();
        out->beginReason = history_.journal().begin()->reason;
        out->recorded = movie_ < playhead_.movieOfBegin();
    }
    if (lesson_) out->lesson = lesson_->state(playhead_.told());
    if (run_.exercise_ && run_.exercise_->begun())
        out->exercise = run_.exercise_->state(history_, playhead_.rests());
    const history::Journal& journal = history_.journal();
    if (!editor_.edits().done().empty())
        out->undoText = EditList::nameOf(editor_.edits().done().back(), journal);
    if (const auto next = editor_.edits().nextRedo(journal))
        out->redoText = EditList::nameOf(*next, journal);
    out->branchId = journal.current();
    if (playhead_.run_) out->run = playhead_.run_->info(lookahead_, history_);
    out->branches = branches_.list();
    out->branch = out->branches[out->branchId].name;
    out->edits = editor_.edits().list(journal);
    if (journal.forksAt(history_.now()))
        out->fork = tr("branch %1").arg(journal.branches().size() + 1);
    out->comparison = branches_.beside(*out, trail);
    if (out->comparison && run_.comparedFilter_)
        run_.comparedFilter_->drawOver(out->comparison->frame);
    out->memoryUsed = branches_.memoryUsed();
    out->recording = editor_.recording();
    out->origin = editor_.document().origin;
    out->changed = editor_.changed();
    out->fingerprint = history_.world().fingerprint().text();
    return out;
}

} // namespace maqueta::app
