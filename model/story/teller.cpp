#include "story/teller.h"

#include "acts/container_acts.h"
#include "base/check.h"
#include "base/strings.h"
#include "story/closed/closed_story.h"
#include "story/goals.h"
#include "story/overlap.h"
#include "story/plot_conditions.h"
#include "story/plots.h"
#include "story/request_plots.h"
#include "story/row.h"
#include "story/scaling_plots.h"
#include "story/tally.h"
#include "story/words.h"
#include "trace/beat_object.h"

#include <algorithm>
#include <deque>

namespace maqueta::story {
namespace {

using cluster::Beat;
using cluster::BeatKind;
namespace field = cluster::field;

constexpr std::size_t mostStories = 24;
constexpr std::size_t mostActions = 64; // of one story
constexpr std::size_t mostSnapshots = 32;
constexpr std::size_t mostChanges = 16;

template <class T>
void keepLast(std::vector<T>& list, T item, std::size_t most) {
    if (list.size() == most) list.erase(list.begin());
    list.push_back(std::move(item));
}

// The pods of a Job come and go by themselves, and show nothing of what a fault has done.
bool isRetryOfJob(const Story& story, const Beat& beat) {
    using enum Goal;
    return beat.get(field::owner).starts_with("Job ") &&
           Goals(Request, Fault, Repair).has(story.goal) && !beat.get(field::act);
}

// A zone's switch acts on each of its machines. So does a person while time stands still.
bool switchesMore(const Story& story, const Beat& beat) {
    using enum BeatKind;
    return story.effect && story.steps.size() == 1 && story.action->at == beat.at &&
           story.steps.front()->beat->kind == story.effect->kind &&
           base::isAmong(story.effect->kind,
                         std::array{PowerLost, PowerBack, CablePulled, CablePlugged}) &&
           (beat.kind == story.effect->kind ||
            (beat.kind == Acted &&
             beat.get(field::sentence) == story.action->get(field::sentence)));
}

// Words the first step anew, for one more machine. The silent ones are the workers among them.
void addSwitch(Story& story, const Beat& beat) {
    const Step& first = *story.steps.front();
    auto all = std::make_shared<Beat>(beat);
    cluster::Names workers;
    for (const std::string_view name : story.effect->get(field::silent)) workers.emplace_back(name);
    for (const Beat* each : {story.effect.get(), &beat})
        if (each->get(field::role) == "worker" && !each->get(field::count))
            workers.emplace_back(each->get(field::machine));
    all->fields.emplace_back(field::count, first.subjects.size() + 1);
    all->fields.emplace_back(field::silent, workers);
    if (story.effect->get(field::ranDns) && !beat.get(field::ranDns))
        all->fields.emplace_back(field::ranDns, true);
    Step step = stepOf(*plotFor(*all, story.goal), all, story.action);
    step.subjects.insert(step.subjects.begin(), first.subjects.begin(), first.subjects.end());
    story.effect = all;
    story.steps.front() = std::make_shared<const Step>(std::move(step));
}

// Whether a story may take up a pod at this milestone, without having seen it created.
bool mayJoinAt(Milestone milestone, Goal goal) {
    using enum Goal;
    switch (milestone) {
    case Milestone::Started: return Goals(Restore, Repair, Maintenance, Program).has(goal);
    case Milestone::Failed: return Goals(Program, Load).has(goal);
    case Milestone::Stopped: return Goals(Restore, Repair, Maintenance).has(goal);
    case Milestone::Unfit: return false;
    default: return true;
    }
}

// Not every beat of the Scheduler or a kubelet names the workload.
WorkloadId likelyWorkloadOf(const Beat& beat, const Story& story) {
    const bool isOfScaled =
        tellsOfScaling(story) && namedIn(beat.object).name.starts_with(story.workload.name + '-');
    return isOfScaled && beat.get(field::workload).empty() ? story.workload : workloadOfPod(beat);
}

// After a restore one workload returns and another goes. An earlier step may have named them.
bool isToldByRestore(const Story& story, const WorkloadId& workload, bool goes) {
    const Step* rebuilt = stepAt(story, Milestone::Rebuilt);
    const std::string_view named =
        rebuilt ? rebuilt->beat->get(goes ? field::vanishes : field::returns) : "";
    if (!named.empty()) return named == workload.name;
    return goes || story.workloads.empty() || isSame(story.workloads.front(), workload);
}

// Keeps a story to one pod and its replacement. Returns false for a beat about another.
bool takeUp(Story& story, Milestone milestone, const Beat& beat) {
    const bool isOfAnyPod = base::isAmong(
        milestone, std::array{Milestone::Blocked, Milestone::Toleration, Milestone::Swapped});
    if (cluster::objectKind(beat) != "Pod" || isOfAnyPod) return true;
    const bool goes =
        base::isAmong(beat.kind, std::array{BeatKind::PodDeleted, BeatKind::PodEnded}) ||
        milestone == Milestone::Stopped;
    Named& role = goes ? story.lost : story.followed;
    const Named pod = namedIn(beat.object);
    if (!role.empty()) return role == pod && milestone != Milestone::Created;

    const WorkloadId workload = likelyWorkloadOf(beat, story);
    const bool related = story.goal == Goal::Restore
                             ? isToldByRestore(story, workload, goes)
                             : story.workload.name.empty() || isSame(story.workload, workload);
    if (!related || !(tellsOfScaling(story) || mayJoinAt(milestone, story.goal))) return false;

    role = pod;
    if (story.workload.name.empty() || (!goes && !isSame(story.workload, workload)))
        story.workload = workload;
    return true;
}

bool isPodToFollow(const Story& story, const Beat& beat) {
    if (story.goal == Goal::Drain && conditions::isOfCoreDns(beat)) return false;

    // Follow a ReplicaSet's pod if the lost node had one, because it is replaced at once.
    const bool isEvicted = beat.kind == BeatKind::PodDeleted && conditions::byTaint(beat);
    if (isEvicted && story.goal != Goal::Request &&
        !beat.get(field::owner).starts_with("ReplicaSet")) {
        const Step* lost = stepAt(story, Milestone::NodeLost);
        return lost && lost->beat->get(field::replicas) == 0 &&
               cluster::objectName(*lost->beat) == beat.get(field::node);
    }

    // After a new taint, a DaemonSet's pod teaches less than the other pods.
    const bool taints =
        story.cause().kind == BeatKind::NodeTainted && !story.cause().get(field::added).empty();
    return !taints || !conditions::ofDaemonSet(beat);
}

std::string_view taintedNodeOf(const Story& story) {
    const Step* lost = stepAt(story, Milestone::NodeLost);
    return cluster::objectName(lost ? *lost->beat : story.cause());
}

// A pod's usual way is left out. One that was stuck is followed to its end.
bool isRoutineOfScaling(const Story& story, Milestone milestone) {
    using enum Milestone;
    if (base::isAmong(milestone, std::array{Created, Deleted, Stopped}))
        return tellsOfScaling(story);

    const bool wasStuck = stepAt(story, Unfit) || stepAt(story, Failed);
    const bool isOnItsWay = milestone == Scheduled || milestone == Started;
    return isOnItsWay && !wasStuck && (tellsOfScaling(story) || story.goal == Goal::Update);
}

bool hasPlaceFor(const Story& story, Milestone milestone) {
    using enum Milestone;
    // The two steps of the network take their room.
    if ((milestone == Created || milestone == Started) && stepAt(story, Dropped)) return false;
    if (milestone == Measured && !stepAt(story, Autoscaled)) return false;

    const bool endsRemoval = milestone == MachineGone || milestone == NodeDeleted;
    if (removesWorker(story) && !endsRemoval && story.steps.size() + 2 >= mostSteps) return false;

    const bool mayRepeat = milestone == Autoscaled && story.steps.size() + 2 < mostSteps;
    return (mayRepeat || !stepAt(story, milestone)) && story.steps.size() != mostSteps;
}

void addStepTo(Story& story, const Plot& plot, Step step) {
    if (plot.milestone == Milestone::Swapped) step.pod = story.tally.lastReady;
    if (plot.milestone == Milestone::Autoscaled && story.workload.empty())
        story.workload = workloadIn(step.beat->object);
    if (!step.pod.empty() && !story.workload.name.empty() && plot.move != Move::Hears)
        step.subjects.push_back({.kind = DiagramPart::Kind::Record, .workload = story.workload});

    story.steps.push_back(std::make_shared<const Step>(std::move(step)));
}

bool isWorthTelling(const Story& story, Milestone milestone, const Beat& beat) {
    using enum Milestone;
    if (isOfRequest(beat)) return hasRoomFor(story, milestone);
    if (isRoutineOfScaling(story, milestone) || !hasPlaceFor(story, milestone)) return false;
    if (milestone == Action) return story.steps.empty();
    // The drain of a node that is cordoned already begins with an eviction.
    if (!stepAt(story, Action) && story.goal != Goal::Drain) return false;

    const Beat& cause = story.cause();
    // Until a restore is done, kubelets go on with the records that they had before.
    const bool restoreRuns = story.goal == Goal::Restore && cause.get(field::how) != "by-hand" &&
                             story.meanwhile.machinesChanged == story.action->at;
    if (restoreRuns && cluster::objectKind(beat) == "Pod") return false;
    if (milestone == Restarted)
        return cause.kind == BeatKind::ProcessCrashed && cause.machine == beat.machine &&
               cause.get(field::process) == beat.part;
    // The cluster's own pods on a control plane wait, too, but are not drawn.
    if (milestone == Toleration)
        return beat.get(field::node) == taintedNodeOf(story) && !stepAt(story, Deleted);
    if (milestone == Election && stepAt(story, Leader)) return false;

    // A fault that also silences workers has no room for every step of the control plane.
    const bool silencesWorkers =
        !cause.get(field::silent).empty() && cause.kind != BeatKind::NetworkHealed;
    if (silencesWorkers && base::isAmong(milestone, std::array{Election, StoodDown, LeaseLost,
                                                               Scheduler, ControllerManager}))
        return false;
    return isPodToFollow(story, beat);
}

// A request is told once it is answered, so that no client waits while people read. Only a drain is
// answered when all is over.
bool opensRequest(const Story& story, const Beat& beat) {
    if (beat.kind != BeatKind::RequestAnswered) return story.goal == Goal::Drain;
    // A release is told as its workloads, which Helm writes after their accounts and Services.
    if (story.goal == Goal::Request &&
        story.action->get(field::session).starts_with(cluster::helmSessionPrefix))
        return false;
    return beat.get(field::ok) && (!beat.get(field::unchanged) || story.goal == Goal::Drain);
}

// The first step of a request tells of what it has changed, if a beat has said that.
const Beat& beatOfRequest(const Story& story, const Beat& answer) {
    const Plot* plot = story.effect ? plotFor(*story.effect, story.goal) : nullptr;
    return plot && plot->milestone == Milestone::Action ? *story.effect : answer;
}

// A followed request begins its own story, because a typed one has no action.
bool hasOnlySent(const Story& story, const Beat& request) {
    const bool sends = effectOf(*story.action) == cluster::ActEffect::OwnBeat;
    return story.goal == Goal::Other && sends && request.at - story.action->at < sim::seconds(1);
}

// A ready-made cluster gets its visitors before anybody sees it.
bool invitesFirstVisitors(const Stories& earlier, const Beat& action) {
    return earlier.size() == 1 && earlier.front()->isSetUp && action.at < firstShownMoment &&
           action.get(field::how) == "built-in";
}

bool isOfHelmRecord(const Beat& beat) {
    constexpr std::string_view name = "sh.helm.release.";
    if (beat.kind != BeatKind::RequestAnswered) return base::contains(beat.object, name);
    return beat.get(field::ok) && base::contains(beat.get(field::target), name);
}

// Stories are shared with earlier tellers, so a change makes a copy.
Story& edited(std::shared_ptr<const Story>& story) {
    const auto copy = std::make_shared<Story>(*story);
    story = copy;
    return *copy;
}

} // namespace

Teller::Teller(Past past) : past_(std::make_shared<const Past>(std::move(past))) {}

std::shared_ptr<const Story> Teller::story() const {
    for (const auto& story : stories_)
        if (story->action->seq == told_) return story;
    return nullptr;
}

bool Teller::noteElection(const Beat& beat) {
    if (beat.kind == BeatKind::ElectionStarted) voters_.clear();
    if (beat.kind == BeatKind::VoteGranted)
        keepLast(voters_,
                 std::string(beat.get(field::machine)) + '>' + cluster::valueOf("candidate", beat),
                 mostActions);
    return base::isAmong(beat.kind, std::array{BeatKind::ElectionStarted, BeatKind::VoteGranted});
}

bool Teller::noteMeanwhile(const Beat& beat) {
    bool changed = false;
    for (auto& story : stories_) {
        const Meanwhile after = meanwhileAfter(beat, *story);
        if (after == story->meanwhile) continue;
        edited(story).meanwhile = after;
        changed = true;
    }
    return changed;
}

// The commands around a restore by hand are parts of it, and need no stories of their own.
void Teller::dropCommands() {
    while (!stories_.empty() && stories_.back()->cause().kind == BeatKind::Maintenance &&
           stories_.back()->goal == Goal::Maintenance)
        stories_.pop_back();
}

// Returns false when the action goes on with the story of its command.
void Teller::rememberTyped() {
    constexpr std::size_t mostTyped = 200;
    for (const auto& story : stories_)
        for (const Written& written : story->written)
            if (story->isTyped() && !written.hasOwner && !base::isAmong(written.id, *typed_))
                keepLast(typed_.write(), written.id, mostTyped);
}

bool Teller::begin(const Beat& beat) {
    const std::string_view session = beat.get(field::session);
    for (auto& story : stories_) {
        if (!takesBeats(*story)) continue;
        const bool inSession =
            !session.empty() && story->action->get(field::session) == session && !story->superseded;
        if (!inSession && (story != stories_.back() || !switchesMore(*story, beat))) continue;

        std::vector<cluster::RecordSeq>& actions = edited(story).actions;
        if (actions.size() == mostActions) actions.erase(actions.begin() + 1);
        actions.push_back(beat.seq);
        return false;
    }

    rememberTyped();
    if (isOfRequest(beat) && !stories_.empty() && hasOnlySent(*stories_.back(), beat))
        stories_.pop_back();
    if (beat.kind == BeatKind::RestoreStarted) dropCommands();
    if (!stories_.empty()) edited(stories_.back()).meanwhile.actedAgain = true;
    const auto spare = std::ranges::find(stories_, true, &Story::superseded);
    if (stories_.size() == mostStories && spare != stories_.end()) stories_.erase(spare);

    // An example, or the files that were opened, are applied as soon as the nodes are Ready.
    Story story = storyOf(beat);
    const bool appliesFirst = told_ == 0 && story.goal == Goal::Request && booted_ &&
                              beat.at - *booted_ < sim::seconds(1);
    story.isSetUp = appliesFirst || invitesFirstVisitors(stories_, beat);
    if (past_) story = closedStory(std::move(story), past_);
    keepLast(stories_, std::make_shared<const Story>(std::move(story)), mostStories);
    told_ = beat.seq;
    return true;
}

// A pod that a fault has only delayed belongs to the action that asked for it.
Stories::iterator Teller::ownerOf(const Beat& beat) {
    const auto cause = std::ranges::find_if(stories_, [&](const auto& story) {
        return takesBeats(*story) && base::isAmong(beat.action, story->actions);
    });
    if (cause == stories_.end() || isRetryOfJob(**cause, beat)) return stories_.end();
    if (!isOnlyDelayedBy(**cause, beat)) return cause;

    const auto asksForIt = [&](const auto& story) {
        return ofWorkloads.has(story->goal) && !story->superseded && !story->isSetUp &&
               takesBeats(*story) && hasWorkload(story->workloads, workloadOfPod(beat));
    };
    const auto wish = std::find_if(stories_.rbegin(), stories_.rend(), asksForIt);
    return wish == stories_.rend() || beat.get(field::restarts) > 0 ? stories_.end()
                                                                    : std::prev(wish.base());
}

// A request that has waited for a repair is what the person is after, so it gets that repair's
// steps.
void Teller::followRepairs(Story& request) const {
    for (const auto& other : stories_)
        if (other->goal == Goal::Repair && other->action->seq > request.action->seq &&
            request.actions.size() < mostActions)
            request.actions.push_back(other->action->seq);
}

// A restore's story opens with its snapshot, and with the changes since.
void Teller::recall(Story& restore) {
    const auto number = restore.effect->get(field::number);
    const auto snapshot = std::ranges::find_if(
        snapshots_, [&](const auto& step) { return step->beat->get(field::number) == number; });
    if (snapshot == snapshots_.end()) return;
    Step saved = **snapshot;
    saved.milestone = Milestone::Snapshot;
    restore.steps.push_back(std::make_shared<const Step>(std::move(saved)));
    const auto later = std::ranges::find_if(
        changes_, [&](const auto& change) { return change->beat->seq > (*snapshot)->beat->seq; });
    const std::vector since(later, changes_.end());
    changes_.erase(later, changes_.end()); // The next restore does not undo them again.
    if (since.empty()) return;
    // What was deleted comes first, because its return is what people look for.
    const Step* deletion = nullptr;
    std::deque<WorkloadId> workloads(restore.workloads.begin(), restore.workloads.end());
    for (const auto& change : since) {
        const WorkloadId& workload = change->ways.front().back().workload;
        if (workload.empty() || change->beat->kind == BeatKind::ObjectCreated) continue;
        const bool deletes = conditions::isDeletion(*change->beat);
        if (deletes) deletion = change.get();
        restore.undone.insert(restore.undone.begin(), change->beat);
        deletes ? workloads.push_front(workload) : workloads.push_back(workload);
    }
    restore.workloads = {};
    for (const WorkloadId& workload : workloads) restore.workloads.push_back(workload);

    Step changed = since.size() > 2 && deletion ? *deletion : *since.back();
    changed.milestone = Milestone::Changes;
    if (since.size() == 2)
        changed.title = {
            "{first}; {second}", {}, {{"first", since.front()->title}, {"second", changed.title}}};
    else if (since.size() > 2)
        changed.title = {
            MAQUETA_TEXT("Story", "{first}, among other changes"), {}, {{"first", changed.title}}};
    changed.why = {MAQUETA_TEXT("Story", "The records change, and the containers follow. The "
                                         "snapshot stays as it was.")};
    restore.steps.push_back(std::make_shared<const Step>(std::move(changed)));
}

// `shown` is told at the time of `beat`. Its words may need what earlier beats have said.
BeatRef Teller::withEarlierFacts(const Beat& shown, const Beat& beat) const {
    auto told = std::make_shared<Beat>(shown);
    told->seq = beat.seq;
    told->at = beat.at;
    if (told->kind == BeatKind::RequestAnswered && told->field(field::target.name))
        told->object = beat.get(field::target);
    if (beat.kind == BeatKind::ElectionStarted) told->fields.emplace_back(field::leader, leader_);
    if (beat.kind != BeatKind::LeaderElected) return told;

    cluster::Names from;
    for (const std::string& vote : voters_) {
        const auto [voter, chosen] = base::cut(vote, '>');
        const bool hasArrived = std::ssize(from) + 1 < beat.get(field::votes);
        if (chosen == beat.get(field::machine) && hasArrived) from.emplace_back(voter);
    }
    told->fields.emplace_back(cluster::BeatKey<cluster::Names>{"from"}, from);
    return told;
}

bool Teller::tell(Story& story, const Beat& beat) {
    if (beat.kind != BeatKind::Acted && switchesMore(story, beat)) {
        addSwitch(story, beat);
        return true;
    }

    const bool opens = story.action->get(field::isRequest) && !stepAt(story, Milestone::Action);
    if (opens && !opensRequest(story, beat)) return false;
    const Plot* ofRollout = rolloutPlotFor(story, beat);
    const Beat& own =
        ofRollout && ofRollout->milestone == Milestone::AwaitsReady ? *story.tally.lastScale : beat;
    const Beat& shown = opens ? beatOfRequest(story, beat) : own;
    const Plot* plot = ofRollout ? ofRollout : plotFor(shown, story.goal);
    if (!plot || !isWorthTelling(story, plot->milestone, beat) ||
        !takeUp(story, plot->milestone, shown))
        return false;

    if (beat.kind == BeatKind::RestoreStarted) recall(story);
    MAQUETA_CHECK(story.steps.empty() || story.steps.back()->beat->at <= beat.at);
    addStepTo(story, *plot, stepOf(*plot, withEarlierFacts(shown, beat), story.action));

    if (beat.kind == BeatKind::SnapshotSaved)
        keepLast(snapshots_, story.steps.back(), mostSnapshots);
    if (opens && plot->move == Move::Asks) keepLast(changes_, story.steps.back(), mostChanges);
    return true;
}

// Returns whether the beat has become a step.
bool Teller::add(Stories::iterator owner, const Beat& beat) {
    Story& story = edited(*owner);
    const Goal before = story.goal;
    refineGoal(story, beat);
    addToTally(story, beat);

    const auto keepsCaption = [&](const auto& newer) {
        return !base::isAmong(newer->action->seq, story.actions) && givesWay(story, *newer);
    };
    const bool told = !story.superseded && std::none_of(owner + 1, stories_.end(), keepsCaption) &&
                      tell(story, beat);
    if (told) told_ = story.action->seq;
    if (told && story.steps.size() == 1 && ofWorkloads.has(story.goal)) followRepairs(story);

    const bool asksForMore = story.goal != before || beat.kind == BeatKind::RequestAnswered ||
                             (told && story.steps.size() == 1);
    for (auto older = stories_.begin(); asksForMore && older != owner; ++older)
        if (auto rest = whatRemainsOf(**older, story))
            *older = std::make_shared<const Story>(*std::move(rest));
    return told;
}

Teller::News Teller::hear(const Beat& beat) {
    if (effectOf(beat) == cluster::ActEffect::RunsCommand) return News::None;

    const bool acts = beat.action == beat.seq;
    const bool begun = acts && begin(beat);
    bool changed = noteElection(beat) || acts;
    changed = noteMeanwhile(beat) || changed;

    const auto owner =
        canAffectStory(beat) && !isOfHelmRecord(beat) ? ownerOf(beat) : stories_.end();
    const bool told = owner != stories_.end() && add(owner, beat);

    const bool isCounted = owner != stories_.end();
    if (beat.kind == BeatKind::Maintenance && isCounted && (*owner)->goal == Goal::Restore) {
        told_ = (*owner)->action->seq;
        dropCommands();
    }

    if (beat.kind == BeatKind::NodeReady && told_ == 0) {
        booted_ = beat.at;
        changed = true;
    }
    if (beat.kind == BeatKind::LeaderElected) {
        leader_ = beat.get(field::machine);
        voters_.clear();
        changed = true;
    }

    if (told) return News::Step;
    if (begun) return News::Begun;
    return changed || isCounted ? News::Counted : News::None;
}

// A file keeps only its newest beats, so an old action may be known from its saved story alone.
bool Teller::addSavedStories(cluster::RecordSeq before) {
    const cluster::RecordSeq after = std::exchange(seenOfPast_, before);
    if (!past_->stories) return false;

    const std::size_t known = stories_.size();
    for (const SavedStory& saved : past_->stories->all)
        if (saved.action > after && saved.action < before)
            stories_.push_back(std::make_shared<const Story>(storyWithoutBeats(saved, past_)));
    return stories_.size() > known;
}

void Teller::leavePast() {
    stories_ = storiesAsSaved(stories_, past_);
    if (past_->stories) told_ = past_->stories->told;
    past_ = nullptr;
}

bool Teller::outdateClosedStories() {
    bool changed = false;
    for (auto& story : stories_) {
        if (!story->closed || story->closed->isOutdated) continue;
        edited(story).closed->isOutdated = true;
        changed = true;
    }
    return changed;
}

bool Teller::hasLiveRows() const {
    return std::ranges::any_of(
        stories_, [&](const auto& story) { return !story->isSetUp && isLive(*story, stories_); });
}

void Teller::settle(const cluster::Picture& now) {
    for (auto& story : stories_) {
        if (story->isSetUp || !isLive(*story, stories_)) continue;

        Row row = rowOf(*story, stories_, now);
        if (!row.judged) {
            auto judged = std::make_shared<Story>(*story);
            judged->row = nullptr;
            row.judged = std::move(judged);
        }
        edited(story).row = std::make_shared<const Row>(std::move(row));
    }
}

void Teller::adoptRows(const Stories& settled) {
    for (auto& story : stories_)
        for (const auto& same : settled)
            if (same->action->seq == story->action->seq) edited(story).row = same->row;
}

Teller::News Teller::see(const Beat& beat) {
    if (past_ && beat.seq > past_->lastBeat) leavePast();
    const bool changed = past_ ? addSavedStories(beat.seq) : outdateClosedStories();
    const News news = hear(beat);
    if (!past_ || beat.seq < past_->lastBeat) return changed ? std::max(news, News::Counted) : news;

    const std::shared_ptr<const Story> told = story();
    leavePast();
    return story() == told ? std::max(news, News::Counted) : News::Counted;
}

} // namespace maqueta::story
