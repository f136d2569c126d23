// Each command of the real Helm is one story, which tells of the release's pods and not of the
// Secret in which Helm keeps its state.
#include "story/conclusion.h"
#include "test_program.h"
#include "window/window_stage.h"

#include <QLineEdit>
#include <QProcess>
#include <QStandardPaths>

using namespace maqueta;
using tests::waitMs;

class HelmStoryTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;
    QTemporaryDir home_;
    QString kubeconfig_;

    void helm(const QStringList& words) {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert("KUBECONFIG", kubeconfig_);
        environment.insert("HOME", home_.path());

        QProcess process;
        process.setProcessEnvironment(environment);
        process.setWorkingDirectory(home_.path());
        process.start("helm", words);
        QTRY_COMPARE_WITH_TIMEOUT(process.state(), QProcess::NotRunning, waitMs);
        QVERIFY2(process.exitCode() == 0, process.readAllStandardError().constData());
        stage_.settle();
    }

    // Runs the command to the end of its story, and returns the story's sentences.
    QString storyOf(const QStringList& words) {
        const std::size_t before = stage_.now().edits.size();
        helm(words);
        stage_.goTo(stage_.picture().now + sim::seconds(120));

        const auto story = stage_.now().story;
        QStringList said;
        for (const auto& step : story->steps) said << QString::fromStdString(step->says.text());
        const story::Conclusion end = story::conclusionOf(*story, stage_.picture());
        said << QString::fromStdString(end.says.text());
        const QString all = said.join('\n');
        qInfo("%s", qPrintable(all));

        [&] {
            QCOMPARE(stage_.now().edits.size(), before + 1);
            QCOMPARE(end.outcome, story::Outcome::Met);
            QVERIFY(!all.contains("sh.helm.release") && !all.contains("Secret"));
        }();
        return all;
    }

    const cluster::WorkloadPicture* release() const {
        return stage_.picture().workload({"Deployment", "default", "hello"});
    }

private Q_SLOTS:
    void initTestCase() {
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("there is no helm");
        qputenv("XDG_RUNTIME_DIR", home_.path().toUtf8());
        stage_.open();

        stage_.trigger("letClientsIn");
        const auto* line = stage_.window().findChild<QLineEdit*>("exportLine");
        QTRY_VERIFY_WITH_TIMEOUT(line->text().startsWith("export KUBECONFIG=/"), waitMs);
        kubeconfig_ = line->text().section('=', 1);
        helm({"create", "hello"});
    }
    void cleanupTestCase() { stage_.close(); }

    void aReleaseIsInstalledUpgradedAndRemoved() {
        const QString installed = storyOf({"install", "hello", "./hello"});
        QVERIFY(installed.contains("hello") && installed.contains("Scheduler"));
        QVERIFY(!installed.contains("ServiceAccount"));
        QVERIFY(release() && release()->ready == 1);

        const QString upgraded =
            storyOf({"upgrade", "hello", "./hello", "--set", "replicaCount=3"});
        QVERIFY(upgraded.contains("3") && upgraded.contains("Scheduler"));
        QCOMPARE(release()->ready, 3);

        QVERIFY(storyOf({"uninstall", "hello"}).contains("hello"));
        QVERIFY(!release());
    }
};

MAQUETA_TEST(HelmStoryTest)
#include "helm_story_test.moc"
