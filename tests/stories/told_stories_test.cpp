// What holds for the story of any action, tried with random actions on random clusters.
#include "picture/pod_table.h"
#include "picture/quorum_picture.h"
#include "stories/story.h"
#include "stories/story_probe.h"
#include "story/conclusion.h"
#include "story/plots.h"
#include "story/teller.h"
#include "test_program.h"
#include "trace/beat_object.h"

#include <QRandomGenerator>
#include <QRegularExpression>

using namespace maqueta;

namespace told_stories {

using cluster::Beat;
using cluster::BeatKind;
using cluster::Picture;
using story::DiagramPart;
namespace field = cluster::field;

class Listener final : public cluster::Observer {
public:
    void onBeat(const Beat& beat) override {
        beats[beat.seq] = beat;
        if (teller.see(beat) == story::Teller::News::Step) told.push_back(teller.story());
    }
    bool wantsTransits() const override { return true; }
    void onTransit(const cluster::Transit& transit) override {
        Link& link = links[{transit.from.process().value, transit.to.process().value}];
        link.sent = transit.sent;
        if (transit.loss == network::Loss::None)
            link.arrives = std::max(link.arrives, transit.arrives);
    }

    // The latest times of the messages from one process to another.
    struct Link {
        sim::Time sent, arrives;
    };

    story::Teller teller;
    std::vector<std::shared_ptr<const story::Story>> told; // After each step.
    std::map<cluster::RecordSeq, Beat> beats;
    std::map<std::pair<std::uint32_t, std::uint32_t>, Link> links;
};

class Experiment {
public:
    explicit Experiment(quint32 seed) : chance_(seed), world_(topology(), {}, seed) {
        world_.runUntil(sim::Time{} + sim::seconds(40), listener_);
        for (const char* name : {"web", "api"}) {
            act(cluster::ApplyObjects{
                {tests::Story::deployment(name, chance_.bounded(1, 5), "500m", "64Mi")}, name});
            run(sim::seconds(20));
        }
        addNamesake();
        if (seed % 3 == 0) addVisitors();
        act(cluster::SaveSnapshot{});
        run(sim::seconds(1));
    }

    // Playback holds at each step, so that is where the next click lands. Other actions are undone,
    // or followed until all timers have run out.
    void tryOne() {
        const cluster::World before = world_;
        const story::Teller teller = listener_.teller;
        if (!act(randomAct())) return;

        const int way = chance_.bounded(8);
        if (way < 5) {
            for (int left = chance_.bounded(1, 8); left > 0 && runToNextStep(); --left)
                judgeAll(false);
        } else {
            run(sim::seconds(chance_.bounded(1, 70)));
            judgeAll(false);
            run(sim::minutes(8));
            judgeAll(true);
        }

        if (way > 0) return;
        qInfo() << "undo";
        world_ = before;
        listener_.teller = teller;
        earlier_.clear();
    }

    // Whether the probe would let "met" pass for this action.
    bool acceptsMetFor(const cluster::Intervention& what) {
        act(what);
        run(sim::minutes(2));
        return isReallyMet(*listener_.teller.stories().back(), cluster::pictureOf(world_)).value();
    }

    bool removesMachines = false; // It changes the actions of a seed.
    int steps = 0, hops = 0, met = 0, missed = 0;

private:
    void addNamesake() {
        base::Json other = tests::Story::deployment("other", 1, "10m", "8Mi");
        other["metadata"]["name"] = "web";
        other["kind"] = "StatefulSet";
        if (chance_.bounded(2) == 0)
            other = {{"apiVersion", "v1"},
                     {"kind", "Pod"},
                     {"metadata", other["metadata"]},
                     {"spec", other["spec"]["template"]["spec"]}};
        QVERIFY(act(cluster::ApplyObjects{{other}, "namesake"}));
        run(sim::seconds(20));
    }

