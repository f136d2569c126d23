// A file may be compressed by gzip.
#include "manifest/read_file.h"
#include "test_program.h"

#include <QTemporaryDir>
#include <QTest>

#include <fstream>
#include <zlib.h>

using namespace maqueta;

namespace {

constexpr const char* nodeA = R"({"apiVersion": "v1", "kind": "List", "items": [
  {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a"}}]})";

} // namespace

class ReadFileTest : public QObject {
    Q_OBJECT
    QTemporaryDir folder_;

    std::filesystem::path write(const char* name, const std::string& text) {
        const std::filesystem::path path =
            std::filesystem::path(folder_.path().toStdString()) / name;
        std::ofstream(path, std::ios::binary) << text;
        return path;
    }

private Q_SLOTS:
    void gzipIsUnpackedAndDamageIsSeen() {
        const auto path = write("packed.json.gz", "");
        const gzFile out = gzopen(path.c_str(), "wb");
        QVERIFY(gzwrite(out, nodeA, static_cast<unsigned>(std::string_view(nodeA).size())) > 0);
        gzclose(out);
        const auto text = manifest::readFile(path);
        QVERIFY(text.ok());
        QCOMPARE(QString::fromStdString(*text), QString(nodeA));

        std::ifstream in(path, std::ios::binary);
        std::string bytes((std::istreambuf_iterator<char>(in)), std::istreambuf_iterator<char>());
        const auto cut = manifest::readFile(write("cut.gz", bytes.substr(0, bytes.size() / 2)));
        QVERIFY(!cut.ok());
        QVERIFY(cut.error().message.find("damaged or cut off") != std::string::npos);
    }
};

MAQUETA_TEST(ReadFileTest)
#include "read_file_test.moc"
