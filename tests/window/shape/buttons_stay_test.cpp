// Nothing moves under the pointer: a second press at one place meets the same button.
#include "test_program.h"
#include "views/canvas/controls/invisible_button.h"
#include "window/shape/small_shop.h"

using namespace maqueta;

class ButtonsStayTest : public QObject {
    Q_OBJECT

    using Buttons = QMap<QString, QRect>; // By name, in pixels of the viewport.

    tests::SmallShop shop_;

    QRect pixelsOf(const diagram::Box& box) const {
        return shop_.canvas()->mapFromScene(views::toQt(box)).boundingRect();
    }

    void addSwitches(Buttons& all) const {
        const diagram::Layout& layout = shop_.scene().layout();
        const auto add = [&](const diagram::Box& box) {
            const QString machine = shop_.scene().powerSwitchAt(views::toQt(box).center());
            if (!box.empty() && !machine.isEmpty()) all["switch of " + machine] = pixelsOf(box);
        };
        for (const diagram::WorkerCard& card : layout.workers) add(card.power);
        for (const diagram::ControlPlaneCard& card : layout.controlPlanes()) add(card.power);
        for (const views::Item& item : shop_.scene().allItems())
            if (const QRectF power = item.units.toScene(item.power); item.units.followsView)
                add({power.x(), power.y(), power.width(), power.height()});
    }

    Buttons buttons() const {
        Buttons all;
        for (const auto* button : shop_.canvas()->viewport()->findChildren<QAbstractButton*>())
            if (button->isVisible() && dynamic_cast<const views::InvisibleButton*>(button))
                all[button->accessibleName()] = button->geometry();
        addSwitches(all);

        if (const diagram::WorkloadsLayout* grid = shop_.scene().layout().grid())
            for (const diagram::GridHandle& handle : grid->handles)
                if (const QString name = "handle of " + QString::fromStdString(handle.key);
                    !handle.object.empty() && !all.contains(name))
                    all[name] = pixelsOf(handle.box);
        return all;
    }

    // Where its sign is drawn.
    QPoint aimAt(const QString& name, const QRect& box) const {
        using enum diagram::DrawnShape::Form;
        for (const diagram::DrawnShape& shape : shop_.scene().layout().shapes.shapes)
            if (name.startsWith("handle") && (shape.form == Open || shape.form == Closed) &&
                box.contains(shop_.pixelOf(shape.box)))
                return shop_.pixelOf(shape.box);
        return box.center();
    }

    // A menu or a question that opens is closed again.
    void press(QPoint at) {
        QTimer closer;
        connect(&closer, &QTimer::timeout, this, [] {
            for (QWidget* box :
                 {QApplication::activePopupWidget(), QApplication::activeModalWidget()})
                if (box) box->close();
        });
        closer.start(10);

        QWidget* viewport = shop_.canvas()->viewport();
        QWidget* target = viewport->childAt(at) ? viewport->childAt(at) : viewport;
        QTest::mouseClick(target, Qt::LeftButton, {}, target->mapFrom(viewport, at));
        shop_.session().pause();
        shop_.settle();
    }

    std::ptrdiff_t editsInForce() const {
        return std::ranges::count(shop_.now().edits, false, &app::EditInfo::undone);
    }

    // Returns what the second press would meet instead, at once or after one of the waits.
    QString flawOfPressingTwice(const QString& name) {
        const Buttons before = buttons();
        if (!before.contains(name)) return {}; // A row of the store is named after its last change.

        const QPoint at = aimAt(name, before[name]);
        const sim::Time began = shop_.picture().now;
        const auto edits = editsInForce();
        press(at);
        const bool hasActed = editsInForce() != edits;

        QString flaw;
        for (const int seconds : {0, 1, 59}) {
            if (hasActed && seconds > 0) shop_.wait(seconds);
            const Buttons now = buttons();
            if (flaw.isEmpty() && now.contains(name) && !now[name].contains(at))
                flaw = QString("%1 has moved after %2 s").arg(name).arg(seconds);
        }

        if (!hasActed) {
            press(at);
            return flaw;
        }
        while (editsInForce() > edits) {
            shop_.trigger("undo");
            shop_.session().pause();
            shop_.settle();
        }
        shop_.goTo(began);
        return flaw;
    }