    void addVisitors() {
        const base::Json service = base::Json::parse(R"({"apiVersion": "v1", "kind": "Service",
            "metadata": {"name": "web"},
            "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}})");
        QVERIFY(act(cluster::ApplyObjects{{service}, "web"}));
        run(sim::seconds(5));
        QVERIFY(act(cluster::SetVisitors{.to = "service/default/web", .perSecond = 10}));
        run(sim::seconds(15));
    }

    cluster::Fault randomFault(const Picture& now) {
        const auto kinds = cluster::allFaults();
        const cluster::FaultInfo& kind = kinds[chance_.bounded(quint32(kinds.size()))];
        std::vector<cluster::ProcessPicture> targets = now.processes;
        std::erase_if(targets,
                      [&](const auto& each) { return kind.needs && each.kind != kind.needs; });

        const cluster::ProcessPicture& target = targets[chance_.bounded(quint32(targets.size()))];
        return {.kind = kind.kind,
                .machine = now.machines[target.machine].spec.name,
                .process = kind.place == cluster::FaultPlace::Process ? target.kind
                                                                      : cluster::ProcessKind{},
                .amount = std::array{kind.least, kind.usual, kind.most}.at(chance_.bounded(3U))};
    }

    cluster::Topology topology() {
        const int planes = std::array{1, 2, 3, 3, 5}.at(chance_.bounded(5U));
        return cluster::makeTopology(planes, chance_.bounded(2, 6),
                                     chance_.bounded(4) == 0 ? 3 : 0);
    }

    cluster::Intervention randomAct() {
        const Picture now = cluster::pictureOf(world_);
        std::vector<std::string> machines, workers, left, right;
        for (const cluster::MachinePicture& m : now.machines) {
            (chance_.bounded(3) == 0 ? left : right).push_back(m.spec.name);
            if (m.spec.role == cluster::Role::Worker) workers.push_back(m.spec.name);
            if (m.spec.isNode() || m.spec.role == cluster::Role::Etcd)
                machines.push_back(m.spec.name);
        }
        const auto oneOf = [&](const auto& all) {
            return all[chance_.bounded(quint32(all.size()))];
        };
        const std::string name = chance_.bounded(2) == 0 ? "web" : "api";
        if (!now.faults.empty() && chance_.bounded(2) == 0) return oneOf(now.faults).heal;
        if (chance_.bounded(4) == 0) return cluster::InjectFault{randomFault(now)};
        switch (chance_.bounded(removesMachines ? 14 : 13)) {
        case 0:
        case 1: return cluster::ScaleObject{.name = name, .replicas = chance_.bounded(30)};
        case 2:
            return cluster::SetImage{
                .name = name, .container = {}, .image = name + ":v" + std::to_string(acts_)};
        case 3:
            if (!now.pods.empty())
                return cluster::DeleteObject{"Pod", "default", oneOf(now.pods).name, {}};
            [[fallthrough]];
        case 4: return cluster::AddMachine{now.another(cluster::Role::Worker)};
        case 5: return cluster::Drain{oneOf(workers), 60};
        case 6: return cluster::PullCable{oneOf(machines)};
        case 7: return cluster::CutNetwork{left, right};
        case 8:
            return cluster::CrashProcess{"control-plane-1",
                                         cluster::ProcessKind(chance_.bounded(4)),
                                         chance_.bounded(2) == 0};
        case 9:
            if (const auto survivors = cluster::survivorsOf(now); survivors && removesMachines)
                return cluster::RestoreSnapshot{.snapshot = 1, .remove = survivors->lost};
            return cluster::RestoreSnapshot{.snapshot = 1};
        case 10: return cluster::UndoRollout{"default", name};
        case 13:
            if (workers.size() > 1) return cluster::RemoveWorker{oneOf(workers)};
            [[fallthrough]];
        default: return cluster::PowerOff{oneOf(machines)};
        }
    }

    bool act(const cluster::Intervention& what) {
        const bool done = world_.apply(what, ++acts_, listener_).ok();
        if (done) qInfo() << world_.now().seconds() << cluster::describe(what).c_str();
        asked_.insert_or_assign(std::int64_t(acts_), what);
        return done;
    }

