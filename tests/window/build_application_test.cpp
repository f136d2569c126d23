// A person builds an application from an empty cluster with the mouse alone, in a real window, and
// saves its manifests. The person is a thread of its own: it moves the pointer with xdotool, and
// only looks at the window, whose menus and drags have event loops of their own.
//
// It needs Xvfb and xdotool. MAQUETA_KEEP names a folder for the manifests and a picture a step.
#include "app/window/main_window.h"
#include "application/graph.h"
#include "manifest/manifest.h"
#include "test_program.h"
#include "views/canvas/object_ids.h"
#include "views/style/fonts.h"
#include "window/real_display.h"

#include <QMenuBar>
#include <QScreen>
#include <QThread>

#include <optional>
#include <stdexcept>

using namespace maqueta;

class BuildApplicationTest : public QObject {
    Q_OBJECT

private:
    using Id = application::ObjectId;
    using EdgeType = application::EdgeType;
    using Place = std::optional<QPoint>;
    static constexpr int stillMs = 150;

    QTemporaryDir home_;
    const QString keep_ = qEnvironmentVariable("MAQUETA_KEEP");
    std::unique_ptr<app::Preferences> preferences_;
    std::unique_ptr<app::MainWindow> window_;
    int steps_ = 0;

    // --- These run on the window's thread.

    views::CanvasView* canvas() const { return window_->canvas(); }
    const application::Graph& graph() const { return *canvas()->currentFrame().application; }
    const cluster::Picture& picture() const { return *canvas()->currentFrame().picture; }
    Place pointOf(const Id& id, QPointF share) const {
        const QRectF box = canvas()->boxOf(views::partOf(id));
        if (box.isNull()) return {};
        const QPointF at =
            box.topLeft() + QPointF(box.width() * share.x(), box.height() * share.y());
        return canvas()->viewport()->mapToGlobal(canvas()->mapFromScene(at));
    }
    // It returns the point of the upper half of the canvas that is furthest from every part.
    Place freeGround() const {
        QPoint best;
        double widest = 0;
        const QRect room = canvas()->viewport()->rect();
        for (int x = 80; x < room.width() - 80; x += 20)
            for (int y = 40; y < room.height() / 2; y += 20) {
                const QPointF at = canvas()->mapToScene(x, y);
                double nearest = 140;
                for (const views::Part& part : canvas()->parts()) {
                    const QRectF box = canvas()->boxOf(part);
                    nearest =
                        std::min(nearest, std::max({box.left() - at.x(), at.x() - box.right(),
                                                    box.top() - at.y(), at.y() - box.bottom()}));
                }
                if (nearest > widest) std::tie(best, widest) = std::pair(QPoint(x, y), nearest);
            }
        return widest > 0 ? Place(canvas()->viewport()->mapToGlobal(best)) : Place();
    }
    Place paletteRow(const QString& item) const {
        const auto* list = window_->palette()->findChild<QListWidget*>();
        for (int i = 0; i < list->count(); ++i) {
            const QRect row = list->visualItemRect(list->item(i));
            if (list->item(i)->data(Qt::UserRole) == item && list->viewport()->rect().contains(row))
                return list->viewport()->mapToGlobal(row.center());
        }
        return {};
    }
    // It looks in the menu, the form or the box that is in front, and else in the window.
    Place entryOrButton(const QString& text) const {
        QWidget* front = QApplication::activePopupWidget();
        if (!front) front = QApplication::activeModalWidget();
        if (!front) front = window_.get();
        const auto reads = [&](QString shown) { return shown.remove('&').startsWith(text); };
        const auto entryOf = [&](const auto* menu) -> Place {
            for (QAction* entry : menu ? menu->actions() : QList<QAction*>())
                if (reads(entry->text()))
                    return menu->mapToGlobal(menu->actionGeometry(entry).center());
            return {};
        };
        if (const Place at = entryOf(qobject_cast<QMenu*>(front))) return at;
        if (const Place at = entryOf(front->findChild<QMenuBar*>())) return at;
        for (const QAbstractButton* button : front->findChildren<QAbstractButton*>())
            if (button->isVisible() && reads(button->text()))
                return button->mapToGlobal(button->rect().center());
        return {};
    }

    // --- These run on the person's thread. What does not come in time throws.

