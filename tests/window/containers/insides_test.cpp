// A person opens a shell in a pod, looks at its files and its log, and takes the shell back.
#include "manifest/manifest.h"
#include "test_program.h"
#include "views/files/files_page.h"
#include "window/window_stage.h"

using namespace maqueta;
using tests::waitMs;

class InsidesTest : public QObject {
    Q_OBJECT

    static constexpr const char* manifests = R"(
{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {word: sesame}}
---
apiVersion: v1
kind: Pod
metadata: {name: box}
spec:
  containers:
  - {name: main, image: busybox, command: [sh, -c, "echo hello; sleep 9999"],
     volumeMounts: [{name: key, mountPath: /key}]}
  volumes: [{name: key, secret: {secretName: key}}]
---
{apiVersion: v1, kind: Pod, metadata: {name: typo},
 spec: {containers: [{name: main, image: "nginx:1.91"}]}}
)";

    tests::WindowStage stage_;

    QWidget* page() const { return stage_.window().dock()->openPage(); }
    views::ShellView* shell() const { return page()->findChild<views::ShellView*>(); }
    static bool says(const QWidget* widget, const QString& words) {
        return std::ranges::any_of(widget->findChildren<QLabel*>(), [&](const QLabel* label) {
            return label->isVisible() && label->text().contains(words);
        });
    }
    void type(const QString& line) const {
        QTest::keyClicks(shell(), line);
        QTest::keyClick(shell(), Qt::Key_Return);
    }
    void choose(const char* pod, const QString& entry) {
        const views::Part part = views::objectPart("Pod", "default", pod);
        QMenu menu;
        stage_.window().findChild<app::Acts*>()->fillMenu(menu, part, {});
        for (QAction* action : menu.actions())
            if (action->text().startsWith(entry)) return action->trigger();
        QFAIL(qPrintable(entry));
    }
    QTreeWidgetItem* file(const QString& name) const {
        return page()
            ->findChild<QTreeWidget*>()
            ->findItems(name, Qt::MatchStartsWith | Qt::MatchRecursive)
            .value(0);
    }
    void runOn(int seconds) { stage_.goTo(stage_.picture().now + sim::seconds(seconds)); }

private Q_SLOTS:
    void initTestCase() {
        stage_.open();
        cluster::ApplyObjects apply;
        auto objects = manifest::readManifestText(manifests, "pods.yaml");
        QVERIFY(objects);
        for (manifest::ManifestObject& object : *objects) apply.objects.push_back(object.json);
        stage_.session().act(apply);
        stage_.session().pause();
        stage_.settle();
        runOn(30);
    }
    void cleanupTestCase() { stage_.close(); }

    void aShellAnswersWaitsRewindsAndIsUndone() {
        const std::size_t edits = stage_.now().edits.size();
        choose("box", "Open a shell");
        type("echo $((6 * 7)) > /note; cat /note");
        QTRY_VERIFY_WITH_TIMEOUT(shell()->text().contains("\n42\n"), waitMs);
        QCOMPARE(shell()->text().count("cat /note"), 1);
        const sim::Time before = stage_.picture().now;
        type("sleep 0.3; echo wo''ke");
        QTRY_VERIFY_WITH_TIMEOUT(shell()->text().contains("woke"), waitMs);
        QTRY_VERIFY_WITH_TIMEOUT(!stage_.now().playing, waitMs);
        const sim::Time after = stage_.picture().now;
        stage_.goTo(before + sim::milliseconds(100));
        QVERIFY(shell()->text().contains("\n42\n") && !shell()->text().contains("woke"));
        stage_.goTo(after);
        type("exit");
        QTRY_VERIFY_WITH_TIMEOUT(says(page(), "The shell has ended."), waitMs);
        stage_.settle();
        QCOMPARE(stage_.now().edits.size(), edits + 1);
        stage_.session().undo();
        QTRY_VERIFY_WITH_TIMEOUT(says(page(), "not open at this moment"), waitMs);
        QCOMPARE(shell()->text().trimmed(), "");
        stage_.session().redo();
        stage_.session().pause();
        QTRY_VERIFY_WITH_TIMEOUT(shell()->text().contains("woke"), waitMs);
    }

    void filesShowWhatWasWrittenAndHideASecret() {
        const std::size_t edits = stage_.now().edits.size();
        choose("box", "Files");
        QTRY_VERIFY_WITH_TIMEOUT(file("note"), waitMs);
        QCOMPARE(file("note")->text(1), "written here");
        QCOMPARE(file("/key")->text(1), "Secret key");
        file("/key")->setExpanded(true);
        QTRY_VERIFY_WITH_TIMEOUT(file("word"), waitMs);
        file("word")->treeWidget()->setCurrentItem(file("word"));
        QTRY_VERIFY_WITH_TIMEOUT(says(page(), "hidden"), waitMs);
        const auto* text = page()->findChild<QPlainTextEdit*>();
        QCOMPARE(text->toPlainText(), "");
        for (auto* offer : page()->findChildren<QToolButton*>("offer"))
            if (offer->isVisible()) offer->click();
        QTRY_COMPARE_WITH_TIMEOUT(text->toPlainText(), "sesame", waitMs);
        QCOMPARE(stage_.now().edits.size(), edits);
    }

    void theLogIsWhatWasPrinted() {
        choose("box", "Log");
        const auto* log = stage_.window().findChild<views::LogsPage*>();
        QTRY_VERIFY_WITH_TIMEOUT(log->isVisible(), waitMs);
        QCOMPARE(log->findChild<QPlainTextEdit*>()->toPlainText(), "hello");
    }

    void anUnknownTagHasNoShellUntilItExists() {
        choose("typo", "Open a shell");
        QTRY_VERIFY_WITH_TIMEOUT(says(page(), "has not started"), waitMs);
        choose("typo", "It exists");
        stage_.session().pause();
        stage_.settle();
        runOn(90);
        QTest::keyClick(shell(), Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(shell()->text().contains("root@typo"), waitMs);
    }
};

MAQUETA_TEST(InsidesTest)
#include "insides_test.moc"
