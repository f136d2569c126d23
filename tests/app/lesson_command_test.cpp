// A teacher hands an exercise out, students hand it in, and the table says how they did.
#include "app/program.h"
#include "test_program.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

class LessonCommandTest : public maqueta::tests::ProgramTest {
    Q_OBJECT

    const QString exercise_ =
        maqueta::tests::sourcePath("tests/data/lessons/format-1.maqueta-lesson");

    QJsonArray listed(const QStringList& words) {
        return QJsonDocument::fromJson(start(words + QStringList{"--format", "json"}).out.toUtf8())
            .array();
    }

    void submit(const QString& file, const QString& name, bool solves, const char* at = "1m") {
        QVERIFY(QDir(folder_.path()).mkpath(file.section('/', 0, -2)));
        QStringList words{"lesson", "try", exercise_, "--for", at, "--name", name, "--out", file};
        if (solves) words << "--solution";
        QCOMPARE(start(words).status, 0);
    }

private Q_SLOTS:
    void theCourseHasTwentyExercises() {
        int exercises = 0;
        for (const auto& entry : listed({"lesson", "list"})) {
            const QJsonObject row = entry.toObject();
            QCOMPARE(row["kind"] == "exercise", row["goals"].toInt() > 0);
            exercises += row["kind"] == "exercise" ? 1 : 0;
        }
        QVERIFY(exercises >= 20);
        QVERIFY(
            start({"lesson", "check", "node-drian"}).errors.contains("did you mean node-drain?"));
    }

    void aLessonBecomesSlidesAndAnAnimation() {
        write("short.maqueta-lesson", R"({"format": 2, "id": "short", "title": "Short",
            "stage": {"controlPlanes": 1, "workers": 1},
            "beats": [{"id": "one", "afterMs": 100, "bold": "One.",
                       "command": "kubectl get no"}]})");
        const QStringList words{"lesson", "export", "short.maqueta-lesson", "--to"};

        QCOMPARE(start(words + QStringList{"short.pdf", "--slides"}).status, 0);
        QVERIFY(read("short.pdf").startsWith("%PDF"));