    template <class F>
    auto look(F f) {
        decltype(f()) seen{};
        QMetaObject::invokeMethod(
            this, [&] { seen = f(); }, Qt::BlockingQueuedConnection);
        return seen;
    }
    // A hand waits until what it aims at has come to rest.
    template <class F>
    auto await(const std::string& what, F f) {
        const QDeadlineTimer deadline(tests::waitMs);
        for (auto before = look(f); !deadline.hasExpired();) {
            QThread::msleep(stillMs);
            auto now = look(f);
            if (now && now == before) return now;
            before = now;
        }
        throw std::runtime_error(
            "in vain one waits for " + what + "; the caption says: " +
            look([&] { return window_->captionStrip()->text(); }).toStdString());
    }
    void keepPicture() {
        if (keep_.isEmpty()) return;
        const QString path = QString("%1/step-%2.png").arg(keep_).arg(++steps_, 2, 10, QChar('0'));
        look([&] { return window_->screen()->grabWindow(0).save(path); });
    }
    static QString moveTo(QPoint at) {
        return QString("mousemove %1 %2 sleep 0.03 ").arg(at.x()).arg(at.y());
    }
    static void pointer(const QString& steps) {
        if (QProcess::execute("xdotool", steps.split(' ', Qt::SkipEmptyParts)) != 0)
            throw std::runtime_error("xdotool fails");
    }
    // Qt closes a menu that is clicked before the pointer has moved in it.
    static void click(QPoint at, const char* button = "1") {
        QString steps;
        for (int left = 8; left >= 0; --left) steps += moveTo(at - QPoint(left, 0));
        pointer(steps + "click " + button);
    }
    void drag(QPoint from, QPoint to) {
        QString steps = moveTo(from) + "sleep 0.1 mousedown 1 sleep 0.1 ";
        for (int i = 1; i <= 10; ++i) steps += moveTo(from + (to - from) * i / 10);
        pointer(steps + "sleep 0.2");
        keepPicture();
        pointer("mouseup 1");
    }
    void press(const QStringList& texts) {
        for (const QString& text : texts) {
            const QPoint at = *await(text.toStdString(), [&] { return entryOrButton(text); });
            keepPicture();
            click(at);
        }
    }
    QPoint find(const Id& id, QPointF share = {0.5, 0.2}) {
        return *await(id.text(), [&] { return pointOf(id, share); });
    }
    void dragFromPalette(const QString& item, const Id& onto) {
        drag(*await(item.toStdString(), [&] { return paletteRow(item); }),
             onto.empty() ? *await("free ground", [&] { return freeGround(); }) : find(onto));
    }
    // Returns the object of that kind which the gesture makes.
    Id made(const std::string& kind, const std::function<void()>& gesture) {
        const application::Graph before = look([&] { return graph(); });
        gesture();
        return *await("a new " + kind, [&]() -> std::optional<Id> {
            for (const application::Node& node : graph().nodes)
                if (node.id.kind == kind && !node.generated && !before.find(node.id))
                    return node.id;
            return {};
        });
    }
    Id drop(const QString& item, const Id& onto = {}) {
        const std::string_view kind = std::get<views::NewObject>(views::itemNamed(item)).kind;
        return made(std::string(kind), [&] { dragFromPalette(item, onto); });
    }
    void awaitEdge(EdgeType type, const Id& from, const Id& to) {
        await("an edge from " + from.text() + " to " + to.text(), [&] {
            return std::ranges::any_of(graph().edges, [&](const application::Edge& edge) {
                return edge.type == type && edge.from == from && edge.to == to &&
                       edge.refusedBy.empty();
            });
        });
    }
    void drawArrow(const Id& from, QPointF handle, const Id& to) {
        click(find(from));
        drag(find(from, handle), find(to, {0.5, 0.5}));
    }

