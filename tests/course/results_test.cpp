// A teacher opens the folder of a class, finds who needs help, watches what they did, and saves the
// table. Nothing that a file claims is believed, and no name is more than text.
#include "app/course/lesson_file.h"
#include "app/storage/document_file.h"
#include "app/window/course/results/replay_pane.h"
#include "app/window/course/results/results_connections.h"
#include "lessons/exercise/start.h"
#include "test_program.h"
#include "views/lessons/results/results_page.h"
#include "window/window_stage.h"

#include <QHeaderView>
#include <QLineEdit>
#include <QPushButton>

using namespace maqueta;
using tests::waitMs;

class ResultsTest : public QObject {
    Q_OBJECT

    static constexpr const char* exerciseText = R"({
  "format": 1, "id": "three-pods", "title": {"en": "Three <i>pods</i>"}, "subject": "workloads",
  "introBold": {"en": "web runs."},
  "stage": {"seed": 1, "calmMs": 1000, "objects": [
    {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {
      "replicas": 1, "selector": {"matchLabels": {"app": "web"}}, "template": {
        "metadata": {"labels": {"app": "web"}},
        "spec": {"containers": [{"name": "web", "image": "web:v1"}]}}}}]},
  "exercise": {
    "task": {"en": "Run three pods."},
    "goals": [{"text": {"en": "web has 3 ready pods"},
               "expect": {"expect": "pods", "selector": "app=web", "ready": true, "count": 3}}],
    "rules": [{"text": {"en": "web always wants a pod"},
               "expect": {"expect": "field", "object": "Deployment/default/web",
                          "path": ".spec.replicas", "atLeast": 1}}],
    "solution": {"lengthMs": 20000, "acts": [
      {"afterMs": 1000, "do": {"act": "scale", "name": "web", "replicas": 3}}]}}})";

    tests::WindowStage stage_;
    QString folder_;

    template <class W>
    W* child(const char* name = nullptr) const {
        return stage_.window().findChild<W*>(name);
    }
    views::ResultsPage* page() const { return child<views::ResultsPage>(); }
    views::ResultsTable* table() const { return child<views::ResultsTable>(); }
    app::ReplayPane* replay() const { return page()->findChild<app::ReplayPane*>(); }
    QStringList names() const {
        QStringList out;
        for (int row = 0; row < table()->model()->rowCount(); ++row)
            out << table()->model()->index(row, 0).data().toString();
        return out;
    }
    void press(Qt::Key key) { QTest::keyClick(stage_.window().windowHandle(), key); }
    static void click(QWidget* widget) { QTest::mouseClick(widget, Qt::LeftButton); }
    static QByteArray bytesOf(const QString& path) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    void answerFileDialog(QWidget* button, const QString& path) {
        const auto answer = [&](QWidget* box) {
            auto* name = box->findChild<QLineEdit*>("fileNameEdit");
            name->setText(path);
            QTest::keyClick(name, Qt::Key_Return);
        };
        QVERIFY(stage_.withBox([&] { click(button); }, answer));
        stage_.window().activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&stage_.window(), waitMs));
    }

