// maqueta export: its flags, and what it says when they make no sense. Runs the program that was
// built.
#include "app/program.h"
#include "base/json.h"
#include "test_program.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using maqueta::tests::Ending;

class ExportCommandTest : public maqueta::tests::ProgramTest {
    Q_OBJECT

    Ending run(const QStringList& words) const { return start(QStringList("export") + words); }
    // A small cluster whose worker loses its power, one minute after power-on.
    static QByteArray story() {
        return R"({"format": "maqueta", "version": 1, "seed": 5, "cursorNs": 60000000000,
            "topology": [{"name": "cp", "role": "control-plane"}, {"name": "w", "role": "worker"},
                         {"name": "me", "role": "client"}],
            "journal": {"current": 0, "branches": [{"name": "main", "acts": [
                {"act": "power-off", "machine": "w", "number": 1, "atNs": 30000000000}]}]}})";
    }
    // This file of a larger whole lacks its namespace, its account and a definition. Its pods are
    // too large for the default cluster.
    static QByteArray webFile() {
        return R"(apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      serviceAccountName: clerk
      containers:
      - {name: web, image: "web:1", resources: {requests: {cpu: 6}},
         envFrom: [{configMapRef: {name: pages}}]}
---
{apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: web, namespace: shop}}
)";
    }
    static QByteArray restFile() {
        return R"(apiVersion: v1
kind: Service
metadata: {name: web, namespace: shop}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: search, namespace: shop}
spec: {selector: {app: finder}, ports: [{port: 80}]}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: pages, namespace: shop}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader, namespace: shop}}
)";
    }
    Ending draw(const QStringList& more) const {
        write("web.yaml", webFile());
        write("rest.yaml", restFile());
        return run(
            QStringList{"--subject", "application", "--apply", "web.yaml", "--apply", "rest.yaml"} +
            more);
    }

