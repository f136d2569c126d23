// A story is played ten times a second, without being painted: the cause of each step travels over
// the picture from before it, and its result comes when it arrives.
#include "app/course/lesson_file.h"
#include "session/player_stage.h"
#include "test_program.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/transition.h"

using namespace maqueta;

class LeadInsTest : public tests::PlayerStage {
    Q_OBJECT

    struct Seen {
        views::Frame frame;
        std::vector<diagram::Point> cargo;
        QList<diagram::Cargo::Kind> kinds;
    };

    static Seen seenIn(Player& player) {
        Seen seen{player.moment()->frame, {}, {}};
        views::CanvasScene scene;
        scene.setFrame(seen.frame);
        for (const diagram::Cargo& cargo : scene.pose().leadIn.cargo) {
            seen.cargo.push_back(cargo.at);
            seen.kinds << cargo.kind;
        }
        return seen;
    }

    // Returns the frames of the lead-ins that follow the action within so many seconds of film.
    static std::vector<Seen> leadInsOf(Player& player, const cluster::Intervention& what,
                                       int seconds) {
        std::vector<Seen> all;
        if (!player.actions().act(what, player.displayed()).ok) return all;

        player.play();
        for (int tick = 0; tick < 10 * seconds; ++tick) {
            player.tick(100);
            if (player.moment()->frame.leadsIn()) all.push_back(seenIn(player));
        }
        player.pause();
        return all;
    }

    static bool carries(const std::vector<Seen>& all, diagram::Cargo::Kind kind) {
        return std::ranges::any_of(all,
                                   [&](const Seen& seen) { return seen.kinds.contains(kind); });
    }

    // Returns what is wrong with a frame of a lead-in, or nothing.
    static QString faultOf(const Seen& played, Player& player) {
        const views::Frame& frame = played.frame;
        const cluster::Beat& result = *frame.step->beat;
        const bool isEarlier =
            frame.picture->now < result.at || result.kind == cluster::BeatKind::SnapshotSaved;
        if (!isEarlier) return frame.caption.bold + " shows its result";

        player.scrub(frame.movieMs);
        const Seen scrubbed = seenIn(player);
        const bool isSame =
            scrubbed.frame.picture->now == frame.picture->now && scrubbed.cargo == played.cargo;
        return isSame ? QString() : frame.caption.bold + " differs after scrubbing";
    }

    static cluster::PowerOff leaderOff(Player& player) {
        const auto picture = player.moment()->frame.picture;
        return {picture->machines[picture->processes[std::size_t(picture->etcdLeader)].machine]
                    .spec.name};
    }

    // A part that was at rest must set off from where it stood. Returns the key of one that does
    // not.
    static QString jumpIn(const views::DrawnParts& shown, const views::DrawnParts& drawn,
                          QHash<QString, QRectF>& resting) {
        const QHash<QString, QRectF> before = std::exchange(resting, {});
        for (const views::DrawnPart& part : shown) {
            if (!part.part || part.change == views::Change::Cuts) continue;
            if (before.value(part.key, part.box) != part.box) return part.key;

            const views::DrawnPart* goal = base::findBy(drawn, &views::DrawnPart::key, part.key);
            if (goal && goal->box == part.box && goal->primitives == part.primitives)
                resting[part.key] = part.box;
        }
        return {};
    }

    // Returns the share of the frames, up to the next conclusion, in which a cargo moves or a
    // transition runs.
    static double movingShareOf(Player& player) {
        constexpr int tickMs = 100, leastTicks = 20, mostTicks = 1200;
        views::CanvasScene scene;
        views::Transition transition;
        std::vector<diagram::Point> before;
        QHash<QString, QRectF> resting;

        int moving = 0, ticks = 0;
        for (player.play(); ticks < mostTicks; ++ticks) {
            player.tick(tickMs);
            const Seen seen = seenIn(player);
            if (ticks >= leastTicks && !seen.frame.step &&
                seen.frame.caption.outcome != story::Outcome::Open)
                break;

            scene.setFrame(seen.frame);
            using enum views::Transition::Mode;
            const views::DrawnParts drawn = *scene.drawing(scene.sceneRect());
            const views::DrawnParts shown =
                transition.follow(drawn, ticks * tickMs, ticks == 0 ? Cuts : Moves);
            if (const QString key = jumpIn(shown, drawn, resting); !key.isEmpty())
                QTest::qFail(qPrintable(key + " jumps"), __FILE__, __LINE__);

            moving += std::exchange(before, seen.cargo) != seen.cargo || transition.isRunning();
        }
        qInfo("%d of %d frames move", moving, ticks);
        return double(moving) / ticks;
    }

private Q_SLOTS:
    void everyActionShowsItsCauseFirstAndScrubbingAgrees() {
        const std::vector<cluster::Intervention> actions{
            scale(5),
            scale(1),
            cluster::SetImage{.name = "web", .container = {}, .image = "nginx:1.28"},
            cluster::Drain{"worker-1"},
            powerCut(),
            cluster::PullCable{"worker-2"},
            cluster::PowerOff{"control-plane-1"},
            cluster::PowerOff{"control-plane-2"},
            cluster::PowerOff{"control-plane-3"},
            cluster::SaveSnapshot{},
            cluster::DeleteObject{.kind = "Deployment", .name = "web", .graceSeconds = {}}};
        for (const cluster::Intervention& action : actions) {
            Player player = running();
            for (const Seen& seen : leadInsOf(player, action, 45))
                QCOMPARE(faultOf(seen, player), "");
        }
    }

