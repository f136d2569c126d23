// The pictures of the pages about applications, real clusters and diagrams that show the window.
#include "app/bench/made_cluster.h"
#include "app/storage/document_file.h"
#include "app/window/files/write_dialog.h"
#include "dump/import.h"
#include "views/whatif/whatif_panel.h"
#include "window/pictures/manual_pictures.h"

using namespace maqueta;
using tests::waitMs;

class ApplicationPicturesTest : public tests::ManualPictures {
    Q_OBJECT

    // The Service's selector is misspelt, and the last kind is only stored.
    QString writeLibrary() const {
        return write("library/library.yaml", R"(apiVersion: apps/v1
kind: Deployment
metadata: {name: catalogue}
spec:
  replicas: 2
  selector: {matchLabels: {app: catalogue}}
  template:
    metadata: {labels: {app: catalogue}}
    spec:
      containers:
        - {name: web, image: nginx, ports: [{containerPort: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: catalogue}
spec: {selector: {app: catalog}, ports: [{port: 80}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: readers}
spec: {policyName: readers, validationActions: [Deny]}
)");
    }

private Q_SLOTS:
    void initTestCase() { prepareAll(); }
    void cleanup() { finishOne(); }

    void anApplicationIsEdited() {
        openShop({.size = {1600, 1000}});
        stage_.show(Qt::Key_4);
        stage_.canvas()->select({stage_.deployment("web")});
        stage_.trigger("editObject");
        shoot("application");
    }

    void yamlIsEdited() {
        openNew("newBlog");
        stage_.show(Qt::Key_4);
        stage_.canvas()->select({stage_.deployment("blog")});
        stage_.trigger("editYaml");
        shoot("yaml");
    }

    void anApplicationIsBuilt() {
        openNew("newEmpty");
        stage_.show(Qt::Key_4);
        const auto drop = [&](const char* entry,
                              const std::function<bool(const views::Part&)>& isTarget) {
            const QVector<views::Part> parts = stage_.canvas()->parts();
            const auto target = std::ranges::find_if(parts, isTarget);
            const std::unique_ptr<QMimeData> mime(views::dragOf(entry));
            QVERIFY(stage_.drop(*mime, target == parts.end() ? QPoint(500, 250)
                                                             : stage_.centreOf(*target)));
            stage_.session().pause();
            stage_.settle();
            stage_.wait(30);
        };

        drop("deployment", [](const views::Part&) { return false; });
        drop("service", [](const views::Part& part) { return part.object.kind == "Deployment"; });
        drop("ingress", [](const views::Part& part) { return part.object.kind == "Service"; });
        shoot("build");
    }

    void ownFilesAreOpenedFixedAndSaved() {
        openNew("newEmpty");
        openPaths({writeLibrary()});
        QDialog* review = shownDialog();
        QVERIFY(review);
        QTRY_VERIFY_WITH_TIMEOUT(tests::buttonOf(*review, "Apply") &&
                                     tests::buttonOf(*review, "Apply")->isEnabled(),
                                 waitMs);
        shoot("open-files", review);

        tests::clickButton(*review, "Apply");
        QTRY_VERIFY_WITH_TIMEOUT(stage_.window().isWindowModified(), waitMs);
        stage_.session().pause();
        stage_.settle();
        stage_.goTo(sim::Time{} + sim::seconds(150));
        stage_.show(Qt::Key_4);
        stage_.key(Qt::Key_F8);
        shoot("broken-reference");

        stage_.key(Qt::Key_Return);
        stage_.settle();
        stage_.wait(5);
        stage_.trigger("saveBack");
        const QRect path(0, 40, 820, 40);
        shoot("save-to-files", shownDialog<app::WriteDialog>(), path);
    }

    void aRepositoryHasVariants() {
        const QByteArray deployment = R"(apiVersion: extensions/v1beta1
kind: Deployment
metadata: {name: catalogue}
spec:
  template:
    metadata: {labels: {app: catalogue}}
    spec: {containers: [{name: web, image: "${REGISTRY}/catalogue:TAG"}]}
)";
        for (const char* variant : {"staging", "production"})
            write(QString("repository/%1/catalogue.yaml").arg(variant),
                  QByteArray(deployment).replace("TAG", variant));

        openNew("newEmpty");
        openPaths({stage_.folder() + "/repository"});
        QDialog* review = shownDialog();
        QVERIFY(review);
        QTRY_VERIFY_WITH_TIMEOUT(tests::buttonOf(*review, "Apply") &&
                                     tests::buttonOf(*review, "Apply")->isEnabled(),
                                 waitMs);
        shoot("variant", review);
    }

    void aRealClusterIsAsked() {
        openShop({.size = {1600, 1000}});
        const auto document =
            dump::importDump({.objects = app::madeCluster(120, 2500)}, {.source = "dump.json"});
        const QString path = stage_.folder() + "/production.maqueta";
        QVERIFY(document && app::saveDocument(*document, path.toStdString()));
        stage_.session().open(path);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.now().origin, waitMs);
        stage_.settle();
        stage_.session().pause();
        stage_.settle();
        stage_.goTo(sim::Time{} + sim::seconds(60));
        shoot("imported");

        stage_.trigger("weakSpots");
        QTRY_VERIFY_WITH_TIMEOUT(stage_.now().whatIf->spots, waitMs);
        shoot("weak-spots");

        stage_.trigger("whatIfLost");
        QTRY_VERIFY_WITH_TIMEOUT(QApplication::activePopupWidget(), waitMs);
        auto* line = QApplication::activePopupWidget()->findChild<QLineEdit*>();
        QTest::keyClicks(line, "zone b");
        QTest::keyClick(line, Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.now().whatIf->afterwards && !stage_.now().run &&
                                     !stage_.now().whatIf->fitting &&
                                     stage_.picture().now == stage_.now().whatIf->answer->ended,
                                 waitMs);
        shoot("own-cluster");
    }

    void aViewIsExported() {
        openNew("newBlog");
        stage_.key(Qt::Key_E, Qt::ControlModifier);
        QDialog* dialog = shownDialog();
        QVERIFY(dialog);
        tests::choiceOf(*dialog, "What")->setCurrentText("Print layout");
        shoot("export", dialog);
    }

    void aFigureIsCorrected() {
        stage_.openFigure();
        stage_.findCallsIn(stage_.writeSources());
        shoot("find-calls", stage_.foundCalls());

        tests::clickButton(*stage_.foundCalls(), "Draw the ticked calls");
        QTRY_VERIFY_WITH_TIMEOUT(!stage_.foundCalls(), waitMs);
        stage_.figure().select({stage_.deployment("billing")});
        shoot("figure-editor", stage_.dialog());
    }

    void aNoteIsAdded() {
        openNew("newBlog");
        stage_.show(Qt::Key_4);
        stage_.canvas()->select({views::objectPart("StatefulSet", "default", "posts")});
        stage_.trigger("addNote");
        QTest::keyClicks(QApplication::focusWidget(), "Each pod keeps its own volume.");
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return, Qt::ControlModifier);
        shoot("note");
    }
};

MAQUETA_PICTURES_TEST(ApplicationPicturesTest)
#include "application_pictures_test.moc"
