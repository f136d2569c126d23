// A person works on the board with the pointer and with keys: draws arrows, drops kinds, moves and
// renames units, and mends problems. Nothing else moves meanwhile.
#include "diagram/application/arrangement.h"
#include "diagram/application/board.h"
#include "test_program.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/wiring/moved_places.h"
#include "window/announcements.h"
#include "window/window_stage.h"

#include <QLineEdit>
#include <QSignalSpy>

using namespace maqueta;

class BoardGesturesTest : public QObject {
    Q_OBJECT

    using Id = application::ObjectId;
    using Places = std::map<std::string, diagram::Point>;

    tests::WindowStage stage_;
    const Id web_{"Deployment", "default", "web"}, api_{"Deployment", "default", "api"};
    const Id front_{"Service", "default", "front"}, back_{"Service", "default", "api"};
    const Id settings_{"ConfigMap", "default", "settings"}, login_{"Secret", "data", "login"};

    views::CanvasView* canvas() const { return stage_.canvas(); }
    const diagram::Board& board() const {
        return *static_cast<views::CanvasScene*>(canvas()->scene())->board();
    }
    const application::Graph& graph() const { return *board().graph; }
    tests::Announcements announcements_;
    QString said() const { return announcements_.heard.value(announcements_.heard.size() - 1); }
    QRect rectOf(const Id& id) const {
        return canvas()->mapFromScene(canvas()->boxOf(views::partOf(id))).boundingRect();
    }
    QPoint nameOf(const Id& id) const { return rectOf(id).topLeft() + QPoint(24, 10); }
    QPoint lowerHandleOf(const Id& id) const {
        return {rectOf(id).center().x(), rectOf(id).bottom()};
    }
    const application::Edge* edge(const Id& from, const Id& to) const {
        for (const application::Edge& one : graph().edges)
            if (one.from == from && one.to == to) return &one;
        return nullptr;
    }
    void selectArrow(const Id& from, const Id& to) {
        canvas()->showPart({.kind = views::Part::Kind::Edge,
                            .object = views::partOf(from).object,
                            .to = views::partOf(to).object});
    }
    void mouse(QEvent::Type type, QPoint at, Qt::MouseButtons down,
               Qt::KeyboardModifiers keys = {}) {
        QMouseEvent event(type, at, canvas()->viewport()->mapToGlobal(at),
                          type == QEvent::MouseMove ? Qt::NoButton : Qt::LeftButton, down, keys);
        QApplication::sendEvent(canvas()->viewport(), &event);
    }
    void pull(QPoint from, QPoint to, Qt::KeyboardModifiers keys = {}) {
        mouse(QEvent::MouseMove, from - QPoint(0, 6), {});
        mouse(QEvent::MouseButtonPress, from, Qt::LeftButton);
        for (const QPoint at : {(from + to) / 2, to})
            mouse(QEvent::MouseMove, at, Qt::LeftButton, keys);
        canvas()->viewport()->repaint();
    }
    void letGo(QPoint at, Qt::KeyboardModifiers keys = {}) {
        mouse(QEvent::MouseButtonRelease, at, {}, keys);
        stage_.settle();
    }
    void key(Qt::Key code, Qt::KeyboardModifiers keys = {}) {
        stage_.key(code, keys);
        stage_.settle();
    }
    bool dropKind(const char* item, QPoint at) {
        const std::unique_ptr<QMimeData> mime(views::dragOf(item));
        const bool taken = stage_.drop(*mime, at);
        stage_.settle();
        return taken;
    }
    // Returns the keys of the units that are still there, and stand elsewhere.
    QStringList movedSince(const Places& before) const {
        QStringList moved;
        for (const auto& [name, at] : board().places)
            if (before.contains(name) && diagram::distance(before.at(name), at) > 0.5)
                moved << QString::fromStdString(name);
        return moved;
    }
    static base::Json object(const char* version, const Id& id, const QString& rest) {
        base::Json json = base::Json::parse(rest.toStdString());
        json.update(
            {{"apiVersion", version}, {"kind", id.kind}, {"metadata", {{"name", id.name}}}});
        if (!id.ns.empty()) json["metadata"]["namespace"] = id.ns;
        return json;
    }
    static base::Json service(const Id& id, const char* app) {
        const QString spec = R"({"spec": {"selector": {"app": "%1"}, "ports": [{"port": 80}]}})";
        return object("v1", id, spec.arg(app));
    }
    static base::Json deployment(const Id& id, const char* address) {
        const QString spec = R"({"spec": {"replicas": 3, "selector": {"matchLabels": {"app": "%1"}},
            "template": {"metadata": {"labels": {"app": "%1"}}, "spec": {"containers": [{
            "name": "c", "image": "nginx", "ports": [{"containerPort": 80}],
            "env": [{"name": "NEXT", "value": "%2"}]}]}}}})";
        return object("apps/v1", id, spec.arg(id.name.c_str(), address));
    }

