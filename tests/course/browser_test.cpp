// A student finds a way through the course, and a teacher's lesson files open in every usual way.
#include "app/course/course.h"
#include "app/course/lesson_file.h"
#include "app/window/course/browser/course_connections.h"
#include "app/window/course/browser/path_sorter.h"
#include "app/window/dialogs/export_dialog.h"
#include "test_program.h"
#include "views/lessons/browser/course_browser.h"
#include "views/lessons/browser/now_you_bar.h"
#include "window/window_stage.h"

#include <QLineEdit>

using namespace maqueta;

class CourseBrowserTest : public QObject {
    Q_OBJECT

private:
    tests::WindowStage stage_;

    template <class Widget>
    Widget* child(const char* name = nullptr) const {
        return stage_.window().findChild<Widget*>(QString::fromLatin1(name));
    }
    void choose(const char* action) { stage_.window().registry().action(action)->trigger(); }
    static void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
        QTest::keyClick(QApplication::focusWindow(), key, modifiers);
    }
    QString write(const QString& name, const std::string& bytes) const {
        QFile file(stage_.folder() + '/' + name);
        QDir().mkpath(QFileInfo(file).path());
        if (file.open(QIODevice::WriteOnly)) file.write(QByteArray::fromStdString(bytes));
        return file.fileName();
    }
    // It has the id of a built-in lesson, as a teacher's copy has, and only its first sentence.
    static std::string shortLesson(const std::string& title) {
        lessons::Lesson lesson = *app::loadLesson("start-up");
        lesson.title = {title, {}};
        lesson.nowYou = {"Add a <b>worker</b>.", {}};
        lesson.beats.resize(1);
        lesson.beats[0].question.reset();
        lesson.acts.clear();
        lesson.variants.clear();
        return lessons::toJson(lesson).dump();
    }
    static bool dropOn(QWidget* widget, const QString& path) {
        QMimeData mime;
        mime.setUrls({QUrl::fromLocalFile(path)});
        const QPoint at = widget->rect().center();
        QDragEnterEvent enter(at, Qt::CopyAction, &mime, Qt::LeftButton, {});
        QApplication::sendEvent(widget, &enter);
        QDropEvent drop(at, Qt::CopyAction, &mime, Qt::LeftButton, {});
        return enter.isAccepted() && QApplication::sendEvent(widget, &drop);
    }
    void awaitTitle(const QString& name) {
        QTRY_COMPARE_WITH_TIMEOUT(stage_.window().windowTitle(), name + "[*] – Maqueta",
                                  tests::waitMs);
        stage_.session().pause();
        stage_.settle();
    }
    // Returns what a screen reader hears of the list.
    QStringList heard() const {
        QStringList lines;
        const auto* list = child<views::LessonList>();
        for (int row = 0; list && row < list->count(); ++row) {
            const QVariant said = list->item(row)->data(Qt::AccessibleTextRole);
            lines << (said.isNull() ? list->item(row)->text() : said.toString());
        }
        return lines.replaceInStrings(QRegularExpression(", \\d+ min"), {});
    }

