// Words that the program does not know, and output that cannot be written.
#include "app/program.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>

using maqueta::tests::Ending;

class CommandLineTest : public maqueta::tests::ProgramTest {
    Q_OBJECT

private Q_SLOTS:
    void aWordThatIsNothingOpensNoWindow_data() {
        QTest::addColumn<QStringList>("words");
        QTest::addColumn<QString>("says");
        const auto row = [](const QStringList& words, const char* says) {
            QTest::newRow(qPrintable(words.join(' '))) << words << QString(says);
        };
        row({"rnu"}, "did you mean run?");
        row({"exprot", "--to", "a.svg"}, "did you mean export?");
        row({"snapshots"}, "did you mean snapshot?");
        row({"lecture.maqueta"}, "lecture.maqueta: no such file");
        row({"kubernetes"}, "kubernetes: no such file");
        row({""}, "no such file");
        row({"--verison"}, "did you mean --version?");
        row({"--frobnicate"}, "there is no option --frobnicate");
        row({"run", "--aply", "x.yaml"}, "unknown option --aply: did you mean --apply?");
        row({"run", "--fro=2m"}, "unknown option --fro: did you mean --for?");
        row({"export", "--no-legends"}, "did you mean --no-legend?");
        row({"snapshot", "status", "--fromat", "json"}, "did you mean --format?");
    }
    void aWordThatIsNothingOpensNoWindow() {
        QFETCH(QStringList, words);
        QFETCH(QString, says);
        const Ending ending = start(words);
        QCOMPARE(ending.status, 2);
        QCOMPARE(ending.out, QString());
        QVERIFY2(ending.errors.contains(says), qPrintable(ending.errors));
    }

