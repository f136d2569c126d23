// Ctrl+S on opened manifests: the dialog, its keys, and what is on the disk afterwards.
#include "app/window/course/browser/path_sorter.h"
#include "app/window/files/write_dialog.h"
#include "views/canvas/object_ids.h"
#include "views/chrome/dock.h"
#include "views/editor/editor_panel.h"
#include "window/window_stage.h"

#include <QLineEdit>
#include <QMessageBox>
#include <QTreeWidget>

using namespace maqueta;

class WriteDialogTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;
    const QByteArray map_ =
        "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\ndata:\n  mode: live # why\n";

    QString path() const { return stage_.folder() + "/settings.yaml"; }
    void put(const QByteArray& text) const {
        QFile file(path());
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
    }
    QByteArray onDisk() const {
        QFile file(path());
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    app::WriteDialog* dialog() const { return stage_.window().findChild<app::WriteDialog*>(); }
    QTreeWidget* list() const { return dialog()->findChild<QTreeWidget*>(); }
    void pressSave() {
        stage_.trigger("save");
        QTRY_VERIFY_WITH_TIMEOUT(dialog() && dialog()->isVisible(), tests::waitMs);
    }
    void answer(Qt::Key key) {
        QTest::keyClick(list(), key);
        QTRY_VERIFY_WITH_TIMEOUT(!dialog(), tests::waitMs);
    }
    void passTime() { stage_.goTo(stage_.picture().now + sim::seconds(2)); }
    // Types it, and does not press Enter.
    void typeMode(const char* mode) {
        auto* panel = stage_.window().findChild<views::EditorPanel*>();
        stage_.canvas()->select({views::partOf({"ConfigMap", "default", "settings"})});
        stage_.window().findChild<views::Dock*>()->open(panel);
        QWidget* field = nullptr;
        const auto find = [&] {
            for (QWidget* each : panel->findChildren<QWidget*>())
                if (each->isVisible() &&
                    (qobject_cast<QLineEdit*>(each) ? each->property("text")
                                                    : each->property("plainText")) == "live")
                    field = each;
            return field != nullptr;
        };
        QVERIFY(QTest::qWaitFor(find, tests::waitMs));
        field->setFocus();
        QTest::keyClick(field, Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(field, mode);
    }

private Q_SLOTS:
    void init() {
        stage_.open();
        put(map_);
        Q_EMIT stage_.window().findChild<app::PathSorter*>()->others({path()});
        const auto isOpened = [&] {
            if (QWidget* review = stage_.window().findChild<QDialog*>("review"))
                QTest::keyClick(review, Qt::Key_Return);
            return stage_.window().isWindowModified();
        };
        QVERIFY(QTest::qWaitFor(isOpened, tests::waitMs));
        stage_.session().pause();
        stage_.settle();
        passTime();
    }
    void cleanup() { stage_.close(); }

    void whatIsTypedIsShownAndEnterWritesIt() {
        typeMode("test");
        pressSave();
        QCOMPARE(list()->topLevelItem(0)->text(0), QFileInfo(path()).canonicalFilePath());
        QCOMPARE(list()->currentItem()->text(0), "ConfigMap default/settings: edited");
        answer(Qt::Key_Escape);
        QCOMPARE(onDisk(), map_);
        pressSave();
        answer(Qt::Key_Return);
        QCOMPARE(onDisk(), QByteArray(map_).replace("live", "test"));
        stage_.settle();
        QVERIFY(stage_.window().isWindowModified()); // The simulation is not saved.
    }

    void aDeletionIsWrittenOnlyWhenItIsTicked() {
        stage_.session().act(cluster::DeleteObject{"ConfigMap", "default", "settings", {}});
        stage_.settle();
        pressSave();
        answer(Qt::Key_Return);
        QCOMPARE(onDisk(), map_);
        pressSave();
        QTest::keyClick(list(), Qt::Key_Space);
        answer(Qt::Key_Return);
        QCOMPARE(onDisk(), "---\n");
    }

    void aFileThatChangesBehindTheDialogIsLeftAlone() {
        typeMode("test");
        pressSave();
        put("# theirs\n" + map_);
        answer(Qt::Key_Return);
        QCOMPARE(onDisk(), "# theirs\n" + map_);
        const auto* box = stage_.window().findChild<QMessageBox*>();
        QVERIFY(box && box->text().contains("settings.yaml was changed outside this window"));
    }
};

MAQUETA_TEST(WriteDialogTest)
#include "write_dialog_test.moc"
