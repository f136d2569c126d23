// Each parser reads its files in tests/data/fuzz. Those named "seed-..." are valid, and libFuzzer
// begins with them. The others once broke the parser.
#include "fuzz/parsers.h"
#include "test_program.h"

#include <QDir>
#include <QTest>

using namespace maqueta;

class FindingsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void seedsAreAcceptedAndFindingsDoNoHarm() {
        for (const tests::FuzzTarget& target : tests::fuzzTargets()) {
            const QDir folder(tests::sourcePath("tests/data/fuzz/") +
                              QString::fromStdString(std::string(target.name)));
            int seeds = 0;
            for (const QFileInfo& input : folder.entryInfoList(QDir::Files)) {
                qInfo("%s", qPrintable(input.filePath()));
                QFile file(input.filePath());
                QVERIFY(file.open(QIODevice::ReadOnly));
                const bool accepted = target.read(file.readAll().toStdString());
                if (!input.fileName().startsWith("seed-")) continue;
                QVERIFY(accepted);
                ++seeds;
            }
            QVERIFY2(seeds > 0, qPrintable(folder.path()));
        }
    }
};

MAQUETA_TEST(FindingsTest)
#include "findings_test.moc"
