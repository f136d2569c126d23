// The window makes objects and leads to them: the palette, the search, drops on every subject,
// Expose, labels and what a selector lights, problems, and the room that the Edit panel leaves.
#include "app/window/dialogs/find_action.h"
#include "app/window/dialogs/popover.h"
#include "application/graph.h"
#include "test_program.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/object_ids.h"
#include "views/palette/palette_entries.h"
#include "window/window_stage.h"

#include <QComboBox>

using namespace maqueta;
using cluster::Subject;
using tests::waitMs;
using views::objectPart;
using views::Part;

class ObjectsTest : public QObject {
    Q_OBJECT

private:
    tests::WindowStage stage_;

    views::CanvasView* canvas() const { return stage_.canvas(); }
    QListWidget* list() const { return stage_.window().palette()->findChild<QListWidget*>(); }
    views::Inspector* inspector() const { return stage_.window().findChild<views::Inspector*>(); }
    app::DockPages* dock() const { return stage_.window().findChild<app::DockPages*>(); }
    QString caption() const { return stage_.window().captionStrip()->text(); }
    QVector<Part> lit() const {
        return static_cast<views::CanvasScene*>(canvas()->scene())->frame().focus;
    }
    std::vector<application::Node> nodesOf(std::string_view kind) const {
        const auto moment = stage_.session().latest();
        std::vector<application::Node> found;
        for (const application::Node& node : moment->frame.application->nodes)
            if (node.id.kind == kind) found.push_back(node);
        return found;
    }
    bool dropItem(const QString& item, QPoint at, Qt::KeyboardModifiers keys = {}) {
        const std::unique_ptr<QMimeData> mime(views::dragOf(item));
        return stage_.drop(*mime, at, keys);
    }
    void apply(const char* json) {
        stage_.session().act(
            cluster::ApplyObjects{.objects = base::Json::parse(json), .title = "x"});
        stage_.settle();
        stage_.goTo(stage_.picture().now + sim::seconds(20));
    }
    QString firstFound(const QString& letters, bool run = false) {
        stage_.key(Qt::Key_K, Qt::ControlModifier);
        auto* box = stage_.window().findChild<app::FindAction*>();
        box->findChild<QLineEdit*>()->setText(letters);
        const QString first = box->findChild<QListWidget*>()->item(0)->text().section("    ", 0, 0);
        if (run) QTest::keyClick(box->findChild<QLineEdit*>(), Qt::Key_Return);
        box->close();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        return first;
    }
    app::Popover* formOf(const Part& part, const QString& entry) {
        QMenu menu;
        stage_.window().findChild<app::Acts*>()->fillMenu(menu, part, {400, 300});
        for (QAction* action : menu.findChildren<QAction*>())
            if (action->text() == entry) action->trigger();
        return qobject_cast<app::Popover*>(QApplication::activePopupWidget());
    }

private Q_SLOTS:
    void initTestCase() { QApplication::setStyle("Fusion"); }
    void init() { stage_.open(); }
    void cleanup() { stage_.close(); }

    void theMenuAsksForNameImageAndCount() {
        stage_.trigger("deployApp");
        auto* form = qobject_cast<app::Popover*>(QApplication::activePopupWidget());
        QVERIFY(form);
        const auto fields = form->findChildren<QLineEdit*>();
        const auto complaintAbout = [&](const char* name, const char* image) {
            fields.at(0)->setText(name);
            fields.at(1)->setText(image);
            QTest::keyClick(form, Qt::Key_Return);
            return form->isVisible() ? form->findChild<QLabel*>("wrong")->text() : QString();
        };
        form->findChild<QSpinBox*>()->setValue(3);

        QVERIFY(complaintAbout("My App", "redis:7.4").contains("lower-case letters"));
        QVERIFY(complaintAbout("web", "redis:7.4").contains("the name web is taken"));
        QVERIFY(complaintAbout("cache", " ").contains("an image is written like"));
        QCOMPARE(complaintAbout(" cache ", "redis:7.4"), QString());

        stage_.settle();
        stage_.goTo(stage_.picture().now + sim::seconds(30));
        const auto* cache = stage_.picture().workload({"Deployment", "default", "cache"});
        QVERIFY(cache && cache->image == "redis:7.4" && cache->available == 3);
        QCOMPARE(cache->replicaSets.size(), std::size_t{1});
    }

