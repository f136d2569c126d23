// The same manifests give one figure: on the command line, in the window, and after their picture
// was opened again. The long set also tries the applications in MAQUETA_TEST_DATA.
#include "app/program.h"
#include "app/window/course/browser/path_sorter.h"
#include "app/window/dialogs/export_dialog.h"
#include "app/window/dialogs/import_review.h"
#include "document/picture_file.h"
#include "window/window_stage.h"

#include <QDir>
#include <QFileDialog>

using namespace maqueta;
using tests::waitMs;

class OneFigureTest : public tests::ProgramTest {
    Q_OBJECT

    tests::WindowStage stage_;
    const QString harbour_ = tests::sourcePath("tests/data/part_of_harbour.yaml");

    app::ExportDialog* dialog() const { return stage_.window().findChild<app::ExportDialog*>(); }
    app::ImportReview* review() const { return stage_.window().findChild<app::ImportReview*>(); }

    QCheckBox* asWrittenBox() const {
        const auto boxes = dialog()->findChildren<QCheckBox*>();
        return *std::ranges::find(boxes, QString("As written, without state"), &QCheckBox::text);
    }

    // An SVG without its document, and without the default font of groups, which no text uses.
    QString drawingIn(const QString& file) const {
        static const QRegularExpression inside("<metadata>.*</metadata>\\s*",
                                               QRegularExpression::DotMatchesEverythingOption);
        static const QRegularExpression unusedFont("^font-family=.*$",
                                                   QRegularExpression::MultilineOption);
        return QString::fromUtf8(read(file)).remove(inside).remove(unusedFont);
    }

    QString draw(const QStringList& words, const QString& file) const {
        const tests::Ending ending =
            start(QStringList{"export", "--subject", "application", "--to", file} + words);
        [&] { QVERIFY2(ending.status == 0, qPrintable(ending.errors)); }();
        return ending.errors;
    }

    void open(const QString& path) { stage_.window().findChild<app::PathSorter*>()->open({path}); }

    // Nothing is changed in the dialog that asks how the files are applied.
    void openManifests(const QString& path) {
        open(path);
        const auto applyButton = [&]() -> QPushButton* {
            for (auto* button :
                 review() ? review()->findChildren<QPushButton*>() : QList<QPushButton*>())
                if (button->text().startsWith("Apply") && button->isEnabled()) return button;
            return nullptr;
        };
        QTRY_VERIFY_WITH_TIMEOUT(applyButton(), 6 * waitMs);
        applyButton()->click();

        QTRY_VERIFY_WITH_TIMEOUT(!stage_.now().undoText.isEmpty(), waitMs);
        stage_.session().pause();
        stage_.settle();
        stage_.goTo(stage_.picture().now + sim::minutes(6)); // Some probes wait for three.
        stage_.key(Qt::Key_4);
    }

    void openDialog() {
        stage_.key(Qt::Key_E, Qt::ControlModifier);
        QTRY_VERIFY_WITH_TIMEOUT(dialog() && dialog()->isVisible(), waitMs);
    }

    void exportTo(const QString& file) {
        dialog()->findChild<app::EmbedChoice*>()->findChild<QCheckBox*>()->setChecked(true);
        QVERIFY(stage_.withBox([&] { QTest::keyClick(dialog(), Qt::Key_Return); },
                               [&](QWidget* files) {
                                   auto* name = files->findChild<QLineEdit*>();
                                   name->setText(folder_.filePath(file));
                                   QTest::keyClick(name, Qt::Key_Return);
                               }));
        QTRY_VERIFY_WITH_TIMEOUT(!read(file).isEmpty() && !dialog(), 6 * waitMs);
    }

private Q_SLOTS:
    void init() {
        for (const QString& file : QDir(folder_.path()).entryList(QDir::Files))
            QFile::remove(folder_.filePath(file));
    }
    void cleanup() { stage_.close(); }

