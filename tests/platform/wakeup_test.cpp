// One thread sleeps until another has work for it, and no call for work is lost.
#include "app/platform/wakeup.h"
#include "test_program.h"

#include <QTest>

#include <thread>

using namespace maqueta;

class WakeupTest : public QObject {
    Q_OBJECT

    static constexpr std::chrono::hours forEver{1};

private Q_SLOTS:
    void severalCallsEndOneWait() {
        platform::Wakeup wakeup;
        for (int i = 0; i < 100'000; ++i) wakeup.wake();
        QVERIFY(wakeup.woken());
        wakeup.wait(forEver);
        QVERIFY(!wakeup.woken());
        const auto before = std::chrono::steady_clock::now();
        wakeup.wait(std::chrono::milliseconds(5));
        QVERIFY(std::chrono::steady_clock::now() - before >= std::chrono::milliseconds(5));
        wakeup.wait(std::chrono::milliseconds(-5));
    }

    void twoThreadsTakeTurns() {
        constexpr int turns = 200;
        platform::Wakeup here, there;
        std::atomic<int> answered = 0;
        const std::jthread other([&] {
            for (int i = 0; i < turns; ++i) {
                there.wait(forEver);
                ++answered;
                here.wake();
            }
        });
        int inStep = 0;
        for (int i = 1; i <= turns; ++i) {
            there.wake();
            here.wait(forEver);
            inStep += answered == i;
        }
        QCOMPARE(inStep, turns);
    }
};

MAQUETA_TEST(WakeupTest)
#include "wakeup_test.moc"