    bool runToNextStep() {
        const sim::Time latest = world_.now() + sim::seconds(310);
        while (listener_.told.empty())
            if (!world_.step(latest, listener_)) return false;
        run({});
        return true;
    }

    // A second world follows the first, and stops at each step.
    void run(sim::Duration length) {
        cluster::World behind = world_;
        world_.runUntil(world_.now() + length, listener_);
        for (const auto& story : std::exchange(listener_.told, {})) {
            cluster::BlindObserver nobody;
            behind.runUntil(story->steps.back()->beat->at, nobody);
            checkOrder(*story);
            checkPicture(*story, cluster::pictureOf(behind));
            ++steps;
        }
    }

    bool descends(cluster::RecordSeq seq, cluster::RecordSeq action) const {
        std::set<cluster::RecordSeq> open{seq};
        while (!open.empty() && *open.rbegin() > action) {
            const Beat& beat = listener_.beats.at(open.extract(*open.rbegin()).value());
            open.insert(beat.because.begin(), beat.because.end());
        }
        return open.contains(action);
    }

    void checkOrder(const story::Story& story) {
        const story::Step& step = *story.steps.back();
        const std::string said = step.says.text() + ' ' + step.why.text();
        qInfo() << "   " << step.beat->at.seconds() << said.c_str();
        QVERIFY(story.steps.size() <= story::mostSteps);
        QVERIFY(std::ranges::any_of(story.actions,
                                    [&](auto action) { return descends(step.beat->seq, action); }));
        QVERIFY(std::ranges::is_sorted(story.steps, {},
                                       [](const auto& each) { return each->beat->at; }));
        // Running on has only appended this step.
        auto& before = earlier_[story.action->seq];
        if (story.steps.size() == 1) before.clear(); // Switches of one instant share a step.
        QVERIFY(std::equal(before.begin(), before.end(), story.steps.begin()));
        before = story.steps;
        if (!step.pod.empty() && step.milestone != story::Milestone::Blocked) {
            QVERIFY(step.pod == story.followed || step.pod == story.lost ||
                    step.milestone == story::Milestone::Swapped);
            if (story.goal != story::Goal::Restore)
                QVERIFY(step.pod.name.starts_with(story.workload.name));
        }
        static const QRegularExpression gap("  |[{}]| \\.|-[a-z0-9]{8,10}-[a-z0-9]{5}\\b|[0-9] ms");
        const bool namesAnAmount = !step.beat->get(field::fault).empty();
        QVERIFY(namesAnAmount || !gap.match(said.c_str()).hasMatch());
        QVERIFY(
            !story::saidOf(step.says, [](const char* pattern) { return pattern; }).actor.empty());
    }

    static const cluster::ProcessPicture* processAt(const DiagramPart& place, const Picture& now) {
        if (place.kind != DiagramPart::Kind::Process) return nullptr;
        if (place.machine.empty())
            return base::findBy(now.processes, &cluster::ProcessPicture::kind, place.process);
        return now.processOn(now.machine(place.machine), place.process);
    }

    static int wantedBy(const Beat& scaled, const Picture& now) {
        for (const cluster::WorkloadPicture& workload : now.workloads) {
            if (scaled.object == "Deployment default/" + workload.name) return workload.wanted;
            for (const cluster::ReplicaSetPicture& set : workload.replicaSets)
                if (scaled.object == "ReplicaSet default/" + set.name) return set.wanted;
        }
        return -1;
    }

