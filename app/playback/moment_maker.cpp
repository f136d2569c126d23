#include "app/playback/moment_maker.h"

#include "app/playback/told_write.h"
#include "picture/worker_picture.h"
#include "story/ways.h"
#include "story/words.h"
#include "views/canvas/words.h"

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr double trailMs = 3000;        // of messages behind the picture
constexpr double shortCaptionsFrom = 2; // times speed

bool hasStartedUp(const cluster::Picture& picture) {
    const bool hasLeaders =
        !picture.schedulerHolder.empty() && !picture.controllerManagerHolder.empty();
    return hasLeaders && std::ranges::any_of(picture.machines, &cluster::MachinePicture::ready);
}

const story::Step* stepOf(const diagram::Director::Told* told) {
    if (!told) return nullptr;
    return told->story ? told->story->steps.back().get() : told->step.get();
}

// The followed pod stays in the band from the Scheduler's step until its kubelet's.
story::Named heldPodOf(const views::Frame& frame, const diagram::Director::Told& told,
                       const diagram::Director::Told* next) {
    const story::Step *step = stepOf(&told), *coming = stepOf(next);
    if (!step) return {};

    const bool startsNext =
        coming && coming->milestone == story::Milestone::Started && coming->pod == step->pod;
    const bool isBound = frame.step && step->milestone == story::Milestone::Scheduled;
    return startsNext || isBound ? step->pod : story::Named();
}

} // namespace

views::Caption MomentMaker::welcomeCaption(const cluster::Picture& picture) {
    if (!hasStartedUp(picture))
        return {.bold = tr("This cluster is starting."),
                .rest = tr("It can run pods once the control plane works and a node is Ready.")};
    return {.bold = tr("This cluster is running."),
            .rest = tr("Add a worker, drag in a Deployment, or switch a machine off."),
            .welcomes = true};
}

Narrator::Says MomentMaker::says() const {
    if (!run_.spoilerFilter_) return Narrator::Says::All;
    return run_.hidesCauses() ? Narrator::Says::NoCauses : Narrator::Says::NoReasons;
}

void MomentMaker::tell(Moment& moment) {
    views::Frame& frame = moment.frame;
    const diagram::Director::Told* told = playhead_.told();
    const diagram::Director& director = lookahead_.director();
    moment.lastTold = told ? told->beat.seq : 0;
    if (editor_.document().origin && !playhead_.explored_ && history_.journal().pathLength() == 0)
        frame.caption = {.bold = tr("This is a copy of your cluster."),
                         .rest = tr("Ask what happens if a part is lost.")};
    else if (!editor_.touched() && !playhead_.explored_)
        frame.caption = welcomeCaption(*frame.picture);
    else if (lesson_ && (!lesson_->isLeft() || !director.storyAt(movie_)))
        frame.caption = lesson_->questionCaption(told).value_or(captionOf(told));
    else
        narrator_.tell(moment, director, says());
    if (lesson_) frame.focus = lesson_->focus(told, movie_);

    // A lesson's sentence has the arrow of the story, where that tells the same beat.
    if (told && told->step && !frame.asks && !lesson_->isLeft()) frame.step = told->step;
    frame.messages = false;
    frame.teaches = lesson_ && !lesson_->isLeft();
    told = frame.teaches ? addLeadInOfLesson(frame, told) : addLeadIn(moment, told);
    if (lesson_) lesson_->drawOver(frame, playhead_.told());
    if (frame.teaches) lesson_->addCode(frame, frame.leadsIn() ? told : playhead_.told());
    if (!frame.teaches) calmCaption(moment);
    if (says() == Narrator::Says::All) commands_.addTo(moment, history_);
    if (told && !frame.asks && says() != Narrator::Says::NoCauses) addChoice(frame, *told);
    if (frame.story && !frame.step && !frame.choice && says() == Narrator::Says::All)
        addRefusal(frame);
}

// Nobody could read the steps of a story that is hurried through, so its first sentence stays.
void MomentMaker::calmCaption(Moment& moment) const {
    views::Frame& frame = moment.frame;
    moment.explainsAll = playhead_.explainsAll_;
    moment.hurried =
        !moment.explainsAll && frame.story && playhead_.explained_.hurries(*frame.story);
    if (!frame.step || !frame.story || !playhead_.hurries(*frame.story)) return;

    frame.caption = views::captionText(*frame.story->steps.front());
    frame.caption.rest.clear();
}

