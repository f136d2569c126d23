// BusyBox and our shell get the same random scripts, and must print and return the same.
// MAQUETA_SEED and MAQUETA_SCRIPTS choose other scripts, and more of them.
#include "shell/lone_pod.h"
#include "shell/random_scripts.h"
#include "test_program.h"

#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>

using namespace maqueta;

class OracleTest : public QObject {
    Q_OBJECT

    std::string ofBusybox(const std::string& script) const {
        const QTemporaryDir folder;
        if (!folder.isValid()) return "There is no folder to run in.";
        QProcessEnvironment environment;
        environment.insert("PATH", links_.path());
        environment.insert("TZ", "UTC");
        QProcess process;
        process.setProcessEnvironment(environment);
        process.setWorkingDirectory(folder.path());
        process.setStandardInputFile(QProcess::nullDevice());
        process.start(busybox_, {"sh", "-c", QString::fromStdString(script)});
        if (!process.waitForFinished(tests::waitMs)) return "It did not end.";
        return process.readAllStandardOutput().toStdString() + "\nstatus " +
               std::to_string(process.exitCode());
    }

    static tests::Outcome ofOurs(const std::string& script) {
        tests::LonePod pod("busybox:1.36", {},
                           [](shell::ContainerConfig& config) { config.workingDir = "/tmp/here"; });
        return pod.sh(script);
    }

    bool agrees(const std::string& script, const tests::Outcome& outcome) const {
        const std::string real = ofBusybox(script);
        const std::string ours =
            outcome.out + "\nstatus " + std::to_string(outcome.status) + outcome.unknown;
        if (real != ours)
            qWarning("Script:\n%s\n--- BusyBox:\n%s\n--- Ours:\n%s", script.c_str(), real.c_str(),
                     ours.c_str());
        return real == ours;
    }

    const QString busybox_ = QStandardPaths::findExecutable("busybox");
    const QTemporaryDir links_; // One link for each applet, so that no tool of the host runs.
    const int seed_ = tests::numberFromEnvironment("MAQUETA_SEED", 1);
    const int count_ = tests::numberFromEnvironment("MAQUETA_SCRIPTS", tests::quickOrLong(60, 300));
    const tests::Grammar::Rules tools_ = tests::Grammar::read("tools.txt");

private Q_SLOTS:
    void initTestCase() {
        if (busybox_.isEmpty()) QSKIP("BusyBox is not installed.");
        QVERIFY(links_.isValid() && count_ > 0);
        QCOMPARE(QProcess::execute(busybox_, {"--install", "-s", links_.path()}), 0);
        qInfo("The seed is %d, and each test has %d scripts.", seed_, count_);
    }

    void ourShellAgreesWithBusybox() {
        tests::Grammar grammar(tests::scriptRules(), seed_);
        int differences = 0;
        for (int i = 0; i < count_; ++i) {
            const std::string script =
                grammar.expand("~(start)\n~(line)\n~(line)\n~(line)\n~(line)~(end)");
            differences += !agrees(script, ofOurs(script));
        }
        QCOMPARE(differences, 0);
    }

    void toolsAgreeOrSayThatTheyDoNotKnow_data() {
        QTest::addColumn<QString>("group");
        for (const std::string& group : tools_.at("groups"))
            QTest::newRow(group.c_str()) << QString::fromStdString(group);
    }

    void toolsAgreeOrSayThatTheyDoNotKnow() {
        QFETCH(const QString, group);
        tests::Grammar grammar(tools_, seed_);
        int compared = 0, differences = 0;
        for (int i = 0; i < count_; ++i) {
            const std::string script = grammar.expand("~(" + group.toStdString() + ")");
            const tests::Outcome ours = ofOurs(script);
            if (!ours.unknown.empty()) continue;
            ++compared;
            differences += !agrees(script, ours);
        }
        qInfo("%d scripts were compared.", compared);
        QCOMPARE(differences, 0);
        QVERIFY2(compared > count_ / 2, "The tools did not know too many of the scripts.");
    }

    void fixedLinesAgree() {
        int differences = 0;
        for (const std::string& script : tools_.at("known"))
            differences += !agrees(script, ofOurs(script));
        for (const std::string& script : tools_.at("rare"))
            if (const tests::Outcome ours = ofOurs(script); ours.unknown.empty())
                differences += !agrees(script, ours);
        if (ofBusybox("'" + busybox_.toStdString() + "'").starts_with("BusyBox v1.35."))
            for (const std::string& script : tools_.at("old"))
                differences += !agrees(script, ofOurs(script));
        QCOMPARE(differences, 0);
    }
};

MAQUETA_TEST(OracleTest)
#include "oracle_test.moc"
