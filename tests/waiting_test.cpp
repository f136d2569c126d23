// A wait goes on while something progresses, and ends when nothing does.
#include "waiting.h"

using maqueta::tests::waitWhileProgressing;

class WaitingTest : public QObject {
    Q_OBJECT

    static constexpr int patienceMs = 1;

private Q_SLOTS:
    void slowWorkOutlastsThePatience() {
        int steps = 0;
        QVERIFY(
            waitWhileProgressing([&] { return steps > 5; }, [&] { return ++steps; }, patienceMs));
    }

    void workThatStopsIsGivenUp() {
        int steps = 0;
        const auto stopsAtThree = [&] { return steps = std::min(steps + 1, 3); };
        QVERIFY(!waitWhileProgressing([&] { return steps > 5; }, stopsAtThree, patienceMs));
        QCOMPARE(steps, 3);
    }
};

MAQUETA_TEST(WaitingTest)
#include "waiting_test.moc"