    void everyLessonShowsItsCausesFirst() {
        std::size_t withCargo = 0;
        for (const std::string& id : app::builtInLessonIds()) {
            const auto lesson = app::loadLesson(id);
            if (lesson->exercise) continue;

            const auto performance = lessons::perform(*lesson);
            Player player(lessons::documentOf(*lesson, *performance),
                          *lesson->stage.cluster.settings.configuration());
            player.lesson().start(*lesson, *performance);

            std::vector<Seen> all;
            for (int ticks = 0; !player.moment()->lesson.finished; ++ticks) {
                QVERIFY2(ticks < 10'000, id.c_str());
                if (!player.moment()->playing) player.play();
                player.tick(100);
                const auto moment = player.moment();
                if (!moment->frame.leadsIn()) continue;

                QVERIFY2(moment->lesson.answers.isEmpty(), "a cargo would give the answer away");
                all.push_back(seenIn(player));
            }
            withCargo += !all.empty();
            for (const Seen& seen : all) QCOMPARE(faultOf(seen, player), "");
        }
        qInfo("%zu lessons have lead-ins", withCargo);
        QVERIFY(withCargo > 0);
    }

    void twoOfFiveFramesOfAStoryMoveAndNoBoxJumps() {
        Player player = running();
        QVERIFY(movingShareOf(player) < 0.1);

        const std::vector<cluster::Intervention> actions{
            scale(4), leaderOff(player), cluster::SaveSnapshot{}, cluster::RestoreSnapshot{1}};
        for (const cluster::Intervention& action : actions) {
            QVERIFY(player.actions().act(action, player.displayed()).ok);
            QVERIFY(movingShareOf(player) >= 0.4);
        }
    }

    void aPodIsBoundAndStartedOnlyWhenItsCargoHasArrived() {
        Player player = running();
        const std::vector<Seen> all = leadInsOf(player, scale(4), 30);
        QVERIFY(carries(all, diagram::Cargo::Kind::Label) &&
                carries(all, diagram::Cargo::Kind::Pod));

        for (const auto& [frame, cargo, kinds] : all) {
            const story::Step& step = *frame.step;
            const cluster::PodPicture* pod = frame.picture->pod(step.pod.ns, step.pod.name);
            QVERIFY(frame.picture->now < step.beat->at);
            if (step.milestone == story::Milestone::Action)
                QCOMPARE(frame.picture->workloads.at(0).wanted, 3);
            if (step.milestone == story::Milestone::Created) QVERIFY(!pod);
            if (step.milestone == story::Milestone::Scheduled) QVERIFY(pod && pod->machine < 0);
            if (step.milestone == story::Milestone::Started)
                QVERIFY(pod && !pod->running && frame.heldPod == step.pod);
        }
    }

    void nobodyLeadsUntilTheVotesHaveArrived() {
        Player player = running();
        const std::vector<Seen> all = leadInsOf(player, leaderOff(player), 25);
        QVERIFY(carries(all, diagram::Cargo::Kind::Question) &&
                carries(all, diagram::Cargo::Kind::Vote));
        for (const Seen& seen : all)
            if (seen.frame.step->milestone == story::Milestone::Leader)
                QVERIFY(seen.frame.picture->etcdLeader < 0);
    }

    void withoutAMajorityAWriteIsSeenWaitingAtEtcd() {
        Player player = running();
        for (const char* machine : {"control-plane-1", "control-plane-2"})
            QVERIFY(player.actions().act(cluster::PowerOff{machine}, player.displayed()).ok);
        player.play();
        while (player.moment()->frame.picture->etcdLeader >= 0) player.tick(100);
        QVERIFY(player.actions().act(scale(5), player.displayed()).ok);

        std::vector<diagram::Point> places;
        for (int tick = 0; tick < 150; ++tick) {
            player.tick(100);
            if (const Seen seen = seenIn(player);
                seen.kinds.contains(diagram::Cargo::Kind::WaitingWrite))
                places.push_back(seen.cargo.front());
        }
        QVERIFY2(std::ranges::count(places, places.at(places.size() - 1)) >= 8,
                 qPrintable(QString::number(places.size())));
        QVERIFY(places.front() != places.back());
        QCOMPARE(player.moment()->frame.picture->workloads.at(0).wanted, 3);
    }

    void aSnapshotIsThereOnlyWhenTheCopiesAre() {
        Player player = running();
        const std::vector<Seen> all = leadInsOf(player, cluster::SaveSnapshot{}, 10);
        QVERIFY(carries(all, diagram::Cargo::Kind::Record));
        for (const Seen& seen : all) QVERIFY(seen.frame.picture->snapshots.empty());
        QCOMPARE(player.moment()->frame.picture->snapshots.size(), 1U);
    }
};

MAQUETA_TEST(LeadInsTest)
#include "base/strings.h"
#include "lead_ins_test.moc"