    void tell(const QString& story) {
        using namespace cluster;
        const QMap<QString, QList<Intervention>> acts{
            {"scaling", {ScaleObject{.name = "orders", .replicas = 4}}},
            {"update", {SetImage{.name = "orders", .container = {}, .image = "orders:2.0"}}},
            {"deleted pod", {DeleteObject{"Pod", "default", "db-0", {}}}},
            {"drain", {Drain{"worker-1"}}},
            {"new worker", {AddMachine{shop_.picture().another(Role::Worker)}}},
            {"power cut", {PowerOff{"worker-2"}}},
            {"repair", {PowerOff{"control-plane-2"}, PowerOn{"control-plane-2"}}},
            {"restore", {SaveSnapshot{}, RestoreSnapshot{1}}},
            {"visitors", {SetVisitors{.to = "service/default/front", .perSecond = 2}}},
            {"request", {SendRequest{.pod = {}, .workload = "front", .to = "http://orders"}}}};
        for (const Intervention& act : acts.value(story)) {
            shop_.act(act);
            shop_.wait(70);
        }
    }

private Q_SLOTS:
    void initTestCase() {
        QApplication::setStyle("Fusion");
        QApplication::setFont(views::textFont(13));
    }
    void cleanup() { shop_.close(); }

    void theSecondPressMeetsTheSameButton_data() {
        QTest::addColumn<QString>("story");
        QStringList stories{"update", "new worker", "power cut",   "restore",
                            "rest",   "scaling",    "deleted pod", "drain",
                            "repair", "visitors",   "request"};
        stories.resize(tests::quickOrLong<qsizetype>(2, stories.size()));
        for (const QString& story : stories) QTest::newRow(qPrintable(story)) << story;
    }
    void theSecondPressMeetsTheSameButton() {
        QFETCH(QString, story);
        shop_.openWith(tests::SmallShop::objectsOf({"front", "orders", "db"}, 2), 3);
        tell(story);

        QStringList flaws;
        for (const Qt::Key view : {Qt::Key_1, Qt::Key_2, Qt::Key_3, Qt::Key_4, Qt::Key_5}) {
            shop_.show(view);
            const QStringList names = buttons().keys();
            QVERIFY(names.size() > 2);
            for (const QString& name : names)
                if (const QString flaw = flawOfPressingTwice(name); !flaw.isEmpty())
                    flaws << QString("view %1: %2").arg(QChar(int(view)), flaw);
        }
        QVERIFY2(flaws.isEmpty(), qPrintable(flaws.join("; ")));
    }

    void aRowStaysOpenUntilAnotherOpens() {
        const auto openRows = [&] {
            QStringList names;
            for (const diagram::GridHandle& handle : shop_.scene().layout().grid()->handles)
                if (handle.isOpen) names << QString::fromStdString(handle.object.name);
            return names;
        };
        shop_.openWith(tests::SmallShop::objectsOf({"front", "orders", "db"}, 2), 3);
        shop_.show(Qt::Key_2);
        tell("update");
        for (int click = 0; click < 30; ++click) {
            shop_.act(cluster::ScaleObject{.name = "front", .replicas = 1 + click % 2});
            shop_.wait(2);
            QCOMPARE(openRows(), QStringList{"orders"});
        }

        tell("deleted pod");
        QCOMPARE(openRows(), QStringList{"db"});
        press(buttons()["handle of StatefulSet/default/db"].center());
        QCOMPARE(openRows(), QStringList());
    }

    void aRightClickOpensNoPanel_data() {
        QTest::addColumn<Qt::Key>("view");
        QTest::newRow("Workloads") << Qt::Key_2;
        QTest::newRow("Application") << Qt::Key_4;
    }
    void aRightClickOpensNoPanel() {
        QFETCH(Qt::Key, view);
        shop_.openWith(tests::SmallShop::objectsOf({"front", "db"}, 2), 3, {.size = {1920, 1080}});
        shop_.show(view);
        const QSize before = shop_.canvas()->size();
        const QPoint at = shop_.centreOf(views::objectPart("Deployment", "default", "front"));
        QWidget* viewport = shop_.canvas()->viewport();

        QContextMenuEvent click(QContextMenuEvent::Mouse, at, viewport->mapToGlobal(at));
        QVERIFY(shop_.withBox([&] { QApplication::sendEvent(viewport, &click); },
                              [](QWidget* menu) {
                                  tests::outlastDoubleClick();
                                  menu->close();
                              }));
        tests::outlastDoubleClick();
        QCOMPARE(shop_.canvas()->selection().size(), 1);
        QCOMPARE(shop_.canvas()->size(), before);
    }
};

MAQUETA_TEST(ButtonsStayTest)
#include "buttons_stay_test.moc"
