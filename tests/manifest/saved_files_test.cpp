// Manifests as people have them: saved by Windows programs, printed by kubectl, in folders that
// hold more than manifests.
#include "manifest/manifest.h"
#include "test_program.h"

#include <QDir>
#include <QFile>
#include <QStringConverter>
#include <QTemporaryDir>
#include <QTest>

using namespace maqueta;

namespace {

const QString twoPods = QStringLiteral("apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n"
                                       "  annotations: {note: \"Café ☕\"}\n---\n"
                                       "apiVersion: v1\nkind: Pod\nmetadata:\n  name: b\n");

QByteArray podJson(const char* name) {
    return QByteArray(R"({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": ")") + name +
           "\"}}";
}

} // namespace

class SavedFilesTest : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> folder_;
    base::Warnings warnings_;

    void put(const QString& name, const QByteArray& bytes) const {
        QDir(folder_->path()).mkpath(QFileInfo(name).path());
        QFile file(folder_->filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        QCOMPARE(file.write(bytes), bytes.size());
    }
    // The names of the objects, or the error.
    QString read(const QString& name) {
        warnings_.clear();
        const auto objects = manifest::readManifests(
            std::filesystem::path(folder_->filePath(name).toStdString()), &warnings_);
        if (!objects) return textOf(objects.error());
        QStringList names;
        for (const auto& object : *objects)
            names += QString::fromStdString(object.json["metadata"]["name"]);
        return names.join(' ');
    }
    QString textOf(const base::Error& error) const {
        return QString::fromStdString(error.text()).remove(folder_->path() + '/');
    }

private Q_SLOTS:
    void init() { folder_ = std::make_unique<QTemporaryDir>(); }

    void everyEncodingAndLineEnding_data() {
        QTest::addColumn<int>("encoding");
        QTest::addColumn<bool>("mark");
        QTest::addColumn<bool>("windowsLines");
        for (const auto encoding :
             {QStringConverter::Utf8, QStringConverter::Utf16LE, QStringConverter::Utf16BE})
            for (const bool mark : {false, true})
                for (const bool windowsLines : {false, true})
                    QTest::addRow("%s, mark %d, CR LF %d",
                                  QStringConverter::nameForEncoding(encoding), mark, windowsLines)
                        << int(encoding) << mark << windowsLines;
    }
    void everyEncodingAndLineEnding() {
        QFETCH(int, encoding);
        QFETCH(bool, mark);
        QFETCH(bool, windowsLines);
        const auto save = [&](const char* name, QString text) {
            if (windowsLines) text.replace('\n', QLatin1String("\r\n"));
            QStringEncoder encoder(QStringConverter::Encoding(encoding),
                                   mark ? QStringConverter::Flag::WriteBom
                                        : QStringConverter::Flag::Default);
            put(name, encoder.encode(text));
        };
        save("a.yaml", twoPods);
        if (!mark && encoding != QStringConverter::Utf8) {
            QVERIFY(read("a.yaml").endsWith("has no byte-order mark; save it as UTF-8"));
            return;
        }
        QCOMPARE(read("a.yaml"), QString("a b"));
        save("a.json", podJson("a") + "\n" + podJson("b") + "\n");
        QCOMPARE(read("a.json"), QString("a b"));
        // Places are those that an editor shows.
        save("bad.yaml",
             QString(twoPods).replace(QLatin1String("name: b"), QLatin1String("nam: b")));
        QCOMPARE(read("bad.yaml"), QString("bad.yaml:9:1: manifest without metadata.name"));
        save("bad.json", podJson("a") + "\n{\"kind\": \"Pod\",\n \"apiVersion\": 1}");
        QVERIFY2(read("bad.json").startsWith("bad.json:3:16: apiVersion must be a string"),
                 qPrintable(read("bad.json")));
    }

    void endingsInCapitalsCount() {
        put("all/A.YAML", podJson("a"));
        put("all/b.Yml", podJson("b"));
        put("all/c.JSON", podJson("c"));
        put("all/d.TXT", podJson("d"));
        QCOMPARE(read("all"), QString("a b c"));
    }

    void whatLooksLikeJsonMayBeYaml() {
        put("a.yaml", podJson("a") + "\n# The end.\n");
        QCOMPARE(read("a.yaml"), QString("a"));
        put("b.json", "---\n" + podJson("b"));
        QCOMPARE(read("b.json"), QString("b"));
    }

    void aFolderSkipsNoManifestForItsEncoding() {
        put("marks/a.json", podJson("a"));
        put("marks/b.json",
            QStringEncoder(QStringConverter::Utf16LE).encode(QString(podJson("b"))));
        QVERIFY2(read("marks").endsWith("save it as UTF-8"), qPrintable(read("marks")));
    }

    void severalObjectsStandBehindOneAnother() {
        put("close.json", podJson("a") + podJson("b") + "\n\n" + podJson("c"));
        QCOMPARE(read("close.json"), QString("a b c"));
        put("lines.json", podJson("a") + "\n---\n" + podJson("b"));
        QCOMPARE(read("lines.json"), QString("a b"));
        put("bad.json", podJson("a") + "\n,\n" + podJson("b"));
        QCOMPARE(
            read("bad.json"),
            QString(
                "bad.json:2:1: not valid JSON: unexpected ','; expected '[', '{', or a literal"));
    }

    void aKeyThatStandsTwiceIsAWarningAndTheLastOneCounts() {
        put("a.yaml", "apiVersion: v1\nkind: Pod\nmetadata:\n  name: old\n  labels: {x: y}\n"
                      "  name: new\n");
        QCOMPARE(read("a.yaml"), QString("new"));
        QCOMPARE(warnings_.size(), std::size_t{1});
        QCOMPARE(textOf(warnings_[0]),
                 QString("a.yaml:6:3: duplicate key \"name\": the last one counts"));
        put("b.json", R"({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "old"},
"metadata": {"name": "new"}})");
        QCOMPARE(read("b.json"), QString("new"));
        QCOMPARE(warnings_.size(), std::size_t{1});
        QCOMPARE(textOf(warnings_[0]),
                 QString("b.json:2:1: duplicate key \"metadata\": the last one counts"));
        // A map that stands twice is not mixed out of both.
        put("c.yaml", "apiVersion: v1\nkind: Pod\nmetadata: {namespace: x, name: old}\n"
                      "metadata: {name: new}\n");
        const auto objects = manifest::readManifests(
            std::filesystem::path(folder_->filePath("c.yaml").toStdString()));
        QVERIFY(objects.ok());
        QVERIFY(!objects->front().json["metadata"].contains("namespace"));
    }

    void foldersThatHaveToBeBuiltArePassedOverWithAWord() {
        put("repo/a.yaml", podJson("a"));
        put("repo/overlay/kustomization.yml", "resources: [x.yaml]\n");
        put("repo/overlay/patch.yaml", "spec: {replicas: 3}\n");
        put("repo/web/Chart.yaml", "name: web\n");
        put("repo/web/templates/x.yaml", "a: {{ .Values.x }}\n");
        QCOMPARE(read("repo"), QString("a"));
        QCOMPARE(warnings_.size(), std::size_t{2});
        QVERIFY(textOf(warnings_[0]).startsWith("repo/overlay: a kustomization"));
        QVERIFY(textOf(warnings_[1]).startsWith("repo/web: a Helm chart"));
        // Where there is nothing else, that is why nothing is applied.
        QVERIFY2(read("repo/web").startsWith("repo/web: a Helm chart"),
                 qPrintable(read("repo/web")));
    }

    void aNodeOutOfAClusterPointsToExplain() {
        put("dump.json", R"({"apiVersion": "v1", "kind": "List", "items": [
 {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n"}, "status": {"phase": "x"}}]})");
        QCOMPARE(read("dump.json"), QString("n"));
        QCOMPARE(warnings_.size(), std::size_t{1});
        QVERIFY2(textOf(warnings_[0]).startsWith("dump.json:2:2: "),
                 qPrintable(textOf(warnings_[0])));
        QVERIFY(textOf(warnings_[0]).contains("maqueta explain --cluster"));
        put("node.yaml", "apiVersion: v1\nkind: Node\nmetadata: {name: own}\n");
        QCOMPARE(read("node.yaml"), QString("own"));
        QVERIFY(warnings_.empty());
    }

    // 20,000 items with an error at the last one: places are found without walking over the others.
    void placesInLongListsAreFoundAtOnce() {
        QByteArray items;
        for (int i = 0; i < 20'000; ++i)
            items += podJson(QByteArray::number(i).constData()) + ",\n";
        put("long.json", "{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": [\n" + items +
                             R"({"apiVersion": "v1", "kind": "Pod", "metadata": {}}]})");
        QCOMPARE(read("long.json"), QString("long.json:20002:37: manifest without metadata.name"));
        put("long.yaml", "apiVersion: v1\nkind: List\nitems:\n" +
                             QByteArray("- {apiVersion: v1, kind: Pod, metadata: {name: a}}\n")
                                 .repeated(20'000) +
                             "- {apiVersion: v1, kind: Pod}\n");
        QCOMPARE(read("long.yaml"), QString("long.yaml:20004:3: manifest without metadata.name"));
    }
};

MAQUETA_TEST(SavedFilesTest)
#include "saved_files_test.moc"