// The coming step has the caption while its cause travels. Rows and verdicts wait for its result.
// Returns the step that the caption tells.
const diagram::Director::Told* MomentMaker::addLeadIn(Moment& moment,
                                                      const diagram::Director::Told* told) const {
    views::Frame& frame = moment.frame;
    const diagram::Director& director = lookahead_.director();
    const diagram::Director::Told* leading = director.leadingAt(movie_);
    if (leading && says() == Narrator::Says::All && !moment.building && leading->story) {
        told = leading;
        frame.story = told->story;
        frame.step = told->story->steps.back();
        frame.caption = Narrator::captionOf(*told->story, says());
    }
    if (!told || !told->story || told->leadsFrom == told->movie) return told;

    if (frame.step) frame.lead = told->leadAt(movie_);

    frame.heldPod = heldPodOf(frame, *told, director.toldAfter(movie_));
    return told;
}

const diagram::Director::Told*
MomentMaker::addLeadInOfLesson(views::Frame& frame, const diagram::Director::Told* told) const {
    const diagram::Director::Told* leading = lookahead_.director().leadingAt(movie_);
    if (leading && leading->step) {
        told = leading;
        frame.step = told->step;
        frame.caption = captionOf(told);
        frame.focus = lesson_->focus(told, movie_);
    }

    // Later, the messages that lead to the next step are drawn again.
    const bool hasCargo =
        told && told->leadsFrom < told->movie && movie_ < told->movie + diagram::longestHopMs;
    if (hasCargo && frame.step) frame.lead = told->leadAt(movie_);
    if (told) frame.heldPod = heldPodOf(frame, *told, lookahead_.director().toldAfter(movie_));
    return told;
}

// A step leads in within its own view.
views::LessonState MomentMaker::lessonStateAt(const views::Frame& frame) const {
    views::LessonState state = lesson_->state(playhead_.told());
    if (frame.teaches && frame.leadsIn())
        state.subject = lesson_->state(lookahead_.director().leadingAt(movie_)).subject;
    return state;
}

// A snapshot is drawn only once the copies of its records have arrived.
void MomentMaker::leaveOutComingSnapshot(cluster::Picture& picture) const {
    const diagram::Director::Told* next = lookahead_.director().toldAfter(movie_);
    if (!next || next->beat.kind != cluster::BeatKind::SnapshotSaved ||
        next->leadsFrom == next->movie)
        return;
    if (playhead_.rests() && movie_ <= next->leadsFrom) return;

    const auto number = next->beat.get(cluster::field::number);
    std::erase_if(picture.snapshots, [&](const auto& each) { return number == each.number; });
}

// A later action may have changed the reasons.
void MomentMaker::addRefusal(views::Frame& frame) {
    const story::Story& story = *frame.story;
    const bool waits =
        !story.steps.empty() && story.steps.back()->milestone == story::Milestone::Unfit;
    if (waits && !story.meanwhile.actedAgain)
        frame.refusal = choice_.of(*story.steps.back()->beat, history_, *frame.picture);
}

void MomentMaker::addChoice(views::Frame& frame, const diagram::Director::Told& told) {
    if (frame.step)
        frame.choice = choice_.of(*frame.step->beat, history_, *frame.picture, told.decision);
    else if (told.cue >= 0)
        frame.choice = choice_.of(told.beat, history_, *frame.picture);

    const bool givesReasons =
        told.cue < 0 && frame.caption.beat > 0 && says() == Narrator::Says::All;
    if (givesReasons && frame.choice && !frame.choice->why.empty())
        frame.caption.rest = views::sentenceText(frame.choice->why) + ' ' +
                             tr("The Scheduler only writes the record.");
}

void MomentMaker::setSubject(cluster::Subject subject) {
    if (subject == cluster::Subject::Store) storeQuery_.emplace();
    if (subject == cluster::Subject::Worker && !worker_) worker_.emplace();
}

