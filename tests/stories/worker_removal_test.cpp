// A worker is drained, taken away and deleted in one action, or the story says why it stays.
#include "stories/demonstration.h"
#include "test_program.h"

using namespace maqueta;

class WorkerRemovalStory : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aWorkerIsDrainedTakenAwayAndDeleted_data() {
        QTest::addColumn<bool>("isOff");
        QTest::newRow("it runs") << false;
        QTest::newRow("it has lost power, and confirms nothing") << true;
    }
    void aWorkerIsDrainedTakenAwayAndDeleted() {
        QFETCH(bool, isOff);
        conclusions::Demonstration told(1, 2);
        told.apply(tests::Story::deployment("web", 4, "100m", "64Mi"));
        if (isOff) told.after(cluster::PowerOff{"worker-2"}, 5);

        QCOMPARE(told.after(cluster::RemoveWorker{"worker-2"}, 150),
                 "worker-2 is removed, with its Node. 2 pods were evicted first. 2 new pods run "
                 "elsewhere.");
        QVERIFY(!told.picture().machine("worker-2"));
        QCOMPARE(told.picture().workloads.at(0).available, 4);
    }

    void aBlockedDrainKeepsTheWorker_data() {
        QTest::addColumn<bool>("uncordons");
        QTest::newRow("until the budget goes") << false;
        QTest::newRow("for good, once it is uncordoned") << true;
    }
    void aBlockedDrainKeepsTheWorker() {
        QFETCH(bool, uncordons);
        conclusions::Demonstration told(1, 2);
        told.apply(tests::Story::deployment("web", 2, "100m", "64Mi"));
        told.apply(base::Json::parse(R"({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
            "metadata": {"name": "web"},
            "spec": {"minAvailable": 2, "selector": {"matchLabels": {"app": "web"}}}})"));

        QVERIFY(told.after(cluster::RemoveWorker{"worker-2"}, 120)
                    .startsWith("worker-2 is not removed yet. 1 pod stays on worker-2. The "
                                "PodDisruptionBudget web allows no loss."));
        if (uncordons) told.after(cluster::Cordon{"worker-2", false}, 5);
        told.after(cluster::DeleteObject{"pdb", "default", "web", {}}, 60);
        QCOMPARE(told.picture().machine("worker-2") != nullptr, uncordons);
    }

    // The Scheduler's last message still counts the drained node.
    void aRemovedWorkerIsNotSaidToBeCordoned() {
        conclusions::Demonstration told(1, 1);
        told.apply(tests::Story::deployment("web", 2, "100m", "64Mi"));
        QCOMPARE(told.after(cluster::RemoveWorker{"worker-1"}, 60),
                 "worker-1 is removed. web runs 0 of 2 pods. The obstacle: there is no worker. Add "
                 "a worker.");
    }

    void aPodWithoutAnOwnerStopsARemoval() {
        conclusions::Demonstration told(1, 1);
        told.apply(base::Json::parse(R"({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "alone"},
            "spec": {"containers": [{"name": "c", "image": "nginx:1.27"}]}})"));
        QCOMPARE(told.after(cluster::RemoveWorker{"worker-1"}, 60),
                 "worker-1 is not removed. A drain evicts no pod that nothing would replace. "
                 "Delete default/alone first, or uncordon the node.");
        QVERIFY(told.picture().machine("worker-1")->exists);
    }

    void aWorkerThatIsTakenAwayLeavesItsNode() {
        for (const int seconds : {20, 120, 500}) {
            conclusions::Demonstration told(1, 2);
            told.apply(tests::Story::deployment("web", 4, "100m", "64Mi"));
            QVERIFY(told.after(cluster::RemoveMachine{"worker-2"}, seconds)
                        .endsWith("Its Node record stays until you delete it."));
        }
    }

    void aDrainCountsOnlyThePodsThatAreDrawn() {
        conclusions::Demonstration told(3, 2);
        const cluster::Picture before = told.picture();
        const auto host = std::ranges::find(before.machines, 2, &cluster::MachinePicture::dnsPods);
        QVERIFY(told.after(cluster::Drain{host->spec.name}, 60)
                    .contains(" is drained. Only CoreDNS had to leave."));
        QCOMPARE(told.steps(), std::size_t{1});
    }
};

MAQUETA_TEST(WorkerRemovalStory)
#include "worker_removal_test.moc"
