#include "whatif/run.h"

#include "api/codec/codec.h"
#include "api/kinds/workloads/apps.h"
#include "api/later_remarks.h"
#include "api/selectors/node_place.h"
#include "api/view/manifests.h"
#include "cluster/world.h"
#include "kubectl/drain_progress.h"
#include "kubectl/kubectl_request.h"
#include "whatif/findings.h"
#include "whatif/fitting.h"
#include "whatif/words.h"

#include <algorithm>

namespace maqueta::whatif {
namespace {

constexpr sim::Duration betweenLooks = sim::milliseconds(250);
// Testing whether the cluster has settled costs more than a look, so it is done less often.
constexpr sim::Duration betweenVerdicts = sim::seconds(2);
constexpr sim::Duration longestWaking = sim::seconds(60);
constexpr sim::Duration longestJoining = sim::minutes(5);
// Each wait for the cluster to settle is given up after so long.
constexpr sim::Duration longestSettling = sim::minutes(6 * 60);
// A pod that tolerates a dead node for longer than this is not waited for.
constexpr sim::Duration farthestDue = sim::minutes(2 * 60);
constexpr sim::Duration calmAfterLoss = sim::seconds(3);
// A kubelet looks at its memory every 10 s, and a drain may need as long to reach a server.
constexpr sim::Duration calmAfterRequest = sim::seconds(25);
constexpr sim::Duration rebootTakes = sim::seconds(60);
constexpr sim::Duration bootTakes = sim::seconds(15);
// No journal numbers an act this high.
constexpr std::uint64_t beyondJournals = 1ULL << 40;
constexpr std::size_t eventsOfOnePlacing = 20;

bool leadersWork(const cluster::World& world) {
    bool manager = false, scheduler = false;
    for (std::uint32_t i = 0; i < world.processCount(); ++i) {
        const cluster::World::Process& p = world.process({i});
        if (!p.running) continue;
        if (p.kind == cluster::ProcessKind::ControllerManager)
            manager = manager || world.leading(p);
        if (p.kind == cluster::ProcessKind::Scheduler) scheduler = scheduler || world.leading(p);
    }
    return manager && scheduler;
}

} // namespace

struct Run::State final : cluster::Observer {
    enum class Stage : std::uint8_t {
        Waking,  // A cluster that has just been opened has no leaders yet.
        Joining, // The added nodes boot.
        Editing,
        Striking,
        Draining, // This and the next two are the steps of one node's upgrade.
        Rebooting,
        Booting,
        Settling,
        Forcing, // A second run finds what else would block a drain that kubectl refuses.
        Fitting,
        Done
    };

    State(const cluster::World& asked, Plan planned, bool byForce = false)
        : before(asked)
        , world(asked)
        , plan(std::move(planned))
        , force(byForce)
        , since(asked.now())
        , nextLook(asked.now()) {
        answer.question = plan.question;
        answer.began = answer.struck = answer.ended = asked.now();
        if (plan.question.changes.empty()) end();
    }

    void onBeat(const cluster::Beat& beat) override {
        using cluster::BeatKind;
        if (!tracker) return;
        if (beat.kind == BeatKind::MachineAdded) tracker->expectNews();
        if (beat.kind == BeatKind::PodPreempted || beat.kind == BeatKind::PodEvicted) {
            const std::string_view name = std::string_view(beat.object).substr(sizeof "Pod");
            tracker->displace(name);
        }
        if (beat.kind != BeatKind::RequestAnswered || beat.get(cluster::field::ok)) return;
        const auto number = static_cast<std::uint64_t>(beat.get(cluster::field::act).value_or(0));
        if (number < firstActNumber) return;
        const std::string_view message = beat.get(cluster::field::message);
        fail(answer.acts[number - firstActNumber].act,
             message.empty() ? beat.text : std::string(message));
    }

