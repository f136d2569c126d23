// The program away from its sources: its built-in examples, a kubectl that lies beside it, and its
// entry in the applications menu.
#include "app/program.h"

#include <QDir>
#include <QDirIterator>
#include <QJsonArray>
#include <QJsonDocument>

class InstalledTest : public maqueta::tests::ProgramTest {
    Q_OBJECT
    using Ending = maqueta::tests::Ending;
    const QString launcher_ = "data/applications/org.maqueta.Maqueta.desktop";

    // Copies the program into a folder, and returns a link to the copy.
    QString unpackInto(const QString& name) const {
        const QString program = folder_.filePath(name + "/maqueta");
        const QString link = folder_.filePath("link");
        [&] {
            QVERIFY(QDir(folder_.path()).mkpath(name));
            QVERIFY(QFile::copy(maqueta::tests::binaryPath("maqueta"), program));
            QFile::remove(link);
            QVERIFY(QFile::link(program, link));
        }();
        return link;
    }
    QJsonArray appliedIn(const QString& document) const {
        const QJsonDocument json = QJsonDocument::fromJson(read(document));
        return json["journal"]["branches"][0]["acts"][0]["objects"].toArray();
    }
    void writeScript(const QString& name, const QByteArray& lines) const {
        write(name, "#!/bin/sh\n" + lines);
        QVERIFY(QFile::setPermissions(folder_.filePath(name),
                                      QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
    }
    QByteArray errorsOf(const QString& program, const QStringList& words,
                        const QString& path) const {
        QProcess process;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert("PATH", path);
        process.setProcessEnvironment(environment);
        process.setWorkingDirectory(folder_.path());
        process.start(program, words);
        return process.waitForFinished(60'000) ? process.readAllStandardError() : "it hung";
    }

private Q_SLOTS:
    void initTestCase() { qputenv("XDG_DATA_HOME", folder_.filePath("data").toUtf8()); }

    void everyExampleIsBuiltIn() {
        const QFileInfoList files =
            QDir(maqueta::tests::sourcePath("resources/examples")).entryInfoList({"*.yaml"});
        QVERIFY(files.size() >= 3);
        for (const QFileInfo& file : files) {
            const Ending builtIn = start(
                {"run", "--apply", "example:" + file.baseName(), "--for", "1m", "--out", "a"});
            QVERIFY2(builtIn.status == 0, qPrintable(builtIn.errors));
            QCOMPARE(start({"run", "--apply", file.filePath(), "--for", "1m", "--out", "b"}).status,
                     0);
            QVERIFY(!appliedIn("a").isEmpty());
            QCOMPARE(appliedIn("a"), appliedIn("b"));
        }
    }
    void anUnknownExampleNamesTheKnownOnes() {
        const Ending ending = start({"run", "--apply", "example:store"});
        QCOMPARE(ending.status, 1);
        QVERIFY2(ending.errors.contains("example:store: no such example") &&
                     ending.errors.contains("example:shop"),
                 qPrintable(ending.errors));
    }
    void aFileWithTheNameOfAnExampleIsRead() {
        write("example:urgent", "apiVersion: v1\nkind: Pod\n");
        QVERIFY(start({"run", "--apply", "example:urgent"}).errors.contains("metadata.name"));
    }

    void theKubectlBesideTheProgramComesAfterThePersonsOwn() {
        const QString program = unpackInto("my tools");
        QVERIFY(QDir(folder_.path()).mkpath("own") && QDir(folder_.path()).mkpath("site"));
        write("site/kustomization.yaml", "resources: []\n");
        writeScript("my tools/kubectl", "echo beside >&2; exit 1\n");
        const QStringList words{"run", "--apply", "site"};
        QVERIFY(errorsOf(program, words, folder_.filePath("own")).endsWith("failed: beside\n"));
        writeScript("own/kubectl", "echo own >&2; exit 1\n");
        QVERIFY(errorsOf(program, words, folder_.filePath("own")).endsWith("failed: own\n"));
    }

    void theMenuEntryStartsThisCopyAndGoesAgain() {
        const QString program = unpackInto("a \"b\" $c\\d");
        QVERIFY(QDir(folder_.path()).mkpath("tools"));
        writeScript("tools/update-mime-database", "echo \"$1\" >>renewed\n");
        const QString tools = folder_.filePath("tools");
        const QByteArray top = QDir(folder_.path()).canonicalPath().toUtf8();

        QCOMPARE(errorsOf(program, {"desktop", "add"}, tools), QByteArray());
        const QByteArray exec =
            "\nExec=\"" + top + "/a \\\\\"b\\\\\" \\\\$c\\\\\\\\d/maqueta\" %f\n";
        QVERIFY2(read(launcher_).contains(exec), read(launcher_).constData());
        QVERIFY(read("data/mime/packages/org.maqueta.Maqueta.xml").contains("*.maqueta"));
        QVERIFY(read("data/mime/packages/org.maqueta.Maqueta.xml").contains("*.maqueta-lesson"));
        QVERIFY(read("data/icons/hicolor/scalable/apps/org.maqueta.Maqueta.svg").contains("<svg"));
        QCOMPARE(read("renewed").count("/data/mime\n"), 1);

        write("data/applications/other.desktop", "[Desktop Entry]\n");
        for (int time = 0; time < 2; ++time)
            QCOMPARE(errorsOf(program, {"desktop", "remove"}, tools), QByteArray());
        QStringList left;
        for (QDirIterator walk(folder_.filePath("data"), QDir::Files, QDirIterator::Subdirectories);
             walk.hasNext();)
            left.append(walk.nextFileInfo().fileName());
        QCOMPARE(left, QStringList{"other.desktop"});
        QCOMPARE(read("renewed").count("/data/mime\n"), 2);
    }
    void aMenuThatCannotBeWrittenIsAnError() {
        QDir(folder_.filePath("data")).removeRecursively();
        write("data", "a file where the folder belongs");
        const Ending ending = start({"desktop", "add"});
        QCOMPARE(ending.status, 1);
        QVERIFY2(ending.errors.contains("cannot write"), qPrintable(ending.errors));
        QCOMPARE(start({"desktop"}).status, 2);
    }
};

MAQUETA_TEST(InstalledTest)
#include "installed_test.moc"