    void anObjectIsRenamedInEveryView() {
        std::string name = "mail";
        for (const Qt::Key view : {Qt::Key_1, Qt::Key_2, Qt::Key_3, Qt::Key_4}) {
            // The Traffic view draws Services, and no workloads.
            const char* kind = view == Qt::Key_3 ? "Service" : "Deployment";
            const std::string old = view == Qt::Key_3 ? "mail" : std::exchange(name, name + 'x');
            stage_.key(view);
            stage_.settle();
            canvas()->showPart(objectPart(kind, "default", old));
            stage_.key(Qt::Key_F2);

            auto* field = canvas()->findChild<QLineEdit*>("nameEditor");
            QVERIFY2(field->isVisible(), old.c_str());
            QTest::keyClicks(field, QString::fromStdString(old + 'x'));
            QTest::keyClick(field, Qt::Key_Return);
            stage_.settle();
            stage_.goTo(stage_.picture().now + sim::seconds(45));

            const auto& graph = *stage_.now().frame.application;
            QVERIFY(graph.find({kind, "default", old + 'x'}) &&
                    !graph.find({kind, "default", old}));
        }
    }

    void aRestoreWithoutAMajorityIsOfferedOnTheSurvivor() {
        const auto after = [&](const cluster::Intervention& act, int seconds) {
            stage_.session().act(act);
            stage_.settle();
            stage_.goTo(stage_.picture().now + sim::seconds(seconds));
        };
        after(cluster::SaveSnapshot{}, 1);
        after(cluster::ScaleObject{.name = "web", .replicas = 5}, 20);
        after(cluster::Cordon{"worker-2"}, 1);
        after(cluster::PowerOff{"control-plane-3"}, 60);
        after(cluster::PowerOff{"control-plane-2"}, 60);

        stage_.trigger("restore");
        QTRY_VERIFY_WITH_TIMEOUT(QApplication::activePopupWidget(), waitMs);
        auto* form = qobject_cast<app::Popover*>(QApplication::activePopupWidget());
        QString words;
        for (const QLabel* label : form->findChildren<QLabel*>())
            if (label->isVisible()) words += label->text() + '|';
        for (const char* fact :
             {"Restore snapshot 1 on control-plane-1 alone?", "17 of the 18 pods keep running.",
              "Later edits are undone in: Node worker-2.",
              "web goes from ×5 back to ×4, and one of its pods stops.",
              "control-plane-2 and control-plane-3, with their old data."})
            QVERIFY2(words.contains(fact), qPrintable(words));
        QVERIFY2(!words.contains("EndpointSlice"), qPrintable(words));

        const auto& marks = static_cast<views::CanvasScene*>(canvas()->scene())->marks();
        QCOMPARE(marks.affected.size(), 4); // The survivor, web, one pod, and worker-2.

        form->finish();
        stage_.settle();
        stage_.goTo(stage_.picture().now + sim::seconds(90));
        QCOMPARE(stage_.picture().etcdMembers, std::size_t{1});
        QCOMPARE(stage_.picture().workload({"Deployment", "default", "web"})->available, 4);
        QTRY_VERIFY_WITH_TIMEOUT(marks.affected.isEmpty(), waitMs);
    }

    void aQuestionMovesAsideForWhatItMarks() {
        const QPoint at = stage_.window().geometry().topLeft() + QPoint(100, 100);
        const QRect marked(at, QSize(120, 120));
        auto* form = new app::Popover("Title", "Do it", &stage_.window());
        form->openClearOf(at, {});
        QVERIFY(form->geometry().intersects(marked));

        form->openClearOf(at, {marked});
        QVERIFY(!form->geometry().intersects(marked));
        form->close();
    }

    void thePaletteHasSixEntriesAndAFilterForAll() {
        const auto shown = [&] {
            QStringList names;
            for (int i = 0; i < list()->count(); ++i)
                if (!list()->item(i)->isHidden()) names << list()->item(i)->text();
            return names;
        };
        QCOMPARE(shown(), QStringList({"Add", "Deployment", "Service", "Break", "Power cut",
                                       "Slow link", "Split the network", "Crash a process"}));
        stage_.window().findChild<QToolButton*>("more")->click();
        QTest::keyClicks(stage_.window().palette()->findChild<QLineEdit*>(), "etcd mach");
        QCOMPARE(shown(), QStringList{"etcd machine"});
    }