    void allThreeAreTheSame_data() {
        QTest::addColumn<QString>("path");
        const auto others = tests::quickOrLong(QString(), tests::outsideDataPath("applications"));
        for (const QString& folder : {tests::sourcePath("resources/examples"), others})
            if (!folder.isEmpty())
                for (const QFileInfo& file : QDir(folder).entryInfoList({"*.yaml"}))
                    QTest::newRow(qPrintable(file.fileName())) << file.filePath();
        QTest::newRow("harbour") << harbour_;
    }
    void allThreeAreTheSame() {
        QFETCH(QString, path);
        stage_.open();
        const QStringList apply{"--apply", path, "--with-secrets"};
        draw(apply + QStringList{"--no-state"}, "written.svg");
        const bool hasState = !draw(apply, "usual.svg").contains("drawn as written");
        QVERIFY(drawingIn("written.svg").count("<text") > 3);

        openManifests(path);
        openDialog();
        QVERIFY(asWrittenBox()->isChecked());
        exportTo("window-written.svg");
        openDialog();
        asWrittenBox()->setChecked(!hasState);
        exportTo("window-usual.svg");

        for (const QString file : {"written.svg", "usual.svg"}) {
            QCOMPARE(drawingIn("window-" + file).split('\n'), drawingIn(file).split('\n'));
            for (const QString& picture : {file, "window-" + file}) {
                draw({picture}, "again.svg");
                QVERIFY2(drawingIn("again.svg") == drawingIn(file), qPrintable(picture));
            }
        }

        stage_.close();
        stage_.open();
        open(folder_.filePath("usual.svg"));
        QTRY_VERIFY_WITH_TIMEOUT(stage_.now().frame.options().sideFile, 6 * waitMs);
        QTRY_COMPARE_WITH_TIMEOUT(stage_.canvas()->subject(), cluster::Subject::Application,
                                  waitMs);
        openDialog();
        QCOMPARE(asWrittenBox()->isChecked(), !hasState);
        exportTo("reopened.svg");
        QVERIFY(drawingIn("reopened.svg") == drawingIn("usual.svg"));
    }

    void aReopenedPictureKeepsItsColoursAndItsTroubles() {
        write("lacking.yaml", R"({apiVersion: v1, kind: Pod, metadata: {name: gate}, spec:
            {containers: [{name: main, image: nginx, envFrom: [{secretRef: {name: absent}}]}]}})");

        draw({"--apply", harbour_, "--apply", "lacking.yaml", "--at", "3m", "--with-secrets"},
             "first.svg");
        draw({"first.svg"}, "again.svg");
        QVERIFY(drawingIn("first.svg").contains("CreateContainerConfigError"));
        QCOMPARE(drawingIn("again.svg").split('\n'), drawingIn("first.svg").split('\n'));
    }

    void aReopenedPictureKeepsItsCalls() {
        draw({"--apply", harbour_, "--no-state", "--with-secrets"}, "harbour.svg");
        draw({"harbour.svg"}, "harbour.mmd");
        for (const char* drawn :
             {"Gateway", "/berths", "[(\"register", "[[\"signals", "fill", ":4000"})
            QVERIFY2(read("harbour.mmd").contains(drawn), drawn);
    }

    void aSavedPictureStillOpens() {
        draw({tests::sourcePath("tests/data/documents/harbour.svg")}, "saved.mmd");
        draw({"--apply", harbour_, "--no-state"}, "fresh.mmd");
        QCOMPARE(read("saved.mmd"), read("fresh.mmd"));
    }

    void correctionsFollowARenamedWorkload() {
        stage_.open();
        application::SideFile side{.calls = {{"Deployment/default/mail", "cart"}},
                                   .labels = {{"mail", "Post"}}};
        side.layout.boxes["Deployment/default/mail"] = {0, 0, 100, 40};
        stage_.session().change(&app::DocumentEditor::setFigure, side);

        stage_.key(Qt::Key_4);
        stage_.settle();
        stage_.canvas()->select({views::objectPart("Deployment", "default", "mail")});
        stage_.key(Qt::Key_F2);
        QTest::keyClicks(stage_.canvas()->findChild<QLineEdit*>(), "letters");
        QTest::keyClick(stage_.canvas()->findChild<QLineEdit*>(), Qt::Key_Return);

        const auto saved = [&] { return *stage_.now().frame.options().sideFile; };
        stage_.settle();
        QTRY_VERIFY_WITH_TIMEOUT(saved().labels.contains("letters"), waitMs);
        QCOMPARE(saved().calls.front().from, std::string("Deployment/default/letters"));
        QVERIFY(saved().layout.boxes.contains("Deployment/default/letters"));

        stage_.session().undo();
        QTRY_VERIFY_WITH_TIMEOUT(saved() == side, waitMs);
    }
};

MAQUETA_TEST(OneFigureTest)
#include "one_figure_test.moc"
