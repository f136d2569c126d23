// File > Export, as a person goes through it: the box, its preview, the file; and the clipboard.
#include "app/window/dialogs/export_dialog.h"
#include "app/window/files/picture_saver.h"
#include "document/document.h"
#include "document/picture_file.h"
#include "test_program.h"
#include "window/laptop_screen.h"
#include "window/window_stage.h"

#include <QClipboard>
#include <QFile>
#include <QFileDialog>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QSpinBox>
#include <QtEndian>

using namespace maqueta;
using tests::waitMs;
using views::Part;

class ExportBoxTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;

    app::ExportDialog* box() const {
        return stage_.window().findChild<app::ExportDialog*>(QStringLiteral("export"));
    }
    app::ExportDialog* openBox() {
        stage_.key(Qt::Key_E, Qt::ControlModifier);
        [&] { QTRY_VERIFY_WITH_TIMEOUT(box() && box()->isVisible(), waitMs); }();
        return box();
    }
    QComboBox* field(const char* name) const {
        for (auto* f : box()->findChildren<QComboBox*>())
            if (f->accessibleName() == QLatin1String(name)) return f;
        qWarning("there is no field %s", name);
        return nullptr;
    }
    QLineEdit* titleField() const {
        return box()->findChild<app::ExportFields*>()->findChild<QLineEdit*>(
            {}, Qt::FindDirectChildrenOnly);
    }
    QCheckBox* mark(const char* name) const {
        for (auto* c : box()->findChildren<QCheckBox*>())
            if (c->text() == QLatin1String(name)) return c;
        qWarning("there is no mark %s", name);
        return nullptr;
    }
    QImage preview() const {
        for (auto* label : box()->findChildren<QLabel*>())
            if (label->accessibleName() == QLatin1String("Preview"))
                return label->pixmap().toImage();
        return {};
    }
    // Enter in the box, a name in the one that follows.
    void exportTo(const QString& path) {
        const bool asked =
            stage_.withBox([&] { QTest::keyClick(box(), Qt::Key_Return); },
                           [&](QWidget* next) {
                               auto* files = qobject_cast<QFileDialog*>(next);
                               QVERIFY(files);
                               files->findChild<QLineEdit*>()->setText(path);
                               QTest::keyClick(files->findChild<QLineEdit*>(), Qt::Key_Return);
                           });
        QVERIFY(asked);
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(path), waitMs);
    }
    // The dialog is modal too, so the box that `opens` brings is looked for by its type.
    void saveWith(const std::function<void()>& opens, const QString& path) {
        QTimer look;
        connect(&look, &QTimer::timeout, &look, [&] {
            auto* files = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
            if (!files) return;
            look.stop();
            files->findChild<QLineEdit*>()->setText(path);
            QTest::keyClick(files->findChild<QLineEdit*>(), Qt::Key_Return);
        });
        look.start(20);
        opens();
        QTRY_VERIFY_WITH_TIMEOUT(!look.isActive(), waitMs);
    }
    void hideBox(const char* name) {
        auto* canvas = box()->findChild<views::FigureCanvas*>();
        const Part part = views::objectPart("Deployment", "default", name);
        QTRY_VERIFY_WITH_TIMEOUT(!canvas->boxOf(part).isNull(), waitMs);
        QTest::mouseClick(canvas->viewport(), Qt::LeftButton, {},
                          canvas->mapFromScene(canvas->boxOf(part).center()));
        QTest::keyClick(canvas, Qt::Key_Delete);
        QTRY_VERIFY_WITH_TIMEOUT(canvas->boxOf(part).isNull(), waitMs);
    }
    QByteArray read(const QString& path) const {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

private Q_SLOTS:
    void initTestCase() { stage_.open(); }
    void cleanupTestCase() { stage_.close(); }

    void aPictureIsWrittenWithTwoKeys() {
        openBox();
        QTRY_VERIFY_WITH_TIMEOUT(!preview().isNull(), waitMs);
        const QString path = stage_.folder() + "/one.svg";
        exportTo(path);
        QVERIFY(read(path).contains("worker-4"));
        QVERIFY(read(path).contains(R"(width="170mm")"));
    }

    void everyFieldHasANameForScreenReaders() {
        openBox();
        for (auto* f : box()->findChildren<QComboBox*>()) QVERIFY(!f->accessibleName().isEmpty());
        for (auto* c : box()->findChildren<QCheckBox*>()) QVERIFY(!c->text().isEmpty());
        QTest::keyClick(box(), Qt::Key_Escape);
        QTRY_VERIFY_WITH_TIMEOUT(!box(), waitMs);
    }

    void thePreviewFollowsAndTheChoiceIsKept() {
        stage_.canvas()->select({{.kind = Part::Kind::Machine, .machine = "worker-1"}});
        openBox();
        QTRY_VERIFY_WITH_TIMEOUT(!preview().isNull(), waitMs);
        const QSize whole = preview().size();
        field("Format")->setCurrentIndex(field("Format")->findText("Pixel picture (PNG)"));
        field("What")->setCurrentIndex(field("What")->findText("What is selected"));
        QVERIFY(field("Scale")->isVisible());
        field("Theme")->setCurrentIndex(field("Theme")->findText("Dark"));
        field("Scale")->setCurrentIndex(field("Scale")->findText("4×"));
        mark("Caption below")->setChecked(false);
        QVERIFY(!mark("Legend")->isVisible());
        QTRY_VERIFY_WITH_TIMEOUT(preview().size() != whole, waitMs);
        QVERIFY(qGray(preview().pixel(5, 5)) < 60);
        const QString path = stage_.folder() + "/chosen.png";
        exportTo(path);
        const QImage written(path);
        QVERIFY(written.width() > 800 && written.width() < 1400);
        QVERIFY(qGray(written.pixel(5, 5)) < 60);

        openBox();
        QCOMPARE(field("Format")->currentText(), QString("Pixel picture (PNG)"));
        QCOMPARE(field("Theme")->currentText(), QString("Dark"));
        QCOMPARE(field("Scale")->currentText(), QString::fromUtf8("4×"));
        QVERIFY(!mark("Caption below")->isChecked());
        field("Format")->setCurrentIndex(field("Format")->findText("Page (PDF)"));
        QVERIFY(!field("Scale")->isVisible());
        QTest::keyClick(box(), Qt::Key_Escape);
        QTRY_VERIFY_WITH_TIMEOUT(!box(), waitMs);
    }

    void dataIsPreviewedAsTextAndADiagramAsAPicture() {
        openBox();
        const auto text = [&] { return box()->findChild<QPlainTextEdit*>()->toPlainText(); };
        field("Format")->setCurrentIndex(field("Format")->findText("What was deployed (YAML)"));
        QTRY_VERIFY_WITH_TIMEOUT(text().startsWith("apiVersion:"), waitMs);
        QVERIFY(!field("Theme")->isVisible());
        field("Format")->setCurrentIndex(field("Format")->findText("Diagram as text (Mermaid)"));
        QTRY_VERIFY_WITH_TIMEOUT(!box()->findChild<QPlainTextEdit*>()->isVisible(), waitMs);
        QVERIFY(!preview().isNull());
        QCOMPARE(field("What")->count(), 1);
        QCOMPARE(field("What")->currentText(), QString("Architecture: who talks to whom"));
        const QString path = stage_.folder() + "/shop.mmd";
        exportTo(path);
        QVERIFY(read(path).contains("worker-4"));
    }

    void aPictureThatIsDroppedIsOpenedAgain() {
        stage_.goTo(sim::Time{} + sim::seconds(62));
        const std::string then = stage_.now().fingerprint;
        openBox();
        field("Format")->setCurrentIndex(field("Format")->findText("Vector picture (SVG)"));
        QVERIFY(mark("Embed the simulation")->isChecked());
        const QString path = stage_.folder() + "/again.svg";
        exportTo(path);
        const QByteArray written = read(path);
        stage_.goTo(sim::Time{} + sim::seconds(40));
        QVERIFY(stage_.now().fingerprint != then);
        QMimeData mime;
        mime.setUrls({QUrl::fromLocalFile(path)});
        QVERIFY(stage_.drop(mime, {300, 200}));
        stage_.session().pause();
        QTRY_VERIFY_WITH_TIMEOUT(stage_.picture().now >= sim::Time{} + sim::seconds(62), waitMs);
        stage_.goTo(sim::Time{} + sim::seconds(62));
        QCOMPARE(stage_.now().fingerprint, then);
        // It is a cluster without a file: saving asks for one, the picture stays.
        QVERIFY(stage_.withBox([&] { stage_.key(Qt::Key_S, Qt::ControlModifier); },
                               [&](QWidget* next) {
                                   QVERIFY(qobject_cast<QFileDialog*>(next));
                                   QTest::keyClick(next, Qt::Key_Escape);
                               }));
        QCOMPARE(read(path), written);
    }

    void aJobThatThrowsIsReported() {
        base::exceptionHandler = [](const char*) {};
        const auto withoutNet = qScopeGuard([] { base::exceptionHandler = nullptr; });
        auto* saver = stage_.window().findChild<app::PictureSaver*>();
        const QSignalSpy refused(stage_.window().captionStrip(), &views::CaptionStrip::notified);
        const auto load = []() -> base::Result<lessons::Lesson> {
            throw std::runtime_error("out of cheese");
        };
        QVERIFY(stage_.withBox(
            [&] {
                saver->exportLesson({"broken", load});
            },
            [&](QWidget* files) {
                files->findChild<QLineEdit*>()->setText(stage_.folder() + "/broken.html");
                QTest::keyClick(files->findChild<QLineEdit*>(), Qt::Key_Return);
            }));
        QCOMPARE(refused.size(), 1);
        QVERIFY(refused[0][1].toBool());
        QVERIFY(refused[0][0].toString().contains("out of cheese"));
    }

    void aFilmIsWrittenFromHereOn() {
        openBox();
        if (field("Format")->findText("Animation (GIF)") < 0) QSKIP("built without libgif");
        field("Format")->setCurrentIndex(field("Format")->findText("Animation (GIF)"));
        QVERIFY(!mark("Transparent: no background")->isVisible());
        auto* length = box()->findChild<QSpinBox*>();
        QVERIFY(length->isVisible());
        QCOMPARE(length->accessibleName(), QString("Length"));
        length->setValue(1);
        field("Scale")->setCurrentIndex(field("Scale")->findText(QString::fromUtf8("1×")));
        const QString path = stage_.folder() + "/film.gif";
        const QSize previewed = box()->options().size;
        exportTo(path);
        const QByteArray gif = read(path);
        QVERIFY(gif.startsWith("GIF89a"));
        QCOMPARE(QSize(qFromLittleEndian<quint16>(gif.data() + 6),
                       qFromLittleEndian<quint16>(gif.data() + 8)),
                 previewed);
    }

    void theClipboardHasPixelsAndShapes() {
        stage_.key(Qt::Key_C, Qt::ControlModifier | Qt::ShiftModifier);
        stage_.settle();
        const QMimeData* copied = QApplication::clipboard()->mimeData();
        QVERIFY(copied->hasImage());
        QVERIFY(copied->data("image/svg+xml").contains("worker-4"));
        QVERIFY(!document::documentInPicture(copied->data("image/svg+xml").toStdString()));
    }

    void theApplicationLeavesWithATitleAndOnAPage() {
        openBox();
        field("Format")->setCurrentIndex(field("Format")->findData(int(views::PictureFormat::Svg)));
        field("View")->setCurrentIndex(field("View")->findText("Application"));
        field("Page")->setCurrentIndex(field("Page")->findText("Slide, 16:9"));
        QVERIFY(!field("Theme")->isVisible() && !mark("Caption below")->isVisible());
        QLineEdit* title = nullptr;
        for (auto* edit : box()->findChildren<QLineEdit*>())
            if (edit->accessibleName() == QLatin1String("Title")) title = edit;
        QTest::keyClicks(title, "Our <shop>");
        mark("As written, without state")->setChecked(true);
        const auto tells = [&](const QString& text) {
            const auto labels = box()->findChildren<QLabel*>();
            return std::any_of(labels.begin(), labels.end(),
                               [&](auto* l) { return l->text().startsWith(text); });
        };
        QTRY_VERIFY_WITH_TIMEOUT(tells(QString::fromUtf8("340 × 191 mm")), waitMs);
        QVERIFY2(box()->height() <= 700 && box()->width() <= 1366,
                 qPrintable(QString::number(box()->height())));
        const QString path = stage_.folder() + "/slide.svg";
        exportTo(path);
        QVERIFY(read(path).contains(">Our &lt;shop&gt;<") && !read(path).contains("pods ready"));
        QTRY_VERIFY_WITH_TIMEOUT(!box(), waitMs);

        openBox();
        QCOMPARE(field("Page")->currentText(), QString("Slide, 16:9"));
        field("Format")->setCurrentIndex(
            field("Format")->findText("The application as data (JSON)"));
        QCOMPARE(field("View")->currentText(), QString("Application"));
        QTRY_VERIFY_WITH_TIMEOUT(
            box()->findChild<QPlainTextEdit*>()->toPlainText().contains("Service/default/web"),
            waitMs);
        QTest::keyClick(box(), Qt::Key_Escape);
        QTRY_VERIFY_WITH_TIMEOUT(!box(), waitMs);
    }

    void aFigureIsLaidOutOnceAndOffTheWindowsThread() {
        QTRY_VERIFY_WITH_TIMEOUT(!box(), waitMs);
        openBox();
        field("Format")->setCurrentIndex(field("Format")->findData(int(views::PictureFormat::Svg)));
        field("View")->setCurrentIndex(int(cluster::Subject::Application));
        field("What")->setCurrentText("Print layout");
        field("Page")->setCurrentIndex(0);
        auto* shown = box()->findChild<app::ExportPreview*>();
        const auto returnsBeforeTheLayout = [&] {
            shown->showExport({box()->format(), box()->options()});
            return shown->findChild<QProgressBar*>()->isVisible();
        };
        QSignalSpy drawn(shown, &app::ExportPreview::titleFound);

        QVERIFY(returnsBeforeTheLayout());
        QTRY_VERIFY_WITH_TIMEOUT(!drawn.isEmpty(), waitMs);
        QTest::keyClicks(titleField(), "A title");
        QVERIFY(box()->options().figure->title.endsWith("A title"));
        QVERIFY(!returnsBeforeTheLayout());

        field("Page")->setCurrentIndex(int(views::Page::Slide));
        QVERIFY(returnsBeforeTheLayout());
        box()->reject();
    }

    void aFigureIsCorrectedInItsPreviewAndKept() {
        stage_.key(Qt::Key_4);
        const auto objects = stage_.now().frame.application;
        QVERIFY(openBox());
        field("Format")->setCurrentIndex(0);
        field("What")->setCurrentText("Print layout");
        auto* canvas = box()->findChild<views::FigureCanvas*>();
        const Part web = views::objectPart("Deployment", "default", "web");
        QTRY_VERIFY_WITH_TIMEOUT(!canvas->boxOf(web).isNull(), waitMs);

        QTest::mouseClick(canvas->viewport(), Qt::LeftButton, {},
                          canvas->mapFromScene(canvas->boxOf(web).center()));
        QTest::keyClick(canvas, Qt::Key_F2);
        QTest::keyClicks(canvas->findChild<QLineEdit*>(), "Front <door>");
        QTest::keyClick(canvas->findChild<QLineEdit*>(), Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(canvas->spoken(web).contains("Front <door>"), waitMs);

        QTest::keyClick(canvas, Qt::Key_Left, Qt::ControlModifier);
        QTest::keyClick(canvas, Qt::Key_W);
        QTest::keyClick(canvas, Qt::Key_Return);
        const application::SideFile made = box()->corrections();
        QVERIFY(made.layout.isMoved);
        QCOMPARE(made.calls.size(), 1U);

        QTest::keyClick(canvas, Qt::Key_Delete);
        QTRY_VERIFY_WITH_TIMEOUT(canvas->boxOf(web).isNull(), waitMs);
        QTest::keyClick(canvas, Qt::Key_Z, Qt::ControlModifier);
        mark("Embed the simulation")->setChecked(true);
        const QString path = stage_.folder() + "/corrected.svg";
        exportTo(path);
        QVERIFY(
            document::fromFileContent(read(path).toStdString(), "corrected.svg").value().figure ==
            made);

        stage_.settle();
        QVERIFY(stage_.now().frame.application == objects);
        stage_.window().findChild<app::PictureSaver*>()->copy();
        stage_.settle();
        QVERIFY(QApplication::clipboard()
                    ->mimeData()
                    ->data("image/svg+xml")
                    .contains("Front &lt;door&gt;"));
    }

    void eachCorrectionBelongsToTheDocumentAtOnce() {
        stage_.close();
        stage_.open();
        stage_.key(Qt::Key_4);
        QVERIFY(openBox());
        field("What")->setCurrentText("Print layout");
        const auto inDocument = [&] {
            const auto& side = stage_.now().frame.options().sideFile;
            return side ? *side : application::SideFile();
        };
        hideBox("web");
        hideBox("cart");
        QTRY_COMPARE_WITH_TIMEOUT(inDocument().hidden.size(), 2U, waitMs);

        const QString copy = stage_.folder() + "/copy.maqueta",
                      saved = stage_.folder() + "/s.maqueta";
        stage_.session().keepCopyAt(copy);
        stage_.session().autosave();
        saveWith([&] { QTest::keyClick(box(), Qt::Key_S, Qt::ControlModifier); }, saved);
        for (const QString& path : {copy, saved}) {
            QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(path), waitMs);
            QVERIFY(document::fromFileContent(read(path).toStdString(), "").value().figure ==
                    box()->corrections());
        }

        // The letters of a title are one step.
        auto* title = titleField();
        const std::string foundTitle = inDocument().title;
        QTest::keyClicks(title, " for the class");
        QTRY_VERIFY_WITH_TIMEOUT(inDocument().title.ends_with("class"), waitMs);
        QTest::keyClick(title, Qt::Key_Z, Qt::ControlModifier);
        QTRY_COMPARE_WITH_TIMEOUT(title->text().toStdString(), foundTitle, waitMs);
        QTest::keyClick(title, Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
        QTRY_VERIFY_WITH_TIMEOUT(title->text().endsWith("class"), waitMs);
        box()->reject();
        QTRY_VERIFY_WITH_TIMEOUT(!box(), waitMs);
        stage_.session().undo();
        stage_.settle();
        QCOMPARE(inDocument().title, foundTitle);
        stage_.session().undo();
        stage_.settle();
        QCOMPARE(inDocument().hidden.size(), 1U);

        // The dialog goes on in the same list, and leaves the cluster's actions alone.
        const std::size_t steps = stage_.now().edits.size();
        QVERIFY(openBox());
        field("What")->setCurrentText("Print layout");
        for (int i = 0; i < 4; ++i) QTest::keyClick(box(), Qt::Key_Z, Qt::ControlModifier);
        QTRY_VERIFY_WITH_TIMEOUT(box()->corrections().empty(), waitMs);
        stage_.settle();
        QCOMPARE(std::ranges::count(stage_.now().edits, true, &app::EditInfo::undone), 3);
        QCOMPARE(stage_.now().edits.size(), steps);
    }

    void aSideFileThatCannotBeWrittenLooksLikeAFailure() {
        QVERIFY(box());
        const QString link = stage_.folder() + "/nowhere.yaml";
        QVERIFY(QFile::link(stage_.folder() + "/gone/side.yaml", link));
        saveWith([&] { Q_EMIT box()->findChild<app::CorrectionsBar*>()->saveWanted(); }, link);

        const auto* failure = box()->findChild<QLabel*>("wrong");
        QVERIFY(failure->isVisible());
        QVERIFY2(failure->text().contains(".yaml"), qPrintable(failure->text()));
        box()->reject();
    }
};

static int runExportBoxTest(int argc, char** argv) {
    return tests::runOnALaptop<ExportBoxTest>(argc, argv);
}

MAQUETA_TEST_MAIN(runExportBoxTest)
#include "export_test.moc"
