// The text formats of a diagram: well-formed whatever names hold, each thing of the picture in them
// once, and the same bytes every time. draw.io is read back with an XML reader; DOT is given to
// Graphviz where that is installed.
#include "application/graph_stories.h"
#include "diagram/export/write_text.h"
#include "test_program.h"

#include <QMap>
#include <QProcess>
#include <QRegularExpression>
#include <QSet>
#include <QStandardPaths>
#include <QTest>
#include <QXmlStreamReader>

#include <set>

using namespace maqueta;
using cluster::Picture;
using cluster::PodLook;
using cluster::ProcessKind;
using cluster::Role;

namespace {

cluster::MachinePicture machine(const std::string& name, Role role) {
    cluster::MachinePicture m;
    m.spec.name = name;
    m.spec.role = role;
    m.ip = "10.0.0.1";
    m.on = true;
    m.registered = m.ready = role == Role::Worker || role == Role::ControlPlane;
    return m;
}

void addProcess(Picture& picture, std::size_t at, ProcessKind kind) {
    cluster::ProcessPicture p;
    p.id.value = std::uint32_t(picture.processes.size());
    p.kind = kind;
    p.machine = std::uint32_t(at);
    p.running = p.healthy = true;
    picture.processes.push_back(p);
}

void addPod(Picture& picture, const std::string& name, int at, const std::string& workload) {
    cluster::PodPicture pod;
    pod.ns = "default";
    pod.name = name;
    pod.workload = workload;
    pod.machine = at;
    pod.look = PodLook::Ready;
    pod.phase = "Running";
    picture.pods.push_back(pod);
}

// Two control planes, workers, a balancer and a client; two pods on the first worker, one waits.
Picture clusterOf(int workers) {
    Picture picture;
    picture.machines.push_back(machine("client", Role::Client));
    picture.machines.push_back(machine("load-balancer", Role::LoadBalancer));
    for (const char* name : {"cp-1", "cp-2"}) {
        picture.machines.push_back(machine(name, Role::ControlPlane));
        for (const ProcessKind kind : {ProcessKind::ApiServer, ProcessKind::Etcd,
                                       ProcessKind::Scheduler, ProcessKind::ControllerManager})
            addProcess(picture, picture.machines.size() - 1, kind);
    }
    for (int i = 1; i <= workers; ++i) {
        picture.machines.push_back(machine("worker-" + std::to_string(i), Role::Worker));
        addProcess(picture, picture.machines.size() - 1, ProcessKind::Kubelet);
    }
    if (workers > 0) {
        addPod(picture, "web-1", 4, "web");
        addPod(picture, "web-2", 4, "web");
    }
    addPod(picture, "late", -1, "late");
    return picture;
}

diagram::Outline outlineOf(const Picture& picture, const std::vector<std::string>& only = {}) {
    return diagram::outlineOf(picture, diagram::layoutOf(picture), {.only = only, .local = {}});
}

struct Cell {
    QString value;
    QString parent;
    QString source;
    QString target;
    bool vertex = false;
    bool edge = false;
    QRectF box;
};

// Fails where it is no XML, or an id stands there twice.
QMap<QString, Cell> cellsOf(const std::string& text) {
    QMap<QString, Cell> cells;
    QXmlStreamReader xml(QByteArray::fromStdString(text));
    QString last;
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement) continue;
        const auto a = xml.attributes();
        const auto at = [&](const char* name) { return a.value(QLatin1String(name)).toString(); };
        if (xml.name() == QLatin1String("mxCell")) {
            last = at("id");
            if (cells.contains(last)) qFatal("%s stands there twice", qPrintable(last));
            cells[last] = {at("value"),
                           at("parent"),
                           at("source"),
                           at("target"),
                           at("vertex") == "1",
                           at("edge") == "1",
                           {}};
        } else if (xml.name() == QLatin1String("mxGeometry")) {
            cells[last].box = QRectF(at("x").toDouble(), at("y").toDouble(), at("width").toDouble(),
                                     at("height").toDouble());
        }
    }
    if (xml.hasError()) qFatal("line %lld: %s", xml.lineNumber(), qPrintable(xml.errorString()));
    return cells;
}

