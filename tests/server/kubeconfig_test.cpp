// The file that leads clients to a server: who may read it, what it may replace, and when it goes.
#include "test_program.h"

#include "app/platform/shell.h"
#include "app/server/transport/kubeconfig.h"
#include "yaml/yaml.h"

#include <QFile>
#include <QTemporaryDir>

using namespace maqueta::app;
using maqueta::base::Json;

class KubeconfigTest : public QObject {
    Q_OBJECT

    QTemporaryDir folder_;
    Credentials credentials_{.authority = "-----BEGIN CERTIFICATE-----\n",
                             .certificate = {},
                             .key = "never in a file",
                             .token = "feed0001"};

    std::string path(const char* name) const { return folder_.filePath(name).toStdString(); }
    static QByteArray textOf(const std::string& path) {
        QFile file(QString::fromStdString(path));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static void write(const std::string& path, const QByteArray& text) {
        QFile file(QString::fromStdString(path));
        QVERIFY(file.open(QIODevice::WriteOnly));
        QCOMPARE(file.write(text), text.size());
    }

private Q_SLOTS:
    void itLeadsToTheServer() {
        const std::string at = path("config");
        {
            const auto made = Kubeconfig::write(at, 40123, credentials_);
            QVERIFY(made.ok());
            QCOMPARE(made->path(), at);
            const QFile::Permissions owner =
                QFile::ReadOwner | QFile::WriteOwner | QFile::ReadUser | QFile::WriteUser;
            QCOMPARE(QFile::permissions(QString::fromStdString(at)) & ~owner, QFile::Permissions());

            const auto documents = maqueta::manifest::parseYaml(textOf(at).toStdString(), at);
            QVERIFY(documents.ok());
            const Json& config = documents->at(0).json;
            const Json& cluster = config["clusters"][0]["cluster"];
            QCOMPARE(cluster["server"].get<std::string>(), std::string("https://127.0.0.1:40123"));
            QCOMPARE(config["users"][0]["user"]["token"].get<std::string>(), credentials_.token);
            QVERIFY(!textOf(at).contains("never in a file"));
        }
        QVERIFY2(!QFile::exists(QString::fromStdString(at)), "it goes with its server");
    }

    void aShellReadsAnyPath() {
        const auto made = Kubeconfig::write(path("it's mine"), 1, credentials_);
        QVERIFY(made.ok());
        QCOMPARE(maqueta::platform::exportLines("KUBECONFIG", made->path()).at(0).line,
                 "export KUBECONFIG='" + folder_.path().toStdString() + "/it'\\''s mine'");
    }

    void onlyItsOwnFilesAreReplaced() {
        const std::string theirs = path("theirs");
        const QByteArray text =
            "apiVersion: v1\nkind: Config\nclusters:\n- name: work\n  cluster:\n"
            "    server: https://192.0.2.1\n";
        write(theirs, text);
        QVERIFY(!mayReplaceKubeconfig(theirs).ok());
        QVERIFY(!Kubeconfig::write(theirs, 1, credentials_).ok());
        QCOMPARE(textOf(theirs), text);
        for (const char* other : {"notes", "[1, 2]", "clusters: 7\n", "a: [\n", "clusters: []\n"}) {
            write(theirs, other);
            QVERIFY2(!mayReplaceKubeconfig(theirs).ok(), other);
        }

        // An empty file is a place that somebody chose, such as mktemp makes.
        const std::string empty = path("empty");
        write(empty, "");
        QFile::setPermissions(QString::fromStdString(empty),
                              QFile::ReadOwner | QFile::WriteOwner | QFile::ReadOther);
        auto first = Kubeconfig::write(empty, 1, credentials_);
        QVERIFY(first.ok());
        QVERIFY(!(QFile::permissions(QString::fromStdString(empty)) & QFile::ReadOther));
        // One that was left behind is replaced, and its own server leaves the new one alone.
        Credentials later = credentials_;
        later.token = "feed0002";
        const auto second = Kubeconfig::write(empty, 2, later);
        QVERIFY(second.ok());
        { const Kubeconfig gone = *std::move(first); }
        QVERIFY(textOf(empty).contains("feed0002"));
    }

    void whatSomebodyAddedStays() {
        const std::string shared = path("shared");
        {
            const auto made = Kubeconfig::write(shared, 1, credentials_);
            QVERIFY(made.ok());
            QByteArray text = textOf(shared);
            text.replace("clusters:\n", "clusters:\n- name: work\n  cluster: {server: x}\n");
            write(shared, text);
        }
        QVERIFY(textOf(shared).contains("work"));
    }
};

MAQUETA_TEST(KubeconfigTest)
#include "kubeconfig_test.moc"