private Q_SLOTS:
    void initTestCase() { stage_.open({.size = {1600, 1000}}); }
    void cleanupTestCase() { stage_.close(); }
    void init() {
        QSignalSpy opened(&stage_.session(), &app::Session::opened);
        stage_.session().openEmpty();
        QVERIFY(opened.wait(tests::waitMs));
        stage_.session().pause();
        key(Qt::Key_4);
        stage_.session().act(cluster::ApplyObjects{
            .objects = {object("v1", {"Namespace", "", "data"}, "{}"), object("v1", login_, "{}"),
                        object("v1", settings_, "{}"), deployment(web_, "http://api:80"),
                        deployment(api_, "none"), service(front_, "wep"), service(back_, "api")},
            .title = "x"});
        stage_.settle();
        stage_.session().pause();
        stage_.goTo(stage_.picture().now + sim::seconds(20));
        stage_.settle();
        canvas()->fit();
    }

    void aLargeBoardIsLaidOutWhileTheWindowGoesOn() {
        const auto& scene = *static_cast<views::CanvasScene*>(canvas()->scene());
        cluster::ApplyObjects many{.objects = {}, .title = "many"};
        for (int i = 0; i < 450; ++i)
            many.objects.push_back(service({"Service", "default", "s" + std::to_string(i)}, "api"));
        key(Qt::Key_1);
        stage_.session().act(many);
        stage_.settle();
        stage_.session().pause();
        stage_.goTo(stage_.picture().now + sim::seconds(60));

        canvas()->setSubject(cluster::Subject::Application);
        QVERIFY(scene.isArranging() && board().units.empty());
        canvas()->showPart(views::partOf(web_));

        QTRY_VERIFY_WITH_TIMEOUT(!scene.isArranging(), tests::waitMs);
        QVERIFY(graph().nodes.size() > 450);
        QCOMPARE(canvas()->selection(), QVector{views::partOf(web_)});
        QVERIFY(canvas()->viewport()->rect().intersects(rectOf(web_)));
    }

    void presentingShowsTheFigureAndKeepsTheCardsPlaces() {
        const Places before = board().places;
        stage_.trigger("present");
        QTRY_VERIFY_WITH_TIMEOUT(board().isLive, tests::waitMs);
        stage_.goTo(stage_.picture().now + sim::seconds(10));
        stage_.settle();

        stage_.trigger("present");
        QTRY_VERIFY_WITH_TIMEOUT(!board().isLive, tests::waitMs);
        QCOMPARE(movedSince(before), QStringList());
    }

    void anArrowSaysWhatItWritesAndThenWritesIt() {
        cluster::EditObjects shown;
        QObject listener;
        connect(canvas(), &views::CanvasView::editPreviewed, &listener,
                [&](const cluster::EditObjects& act) { shown = act; });
        const Places before = board().places;
        pull(lowerHandleOf(web_), rectOf(login_).center());
        QCOMPARE(said(), "This Secret is in another namespace.");
        mouse(QEvent::MouseMove, rectOf(settings_).center(), Qt::LeftButton);
        QCOMPARE(said(), "web reads settings as environment. This changes the pod template. "
                         "The 3 pods are replaced, one by one.");
        QCOMPARE(shown.edits.size(), 1u);
        key(Qt::Key_Escape);
        QVERIFY(shown.edits.empty());
        mouse(QEvent::MouseMove, rectOf(settings_).center() + QPoint(2, 0), Qt::LeftButton);
        letGo(rectOf(settings_).center());
        QVERIFY(!edge(web_, settings_));
        QCOMPARE(movedSince(before), QStringList());

        pull(lowerHandleOf(web_), rectOf(settings_).center(), Qt::ShiftModifier);
        letGo(rectOf(settings_).center(), Qt::ShiftModifier);
        QVERIFY(edge(web_, settings_) &&
                edge(web_, settings_)->origin == application::EdgeOrigin::Files);

        selectArrow(web_, settings_);
        key(Qt::Key_Delete);
        QVERIFY(!edge(web_, settings_));
    }

    void anObjectThatIsDroppedOnAnotherIsWiredToIt() {
        pull(nameOf(login_), nameOf(web_));
        QCOMPARE(said(), "This Secret is in another namespace.");
        letGo(nameOf(web_));
        for (const Id& reader : {web_, api_}) {
            pull(nameOf(settings_), nameOf(reader));
            QVERIFY2(said().contains("reads settings as environment"), qPrintable(said()));
            letGo(nameOf(reader));
            QVERIFY(edge(reader, settings_));
        }
        pull(nameOf(web_), nameOf(front_));
        letGo(nameOf(front_));
        QVERIFY(edge(front_, web_));
    }

    void theDiagramKeepsItsPodsBesideAProblemAndZoomsBackIn() {
        const double zoom = canvas()->zoom();
        canvas()->settlePlaces();
        const QSize size = canvas()->size();
        canvas()->resize(size.width(), 240);
        QVERIFY(canvas()->zoom() < zoom);
        QVERIFY(board().arrangement->fold < diagram::UnitFold::Pods);
        canvas()->resize(size);
        QCOMPARE(canvas()->zoom(), zoom);
    }

    void keysDrawAnArrowAndSendVisitsAlongACall() {
        canvas()->select({views::partOf(api_)});
        QVERIFY(canvas()->hintFor(views::partOf(api_)).startsWith("W draws"));
        key(Qt::Key_W);
        for (int i = 0; i < 6 && !said().contains("reads settings"); ++i) key(Qt::Key_Tab);
        key(Qt::Key_Return);
        QVERIFY2(edge(api_, settings_), qPrintable(said()));

        QVERIFY(edge(web_, back_)->origin == application::EdgeOrigin::Variable);
        selectArrow(web_, back_);
        key(Qt::Key_Return);
        QVERIFY(edge(web_, back_)->origin == application::EdgeOrigin::Annotation);
    }

    void aRemedyIsAppliedByEnterAndByAClick() {
        key(Qt::Key_F8);
        QVERIFY(canvas()->current().kind == views::Part::Kind::Problem);
        key(Qt::Key_Return);
        QVERIFY(edge(front_, web_));
        key(Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(!edge(front_, web_));
        QPoint button;
        for (const diagram::Element& element : board().elements)
            if (element.form == diagram::Element::Form::Button)
                button = canvas()->mapFromScene(views::toQt(element.box).center());
        mouse(QEvent::MouseButtonPress, button, Qt::LeftButton);
        letGo(button);
        QVERIFY(edge(front_, web_));
    }

    void aUnitMovesAloneAndNeverOntoAnother() {
        const Places before = board().places;
        for (const Id& taken : {api_, login_}) {
            pull(nameOf(web_), nameOf(taken));
            letGo(nameOf(taken));
            QCOMPARE(movedSince(before), QStringList());
        }
        const QPoint below(nameOf(web_).x(),
                           canvas()->mapFromScene(0, board().whole.bottom() + 60).y());
        pull(nameOf(web_), below);
        letGo(below);
        QCOMPARE(movedSince(before), QStringList{"Deployment/default/web"});
        QVERIFY(views::hasMovedUnits(canvas()->currentFrame()));
        const diagram::Point moved = board().places.at(web_.text());
        QVERIFY(std::abs(std::remainder(moved.x, views::gridStep)) < 0.01);
        canvas()->select({views::partOf(web_)});
        stage_.key(Qt::Key_Down, Qt::ControlModifier);
        key(Qt::Key_Down, Qt::ControlModifier);
        QCOMPARE(board().places.at(web_.text()).y, moved.y + 2 * views::gridStep);

        key(Qt::Key_L, Qt::ControlModifier);
        QVERIFY(!views::hasMovedUnits(canvas()->currentFrame()));
        QCOMPARE(movedSince(before), QStringList());
        key(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(movedSince(before), QStringList{"Deployment/default/web"});
        for (int i = 0; i < 3; ++i) key(Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(movedSince(before), QStringList());
    }

    void aKindStandsWhereItIsDroppedAndIsRenamedThere() {
        canvas()->zoomBy(0.6);
        canvas()->pan({0, -120});
        const Places before = board().places;
        const double zoom = canvas()->zoom();
        const QPointF ground(canvas()->boxOf(views::partOf(web_)).center().x(),
                             board().bounds.bottom() + 100);
        QVERIFY(dropKind("deployment", canvas()->mapFromScene(ground)));
        const Id made{"Deployment", "default", "hello"}, renamed{"Deployment", "default", "shop"};
        QVERIFY(canvas()->boxOf(views::partOf(made)).contains(ground));
        QVERIFY(canvas()->selection() == QVector<views::Part>{views::partOf(made)});
        QCOMPARE(movedSince(before), QStringList());
        QCOMPARE(canvas()->zoom(), zoom);

        key(Qt::Key_F2);
        QTest::keyClicks(QApplication::focusWidget(), "My_DB");
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        stage_.settle();
        // The name is refused, and comes back to be mended.
        auto* field = canvas()->findChild<QLineEdit*>("nameEditor");
        QTRY_VERIFY_WITH_TIMEOUT(field->hasFocus(), tests::waitMs);
        QCOMPARE(field->text(), QString("My_DB"));
        field->selectAll();
        QTest::keyClicks(QApplication::focusWidget(), "shop");
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        stage_.settle();
        QVERIFY(!graph().find(made));
        QVERIFY(canvas()->boxOf(views::partOf(renamed)).contains(ground));

        // What is dropped right beside a unit takes the nearest free place, and pushes nobody.
        QVERIFY(dropKind("ingress", rectOf(renamed).topLeft() - QPoint(20, 20)));
        QVERIFY(graph().find({"Ingress", "default", "entry"}));
        QVERIFY(canvas()->boxOf(views::partOf(renamed)).contains(ground));
        QCOMPARE(movedSince(before), QStringList());

        QVERIFY(dropKind("secret", nameOf(renamed)));
        QVERIFY(edge(renamed, {"Secret", "default", "shop-secret"}));
        QVERIFY(!dropKind("ingress", rectOf(settings_).center()));
    }
};

MAQUETA_TEST(BoardGesturesTest)
#include "board_gestures_test.moc"