// Returns the node of the last pod that the story follows, or nothing.
static std::string workerOfStory(const views::Frame& frame, const cluster::Picture& picture) {
    std::string node;
    if (frame.story)
        for (const auto& step : frame.story->steps)
            if (const auto* pod = picture.pod(step->pod.ns, step->pod.name);
                pod && pod->machine >= 0)
                node = picture.machineAt(pod->machine)->spec.name;
    return node;
}

void MomentMaker::addWorker(const Moment& moment, cluster::Picture& picture) const {
    const bool isOfLesson = moment.lesson.subject == cluster::Subject::Worker;
    if (!worker_ && !isOfLesson) return;

    const diagram::Director::Told* told =
        moment.frame.leadsIn() ? lookahead_.director().leadingAt(movie_) : playhead_.told();
    const std::string chosen = isOfLesson ? lesson_->workerAt(told, picture) : worker_.value_or("");
    picture.worker = cluster::workerPictureOf(
        history_.world(), picture, chosen.empty() ? workerOfStory(moment.frame, picture) : chosen);
}

void MomentMaker::addStore(Moment& moment, cluster::Picture& picture) {
    if (!storeQuery_ && moment.lesson.subject != cluster::Subject::Store) return;

    views::Frame& frame = moment.frame;
    const cluster::ToldWrite told = toldWriteOf(frame);
    picture.store =
        stores_.make(history_.world(), picture, storeQuery_.value_or(cluster::StoreQuery{}), told);
    if (told.revision == 0 || frame.leadsIn() || !picture.store->endsAtToldEntry || frame.teaches ||
        says() != Narrator::Says::All)
        return;

    frame.caption.rest = picture.etcdMembers == 1
                             ? tr("The write goes into etcd's log first. It counts once the only "
                                  "member has it on disk.")
                             : tr("The write goes into the leader's log first. It counts once a "
                                  "majority, %1 of %2, has it on disk.")
                                   .arg(picture.etcdQuorum)
                                   .arg(picture.etcdMembers);
}

views::WayRow MomentMaker::rowOfWay(const story::WaySummary& way) {
    const auto recovery = [](std::optional<sim::Duration> time) {
        return !time           ? tr("not yet")
               : time->ns == 0 ? QStringLiteral("–")
                               : views::sentenceText(story::spanOf(*time));
    };
    QStringList actions;
    for (const base::Sentence& title : way.actions) actions << views::sentenceText(title);
    return {actions.isEmpty() ? tr("Nothing") : actions.join("; "), QString::number(way.lostVisits),
            recovery(way.visitsRecovered), recovery(way.podsRecovered)};
}

// A what-if has its own answer, and in an exercise the rows would give results away.
void MomentMaker::addWays(Moment& moment) const {
    Comparison& other = *moment.comparison;
    if (!other.parting || says() != Narrator::Says::All || !branches_.addedActs().empty()) return;

    const auto ways = story::summariesOf({moment.frame.stories, *moment.frame.picture},
                                         {other.stories, *other.frame.picture}, *other.parting);
    other.ways = {rowOfWay(ways[0]), rowOfWay(ways[1])};
    other.ways->front()[0].prepend(moment.branch + ": ");
    other.ways->back()[0].prepend(other.name + ": ");
}

void MomentMaker::addComparison(Moment& moment, sim::Time trail) {
    moment.comparison = branches_.beside(moment, trail);
    if (!moment.comparison) return;

    views::Frame& other = moment.comparison->frame;
    if (run_.comparedFilter_) run_.comparedFilter_->drawOver(other);
    if (says() != Narrator::Says::All) other.caption = Narrator::symptomsOf(*other.picture);

    addWays(moment);
    moment.frame.compared = other.picture;
    moment.frame.comparedParts = other.comparedParts;
}

views::Caption MomentMaker::captionOf(const diagram::Director::Told* told) const {
    if (told && told->story) return Narrator::captionOf(*told->story, says());
    if (!lesson_) return {};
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
    if (playhead_.playing_ && !playhead_.followsClock()) return leaveRequest();
    if (const auto& request = history_.world().traffic()->request; !request.empty())
        closedRequest_ = request.front().began;
}

