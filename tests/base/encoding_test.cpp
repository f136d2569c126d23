// Texts in the encodings that people's programs save them in.
#include "base/bytes/encoding.h"
#include "base/json.h"
#include "test_program.h"

#include <QStringConverter>
#include <QTest>

using namespace maqueta::base;

namespace {

std::string encoded(const QString& text, QStringConverter::Encoding encoding, bool mark) {
    QStringEncoder encoder(encoding, mark ? QStringConverter::Flag::WriteBom
                                          : QStringConverter::Flag::Default);
    const QByteArray bytes = encoder.encode(text);
    return bytes.toStdString();
}

} // namespace

class EncodingTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyEncodingGivesTheSameText() {
        const QString text = QStringLiteral("a: \"Küche €\"\r\nb: 😀\n");
        for (const auto encoding :
             {QStringConverter::Utf8, QStringConverter::Utf16LE, QStringConverter::Utf16BE})
            for (const bool mark : {true, false}) {
                const std::string bytes = encoded(text, encoding, mark);
                std::string storage;
                QCOMPARE(std::string(asUtf8(bytes, storage)), text.toStdString());
                QCOMPARE(toUtf8(bytes), text.toStdString());
            }
    }
    void plainTextIsNotCopied() {
        const std::string text = "{}";
        std::string storage;
        QCOMPARE(asUtf8(text, storage).data(), text.data());
        QVERIFY(storage.empty());
        QCOMPARE(toUtf8(""), std::string());
        QCOMPARE(toUtf8("\xff\xfe"), std::string()); // a mark and nothing behind it
    }
    void aDamagedTextIsRefusedWithItsPlace() {
        const std::string whole =
            encoded(QStringLiteral("{\n\"a\": \"😀\"}"), QStringConverter::Utf16LE, true);
        QVERIFY(parseJson(whole, "a.json").ok());
        // Without the second half of the pair, and without the last byte.
        std::string halved = whole;
        halved.erase(halved.size() - 6, 2);
        QCOMPARE(parseJson(halved, "a.json").error().text(),
                 std::string("a.json:2:7: not UTF-8: byte 0xed; save the file as UTF-8"));
        QCOMPARE(parseJson(whole.substr(0, whole.size() - 1), "a.json").error().line, 2);
    }
    void binaryFilesStayBinary() {
        using namespace std::string_literals;
        for (const std::string& bytes : {"\x7f\x45LF\0\1\2\3"s, "\0\0\0\1"s, "a\0\xff\xff"s})
            QVERIFY2(parseJson(bytes, "").error().message.find("binary") != std::string::npos,
                     parseJson(bytes, "").error().text().c_str());
    }
    void namesInOldCodePagesAreRead() {
        QCOMPARE(fileNameAsUtf8("Pr\240ctica a\244o"), "Práctica año");
        QCOMPARE(fileNameAsUtf8("Pr\341ctica a\361o"), "Práctica año");
        QCOMPARE(fileNameAsUtf8("Stra\341e M\201ller"), "Straße Müller");
        QCOMPARE(fileNameAsUtf8("\220\240\241\256\342\240"), "Работа");
    }
};

MAQUETA_TEST(EncodingTest)
#include "encoding_test.moc"
