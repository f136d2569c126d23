// Paths keep their meaning when they are made whole, joined and written with slashes.
#include "app/platform/paths.h"
#include "test_program.h"

#include <QDir>
#include <QTest>

using namespace maqueta;

class PathsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aPathBecomesWhole() {
        const std::string here = QDir::currentPath().toStdString();
        const std::string whole = platform::wholePath("week 1/../año/./shop.yaml");
        QVERIFY(platform::isWholePath(whole));
        QCOMPARE(platform::withSlashes(whole), here + "/año/shop.yaml");
        QCOMPARE(platform::wholePath(whole), whole);
        QCOMPARE(platform::wholePath(""), "");
        QVERIFY(!platform::isWholePath("example:shop"));
    }

    void aWholePathDoesNotDependOnTheFolder() {
        const std::string whole = platform::wholePath("etcd.snapshot");
        QCOMPARE(platform::pathFrom("scripts", whole), whole);
        QCOMPARE(platform::withSlashes(platform::pathFrom("scripts", "a")), "scripts/a");
        QCOMPARE(platform::pathFrom("", "a"), "a");
    }

    void aBackslashPartsFoldersOnlyWhereTheSystemSaysSo() {
        QCOMPARE(platform::withSlashes("a\\b"), QDir::separator() == '/' ? "a\\b" : "a/b");
    }

    void whatSystemsKeepBesideTheFilesIsHidden() {
        for (const char* name : {"._ana.maqueta", "__MACOSX", "$RECYCLE.BIN", "$Recycle.Bin"})
            QVERIFY2(platform::isHiddenName(name), name);
        QVERIFY(!platform::isHiddenName("$5 class"));
    }
};

MAQUETA_TEST(PathsTest)
#include "paths_test.moc"