    void fail(const cluster::Intervention& act, const std::string& message) {
        if (const auto* drain = std::get_if<cluster::Drain>(&act))
            drains[drain->node] = message;
        else if (stage <= Stage::Editing && answer.refused.empty())
            answer.refused = message;
    }

    void perform(const cluster::Intervention& act) {
        answer.acts.push_back({world.now(), act});
        const base::Status status =
            world.apply(act, firstActNumber + answer.acts.size() - 1, *this);
        tracker->expectNews();
        if (status) return;
        answer.acts.pop_back();
        fail(act, status.error().message);
    }

    void enter(Stage next) {
        stage = next;
        since = world.now();
        nextVerdict = since + betweenVerdicts;
    }
    bool lasted(sim::Duration length) const { return world.now() >= since + length; }

    bool draining() const {
        bool any = false;
        world.forEachDrain(
            [&](const cluster::KubectlRequest& request, const cluster::DrainProgress*) {
                any = any || request.act >= firstActNumber;
            });
        return any;
    }

    bool settled(sim::Duration calm) {
        if (world.now() < nextVerdict) return false;
        nextVerdict = world.now() + betweenVerdicts;
        const Tracker::Patience patience =
            tracker->patience(draining() ? calmAfterRequest : calm, world.now() + farthestDue);
        if (world.now() < patience.until && !lasted(longestSettling)) return false;
        if (patience.beyond || world.now() < patience.until) answer.settled = false;
        return true;
    }

    bool isReady(const std::string& name) const {
        const api::Node* node = tracker->view().node(name);
        return node && node->ready();
    }

    void look() {
        if (tracker) tracker->look();
        if (!answer.refused.empty()) return end();
        switch (stage) {
        case Stage::Waking:
            if (leadersWork(world) || lasted(longestWaking)) addNodes();
            break;
        case Stage::Joining:
            while (joined < plan.added.size() && isReady(plan.added[joined].machine.name)) ++joined;
            if (joined == plan.added.size() || lasted(longestJoining)) edit();
            break;
        case Stage::Editing:
            if (settled(calmAfterEdit)) strike();
            break;
        case Stage::Striking:
            if (settled(plan.fills.empty() ? calmAfterLoss : calmAfterRequest)) upgradeNext();
            break;
        case Stage::Draining:
        case Stage::Rebooting:
        case Stage::Booting: return upgrade(plan.upgraded[upgraded]);
        default:
            if (settled(calmAfterLoss)) end();
        }
    }

    void addNodes() {
        tracker.emplace(world);
        answer.struck = world.now();
        enter(Stage::Joining);
        cluster::ApplyObjects drivers{.objects = {}, .title = "CSINode"};
        for (const Plan::Addition& addition : plan.added)
            if (addition.csiNode) drivers.objects.push_back(api::encode(*addition.csiNode, 0));
        if (!drivers.objects.empty()) perform(drivers);
        for (const Plan::Addition& addition : plan.added)
            perform(cluster::AddMachine{addition.machine});
        if (plan.added.empty()) edit();
    }

    void edit() {
        enter(Stage::Editing);
        for (const Plan::Addition& addition : plan.added)
            if (const api::Node* node = tracker->view().node(addition.machine.name))
                if (const auto act = editToMatch(*node, *addition.node)) perform(*act);
        for (const Workload& workload : plan.edited) {
            tracker->follow(workload);
            // A rollout rests for this long between two of its steps.
            if (const api::Object* object = objectOf(tracker->view(), workload))
                calmAfterEdit = std::max(
                    calmAfterEdit,
                    calmAfterRequest + sim::seconds(api::readWorkload(*object).minReadySeconds));
        }
        for (const cluster::Intervention& act : plan.edits) perform(act);
        if (answer.acts.empty() && answer.refused.empty()) strike();
    }

    void drain(const std::string& node) {
        drains.try_emplace(node);
        perform(cluster::Drain{.node = node, .force = force});
    }

