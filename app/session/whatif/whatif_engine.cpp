#include "app/session/whatif/whatif_engine.h"

#include "app/playback/player.h"
#include "diagram/fleet/what_if_marks.h"
#include "document/origin.h"
#include "views/style/trace_words.h"
#include "whatif/words.h"

#include <QCoreApplication>

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr sim::Duration filmRounding = sim::milliseconds(1);
constexpr std::size_t eventsInAStep = 500;
// A film that plays must keep its pace, and a person who waits wants the answer.
constexpr auto workWhilePlaying = std::chrono::milliseconds(12);
constexpr auto workWhilePaused = std::chrono::milliseconds(40);
constexpr auto betweenPicturesWhileWinding = std::chrono::milliseconds(700);

template <class Work>
bool finishes(Work& work, WallClock::time_point deadline) {
    do {
        if (work.work(eventsInAStep)) return true;
    } while (WallClock::now() < deadline);
    return false;
}

// Each change of the progress costs a picture, so it goes in steps of two.
int hundredthsOf(double part) {
    return static_cast<int>(part * 50) * 2;
}

std::shared_ptr<const cluster::Picture> pictureInScope(const cluster::World& world,
                                                       const cluster::PictureScope& scope) {
    cluster::PictureMaker maker;
    maker.setScope(scope);
    return std::make_shared<const cluster::Picture>(maker.make(world));
}

// Until the person chooses, the largest Deployment that requests anything shows how much fits.
std::optional<whatif::Workload> largestDeployment(const whatif::Choices& choices) {
    const whatif::Choices::Scalable* largest = nullptr;
    for (const whatif::Choices::Scalable& one : choices.workloads)
        if (one.workload.kind == "Deployment" && one.workload.ns != "kube-system" &&
            one.each.cpuMilli + one.each.memoryBytes > 0 &&
            (!largest || one.replicas > largest->replicas))
            largest = &one;
    return largest ? std::optional(largest->workload) : std::nullopt;
}

} // namespace

bool WhatIfEngine::outdated() const {
    return today_ && (branch_.actsOfToday() != askedAfter_ ||
                      (known_.answer != nullptr && branch_.wasChangedByUser()));
}

const cluster::World& WhatIfEngine::worldOfToday() const {
    return today_ && branch_.isOnShownPath() ? *today_ : player_.history().world();
}

bool WhatIfEngine::forget() {
    cancelQuestion();
    cancelFit();
    known_ = {.fitOf = known_.fitOf, .fitManifests = known_.fitManifests, .spots = known_.spots};
    today_.reset();
    afterwards_.reset();
    marksAfterwards_.reset();
    end_.reset();
    return !player_.lesson().exercise();
}

base::Sentence WhatIfEngine::gap() const {
    const auto& origin = player_.editor().document().origin;
    return origin ? origin->gap : base::Sentence();
}

void WhatIfEngine::takeToday() {
    branch_.drop();
    player_.actions().hold();
    today_ = player_.history().world();
    askedAfter_ = branch_.actsOfToday();
}

void WhatIfEngine::ask(whatif::Question question) {
    if (!forget()) return;
    takeToday();
    start(std::move(question));
}

void WhatIfEngine::tryRemedy(whatif::WeakSpot spot) {
    if (!forget()) return;
    takeToday();
    trial_.emplace(*today_, spot);
    known_.remedy = std::make_shared<const views::RemedyState>(views::RemedyState{std::move(spot)});
}

void WhatIfEngine::askAgain() {
    known_.remedy ? tryRemedy(known_.remedy->spot) : ask(known_.question);
}

void WhatIfEngine::start(whatif::Question question) {
    known_.question = question;
    if (question.changes.empty()) return startFit(*today_);
    base::Result<whatif::Run> run = whatif::Run::start(*today_, std::move(question), gap());
    if (run)
        run_ = *std::move(run);
    else
        known_.refusal = std::make_shared<const base::Error>(run.error());
}

void WhatIfEngine::askFit(whatif::Workload workload, std::vector<base::Json> manifests) {
    known_.fitManifests = std::move(manifests);
    known_.fitOf = std::move(workload);
    if (!known_.asked() || outdated()) return askAgain();
    cancelFit();
    if (!run_ && !trial_) startFit(*today_); // Otherwise the answer starts it.
}

void WhatIfEngine::startFit(const cluster::World& world) {
    if (!known_.fitOf) return;
    base::Result<whatif::Run> run =
        whatif::Run::start(world, {{}, known_.fitOf, known_.fitManifests}, gap());
    if (run)
        fitRun_ = *std::move(run);
    else
        known_.fitRefusal = std::make_shared<const base::Error>(run.error());
}

void WhatIfEngine::search() {
    if (player_.lesson().exercise()) return;
    if (!answered()) branch_.showToday();
    known_.spots.reset();
    searchedAfter_ = branch_.actsOfToday();
    search_.emplace(worldOfToday(), gap());
}

