// The scripts that set a machine up, with stand-ins for apt-get and for Kubernetes' downloads.
#include "test_program.h"

#include <QCryptographicHash>
#include <QDir>
#include <QProcess>
#include <QTemporaryDir>

using namespace maqueta::tests;

class ScriptsTest : public QObject {
    Q_OBJECT

    struct Ending {
        int status;
        QString said;
    };

    std::optional<QTemporaryDir> folder_;

    void write(const QString& name, const QByteArray& text) const {
        QFile file(folder_->filePath(name));
        QVERIFY(QDir().mkpath(QFileInfo(file).path()) && file.open(QIODevice::WriteOnly));
        file.write(text);
        file.setPermissions(file.permissions() | QFile::ExeOwner);
    }
    void standIn(const QString& program, const QByteArray& script) const {
        write("bin/" + program, "#!/bin/sh\n" + script + '\n');
    }
    QByteArray read(const QString& name) const {
        QFile file(folder_->filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    Ending run(const QString& line) const {
        QProcess shell;
        shell.setWorkingDirectory(folder_->path());
        shell.setProcessChannelMode(QProcess::MergedChannels);
        shell.start(
            "sh",
            {"-ec", "export PATH=$PWD/bin:$PATH MAQUETA_KUBERNETES_MIRROR=file://$PWD/mirror\n"
                    ". packaging/setup.sh; . packaging/clients.sh\n" +
                        line});
        shell.waitForFinished(waitMs);
        return {shell.exitCode(), QString::fromUtf8(shell.readAll())};
    }

    // It fails so often, each time with that message.
    void aptFails(int times, const QByteArray& message) const {
        standIn("id", "echo 0");
        standIn("sleep", "");
        standIn("apt-get", "echo >>calls; [ $(wc -l <calls) -gt " + QByteArray::number(times) +
                               " ] || { echo '" + message + "' >&2; exit 100; }");
    }

    // The files are laid out as in a release of Kubernetes, and their sums are pinned.
    void publishKubectl() const {
        write("kubernetes/client/bin/kubectl.exe", "the pinned one");
        write("kubernetes/LICENSES/LICENSE", "its licence");
        QCOMPARE(run("mkdir -p mirror/v1; cd mirror/v1\n"
                     "tar -czf kubernetes.tar.gz -C ../.. kubernetes/LICENSES\n"
                     "tar -czf kubernetes-client-windows-amd64.tar.gz -C ../.. kubernetes/client")
                     .status,
                 0);

        QByteArray sums;
        for (const QByteArray name :
             {"v1/kubernetes.tar.gz", "v1/kubernetes-client-windows-amd64.tar.gz"})
            sums += QCryptographicHash::hash(read("mirror/" + name), QCryptographicHash::Sha512)
                        .toHex() +
                    "  " + name + '\n';
        write("packaging/kubectl.sha512", sums);
    }
    Ending fetchKubectl() const {
        return run("other() { echo fallback; }; pinned_kubectl_or other out windows-amd64");
    }

private Q_SLOTS:
    void init() {
        folder_.emplace();
        QDir(folder_->path()).mkdir("packaging");
        for (const QString script : {"setup.sh", "clients.sh", "download_kubectl.sh"})
            QVERIFY(QFile::copy(sourcePath("packaging/") + script,
                                folder_->filePath("packaging/" + script)));
    }

    void aLockOfAptIsWaitedForAndNamed() {
        aptFails(
            3, "E: Could not get lock /var/lib/apt/lists/lock. It is held by process 7 (apt-get)");
        const Ending ending = run("patient_apt update");
        QCOMPARE(ending.status, 0);
        QCOMPARE(ending.said.count("waiting for another program"), 1);
        QVERIFY(ending.said.contains("process 7"));
        QCOMPARE(read("calls").size(), 4);
    }

    void anotherFailureOfAptIsToldAtOnce() {
        aptFails(1, "E: Unable to locate package");
        const Ending ending = run("patient_apt update");
        QVERIFY(ending.status != 0 && ending.said.contains("Unable to locate"));
        QCOMPARE(read("calls").size(), 1);
    }

    void aSourceThatHasGoneDoesNotStopTheInstallation() {
        standIn("id", "echo 0");
        standIn("apt-get", "case $* in update) exit 100 ;; *--simulate*) echo 'Inst a' ;; *) echo "
                           "done >calls ;; esac");
        QCOMPARE(run("install_missing a").status, 0);
        QCOMPARE(read("calls"), "done\n");
    }

    void optionalToolsAskForNoPassword() {
        standIn("id", "echo 1000");
        standIn("sudo", "[ $1 = -n ] || echo asked >calls; exit 1");
        standIn("apt-get", "echo 'Inst a'");
        const Ending ending = run("install_optional 'a|b'");
        QVERIFY(ending.status == 0 && read("calls").isEmpty());
        QVERIFY(ending.said.contains("sudo apt-get satisfy 'a|b'") &&
                !ending.said.contains("error"));
    }

    void thePinnedKubectlComesWithItsLicences() {
        publishKubectl();
        QCOMPARE(fetchKubectl().said, "");
        QCOMPARE(read("out/kubectl.exe"), "the pinned one");
        QCOMPARE(read("out/licenses/LICENSE"), "its licence");

        // It is not downloaded twice.
        QVERIFY(QDir(folder_->filePath("mirror")).removeRecursively());
        QCOMPARE(fetchKubectl().said, "");
    }

    void onlyAnUnreachableSourceHasAFallback() {
        publishKubectl();
        write("mirror/v1/kubernetes-client-windows-amd64.tar.gz", "something else");
        const Ending changed = fetchKubectl();
        QVERIFY(changed.status != 0 && changed.said.contains("wrong checksum"));
        QVERIFY(!changed.said.contains("fallback") && read("out/kubectl.exe").isEmpty());

        QVERIFY(QDir(folder_->filePath("mirror")).removeRecursively());
        const Ending unreachable = fetchKubectl();
        QVERIFY(unreachable.status == 0 && unreachable.said.contains("fallback"));
    }

    void thePinnedReleaseFitsTheWindowsClusters() {
        const QString sums = "'" + sourcePath("packaging/kubectl.sha512") + "'";
        QCOMPARE(
            run("is_fitting_minor $(grep -o ' v1[.][0-9]*' " + sums + " | sort -u | cut -d . -f 2)")
                .status,
            0);
        for (const char* minor : {"34", "38"})
            QVERIFY(run(QString("is_fitting_minor ") + minor).status != 0);
    }
};

MAQUETA_TEST(ScriptsTest)
#include "scripts_test.moc"
