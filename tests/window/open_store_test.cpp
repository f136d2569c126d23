// A person opens etcd, looks for a key and reads its value.
#include "picture/store/store_picture.h"
#include "test_program.h"
#include "views/canvas/canvas_scene.h"
#include "window/window_stage.h"

#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

using namespace maqueta;

class OpenStoreTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;

    const diagram::Layout& layout() const {
        return static_cast<views::CanvasScene*>(stage_.canvas()->scene())->layout();
    }
    QString value() const {
        return stage_.canvas()
            ->findChild<QWidget*>("storeValue")
            ->findChild<QPlainTextEdit*>()
            ->toPlainText();
    }

    void click(const diagram::Box& box) {
        const QPoint at = stage_.canvas()->mapFromScene(views::toQt(box.centre()));
        QTest::mouseClick(stage_.window().windowHandle(), Qt::LeftButton, {},
                          stage_.canvas()->viewport()->mapTo(&stage_.window(), at));
        stage_.settle();
    }

private Q_SLOTS:
    void initTestCase() { stage_.open(); }
    void cleanupTestCase() { stage_.close(); }

    void aClickOnTheBandOpensIt() {
        QVERIFY(!stage_.picture().store);
        click(layout().as<diagram::ControlPlaneLayout>()->records.title);
        QVERIFY(layout().as<diagram::StoreLayout>());
    }

    void aSecretStaysHiddenUntilAskedFor() {
        const sim::Time before = stage_.picture().now;
        stage_.session().act(cluster::ApplyObjects{.objects = {{{"apiVersion", "v1"},
                                                                {"kind", "Secret"},
                                                                {"metadata", {{"name", "vault"}}},
                                                                {"data", {{"pin", "NDcxMQ=="}}}}},
                                                   .title = "vault"});
        stage_.settle();
        stage_.goTo(before + sim::seconds(2));

        stage_.key(Qt::Key_Slash);
        QTest::keyClicks(stage_.window().focusWidget(), "VAULT secrets");
        stage_.settle();
        QCOMPARE(stage_.picture().store->keys.matching, 1U);
        QVERIFY2(!stage_.now().playing, "The space belongs to the filter");

        click(layout().as<diagram::StoreLayout>()->handles.back().box);
        QVERIFY(value().contains("pin") && !value().contains("NDcxMQ"));
        QTest::mouseClick(stage_.canvas()->findChild<QPushButton*>("revealSecret"), Qt::LeftButton);
        stage_.settle();
        QVERIFY(value().contains("NDcxMQ"));

        stage_.goTo(before - sim::seconds(1));
        QCOMPARE(stage_.picture().store->keys.matching, 0U);
        QVERIFY(value().isEmpty());
    }

    void closedItIsNotMade() {
        click(layout().as<diagram::StoreLayout>()->handles.front().box);
        QVERIFY(layout().as<diagram::ControlPlaneLayout>());
        QVERIFY(!stage_.picture().store);
    }

    void aClassBuildsAClusterFromOneControlPlane() {
        stage_.session().openMachines(cluster::makeTopology(1, 0));
        stage_.session().pause();
        stage_.key(Qt::Key_5);
        for (const cluster::Role role :
             {cluster::Role::Worker, cluster::Role::ControlPlane, cluster::Role::ControlPlane}) {
            stage_.settle();
            stage_.session().act(cluster::AddMachine{stage_.picture().another(role)});
            stage_.session().pause();
            stage_.settle();
            stage_.goTo(stage_.picture().now + sim::seconds(30));
        }

        QCOMPARE(stage_.picture().etcdMembers, 3U);
        QCOMPARE(layout().workers.size(), 4U);
    }
};

MAQUETA_TEST(OpenStoreTest)
#include "open_store_test.moc"