    void build() {
        const QPointF rightHandle(1, 0.5), lowerHandle(0.5, 1);
        await("the shop", [&] { return canvas()->parts().size() > 30; });
        press({"File", "New", "Empty cluster"});
        await("an empty board", [&] {
            return canvas()->subject() == cluster::Subject::Application && graph().nodes.empty();
        });
        const Id web = drop("deployment");
        const Id settings = drop("config-map");
        drawArrow(web, lowerHandle, settings);
        awaitEdge(EdgeType::Uses, web, settings);
        const Id webService = made("Service", [&] {
            click(find(web), "3");
            press({"Expose", "Make the Service"});
        });
        awaitEdge(EdgeType::Selects, webService, web);

        const Id db = drop("stateful-set");
        const Id dbService{"Service", db.ns, db.name + "-headless"};
        awaitEdge(EdgeType::Selects, dbService, db);
        dragFromPalette("persistent-volume-claim", db);
        await("a claim for each pod", [&] {
            const application::Node* node = graph().find(db);
            return node && !node->as<application::Workload>()->madeClaims.empty();
        });
        drawArrow(web, rightHandle, dbService);
        awaitEdge(EdgeType::Calls, web, dbService);

        const Id ingress = drop("ingress");
        drawArrow(ingress, rightHandle, webService);
        awaitEdge(EdgeType::Routes, ingress, webService);
        awaitEdge(EdgeType::Scales, drop("horizontal-pod-autoscaler", web), web);
        awaitEdge(EdgeType::Protects, drop("network-policy", db), db);
        awaitEdge(EdgeType::Calls, web, dbService); // The policy lets the caller in.

        dragFromPalette("visitors", ingress);
        press({"Let them come"});
        await("answers", [&] {
            return !picture().visitors.empty() && picture().visitors.front().answered > 20 &&
                   graph().problems.empty();
        });
        press({"Tidy up"});
        await("callers on the left", [&] {
            const auto left = [&](const Id& id) { return canvas()->boxOf(views::partOf(id)).x(); };
            return left(ingress) < left(web) && left(web) < left(db);
        });
        press({"File", "Save as YAML", "Save"});
        await("the file", [&] { return QFile::exists(home_.filePath("application.yaml")); });
    }

private Q_SLOTS:
    void initTestCase() {
        if (!tests::displayRuns) QSKIP("Xvfb or xdotool is missing: the real window was not tried");
        QApplication::setStyle("Fusion");
        QApplication::setFont(views::textFont(13));
        QApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
        QDir::setCurrent(home_.path());
        preferences_ = std::make_unique<app::Preferences>();
        preferences_->setLanguage("en");
        window_ = std::make_unique<app::MainWindow>(*preferences_, QString());
        window_->showNormal();
        window_->setGeometry(0, 0, 1366, 768);
        QVERIFY(QTest::qWaitForWindowExposed(window_.get(), tests::waitMs));
    }
    void cleanupTestCase() { window_.reset(); }

    void anApplicationIsBuiltWithTheMouseInFiveMinutes() {
        QString failure;
        const std::unique_ptr<QThread> person(QThread::create([&] {
            try {
                build();
            } catch (const std::runtime_error& error) {
                failure = error.what();
            }
            keepPicture();
        }));
        QEventLoop loop;
        connect(person.get(), &QThread::finished, &loop, [&] {
            while (QWidget* menu = QApplication::activePopupWidget()) menu->close();
            if (QWidget* box = QApplication::activeModalWidget()) box->close();
            loop.quit();
        });
        person->start();
        loop.exec();
        person->wait();
        QVERIFY2(failure.isEmpty(), qPrintable(failure));
    }

    void theManifestsHoldWhatWasBuiltAndNothingElse() {
        QFile file(home_.filePath("application.yaml"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray text = file.readAll();
        if (!keep_.isEmpty()) file.copy(keep_ + "/built.yaml");
        const auto objects = manifest::readManifestText(text.toStdString(), "application.yaml");
        QVERIFY(objects);
        QStringList kinds;
        for (const manifest::ManifestObject& object : *objects)
            kinds << QString::fromStdString(object.json["kind"]);
        kinds.sort();
        QCOMPARE(kinds.join(' '), "ConfigMap Deployment HorizontalPodAutoscaler Ingress "
                                  "NetworkPolicy Service Service StatefulSet");
        for (const char* written : {"configMapRef:", "volumeClaimTemplates:", "maqueta.dev/calls:"})
            QVERIFY2(text.contains(written), written);
        for (const char* mark : {"status:", "uid:", "resourceVersion:"})
            QVERIFY2(!text.contains(mark), mark);
    }
};

static int runBuildApplication(int argc, char** argv) {
    return tests::runOnADisplay<BuildApplicationTest>(argc, argv);
}

MAQUETA_TEST_MAIN(runBuildApplication)
#include "build_application_test.moc"