    void strike() {
        if (!plan.strikes()) return end();
        answer.struck = world.now();
        enter(Stage::Striking);
        for (const std::string& machine : plan.lost) perform(cluster::PowerOff{machine});
        // Otherwise a pod could move to a node that is drained a moment later.
        if (plan.drained.size() > 1)
            for (const std::string& node : plan.drained) perform(cluster::Cordon{node});
        for (const std::string& node : plan.drained) drain(node);
        for (const cluster::Intervention& act : plan.fills) perform(act);
        std::set<std::string> struck = plan.lost;
        struck.insert(plan.drained.begin(), plan.drained.end());
        tracker->strike(struck);
        if (struck.empty() && plan.fills.empty()) upgradeNext();
    }

    void upgradeNext() {
        if (plan.upgraded.empty()) return end();
        if (upgraded == plan.upgraded.size()) return enter(Stage::Settling);
        const std::string& name = plan.upgraded[upgraded];
        const api::Node* node = tracker->view().node(name);
        wasCordoned = node && node->unschedulable;
        enter(Stage::Draining);
        drain(name);
        tracker->strike({name});
    }

    void upgrade(const std::string& node) {
        if (stage == Stage::Draining) {
            if (draining() || !drains[node].empty()) {
                if (settled(calmAfterLoss)) end();
                return;
            }
            enter(Stage::Rebooting);
            perform(cluster::PowerOff{node});
        } else if (stage == Stage::Rebooting) {
            if (!lasted(rebootTakes)) return;
            enter(Stage::Booting);
            perform(cluster::PowerOn{node});
        } else if ((lasted(bootTakes) && isReady(node) && leadersWork(world)) ||
                   lasted(longestJoining)) {
            if (!wasCordoned) perform(cluster::Cordon{node, false});
            ++upgraded;
            upgradeNext();
        }
    }

    void end() {
        answer.ended = world.now();
        if (!tracker) tracker.emplace(world);
        const Aftermath run{before, world, plan, *tracker, drains};
        findOutcomes(run, answer);
        if (force) return enter(Stage::Done);
        findShortages(run, answer);
        if (upgraded > 0)
            answer.milestones.insert(
                answer.milestones.begin(),
                {answer.struck,
                 answer.ended,
                 {MAQUETA_TEXT("WhatIf", "{n} of {all} nodes {n|is|are} upgraded"),
                  {{"n", std::to_string(upgraded)}, {"all", std::to_string(plan.upgraded.size())}}},
                 {"Node " + plan.upgraded[upgraded - 1], answer.ended}});
        const bool barePods = std::ranges::any_of(
            answer.blocked, [](const Blocked& blocked) { return blocked.workload.kind == "Pod"; });
        if (barePods) forced = std::make_unique<State>(before, plan, true);
        enter(barePods ? Stage::Forcing : Stage::Fitting);
    }

    void addWhatForceMeets() {
        for (Blocked& blocked : forced->answer.blocked) {
            if (!drains.contains(blocked.node) ||
                std::ranges::find(answer.blocked, blocked.pod, &Blocked::pod) !=
                    answer.blocked.end())
                continue;
            blocked.why.at = answer.ended;
            answer.blocked.push_back(std::move(blocked));
        }
        forced.reset();
        enter(Stage::Fitting);
    }

    void fitOne() {
        if (!plan.question.fit || !answer.refused.empty()) return finish();
        if (!fitting)
            fitting.emplace(answer.fit ? world : before, *plan.question.fit,
                            plan.question.fitManifests);
        if (fitting->placeOne()) return;
        if (answer.fit)
            answer.fit->afterwards = fitting->room();
        else
            answer.fit = Fit{*plan.question.fit,  fitting->each(),
                             fitting->room(),     {},
                             fitting->replicas(), !plan.question.fitManifests.empty()};
        fitting.reset();
        if (answer.controlPlaneStops)
            answer.fit->afterwards =
                Room{0,
                     "admission",
                     {MAQUETA_TEXT("WhatIf", "Without a control plane no pod is made.")}};
        if (answer.fit->afterwards || plan.question.changes.empty()) finish();
    }