void WhatIfEngine::cancelQuestion() {
    trial_.reset();
    run_.reset();
}

void WhatIfEngine::cancelFit() {
    fitRun_.reset();
    fitToday_.reset();
    known_.fit.reset();
    known_.fitRefusal.reset();
}

void WhatIfEngine::close() {
    branch_.leave();
    forget();
    known_.fitOf.reset();
    known_.fitManifests.clear();
}

void WhatIfEngine::showAfterwards() {
    if (!answered() || (windsToEnd_ && branch_.isShown() && player_.runsToGoal())) return;
    windsToEnd_ = true;
    branch_.showAt(known_.answer->ended);
}

void WhatIfEngine::showAt(sim::Time at) {
    if (answered() && at >= known_.answer->ended) return showAfterwards();
    windsToEnd_ = false;
    if (answered()) branch_.showAt(std::clamp(at, known_.answer->began, known_.answer->ended));
}

void WhatIfEngine::watch() {
    if (answered()) branch_.watch(*known_.answer);
}

whatif::Choices WhatIfEngine::choices() const {
    return whatif::choicesIn(worldOfToday());
}

// --- the work

bool WhatIfEngine::work() {
    // The film stops at the end of the run, also after a pause or at another speed.
    if (player_.playing() && answered() && branch_.isShown() &&
        player_.history().now() + filmRounding < known_.answer->ended)
        player_.playUntil(known_.answer->ended);
    const auto speed = player_.speed();
    branch_.restoreSpeed();
    if (speed != player_.speed()) return true;
    if (!working()) return false;
    if (outdated()) {
        cancelQuestion();
        fitRun_.reset();
    }
    if (search_ && branch_.actsOfToday() != searchedAfter_) search();
    // A fit belongs to the answer, but the search gives way to a run that somebody waits for.
    if (!player_.runsToGoal() || trial_ || run_ || fitRun_)
        workUntil(WallClock::now() + (player_.playing() ? workWhilePlaying : workWhilePaused));
    views::WhatIfState next = state();
    next.speaks = told_ && told_->speaks;
    return !told_ || next != *told_;
}

void WhatIfEngine::workUntil(Deadline deadline) {
    if (trial_) {
        if (!finishes(*trial_, deadline)) return;
        known_.remedy = std::make_shared<const views::RemedyState>(
            views::RemedyState{known_.remedy->spot, trial_->tried()});
        trial_.reset();
        start(known_.remedy->tried->question);
    } else if (run_) {
        if (finishes(*run_, deadline)) takeAnswer();
    } else if (fitRun_) {
        if (finishes(*fitRun_, deadline)) takeFit();
    } else if (search_ && finishes(*search_, deadline)) {
        known_.spots = std::make_shared<const whatif::WeakSpots>(search_->found());
        search_.reset();
        marksAfterwards_.reset();
    }
}

QString WhatIfEngine::nameOfQuestion() const {
    if (!known_.remedy) return views::sentenceText(whatif::sentenceOf(known_.question));
    const whatif::WeakSpot& spot = known_.remedy->spot;
    return QString::fromStdString(spot.workload.name + " · ") +
           views::sentenceText(spot.remedy->title);
}

void WhatIfEngine::takeAnswer() {
    if (const whatif::Answer& answer = run_->answer(); !answer.refused.empty()) {
        known_.refusal = std::make_shared<const base::Error>(
            base::refusal(whatif::inARow({answer.headline, answer.rest})));
        return run_.reset();
    }
    known_.answer = std::make_shared<const whatif::Answer>(run_->answer());
    afterwards_ = run_->afterwards();
    run_.reset();
    branch_.make(*known_.answer, nameOfQuestion().toStdString());
    windsToEnd_ = true;
    if (!known_.fitOf) known_.fitOf = largestDeployment(choices());
    startFit(*today_);
}

void WhatIfEngine::takeFit() {
    whatif::Answer answer = fitRun_->answer();
    fitRun_.reset();
    if (!answer.fit) return;
    if (!fitToday_) {
        fitToday_ = std::move(answer);
        if (afterwards_) return startFit(*afterwards_);
    } else {
        fitToday_->fit->afterwards = known_.answer->controlPlaneStops
                                         ? whatif::Room{0, "admission", known_.answer->whyItStops}
                                         : answer.fit->today;
    }
    known_.fit = std::make_shared<const whatif::Fit>(*fitToday_->fit);
}

// --- what there is to see