// An Ingress leads to web, which asks a fenced db and a Service that is missing.
std::shared_ptr<const application::Graph> writtenApplication(const std::string& name = "pages") {
    using namespace tests::graphs;
    Manifests manifests = parsed(
        workload("web", "env: [{name: URLS, value: 'db:5432,gone:80'}], envFrom: [{configMapRef: "
                        "{name: pages}}]") +
        object("v1", "ConfigMap", "pages") + service("web", "{port: 80, targetPort: 8080}") +
        workload("db", "", "", "StatefulSet") + service("db", "{port: 5432}") +
        policy("fence", "db", "ingress: [{from: [{podSelector: {}}]}]") +
        object("networking.k8s.io/v1", "Ingress", "entry",
               "spec: {rules: [{http: {paths: [{path: /shop, pathType: Prefix, backend: {service: "
               "{name: web, port: {number: 80}}}}]}}]}") +
        object("batch/v1", "CronJob", "backup", "spec: {schedule: '0 3 * * *'}") +
        object("v1", "Namespace", "default") + object("v1", "ServiceAccount", "robot"));
    manifests[0]["spec"]["template"]["spec"]["containers"][0]["envFrom"][0]["configMapRef"]
             ["name"] = manifests[1]["metadata"]["name"] = name;
    return application::graphOf(manifests);
}

diagram::LayoutOptions pageOfApplication() {
    diagram::LayoutOptions options;
    options.subject = cluster::Subject::Application;
    options.pageWidth = 760;
    options.detail = application::Detail::Full;
    return options;
}

diagram::Outline outlineWith(const Picture& picture, const diagram::LayoutOptions& options,
                             const std::shared_ptr<const application::Graph>& graph) {
    return diagram::outlineOf(picture, diagram::layoutOf(picture, options, graph),
                              {.only = {}, .local = {}, .layout = options, .graph = graph});
}

bool hasArrow(const QMap<QString, Cell>& cells, const QString& from, const QString& to) {
    return std::any_of(cells.begin(), cells.end(), [&](const Cell& cell) {
        return cell.source == from && cell.target == to && cells[from].vertex && cells[to].vertex;
    });
}

} // namespace

class WriteTextTest : public QObject {
    Q_OBJECT

    // What Graphviz makes of it; true where it is not installed.
    static bool graphvizReads(const std::string& dot) {
        // gc has the parser of dot, and only counts the nodes.
        const auto command =
            maqueta::tests::quickOrLong<QStringList>({"gc", "-n"}, {"dot", "-Tcanon"});
        const QString program = QStandardPaths::findExecutable(command.first());
        if (program.isEmpty()) return true;
        QProcess graphviz;
        graphviz.start(program, command.mid(1));
        graphviz.write(QByteArray::fromStdString(dot));
        graphviz.closeWriteChannel();
        if (!graphviz.waitForFinished(maqueta::tests::waitMs)) return false;
        const QByteArray errors = graphviz.readAllStandardError();
        if (!errors.isEmpty()) qWarning("%s", errors.constData());
        return graphviz.exitCode() == 0 && errors.isEmpty();
    }

private Q_SLOTS:
    void initTestCase() {
        if (QStandardPaths::findExecutable("gc").isEmpty())
            qInfo("Graphviz is not installed: what it would say of DOT is not tested");
    }

    void everyPartIsACellWhereItStands() {
        const Picture picture = clusterOf(3);
        const diagram::Layout layout = diagram::layoutOf(picture);
        const auto cells = cellsOf(diagram::writeDrawIo(outlineOf(picture)));
        for (const char* id :
             {"network", "tray", "machine/client", "machine/load-balancer", "machine/cp-1",
              "process/cp-2/etcd", "process/cp-1/kube-apiserver", "process/worker-3/kubelet",
              "machine/worker-1", "pod/default/web-1", "pod/default/web-2", "pod/default/late"})
            QVERIFY2(cells.value(id).vertex, id);
        for (const char* id : {"ramp/cp-1", "ramp/worker-3", "feeder/cp-2", "road/client"})
            QVERIFY2(cells.value(id).edge, id);
        // A machine stands where the layout has it, and what is on it is in its group.
        const QRectF box = cells["machine/worker-1"].box;
        const diagram::Box& card = layout.workers[0].box;
        QCOMPARE(box, QRectF(card.x, card.y, card.w, card.h));
        QCOMPARE(cells["pod/default/web-1"].parent, QString("machine/worker-1"));
        QVERIFY(QRectF(QPointF(), box.size()).contains(cells["pod/default/web-1"].box));
        QCOMPARE(cells["process/cp-2/etcd"].parent, QString("machine/cp-2"));
        QCOMPARE(cells["pod/default/late"].parent, QString("tray"));
        // Every parent and every end is there.
        for (const Cell& cell : cells) {
            if (cell.vertex || cell.edge) QVERIFY2(cells.contains(cell.parent), "no such parent");
            if (cell.edge) QVERIFY(cells[cell.source].vertex && cells[cell.target].vertex);
        }
    }

