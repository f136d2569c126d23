#include "story/teller.h"

#include "base/check.h"
#include "base/strings.h"
#include "story/goals.h"
#include "story/plot_conditions.h"
#include "story/plots.h"
#include "story/words.h"
#include "trace/beat_object.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using cluster::Beat;
using cluster::BeatKind;
namespace field = cluster::field;

constexpr std::size_t mostOpen = 8;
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

// Keeps a story to one pod and its replacement. Returns false for a beat about another.
bool takeUp(Story& story, Milestone milestone, const Beat& beat) {
    if (cluster::objectKind(beat) != "Pod" || milestone == Milestone::Blocked) return true;
    const bool goes =
        base::isAmong(beat.kind, std::array{BeatKind::PodDeleted, BeatKind::PodEnded}) ||
        milestone == Milestone::Stopped;
    Named& role = goes ? story.lost : story.followed;
    const Named pod = namedIn(beat.object);
    if (!role.empty()) return role == pod && milestone != Milestone::Created;
    const std::string_view workload = beat.get(field::workload);
    // After a restore one workload returns and another goes.
    const bool related =
        story.goal == Goal::Restore
            ? goes || story.workloads.empty() || story.workloads.front().name == workload
            : story.workload.empty() || story.workload == workload;
    if (!related || !mayJoinAt(milestone, story.goal)) return false;
    role = pod;
    if (story.workload.empty() || !goes) story.workload = workload;
    return true;
}

// A fault that also silences workers has no room for every step of the control plane.
bool isWorthTelling(const Story& story, Milestone milestone, const Beat& beat) {
    if (stepAt(story, milestone) || story.steps.size() == mostSteps) return false;
    if (milestone == Milestone::Action) return story.steps.empty();
    // The drain of a node that is cordoned already begins with an eviction.
    if (!stepAt(story, Milestone::Action) && story.goal != Goal::Drain) return false;
    const Beat& effect = story.effect ? *story.effect : *story.action;
    if (milestone == Milestone::Restarted)
        return effect.kind == BeatKind::ProcessCrashed && effect.machine == beat.machine &&
               effect.get(field::process) == beat.part;
    // A ReplicaSet replaces its pod at once, so that is the one to follow on a node that has any.
    if (conditions::byTaint(beat) && story.goal != Goal::Request &&
        !beat.get(field::owner).starts_with("ReplicaSet")) {
        const Step* lost = stepAt(story, Milestone::NodeLost);
        return lost && lost->beat->get(field::replicas) == 0 &&
               cluster::objectName(*lost->beat) == beat.get(field::node);
    }
    // What a new taint does to the other workloads says more.
    if (effect.kind == BeatKind::NodeTainted && !effect.get(field::added).empty() &&
        beat.get(field::owner).starts_with("DaemonSet"))
        return false;
    if (milestone == Milestone::Election && stepAt(story, Milestone::Leader)) return false;
    using enum Milestone;
    return effect.get(field::silent).empty() || effect.kind == BeatKind::NetworkHealed ||
           !base::isAmong(milestone,
                          std::array{Election, StoodDown, LeaseLost, Scheduler, ControllerManager});
}

} // namespace