private Q_SLOTS:
    void aChartLeavesInFourFormats() {
        write("chart.maqueta", story());
        for (const auto& [file, mark] :
             {std::pair("chart.svg", "that really run"), std::pair("chart.pdf", "%PDF"),
              std::pair("chart.png", "PNG"), std::pair("chart.csv", "from_s,to_s")}) {
            QCOMPARE(run({"chart.maqueta", "--chart", "story", "--to", file}).status, 0);
            QVERIFY2(read(file).contains(mark), file);
        }

        QCOMPARE(run({"chart.maqueta", "--chart", "Node/none", "--to", "chart.csv"}).status, 1);
        QCOMPARE(run({"--chart", "pie", "--to", "chart.csv"}).status, 2);
        QCOMPARE(run({"--chart", "run", "--to", "chart.gif"}).status, 2);
    }

    void theJsonHasEveryObject_data() {
        QTest::addColumn<QStringList>("more");
        QTest::newRow("after a run") << QStringList();
        QTest::newRow("as written") << QStringList("--no-state");
    }
    void theJsonHasEveryObject() {
        QFETCH(QStringList, more);
        const Ending ending = draw(more + QStringList{"--to", "a.json"});
        QVERIFY2(ending.status == 0, qPrintable(ending.errors));
        for (const char* lacking : {"Namespace shop", "ServiceAccount clerk", "of Certificate"})
            QVERIFY2(ending.errors.contains(lacking), qPrintable(ending.errors));
        const QJsonObject json = QJsonDocument::fromJson(read("a.json")).object();
        QStringList nodes, edges;
        for (const QJsonValue node : json["nodes"].toArray())
            nodes << node["id"].toString() + (node["box"].isNull() ? " inside" : "");
        for (const QJsonValue edge : json["edges"].toArray())
            edges << QStringLiteral("%1 %2 %3 %4")
                         .arg(edge["from"].toString(), edge["type"].toString(),
                              edge["to"].toString())
                         .arg(edge["port"].toInt());
        nodes.sort();
        edges.sort();
        QCOMPARE(nodes, QStringList({"ConfigMap/shop/pages inside", "Deployment/shop/web",
                                     "Service/shop/search", "Service/shop/web"}));
        QCOMPARE(edges, QStringList({"Deployment/shop/web uses ConfigMap/shop/pages 0",
                                     "Service/shop/web selects Deployment/shop/web 8080"}));
        QCOMPARE(json["left_out"].toArray(),
                 QJsonArray({"Certificate/shop/web", "Role/shop/reader"}));
        const QJsonArray problems = json["problems"].toArray();
        QCOMPARE(problems.size(), 1);
        QCOMPARE(problems[0]["object"].toString(), QString("Service/shop/search"));
        QVERIFY(problems[0]["message"].toString().contains("finder"));
    }

    void aWebhookOfOtherManifestsBreaksNoDesign() {
        write("hook.yaml", R"(apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: mesh}
webhooks:
- {name: mesh.example.com, sideEffects: None, admissionReviewVersions: [v1],
   clientConfig: {service: {namespace: mesh, name: injector}},
   rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}
)");
        const Ending ending = draw({"--apply", "hook.yaml", "--to", "hook.svg"});
        QVERIFY2(ending.errors.contains("drawn as written"), qPrintable(ending.errors));
        QVERIFY(ending.status == 0 && !read("hook.svg").contains("FailedCreate"));
    }

    void aDesignGetsItsWorkersAndTheSameBytesInAnyOrder() {
        for (const QString ending : {".svg", ".pdf"}) {
            QCOMPARE(draw({"--to", "a" + ending}).status, 0);
            QCOMPARE(run({"--subject", "application", "--apply", "rest.yaml", "--apply", "web.yaml",
                          "--to", "b" + ending})
                         .status,
                     0);
            QVERIFY(read("a" + ending) == read("b" + ending));
        }
        QVERIFY(!read("a.pdf").contains("CreationDate"));
        QCOMPARE(draw({"--detail", "full", "--to", "full.svg"}).status, 0);
        QVERIFY(read("full.svg").contains("2 of 2 pods ready"));
        QVERIFY(read("full.svg").contains("2 more workers"));
        // The picture holds its document, from which the manifests can be drawn without state.
        QCOMPARE(draw({"--with-secrets", "--to", "a.svg"}).status, 0);
        QCOMPARE(run({"a.svg", "--subject", "application", "--no-state", "--no-document", "--title",
                      "Plan B", "--to", "c.svg"})
                     .status,
                 0);
        QVERIFY(read("c.svg").contains(">Plan B<") && read("c.svg").contains(">search<"));
        QVERIFY(!read("c.svg").contains("ready"));
    }

    void aLabelThatGivesNoFrameIsExplained() {
        const auto errorsOf = [&](const char* label) {
            return run({"--subject", "application", "--apply", "pair.yaml", "--no-state",
                        "--group-by", label, "--to", "pair.json"})
                .errors;
        };
        write("pair.yaml", R"(apiVersion: v1
kind: Pod
metadata: {name: a, labels: {app: a, tier: back}}
spec: {containers: [{name: main, image: "a:1"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: b, labels: {app: b, tier: back}}
spec: {containers: [{name: main, image: "b:1"}]}
)");
        QVERIFY(errorsOf("team").contains("no workload, Service or Ingress has this label"));
        QVERIFY(errorsOf("app").contains("no two workloads have the same value"));
        QVERIFY(!errorsOf("tier").contains("gives no frame"));
    }

    void aRuleThatLeadsNowhereIsToldAndMarked() {
        write("gate.yaml", R"(apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: gate}
spec: {rules: [{http: {paths: [{path: /, pathType: Prefix,
                                backend: {service: {name: web, port: {number: 8080}}}}]}}]}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}
)");
        for (const Ending& ending : {start({"run", "--apply", "gate.yaml", "--for", "30s"}),
                                     run({"--apply", "gate.yaml", "--at", "30s", "--subject",
                                          "traffic", "--to", "a.svg"})}) {
            QCOMPARE(ending.status, 0);
            QVERIFY2(ending.errors.contains("Ingress gate asks for port 8080"),
                     qPrintable(ending.errors));
        }
        QVERIFY(read("a.svg").contains("web has no port 8080") &&
                !read("a.svg").contains(">asks<"));
    }

    void onlyATitleOrAPageMakesAFigureOfAnotherSubject() {
        QCOMPARE(run({"--at", "20s", "--to", "screen.svg"}).errors, QString());
        QVERIFY(read("screen.svg").contains("0 0 1600 1000") &&
                read("screen.svg").contains("kubectl"));
        QCOMPARE(run({"--at", "20s", "--title", "Ours", "--no-document", "--to", "a.svg"}).errors,
                 QString());
        QVERIFY(read("a.svg").contains(R"(width="170mm")") && read("a.svg").contains("Ours"));
    }

    void itWritesAllFormats_data() {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QByteArray>("begins");
        QTest::newRow("svg") << "a.svg" << QByteArray("<?xml");
        QTest::newRow("pdf") << "a.pdf" << QByteArray("%PDF-1.");
        QTest::newRow("drawio") << "a.drawio" << QByteArray("<mxfile");
        QTest::newRow("mermaid") << "a.mmd" << QByteArray("flowchart TB");
        QTest::newRow("dot") << "a.gv" << QByteArray("graph cluster {");
        QTest::newRow("png") << "a.PNG" << QByteArray("\x89PNG\r\n");
    }
    void itWritesAllFormats() {
        QFETCH(QString, name);
        QFETCH(QByteArray, begins);
        const Ending ending = run({"--at", "20s", "--to", name});
        QCOMPARE(ending.errors, QString());
        QCOMPARE(ending.status, 0);
        QVERIFY2(read(name).startsWith(begins), read(name).left(40).constData());
    }

    void everyFormatOfTrafficHasTheServices() {
        const QString shop = maqueta::tests::sourcePath("resources/examples/shop.yaml");
        for (const char* name : {"s.mmd", "s.dot", "s.drawio", "s.svg"})
            QCOMPARE(
                run({"--apply", shop, "--at", "1m", "--subject", "traffic", "--to", name}).status,
                0);

        QVERIFY(read("s.mmd").contains("Service db"));
        // web asks api and cart, and both ask db.
        QCOMPARE(read("s.mmd").count("asks"), 4);
        QCOMPARE(read("s.dot").count("asks"), 4);
        QVERIFY(read("s.drawio").contains("Service db"));
        QVERIFY(read("s.svg").contains(">Services<"));
    }

    void whatWasDeployedCanBeAppliedAgain() {
        write("web.yaml", "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: web}\n");
        QCOMPARE(run({"--apply", "web.yaml", "--at", "30s", "--to", "once.yaml"}).errors,
                 QString());
        QCOMPARE(run({"--apply", "once.yaml", "--at", "30s", "--to", "twice.yaml"}).errors,
                 QString());
        QVERIFY(read("once.yaml").contains("name: web"));
        QCOMPARE(read("twice.yaml"), read("once.yaml"));
    }

    void aPictureRunsAsItsDocumentDoes_data() {
        QTest::addColumn<QString>("picture");
        QTest::newRow("svg") << "story.svg";
        QTest::newRow("png") << "story.png";
    }
    void aPictureRunsAsItsDocumentDoes() {
        QFETCH(QString, picture);
        write("story.maqueta", story());
        QCOMPARE(run({"story.maqueta", "--to", picture}).errors, QString());
        const auto fingerprint = [&](const QString& file) {
            const Ending ending = start({"run", file, "--for", "2m", "--format", "json"});
            QJsonObject said = QJsonDocument::fromJson(ending.out.toUtf8()).object();
            return said["fingerprint"].toString() + ending.errors;
        };
        const QString expected = fingerprint("story.maqueta");
        QVERIFY(expected.size() >= 16);
        QCOMPARE(fingerprint(picture), expected);
        // The same moment once more.
        QCOMPARE(run({picture, "--to", "again-" + picture}).errors, QString());
        QCOMPARE(read("again-" + picture), read(picture));
    }

    void aPictureWithoutADocumentIsNotOpened() {
        QCOMPARE(run({"--at", "5s", "--to", "bare.png", "--no-document"}).errors, QString());
        const Ending ending = start({"run", "bare.png"});
        QCOMPARE(ending.status, 1);
        QVERIFY2(ending.errors.contains("bare.png: there is no Maqueta simulation in this picture"),
                 qPrintable(ending.errors));
    }

    void aPictureIsNotOverwrittenByADocument() {
        write("story.maqueta", story());
        QCOMPARE(run({"story.maqueta", "--to", "kept.png"}).errors, QString());
        const QByteArray before = read("kept.png");
        QCOMPARE(
            start({"snapshot", "save", "kept.png", "--at", "0s", "--out", "k.snapshot"}).errors,
            QString());
        const QString whole = folder_.filePath("kept.png");
        for (const QStringList& more :
             {QStringList{"kept.png", "k.snapshot"},
              QStringList{"./kept.png", "k.snapshot", "--out", "kept.png"},
              QStringList{"kept.png", "k.snapshot", "--out", whole},
              QStringList{"story.maqueta", "k.snapshot", "--any-cluster", "--out", "kept.png"}}) {
            const Ending ending = start(QStringList{"snapshot", "restore"} + more);
            QCOMPARE(ending.status, 1);
            QVERIFY2(ending.errors.contains("kept.png: a picture cannot be overwritten"),
                     qPrintable(ending.errors));
            QCOMPARE(read("kept.png"), before);
        }
    }

    void aFilmMovesAndIsTheSameEveryTime() {
        write("story.maqueta", story().replace("60000000000", "29000000000"));
        const auto film = [&](const char* file) {
            return run({"story.maqueta", "--film", "4s", "--fps", "5", "--to", file});
        };
        const Ending ending = film("a.gif");
        if (ending.errors.contains("without libgif")) QSKIP("built without libgif");
        QVERIFY(ending.errors.contains("--film story"));
        QVERIFY(read("a.gif").startsWith("GIF89a"));
        QVERIFY(read("a.gif").count(QByteArray("\x21\xf9\x04", 3)) > 3); // frames
        QCOMPARE(film("b.gif").status, 0);
        QCOMPARE(read("b.gif"), read("a.gif"));
    }

    void aMachineAlone() {
        const Ending ending = run({"--at", "20s", "--to", "one.svg", "--only", "worker-3"});
        QCOMPARE(ending.status, 0);
        QVERIFY(read("one.svg").contains("worker-3"));
        QVERIFY(!read("one.svg").contains("worker-2"));
    }

    // There are more workers and pods than any view draws one by one.
    void whatIsNamedIsDrawnInEveryView() {
        QByteArray script;
        for (int i = 0; i < 36; ++i)
            script += R"({"at": "1s", "act": "add-machine", "machine": {"role": "worker"}})"
                      "\n";
        write("grow.jsonl", script);
        write("many.yaml",
              "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: crowd}, spec: "
              "{replicas: 200, podManagementPolicy: Parallel, selector: {matchLabels: "
              "{a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: "
              "[{name: c, image: nginx}]}}}}");
        QCOMPARE(start({"run", "--apply", "many.yaml", "--script", "grow.jsonl", "--for", "30s",
                        "--out", "many.maqueta"})
                     .status,
                 0);

        const std::pair<const char*, const char*> parts[] = {{"worker-40", "worker-40"},
                                                             {"load-balancer", "Load balancer"},
                                                             {"default/crowd-199", "crowd-199"}};
        for (const char* subject : {"control-plane", "workloads", "traffic", "store"})
            for (const auto& [name, label] : parts) {
                const Ending ending = run({"many.maqueta", "--subject", subject, "--only", name,
                                           "--no-document", "--no-caption", "--to", "one.svg"});
                QVERIFY2(ending.status == 0 && read("one.svg").contains(label),
                         qPrintable(QString("%1 in %2: %3").arg(name, subject, ending.errors)));
            }

        for (const char* file : {"own.svg", "own.mmd"}) {
            run({"many.maqueta", "--only", "kube-system/etcd-control-plane-1", "--to", file});
            QVERIFY2(read(file).contains("etcd"), file);
        }

        run({"many.maqueta", "--subject", "store", "--only", "control-plane-1", "--to", "one.mmd"});
        QVERIFY(read("one.mmd").contains("control-plane-1"));
        QVERIFY(!read("one.mmd").contains("control-plane-2"));
    }

    void aCorrectionThatMatchesNothingFailsOnlyWhenStrict() {
        write("web.yaml", webFile());
        const auto statusWith = [&](const QByteArray& side, const QStringList& more) {
            write("side.yaml", side);
            return run(QStringList{"--apply", "web.yaml", "--subject", "application", "--no-state",
                                   "--side-file", "side.yaml", "--to", "strict.mmd"} +
                       more)
                .status;
        };
        QCOMPARE(statusWith("labels: {gone: Gone}", {}), 0);
        QCOMPARE(statusWith("labels: {gone: Gone}", {"--strict"}), 1);
        QCOMPARE(statusWith("labels: {web: Web}", {"--strict"}), 0);
    }

    void everyCorrectionThatIsNotUsedIsReported() {
        write("side.yaml", "{labels: {pages: Texts, web: Front}, calls: [{from: web, to: search, "
                           "hide: true}, {from: web, to: web}]}");
        const Ending ending = draw({"--side-file", "side.yaml", "--strict", "--to", "a.mmd"});
        QCOMPARE(ending.status, 0);
        for (const char* said : {"no box in this diagram: pages\n", "web → search, web → web\n"})
            QVERIFY2(ending.errors.contains(QString::fromUtf8(said)), qPrintable(ending.errors));
    }

    void theStoryOfARestoreBeginsWithItsSnapshot() {
        write("restore.jsonl", R"({"at": "60s", "act": "save-snapshot"}
            {"at": "70s", "act": "delete", "kind": "Deployment", "name": "mail"}
            {"at": "90s", "act": "restore-snapshot", "snapshot": 1})");
        run({"--apply", "example:shop", "--script", "restore.jsonl", "--at", "90s", "--film",
             "story", "--to", "restore.html"});
        const QByteArray page = read("restore.html");
        QVERIFY(page.contains("copies its records") && !page.contains("Before the action"));
        QVERIFY(page.indexOf("copies its records") < page.indexOf("delete the Deployment mail"));
    }

    void mermaidAndDotHaveCountsAndNoLooseBoxes() {
        write("off.jsonl", R"({"at": "40s", "act": "power-off", "machine": "worker-2"})");
        for (const QString file : {"text.mmd", "text.dot"}) {
            draw({"--to", file});
            QVERIFY(read(file).contains("×2"));

            run({"--script", "off.jsonl", "--at", "1m", "--subject", "architecture", "--to", file});
            QVERIFY(read(file).contains("worker-2 · off") || read(file).contains("worker-2\\noff"));
            QVERIFY(!read(file).contains("\"off\"") && !read(file).contains("Virtual network"));
        }
    }

    void aFigureBeginsWithTheArrangementOfTheWindow() {
        QCOMPARE(
            start({"run", "--apply", "example:shop", "--for", "40s", "--out", "a.maqueta"}).status,
            0);
        maqueta::base::Json document = maqueta::base::Json::parse(read("a.maqueta").toStdString());
        const auto webIsAboveApi = [&](double y, const QStringList& more = {}) {
            document["layout"] = {{"Deployment/default/api", {0, 0}},
                                  {"Deployment/default/web", {0, y}},
                                  {"Moved/Deployment/default/web", {0, y}}};
            write("a.maqueta", QByteArray::fromStdString(document.dump()));
            run(QStringList{"a.maqueta", "--subject", "application", "--to", "a.json"} + more);

            std::map<std::string, double> tops;
            const maqueta::base::Json figure =
                maqueta::base::Json::parse(read("a.json").toStdString());
            for (const maqueta::base::Json& node : figure.at("nodes"))
                if (node.contains("box")) tops[node.at("id")] = node.at("box").at(1);
            return tops.at("Deployment/default/web") < tops.at("Deployment/default/api");
        };
        QVERIFY(webIsAboveApi(-2000));
        QVERIFY(!webIsAboveApi(2000));

        const Ending split =
            run({"a.maqueta", "--subject", "application", "--split", "--to", "a.svg"});
        QVERIFY2(split.errors.contains("does not keep your arrangement"), qPrintable(split.errors));

        write("anew.yaml", "arrangement: false");
        QCOMPARE(webIsAboveApi(2000, {"--side-file", "anew.yaml"}),
                 webIsAboveApi(-2000, {"--side-file", "anew.yaml"}));
    }

    void whatMakesNoSenseIsSaid_data() {
        QTest::addColumn<QStringList>("words");
        QTest::addColumn<int>("status");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* what, const QStringList& words, int status,
                            const char* says) {
            QTest::newRow(what) << words << status << QString::fromUtf8(says);
        };
        row("no file", {}, 2, "--to is missing");
        row("another ending", {"--to", "a.jpeg"}, 2, "--to must end in .svg, .pdf");
        row("theme", {"--to", "a.svg", "--theme", "blue"}, 2, "--theme is light or dark");
        row("scale of a vector", {"--to", "a.svg", "--scale", "2"}, 2,
            "--scale is only for bitmaps");
        row("scale", {"--to", "a.png", "--scale", "9"}, 2, "--scale is a number from 1 to 4");
        row("no number", {"--to", "a.png", "--scale", "nan"}, 2, "--scale is a number from 1 to 4");
        row("size", {"--to", "a.png", "--size", "1600"}, 2, "--size is WIDTHxHEIGHT");
        row("theme of a text", {"--to", "a.dot", "--theme", "dark"}, 2,
            "--theme does not apply to a .dot file");
        row("part of manifests", {"--to", "a.yaml", "--only", "worker-1"}, 2,
            "--only does not apply to a .yaml file");
        row("nothing deployed", {"--at", "1s", "--to", "a.yaml"}, 1,
            "nothing was deployed at that moment");
        row("film of a picture", {"--to", "a.png", "--film", "3s"}, 2,
            "--film does not apply to a .png file");
        row("document in a page", {"--to", "a.pdf", "--no-document"}, 2,
            "--no-document does not apply to a .pdf file");
        row("view", {"--to", "a.png", "--view", "1,2,3"}, 2, "--view is X,Y,WIDTH,HEIGHT");
        row("empty view", {"--to", "a.png", "--view", "1,2,0,3"}, 2, "--view is X,Y,WIDTH,HEIGHT");
        row("two ways", {"--to", "a.png", "--view", "1,2,3,4", "--only", "worker-1"}, 2,
            "--only and --view both select what is drawn");
        row("no such machine", {"--at", "1s", "--to", "a.png", "--only", "worker-9"}, 1,
            "there is no machine called worker-9");
        row("no such pod", {"--at", "1s", "--to", "a.png", "--only", "default/web"}, 1,
            "there is no pod called default/web");
        row("too large", {"--at", "1s", "--to", "a.png", "--size", "16000x16000", "--scale", "4"},
            1, "64000 × 64000 pixels are too many");
        const auto board = [](const QStringList& more) {
            return QStringList{"--to", "a.png", "--subject", "application"} + more;
        };
        row("data of machines", {"--to", "a.json"}, 2, "it needs --subject application");
        row("namespace of machines", {"--to", "a.png", "--namespace", "shop"}, 2,
            "--namespace needs --subject application");
        row("page", board({"--page", "a3"}), 2, "--page is a4, a4-landscape or slide");
        row("presented figure",
            {"--to", "a.png", "--page", "presented", "--subject", "architecture"}, 2,
            "shows a view of the window");
        row("two sizes", {"--to", "a.png", "--page", "a4", "--size", "900x900"}, 2,
            "--size cannot be used with --page");
        row("no run", board({"--no-state", "--at", "1m"}), 2,
            "--at cannot be used with --no-state");
        row("title of manifests", {"--to", "a.yaml", "--title", "A"}, 2,
            "--title does not apply to a .yaml file");
        row("no such namespace",
            board({"--apply", "example:shop", "--no-state", "--namespace", "x"}), 1,
            "--namespace x has nothing to draw; there is something in default");
        row("no such folder", {"--at", "1s", "--to", "no/such/a.pdf"}, 1,
            "no/such/a.pdf cannot be");
    }
    void whatMakesNoSenseIsSaid() {
        QFETCH(QStringList, words);
        QFETCH(int, status);
        QFETCH(QString, says);
        const Ending ending = run(words);
        QVERIFY2(ending.errors.contains(says), qPrintable(ending.errors));
        QCOMPARE(ending.status, status);
        QCOMPARE(ending.out, QString());
        QVERIFY(!QFile::exists(folder_.filePath("a.png")));
    }

    void aNoteOnWhatIsNotDrawnIsInEveryFormat() {
        write("oven.yaml",
              "{apiVersion: v1, kind: ConfigMap, metadata: {name: menu}}\n---\n"
              "{apiVersion: v1, kind: Pod, metadata: {name: oven}, spec: {containers: [{name: a, "
              "image: nginx, envFrom: [{configMapRef: {name: menu}}]}]}}");
        QCOMPARE(
            start({"run", "--apply", "oven.yaml", "--for", "40s", "--out", "oven.maqueta"}).status,
            0);
        write("oven.maqueta", read("oven.maqueta").replace(R"("notes": [])", R"("notes": [
            {"id": 1, "kind": "text", "subject": "application", "text": "Nightly",
             "from": {"thing": "ConfigMap/default/menu"}, "to": {}},
            {"id": 2, "kind": "text", "subject": "control-plane", "text": "Nightly",
             "from": {"thing": "Pod/default/oven"}, "to": {}}])"));

        for (const QString subject : {"application", "architecture"})
            for (const QString file :
                 {"oven.svg", "oven.drawio", "oven.mmd", "oven.dot", "oven.json"}) {
                if (subject == "architecture" && !file.endsWith("svg") && !file.endsWith("drawio"))
                    continue;
                QCOMPARE(
                    start({"export", "oven.maqueta", "--subject", subject, "--to", file}).status,
                    0);
                QVERIFY2(read(file).contains("Nightly") && !read(file).contains("not in the"),
                         qPrintable(subject + ' ' + file));
            }
    }

    void notesWithoutAFreePlaceStayOnThePage() {
        QCOMPARE(start({"run", "--apply", "example:shop", "--for", "40s", "--out", "full.maqueta"})
                     .status,
                 0);
        QByteArrayList notes;
        for (int id = 1; id <= 8; ++id)
            notes << QByteArray(R"({"kind": "text", "subject": "workloads", "id": ID, "to": {},
                "text": "Nightly, and long enough for a second line",
                "from": {"thing": "Machine/worker-1"}})")
                         .replace("ID", QByteArray::number(id));
        write("full.maqueta",
              read("full.maqueta")
                  .replace(R"("notes": [])", R"("notes": [)" + notes.join(',') + ']'));

        const QStringList words{"export", "full.maqueta", "--subject", "workloads", "--to"};
        QCOMPARE(start(words + QStringList{"full.svg", "--page", "a4"}).status, 0);
        QCOMPARE(read("full.svg").count("Nightly"), 8);
        QCOMPARE(start(words + QStringList{"screen.svg"}).status, 0);
        QCOMPARE(read("screen.svg").count("Nightly"), 8);
        QCOMPARE(start(words + QStringList{"one.dot", "--only", "worker-1"}).status, 0);
        QCOMPARE(read("one.dot").count("Nightly"), 8);
    }

    void aWholeActionRunsToItsConclusion() {
        write("off.jsonl", R"({"at": "40s", "act": "power-off", "machine": "worker-2"})");
        for (const char* file : {"whole.html", "whole.pdf"})
            QCOMPARE(run({"--apply", "example:shop", "--script", "off.jsonl", "--at", "40s",
                          "--film", "story", "--to", file})
                         .errors,
                     QString());
        QVERIFY(read("whole.html").contains("replaced after"));
        QVERIFY(read("whole.pdf").count("/Type /Page\n") > 6);
    }

    void manifestsThatNoClusterTakesAreDrawnWithRemarks() {
        write("old.yaml", "{apiVersion: extensions/v1beta1, kind: Deployment, metadata: {name: "
                          "desk, namespace: '${NS}'}, spec: {template: {metadata: {labels: {a: "
                          "b}}, spec: {containers: [{name: c, image: '${REGISTRY}/desk:1'}]}}}}");
        write("side.yaml", "{labels: {desk: Front desk}, hide: [gone]}");
        const Ending ending = run({"--apply", "old.yaml", "--subject", "application", "--side-file",
                                   "side.yaml", "--with-secrets", "--to", "old.svg"});
        for (const char* remark : {"read as apps/v1", "read as \"desk:1\"", "that name: gone"})
            QVERIFY2(ending.errors.contains(remark), remark);

        run({"old.svg", "--subject", "application", "--to", "again.drawio"});
        QVERIFY(read("again.drawio").contains("Front desk"));
    }
};

MAQUETA_TEST(ExportCommandTest)
#include "export_command_test.moc"