    void onlyWhatIsChosen() {
        const auto cells =
            cellsOf(diagram::writeDrawIo(outlineOf(clusterOf(3), {"worker-1", "default/late"})));
        QSet<QString> vertices;
        for (auto it = cells.begin(); it != cells.end(); ++it)
            if (it->vertex) vertices.insert(it.key());
        QCOMPARE(vertices,
                 QSet<QString>({"machine/worker-1", "process/worker-1/kubelet", "pod/default/web-1",
                                "pod/default/web-2", "pod/default/late"}));
        QVERIFY(!cells.contains("ramp/worker-1"));
    }

    void whateverANameHolds_data() {
        QTest::addColumn<QByteArray>("name");
        QTest::newRow("markup") << QByteArray("<b onclick='x'>&amp;\"]]></mxCell>");
        QTest::newRow("quotes") << QByteArray("a\"b'c`d\\\"e\\");
        QTest::newRow("Mermaid") << QByteArray("x\"] --> end; subgraph %% #quot; {{}} |y|");
        QTest::newRow("DOT") << QByteArray("\"]; } \\N \\G <table> -- // /* */ &lt;");
        QTest::newRow("lines") << QByteArray("one\ntwo\r\nthree\tfour");
        QTest::newRow("control") << QByteArray("a\0b\x01\x1b[31m\x7f", 10);
        QTest::newRow("no UTF-8") << QByteArray("a\xff\xfe\xc3(\xed\xa0\x80");
        QTest::newRow("no character") << QByteArray("a\xef\xbf\xbf\xef\xbf\xbe");
        QTest::newRow("letters") << QByteArray("ñandú 工作节点 🧪 \u202e");
        QTest::newRow("empty") << QByteArray("");
        QTest::newRow("endless") << QByteArray(5000, 'x');
    }
    void whateverANameHolds() {
        QFETCH(QByteArray, name);
        const std::string n = name.toStdString();
        Picture picture = clusterOf(2);
        picture.machines[4].spec.name = n;
        picture.pods.edit(0).name = n;
        picture.pods.edit(0).workload = n;
        picture.pods.edit(0).reason = n;
        picture.pods.edit(1).name = n; // two of one name
        const diagram::Outline outline = outlineOf(picture);

        const auto cells = cellsOf(diagram::writeDrawIo(outline));
        const QString shown = QString::fromStdString(diagram::plainText(n));
        QVERIFY(cells.contains("machine/" + shown));
        QVERIFY(cells.contains("pod/default/" + shown));
        QVERIFY(cells.contains("pod/default/" + shown + "#2"));
        QVERIFY(cells["machine/" + shown].value.startsWith(shown));

        const std::string dot = diagram::writeDot(outline);
        QVERIFY2(graphvizReads(dot), dot.c_str());

        // Every line of Mermaid is of one of its forms: no name leaves its quotes.
        static const QRegularExpression forms(
            "^(flowchart TB| *subgraph n\\d+\\[\"[^\"]*\"\\]| *direction TB| *end"
            "| *n\\d+[\\[({]+\"[^\"]*\"[\\])}]+(:::\\w+)?| *class n\\d+ \\w+"
            "| *n\\d+ (---|~~~|-\\. \"x\" \\.-) n\\d+| *classDef \\w+ [\\w:#,\\- ]+)$");
        const QStringList lines =
            QString::fromStdString(diagram::writeMermaid(outline)).split('\n', Qt::SkipEmptyParts);
        for (const QString& line : lines) QVERIFY2(forms.match(line).hasMatch(), qPrintable(line));
        // What is on a machine stands in a column: names side by side would not fit a page.
        const qsizetype groups = lines.filter(QRegularExpression("^ *subgraph n")).size();
        QVERIFY(groups >= 3);
        QCOMPARE(lines.filter(QRegularExpression("^ *direction TB$")).size(), groups);
    }

