// A kind of story is told step by step once, and plays quickly afterwards.
#include "app/playback/player.h"
#include "app/session/ready_made_clusters.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;

class ExplainOnceTest : public QObject {
    Q_OBJECT

    std::unique_ptr<app::Player> player_;

    // Returns how long steps are shown until the conclusion stands, in seconds of the wall's clock.
    double watch() {
        constexpr int tickMs = 40;
        double told = 0;
        for (int ms = 0; ms < 90'000; ms += tickMs) {
            player_->tick(tickMs);
            const auto moment = player_->moment();
            if (moment->frame.step) told = ms / 1000.0;
            if (told > 0 && !moment->frame.step &&
                moment->conclusion.outcome != story::Outcome::Open)
                break;
        }
        return told;
    }
    double secondsOf(cluster::Intervention what) {
        player_->actions().act(std::move(what), player_->displayed());
        return watch();
    }
    double secondsOfScaling(int replicas) {
        return secondsOf(cluster::ScaleObject{"Deployment", "default", "web", replicas});
    }

private Q_SLOTS:
    void init() {
        player_ = app::playerOf(app::readyMadeClusters().front(), api::newestVersion);
        player_->setExplainsAll(false);
        player_->play();
    }

    void theSecondStoryOfAKindTakesThreeSeconds() {
        const double first = secondsOfScaling(5), second = secondsOfScaling(6);
        QVERIFY2(first > 10 && second <= 3,
                 qPrintable(QString("%1 s, then %2 s").arg(first).arg(second)));
        QVERIFY(player_->moment()->hurried);

        const sim::Time now = player_->history().now();
        player_->explain(player_->moment()->story->action->seq);
        QVERIFY(watch() > 10);
        player_->tick(3000);
        QVERIFY(player_->history().now() >= now);
    }

    void aLostLeaderIsAnotherKindThanALostWorker() {
        secondsOf(cluster::PowerOff{"worker-2"});
        const auto picture = player_->moment()->frame.picture;
        const std::string leader =
            picture->machines[picture->processes[std::size_t(picture->etcdLeader)].machine]
                .spec.name;
        QVERIFY(secondsOf(cluster::PowerOff{leader}) > 10);
    }

    void theSwitchAndFirstStepsTellAgain() {
        secondsOfScaling(5);
        player_->explainNextAction();
        QVERIFY(secondsOfScaling(6) > 10);

        player_->setExplainsAll(true);
        QVERIFY(secondsOfScaling(7) > 10);
    }
};

MAQUETA_TEST(ExplainOnceTest)
#include "explain_once_test.moc"