    void finish() {
        listAssumptions();
        findDoubts({before, world, plan, *tracker, drains}, answer);
        sumUp(answer);
        answer.headline = answer.doubts.around(answer.headline);
        enter(Stage::Done);
    }

    void listAssumptions() {
        const auto assume = [&](bool applies, const char* pattern) {
            if (applies) answer.assumed.push_back({pattern, {{"length", lengthText(rebootTakes)}}});
        };
        const bool grew = std::ranges::count(answer.nodes, NodeLoad::State::Added,
                                             &NodeLoad::state) > std::ssize(plan.added);
        assume(!answer.settled,
               MAQUETA_TEXT("WhatIf", "What is down at the end of the run counts "
                                      "as down for good, though it may come back."));
        assume(!grew, MAQUETA_TEXT("WhatIf", "No autoscaler adds a node."));
        assume(!plan.lost.empty(),
               MAQUETA_TEXT("WhatIf", "Lost machines stay off, and nobody deletes their Nodes."));
        assume(!drains.empty(),
               MAQUETA_TEXT("WhatIf", "A drain runs with --ignore-daemonsets and "
                                      "--delete-emptydir-data, and without --force."));
        assume(!plan.upgraded.empty(),
               MAQUETA_TEXT("WhatIf", "An upgrade takes one node at a time, adds no spare node, "
                                      "and reboots each for {length}."));
        assume(answer.fit && answer.fit->today.byPreemption == 0 &&
                   answer.fit->afterwards.value_or(Room()).byPreemption == 0,
               MAQUETA_TEXT("WhatIf", "Further pods are placed by their requests, and preempt no "
                                      "other pod."));
        if (!answer.fit || answer.fit->today.limit == "admission") return;
        for (const base::Json& manifest : plan.question.fitManifests)
            for (const api::Remark& remark :
                 api::remarksOnLaterFields(manifest, world.configuration().version()))
                if (remark.keptBy)
                    answer.assumed.push_back({"{field}: {remark}.",
                                              {{"field", remark.field}},
                                              {{"remark", remark.says}}});
    }

    // Spends the budget `events`. Returns true when done.
    bool work(std::size_t& events) {
        while (stage != Stage::Done && events > 0) {
            if (stage == Stage::Forcing) {
                if (forced->work(events)) addWhatForceMeets();
            } else if (stage == Stage::Fitting) {
                fitOne();
                events -= std::min(events, eventsOfOnePlacing);
            } else if (--events; !world.step(nextLook, *this)) {
                world.runUntil(nextLook, *this);
                nextLook = nextLook + betweenLooks;
                look();
            }
        }
        return stage == Stage::Done;
    }

    double share() const {
        if (stage == Stage::Done) return 1;
        const double ofRun = plan.question.changes.empty() ? 0 : plan.question.fit ? 0.8 : 0.95;
        // Nobody knows when it ends, so the share comes ever nearer to the whole.
        const auto nearing = [](double done, double usual) { return done / (done + usual / 3); };
        if (stage > Stage::Settling) {
            const double fits = fitting ? static_cast<double>(fitting->room().fits) : 0;
            return ofRun + (1 - ofRun) * ((answer.fit ? 1 : 0) + nearing(fits, 3000)) / 2;
        }
        if (!plan.upgraded.empty())
            return ofRun * static_cast<double>(upgraded) /
                   static_cast<double>(plan.upgraded.size());
        const double usual =
            plan.lost.empty() ? 90 : 400 + 10 * static_cast<double>(plan.lost.size());
        return ofRun * nearing((world.now() - answer.began).seconds(), usual);
    }