    void anEmptyCluster() {
        Picture picture;
        const diagram::Outline outline = outlineOf(picture);
        QVERIFY(cellsOf(diagram::writeDrawIo(outline)).contains("network"));
        QVERIFY(graphvizReads(diagram::writeDot(outline)));
        QVERIFY(diagram::writeMermaid(outline).starts_with("flowchart TB\n"));
        // Nothing of what is asked for.
        QVERIFY(outlineOf(clusterOf(2), {"nobody"}).shapes.empty());
    }

    // Whatever names there are, no two cells have one id: cellsOf fails where they do.
    void noTwoHaveOneId() {
        Picture picture = clusterOf(3);
        for (const char* name : {"a", "a#2", "a", "a", "a#2"}) addPod(picture, name, 4, "web");
        picture.machines[5].spec.name = "worker-1"; // so its cable is called as the first one's
        picture.machines[6].spec.name = "worker-1#2";
        const auto cells = cellsOf(diagram::writeDrawIo(outlineOf(picture)));
        for (const char* id : {"a", "a#2", "a#3", "a#4", "a#2#2"})
            QVERIFY2(cells.value(QStringLiteral("pod/default/%1").arg(id)).vertex, id);
        int cables = 0;
        for (auto it = cells.begin(); it != cells.end(); ++it)
            cables += it->edge && it.key().startsWith("ramp/worker-1");
        QCOMPARE(cables, 3);
    }

    void whatIsBrokenLooksSo() {
        Picture picture = clusterOf(2);
        picture.machines[4].on = false;
        picture.machines[5].plugged = false;
        picture.machines[2].ready = false;
        picture.machines[3].on = picture.machines[3].ready = false; // a minute later
        picture.machines[3].plugged = false;
        picture.processes[1].leads = true;
        picture.processes[1].term = 7;
        const diagram::Outline outline = outlineOf(picture);
        const auto shape = [&](const std::string& id) {
            for (const auto& s : outline.shapes)
                if (s.id == id) return s;
            return diagram::Shape();
        };
        using diagram::ShapeState;
        QCOMPARE(shape("machine/worker-1").state, ShapeState::Off);
        QVERIFY(shape("machine/worker-1").detail.find("no power") != std::string::npos);
        QCOMPARE(shape("machine/cp-2").state, ShapeState::Off); // whatever else is wrong with it
        for (const char* what : {"no power", "cable pulled", "NotReady"})
            QVERIFY2(shape("machine/cp-2").detail.find(what) != std::string::npos, what);
        QCOMPARE(shape("machine/worker-2").state, ShapeState::Trouble);
        QVERIFY(shape("machine/cp-1").detail.find("NotReady") != std::string::npos);
        QCOMPARE(shape("process/cp-1/etcd").state, ShapeState::Leads);
        QVERIFY(shape("process/cp-1/etcd").detail.find("term 7") != std::string::npos);
        const std::set<std::string> broken{"ramp/worker-2", "ramp/cp-2", "feeder/cp-2"};
        for (const auto& line : outline.lines) QCOMPARE(line.broken, broken.contains(line.id));
        QVERIFY(diagram::writeMermaid(outline).find("-. \"x\" .-") != std::string::npos);
    }