void MomentMaker::leaveRequest() {
    const std::vector<cluster::RequestLeg>& request = history_.world().traffic()->request;
    if (request.empty() || request.front().began == closedRequest_) return;
    closedRequest_ = request.front().began;
    // Its steps take milliseconds, and the film would stop at each to tell what nobody sees.
    const sim::Time told = closedRequest_ + sim::seconds(1);
    if (playhead_.followsClock())
        playhead_.catchUp();
    else if (!playhead_.inLesson() && history_.now() < told)
        playhead_.seek(told);
}

// A request stays on the diagram until it is closed, or the caption tells of something later.
bool MomentMaker::isClosed(const cluster::RequestLeg& request) const {
    if (request.began == closedRequest_) return true;

    const auto story = lookahead_.director().storyAt(movie_);
    return story && story->goal != story::Goal::Follow && !story->steps.empty() &&
           story->steps.back()->beat->at > request.began;
}

std::shared_ptr<Moment> MomentMaker::moment() {
    auto out = std::make_shared<Moment>();
    auto picture = std::make_shared<cluster::Picture>(pictures_.make(history_.world()));
    if (picture->now < closedRequest_) closedRequest_ = sim::Time::never();
    if (!picture->request.empty() && isClosed(picture->request.front())) picture->request.clear();
    if (lesson_) lesson_->select(*picture, playhead_.told());
    leaveOutComingSnapshot(*picture);
    typed_.addTo(*picture, history_.world(), lookahead_.director(), movie_);
    const sim::Time trail = trailBegin();
    const auto& transits = history_.transits();
    auto from = transits.end();
    while (from != transits.begin() && std::prev(from)->sent >= trail) --from;

    views::Frame& frame = out->frame;
    frame.application = graphs_.make(history_.world().storeRoot(), picture->scope);
    frame.picture = picture;
    if (run_.spoilerFilter_) run_.spoilerFilter_->drawOver(frame);
    frame.transits = std::make_shared<const std::vector<cluster::Transit>>(from, transits.end());
    frame.film = std::make_shared<const diagram::MovieMap>(playhead_.film());
    frame.cast = lookahead_.director().cast();
    frame.cells = lookahead_.director().cells();
    frame.movieMs = movie_;
    const bool asks = lesson_ && lesson_->asks();
    frame.asks = asks || (lesson_ && lesson_->isBeforeAnswer(playhead_.told()));
    if (asks) frame.transits = nullptr; // nothing moves while people think
    frame.layout = editor_.layout();
    frame.settled = playhead_.rests();
    frame.speed = playhead_.pacing_ == diagram::Pacing::Story ? playhead_.rate_ : 1;
    if (std::exchange(listsOfReshoot_, playhead_.reshoots_) != playhead_.reshoots_) {
        lists_.forget();
        choice_.forget();
    }
    lists_.put(*out, history_, lookahead_, playhead_.rests(),
               [this](const diagram::Director::Told& one) { return captionOf(&one); });
    out->shown = playhead_.shown();
    out->playing = playhead_.playing_ || playhead_.hurried_;
    out->rests = playhead_.rests();
    out->pacing = playhead_.pacing_;
    out->building = playhead_.storyRate_.has_value();
    out->rate = playhead_.rate_;
    out->followsClock = playhead_.followsClock();
    tell(*out);
    out->maySkipWait = out->followsClock && !frame.step &&
                       (out->conclusion.outcome == story::Outcome::Open ||
                        lookahead_.director().waits().inForce(picture->now) > sim::Duration{});
    if (history_.journal().begin()) {
        out->runBegins = history_.begin();
        out->unknownPast = history_.unknownPast();
        out->recorded = movie_ < playhead_.movieOfBegin();
    }
    if (lesson_) out->lesson = lessonStateAt(frame);
    addStore(*out, *picture);
    addWorker(*out, *picture);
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
    if (journal.forksAt(history_.now()) || playhead_.hasWatchedFuture())
        out->fork = tr("branch %1").arg(journal.branches().size() + 1);
    addComparison(*out, trail);
    out->memoryUsed = branches_.memoryUsed();
    out->recording = editor_.recording();
    out->origin = editor_.document().origin;
    out->viewOfPicture = editor_.document().view;
    out->changed = editor_.changed();
    out->fingerprint = history_.world().fingerprint().text();
    return out;
}

} // namespace maqueta::app