    void theWholePaletteShowsWhatMakesAtOnceAndFoldsWhatBreaks() {
        stage_.trigger("application");
        stage_.settle();
        QList<QImage> icons;
        QListWidgetItem* breaking = nullptr;
        for (int i = 0; i < list()->count(); ++i) {
            QListWidgetItem* row = list()->item(i);
            if (row->text() == "Break") breaking = row;
            if (!row->isHidden())
                QVERIFY2(list()->viewport()->rect().contains(list()->visualItemRect(row)),
                         qPrintable(row->text()));
            const views::DragItem item = views::itemNamed(row->data(Qt::UserRole).toString());
            if (views::isNothing(item)) continue;
            QCOMPARE(row->isHidden(), !std::holds_alternative<views::NewObject>(item) &&
                                          !std::holds_alternative<views::NewVisitors>(item));
            // The colour does not count: no colour stands alone.
            const QImage shape =
                row->icon().pixmap(20).toImage().convertToFormat(QImage::Format_Alpha8);
            QVERIFY2(!icons.contains(shape), qPrintable(row->text()));
            icons << shape;
        }
        QVERIFY(icons.size() >= 49);
        const QListWidgetItem* first = list()->item(list()->row(breaking) + 1);
        list()->setCurrentItem(breaking);
        for (const bool folded : {false, true}) {
            QTest::keyClick(list(), Qt::Key_Return);
            QCOMPARE(first->isHidden(), folded);
            QCOMPARE(breaking->data(Qt::AccessibleTextRole).toString().contains("folded"), folded);
        }
    }

    void theSearchKnowsKubernetesWordsInBothLanguages() {
        const std::array<const char*, 3> rows[] = {
            {"service", "Service", "Service"},
            {"svc", "Service", "Service"},
            {"expose", "Expose", "Exponer"},
            {"ingress", "Ingress", "Ingress"},
            {"configmap", "ConfigMap", "ConfigMap"},
            {"volume", "Volume claim", "Claim"},
            {"pvc", "Volume claim", "Claim"},
            {"hpa", "Autoscaler", "Autoescalador"},
            {"autoscal", "Autoscaler", "Autoescalador"},
            {"networkpolicy", "Network policy", "Política de red"},
            {"taint", "Edit taints", "Editar taints"},
            {"label", "Edit labels", "Editar etiquetas"},
            {"namespace", "Namespace", "Namespace"},
            {"yaml", "Edit YAML", "Editar YAML"},
            {"restore", "Restore a snapshot", "Restaurar"},
            {"backup", "Restore a snapshot", "Restaurar"},
            {"add node", "Add a worker", "Añadir un worker"},
            {"deploy", "Deploy an app", "Desplegar"},
            {"container", "Deploy an app", "Desplegar"},
            {"kill", "Switch off the leader", "Apagar al líder"},
            {"failover", "Switch off the leader", "Apagar al líder"},
            {"diagram", "Export picture", "Exportar"},
            {"zoom", "Zoom in", "Acercar"},
            {"heal everything", "Repair everything", "Reparar"},
            {"let kubectl in", "Connect kubectl", "Conectar"},
            {"quota", "Resource quota", "Cuota"}};
        for (const std::size_t column : {2U, 1U}) {
            stage_.preferences().setLanguage(column == 1 ? "en" : "es");
            QTRY_COMPARE_WITH_TIMEOUT(canvas()->accessibleName() == "The cluster", column == 1,
                                      waitMs);
            for (const auto& row : rows) {
                const QString first = firstFound(row[0]);
                QVERIFY2(first.startsWith(row[column]), qPrintable(row[0] + (": " + first)));
            }
            for (int i = 0; i < list()->count(); ++i)
                QVERIFY(list()->fontMetrics().horizontalAdvance(list()->item(i)->text()) + 40 <
                        list()->viewport()->width());
        }
    }

    void everyKindIsDroppedOnAnotherSubjectAndIsThereAtOnce() {
        int kinds = 0;
        for (const views::PaletteGroup& group : views::paletteGroups())
            for (const views::PaletteEntry& entry : group.entries) {
                const views::DragItem item = views::itemNamed(entry.item);
                const auto* object = std::get_if<views::NewObject>(&item);
                if (!object) continue;
                const std::string_view kind = object->kind;
                const std::size_t before = nodesOf(kind).size();
                stage_.key(Qt::Key_2);
                QVERIFY(dropItem(entry.item, {3, 3}));
                QTRY_VERIFY2_WITH_TIMEOUT(nodesOf(kind).size() == before + 1,
                                          qPrintable(entry.item + ": " + caption()), waitMs);
                QCOMPARE(canvas()->subject(), Subject::Workloads);
                ++kinds;
            }
        QCOMPARE(kinds, 19);
    }

    void theApplicationsCaptionSaysWhatWasDone() {
        stage_.key(Qt::Key_4);
        firstFound("configmap", true);
        QTRY_VERIFY2_WITH_TIMEOUT(caption().startsWith("You create the ConfigMap settings."),
                                  qPrintable(caption()), waitMs);
    }

