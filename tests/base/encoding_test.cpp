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
            QCOMPARE(toUtf8(encoded(text, encoding, true)), text.toStdString());
    }
    void plainTextIsNotCopied() {
        const std::string text = "{}";
        std::string storage;
        QCOMPARE(asUtf8(text, storage).data(), text.data());
        QVERIFY(storage.empty());
        QCOMPARE(toUtf8(""), std::string());
        QCOMPARE(toUtf8("\xff\xfe"), std::string()); // a mark and nothing behind it
    }
    void aDamagedTextIsRefusedWithItsCause() {
        const QString text = QStringLiteral("{\n\"a\": \"😀\"}");
        const std::string whole = encoded(text, QStringConverter::Utf16LE, true);
        QVERIFY(parseJson(toUtf8(whole), "a.json").ok());

        std::string withHalfAPair = whole;
        withHalfAPair.erase(whole.size() - 6, 2);
        QCOMPARE(parseJson(toUtf8(withHalfAPair), "a.json").error().line, 2);

        const std::string withoutMark = encoded(text, QStringConverter::Utf16LE, false);
        const std::string brokenOff = whole.substr(0, whole.size() - 1);
        for (const std::string& bytes : {withHalfAPair, withoutMark, brokenOff})
            QVERIFY(parseJson(toUtf8(bytes), "a.json").error().message.ends_with("as UTF-8"));
    }
    void binaryFilesStayBinary() {
        using namespace std::string_literals;
        for (const std::string& bytes : {"\x7f\x45LF\0\1\2\3"s, "\0\0\0\1"s, "a\0\xff\xff"s})
            QVERIFY2(parseJson(bytes, "").error().message.find("binary") != std::string::npos,
                     parseJson(bytes, "").error().text().c_str());
    }
    void namesInAZipAreRead() {
        QCOMPARE(fileNameAsUtf8("Pr\240ctica a\244o"), "Práctica año");
        QCOMPARE(fileNameAsUtf8("Práctica año"), "Práctica año");
        QCOMPARE(fileNameAsUtf8("Stra\341e M\201ller"), "Straße Müller");
    }
};

MAQUETA_TEST(EncodingTest)
#include "encoding_test.moc"
