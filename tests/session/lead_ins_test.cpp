// A story is played ten times a second, without being painted: the cause of each step travels over
// the picture from before it, and its result comes when it arrives.
#include "session/player_stage.h"
#include "test_program.h"
#include "views/canvas/canvas_scene.h"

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

private Q_SLOTS:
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
        const auto picture = player.moment()->frame.picture;
        const std::string leader =
            picture->machines[picture->processes[std::size_t(picture->etcdLeader)].machine]
                .spec.name;

        const std::vector<Seen> all = leadInsOf(player, cluster::PowerOff{leader}, 25);
        QVERIFY(carries(all, diagram::Cargo::Kind::Question) &&
                carries(all, diagram::Cargo::Kind::Vote));
        for (const Seen& seen : all)
            if (seen.frame.step->milestone == story::Milestone::Leader)
                QVERIFY(seen.frame.picture->etcdLeader < 0);
    }

    void aSnapshotIsThereOnlyWhenTheCopiesAre() {
        Player player = running();
        const std::vector<Seen> all = leadInsOf(player, cluster::SaveSnapshot{}, 10);
        QVERIFY(carries(all, diagram::Cargo::Kind::Record));
        for (const Seen& seen : all) QVERIFY(seen.frame.picture->snapshots.empty());
        QCOMPARE(player.moment()->frame.picture->snapshots.size(), 1U);
    }

    void scrubbingGivesTheCargoThatPlayingGave() {
        Player player = running();
        const std::vector<Seen> all = leadInsOf(player, scale(5), 25);
        QVERIFY(all.size() > 50);

        for (const Seen& played : all) {
            player.scrub(played.frame.movieMs);
            const Seen scrubbed = seenIn(player);
            QVERIFY(scrubbed.frame.picture->now == played.frame.picture->now);
            QVERIFY(scrubbed.cargo == played.cargo);
        }
    }
};

MAQUETA_TEST(LeadInsTest)
#include "lead_ins_test.moc"
