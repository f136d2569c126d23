// Documents in the window: a file that somebody else wrote to is asked about, with the mouse or by
// keys; work of several runs that ended unexpectedly is looked at without losing any; names are
// shown as they are.
#include "app/storage/document_file.h"
#include "app/window/files/document_files.h"
#include "document/document.h"
#include "test_program.h"
#include "views/style/system_keys.h"
#include "window/window_stage.h"

#include <QAbstractButton>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QDir>
#include <QFile>
#include <QFileDialog>
#include <QFileOpenEvent>
#include <QLineEdit>
#include <QMessageBox>
#include <QPointer>
#include <QPushButton>

using namespace maqueta;

class WindowFilesTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;

    QString file(const QString& name) const { return stage_.folder() + '/' + name; }
    static std::uint64_t seedOf(const QString& path) {
        const auto document = app::loadDocument(path.toStdString());
        return document ? document->seed : 0;
    }
    // Of a small cluster whose worker lost its power.
    static void write(const QString& path, std::uint64_t seed) {
        document::Document d;
        d.topology = cluster::makeTopology(1, 1);
        d.seed = seed;
        d.journal.add(sim::Time{} + sim::seconds(1), cluster::PowerOff{"worker-1"});
        d.cursor = sim::Time{} + sim::seconds(2);
        QVERIFY(app::saveDocument(d, path.toStdString()).ok());
    }
    void save(const QString& path) {
        stage_.session().save(path);
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(path), tests::waitMs);
        QTRY_VERIFY_WITH_TIMEOUT(!stage_.window().isWindowModified(), tests::waitMs);
    }
    void cutPower(const char* machine) {
        stage_.session().act(cluster::PowerOff{machine});
        QTRY_VERIFY_WITH_TIMEOUT(stage_.window().isWindowModified(), tests::waitMs);
    }
    // Ctrl+S, and that key in the question.
    void saveAndAnswer(Qt::Key key) {
        bool answered = false;
        const auto answer = [&](QWidget* box) {
            const QPointer<QWidget> asked = qobject_cast<QMessageBox*>(box);
            const auto isGone = [&] { return !asked || !asked->isVisible(); };
            // A new box may not take the first key. A button that is pressed by its key shows it
            // for a moment.
            const auto press = [&] {
                if (isGone()) return true;
                const auto buttons = box->findChildren<QAbstractButton*>();
                if (std::any_of(buttons.begin(), buttons.end(),
                                std::mem_fn(&QAbstractButton::isDown)))
                    return false;
                if (box->isActiveWindow())
                    QTest::keyClick(box, key,
                                    key == Qt::Key_Escape ? Qt::NoModifier : Qt::AltModifier);
                else
                    box->activateWindow();
                return false;
            };
            answered = asked && QTest::qWaitFor(press, tests::waitMs);
            if (!answered) box->close();
        };
        QVERIFY(stage_.withBox([&] { stage_.key(Qt::Key_S, Qt::ControlModifier); }, answer));
        QVERIFY(answered);
    }
    app::RecoveryBar* bar() const { return stage_.window().findChild<app::RecoveryBar*>(); }
    QComboBox* choice() const { return bar()->findChild<QComboBox*>(); }
    void press(const QString& text) {
        for (auto* button : bar()->findChildren<QPushButton*>())
            if (button->text() == text) QTest::mouseClick(button, Qt::LeftButton);
    }

