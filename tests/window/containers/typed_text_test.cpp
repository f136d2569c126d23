// What a person has typed into an editor outlives rewinding, saving, leaving and a crash.
#include "app/storage/document_file.h"
#include "app/window/files/document_files.h"
#include "views/editor/yaml/yaml_editor.h"
#include "views/files/file_editor.h"
#include "window/containers/terminal_window.h"

#include <QSignalSpy>

using namespace maqueta;
using tests::waitMs;

class TypedTextTest : public tests::TerminalWindowTest {
    Q_OBJECT

    views::FileEditor* editor() const {
        return qobject_cast<views::FileEditor*>(stage_.window().dock()->openPage());
    }
    void writeInVi(const QString& line, const QString& text) {
        type(line);
        QTRY_VERIFY_WITH_TIMEOUT(editor(), waitMs);
        QTest::keyClicks(editor()->focusProxy(), text);
    }
    void command(const QString& line) {
        QWidget* text = editor()->focusProxy();
        QTest::keyClick(text, Qt::Key_Escape);
        QTest::keyClicks(text, line);
        QTest::keyClick(text, Qt::Key_Return);
        stage_.settle();
    }
    void reopen(const QString& path) {
        QSignalSpy opened(&stage_.session(), &app::Session::opened);
        stage_.session().open(path);
        stage_.session().pause();
        stage_.settle();
        QCOMPARE(opened.size(), 1);
    }

private Q_SLOTS:
    void init() { stage_.open(); }
    void cleanup() { stage_.close(); }

    void writingUnderAnotherNameLeavesTheOriginal() {
        writeInVi("cd /tmp; echo old > a; echo other > c; vi a", "new ");
        command(":w b");
        command(":w c");
        QVERIFY(shows("/tmp/c exists"));
        command(":wq a/below");
        QVERIFY(shows("Nothing was written"));
        command(":q");
        QVERIFY(editor());

        command(":q!");
        QVERIFY(prints("cat a b c", "old\nnew old\nother"));
    }

    void aTextOutlivesAJumpInTimeAndItsTabAsks() {
        writeInVi("vi essay", "my words");
        stage_.goTo(stage_.picture().now - sim::seconds(5));
        QVERIFY(shows("your text is kept"));

        const auto closeTab = [&] { Q_EMIT stage_.window().dock()->closeWanted(editor()); };
        QVERIFY(answers(closeTab, "Cancel"));
        QCOMPARE(editor()->text(), "my words");
        QVERIFY(answers(closeTab, "Save"));
        QVERIFY(prints("cat essay", "my words"));
    }

    void quittingAsksAndSavesTheText() {
        const QString path = stage_.folder() + "/work.maqueta";
        writeInVi("vi essay", "");
        stage_.session().save(path);
        stage_.settle();
        QTest::keyClicks(editor()->focusProxy(), "my words");
        QVERIFY(answers([&] { stage_.window().close(); }, "Save"));
        QTRY_VERIFY_WITH_TIMEOUT(!stage_.window().isVisible(), waitMs);

        stage_.close();
        stage_.open();
        reopen(path);
        QVERIFY(editor());
        QCOMPARE(editor()->text(), "my words");
    }

    void theRecoveryCopyHasTheText() {
        writeInVi("vi essay", "my words");
        const auto isInCopy = [&] {
            for (const QFileInfo& copy :
                 QDir(stage_.preferences().folder()).entryInfoList({"*.maqueta"}))
                if (const auto kept = app::loadDocument(copy.filePath().toStdString());
                    kept && !kept->typedTexts.empty())
                    return kept->typedTexts.front().text == "my words";
            return false;
        };
        QTRY_VERIFY_WITH_TIMEOUT(isInCopy(), waitMs);
    }

    void aSampleBringsEachTextBackToItsEditor() {
        reopen(tests::sourcePath("tests/data/documents/editors.maqueta"));
        const views::YamlEditor& yaml = *stage_.window().findChild<views::YamlEditor*>();
        QCOMPARE(yaml.typedTexts().size(), 1U);
        QVERIFY(base::contains(yaml.typedTexts().front().text, "unfinished: ["));
        QVERIFY(editor());
        QCOMPARE(editor()->text(), "my words");

        reopen(tests::sourcePath("tests/data/documents/notes.maqueta"));
        QVERIFY(yaml.typedTexts().empty() && !editor());
    }
};

MAQUETA_TEST(TypedTextTest)
#include "typed_text_test.moc"
