// The File menu adds the program to the desktop's applications menu, and takes it out again.
#include "test_program.h"
#include "window/window_stage.h"

#include <QAction>
#include <QMessageBox>

class MenuEntryTest : public QObject {
    Q_OBJECT
    maqueta::tests::WindowStage stage_;

private Q_SLOTS:
    void theTickAddsAndRemovesTheEntry() {
        const QString data = stage_.folder() + "/data";
        const QString launcher = data + "/applications/org.maqueta.Maqueta.desktop";
        qputenv("XDG_DATA_HOME", data.toUtf8());
        stage_.open();
        auto* action = stage_.window().findChild<QAction*>("menuEntry");
        QVERIFY(action && !action->isChecked());
        for (const bool wanted : {true, false}) {
            action->trigger();
            QTRY_VERIFY_WITH_TIMEOUT(action->isEnabled(), maqueta::tests::waitMs);
            QCOMPARE(action->isChecked(), wanted);
            QCOMPARE(QFile::exists(launcher), wanted);
        }

        qputenv("XDG_DATA_HOME", "/dev/null/data");
        action->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(action->isEnabled(), maqueta::tests::waitMs);
        QVERIFY(!action->isChecked());
        const auto* box = stage_.window().findChild<QMessageBox*>();
        QVERIFY(box && box->text().contains("cannot write"));
        stage_.close();
    }
};

MAQUETA_TEST(MenuEntryTest)
#include "menu_entry_test.moc"