std::shared_ptr<const Story> Teller::story() const {
    for (const Open& open : open_)
        if (open.actions.front() == told_) return open.story;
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

// No story may say that all pods kept running once any cause has stopped one.
bool Teller::noteDisturbance(const Beat& beat) {
    using enum BeatKind;
    const bool ofWorker = beat.get(field::role) == "worker" &&
                          base::isAmong(beat.kind, std::array{PowerLost, MachineRemoved});
    if (!ofWorker &&
        !base::isAmong(beat.kind, std::array{PodStopping, ContainerEnded, OrphanEnded}))
        return false;
    bool changed = false;
    for (Open& open : open_) {
        if (open.story->tally.podsDisturbed) continue;
        auto story = std::make_shared<Story>(*open.story);
        changed = story->tally.podsDisturbed = true;
        open.story = std::move(story);
    }
    return changed;
}

// Returns false when the action goes on with the story of its command.
bool Teller::begin(const Beat& beat) {
    const std::string_view session = beat.get(field::session);
    for (Open& open : open_) {
        const bool inSession =
            !session.empty() && open.story->action->get(field::session) == session;
        if (!inSession && (&open != &open_.back() || !switchesMore(*open.story, beat))) continue;
        if (open.ownActions == mostActions) {
            open.actions.erase(open.actions.begin() + 1);
            --open.ownActions;
        }
        open.actions.insert(open.actions.begin() + std::ptrdiff_t(open.ownActions++), beat.seq);
        return false;
    }
    const Story story{.goal = firstGoalOf(beat), .action = std::make_shared<const Beat>(beat)};
    keepLast(open_, {std::make_shared<const Story>(story), {beat.seq}}, mostOpen);
    told_ = beat.seq;
    return true;
}

// What the ended stories still bring about counts for the newer one, but is not told.
void Teller::endOthers(Open& newer) {
    const std::shared_ptr<const Story> story = newer.story;
    const auto ends = [&](const Open& other) {
        return other.actions.front() < story->action->seq && supersedes(*story, *other.story);
    };
    for (const Open& other : open_)
        if (ends(other) && other.story->goal == Goal::Fault && story->goal == Goal::Fault &&
            newer.actions.size() < mostActions)
            newer.actions.insert(newer.actions.end(), other.actions.begin(), other.actions.end());
    Story joined = *story;
    for (const Open& other : open_)
        if (ends(other) && joins(*story, *other.story)) takeOver(joined, *other.story);
    newer.story = std::make_shared<const Story>(std::move(joined));
    std::erase_if(open_, ends);
}

// A request that has waited for a repair is what the person is after, so it goes on in its place.
void Teller::followRepairs(Open& request) {
    const cluster::RecordSeq asked = request.actions.front();
    const auto repairs = [&](const Open& other) {
        return other.story->goal == Goal::Repair && other.actions.front() > asked;
    };
    for (const Open& other : open_)
        if (repairs(other) && request.actions.size() < mostActions)
            request.actions.insert(request.actions.begin() + std::ptrdiff_t(request.ownActions++),
                                   other.actions.front());
    std::erase_if(open_, repairs);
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
    for (const auto& change : since) {
        const Named& workload = change->ways.front().back().workload;
        if (workload.empty() || change->beat->kind == BeatKind::ObjectCreated) continue;
        const bool deletes = conditions::isDeletion(*change->beat);
        if (deletes) deletion = change.get();
        restore.undone.insert(restore.undone.begin(), change->beat);
        restore.workloads.insert(deletes ? restore.workloads.begin() : restore.workloads.end(),
                                 workload);
    }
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

bool Teller::tell(Open& open, Story& story, const Beat& beat) {
    if (beat.kind != BeatKind::Acted && switchesMore(story, beat)) {
        addSwitch(story, beat);
        return true;
    }
    const bool ofRequest = story.action->get(field::isRequest);
    const bool opens = ofRequest && !stepAt(story, Milestone::Action);
    // A request is told once it is answered, so that no client waits while people read. Only a
    // drain is answered when all is over.
    if (opens &&
        !(beat.kind == BeatKind::RequestAnswered ? beat.get(field::ok) : story.goal == Goal::Drain))
        return false;
    if (opens && beat.get(field::unchanged) && story.goal != Goal::Drain) return false;
    const Plot* ofEffect = opens && story.effect ? plotFor(*story.effect, story.goal) : nullptr;
    const bool byEffect = ofEffect && ofEffect->milestone == Milestone::Action;
    const Plot* plot = byEffect ? ofEffect : plotFor(beat, story.goal);
    if (!plot || !isWorthTelling(story, plot->milestone, beat) ||
        !takeUp(story, plot->milestone, byEffect ? *story.effect : beat))
        return false;

    // The words may need what earlier beats have said.
    auto told = std::make_shared<Beat>(byEffect ? *story.effect : beat);
    told->seq = beat.seq;
    told->at = beat.at;
    if (told->kind == BeatKind::RequestAnswered && told->field(field::target.name))
        told->object = beat.get(field::target);
    if (beat.kind == BeatKind::ElectionStarted) told->fields.emplace_back(field::leader, leader_);
    if (beat.kind == BeatKind::LeaderElected) {
        cluster::Names from;
        for (const std::string& vote : voters_)
            if (const auto [voter, chosen] = base::cut(vote, '>');
                chosen == beat.get(field::machine) &&
                std::ssize(from) + 1 < beat.get(field::votes)) // Later ones are still on their way.
                from.emplace_back(voter);
        told->fields.emplace_back(cluster::BeatKey<cluster::Names>{"from"}, from);
    }
    if (beat.kind == BeatKind::PodScheduled && open.decision &&
        open.decision->object == beat.object) {
        told->fields.emplace_back(field::feasible, open.decision->get(field::feasible));
        plot = plotFor(*told, story.goal);
    }
    if (beat.kind == BeatKind::RestoreStarted) recall(story);
    Step step = stepOf(*plot, told, story.action);
    if (!step.pod.empty() && !story.workload.empty() && plot->move != Move::Hears)
        step.subjects.push_back(
            {.kind = Place::Kind::Record, .workload = {step.pod.ns, story.workload}});
    MAQUETA_CHECK(story.steps.empty() || story.steps.back()->beat->at <= beat.at);
    story.steps.push_back(std::make_shared<const Step>(std::move(step)));
    if (beat.kind == BeatKind::SnapshotSaved)
        keepLast(snapshots_, story.steps.back(), mostSnapshots);
    if (opens && plot->move == Move::Asks) keepLast(changes_, story.steps.back(), mostChanges);
    return true;
}

Teller::News Teller::see(const Beat& beat) {
    bool changed = noteElection(beat);
    const bool acts = beat.action == beat.seq;
    const bool begun = acts && begin(beat);
    changed = noteDisturbance(beat) || changed || acts;
    const auto open = std::ranges::find_if(
        open_, [&](const Open& each) { return base::isAmong(beat.action, each.actions); });
    bool told = false;
    if (open != open_.end() && (acts || matters(beat)) && !isRetryOfJob(*open->story, beat)) {
        Story story = *open->story;
        const Goal before = story.goal;
        const auto own = open->actions.begin() + std::ptrdiff_t(open->ownActions);
        const bool isOwn = std::find(open->actions.begin(), own, beat.action) != own;
        if (isOwn) aim(story, beat);
        count(story, beat);
        if (beat.kind == BeatKind::PodDecided &&
            (story.followed.empty() ? !open->decision : story.followed == namedIn(beat.object)))
            open->decision = std::make_shared<const Beat>(beat);
        const auto keepsCaption = [&](const Open& other) { return givesWay(story, *other.story); };
        told =
            isOwn && std::none_of(open + 1, open_.end(), keepsCaption) && tell(*open, story, beat);
        if (told) told_ = open->actions.front();
        const bool aimed = begun || story.goal != before;
        const bool gotThrough = told && story.steps.size() == 1 &&
                                story.action->get(field::isRequest) && !story.workloads.empty();
        open->story = std::make_shared<const Story>(std::move(story));
        if (gotThrough) followRepairs(*open); // It erases only what comes after `open`.
        if ((aimed || told) && open->actions.front() == told_) endOthers(*open);
        changed = true;
    }
    if (beat.kind == BeatKind::LeaderElected) {
        leader_ = beat.get(field::machine);
        voters_.clear();
        changed = true;
    }
    return told ? News::Step : begun ? News::Begun : changed ? News::Counted : News::None;
}

} // namespace maqueta::story