    void aFullDiskIsNoSuccess_data() {
        QTest::addColumn<QStringList>("words");
        QTest::newRow("help") << QStringList{"--help"};
        QTest::newRow("version") << QStringList{"--version"};
        QTest::newRow("run") << QStringList{"run", "--for", "5s"};
        QTest::newRow("json") << QStringList{"run", "--for", "5s", "--format", "json"};
        QTest::newRow("acts") << QStringList{"run", "--help-acts"};
        QTest::newRow("bench") << QStringList{"bench", "--only", "checkpoint_class"};
    }
    void aFullDiskIsNoSuccess() {
        if (!QFile::exists("/dev/full")) QSKIP("there is no /dev/full here");
        QFETCH(QStringList, words);
        QProcess process;
        process.setStandardOutputFile("/dev/full");
        process.start(maqueta::tests::binaryPath("maqueta"), words);
        QVERIFY(process.waitForFinished(60'000));
        QCOMPARE(process.exitCode(), 1);
        const QByteArray errors = process.readAllStandardError();
        QVERIFY2(errors.contains("standard output: No space left on device"), errors.constData());
    }

    void aLackOfMemoryIsTold() {
#if !defined(Q_OS_LINUX) || defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
        QSKIP("the address space cannot be limited here");
#endif
        write("zeros.maqueta", {});
        const QString path = folder_.filePath("zeros.maqueta");
        QVERIFY(QFile::resize(path, 1 << 30));
        for (const QString first : {"true", "unset MAQUETA_ABORT_ON_INTERNAL_ERROR"}) {
            QProcess process;
            process.start("sh", {"-c", first + R"(; ulimit -v 900000; "$0" run "$1")",
                                 maqueta::tests::binaryPath("maqueta"), path});
            QVERIFY(process.waitForFinished(60'000));
            QCOMPARE(process.readAllStandardError(), "maqueta: this computer ran out of memory\n");
            QCOMPARE(process.exitCode(), 1);
        }
    }

    // Every act that is listed can be played as it stands there.
    void everyExampleOfAnActIsRead() {
        const Ending help = start({"run", "--help-acts"});
        QCOMPARE(help.status, 0);
        QStringList examples;
        for (const QString& line : help.out.split('\n'))
            if (line.startsWith("  {\"at\"")) examples += line.trimmed();
        QVERIFY(examples.size() >= 27 + 5);
        QSet<QString> acts;
        for (const QString& example : examples) {
            const QJsonObject json = QJsonDocument::fromJson(example.toUtf8()).object();
            QVERIFY2(!json.isEmpty(), qPrintable(example));
            acts.insert(json["act"].toString());
            if (json["act"].toString() == "load-snapshot") continue; // it wants the file
            // Behind the end of the run: it is read whole, and then refused for its time alone.
            write("example", example.toUtf8());
            const Ending ending = start({"run", "--script", "example", "--for", "1s"});
            QVERIFY2(ending.errors.contains("is after the end of the run"),
                     qPrintable(example + "\n" + ending.errors));
        }
        for (const char* act : {"power-off", "inject-fault", "uncordon", "load-snapshot", "apply"})
            QVERIFY2(acts.contains(act), act);
    }

    void theManPageHasEveryCommandAndAction() {
        QProcess script;
        script.start("sh", {maqueta::tests::sourcePath("packaging/man_page.sh"),
                            maqueta::tests::binaryPath("maqueta"), folder_.filePath("maqueta.1")});
        QVERIFY(script.waitForFinished(maqueta::tests::waitMs));
        QCOMPARE(script.exitCode(), 0);

        for (const char* part : {".SH MAQUETA RUN\n", ".SH MAQUETA DESKTOP\n",
                                 R"(\-\-with\-secrets)", R"(power\-off)", ".SH EXIT STATUS\n"})
            QVERIFY2(read("maqueta.1").contains(part), part);
    }

    void whereARunCameToOpensAtThatMoment() {
        write("web.yaml", "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: "
                          "[{name: c, image: \"c:1\"}]}\n");
        const auto json = [](const Ending& ending) {
            return QJsonDocument::fromJson(ending.out.toUtf8()).object();
        };
        const QJsonObject first = json(start({"run", "--apply", "web.yaml", "--for", "70s",
                                              "--format", "json", "--out", "came.maqueta"}));
        const QJsonObject again =
            json(start({"run", "came.maqueta", "--for", "0s", "--format", "json"}));
        QVERIFY(!first["fingerprint"].toString().isEmpty());
        QCOMPARE(again["fingerprint"], first["fingerprint"]);
        QCOMPARE(again["placement"], first["placement"]);
        const QJsonObject placement = first["placement"].toObject();
        QCOMPARE(placement.size(), 7);
        int pods = 0;
        for (const QJsonValue node : placement)
            pods += int(node.toVariant().toStringList().filter("default/").size());
        QCOMPARE(pods, 1);
        const Ending nowhere = start({"run", "--for", "1s", "--out", "no/such/a.maqueta"});
        QCOMPARE(nowhere.status, 1);
        QCOMPARE(nowhere.out, QString());
    }

    void anOldSnapshotNamesTheImagesThatAreAssumedToWork() {
        start({"run", "--for", "1m", "--out", "new.maqueta"});
        const Ending restored = start(
            {"snapshot", "restore", "new.maqueta",
             maqueta::tests::sourcePath("tests/data/documents/library.snapshot"), "--any-cluster"});
        QCOMPARE(restored.status, 0);
        QVERIFY2(restored.errors.contains("assumed to work: example/catalog:2"),
                 qPrintable(restored.errors));
    }

    void exportAndSnapshotsTakeTheSameScript() {
        write("off", R"({"at": "20s", "act": "power-off", "machine": "worker-3"}
{"at": "25s", "expect": "ready", "node": "worker-9"}
)");
        const Ending drawn = start({"export", "--script", "off", "--at", "30s", "--to", "a.dot"});
        QCOMPARE(drawn.status, 1);
        QVERIFY2(drawn.errors.contains("off:2: expected: node worker-9 is Ready"),
                 qPrintable(drawn.errors));
        start({"export", "--at", "30s", "--to", "b.dot"});
        QVERIFY(!read("a.dot").isEmpty());
        QVERIFY(read("a.dot") != read("b.dot"));
        const Ending late = start({"export", "--script", "off", "--at", "10s", "--to", "c.dot"});
        QCOMPARE(late.status, 1);
        QVERIFY2(late.errors.contains("with --at"), qPrintable(late.errors));
        QVERIFY(read("c.dot").isEmpty());
        const Ending saved =
            start({"snapshot", "save", "--script", "off", "--at", "30s", "--out", "s.snapshot"});
        QCOMPARE(saved.status, 1);
        QVERIFY(!read("s.snapshot").isEmpty());
    }
};

MAQUETA_TEST(CommandLineTest)
#include "command_line_test.moc"
