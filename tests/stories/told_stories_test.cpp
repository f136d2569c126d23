// What holds for the story of any action, tried with random actions on random clusters.
#include "picture/pod_table.h"
#include "stories/story.h"
#include "story/conclusion.h"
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
using story::Place;
namespace field = cluster::field;

class Listener final : public cluster::Observer {
public:
    void onBeat(const Beat& beat) override {
        beats[beat.seq] = beat;
        if (teller.see(beat) == story::Teller::News::Step) told.push_back(teller.story());
    }
    bool wantsTransits() const override { return true; }
    void onTransit(const cluster::Transit& transit) override {
        sent[{transit.from.process().value, transit.to.process().value}] = transit.sent;
    }

    story::Teller teller;
    std::vector<std::shared_ptr<const story::Story>> told; // After each step.
    std::map<cluster::RecordSeq, Beat> beats;
    std::map<std::pair<std::uint32_t, std::uint32_t>, sim::Time> sent;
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
        act(cluster::SaveSnapshot{});
        run(sim::seconds(1));
    }

    // Some actions overlap. The others are followed until all timers have run out.
    void tryOne() {
        const cluster::Intervention what = randomAct();
        if (!act(what)) return;
        const cluster::RecordSeq action = listener_.teller.story()->action->seq;
        const bool overlaps = chance_.bounded(3) == 0;
        run(overlaps ? sim::milliseconds(chance_.bounded(1, 20'000)) : sim::minutes(8));
        if (!overlaps && listener_.teller.story()->action->seq == action) judge(what);
    }
    int steps = 0, hops = 0, met = 0, missed = 0;

private:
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
        switch (chance_.bounded(12)) {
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
        case 9: return cluster::RestoreSnapshot{.snapshot = 1};
        default: return cluster::PowerOff{oneOf(machines)};
        }
    }

    bool act(const cluster::Intervention& what) {
        const bool done = world_.apply(what, ++acts_, listener_).ok();
        if (done) qInfo() << world_.now().seconds() << cluster::describe(what).c_str();
        return done;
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
        QVERIFY(descends(step.beat->seq, story.action->seq));
        QVERIFY(std::ranges::is_sorted(story.steps, {},
                                       [](const auto& each) { return each->beat->at; }));
        // Running on has only appended this step.
        auto& before = earlier_[story.action->seq];
        QVERIFY(std::equal(before.begin(), before.end(), story.steps.begin()));
        before = story.steps;
        if (!step.pod.empty() && step.milestone != story::Milestone::Blocked) {
            QVERIFY(step.pod == story.followed || step.pod == story.lost);
            if (story.goal != story::Goal::Restore)
                QVERIFY(step.pod.name.starts_with(story.workload.name));
        }
        static const QRegularExpression gap("  |[{}]| \\.|-[a-z0-9]{8,10}-[a-z0-9]{5}\\b|[0-9] ms");
        QVERIFY(!gap.match(said.c_str()).hasMatch());
        QVERIFY(
            !story::saidOf(step.says, [](const char* pattern) { return pattern; }).actor.empty());
    }

    static const cluster::ProcessPicture* processAt(const Place& place, const Picture& now) {
        if (place.kind != Place::Kind::Process) return nullptr;
        if (place.machine.empty())
            return base::findBy(now.processes, &cluster::ProcessPicture::kind, place.process);
        return now.processOn(now.machine(place.machine), place.process);
    }

    void checkPicture(const story::Story& story, const Picture& now) {
        const story::Step& step = *story.steps.back();
        const Beat& beat = *step.beat;
        if (step.actor.kind == Place::Kind::Process) QVERIFY(processAt(step.actor, now));
        for (const story::Way& way : step.ways)
            for (std::size_t i = 1; i < way.size(); ++i) {
                const auto *from = processAt(way[i - 1], now), *to = processAt(way[i], now);
                if (!from || !to || step.missing) continue;
                ++hops;
                // Each terminal is a process of its own.
                if (from->kind == cluster::ProcessKind::Client) continue;
                QVERIFY(listener_.sent[std::pair(from->id.value, to->id.value)] >=
                        story.action->at);
            }
        const cluster::PodPicture* pod = now.pod(step.pod.ns, step.pod.name);
        if (beat.kind == BeatKind::PodScheduled || beat.kind == BeatKind::ContainerStarted) {
            QVERIFY(pod);
            QCOMPARE(now.machineAt(pod->machine)->spec.name, beat.get(field::node));
        }
        if (beat.kind == BeatKind::ReplicasChanged)
            QCOMPARE(now.workload({"Deployment", "default", beat.get(field::name)})->wanted,
                     *beat.get(field::to));
        if (beat.kind == BeatKind::LeaderElected) QVERIFY(processAt(step.actor, now)->leads);
        if (beat.kind == BeatKind::NodeNotReady)
            QVERIFY(!now.machine(beat.get(field::name))->ready);
    }

    // Whether a new Deployment gets its pod, or at least the Scheduler's refusal, on a copy.
    bool controlPlaneWorks() const {
        cluster::World copy = world_;
        Listener heard;
        static_cast<void>(copy.apply(
            cluster::ApplyObjects{{tests::Story::deployment("probe", 1, "1m", "1Mi")}, "probe"},
            acts_ + 1, heard));
        copy.runUntil(copy.now() + sim::seconds(5), heard);
        return std::ranges::any_of(heard.beats, [](const auto& each) {
            return each.second.kind == BeatKind::PodScheduled ||
                   each.second.kind == BeatKind::PodUnschedulable;
        });
    }

    void judge(const cluster::Intervention& what) {
        const Picture now = cluster::pictureOf(world_);
        const auto story = listener_.teller.story();
        const story::Conclusion end = story::conclusionOf(*story, now);
        qInfo() << "   =>" << int(end.outcome) << end.says.text().c_str() << end.why.text().c_str();
        QVERIFY(end.outcome != story::Outcome::Open && !end.says.empty());
        const bool isMet = end.outcome == story::Outcome::Met;
        ++(isMet ? met : missed);
        const auto runsAsWanted = [&](const cluster::WorkloadPicture& workload) {
            return std::ranges::count_if(now.pods, [&](const cluster::PodPicture& pod) {
                       return pod.workload == workload.name && pod.running &&
                              pod.look == cluster::PodLook::Ready;
                   }) == workload.wanted;
        };
        if (const auto* scale = std::get_if<cluster::ScaleObject>(&what)) {
            const auto* workload = now.workload({"Deployment", "default", scale->name});
            QCOMPARE(isMet, story->answer->get(field::ok) && runsAsWanted(*workload));
        } else if (story->goal == story::Goal::Fault || story->goal == story::Goal::Restore) {
            // Pods may be missing for an older reason, which is not this action's failure.
            const bool works = controlPlaneWorks() &&
                               (story->goal != story::Goal::Restore ||
                                std::ranges::none_of(now.pods, &cluster::PodPicture::onlyRunning));
            if (!works || std::ranges::all_of(now.workloads, runsAsWanted)) QCOMPARE(isMet, works);
        }
    }

    QRandomGenerator chance_;
    cluster::World world_;
    Listener listener_;
    std::uint64_t acts_ = 0;
    std::map<cluster::RecordSeq, std::vector<std::shared_ptr<const story::Step>>> earlier_;
};

} // namespace told_stories

class ToldStoriesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    // MAQUETA_STORY_SEEDS tries more of them.
    void everyActionGetsOneTrueStory() {
        const auto seeds =
            quint32(std::max(12, qEnvironmentVariableIntValue("MAQUETA_STORY_SEEDS")));
        int steps = 0, hops = 0, met = 0, missed = 0;
        for (quint32 seed = 1; seed <= seeds; ++seed) {
            qInfo() << "seed" << seed;
            told_stories::Experiment experiment(seed);
            for (int i = 0; i < 8; ++i) experiment.tryOne();
            steps += experiment.steps, hops += experiment.hops;
            met += experiment.met, missed += experiment.missed;
        }
        QVERIFY(steps > 200 && hops > 200 && met > 15 && missed > 5);
    }
};

MAQUETA_TEST(ToldStoriesTest)
#include "told_stories_test.moc"