views::WhatIfState WhatIfEngine::state() const {
    views::WhatIfState out = known_;
    out.outdated = outdated();
    out.origin = player_.editor().document().origin;
    if (out.outdated) {
        out.answer.reset();
        out.fit.reset();
    }
    out.spotsOutdated = out.spots && branch_.actsOfToday() != searchedAfter_;
    if (out.spotsOutdated) out.spots.reset();
    out.afterwards = out.answer && branch_.isShown();
    const double ofTrial = known_.remedy ? 0.7 : 0; // A trial is several runs.
    if (trial_) out.asking = hundredthsOf(ofTrial * trial_->progress());
    if (run_) out.asking = hundredthsOf(ofTrial + (1 - ofTrial) * run_->progress());
    if (fitRun_)
        out.fitting =
            hundredthsOf((fitRun_->progress() + (fitToday_ ? 1 : 0)) / (afterwards_ ? 2 : 1));
    if (search_) out.searching = hundredthsOf(search_->progress());
    return out;
}

std::shared_ptr<const diagram::WhatIfMarks>
WhatIfEngine::marksFor(const views::WhatIfState& state, const cluster::PictureScope& scope) {
    if (!state.asked() || state.outdated) return {};
    if (!state.afterwards) {
        if (!marksOfToday_) marksOfToday_ = std::make_shared<const diagram::WhatIfMarks>();
        return marksOfToday_;
    }
    if (marksAfterwards_ && marksAfterwards_->today->scope == scope) return marksAfterwards_;
    diagram::WhatIfMarks marks{.today = pictureInScope(*today_, scope)};
    for (std::size_t i = 0; state.spots && i < state.spots->ranked.size(); ++i)
        if (const whatif::WeakSpot& spot = state.spots->ranked[i];
            !whatif::nodesHit(spot, *state.answer).empty())
            marks.ranks.push_back({static_cast<int>(i + 1), spot.workload.kind, spot.workload.ns,
                                   spot.workload.name});
    return marksAfterwards_ = std::make_shared<const diagram::WhatIfMarks>(std::move(marks));
}

// The answer stands at both ends of the branch. Between them the film tells how far it has come.
std::optional<views::Caption> WhatIfEngine::captionFor(const views::WhatIfState& state) const {
    if (state.asking)
        return views::Caption{nameOfQuestion() + ':',
                              QCoreApplication::translate("Player", "a copy tries it out…")};
    const sim::Time now = player_.history().now();
    const whatif::Answer* answer = state.answer.get();
    if (!answer && state.fit) answer = &*fitToday_;
    if (!answer || (!state.afterwards && now != today_->now())) return std::nullopt;
    const bool atAnEnd =
        !state.afterwards || player_.runsToGoal() || now + filmRounding >= answer->ended;
    if (atAnEnd && state.answer && state.remedy && state.remedy->tried)
        return views::Caption{views::sentenceText(state.remedy->tried->says),
                              views::sentenceText(answer->headline)};
    if (atAnEnd)
        return views::Caption{views::sentenceText(answer->headline),
                              views::sentenceText(answer->rest)};
    views::Caption told{
        nameOfQuestion() + ':',
        QString::fromStdString(whatif::lengthText(std::max(now, answer->struck) - answer->struck))};
    const whatif::Milestone* last = nullptr;
    for (const whatif::Milestone& one : answer->milestones)
        if (std::max(one.from, one.why.at) <= now && (!last || one.from >= last->from)) last = &one;
    if (last) told.rest += " · " + views::sentenceText(last->says);
    return told;
}

bool WhatIfEngine::holdsPictureBack() const {
    return windsToEnd_ && player_.runsToGoal() && WallClock::now() < nextPicture_;
}

void WhatIfEngine::addTo(Moment& moment) {
    views::WhatIfState next = state();
    moment.frame.whatIf = marksFor(next, moment.frame.picture->scope);
    // A fast film ends while its last pods still travel, unless only states change in it.
    if (next.afterwards) moment.frame.speed = std::max(moment.frame.speed, moment.rate);
    windsToEnd_ = windsToEnd_ && next.afterwards && moment.run;
    if (windsToEnd_) {
        const cluster::PictureScope& scope = moment.frame.picture->scope;
        if (!end_ || end_->scope != scope) end_ = pictureInScope(*afterwards_, scope);
        next.winding = hundredthsOf(moment.run->part);
        next.end = end_;
        nextPicture_ = WallClock::now() + betweenPicturesWhileWinding;
    }
    if (const std::optional<views::Caption> caption = captionFor(next)) {
        moment.frame.caption = *caption;
        next.speaks = true;
    }
    if (!told_ || next != *told_)
        told_ = std::make_shared<const views::WhatIfState>(std::move(next));
    moment.whatIf = told_;
}

views::Frame WhatIfEngine::frameForReport() {
    const views::Frame shown = player_.moment()->frame;
    const cluster::PictureScope& scope = shown.picture->scope;
    views::WhatIfState told = state();
    told.afterwards = told.answer != nullptr;
    views::Frame frame;
    frame.picture = pictureInScope(told.answer ? *afterwards_ : worldOfToday(), scope);
    frame.whatIf = marksFor(told, scope);
    frame.cast = shown.cast;
    frame.layout = shown.layout;
    frame.settled = true;
    return frame;
}

} // namespace maqueta::app