    const cluster::World before;
    cluster::World world;
    const Plan plan;
    const bool force;
    // The world may still work on the acts of a journal, or on those of an earlier run.
    const std::uint64_t firstActNumber = beyondJournals + before.nextSeq();
    Answer answer;
    Stage stage = Stage::Waking;
    sim::Time since, nextLook, nextVerdict;
    sim::Duration calmAfterEdit = sim::seconds(10);
    std::optional<Tracker> tracker;
    std::map<std::string, std::string> drains;
    std::size_t joined = 0;
    std::size_t upgraded = 0;
    bool wasCordoned = false; // The node that is being upgraded was, and so it stays.
    std::unique_ptr<State> forced;
    std::optional<Fitting> fitting;
    double progress = 0;
};

Run::Run(std::unique_ptr<State> state) : state_(std::move(state)) {}
Run::Run(Run&&) noexcept = default;
Run& Run::operator=(Run&&) noexcept = default;
Run::~Run() = default;

base::Result<Run> Run::start(const cluster::World& world, Question question, base::Sentence gap) {
    base::Result<Plan> plan = planOf(world, std::move(question));
    if (!plan) return plan.error();
    Run run(std::make_unique<State>(world, *std::move(plan)));
    run.state_->answer.doubts.gap = std::move(gap);
    return run;
}

bool Run::work(std::size_t events) {
    const bool done = state_->work(events);
    state_->progress = std::max(state_->progress, state_->share());
    return done;
}

double Run::progress() const {
    return state_->progress;
}

const Answer& Run::answer() const {
    return state_->answer;
}

const cluster::World& Run::afterwards() const {
    return state_->world;
}

base::Result<Answer> ask(const cluster::World& world, Question question, base::Sentence gap) {
    base::Result<Run> run = Run::start(world, std::move(question), std::move(gap));
    if (!run) return run.error();
    run->work(SIZE_MAX);
    return run->answer();
}

base::Result<Question> fitQuestion(const std::vector<manifest::ManifestObject>& objects) {
    std::vector<base::Json> manifests;
    for (const manifest::ManifestObject& object : objects) manifests.push_back(object.json);
    std::vector<Workload> found;
    for (const base::Json& manifest : manifests)
        if (const api::KindInfo& kind = api::info(api::kindOf(manifest));
            kind.kind == api::Kind::Pod ||
            (kind.workload && kind.workload.pods != api::Pods::OnePerNode))
            found.push_back(api::idOf(manifest));
    if (found.size() == 1) return Question{{}, found.front(), std::move(manifests)};
    return base::refusal(
        {MAQUETA_TEXT(
             "WhatIf",
             "counting needs one Pod or workload other than a DaemonSet, and the file has {n}"),
         {{"n", std::to_string(found.size())}}});
}

Choices choicesIn(const cluster::World& world) {
    const api::ClusterView view = world.storeRoot();
    Choices choices;
    std::set<std::string> zones, pools;
    for (const api::Node* node : view.all<api::Node>()) {
        choices.nodes.push_back(node->meta.name.str());
        zones.insert(zoneOf(*node));
        pools.insert(api::poolNameOf(*node));
    }
    zones.erase("");
    choices.zones.assign(zones.begin(), zones.end());
    choices.pools.assign(pools.begin(), pools.end());
    for (const api::Kind kind : api::workloadKinds())
        for (const api::Object* object : view.all(kind)) {
            if (!api::info(kind).workload.scales() || api::isMadeByWorkload(*object)) continue;
            Load each = loadOf(api::podRequests(*nextPodOf(view, api::idOf(*object))->spec));
            each.pods = 1;
            choices.workloads.push_back({api::idOf(*object),
                                         static_cast<std::int32_t>(api::countsOf(*object).wanted),
                                         each});
        }
    std::ranges::stable_sort(choices.workloads, {}, &Choices::Scalable::workload);
    return choices;
}

} // namespace maqueta::whatif
