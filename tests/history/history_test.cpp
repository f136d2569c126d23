// What a history keeps stays within its budget, and costs no moment: every one is reached again as
// it was. A run that nobody wants any more ends soon.
#include "history/history.h"
#include "sim/rng.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;

class HistoryTest : public QObject {
    Q_OBJECT

    static history::History tenMinutes(std::size_t budget) {
        history::HistoryOptions options;
        options.checkpointEvery = sim::seconds(5);
        options.memoryBudget = budget;
        history::History history(cluster::makeTopology(3, 2), {}, 7, options);
        history.advance(sim::Time{} + sim::minutes(10));
        return history;
    }
    static std::string fingerprintAt(history::History& history, sim::Duration at) {
        history.seek(sim::Time{} + at);
        return history.world().fingerprint().text();
    }

private Q_SLOTS:
    void checkpointsThinOutWithinTheBudget() {
        history::History roomy = tenMinutes(std::size_t{1} << 30);
        history::History small = tenMinutes(std::size_t{16} << 20);
        QVERIFY(roomy.checkpoints() >= 120);
        QVERIFY(roomy.memoryUsed() > std::size_t{16} << 20);
        QVERIFY(small.memoryUsed() <= std::size_t{16} << 20);
        QVERIFY(small.checkpoints() > 10);
        QVERIFY(small.checkpoints() < roomy.checkpoints());
        sim::Rng rng(5);
        for (int i = 0; i < 20; ++i) {
            const auto at = sim::milliseconds(static_cast<std::int64_t>(rng.below(600'000)));
            QCOMPARE(fingerprintAt(small, at), fingerprintAt(roomy, at));
        }
    }

    // Large objects fill the Raft log, and every checkpoint holds the log of its moment.
    void whatTheLogHoldsCountsAgainstTheBudget() {
        const auto memoryAfter = [](std::size_t letters) {
            history::History history(cluster::makeTopology(1, 1), {}, 7);
            for (char letter = 'a'; letter <= 'j'; ++letter) {
                history.advance(history.now() + sim::seconds(20));
                const base::Json settings = {{"apiVersion", "v1"},
                                             {"kind", "ConfigMap"},
                                             {"metadata", {{"name", "settings"}}},
                                             {"data", {{"text", std::string(letters, letter)}}}};
                if (!history.act(cluster::ApplyObjects{.objects = {settings}, .title = "settings"}))
                    return std::size_t{0};
            }
            history.advance(history.now() + sim::seconds(40));
            return history.memoryUsed();
        };
        const std::size_t more = memoryAfter(100'000) - memoryAfter(1);
        QVERIFY2(more > 800'000 && more < 1'300'000, std::to_string(more).c_str());
    }

    void aSmallerBudgetForgetsAtOnceAndNothingButMemory() {
        history::History history = tenMinutes(std::size_t{1} << 30);
        const std::string before = fingerprintAt(history, sim::seconds(300));
        history.setMemoryBudget(std::size_t{8} << 20);
        QVERIFY(history.memoryUsed() <= std::size_t{8} << 20);
        QVERIFY(history.checkpoints() >= 2);
        QCOMPARE(fingerprintAt(history, sim::seconds(300)), before);
        // Not even the two that always stay fit: then there are no more than those.
        history.setMemoryBudget(1);
        QCOMPARE(history.checkpoints(), 2U);
        QVERIFY(history.beats().empty());
        QCOMPARE(fingerprintAt(history, sim::seconds(300)), before);
    }

    void aForgottenPastKeepsItsAnswersAndIsReplayedOnlyOnce() {
        history::History history(cluster::makeTopology(1, 1), {}, 7);
        history.advance(history.now() + sim::seconds(20));
        QVERIFY(history.act(cluster::Cordon{"worker-1"}).ok());
        const std::string then = fingerprintAt(history, sim::minutes(35));
        history.advance(sim::Time{} + sim::minutes(45));
        history.setMemoryBudget(1);
        QCOMPARE(history.beats().back().kind, cluster::BeatKind::RequestAnswered);
        history.seek(sim::Time{} + sim::minutes(40));
        QVERIFY(history.quickMoment(history.now()) > sim::Time{} + sim::minutes(20));
        QCOMPARE(fingerprintAt(history, sim::minutes(35)), then);
        QVERIFY(history.undo());
        QVERIFY(fingerprintAt(history, sim::minutes(35)) != then);
    }

    // Figures are those of the run, however it was looked at.
    void aSeriesIsThatOfTheRunWhereverItWasLookedAt() {
        history::History straight(cluster::makeTopology(3, 2), {}, 7, {});
        straight.advance(sim::Time{} + sim::seconds(200));
        history::History wandering(cluster::makeTopology(3, 2), {}, 7, {});
        wandering.advance(sim::Time{} + sim::milliseconds(61'300));
        wandering.seek(sim::Time{} + sim::milliseconds(17'450));
        while (wandering.now() < sim::Time{} + sim::seconds(40))
            wandering.advanceToBeat(sim::Time{} + sim::seconds(40));
        wandering.advanceToEvent(sim::Time{} + sim::seconds(90));
        wandering.advance(sim::Time{} + sim::seconds(200));
        QCOMPARE(wandering.series().samples().size(), std::size_t{200});
        QVERIFY(wandering.series().samples() == straight.series().samples());
        std::uint64_t messages = 0;
        for (const auto& sample : straight.series().samples())
            for (const std::uint32_t n : sample.messages) messages += n;
        QVERIFY(messages > 1000);
    }

    void anotherFutureHasAnotherSeriesAndTheOldOneComesBack() {
        history::History history(cluster::makeTopology(3, 2), {}, 7, {});
        history.advance(sim::Time{} + sim::seconds(60));
        QVERIFY(history.act(cluster::PowerOff{"worker-1"}).ok());
        history.advance(sim::Time{} + sim::seconds(120));
        const auto first = history.series().samples();
        history.seek(sim::Time{} + sim::milliseconds(40'700));
        QVERIFY(history.act(cluster::PowerOff{"control-plane-2"}).ok());
        history.advance(sim::Time{} + sim::seconds(120));
        QVERIFY(history.series().samples() != first);
        history.switchTo(0, sim::Time{} + sim::seconds(120));
        QVERIFY(history.series().samples() == first);
    }

    void aLongSeriesStaysSmallAndKeepsItsMessages() {
        history::History history(cluster::makeTopology(1, 1), {}, 7, {});
        history.advance(sim::Time{} + sim::minutes(41));
        const history::Series& series = history.series();
        QVERIFY(series.samples().size() <= history::Series::mostSamples);
        QCOMPARE(series.step(), sim::seconds(4));
        for (const auto& sample : series.samples()) QVERIFY(sample.at.ns % series.step().ns == 0);
        // A kubelet's heartbeat and a member's leader's are heard in every step.
        const auto heartbeats = static_cast<std::size_t>(cluster::TransitKind::Request);
        std::uint32_t least = UINT32_MAX;
        for (std::size_t i = 1; i < series.samples().size(); ++i)
            least = std::min(least, series.samples()[i].messages[heartbeats]);
        QVERIFY(least > 0);
    }

    void theSameRunKeepsTheSame() {
        const history::History one = tenMinutes(std::size_t{16} << 20);
        const history::History two = tenMinutes(std::size_t{16} << 20);
        QCOMPARE(one.memoryUsed(), two.memoryUsed());
        QCOMPARE(one.checkpoints(), two.checkpoints());
    }

    // Looked at one by one, the acts of a path are those of the whole list, whatever was undone and
    // wherever branches parted.
    void aPathIsTheSameOneByOne() {
        history::Journal journal;
        const auto at = [](int s) { return sim::Time{} + sim::seconds(s); };
        sim::Rng rng(11);
        for (int i = 0; i < 300; ++i) {
            const auto wish = rng.below(10);
            if (wish == 0)
                journal.undo();
            else if (wish == 1)
                journal.redo();
            else if (wish == 2)
                journal.switchTo(static_cast<std::uint32_t>(rng.below(journal.branches().size())));
            else
                journal.add(at(static_cast<int>(rng.below(30)) + i / 10), cluster::HealNetwork{});
            const std::vector<const history::Act*> path = journal.path();
            QCOMPARE(journal.pathLength(), path.size());
            for (std::size_t k = 0; k < path.size(); ++k) {
                QCOMPARE(journal.pathAct(k), path[k]);
                QVERIFY(k == 0 || path[k - 1]->at <= path[k]->at);
            }
            QCOMPARE(journal.pathAct(path.size()), nullptr);
        }
        QVERIFY(journal.branches().size() > 20);
    }

    void aRefusedActLeavesTheFutureAsItWas() {
        history::History history(cluster::makeTopology(3, 2), {}, 7, {});
        history.advance(sim::Time{} + sim::seconds(60));
        QVERIFY(history.act(cluster::PowerOff{"worker-1"}).ok());
        history.advance(sim::Time{} + sim::seconds(120));
        history.seek(sim::Time{} + sim::seconds(30));
        const std::size_t beats = history.beats().size();
        const std::size_t memory = history.memoryUsed();
        QVERIFY(!history.act(cluster::PowerOff{"worker-9"}).ok());
        QCOMPARE(history.beats().size(), beats);
        QCOMPARE(history.memoryUsed(), memory);
        QCOMPARE(history.end(), sim::Time{} + sim::seconds(120));
        QCOMPARE(history.journal().branches().size(), std::size_t{1});
        // One that is accepted begins another future, with its own beats only.
        QVERIFY(history.act(cluster::PowerOff{"worker-2"}).ok());
        QCOMPARE(history.journal().branches().size(), std::size_t{2});
        QCOMPARE(history.end(), sim::Time{} + sim::seconds(30));
        QCOMPARE(history.beats().back().at, sim::Time{} + sim::seconds(30));
        bool acted = false;
        for (const cluster::Beat& b : history.beats())
            acted = acted || (b.kind == cluster::BeatKind::Acted && *b.field("act") == "2");
        QVERIFY(acted);
    }

    // 64 events take less than a millisecond, on the largest cluster too.
    void aRunThatIsNotWantedAnyMoreEndsWithin64Events() {
        history::History history(cluster::makeTopology(3, 2), {}, 7);
        history.advance(sim::Time{} + sim::seconds(15));
        const std::uint64_t before = history.world().events();
        const std::atomic<bool> stop{true};
        history.advance(sim::Time{} + sim::minutes(60), &stop);
        QVERIFY(history.world().events() <= before + 64);
        QVERIFY(history.now() < sim::Time{} + sim::seconds(20));
        history.advance(sim::Time{} + sim::seconds(20));
        history::History straight(cluster::makeTopology(3, 2), {}, 7);
        straight.advance(sim::Time{} + sim::seconds(20));
        QCOMPARE(history.world().fingerprint().text(), straight.world().fingerprint().text());
    }
};

MAQUETA_TEST(HistoryTest)
#include "history_test.moc"
