// Digests and base64 give the values of their standards.
#include "base/bytes/base64.h"
#include "base/bytes/digest.h"
#include "test_program.h"

#include <QCryptographicHash>
#include <QTest>

using namespace maqueta;

class BytesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theyAgreeWithQt() {
        for (const int size : {0, 1, 2, 3, 2303, 2304, 3072, 3073, 10'000}) {
            QByteArray given;
            for (int i = 0; i < size; ++i) given += static_cast<char>(i * 7);
            const std::string bytes = given.toStdString();
            using Hash = QCryptographicHash;
            QCOMPARE(base::md5(bytes), Hash::hash(given, Hash::Md5).toStdString());
            QCOMPARE(base::sha256(bytes), Hash::hash(given, Hash::Sha256).toStdString());
            QCOMPARE(base::encodeBase64(bytes), given.toBase64().toStdString());
            QVERIFY(base::decodeBase64(base::encodeBase64(bytes)) == bytes);
        }
    }

    void base64IsStrict() {
        QVERIFY(base::decodeBase64(" Y\nQ=\t=\r\n") == "a");
        for (const char* text :
             {"YQ", "YQ=", "Y===", "====", "Y=Q=", "YQ==YQ==", "YWJj----", "YW_j"})
            QVERIFY2(!base::decodeBase64(text), text);
    }
};

MAQUETA_TEST(BytesTest)
#include "bytes_test.moc"
