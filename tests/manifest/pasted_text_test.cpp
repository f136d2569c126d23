// Manifests that were copied from a page are refused with their cause.
#include "manifest/manifest.h"
#include "test_program.h"

#include <QTest>

class PastedTextTest : public QObject {
    Q_OBJECT

    // A tilde stands for a no-break space.
    static std::string pasted(QString text) {
        return text.replace('~', QChar(QChar::Nbsp)).toStdString();
    }
    static constexpr const char* head = "apiVersion: v1\nkind: ConfigMap\n";

private Q_SLOTS:
    void theCauseIsNamed_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("said");
        const QString top = head, whole = top + "metadata:\n  name: a\n";
        const QString fence = ":1: this line is the fence", space = ": a no-break space";
        QTest::newRow("a fence") << "```yaml\n" + whole + "```\n"
                                 << "1" + fence;
        QTest::newRow("words before it") << "Try this:\n\n```\n" + whole + "```"
                                         << "3" + fence;
        QTest::newRow("only its end") << whole + "```\n"
                                      << "5" + fence;
        QTest::newRow("around JSON") << "```json\n{\"kind\": \"Pod\"}\n```"
                                     << "1" + fence;
        QTest::newRow("the first key") << "apiVersion:~v1\nkind: Pod\n"
                                       << "1:12" + space;
        QTest::newRow("a later key") << whole + "  namespace:~b\n"
                                     << "5:13" + space;
        QTest::newRow("the only key") << top + "metadata:\n  name:~a\n"
                                      << "4:8" + space;
        QTest::newRow("before a map") << top + "metadata:~\n  name: a\n"
                                      << "3:10" + space;
        QTest::newRow("indentation") << top + "metadata:\n~~name: a\n"
                                     << "4:1" + space;
        QTest::newRow("JSON")
            << "{\"apiVersion\": \"v1\", \"kind\": \"Pod\",\n\"metadata\":~{\"name\": \"a\"}}"
            << "2:12" + space;
        QTest::newRow("another cause") << top + "data:\n  a: |\n    ```\n    Note:~b\n"
                                       << "1:1: manifest without metadata";
    }
    void theCauseIsNamed() {
        QFETCH(QString, text);
        QFETCH(QString, said);
        const auto read = maqueta::manifest::readManifestText(pasted(text), "a.yaml");
        QVERIFY(!read);
        QVERIFY2(read.error().text().starts_with("a.yaml:" + said.toStdString()),
                 read.error().text().c_str());
    }

    void whatYamlAllowsIsReadWithAWarning() {
        maqueta::base::Warnings warnings;
        const QString text = QString(head) + "metadata:\n  name: a\n  labels:\n    app:~web\n" +
                             "data:\n  price: 5~EUR\n  note: \"Note:~b\"\n";
        QVERIFY(maqueta::manifest::readManifestText(pasted(text), "a.yaml", &warnings).ok());
        QCOMPARE(warnings.size(), 1U);
        QVERIFY(warnings[0].text().starts_with("a.yaml:6:9: a no-break space"));
    }
};

MAQUETA_TEST(PastedTextTest)
#include "pasted_text_test.moc"