    void checkPicture(const story::Story& story, const Picture& now) {
        const story::Step& step = *story.steps.back();
        const Beat& beat = *step.beat;
        if (step.actor.kind == DiagramPart::Kind::Process) QVERIFY(processAt(step.actor, now));
        for (const story::Way& way : step.ways)
            for (std::size_t i = 1; i < way.size(); ++i) {
                const auto *from = processAt(way[i - 1], now), *to = processAt(way[i], now);
                if (!from || !to || step.missing) continue;
                ++hops;
                // Each terminal is a process of its own.
                if (from->kind == cluster::ProcessKind::Client) continue;
                // A message that is older than the action must have been on its way then.
                const Listener::Link link =
                    listener_.links[std::pair(from->id.value, to->id.value)];
                QVERIFY2(std::max(link.sent, link.arrives) >= story.action->at,
                         step.says.text().c_str());
            }
        const cluster::PodPicture* pod = now.pod(step.pod.ns, step.pod.name);
        if (beat.kind == BeatKind::PodScheduled || beat.kind == BeatKind::ContainerStarted) {
            QVERIFY(pod);
            QCOMPARE(now.machineAt(pod->machine)->spec.name, beat.get(field::node));
        }
        if (beat.kind == BeatKind::ReplicasChanged)
            QCOMPARE(wantedBy(beat, now), *beat.get(field::to));
        if (beat.kind == BeatKind::LeaderElected) QVERIFY(processAt(step.actor, now)->leads);
        if (beat.kind == BeatKind::NodeNotReady)
            QVERIFY(!now.machine(beat.get(field::name))->ready);
    }

    static bool isAboutMachines(const story::Story& story) {
        using enum story::Goal;
        return story::Goals(Fault, Repair, Restore).has(story.goal);
    }

    // Nothing where the probe has no means to tell.
    std::optional<bool> isReallyMet(const story::Story& story, const Picture& now) const {
        const tests::StoryProbe probe(world_);
        const cluster::Intervention& what = asked_.at(story.action->get(field::act).value());
        const auto runs = [&](const story::WorkloadId& id) {
            const auto* update = std::get_if<cluster::SetImage>(&what);
            const auto* scale = std::get_if<cluster::ScaleObject>(&what);
            if (id.kind != "Deployment") return true;
            const auto* record = now.workload({id.kind, id.ns, id.name});
            if (!record) return !update && !scale; // etcd has lost its data.
            return probe.containers(id.name, update ? update->image : "") >=
                   (scale ? scale->replicas : record->wanted);
        };

        if (isAboutMachines(story))
            return probe.controlPlaneWorks() && (story.goal == story::Goal::Repair ||
                                                 std::ranges::all_of(story.workloads, runs));
        if (story.goal == story::Goal::Grow)
            return probe.isReady(story.cause().get(field::machine));
        if (const auto* drain = std::get_if<cluster::Drain>(&what);
            drain && probe.hasReplicas(drain->node))
            return false;
        if (story.workloads.empty()) return {};
        return std::ranges::all_of(story.workloads, runs);
    }

    void judge(const story::Story& story, const Picture& now, bool settled) {
        using enum story::Outcome;
        const story::Conclusion end = story::conclusionOf(story, now);
        const std::string said =
            story.action->text + " => " + end.says.text() + ' ' + end.why.text();
        QVERIFY2(story.action->kind == BeatKind::Acted, said.c_str());
        QVERIFY2(!end.brief.empty() && (end.outcome == Open || !end.says.empty()), said.c_str());

        // What a newer fault has done takes some seconds to be observed.
        const bool isCurrent = settled || !isAboutMachines(story) || !story.meanwhile.actedAgain;
        if (const auto really =
                end.outcome == Met && isCurrent ? isReallyMet(story, now) : std::nullopt) {
            QVERIFY2(*really, said.c_str());
            ++met;
        }
        // Under a fault such as a crash loop, a cluster never comes to rest.
        if (!settled || !world_.faults().empty()) return;

        QVERIFY2(end.outcome != Open, said.c_str());
        if (base::contains(said, "All visitors"))
            QVERIFY2(tests::StoryProbe(world_).answersVisitors(), said.c_str());
        if (end.outcome != Partly && end.outcome != Failed) return;

        ++missed;
        QVERIFY2(hasAnExcuse(story, now), said.c_str());
    }

    // Whether anything is wrong that could keep the action from being met.
    bool hasAnExcuse(const story::Story& story, const Picture& now) const {
        const tests::StoryProbe probe(world_);
        const auto lacks = [](const auto& workload) { return workload.ready < workload.wanted; };
        if (story.answer && !story.answer->get(field::ok)) return true;
        if (story.goal == story::Goal::Repair && !now.faults.empty()) return true;
        if (!story.tally.ownerless.empty() || (!now.visitors.empty() && !probe.answersVisitors()))
            return true;
        return std::ranges::any_of(now.workloads, lacks) ||
               !std::all_of(now.pods.begin(), now.pods.end(),
                            std::mem_fn(&cluster::PodPicture::isFine)) ||
               !probe.controlPlaneWorks();
    }