    void shiftPinsAWorkloadAndExposeGivesItAService() {
        const Part worker{.kind = Part::Kind::Machine, .machine = "worker-3"};
        QVERIFY(dropItem("deployment", stage_.centreOf(worker), Qt::ShiftModifier));
        const auto pod = [&] {
            for (const cluster::PodPicture& each : stage_.picture().pods)
                if (each.workload == "hello") return objectPart("Pod", each.ns, each.name);
            return Part{};
        };
        stage_.settle();
        stage_.goTo(stage_.picture().now + sim::seconds(20));
        for (const cluster::PodPicture& each : stage_.picture().pods)
            if (each.workload == "hello")
                QCOMPARE(each.machine, stage_.picture().machineIndex("worker-3"));
        app::Popover* form = formOf(pod(), "Expose…");
        QVERIFY(form);
        for (QComboBox* box : form->findChildren<QComboBox*>())
            if (box->isVisible()) box->setCurrentIndex(1);
        form->finish();
        QTRY_VERIFY_WITH_TIMEOUT(stage_.picture().service("default", "hello"), waitMs);
        QCOMPARE(stage_.picture().service("default", "hello")->type, "NodePort");
        QCOMPARE(canvas()->subject(), Subject::ControlPlane);
    }

    void aSelectorAndAChipLightWhatTheyMatch() {
        apply(R"([{"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
            "metadata": {"name": "two"},
            "spec": {"minAvailable": 1, "selector": {"matchExpressions":
            [{"key": "app", "operator": "In", "values": ["cart", "mail"]}]}}}])");
        const auto withPods = [&](std::initializer_list<const char*> names) {
            QVector<Part> parts;
            for (const char* name : names) {
                parts << objectPart("Deployment", "default", name);
                for (const cluster::PodPicture& pod : stage_.picture().pods)
                    if (pod.workload == name) parts << objectPart("Pod", pod.ns, pod.name);
            }
            return parts;
        };
        firstFound("budget two", true);
        QTRY_COMPARE_WITH_TIMEOUT(lit(), withPods({"cart", "mail"}), waitMs);
        stage_.key(Qt::Key_3);
        canvas()->select({objectPart("Service", "default", "web")});
        QTRY_COMPARE_WITH_TIMEOUT(lit(), withPods({"web"}), waitMs);
        stage_.key(Qt::Key_1);
        QCOMPARE(lit(), withPods({"web"}));
        stage_.key(Qt::Key_Escape);
        QVERIFY(lit().isEmpty());

        const auto machine = [](const char* name) {
            return Part{.kind = Part::Kind::Machine, .machine = name};
        };
        Q_EMIT canvas()->activated(machine("worker-1"));
        const auto zone = [&]() -> QToolButton* {
            for (QToolButton* chip : inspector()->findChildren<QToolButton*>("chip"))
                if (chip->text().contains("/zone=")) return chip;
            return nullptr;
        };
        QTRY_VERIFY_WITH_TIMEOUT(zone(), waitMs);
        zone()->click();
        QVERIFY(lit().contains(machine("worker-3")) && !lit().contains(machine("worker-2")));
        zone()->click();
        QVERIFY(lit().isEmpty());
    }

    void aQuotasRefusalIsToldInTheCaptionAndTheInspector() {
        apply(R"([{"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "few"},
                   "spec": {"hard": {"pods": "1"}}}])");
        stage_.session().act(cluster::ScaleObject{"Deployment", "default", "web", 9});
        apply(R"([{"apiVersion": "v1", "kind": "Service", "metadata": {"name": "lost"},
                   "spec": {"selector": {"app": "nobody"}, "ports": [{"port": 80}]}}])");
        stage_.key(Qt::Key_2);
        Q_EMIT canvas()->activated(objectPart("Deployment", "default", "web"));
        QTRY_VERIFY_WITH_TIMEOUT(inspector()
                                     ->findChild<QTextBrowser*>("overview")
                                     ->toPlainText()
                                     .left(120)
                                     .contains("exceeded quota"),
                                 waitMs);
        auto* tabs = inspector()->findChild<QTabWidget*>();
        tabs->setCurrentIndex(1);
        tabs->setCurrentIndex(0);
        QVERIFY(inspector()
                    ->findChild<views::WhyPage*>()
                    ->findChildren<QLabel*>()
                    .at(1)
                    ->text()
                    .contains("exceeded quota"));
        QString told;
        for (int problem = 0; problem < 2; ++problem) {
            stage_.key(Qt::Key_F8);
            told += caption();
        }
        QCOMPARE(canvas()->subject(), Subject::Application);
        QVERIFY2(told.contains("exceeded quota") && told.contains("app=nobody"), qPrintable(told));
    }

    void theBoardsControlsGroupAndNarrowIt() {
        apply(R"([{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "other"}},
            {"apiVersion": "v1", "kind": "Secret", "metadata":
             {"name": "key", "namespace": "other"}}])");
        stage_.key(Qt::Key_4);
        stage_.settle();
        const auto choose = [&](const QString& text) {
            for (QComboBox* box : canvas()->findChildren<QComboBox*>())
                if (const int row = box->findText(text); row >= 0) {
                    box->setCurrentIndex(row);
                    Q_EMIT box->activated(row);
                }
        };
        choose("app");
        QTRY_COMPARE_WITH_TIMEOUT(canvas()->currentFrame().options().groupBy, "app", waitMs);
        const Part web = objectPart("Deployment", "default", "web");
        QVERIFY(canvas()->parts().contains(web));
        choose("other");
        QTRY_VERIFY_WITH_TIMEOUT(!canvas()->parts().contains(web), waitMs);
        QVERIFY(canvas()->parts().contains(objectPart("Secret", "other", "key")));
    }

    void aRefusedEditIsSaidInTheCaption() {
        base::Json before = *nodesOf("Deployment").front().manifest, after = before;
        after["spec"]["replicas"] = -1;
        Q_EMIT dock()->editor()->editWanted({{{before, after}}});
        QTRY_VERIFY_WITH_TIMEOUT(caption().contains("spec.replicas"), waitMs);
    }

    void theEditPanelWaitsForTheHandAndLeavesTheBoardRoom() {
        stage_.key(Qt::Key_4);
        stage_.settle();
        const QPoint at = canvas()->viewport()->mapTo(&stage_.window(), QPoint(3, 3));
        QTest::mousePress(stage_.window().windowHandle(), Qt::LeftButton, {}, at);
        canvas()->select({objectPart("Deployment", "default", "web")});
        tests::outlastDoubleClick();
        QVERIFY(!dock()->openPage());
        QTest::mouseRelease(stage_.window().windowHandle(), Qt::LeftButton, {}, at);
        canvas()->select({objectPart("Deployment", "default", "cart")});
        QTRY_VERIFY_WITH_TIMEOUT(dock()->isOpen(app::DockPages::Page::Edit), waitMs);
        stage_.settle();
        QVERIFY(stage_.window().findChild<views::SubjectTabs*>()->isVisible());
        QVERIFY(!inspector()->isVisible());
        QVERIFY2(canvas()->height() >= 300, qPrintable(QString::number(canvas()->height())));
    }

    void anEmptyTrafficViewOffersAServiceAndVisitorsFollowTheDay() {
        stage_.window().registry().action("newEmpty")->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(nodesOf("Deployment").empty(), waitMs);
        QCOMPARE(canvas()->subject(), Subject::Application);
        stage_.key(Qt::Key_3);
        auto* offer = stage_.window().captionStrip()->findChild<QToolButton*>("offer");
        QTRY_VERIFY_WITH_TIMEOUT(offer->isVisible(), waitMs);
        offer->click();
        QTRY_VERIFY_WITH_TIMEOUT(!offer->isVisible(), waitMs);
        app::Popover* form = formOf(views::partOf(nodesOf("Service").at(0).id), "Visitors…");
        QVERIFY(form);
        form->findChild<QComboBox*>()->setCurrentIndex(1);
        const QList<QLabel*> labels = form->findChildren<QLabel*>("soft");
        QVERIFY2(labels.at(0)->text().contains("2 per s come now"),
                 qPrintable(labels.at(0)->text()));
        form->finish();
        QTRY_COMPARE_WITH_TIMEOUT(stage_.session().latest()->frame.picture->visits().perSecond, 2,
                                  waitMs);
    }

    void manifestsOnTheCommandLineOpenOnTheApplication() {
        QFile file(stage_.folder() + "/one.yaml");
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("{apiVersion: v1, kind: ConfigMap, metadata: {name: one}}");
        file.close();
        app::MainWindow window(stage_.preferences(), file.fileName());
        window.show();
        QTRY_VERIFY_WITH_TIMEOUT(
            window.canvas()->parts().contains(objectPart("ConfigMap", "default", "one")), waitMs);
        QVERIFY(window.session().latest()->frame.picture->workloads.empty());
    }
};

MAQUETA_TEST(ObjectsTest)
#include "objects_test.moc"
