// A marker goes into every free text. A default export holds it only where it paints it.
#include "app/window/dialogs/export_dialog.h"
#include "document/own_text.h"
#include "document/packed.h"
#include "document/picture_file.h"
#include "views/editor/editor_panel.h"
#include "window/containers/terminal_window.h"

#include <QLineEdit>
#include <QProcess>
#include <QRegularExpression>

using namespace maqueta;
using tests::waitMs;

class OwnTextTest : public tests::TerminalWindowTest {
    Q_OBJECT

    static constexpr const char* marker = "quagga";
    const QString manifests_ = tests::sourcePath("tests/data/documents/marked.yaml");

    QTemporaryDir folder_;

    void write(const QString& name, const QByteArray& text) const {
        QFile file(folder_.filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
    }

    QByteArray read(const QString& name) const {
        QFile file(folder_.filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    // The bytes, and all that comes out of them by base64 and zlib, at any depth.
    static QByteArray unfolded(const QByteArray& bytes) {
        static const QRegularExpression letters("[A-Za-z0-9+/]{40,}=*");
        QByteArray all = bytes;
        if (const auto inside = document::documentInPicture(bytes.toStdString()))
            all += unfolded(QByteArray::fromStdString(*inside));

        for (auto found = letters.globalMatch(QString::fromLatin1(bytes)); found.hasNext();) {
            const QByteArray decoded = QByteArray::fromBase64(found.next().captured().toLatin1());
            const auto unpacked = document::unpacked(decoded.toStdString());
            all += unpacked ? unfolded(QByteArray::fromStdString(*unpacked)) : decoded;
        }
        return all;
    }

    // A web page repeats each painted caption as a paragraph.
    bool hidesMarker(const QString& name) const {
        static const QRegularExpression shown("<(text|p)\\b[^>]*>.*?</\\1>");
        const QString whole = QString::fromLatin1(unfolded(read(name)));
        return QString(whole).remove(shown).contains(marker);
    }

    static diagram::Note noteOfOtherView() {
        return {.id = 1, .subject = cluster::Subject::Store, .text = marker};
    }

    bool opens(const QString& name) const {
        return document::documentInPicture(read(name).toStdString()).ok();
    }

    void exportBy(const QString& line) {
        QProcess process;
        process.setWorkingDirectory(folder_.path());
        process.start(tests::binaryPath("maqueta"), ("export " + line).split(' '));
        QVERIFY(process.waitForFinished(6 * waitMs));
        QVERIFY2(process.exitCode() == 0, process.readAllStandardError());
    }

    app::ExportDialog* dialog() const { return stage_.window().findChild<app::ExportDialog*>(); }
    QCheckBox* tick() const {
        return dialog()->findChild<app::EmbedChoice*>()->findChild<QCheckBox*>();
    }

    void exportInWindow(const QString& name, bool ticks = false) {
        QFile::remove(folder_.filePath(name));
        stage_.settle();
        stage_.key(Qt::Key_E, Qt::ControlModifier);
        QTRY_VERIFY_WITH_TIMEOUT(dialog() && dialog()->isVisible(), waitMs);
        if (ticks) tick()->click();

        QVERIFY(stage_.withBox([&] { QTest::keyClick(dialog(), Qt::Key_Return); },
                               [&](QWidget* files) {
                                   auto* path = files->findChild<QLineEdit*>();
                                   path->setText(folder_.filePath(name));
                                   QTest::keyClick(path, Qt::Key_Return);
                               }));
        QTRY_VERIFY_WITH_TIMEOUT(!read(name).isEmpty() && !dialog(), 6 * waitMs);
    }

    void bringMarker(const QString& way) {
        const base::Json object = {{"apiVersion", "v1"},
                                   {"kind", "ConfigMap"},
                                   {"metadata", {{"name", "settings"}}},
                                   {"data", {{"a", marker}}}};
        if (way == "a manifest") stage_.session().act(cluster::ApplyObjects{{object}, "file"});
        if (way == "a form")
            Q_EMIT stage_.window().findChild<views::EditorPanel*>()->editWanted(
                {{{nullptr, object}}});
        if (way == "the terminal") type(QString("pin=") + marker);
        if (way == "a note")
            stage_.session().change(&app::DocumentEditor::setNotes, std::vector{noteOfOtherView()},
                                    QString("note"));
        stage_.settle();
        stage_.goTo(stage_.picture().now + sim::seconds(2));
    }

private Q_SLOTS:
    void cleanup() { stage_.close(); }

    void everyTextOfEveryActionIsANameOrCounts() {
        const QStringList names =
            QString("machine other node name namespace pod workload container attachedTo session "
                    "kind image zone like cpu memory cpuLimit memoryLimit")
                .split(' ');
        for (const document::ActInfo& info : document::allActs())
            for (const document::ActField& field : info.fields) {
                if (field.type != "text" || names.contains(field.name.c_str())) continue;

                base::Json json = base::Json::parse(info.example);
                json[field.name] = "http://web/?key=quagga";
                const auto act = document::interventionFromJson(json);
                if (!act) continue;

                document::Document document;
                document.journal.add({}, *act);
                QVERIFY2(document::holdsOwnText(document), json.dump().c_str());
            }
    }

    void aNameCountsAsOneOnlyInTheFormOfOne() {
        const auto holdsText = [](const cluster::Intervention& act) {
            document::Document document;
            document.journal.add({}, act);
            return document::holdsOwnText(document);
        };
        QVERIFY(!holdsText(cluster::PublishImage{"registry.example:5000/team/web:1.2"}));
        QVERIFY(holdsText(cluster::PublishImage{"me:quagga@registry.example/web:1"}));
        QVERIFY(holdsText(cluster::ChangeMachine{.machine = "worker-1", .zone = "pin is 7"}));
        QVERIFY(holdsText(cluster::SetVisitors{.name = "pin is 7", .to = "service/default/web"}));
    }

    void theCommandLineHidesNoMarker_data() {
        QTest::addColumn<QString>("words");
        QTest::newRow("manifests") << "--apply marked.yaml";
        for (const char* script : {"applies", "types", "asks", "sends"})
            QTest::newRow(script) << QString("--apply example:shop --script ") + script;
        QTest::newRow("a note") << "noted.maqueta";
    }
    void theCommandLineHidesNoMarker() {
        QFETCH(QString, words);
        QFile::copy(manifests_, folder_.filePath("marked.yaml"));
        const auto script = [&](const char* name, const char* act) {
            base::Json json = base::Json::parse(act);
            json["at"] = "50s";
            write(name, QByteArray::fromStdString(json.dump()));
        };
        script("applies", R"({"act": "apply", "objects": [{"apiVersion": "v1",
            "kind": "ConfigMap", "metadata": {"name": "a"}, "data": {"a": "quagga"}}]})");
        script("types", R"({"act": "exec", "pod": "node/worker-1",
            "command": ["sh", "-c", "pin=quagga"]})");
        script("asks", R"({"act": "request", "workload": "web", "to": "api/quagga"})");
        script("sends", R"({"act": "connect", "way": "outside",
            "to": "service/default/web", "text": "POST / HTTP/1.0\r\n\r\nquagga"})");
        document::Document noted = document::newCluster(cluster::defaultTopology());
        noted.notes = {noteOfOtherView()};
        write("noted.maqueta", QByteArray::fromStdString(document::fileText(noted)));

        words += " --at 55s --to ";
        for (const QString rest :
             {"a.svg", "a.png", "a.pdf", "a.gif --film 1s --size 320x200",
              "a.html --film 1s --with-document", "a.svg --subject application --detail full",
              "a.svg --subject traffic"}) {
            exportBy(words + rest);
            QVERIFY2(!hidesMarker(rest.section(' ', 0, 0)), qPrintable(rest));
        }

        exportBy(words + "whole.svg --with-secrets");
        QVERIFY(hidesMarker("whole.svg"));
    }

    void theFormatsWithoutPaintHaveNoValue() {
        QFile::copy(manifests_, folder_.filePath("marked.yaml"));
        for (const QString name : {"a.drawio", "a.mmd", "a.dot", "a.json"}) {
            exportBy("--apply marked.yaml --subject application --detail full --to " + name);
            QVERIFY2(!read(name).contains(marker), qPrintable(name));
        }
    }

    void anExampleWithNamesOpensAgainUnlessItGetsATitle() {
        write("names", R"({"at": "20s", "act": "scale", "name": "web", "replicas": 5}
            {"at": "21s", "act": "visitors", "to": "service/default/web", "perSecond": 5})");
        const QString words = "--apply example:shop --script names --at 30s --subject application";
        exportBy(words + " --to a.png");
        QVERIFY(opens("a.png"));
        exportBy("a.png --to again.svg");
        QVERIFY(opens("again.svg"));

        exportBy(words + " --title quagga --no-title --to a.svg");
        QVERIFY(!hidesMarker("a.svg"));
    }

    void theWindowHidesNoMarker_data() {
        QTest::addColumn<QString>("way");
        for (const char* way : {"a manifest", "a form", "the terminal", "a note"})
            QTest::newRow(way) << way;
    }
    void theWindowHidesNoMarker() {
        QFETCH(const QString, way);
        stage_.open();
        bringMarker(way);

        // The tick holds for one picture only.
        exportInWindow("whole.svg", true);
        QVERIFY(hidesMarker("whole.svg"));
        for (const char* name : {"a.svg", "a.png", "a.html"}) {
            exportInWindow(name);
            QVERIFY2(!hidesMarker(name) && !opens(name), name);
        }
    }

    void thePaletteAndALessonBringNoText() {
        stage_.open();
        const std::size_t workloads = stage_.picture().workloads.size();
        QMimeData* mime = views::dragOf("deployment");
        QVERIFY(stage_.drop(*mime, stage_.canvas()->rect().center()));
        delete mime;
        QTRY_VERIFY_WITH_TIMEOUT(stage_.picture().workloads.size() > workloads, waitMs);
        exportInWindow("palette.svg");
        QVERIFY(opens("palette.svg"));

        const std::string shop = stage_.now().fingerprint;
        stage_.session().openLesson("scheduling");
        QTRY_VERIFY_WITH_TIMEOUT(stage_.now().fingerprint != shop, waitMs);
        exportInWindow("lesson.svg");
        QVERIFY(opens("lesson.svg"));
    }
};

MAQUETA_TEST(OwnTextTest)
#include "own_text_test.moc"