    void ofManyWorkersPodsAreCounted() {
        Picture picture = clusterOf(2000);
        for (int i = 0; i < 20'000; ++i)
            addPod(picture, "job-" + std::to_string(i), 4 + i % 2000, "job");
        const diagram::Outline outline = outlineOf(picture);
        const auto cells = cellsOf(diagram::writeDrawIo(outline));
        QVERIFY(cells["machine/worker-2000"].vertex);
        QCOMPARE(cells["pods/worker-1"].value, QString::fromUtf8("job ×10, web ×2"));
        QVERIFY(graphvizReads(diagram::writeDot(outline)));
        QVERIFY(diagram::writeMermaid(outline).find("worker-2000") != std::string::npos);
    }

    // The row outline_full of `maqueta bench` has the time that this takes.
    void waitingPodsAreCountedOnNoWorker() {
        Picture picture = clusterOf(5000);
        for (std::size_t i = 0; i < picture.pods.size(); ++i) picture.pods.edit(i).machine = -1;
        picture.pods.resize(150'000, picture.pods.back());
        const diagram::Layout layout = diagram::layoutOf(picture);
        const diagram::Outline outline = diagram::outlineOf(picture, layout);
        for (const auto& shape : outline.shapes) QVERIFY(!shape.id.starts_with("pods/"));
    }

    // What no line orders is put side by side by Graphviz: a page would show it too small to read.
    void graphvizDrawsItAsWideAsAPage() {
        const QString program = QStandardPaths::findExecutable("dot");
        if (program.isEmpty()) QSKIP("Graphviz is not installed");
        Picture picture = clusterOf(4);
        for (int i = 0; i < 20; ++i)
            addPod(picture, "recommendationservice-7d544cf868-sr75" + std::to_string(i), 4 + i % 4,
                   "recommendationservice");
        QProcess graphviz;
        graphviz.start(program, {"-Tplain"});
        graphviz.write(QByteArray::fromStdString(diagram::writeDot(outlineOf(picture))));
        graphviz.closeWriteChannel();
        QVERIFY(graphviz.waitForFinished(60'000));
        const QList<QByteArray> graph = graphviz.readLine().split(' '); // graph SCALE WIDTH HEIGHT
        QVERIFY(graph.size() >= 4 && graph[0] == "graph");
        QVERIFY2(graph[2].toDouble() < 18, graph[2].constData()); // inches: legible on a wide page
    }

    void everyFormatHasTheUnitsAndArrowsOfTheApplication() {
        const diagram::Outline outline = outlineWith({}, pageOfApplication(), writtenApplication());
        const auto cells = cellsOf(diagram::writeDrawIo(outline));
        const QString dot = QString::fromStdString(diagram::writeDot(outline));
        const QString mermaid = QString::fromStdString(diagram::writeMermaid(outline));
        const auto number = [&](const char* id) {
            return std::ranges::find(outline.shapes, id, &diagram::Shape::id) -
                   outline.shapes.begin();
        };
        const std::pair<const char*, const char*> arrows[] = {
            {"Ingress/default/entry", "Service/default/web"},
            {"Service/default/web", "Deployment/default/web"},
            {"Deployment/default/web", "Service/default/db"},
            {"Deployment/default/web", "problem/Deployment/default/web"},
            {"Service/default/db", "StatefulSet/default/db"}};
        for (const auto& [from, to] : arrows) {
            QVERIFY2(hasArrow(cells, from, to), to);
            QVERIFY2(dot.contains(QStringLiteral("\"%1\" -> \"%2\"").arg(from, to)), to);
            QVERIFY2(mermaid.contains(QRegularExpression(
                         QStringLiteral("n%1 -.*[>x] n%2\n").arg(number(from)).arg(number(to)))),
                     to);
        }
        QCOMPARE(cells["Service/default/web"].parent, cells["Deployment/default/web"].parent);
        QCOMPARE(cells["ConfigMap/default/pages"].parent, QString("Deployment/default/web"));
        for (const char* words : {":80→8080", "ConfigMap pages", "NetworkPolicy fence", "gone"})
            QVERIFY2(dot.contains(words) && mermaid.contains(words), words);
        QCOMPARE(mermaid.count("/shop"), 1); // On its arrow, and not also in a box.
        QVERIFY(graphvizReads(dot.toStdString()));
    }

    void whateverTheNameOfAnObjectHolds_data() { whateverANameHolds_data(); }
    void whateverTheNameOfAnObjectHolds() {
        QFETCH(QByteArray, name);
        const auto graph = writtenApplication(name.toStdString());
        diagram::LayoutOptions options = pageOfApplication();
        options.notes = {{.subject = options.subject, .text = name.toStdString()}};
        const diagram::Outline outline = outlineWith({}, options, graph);
        QVERIFY(cellsOf(diagram::writeDrawIo(outline)).contains("Deployment/default/web"));
        QVERIFY(graphvizReads(diagram::writeDot(outline)));
        for (const QString& line :
             QString::fromStdString(diagram::writeMermaid(outline)).split('\n'))
            QVERIFY2(line.count('"') == 0 || line.count('"') == 2, qPrintable(line));
        QVERIFY(
            base::parseJson(diagram::writeJson(diagram::boardOf(nullptr, options, graph)), "a"));
    }

    void jsonHasEveryObjectOnceAndNoBoxOnAnother() {
        const base::Json json = base::Json::parse(diagram::writeJson(
            diagram::boardOf(nullptr, pageOfApplication(), writtenApplication())));
        QStringList lines;
        QList<QRectF> boxes;
        for (const base::Json& node : json["nodes"]) {
            const base::Json& at = node["box"];
            if (at.is_null()) {
                lines << QString::fromStdString(node["id"].get<std::string>());
                continue;
            }
            const QRectF box(at[0].get<double>(), at[1].get<double>(), at[2].get<double>(),
                             at[3].get<double>());
            for (const QRectF& other : boxes) QVERIFY(!box.intersects(other));
            boxes << box;
        }
        QCOMPARE(boxes.size(), 6);
        QCOMPARE(lines.join(' '),
                 "ConfigMap/default/pages Namespace/default NetworkPolicy/default/fence");
        QCOMPARE(json["left_out"].dump(), R"(["ServiceAccount/default/robot"])");
        QCOMPARE(json["edges"].size(), 6U);
        QCOMPARE(json["edges"].back().dump(), base::Json({{"from", "Service/default/web"},
                                                          {"to", "Deployment/default/web"},
                                                          {"type", "selects"},
                                                          {"port", 8080}})
                                                  .dump());
        QCOMPARE(json["problems"][0]["object"].get<std::string>(), "Deployment/default/web");
    }

    void thePictureOfTheMachinesJoinsServicesPodsAndClaims() {
        application::Graph graph = *writtenApplication();
        const application::ObjectId claim{"PersistentVolumeClaim", "default", "data-db-0"};
        std::get<application::Workload>(graph.nodes.back().facts).madeClaims = {claim};
        graph.nodes.insert(std::ranges::lower_bound(graph.nodes, claim, {}, &application::Node::id),
                           {.id = claim, .facts = application::Claim{1024}});
        Picture picture = clusterOf(2);
        addPod(picture, "db-0", 5, "db");
        picture.pods.edit(3).workloadKind = "StatefulSet";
        picture.services.push_back(
            {.ns = "default", .name = "db", .type = "ClusterIP", .address = {}, .ports = {}});
        diagram::LayoutOptions options;
        options.subject = cluster::Subject::Traffic;
        const diagram::Outline outline =
            outlineWith(picture, options, std::make_shared<const application::Graph>(graph));

        const std::string dot = diagram::writeDot(outline);
        for (const char* part :
             {R"("plate/Service/default/db" -- "plate/StatefulSet/default/db")",
              R"("pod/default/db-0" -- "plate/StatefulSet/default/db")",
              R"("pod/default/db-0" -- "claim/default/data-db-0")", "CronJob backup"})
            QVERIFY2(dot.find(part) != dot.npos, part);
        QVERIFY(graphvizReads(dot));
        // draw.io has the layout of the picture, where these have no place.
        QVERIFY(!cellsOf(diagram::writeDrawIo(outline)).contains("plate/CronJob/default/backup"));
    }

    void notesHoldOnToTheirShapesInDrawIo() {
        for (const auto& [subject, thing, cell] :
             {std::tuple(cluster::Subject::Application, "Service/default/db", "Service/default/db"),
              std::tuple(cluster::Subject::ControlPlane, "Machine/cp-1", "machine/cp-1")}) {
            diagram::LayoutOptions options;
            options.subject = subject;
            using Kind = diagram::Note::Kind;
            options.notes = {
                {.id = 1, .subject = subject, .text = "Look <here>", .from = {thing, {0, -400}}},
                {.id = 2,
                 .kind = Kind::Arrow,
                 .subject = subject,
                 .from = {"Note/1"},
                 .to = {thing}},
                {.id = 3, .kind = Kind::Frame, .subject = subject, .around = {thing}}};
            const diagram::Outline outline =
                outlineWith(clusterOf(2), options, writtenApplication());
            const auto cells = cellsOf(diagram::writeDrawIo(outline));
            QCOMPARE(cells["Note/1"].value, "Look <here>");
            QCOMPARE(cells["Note/1"].parent, cell);
            QVERIFY(hasArrow(cells, "Note/1", cell));
            QCOMPARE(cells["Note/3/frame"].parent, cell);
            const QString dot = QString::fromStdString(diagram::writeDot(outline));
            QVERIFY(dot.contains("Look <here>") && !dot.contains("Note/3"));
        }
    }

    void theSamePictureIsTheSameText() {
        const Picture picture = clusterOf(5);
        QCOMPARE(diagram::writeDrawIo(outlineOf(picture)),
                 diagram::writeDrawIo(outlineOf(picture)));
        QCOMPARE(diagram::writeDot(outlineOf(picture)), diagram::writeDot(outlineOf(picture)));
        QCOMPARE(diagram::writeMermaid(outlineOf(picture)),
                 diagram::writeMermaid(outlineOf(picture)));
    }
};

MAQUETA_TEST(WriteTextTest)
#include "write_text_test.moc"
