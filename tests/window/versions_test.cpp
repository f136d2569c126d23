// A person chooses the version of the next cluster, and resizes a pod where it allows that.
#include "story/story.h"
#include "test_program.h"
#include "window/window_stage.h"

#include <QLineEdit>
#include <QMenu>

using namespace maqueta;
using tests::waitMs;

class VersionsTest : public QObject {
    Q_OBJECT
    tests::WindowStage stage_;

    static QAction* entryOf(const QMenu& menu, const QString& text) {
        for (QAction* entry : menu.actions())
            if (entry->text().startsWith(text)) return entry;
        return nullptr;
    }
    void newBlog() {
        stage_.trigger("newBlog");
        stage_.settle();
        stage_.session().pause();
        stage_.settle();
    }
    cluster::PodPicture somePod() const {
        return *std::ranges::find(stage_.picture().pods, std::string("StatefulSet"),
                                  &cluster::PodPicture::workloadKind);
    }
    void fillMenuOf(const cluster::PodPicture& pod, QMenu& menu) const {
        views::Part part = views::objectPart("Pod", pod.ns, pod.name);
        part.kind = views::Part::Kind::Pod;
        stage_.window().findChild<app::Acts*>()->fillMenu(menu, part, {});
    }

private Q_SLOTS:
    void init() { stage_.open(); }
    void cleanup() { stage_.close(); }

    void theNextClusterHasTheChosenVersion() {
        stage_.settle();
        QCOMPARE(stage_.picture().version.text(), api::newestVersion.text());
        const auto menus = stage_.window().findChildren<QMenu*>();
        const auto versions = std::ranges::find(menus, "Kubernetes version", &QMenu::title);
        QVERIFY(versions != menus.end());
        Q_EMIT(*versions)->aboutToShow();
        entryOf(**versions, "Kubernetes 1.32")->trigger();
        newBlog();
        QCOMPARE(stage_.picture().version.text(), "1.32");
        QMenu menu;
        fillMenuOf(somePod(), menu);
        QVERIFY(!entryOf(menu, "Resize (from Kubernetes 1.33 on)")->isEnabled());
    }

    void aPodIsResizedFromItsMenu() {
        newBlog();
        stage_.goTo(stage_.picture().now + sim::seconds(60));
        const cluster::PodPicture pod = somePod();
        const sim::Time asked = stage_.picture().now;
        QMenu menu;
        fillMenuOf(pod, menu);
        entryOf(menu, "Resize")->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(QApplication::activePopupWidget(), waitMs);
        QWidget* form = QApplication::activePopupWidget();
        auto* cpu = form->findChild<QLineEdit*>();
        QTest::keyClicks(cpu, "much");
        QTest::keyClick(form, Qt::Key_Return);
        QVERIFY(form->isVisible());
        cpu->setText("330m");
        QTest::keyClick(form, Qt::Key_Return);
        stage_.settle();
        stage_.goTo(stage_.picture().now + sim::seconds(10));
        QCOMPARE(stage_.picture().pod(pod.ns, pod.name)->cpuMilli, 330);

        stage_.trigger("undo");
        stage_.settle();
        stage_.goTo(stage_.picture().now + sim::seconds(10));
        QCOMPARE(stage_.picture().pod(pod.ns, pod.name)->cpuMilli, pod.cpuMilli);
        const auto story = stage_.now().story;
        QVERIFY(!story || story->action->at < asked);
    }
};

MAQUETA_TEST(VersionsTest)
#include "versions_test.moc"
