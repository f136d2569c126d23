// Each built-in exercise is solved in several other ways, and several shortcuts are tried. The
// attempts in tests/data/lessons/attempts are model-labelled: each says whether it solves the task.
#include "lessons/exercise/grade.h"
#include "lessons/exercise/start.h"
#include "lessons/exercise/student_run.h"
#include "sim/duration_text.h"
#include "test_program.h"

#include <QDir>

using namespace maqueta;

class AttemptsTest : public QObject {
    Q_OBJECT

    static QByteArray bytesOf(const QString& path) {
        QFile file(tests::sourcePath("") + path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static lessons::Lesson lessonOf(const QString& id) {
        return *lessons::readLesson(
            bytesOf("resources/lessons/" + id + ".maqueta-lesson").toStdString(), "lesson");
    }
    static lessons::Solution actsOf(const base::Json& attempt) {
        lessons::Solution out{.acts = {}, .length = sim::minutes(6), .says = {}};
        for (base::Json act : attempt["acts"]) {
            const sim::Duration at = *sim::parseDuration(act["at"].get<std::string>());
            act.erase("at");
            out.acts.push_back({{.beat = {}, .after = at}, act});
        }
        return out;
    }

private Q_SLOTS:
    void everyAttemptGetsItsVerdict_data() {
        QTest::addColumn<QString>("id");
        const QDir lessons(tests::sourcePath("resources/lessons"));
        for (const QFileInfo& file : lessons.entryInfoList({"*.maqueta-lesson"}))
            if (lessonOf(file.baseName()).exercise)
                QTest::newRow(qPrintable(file.baseName())) << file.baseName();
    }
    void everyAttemptGetsItsVerdict() {
        QFETCH(const QString, id);
        const lessons::Lesson lesson = lessonOf(id);
        const lessons::Exercise exercise = lesson.exercise.value_or(lessons::Exercise{});
        qInfo("seed %d", int(lesson.stage.cluster.seed));
        const auto start = lessons::startOf(lesson);
        int right = 0, shortcuts = 0;
        for (const QByteArray& line :
             bytesOf("tests/data/lessons/attempts/" + id + ".jsonl").trimmed().split('\n')) {
            const base::Json attempt = base::Json::parse(line.toStdString());
            const lessons::Solution acts = actsOf(attempt);
            lessons::StudentRun run(lesson, exercise, *start, nullptr);
            std::vector<base::Error> refusals;
            QVERIFY(run.play(acts.acts, refusals).ok() && run.runTo(acts.length).ok());
            const bool solves = attempt["solves"];
            QVERIFY2(run.verdict().solved == solves, attempt["says"].get<std::string>().c_str());
            ++(solves ? right : shortcuts);
        }
        QVERIFY(right >= 3 && shortcuts >= 3);
    }

    // The file has the goals of commit 2eb2b0d5, which let the Service's selector be changed.
    void aSubmissionKeepsTheGoalsThatItWasMadeFor() {
        const lessons::Lesson lesson = lessonOf("first-pod");
        const auto old = document::fromText(
            bytesOf("tests/data/lessons/first-pod-earlier.maqueta").toStdString(), "old");
        const lessons::Grade grade = lessons::grade(lesson, *lessons::startOf(lesson), *old);
        QVERIFY(grade.solved && grade.isOfEarlierVersion);
        QCOMPARE(grade.percent, 100);
    }
};

MAQUETA_TEST(AttemptsTest)
#include "attempts_test.moc"