private Q_SLOTS:
    void initTestCase() {
        stage_.open();
        folder_ = stage_.folder() + "/week/hand-ins";
        QVERIFY(QDir().mkpath(folder_));
        const auto lesson = lessons::readLesson(exerciseText, "three-pods");
        QVERIFY2(lesson, lesson ? "" : lesson.error().text().c_str());
        const auto start = lessons::startOf(*lesson);
        QVERIFY(start);
        // Each student scales web to these numbers, one after the other.
        const std::vector<std::pair<std::string, std::vector<int>>> students{
            {"Seat 10", {3}}, {"Seat 9", {3}}, {"<b>x</b>", {0, 3}}, {"=1+1", {0}}, {"Eve", {}}};
        int number = 0;
        for (const auto& [name, replicas] : students) {
            lessons::Solution work{{}, sim::seconds(30), {}};
            for (const int count : replicas)
                work.acts.push_back({{{}, sim::seconds(1 + 5 * std::ssize(work.acts))},
                                     {{"act", "scale"}, {"name", "web"}, {"replicas", count}}});
            auto made = lessons::attempt(*lesson, *start, work, name, base::untranslated);
            QVERIFY(made);
            // Eve has given her copy of the exercise a goal that is met from the start.
            if (name == "Eve")
                made->handIn.handIn["lesson"]["exercise"]["goals"][0]["expect"]["count"] = 1;
            const QString path = folder_ + QString("/%1.maqueta").arg(++number);
            QVERIFY(app::saveDocument(made->handIn, path.toStdString()));
        }
        QFile cut(folder_ + "/Ana.maqueta");
        QVERIFY(cut.open(QIODevice::WriteOnly));
        cut.write(bytesOf(folder_ + "/1.maqueta").left(300));
        QVERIFY(app::saveLesson(*lesson, (stage_.folder() + "/mine.maqueta-lesson").toStdString()));
    }
    void cleanupTestCase() { stage_.close(); }

    void withoutTheTeachersOwnFileNothingIsGraded() {
        // An exercise with the same id and another goal is not taken in its place.
        const QString other = QString(exerciseText).replace("\"count\": 3", "\"count\": 4");
        QVERIFY(app::saveLesson(*lessons::readLesson(other.toStdString(), "three-pods"),
                                (stage_.folder() + "/week/old.maqueta-lesson").toStdString()));
        child<app::ResultsConnections>()->open({folder_});
        const auto* notice = child<QWidget>("resultsNotice")->findChild<QLabel*>();
        QTRY_VERIFY_WITH_TIMEOUT(notice->text().contains("“Three <i>pods</i>”"), waitMs);
        QVERIFY(names().isEmpty());
        answerFileDialog(notice->parentWidget()->findChild<QPushButton*>(),
                         stage_.folder() + "/mine.maqueta-lesson");
        QTRY_COMPARE_WITH_TIMEOUT(names().size(), 6, waitMs);
    }

    void theExerciseBesideTheFolderIsFoundAndThoseWhoNeedHelpComeFirst() {
        QVERIFY(QFile::rename(stage_.folder() + "/mine.maqueta-lesson",
                              stage_.folder() + "/week/mine.maqueta-lesson"));
        child<app::ResultsConnections>()->open({folder_});
        QTRY_VERIFY_WITH_TIMEOUT(!child<QWidget>("resultsNotice")->isVisible(), waitMs);
        QCOMPARE(names(),
                 QStringList({"=1+1", "<b>x</b>", "Ana.maqueta", "Eve", "Seat 9", "Seat 10"}));
        const QString eve = table()->model()->index(3, 1).data(Qt::AccessibleTextRole).toString();
        QVERIFY2(eve.startsWith("not checked: it is of another version"), qPrintable(eve));
        const auto said = [&](int row) {
            return table()->model()->index(row, 0).data(Qt::AccessibleTextRole).toString();
        };
        QVERIFY2(said(2).contains("not checked: the file is damaged"), qPrintable(said(2)));
        QVERIFY2(said(4).endsWith("same actions at the same moments as Seat 10"),
                 qPrintable(said(4)));
        QVERIFY(!said(0).contains("same actions"));
        QVERIFY(table()
                    ->model()
                    ->headerData(1, Qt::Horizontal, Qt::AccessibleTextRole)
                    .toString()
                    .endsWith("3 of 4"));
    }

    void aCardFiltersAndAHeadSorts() {
        auto* card = child<views::TroubleCard>();
        QVERIFY2(card->accessibleName().startsWith("2 did this: scale"),
                 qPrintable(card->accessibleName()));
        click(card);
        QCOMPARE(names(), QStringList({"=1+1", "<b>x</b>"}));
        click(card);
        const QStringList byNeed = names();
        for (const char* first : {"=1+1", "<b>x</b>", "=1+1"}) {
            const QHeaderView* head = table()->horizontalHeader();
            QTest::mouseClick(head->viewport(), Qt::LeftButton, {},
                              {head->sectionViewportPosition(1) + 20, 20});
            QCOMPARE(names().constFirst(), QString(first));
        }
        QCOMPARE(names(), byNeed);
    }

    void theKeysPlayTheChosenRowAndLeaveTheBoardAlone() {
        const sim::Time board = stage_.picture().now;
        press(Qt::Key_Down);
        QCOMPARE(page()->shownName(), QString("<b>x</b>"));
        const lessons::Breach error = page()->shownGrade()->breaches.at(0);
        QVERIFY(replay()->now() >= error.from && replay()->now() < error.to);
        const sim::Time opened = replay()->now();
        press(Qt::Key_Space);
        QTRY_VERIFY_WITH_TIMEOUT(replay()->now() > opened + sim::milliseconds(2), waitMs);
        click(child<QPushButton>("firstError"));
        QTRY_VERIFY_WITH_TIMEOUT(!replay()->playing(), waitMs);
        QVERIFY(replay()->now() <= opened + sim::milliseconds(2));
        click(child<QPushButton>("compareSolution"));
        QVERIFY(page()->shownGrade()->solved);
        click(child<QPushButton>("compareSolution"));
        press(Qt::Key_Right);
        stage_.settle();
        QVERIFY(page()->isVisible() && !stage_.now().playing && stage_.picture().now == board);
    }

    void hiddenNamesAreNowhereOnThePage() {
        stage_.window().registry().action("present")->trigger();
        QStringList said;
        for (const QLabel* label : page()->findChildren<QLabel*>()) said << label->text();
        for (int row = 0; row < names().size(); ++row)
            for (const int role : {Qt::DisplayRole, Qt::ToolTipRole, Qt::AccessibleTextRole})
                said << table()->model()->index(row, 0).data(role).toString();
        QCOMPARE(said.filter(QRegularExpression("Seat|Eve|Ana|1\\+1|x</b>|\\d\\.maqueta")),
                 QStringList());
        stage_.window().registry().action("present")->trigger();
        QVERIFY(names().contains("Eve"));
    }

    void theTableIsSavedAndANameIsNoFormula() {
        answerFileDialog(child<QPushButton>("saveCsv"), stage_.folder() + "/class.csv");
        const QByteArray csv = bytesOf(stage_.folder() + "/class.csv");
        QCOMPARE(csv.count('\n'), 7);
        QVERIFY(csv.contains("\"'=1+1\""));
        QCOMPARE(csv.count(",\"not checked: "), 2);
    }

    void enterOpensACopyOnTheBoardAndTheMenuLeadsBack() {
        const QByteArray before = bytesOf(folder_ + "/3.maqueta");
        table()->setFocus();
        const sim::Time shown = page()->shownGrade()->turn + sim::seconds(2);
        replay()->seek(shown);
        press(Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.canvas()->isVisible(), waitMs);
        QVERIFY2(std::abs((stage_.picture().now - shown).seconds()) < 0.01,
                 qPrintable(QString::number((stage_.picture().now - shown).seconds())));
        QVERIFY(child<app::DocumentFiles>()->path().isEmpty());
        stage_.window().registry().action("results")->trigger();
        QCOMPARE(page()->shownName(), QString("<b>x</b>"));
        QCOMPARE(bytesOf(folder_ + "/3.maqueta"), before);
    }

    void columnsGiveWayInTheirOrderAndThenTheReplay() {
        const int run = table()->model()->columnCount() - 2;
        QStringList gone;
        for (int width = 1366; width > 500; width -= 10) {
            page()->setMaximumWidth(width);
            const std::pair<const char*, bool> parts[]{
                {"replay", page()->panel().isHidden()},
                {"run", table()->isColumnHidden(run)},
                {"hints", table()->isColumnHidden(run - 2)},
                {"minutes", table()->isColumnHidden(run - 1)}};
            for (const auto& [part, hidden] : parts)
                if (hidden && !gone.contains(part)) gone << part;
            QVERIFY(table()->horizontalHeader()->length() <= table()->viewport()->width());
        }
        QCOMPARE(gone, QStringList({"minutes", "hints", "run", "replay"}));
        press(Qt::Key_Space);
        QVERIFY(page()->panel().isVisible());
        press(Qt::Key_Escape);
        QVERIFY(page()->isVisible() && page()->panel().isHidden());
        press(Qt::Key_Escape);
        QVERIFY(stage_.canvas()->isVisible());
    }
};

MAQUETA_TEST(ResultsTest)
#include "results_test.moc"