    void judgeAll(bool settled) {
        const Picture now = cluster::pictureOf(world_);
        const story::Stories& all = listener_.teller.stories();
        for (const auto& story : all) judge(*story, now, settled);

        const story::Conclusion end = story::closingOf(*listener_.teller.story(), all, now);
        if (settled) qInfo() << "   =>" << end.says.text().c_str() << end.why.text().c_str();
        if (end.outcome != story::Outcome::Met) return;
        for (const cluster::WorkloadPicture& workload : now.workloads) {
            const auto asksForIt = [&](const auto& story) {
                return story->goal == story::Goal::Deploy && !story->superseded &&
                       story->workload.name == workload.name &&
                       story->cause().get(field::to) == workload.wanted && story->answer &&
                       story->answer->get(field::ok);
            };
            if (workload.isDeployment() && std::ranges::any_of(all, asksForIt))
                QVERIFY(tests::StoryProbe(world_).containers(workload.name) >= workload.wanted);
        }
    }

    QRandomGenerator chance_;
    cluster::World world_;
    Listener listener_;
    std::uint64_t acts_ = 0;
    std::map<std::int64_t, cluster::Intervention> asked_;
    std::map<cluster::RecordSeq, std::vector<std::shared_ptr<const story::Step>>> earlier_;
};

} // namespace told_stories

class ToldStoriesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    // MAQUETA_STORY_SEEDS tries more of them, from MAQUETA_FIRST_SEED on.
    void everyActionGetsOneTrueStory() {
        const auto seeds =
            quint32(std::max(12, qEnvironmentVariableIntValue("MAQUETA_STORY_SEEDS")));
        int steps = 0, hops = 0, met = 0, missed = 0;
        const auto first = quint32(std::max(1, qEnvironmentVariableIntValue("MAQUETA_FIRST_SEED")));
        for (quint32 seed = first; seed < first + seeds; ++seed) {
            qInfo() << "seed" << seed;
            told_stories::Experiment experiment(seed);
            experiment.removesMachines = seed % 2 == 0;
            for (int i = 0; i < 8; ++i) experiment.tryOne();
            steps += experiment.steps, hops += experiment.hops;
            met += experiment.met, missed += experiment.missed;
        }
        QVERIFY(steps > 200 && hops > 200 && met > 15 && missed > 5);
    }

    void rareCasesAreJudgedRightly_data() {
        QTest::addColumn<quint32>("seed");
        QTest::newRow("etcd refuses a member while another is down") << 1191U;
        QTest::newRow("an image changes after a disk is lost") << 2015U;
        QTest::newRow("a Controller Manager starts after the change") << 2208U;
    }
    void rareCasesAreJudgedRightly() {
        QFETCH(quint32, seed);
        qInfo() << "seed" << seed;
        told_stories::Experiment experiment(seed);
        for (int i = 0; i < 8; ++i) experiment.tryOne();
        QVERIFY(experiment.steps > 0);
    }

    void aPlantedMetIsFoundOut() {
        using told_stories::Experiment;
        const auto losing = [](int percent) {
            return cluster::InjectFault{
                {.kind = cluster::FaultKind::Loss, .machine = "load-balancer", .amount = percent}};
        };
        QVERIFY(Experiment(1).acceptsMetFor(losing(1)));
        QVERIFY(!Experiment(1).acceptsMetFor(losing(100)));
        QVERIFY(Experiment(1).acceptsMetFor(cluster::ScaleObject{.name = "web", .replicas = 5}));
        QVERIFY(!Experiment(1).acceptsMetFor(cluster::ScaleObject{.name = "web", .replicas = 90}));
    }
};

MAQUETA_TEST(ToldStoriesTest)
#include "told_stories_test.moc"