private Q_SLOTS:
    void cleanup() { stage_.close(); }

    void whatOthersWroteIsAskedAbout() {
        if (views::onMac) QSKIP("the buttons of a Mac have no letters to press");
        stage_.open();
        const QString path = file("shared.maqueta");
        const QString beside = file("shared (2).maqueta");
        save(path);
        cutPower("worker-1");
        write(path, 77);
        saveAndAnswer(Qt::Key_Escape);
        stage_.settle();
        QCOMPARE(seedOf(path), std::uint64_t{77});
        QVERIFY(stage_.window().isWindowModified());
        saveAndAnswer(Qt::Key_K); // keep both
        QTRY_VERIFY_WITH_TIMEOUT(!stage_.window().isWindowModified(), tests::waitMs);
        QCOMPARE(seedOf(path), std::uint64_t{77});
        QVERIFY(seedOf(beside) != 77 && seedOf(beside) != 0);
        QVERIFY(stage_.window().windowTitle().contains("shared (2)"));

        cutPower("worker-2");
        write(beside, 78);
        saveAndAnswer(Qt::Key_O); // overwrite
        QTRY_VERIFY_WITH_TIMEOUT(!stage_.window().isWindowModified(), tests::waitMs);
        QVERIFY(seedOf(beside) != 78);

        cutPower("worker-3");
        write(beside, 79);
        saveAndAnswer(Qt::Key_T); // take theirs
        QTRY_COMPARE_WITH_TIMEOUT(stage_.picture().machines.size(),
                                  cluster::makeTopology(1, 1).machines.size(), tests::waitMs);
        QCOMPARE(seedOf(beside), std::uint64_t{79});
    }

    void aDocumentFromTheFinderOpens() {
        stage_.open();
        write(file("from the Finder.maqueta"), 76);
        QFileOpenEvent event(file("from the Finder.maqueta"));
        QCoreApplication::sendEvent(qApp, &event);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.window().windowTitle().contains("from the Finder"),
                                 tests::waitMs);
    }

    void severalKeptWorksAreLookedAt() {
        stage_.open();
        const QString folder = stage_.preferences().folder();
        stage_.close();
        write(folder + "/autosave-one.maqueta", 101);
        write(folder + "/autosave-7.maqueta", 107); // as older versions named them
        QFile lock(folder + "/autosave-one.maqueta.path");
        QVERIFY(lock.open(QIODevice::WriteOnly));
        lock.write("/home/somebody/R&D <b>shop.maqueta");
        lock.close();
        stage_.open();
        QVERIFY(bar()->isVisible());
        QCOMPARE(choice()->count(), 2);
        const int named = choice()->findText("R&D <b>shop.maqueta", Qt::MatchContains);
        QVERIFY(named >= 0);
        QVERIFY2(choice()->itemText(named).contains("worker-1"),
                 qPrintable(choice()->itemText(named)));
        const auto fewMachines = [&] {
            return stage_.picture().machines.size() == cluster::makeTopology(1, 1).machines.size();
        };
        choice()->setCurrentIndex(named);
        press("Restore");
        QTRY_VERIFY_WITH_TIMEOUT(fewMachines(), tests::waitMs);
        QTRY_COMPARE_WITH_TIMEOUT(choice()->count(), 1, tests::waitMs);
        QVERIFY(stage_.window().isWindowModified());
        press("Restore"); // the other; the first goes back, and nobody is asked
        QTRY_VERIFY_WITH_TIMEOUT(choice()->currentText().contains("R&D"), tests::waitMs);
        QCOMPARE(choice()->count(), 1);
        QCOMPARE(seedOf(choice()->currentData().toString()), std::uint64_t{101});
        press("Discard");
        QVERIFY(!bar()->isVisible());
        QCOMPARE(QDir(folder).entryList({"autosave-*.maqueta"}).size(), 1); // what is open
    }

    // A number says nothing: the run that had it before is gone.
    void keptWorkKnowsAFileThatHadARelativePath() {
        const QTemporaryDir folder;
        app::Autosave autosave(folder.path());
        autosave.setDocument("lab.maqueta");
        const QString copy = autosave.nameAside();
        write(copy, 5);
        autosave.keptAside(copy);
        QCOMPARE(autosave.kept().at(0).document, QDir::current().filePath("lab.maqueta"));
    }

    void aCopyOfARunWithTheSameNumberIsFound() {
        stage_.open();
        const QString copy = QStringLiteral("%1/autosave-%2.maqueta")
                                 .arg(stage_.preferences().folder())
                                 .arg(QCoreApplication::applicationPid());
        stage_.close();
        write(copy, 5);
        stage_.open();
        QVERIFY(bar()->isVisible());
        QCOMPARE(choice()->currentData().toString(), copy);
        press("Discard");
    }

    void openingALongRunIsCancelled() {
        stage_.open();
        const std::string before = stage_.now().fingerprint;
        document::Document d;
        d.topology = cluster::makeTopology(1, 1);
        d.cursor = sim::Time{} + sim::minutes(3 * 365 * 24 * 60);
        QVERIFY(app::saveDocument(d, file("years.maqueta").toStdString()).ok());
        const auto box = [&] { return stage_.window().findChild<QProgressDialog*>("opening"); };
        for (const bool byKey : {false, true}) {
            stage_.session().open(file("years.maqueta"));
            QTRY_VERIFY_WITH_TIMEOUT(box() && box()->isVisible(), tests::waitMs);
            QVERIFY(box()->labelText().contains("years.maqueta"));
            if (byKey)
                QTest::keyClick(box(), Qt::Key_Escape);
            else
                QTest::mouseClick(box()->findChild<QPushButton*>(), Qt::LeftButton);
            QTRY_VERIFY_WITH_TIMEOUT(!box(), tests::waitMs);
            QCOMPARE(stage_.now().fingerprint, before);
        }
        // Closing the window does not wait for the three years either.
        stage_.session().open(file("years.maqueta"));
        QTRY_VERIFY_WITH_TIMEOUT(box(), tests::waitMs);
    }

    void aReplayThatEndsElsewhereIsTold() {
        stage_.open();
        const QString path = file("edited.maqueta");
        save(path);
        const sim::Time saved = stage_.picture().now;
        auto document = app::loadDocument(path.toStdString());
        ++document->seed;
        QVERIFY(app::saveDocument(*document, path.toStdString()).ok());
        stage_.session().open(path);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.now().runBegins, tests::waitMs);
        QCOMPARE(*stage_.now().runBegins, saved);
        QVERIFY(app::DocumentFiles::whyRunBeginsLater(stage_.now()).contains("did not lead"));
    }

    void namesAreShownAsTheyAre() {
        stage_.open();
        const QString path = file("R&D.maqueta");
        save(path);
        const auto entries = [&] {
            auto* recent = stage_.window().findChild<QMenu*>("recent");
            recent->popup({});
            recent->close();
            QStringList out;
            for (const QAction* action : recent->actions()) out << action->text();
            return out.filter("R&&D.maqueta");
        };
        QTRY_VERIFY_WITH_TIMEOUT(!entries().isEmpty(), tests::waitMs);
        stage_.session().act(cluster::ApplyObjects{
            .objects = {{{"apiVersion", "v1"},
                         {"kind", "ConfigMap"},
                         {"metadata", {{"name", "a"}, {"namespace", "default"}}}}},
            .title = "<h1>Big</h1>"});
        const auto tips = [&] {
            QStringList out;
            for (const QAction* action : stage_.window().findChildren<QAction*>())
                out << action->toolTip();
            return out.filter("Undo").filter("Big").join('\n');
        };
        QTRY_VERIFY_WITH_TIMEOUT(!tips().isEmpty(), tests::waitMs);
        QVERIFY2(tips().contains("&lt;h1&gt;Big"), qPrintable(tips()));
    }

    // Nobody else would take a document called shop.yaml for one.
    void saveAsAddsTheEnding() {
        stage_.open();
        QVERIFY(stage_.withBox(
            [&] { stage_.key(Qt::Key_S, Qt::ControlModifier | Qt::ShiftModifier); },
            [&](QWidget* box) {
                auto* dialog = qobject_cast<QFileDialog*>(box);
                if (!dialog) return;
                dialog->findChild<QLineEdit*>()->setText(file("shop.yaml"));
                auto* save = dialog->findChild<QDialogButtonBox*>()->button(QDialogButtonBox::Save);
                // It waits until the folder was read.
                if (QTest::qWaitFor([&] { return save->isEnabled(); }, tests::waitMs))
                    save->click();
                else
                    dialog->reject();
            }));
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(file("shop.yaml.maqueta")), tests::waitMs);
        QVERIFY(!QFile::exists(file("shop.yaml")));
    }
};

MAQUETA_TEST(WindowFilesTest)
#include "files_test.moc"
