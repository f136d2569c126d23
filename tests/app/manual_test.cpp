// Every command line of the README and the manual works. Those of one page run one after another,
// in an empty folder. Each line that is indented as code counts.
#include "pages.h"

#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace maqueta::tests;

namespace {

QStringList commandsOf(QString page) {
    QStringList lines;
    page.remove(QRegularExpression("(?ms)^```.*?^```")).replace("\\\n", " ");
    for (const auto& block : QRegularExpression("\n\n((?: {4,}\\S.*\n)+)").globalMatch(page))
        for (const QString& line : block.captured(1).split('\n', Qt::SkipEmptyParts))
            lines << line.trimmed();
    return lines;
}

// A reader's terminal.
class ReaderTerminal {
public:
    ReaderTerminal() {
        environment_.insert("PATH", binaryPath("") + ':' + environment_.value("PATH") + ':' +
                                        sourcePath("build/clients/tools/bin"));
        for (const char* name : {"HOME", "XDG_CONFIG_HOME", "XDG_RUNTIME_DIR", "XDG_DATA_HOME"})
            environment_.insert(name, home_.path());
        environment_.insert("KUBECONFIG", home_.filePath("none"));
    }
    ~ReaderTerminal() {
        server_.terminate();
        server_.waitForFinished(waitMs);
    }

    bool has(const QString& program) const {
        return !QStandardPaths::findExecutable(program, environment_.value("PATH").split(':'))
                    .isEmpty();
    }

    // Returns what a failed command has said, or nothing. A server stays, and its clients find it.
    QString failureOf(const QString& line) {
        QProcess command;
        const bool serves = line.startsWith("maqueta serve");
        QProcess& process = serves ? server_ : command;
        process.setProcessEnvironment(environment_);
        process.setWorkingDirectory(folder_.path());
        process.start("sh", {"-c", serves ? "exec " + line : line});
        if (serves) {
            while (!process.canReadLine() && process.waitForReadyRead(waitMs)) {
            }
            const QString said = QString::fromUtf8(process.readLine()).trimmed();
            environment_.insert("KUBECONFIG", said.section('=', 1));
            if (said.startsWith("export KUBECONFIG=")) return {};
        } else {
            process.closeWriteChannel();
            if (process.waitForFinished(waitMs) && process.exitStatus() == QProcess::NormalExit &&
                process.exitCode() == 0)
                return {};
        }
        return line + "\n" + QString::fromUtf8(process.readAllStandardError());
    }

private:
    QTemporaryDir home_;
    QTemporaryDir folder_;
    QProcessEnvironment environment_ = QProcessEnvironment::systemEnvironment();
    QProcess server_;
};

} // namespace

class ManualTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyCommandLineWorks_data() {
        QTest::addColumn<QStringList>("lines");
        qsizetype count = 0;
        for (const auto& [path, page] : allPages().toStdMap())
            if (const QStringList lines = commandsOf(page); isForUsers(path) && !lines.isEmpty()) {
                QTest::newRow(qPrintable(path)) << lines;
                count += lines.size();
            }
        QVERIFY(count >= 30);
    }
    void everyCommandLineWorks() {
        QFETCH(QStringList, lines);
        ReaderTerminal terminal;
        for (const QString& line : lines) {
            const QStringList words = line.split(' ');
            if ((words[0] == "kubectl" || words[0] == "helm") && !terminal.has(words[0]))
                QSKIP(qPrintable("there is no " + words[0]));
            // These two build the program, and one of them has started this test.
            if (line.startsWith("sh packaging/"))
                QCOMPARE(terminal.failureOf("sh '" + sourcePath("") + '/' + words[1] + "' --help"),
                         QString());
            else
                QCOMPARE(terminal.failureOf(line), QString());
        }
    }

    void aLineThatFailsIsReported() {
        const QStringList lines =
            commandsOf("Try:\n\n    maqueta run \\\n      --no-such-flag\n\n```\n\n    no\n```\n");
        QCOMPARE(lines.size(), 1);
        QVERIFY(ReaderTerminal().failureOf(lines[0]).contains("unknown option --no-such-flag"));
    }
};

MAQUETA_TEST(ManualTest)
#include "manual_test.moc"