        const auto animation = start(words + QStringList{"short.gif"});
        if (animation.errors.contains("without libgif")) QSKIP("built without libgif");
        QCOMPARE(animation.status, 0);
        QVERIFY(read("short.gif").startsWith("GIF89a"));
    }

    void theFileForTheClassHasNoSolution() {
        QCOMPARE(start({"lesson", "export", exercise_, "--to", "class.maqueta-lesson"}).status, 0);
        const QByteArray file = read("class.maqueta-lesson");
        QVERIFY(file.contains("\"goals\"") && !file.contains("solution") &&
                !file.contains("mistakes"));
        QCOMPARE(
            start({"lesson", "try", "class.maqueta-lesson", "--solution", "--out", "x.maqueta"})
                .status,
            1);
    }

    void everyFileGetsItsRow() {
        QVERIFY(QDir(folder_.path()).mkdir("in"));
        write("cheat.jsonl", R"({"at": "1s", "act": "power-off", "machine": "worker-1"})");
        write("in/c.maqueta", "{\"format\": \"maqueta\", \"vers");
        write("in/.hidden.maqueta", "");
        QCOMPARE(start({"lesson", "try", exercise_, "--solution", "--for", "1m", "--name",
                        "=1+1 \"x\"", "--out", "in/a.maqueta"})
                     .status,
                 0);
        const auto cheated = start({"lesson", "try", "class.maqueta-lesson", "--script",
                                    "cheat.jsonl", "--for", "1m", "--out", "in/b.maqueta"});
        QCOMPARE(cheated.status, 0);
        QVERIFY2(cheated.errors.contains("Not in this exercise"), qPrintable(cheated.errors));
        QVERIFY(!read("in/a.maqueta").contains("\"solution\""));
        QCOMPARE(start({"run", "in/a.maqueta", "--for", "1s"}).status, 0);

        const QJsonArray rows = listed({"lesson", "grade", exercise_, "in"});
        QCOMPARE(rows.size(), 3);
        QVERIFY(rows[0]["solved"].toBool() && rows[0]["error"].isNull());
        QCOMPARE(rows[0]["goals"].toArray(), QJsonArray({true, true}));
        QVERIFY(!rows[1]["solved"].toBool() && rows[1]["error"].isNull());
        QCOMPARE(rows[1]["acts"].toInt(-1), 0);
        QVERIFY(!rows[2]["solved"].toBool() && rows[2]["error"].isString());

        const QString csv = start({"lesson", "grade", exercise_, "in", "--format", "csv"}).out;
        const QString row = "\"in/a.maqueta\",\"'=1+1 \"\"x\"\"\",yes,yes,yes,0,";
        QVERIFY2(csv.contains(row), qPrintable(csv));
    }

    void aNameMatchesWithoutItsAccentsAndStrokes() {
        submit("strokes/Sêat Ødd Łine Straße_11_assignsubmission_file/a.maqueta",
               "seat odd line STRASSE", true);
        const QJsonArray rows = listed({"lesson", "grade", exercise_, "strokes"});
        QCOMPARE(rows.size(), 1);
        QCOMPARE(rows[0]["remarks"].toString(), "");
    }

    void eachStudentOfMoodleHasOneRow() {
        const auto folder = [](const char* who) {
            return QString("m/%1_assignsubmission_file/").arg(who);
        };
        submit(folder("Íñigo Seat_11") + "a.maqueta", "inigo", true);
        submit(folder("Seat Two_12") + "a.maqueta", "inigo", true);
        submit(folder("Seat Three_13") + "a.maqueta", "Three", false);
        submit(folder("Seat Three_13") + "a (1).maqueta", "Three", true, "2m");
        submit(folder("Seat Four_14") + "a.maqueta", "Four", false);
        write(folder("Seat Four_14") + "notes.txt", "It did not work.");
        const QJsonArray rows = listed({"lesson", "grade", exercise_, "m"});
        QCOMPARE(rows.size(), 4);
        QCOMPARE(rows[0]["grade"].toInt(-1), 0);
        QVERIFY(rows[1]["remarks"].toString().contains("the best of 2 attempts"));
        QCOMPARE(rows[2]["remarks"].toString(), "same file as Íñigo Seat. typed the name inigo");
        QCOMPARE(rows[3]["remarks"].toString(), "same file as Seat Two. typed the name inigo");
        const QString csv =
            start({"lesson", "grade", exercise_, "m", "--format", "moodle", "--with-uncertain"})
                .out;
        QVERIFY2(csv.contains("Participant 13,\"Seat Three\",100,-"), qPrintable(csv));
        QCOMPARE(start({"lesson", "grade", exercise_, "m", "--format", "canvas"}).status, 1);
    }

    void theBestUploadToCanvasCounts() {
        submit("c/oneseat_21_999_a.maqueta", "Seat One", true);
        submit("c/oneseat_LATE_21_1000_a-1.maqueta", "Seat One", false);
        const QString csv = start({"lesson", "grade", exercise_, "c", "--format", "canvas"}).out;
        QVERIFY2(csv.contains("Student,ID,Section,") && csv.count("oneseat") == 1 &&
                     csv.contains("\"oneseat\",21,,100"),
                 qPrintable(csv));
        // These names only look like those of Canvas.
        submit("d/lab_1_20261231_one.maqueta", "One", true);
        submit("d/lab_1_20261231_two.maqueta", "Two", false);
        QCOMPARE(listed({"lesson", "grade", exercise_, "d"}).size(), 2);
    }

    void theBestAttemptCountsOutOfTheTeachersMaximum() {
        const QString folder = "best/Seat Three_4711_assignsubmission_file/";
        submit(folder + "first.maqueta", "Seat Three", false, "20m");
        submit(folder + "final.maqueta", "Seat Three", true);
        submit(folder + "last (1).maqueta", "Seat Three", false);
        const QStringList grade{"lesson", "grade", exercise_, "best", "--maximum"};

        const QJsonArray rows = listed(grade + QStringList{"10"});
        QCOMPARE(rows.size(), 1);
        QCOMPARE(rows[0]["grade"].toDouble(), 10.0);
        QCOMPARE(rows[0]["attempts"].toInt(), 3);
        QCOMPARE(rows[0]["remarks"].toString(), "the best of 3 attempts");
        QVERIFY(start(grade + QStringList{"7.5", "--format", "moodle"}).out.contains(",7.5,-"));
        for (const char* wrong : {"0", "-1", "ten", "1e9"})
            QCOMPARE(start(grade + QStringList{wrong}).status, 2);

        submit("points/seatone_21_999_a.maqueta", "Seat One", true);
        const QString csv =
            start({"lesson", "grade", exercise_, "points", "--format", "canvas", "--maximum", "25"})
                .out;
        QVERIFY2(csv.contains("Points Possible,,,25") && csv.contains(",21,,25"), qPrintable(csv));
    }

    void noAttemptOrOtherPersonGoesUnnoticed() {
        const QString folder = "cut/Seat One_7_assignsubmission_file/";
        submit(folder + "a.maqueta", "Seat One", false);
        submit(folder + "b.maqueta", "One", false);
        write(folder + "final.maqueta", read(folder + "a.maqueta").left(3000));
        const auto moodle = start({"lesson", "grade", exercise_, "cut", "--format", "moodle"});
        QVERIFY2(moodle.errors.contains("could not be graded"), qPrintable(moodle.errors));
        QVERIFY(moodle.out.contains("Participant 7"));

        submit("part/tenthseat_21_999_a.maqueta", "Seat Ten", true);
        QVERIFY(!start({"lesson", "grade", exercise_, "part", "--format", "canvas"})
                     .out.contains(",21,"));
        QCOMPARE(listed({"lesson", "grade", exercise_, "part"})[0].toObject()["remarks"].toString(),
                 "typed the name Seat Ten");
    }

    void theNameOfAFolderOrOfItsArchiveMergesNobody() {
        submit("curso_2026_2027_k8s/one.maqueta", "Seat One", true);
        submit("curso_2026_2027_k8s/two.maqueta", "Seat Two", false);
        submit("lab_3_2026_canvas/seatone_501_90001_w.maqueta", "Seat One", true);
        submit("lab_3_2026_canvas/seattwo_502_90002_w.maqueta", "Seat Two", false);
        submit("lab_3_2026_canvas/seattwo_502_90002_w (1).maqueta", "Seat Two", false);
        for (const QString name : {"curso_2026_2027_k8s", "lab_3_2026_canvas"})
            QCOMPARE(QProcess::execute("tar", {"-cf", folder_.filePath(name + ".tar"), "-C",
                                               folder_.path(), name}),
                     0);

        for (const QString ending : {"", ".tar"}) {
            const QJsonArray plain =
                listed({"lesson", "grade", exercise_, "curso_2026_2027_k8s" + ending});
            QCOMPARE(plain.size(), 2);
            QCOMPARE(plain[0]["name"].toString() + plain[0]["id"].toString(), "Seat One");

            const auto canvas = start(
                {"lesson", "grade", exercise_, "lab_3_2026_canvas" + ending, "--format", "canvas"});
            QVERIFY2(canvas.out.contains(",501,,100") && canvas.out.contains(",502,,0"),
                     qPrintable(canvas.out));
            QCOMPARE(canvas.errors, "");
        }
    }

    void anIdThatIsAGuessIsCalledOne() {
        submit("g/Team Red_7_assignsubmission_file/w.maqueta", "Seat One", true);
        const QStringList grade{"lesson", "grade", exercise_, "g", "--format", "moodle"};
        const auto usual = start(grade);
        QVERIFY2(usual.errors.contains("ID 7 is only a guess") && usual.errors.contains("group"),
                 qPrintable(usual.errors));
        QVERIFY(!usual.out.contains("Participant 7"));
        QVERIFY(start(grade + QStringList{"--with-uncertain"}).out.contains("Participant 7"));

        submit("e/lab_1_20261230_one.maqueta", "One", true);
        submit("e/lab_1_20261231_two.maqueta", "Two", false);
        const auto dated = start({"lesson", "grade", exercise_, "e", "--format", "canvas"});
        QCOMPARE(dated.errors.count("gets no grade"), 2);
        QVERIFY(!dated.out.contains("lab"));
    }
};

MAQUETA_TEST(LessonCommandTest)
#include "lesson_command_test.moc"