private Q_SLOTS:
    void initTestCase() { stage_.open(); }
    void cleanupTestCase() { stage_.close(); }

    void everyFileIsInOneChapterAndEveryIdHasAFile() {
        QFile file(tests::sourcePath("resources/lessons/course.json"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const base::Json listing = base::Json::parse(file.readAll().toStdString());
        QStringList listed;
        for (const base::Json& chapter : listing["chapters"])
            for (const std::string kind : {"lessons", "exercises"})
                for (const base::Json& entry : chapter[kind]) {
                    const std::string id = entry;
                    const auto lesson = app::loadLesson(id);
                    QVERIFY2(lesson && lesson->id == id && lesson->minutes > 0, id.c_str());
                    QVERIFY2(lesson->exercise.has_value() == (kind == "exercises"), id.c_str());
                    listed << QString::fromStdString(id);
                }
        for (const std::string& id : app::builtInLessonIds())
            QVERIFY2(listed.count(QString::fromStdString(id)) == 1, id.c_str());
        QCOMPARE(app::welcomeLessons().size(), 6U);
    }

    void whatIsOpenedIsToldApart() {
        const std::string lesson = shortLesson("One");
        const std::string handIn = R"({"format":"maqueta","handIn":{"lesson":{"stage":{}}}})";
        const std::string manifest = R"({"kind":"Play","stage":"left"})";
        for (const char* name : {"c/one.maqueta-lesson", "c/two.MAQUETA-LESSON", "copy.json",
                                 "h/task.maqueta-lesson", "k/one.maqueta-lesson"})
            write(name, lesson);
        for (const char* name : {"h/a.maqueta", "h/b.maqueta", "c/in/a.maqueta", "c/in/b.maqueta",
                                 "m/work.maqueta", "deep/ana/a.maqueta"})
            write(name, handIn);
        for (const char* name : {"m/play.json", "k/kustomization.yaml", "c/handout.yaml"})
            write(name, manifest);
        QWidget window;
        app::PathSorter sorter(&window);
        QString told;
        connect(&sorter, &app::PathSorter::lesson, this, [&] { told = "lesson"; });
        connect(&sorter, &app::PathSorter::course, this, [&] { told = "course"; });
        connect(&sorter, &app::PathSorter::handIns, this, [&] { told = "handIns"; });
        connect(&sorter, &app::PathSorter::others, this, [&] { told = "others"; });
        const std::pair<QString, QString> rows[] = {
            {"c/two.MAQUETA-LESSON", "lesson"},
            {"copy.json", "lesson"},
            {"m/play.json", "others"},
            {"h/a.maqueta", "others"}, // A student goes on with saved work.
            {"h/a.maqueta h/b.maqueta", "handIns"},
            {"h/task.maqueta-lesson h/b.maqueta", "handIns"},
            {"c/one.maqueta-lesson c/two.MAQUETA-LESSON", "course"},
            {"c", "course"},
            {"h", "handIns"},
            {"deep", "handIns"},
            {"m", "others"},
            {"k", "others"}};
        for (const auto& [names, kind] : rows) {
            told.clear();
            sorter.open(
                names.split(' ').replaceInStrings(QRegularExpression("^"), stage_.folder() + '/'));
            QVERIFY(QTest::qWaitFor([&] { return !told.isEmpty(); }, tests::waitMs));
            QCOMPARE(names + ' ' + told, names + ' ' + kind);
        }
    }

    void aStudentGoesThroughATeachersFolder() {
        write("Class/Week 10/1.maqueta-lesson", shortLesson("Last"));
        write("Class/week 2/10.maqueta-lesson", shortLesson("R&D <i>[*]"));
        write("Class/week 2/9.maqueta-lesson", shortLesson("First"));
        write("Class/week 2/._9.maqueta-lesson", "a Mac wrote this");
        write("Class/week 2/torn.maqueta-lesson", "{\"format\": 99, \"stage\": {}}");
        QVERIFY(dropOn(stage_.window().timeline(), stage_.folder() + "/Class"));
        const QStringList fresh{"week 2",
                                "First, Lesson, comes next",
                                "R&D <i>[*], Lesson",
                                "torn.maqueta-lesson, Does not open",
                                "Week 10",
                                "Last, Lesson"};
        QTRY_COMPARE_WITH_TIMEOUT(heard(), fresh, tests::waitMs);
        auto* list = child<views::LessonList>();
        QVERIFY(list->hasFocus() && !stage_.canvas()->isVisible());

        // The keys belong to the list, although the window has them for time.
        press(Qt::Key_End);
        QCOMPARE(list->chosen()->title, "Last");
        press(Qt::Key_Up);
        QVERIFY(list->chosen()->fault.contains("newer Maqueta"));
        QVERIFY(!child<QPushButton>("startEntry")->isEnabled());
        press(Qt::Key_Home);
        press(Qt::Key_Return);
        awaitTitle("First");
        QVERIFY(stage_.canvas()->hasFocus());

        auto* bar = child<views::NowYouBar>();
        QVERIFY(!bar->isVisible());
        for (int step = 0; step < 5 && !stage_.now().lesson.finished; ++step) {
            const double before = stage_.now().frame.movieMs;
            press(Qt::Key_Right);
            QTRY_VERIFY_WITH_TIMEOUT(stage_.now().frame.movieMs > before && stage_.now().rests,
                                     tests::waitMs);
        }
        QTRY_VERIFY_WITH_TIMEOUT(bar->isVisible(), tests::waitMs);
        QCOMPARE(bar->accessibleName(), "Now you Add a <b>worker</b>.");
        auto* next = child<QPushButton>("nextInCourse");
        QCOMPARE(next->text(), "Next: R&&D <i>[*]");
        for (int panel = 0; panel < 14 && !next->hasFocus(); ++panel) press(Qt::Key_F6);
        press(Qt::Key_Return);
        awaitTitle("R&D <i>[*][*]");
        QVERIFY(!bar->isVisible());

        // The folder and what was finished outlive the window.
        stage_.close();
        stage_.open();
        choose("course");
        QTRY_COMPARE_WITH_TIMEOUT(
            heard().mid(1, 2),
            QStringList({"First, Lesson, finished", "R&D <i>[*], Lesson, comes next"}),
            tests::waitMs);
        QCOMPARE(child<app::CourseConnections>()->lessonFiles().size(), 3);
        QVERIFY(stage_.withBox(
            [&] { QTest::mouseClick(child<QToolButton>("resetCourse"), Qt::LeftButton); },
            [](QWidget* box) {
                for (QPushButton* button : box->findChildren<QPushButton*>())
                    if (button->text() == "&Reset") QTest::mouseClick(button, Qt::LeftButton);
            }));
        QCOMPARE(heard(), fresh);
        QTest::mouseClick(child<QPushButton>("markEntry"), Qt::LeftButton);
        QCOMPARE(heard().value(1), "First, Lesson, finished");

        // The built-in lesson of the same id was never finished.
        QTest::mouseClick(child<QToolButton>("forgetCourse"), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(heard().contains("When workers fail"), tests::waitMs);
        QCOMPARE(heard().filter(", finished"), QStringList());
        stage_.preferences().setLanguage("es");
        QTRY_VERIFY_WITH_TIMEOUT(heard().contains("Cuando fallan los workers"), tests::waitMs);
        stage_.preferences().setLanguage("en");
        QTRY_VERIFY_WITH_TIMEOUT(heard().contains("When workers fail"), tests::waitMs);
        stage_.window().activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&stage_.window(), tests::waitMs));
        press(Qt::Key_Escape);
        QVERIFY(stage_.canvas()->isVisible());
    }

    void aLessonOpensInEveryUsualWay() {
        const QString dropped = write("dropped.maqueta-lesson", shortLesson("Dropped"));
        QVERIFY(dropOn(stage_.canvas()->viewport(), dropped));
        awaitTitle("Dropped");

        QVERIFY(dropOn(stage_.canvas()->viewport(), write("torn.maqueta-lesson", "{")));
        QTRY_VERIFY_WITH_TIMEOUT(stage_.window().captionStrip()->text().contains("torn"),
                                 tests::waitMs);
        awaitTitle("Dropped");

        const QString copied = write("copied.json", shortLesson("Copied"));
        QVERIFY(stage_.withBox([&] { stage_.key(Qt::Key_O, Qt::ControlModifier); },
                               [&](QWidget* box) {
                                   auto* name = box->findChild<QLineEdit*>("fileNameEdit");
                                   name->setText(copied);
                                   QTest::keyClick(name, Qt::Key_Return);
                               }));
        awaitTitle("Copied");

        // The web page of Export is that of the open lesson, unless somebody chooses otherwise.
        stage_.key(Qt::Key_E, Qt::ControlModifier);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.window().findChild<app::ExportDialog*>(), tests::waitMs);
        auto* exporting = stage_.window().findChild<app::ExportDialog*>();
        auto* formats = exporting->findChild<QComboBox*>();
        QVERIFY(!exporting->wantsLesson());
        formats->setCurrentIndex(formats->findData(int(views::PictureFormat::Html)));
        QVERIFY(exporting->wantsLesson());
        exporting->reject();

        QMenu* recent = stage_.window().registry().action("recent")->menu();
        Q_EMIT recent->aboutToShow();
        recent->actions().at(1)->trigger();
        awaitTitle("Dropped");

        const QString title = QString::fromStdString(app::loadLesson("start-up")->title.en);
        stage_.key(Qt::Key_K, Qt::ControlModifier);
        QTRY_VERIFY_WITH_TIMEOUT(QApplication::activePopupWidget(), tests::waitMs);
        auto* letters = QApplication::activePopupWidget()->findChild<QLineEdit*>();
        letters->setText(title);
        QTest::keyClick(letters, Qt::Key_Return);
        awaitTitle(title);

        app::MainWindow byDoubleClick(stage_.preferences(), dropped);
        QTRY_COMPARE_WITH_TIMEOUT(byDoubleClick.windowTitle(), "Dropped[*] – Maqueta",
                                  tests::waitMs);
    }
};

MAQUETA_TEST(CourseBrowserTest)
#include "browser_test.moc"
