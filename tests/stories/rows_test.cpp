// A row of What happened keeps its result, whatever is done later.
#include "stories/demonstration.h"
#include "test_program.h"

using namespace maqueta;
using cluster::PowerOff;
using cluster::PowerOn;
using cluster::ScaleObject;

class RowsTest : public QObject {
    Q_OBJECT

    static conclusions::Demonstration withWeb() {
        conclusions::Demonstration told(3, 2);
        told.apply(tests::Story::deployment("web", 2, "100m", "64Mi"));
        return told;
    }

private Q_SLOTS:
    void theActionThatStoppedEtcdRecallsTheOutage() {
        auto told = withWeb();
        told.after(PowerOff{"control-plane-1"}, 60);
        const QString survived = told.rows().last();

        told.after(PowerOff{"control-plane-3"}, 120);
        QCOMPARE(told.rows().mid(1), QStringList({survived, "Nothing can change"}));

        told.after(PowerOn{"control-plane-1"}, 90);
        QCOMPARE(told.rows().mid(1, 2), QStringList({survived, "etcd stopped for 2 min"}));
    }

    void aRefusedRequestStaysRefusedWhenItIsRepeated() {
        auto told = withWeb();
        told.after(PowerOff{"control-plane-1"}, 10);
        told.after(PowerOff{"control-plane-3"}, 30);
        told.after(ScaleObject{.name = "web", .replicas = 5}, 100);
        told.after(PowerOn{"control-plane-1"}, 100);
        told.after(ScaleObject{.name = "web", .replicas = 5}, 60);

        QCOMPARE(told.rows().at(3), "The request has failed");
        QCOMPARE(told.outcomeAfter({}), story::Outcome::Met);
    }

    void aLaterOutageIsNotBlamedOnAnEarlierCrash() {
        auto told = withWeb();
        told.after(cluster::CrashProcess{"worker-1", cluster::ProcessKind::Kubelet}, 120);
        const QStringList before = told.rows();

        told.after(PowerOff{"control-plane-1"}, 60);
        told.after(PowerOff{"control-plane-3"}, 60);
        QCOMPARE(told.rows().first(2), before);
    }

    void whatWasMetStaysAfterAnUpdateAndARestore() {
        auto told = withWeb();
        told.after(ScaleObject{.name = "web", .replicas = 3}, 30);
        const QStringList met = told.rows();

        told.after(cluster::SaveSnapshot{}, 10);
        told.after(cluster::SetImage{.name = "web", .container = {}, .image = "nginx:1.28"}, 90);
        told.after(cluster::RestoreSnapshot{1}, 120);
        QCOMPARE(told.rows().first(2), met);
    }

    void aRepairIsNotBlamedForALaterOutage() {
        auto told = withWeb();
        told.after(PowerOff{"control-plane-1"}, 30);
        told.after(PowerOff{"control-plane-2"}, 60);
        told.after(PowerOn{"control-plane-1"}, 1);
        told.after(PowerOff{"control-plane-3"}, 90);

        QCOMPARE(told.rows().at(3), "Held up by another fault");
    }

    void aSurplusPodDoesNotCountAsAReplacement() {
        conclusions::Demonstration told(1, 2);
        base::Json db = tests::Story::deployment("db", 2, "100m", "64Mi");
        db["kind"] = "StatefulSet";
        told.apply(db);
        const cluster::Picture before = told.picture();
        told.after(PowerOff{before.machineAt(before.pod("default", "db-0")->machine)->spec.name},
                   480);
        told.after(ScaleObject{"StatefulSet", "default", "db", 1}, 60);

        QCOMPARE(told.rows().at(1), "Stuck at db-0");
    }

    void aFaultThatIsRepairedEarlySaysHowLongItLasted() {
        auto told = withWeb();
        told.after(cluster::PullCable{"worker-1"}, 120);
        told.after(cluster::PlugCable{"worker-1"}, 60);
        QCOMPARE(told.rows().at(1), "Repaired after 2 min");
    }
};

MAQUETA_TEST(RowsTest)
#include "rows_test.moc"
