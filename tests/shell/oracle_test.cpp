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

    static int numberFrom(const char* variable, int usual) {
        return qEnvironmentVariableIsSet(variable) ? qEnvironmentVariableIntValue(variable) : usual;
    }

    static std::string ofBusybox(const QString& busybox, const std::string& script) {
        const QTemporaryDir folder;
        if (!folder.isValid()) return "There is no folder to run in.";
        QProcessEnvironment environment;
        environment.insert("PATH", "/usr/bin:/bin");
        QProcess process;
        process.setProcessEnvironment(environment);
        process.setWorkingDirectory(folder.path());
        process.setStandardInputFile(QProcess::nullDevice());
        process.start(busybox, {"sh", "-c", QString::fromStdString(script)});
        if (!process.waitForFinished(tests::waitMs)) return "It did not end.";
        return process.readAllStandardOutput().toStdString() + "\nstatus " +
               std::to_string(process.exitCode());
    }

    static std::string ofOurs(const std::string& script) {
        tests::LonePod pod("busybox:1.36", {},
                           [](shell::ContainerConfig& config) { config.workingDir = "/tmp/here"; });
        const tests::Outcome outcome = pod.sh(script);
        return outcome.out + "\nstatus " + std::to_string(outcome.status) + outcome.unknown;
    }

private Q_SLOTS:
    void ourShellAgreesWithBusybox() {
        const QString busybox = QStandardPaths::findExecutable("busybox");
        if (busybox.isEmpty()) QSKIP("BusyBox is not installed.");
        const int seed = numberFrom("MAQUETA_SEED", 1), count = numberFrom("MAQUETA_SCRIPTS", 300);
        qInfo("The seed is %d, and there are %d scripts.", seed, count);
        QVERIFY(count > 0);
        tests::RandomScripts scripts(static_cast<std::uint64_t>(seed));
        int differences = 0;
        for (int i = 0; i < count; ++i) {
            const std::string script = scripts.next();
            const std::string real = ofBusybox(busybox, script), ours = ofOurs(script);
            if (real == ours) continue;
            ++differences;
            qWarning("Script %d:\n%s\n--- BusyBox:\n%s\n--- Ours:\n%s", i, script.c_str(),
                     real.c_str(), ours.c_str());
        }
        QCOMPARE(differences, 0);
    }
};

MAQUETA_TEST(OracleTest)
#include "oracle_test.moc"
