// The pictures of the page about experiments.
#include "app/playback/branches.h"
#include "window/pictures/manual_pictures.h"

using namespace maqueta;
using tests::waitMs;

class ExperimentPicturesTest : public tests::ManualPictures {
    Q_OBJECT

    void shootForm(const QString& name, std::string_view action) {
        QVERIFY(stage_.withBox([&] { stage_.trigger(action); },
                               [&](QWidget* form) {
                                   shoot(name);
                                   form->close();
                               }));
    }

private Q_SLOTS:
    void initTestCase() { prepareAll(); }
    void cleanup() { finishOne(); }

    void aDeploymentIsDragged() {
        openNew("newBlog");
        QWidget* surface = stage_.canvas()->viewport();
        const std::unique_ptr<QMimeData> mime(views::dragOf("deployment"));
        QDragEnterEvent enter({2, 2}, Qt::CopyAction, mime.get(), Qt::LeftButton, {});
        QApplication::sendEvent(surface, &enter);
        stage_.settle();

        QDragMoveEvent move(surface->rect().center(), Qt::CopyAction, mime.get(), Qt::LeftButton,
                            {});
        QApplication::sendEvent(surface, &move);
        shoot("drag");

        QDragLeaveEvent leave;
        QApplication::sendEvent(surface, &leave);
    }

    void anElection() {
        openShop({.theme = app::ThemeChoice::Dark});
        stage_.act(cluster::PowerOff{etcdLeader()});
        stage_.wait(30);
        goToStep(story::Milestone::Election);
        shoot("election");
    }

    void aWriteFindsNoMajority() {
        openNew("newTwoStacked");
        stage_.show(Qt::Key_5);

        // After this request, the load balancer sends the next to the machine that stays on.
        stage_.act(cluster::ScaleObject{.name = "mail", .replicas = 3});
        stage_.wait(20);
        stage_.act(cluster::PowerOff{etcdLeader() == "control-plane-1" ? "control-plane-2"
                                                                       : "control-plane-1"});
        stage_.act(cluster::ScaleObject{.name = "web", .replicas = 5});
        stage_.goTo(stage_.picture().now + sim::milliseconds(500));
        shoot("two-control-planes");
    }

    void twoFaults() {
        openNew("newBlog");
        stage_.act(cluster::InjectFault{
            {.kind = cluster::FaultKind::SlowDisk, .machine = "control-plane-1"}});
        stage_.wait(10);
        stage_.act(cluster::PullCable{"worker-2"});
        stage_.wait(70);
        shoot("faults");
    }

    void aRestoreAndARescue() {
        openShop();
        stage_.act(cluster::SaveSnapshot{});
        stage_.wait(5);
        stage_.act(cluster::DeleteObject{.kind = "Deployment", .name = "cart", .graceSeconds = {}});
        stage_.wait(60);
        shootForm("restore", "restore");

        for (const char* lost : {"control-plane-2", "control-plane-3"})
            stage_.act(cluster::PowerOff{lost});
        stage_.wait(60);
        shootForm("rescue", "restore");
    }

    void twoOutcomes() {
        openShop({.isLive = true});
        const sim::Time before = stage_.picture().now;
        stage_.wait(2);
        stage_.act(cluster::PowerOff{"worker-3"});
        stage_.wait(90);

        stage_.goTo(before);
        stage_.act(cluster::Drain{"worker-3"});
        stage_.wait(80);
        stage_.session().change(&app::Branches::compareWith, 0);
        shoot("compare");
    }

    void aRequestAndVisitors() {
        openShop();
        stage_.show(Qt::Key_3);
        stage_.act(cluster::SendRequest{.pod = {}, .workload = "web", .to = "http://api:8080"});
        stage_.goTo(stage_.picture().now + sim::milliseconds(1));
        shoot("traffic");

        stage_.wait(5);
        stage_.act(cluster::SetVisitors{.to = "service/default/web", .perSecond = 40});
        stage_.wait(30);
        stage_.act(cluster::PowerOff{"worker-2"});
        stage_.wait(25);
        shoot("visitors");
    }

    void aPodIsPlacedByLoad() {
        openNew("newBlog");
        stage_.act(
            cluster::SetUsage{.ns = "default", .pod = "posts-0", .container = {}, .cpuMilli = 900});
        stage_.wait(60);
        base::Json packed = tests::Story::deployment("packed", 1, "100m", "64Mi");
        packed["spec"]["template"]["spec"]["schedulerName"] = "target-load-packing";
        stage_.act(cluster::ApplyObjects{{packed}, "packed"});
        stage_.wait(30);

        stage_.canvas()->select({podOf("packed-")});
        auto* inspector = stage_.window().findChild<views::Inspector*>();
        inspector->show();
        stage_.settle();
        inspector->findChild<QTabWidget*>()->setCurrentIndex(1);
        shoot("target-load");
    }
};

MAQUETA_PICTURES_TEST(ExperimentPicturesTest)
#include "experiment_pictures_test.moc"
