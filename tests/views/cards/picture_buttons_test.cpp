// The buttons on the picture: where they stand, what they ask for, and where they are absent.
#include "test_program.h"
#include "tests/views/canvas_stage.h"
#include "views/canvas/controls/picture_buttons.h"
#include "views/style/drawing.h"

#include <QAbstractButton>
#include <QAccessible>
#include <QSignalSpy>

using namespace maqueta;

class PictureButtonsTest : public QObject {
    Q_OBJECT

    void open(const views::Frame& frame) {
        canvas_ = std::make_unique<views::CanvasView>();
        buttons_ = new views::PictureButtons(*canvas_);
        canvas_->resize(1166, 626);
        canvas_->setFrame(frame);
        canvas_->show();
        QVERIFY(QTest::qWaitForWindowActive(canvas_.get(), tests::waitMs));
    }
    QAbstractButton* button(const QString& name) const {
        for (QAbstractButton* one : canvas_->findChildren<QAbstractButton*>())
            if (one->isVisible() && one->accessibleName() == name) return one;
        return nullptr;
    }
    void click(const QString& name) {
        QVERIFY2(button(name), qPrintable(name));
        QTest::mouseClick(canvas_->windowHandle(), Qt::LeftButton, {},
                          button(name)->mapTo(canvas_.get(), button(name)->rect().center()));
    }
    QStringList words() const {
        std::vector<views::Written> written;
        canvas_->recordWords(&written);
        canvas_->viewport()->grab();
        canvas_->recordWords(nullptr);
        QStringList all;
        for (const views::Written& word : written) all << word.shown;
        return all;
    }

    tests::Stage stage_;
    std::unique_ptr<views::CanvasView> canvas_;
    views::PictureButtons* buttons_ = nullptr;

private Q_SLOTS:
    void initTestCase() {
        stage_.bootWithShop();
        for (int i = 0; i < 4; ++i) {
            stage_.act(cluster::SaveSnapshot{});
            stage_.run(sim::seconds(2));
        }
    }
    void init() { open(stage_.here()); }
    void cleanup() { canvas_.reset(); }

    void eachButtonAsksForItsAction() {
        QSignalSpy adds(buttons_, &views::PictureButtons::addWorkerWanted);
        QSignalSpy takes(buttons_, &views::PictureButtons::snapshotWanted);
        QSignalSpy restores(buttons_, &views::PictureButtons::restoreWanted);
        click("Add a worker");
        click("Take a snapshot");
        click("Restore snapshot 4…");
        QCOMPARE(adds.size(), 1);
        QCOMPARE(takes.size(), 1);
        QCOMPARE(restores.size(), 1);
        QCOMPARE(restores[0][0].toUInt(), 4U);
        QCOMPARE(words().count("Snapshot 4"), 1);
    }

    void tabAndScreenReadersReachThem() {
        QSignalSpy takes(buttons_, &views::PictureButtons::snapshotWanted);
        canvas_->setFocus();
        canvas_->setFocusedPart(canvas_->parts().last());
        for (const Qt::Key key : {Qt::Key_Tab, Qt::Key_Tab, Qt::Key_Return})
            QTest::keyClick(canvas_->windowHandle(), key);
        QCOMPARE(takes.size(), 1);
        const QAccessibleInterface* access = QAccessible::queryAccessibleInterface(canvas_.get());
        QCOMPARE(access->child(int(canvas_->parts().size()))->text(QAccessible::Name),
                 "Add a worker");
    }

    void addingAWorkerStaysInSightAndCoversNoCard() {
        for (const int workers : {1, 4, 7, 12, 60}) {
            tests::Stage stage(cluster::makeTopology(3, workers));
            stage.story().boot();
            open(stage.here());
            QVERIFY(button("Add a worker"));
            const QRect add = button("Add a worker")->geometry();
            QVERIFY(canvas_->viewport()->rect().contains(add));
            for (const views::Part& part : canvas_->parts())
                QVERIFY(
                    !canvas_->mapFromScene(canvas_->boxOf(part)).boundingRect().intersects(add));
        }
    }

    void anExerciseTakesThemAway() {
        views::Frame frame = stage_.here();
        frame.machines = false;
        canvas_->setFrame(frame);
        for (const char* name : {"Add a worker", "Take a snapshot", "Restore snapshot 4…"})
            QVERIFY2(!button(name) && !words().contains(name), name);
        buttons_->setLegendShown(true);
        QVERIFY(button("Legend"));
        buttons_->setLegendShown(false);
    }

    void theLegendOpensOverThePicture() {
        const QRectF seen = canvas_->seen();
        QVERIFY(!words().contains("etcd's leader"));
        QVERIFY(!button("Legend") && !button("Fit"));
        buttons_->setLegendShown(true);
        QVERIFY(words().contains("etcd's leader") && words().contains("Help › All symbols"));
        QCOMPARE(canvas_->seen(), seen);
        canvas_->zoomBy(2);
        click("Fit");
        QCOMPARE(canvas_->seen(), seen);
        click("Legend");
        QVERIFY(!buttons_->legendShown() && !button("Fit"));
    }

    void everyControlHasItsOwnOutline() {
        using enum views::PictureButtons::Control;
        QList<QImage> pictures;
        for (const auto control : {None, AddWorker, LeaderSwitch, TakeSnapshot, Restore}) {
            buttons_->outline(control);
            const QImage picture = canvas_->viewport()->grab().toImage();
            QVERIFY(!pictures.contains(picture));
            pictures << picture;
        }
    }

    void anOutlineAtTheEdgeOfTheViewIsClosed() {
        tests::Stage stage(cluster::makeTopology(3, 60));
        stage.story().boot();
        open(stage.here());
        const QRect add = button("Add a worker")->geometry();
        const int bottom = canvas_->viewport()->rect().bottom();
        QVERIFY(bottom - add.bottom() <= 2);

        const QRect below(add.center().x(), bottom - 1, 1, 1);
        const QImage plain = canvas_->viewport()->grab(below).toImage();
        buttons_->outline(views::PictureButtons::Control::AddWorker);
        QVERIFY(canvas_->viewport()->grab(below).toImage() != plain);
    }

    void aStateIsAWordOnItsPart() {
        const QStringList all = words();
        QCOMPARE(all.count("leader"), 1);
        QCOMPARE(all.count("keeps a copy"), 2);
        QCOMPARE(all.count("active"), 2);
        QCOMPARE(all.count("standby"), 4);
        QVERIFY(all.contains("etcd: 3 of 3 up"));
        QCOMPARE(all.filter("10.0.0."), QStringList());
    }

    void aHealthyNodeWithoutAControlPlaneIsNotCalledSilent() {
        tests::Stage stage(cluster::makeTopology(3, 5));
        stage.story().boot();
        for (const char* name : {"control-plane-1", "control-plane-2"})
            stage.act(cluster::PowerOff{name});
        stage.run(sim::seconds(45));
        views::Frame frame = stage.here();
        frame.beats = nullptr; // no countdowns
        open(frame);
        QVERIFY2(words().filter("no API for ").size() >= 5, qPrintable(words().join('|')));
        QVERIFY(words().filter("silent").size() <= 2); // The two that are off.
    }
};

MAQUETA_TEST(PictureButtonsTest)
#include "picture_buttons_test.moc"
