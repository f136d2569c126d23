// A person points maqueta export at a repository, and gets its calls and its story at once.
#include "app/program.h"
#include "base/json.h"
#include "test_program.h"

#include <QDir>
#include <QStandardPaths>

using maqueta::base::Json;
using maqueta::tests::Ending;

class OwnApplicationTest : public maqueta::tests::ProgramTest {
    Q_OBJECT

    Ending run(const QString& words) const { return start(("export " + words).split(' ')); }
    Ending draw(const QString& words) const { return run("--subject application " + words); }

    static QByteArray workload(const QByteArray& name, const QByteArray& image = {},
                               const QByteArray& container = {}, const QByteArray& pod = {}) {
        return QByteArray(R"(---
{apiVersion: v1, kind: Service, metadata: {name: NAME},
 spec: {selector: {app: NAME}, ports: [{port: 80}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: NAME},
 spec: {selector: {matchLabels: {app: NAME}}, template: {metadata: {labels: {app: NAME}},
 spec: {POD containers: [{CONTAINER name: c, image: IMAGE}]}}}}
)")
            .replace("POD", pod)
            .replace("CONTAINER", container)
            .replace("IMAGE", image.isEmpty() ? "example/" + name + ":1" : image)
            .replace("NAME,", name + ',')
            .replace("NAME}", name + '}');
    }
    static QByteArray variable(const QByteArray& name, const QByteArray& value) {
        return "env: [{name: " + name + ", value: '" + value + "'}],";
    }
    void writeIn(const QString& path, const QByteArray& text) const {
        QVERIFY(QDir(folder_.path()).mkpath(path.section('/', 0, -2)));
        write(path, text);
    }

    // Returns each call as "web>db", with "?" behind a guess and with the place of a find.
    QString callsIn(const QString& file) const {
        QStringList calls;
        const Json figure = Json::parse(read(file).toStdString());
        for (const Json& edge : figure["edges"]) {
            const auto nameOf = [&](const char* end) {
                return QString::fromStdString(edge[end].get<std::string>()).section('/', -1);
            };
            if (edge["type"] != "calls" && edge["type"] != "may-call") continue;

            calls << nameOf("from") + '>' + nameOf("to") + (edge.contains("guessed") ? "?" : "");
            if (edge.contains("file"))
                calls.last() += QString::fromStdString('@' + edge["file"].get<std::string>() + ':' +
                                                       edge["line"].dump());
        }
        return calls.join(' ');
    }

private Q_SLOTS:
    void theFolderIsSearchedAndItsValuesAreNotPrinted() {
        writeIn("zoo/k8s/all.yaml",
                workload("gate") + workload("feeder") + workload("pens", "redis:7"));
        writeIn("zoo/gate/.env", "# The cache.\nCACHE=redis://okapi@pens:80\n");
        writeIn("zoo/feeder/.env", "BUS_URL=amqps://okapi@hay.tapir.net\n");

        QCOMPARE(draw("--apply zoo --to zoo.json").status, 0);
        QCOMPARE(callsIn("zoo.json"), "feeder>BUS_URL?@feeder/.env:1 gate>pens?@gate/.env:2");
        draw("--apply zoo --no-search --to plain.json");
        QCOMPARE(callsIn("plain.json"), "");

        const QString said = draw("--apply zoo --with-secrets --to zoo.svg").errors;
        draw("zoo.svg --to again.json");
        QCOMPARE(callsIn("again.json"), callsIn("zoo.json"));
        for (const char* value : {"okapi", "tapir"})
            QVERIFY(!(said + read("zoo.svg") + read("zoo.json")).contains(value));
    }

    void manifestsNameMoreCalls() {
        write("more.yaml",
              workload("db", "redis:7") + workload("desk", {}, variable("DB_HOST_NAME", "db")) +
                  workload("traced", {}, variable("OTEL_SERVICE_NAME", "desk")) +
                  workload("bills", {}, variable("URL", "postgres://sql.example.com/bills")) +
                  workload("vault", {}, "envFrom: [{secretRef: {name: keys}}],") +
                  workload("times") + R"(---
{apiVersion: v1, kind: ConfigMap, metadata: {name: times}, data: {cache: db:80}}
---
{apiVersion: v1, kind: Secret, metadata: {name: keys},
 stringData: {MAIN_DB: okapi.example.com:3306}}
)");
        draw("--apply more.yaml --to more.json");
        QCOMPARE(callsIn("more.json"), "bills>sql.example.com desk>db times>db? vault>MAIN_DB");
        QVERIFY(!read("more.json").contains("okapi"));
    }

    void aStoreKeepsItsLinesAndAPortIsSaidOnce() {
        QByteArray all = workload("db", "redis:7"), callers = "env: [";
        for (const QByteArray name : {"ant", "bee", "cow", "dog", "eel", "fox"}) {
            all += workload(name, {}, variable("CACHE", "redis://db:80"));
            callers += "{name: " + name + ", value: 'http://" + name + "'},";
        }
        write("star.yaml", all + workload("gate", {}, callers + "],"));

        for (const QString page : {"a4", "slide"}) {
            draw("--apply star.yaml --page " + page + " --to star.mmd");
            QCOMPARE(read("star.mmd").count("-->"), 12);
        }
        draw("--apply star.yaml --to star.svg");
        QVERIFY(read("star.svg").contains("The usual port is 80.") &&
                !read("star.svg").contains(">:80<"));
    }

    void aSharedClaimIsDrawnOnce() {
        const QByteArray mount = "volumes: [{name: v, persistentVolumeClaim: {claimName: hay}}],";
        write("claim.yaml",
              workload("cow", {}, {}, mount) + workload("goat", {}, {}, mount) + R"(---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: hay},
 spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 20Gi}}}}
)");
        draw("--apply claim.yaml --no-state --to claim.svg");
        QCOMPARE(read("claim.svg").count("20 GiB"), 1);
        QVERIFY(read("claim.svg").contains("shared volume"));
    }

    void oneOfSeveralApplicationsIsDrawn() {
        for (const auto& [name, count] : {std::pair<QByteArray, int>{"bank", 8}, {"chess", 5}}) {
            QByteArray all;
            for (int i = 0; i < count; ++i) all += workload(name + char('a' + i));
            writeIn("course/" + name + "/all.yaml", all);
        }

        QVERIFY(draw("--apply course --no-state --to c.json").errors.contains("left out: chess"));
        QVERIFY(read("c.json").contains("banka") && !read("c.json").contains("chessa"));
        draw("--apply course --variant chess --no-state --to c.json");
        QVERIFY(!read("c.json").contains("banka") && read("c.json").contains("chessa"));
    }

    void aWholeVariantWinsAndFilesAreVariantsToo() {
        const QByteArray asks =
            "env: [{name: A_URL, value: 'http://ant'}, {name: B_URL, value: 'http://bee'}],";
        const QByteArray whole = workload("web", {}, asks) + workload("ant") + workload("bee");
        writeIn("farm/training/more.yaml", workload("web", {}, asks) + workload("coach"));
        writeIn("farm/zz/large.yaml", whole + workload("cow"));
        writeIn("farm/zz/small.yaml", whole + workload("duck").replace("Deployment", "Nothing"));

        const QString said = draw("--apply farm --no-state --to f.json").errors;
        QVERIFY2(said.contains("left out: small.yaml") && said.contains("training"),
                 qPrintable(said));
        QVERIFY(read("f.json").contains("cow") && !read("f.json").contains("coach") &&
                !read("f.json").contains("duck"));
    }

    void aComposeFileAndAnIssuerGiveNoFalseCall() {
        writeIn("inn/all.yaml", workload("desk") + workload("bar") + workload("keys"));
        writeIn(
            "inn/desk/compose.yaml",
            "services:\n  bar:\n    image: bar\n    environment:\n      - KEYS=http://keys:80\n");
        writeIn("inn/desk/.env", "JWT_ISSUER=http://keys:80\n");

        draw("--apply inn --no-state --to inn.json");
        QCOMPARE(callsIn("inn.json"), "bar>keys?@desk/compose.yaml:5");
    }

    void theSourcesSayWhoReadsASharedKey() {
        const QByteArray shared = "envFrom: [{configMapRef: {name: all}}],";
        const QByteArray secret =
            "env: [{name: A, valueFrom: {secretKeyRef: {name: own, key: BAR_URL}}}],";
        writeIn("pub/all.yaml", workload("desk", {}, shared) + workload("bar", {}, shared) +
                                    workload("cook", {}, secret) + workload("db", "redis:7") +
                                    "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: all}, "
                                    "data: {DB_HOST: db, MOOD: calm}}\n");
        writeIn("pub/bar/main.py", "connect(os.environ['DB_HOST'])\n");
        writeIn("pub/secret.example",
                "apiVersion: v1\nmetadata: {}\nstringData:\n  BAR_URL: http://bar:80\n");

        draw("--apply pub --no-state --to pub.json");
        QCOMPARE(callsIn("pub.json"), "bar>db? cook>bar?@secret.example:4");
    }

    void aClientLibraryCallsTheStoreOfItsProduct() {
        const QByteArray shared = "envFrom: [{configMapRef: {name: all}}],";
        writeIn("mill/all.yaml",
                workload("miller", {}, shared) + workload("porter", {}, shared) +
                    workload("bell-ringer") + workload("sacks", "postgres:17") +
                    workload("chute", "rabbitmq:4") +
                    "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: all}, "
                    "data: {SPRING_DATASOURCE_URL: 'jdbc:postgresql://sacks:80/a', MOOD: calm}}\n");
        writeIn("mill/miller/pom.xml", "<project>\n<artifactId>postgresql</artifactId>\n");
        writeIn("mill/porter/go.mod", "require github.com/jackc/pgx v5 // indirect\n");
        writeIn("mill/bell_ringer_system/requirements.txt", "pika==1.3\nredis==5\n");

        draw("--apply mill --no-state --to mill.json");
        QCOMPARE(callsIn("mill.json"),
                 "bell-ringer>chute?@bell_ringer_system/requirements.txt:1 miller>sacks?");
    }

    void aDatabaseClientWithoutAnyStoreCallsOneOutside() {
        writeIn("dock/all.yaml", workload("crane") + workload("ferry") + workload("pilot"));
        writeIn("dock/crane/package.json", "{\n\"pg\": \"8\"\n}\n");
        writeIn("dock/ferry/package.json", "{\n\"pg\": \"8\",\n\"sqlite3\": \"5\"\n}\n");
        writeIn("dock/pilot/nginx.conf", "set $a http://crane.${NAMESPACE}.svc.cluster.local;\n");

        draw("--apply dock --no-state --to dock.json");
        QCOMPARE(callsIn("dock.json"),
                 "crane>postgres?@crane/package.json:2 pilot>crane?@pilot/nginx.conf:1");
    }

    void onlyTheFilesThatAPodMountsCount() {
        const QByteArray volumes = "volumes: [{name: a, configMap: {name: used}}, "
                                   "{name: b, configMap: {name: idle}}],";
        writeIn("yard/all.yaml",
                workload("gate", {}, "volumeMounts: [{name: a, mountPath: /a}],", volumes) +
                    workload("ant") + workload("bee") + workload("cow") + R"(---
{apiVersion: v1, kind: ConfigMap, metadata: {name: used}, data: {gate.conf: 'to http://ant:80'}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: idle}, data: {old.conf: 'to http://bee:80'}}
)");
        writeIn("yard/gate/gate.conf", "to http://cow:80\n");

        draw("--apply yard --no-state --to yard.json");
        QCOMPARE(callsIn("yard.json"), "gate>ant");
    }

    void theKubeletsVariablesNameServicesAndProbesDoNot() {
        writeIn("quay/all.yaml", workload("gate") + workload("fish-market") + workload("keys"));
        writeIn("quay/gate/main.py", "host = os.environ['FISH_MARKET_SERVICE_HOST']\n");
        writeIn("quay/gate/Dockerfile", "HEALTHCHECK CMD curl http://keys:80\n");
        writeIn("quay/gate/proxy.conf.json", "{\"target\": \"http://keys:80\"}");

        draw("--apply quay --no-state --to quay.json");
        QCOMPARE(callsIn("quay.json"), "gate>fish-market?@gate/main.py:1");
    }

    void daprCallsAWorkloadByItsAppId() {
        writeIn("toll/all.yaml",
                workload("booth") +
                    workload("plates").replace(
                        "{labels:", "{annotations: {dapr.io/app-id: registry}, labels:"));
        writeIn("toll/booth/Program.cs", "Invoke(\n\"registry\", method);\n");

        draw("--apply toll --no-state --to toll.json");
        QCOMPARE(callsIn("toll.json"), "booth>plates?@booth/Program.cs:2");
    }

    void aHeadlessServiceOfPeersGetsNoBox() {
        const QByteArray asks = variable("MASTER_HOST", "db-master-0.peers");
        write("peers.yaml",
              QByteArray(workload("db-master", "redis:7") + workload("db-replica", "redis:7", asks))
                      .replace("labels: {app", "labels: {of: db, app") +
                  "---\n{apiVersion: v1, kind: Service, metadata: {name: peers}, "
                  "spec: {clusterIP: None, selector: {of: db}, ports: [{port: 80}]}}\n");

        draw("--apply peers.yaml --no-state --to peers.json");
        QCOMPARE(callsIn("peers.json"), "db-replica>db-master?");
    }

    void aComposeFileNamesStoresButTheManifestsHaveTheLastWord() {
        writeIn("post/all.yaml", workload("clerk", {}, variable("MAIL_HOST", "smtp.example.com")) +
                                     workload("trap") + workload("bags", "mysql:9") +
                                     workload("spare", "mysql:9"));
        writeIn("post/compose.yaml", "services:\n  clerk:\n    build: .\n    depends_on:\n"
                                     "    - trap\n    - bags\n    environment:\n"
                                     "      MAIL_HOST: trap\n    networks:\n    - spare\n");
        writeIn("post/trap/public/.env", "DB_URL=mysql://spare:80\n");

        draw("--apply post --no-state --to post.json");
        QCOMPARE(callsIn("post.json"), "clerk>bags?@compose.yaml:6");
    }

    void aStoreThatIsNamedAfterOneIsNotGuessedForOthers() {
        const QByteArray secret =
            "env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: keys, key: url}}}],";
        write("own.yaml", workload("till", {}, secret) + workload("door", {}, secret) +
                              workload("mongo-till", "mongo:8"));

        draw("--apply own.yaml --no-state --to own.json");
        QCOMPARE(callsIn("own.json"), "door>DATABASE_URL? till>mongo-till?");
    }

    void anAddressWithoutAServiceMeansItsNamesakeOrIsSwitchedOff() {
        write("club.yaml", workload("club-hall", {}, R"(env: [
  {name: BAR_URL, value: 'http://bar'}, {name: GYM_URL, value: 'http://club-gym'},
  {name: POOL_URL, value: 'http://pool'}, {name: POOL_ENABLED, value: 'false'},
  {name: TRACE_URL, value: 'http://jaeger-collector:4318'}],)") +
                               workload("club-bar") + workload("club-spa"));

        draw("--apply club.yaml --no-state --to club.json");
        QCOMPARE(callsIn("club.json"), "club-hall>club-bar?");
        draw("--apply club.yaml --no-state --to club.svg");
        const QByteArray figure = read("club.svg");
        QCOMPARE(figure.count(">not in the manifests<"), 1);
        QVERIFY(figure.contains("gym<") && !figure.contains("no such Service"));

        write("side.yaml", "labels: {jaeger-collector: Traces}");
        QCOMPARE(draw("--apply club.yaml --side-file side.yaml --strict --to club.svg").status, 0);
        QVERIFY(read("club.svg").contains(">Traces<"));
    }

    void examplesAreAnotherApplicationAndLabelsMayHavePlaceholders() {
        writeIn("loom/k8s/all.yaml",
                workload("warp").replace("labels: {app", "labels: {env: '${ENV}', app") +
                    workload("weft", "':latest'"));
        writeIn("loom/docs/examples/all.yaml", workload("sampler"));

        QVERIFY(draw("--apply loom --to loom.svg").errors.contains("left out: docs"));
        QVERIFY(!read("loom.svg").contains("sampler") && !read("loom.svg").contains("Invalid"));
        QCOMPARE(run("--apply loom --subject workloads --at 1m --to loom.mmd").status, 0);
        QVERIFY(read("loom.mmd").contains("warp"));
        draw("--apply loom --variant docs --no-state --to loom.json");
        QVERIFY(read("loom.json").contains("sampler"));
    }

    void aVariableTellsOfAStoreWhoseAddressIsSecret() {
        const auto secret = [](const QByteArray& name) {
            return "env: [{name: " + name + ", valueFrom: {secretKeyRef: {name: own, key: k}}}],";
        };
        write("mill.yaml", workload("grain", "postgres:17") + workload("bags", "redis:7") +
                               workload("ant", {}, secret("DATABASE_URL")) +
                               workload("bee", {}, secret("REDIS_HOST")) +
                               workload("cow", {}, secret("MONGO_URI")) +
                               workload("dog", {}, secret("DB_ADAPTER_URL")) +
                               workload("eel", {}, variable("DATABASE_URL", "sqlite:///own.db")));

        draw("--apply mill.yaml --no-state --to mill.json");
        QCOMPARE(callsIn("mill.json"), "ant>grain? bee>bags? cow>MONGO_URI?");
    }

    void theSourcesNameTheVariablesOfAWholeSecret() {
        const QByteArray whole = "envFrom: [{secretRef: {name: own}}],";
        writeIn("dairy/all.yaml", workload("ant", {}, whole) + workload("bee", {}, whole) +
                                      workload("churn", "mongo:8"));
        writeIn("dairy/ant/main.js", "connect(process.env.MONGO_URI)\n");

        draw("--apply dairy --no-state --to dairy.json");
        QCOMPARE(callsIn("dairy.json"), "ant>churn?@ant/main.js:1");
    }

    void twoPortsOfAnOutsideHostAreTwoStores() {
        write("home.yaml",
              workload("ant", {}, variable("A", "mysql://Home.example.com:3306")) +
                  workload("bee", {}, variable("A", "mongodb://home.example.com:27017")));

        draw("--apply home.yaml --no-state --to home.json");
        QCOMPARE(callsIn("home.json"), "ant>home.example.com:3306 bee>home.example.com:27017");
    }

    void anAddressForBrowsersIsNoCallUnlessAProxyHasIt() {
        const QByteArray knows =
            "ports: [{containerPort: 80}]," + variable("FRONTEND_URL", "http://pages:80");
        write("links.yaml", workload("pages") + workload("orders", {}, knows) +
                                workload("edge-proxy", {}, knows));

        draw("--apply links.yaml --no-state --to links.json");
        QCOMPARE(callsIn("links.json"), "edge-proxy>pages");
    }

    void sourcesMayUseTheNamesOfADevelopersComputer() {
        writeIn("fair/all.yaml", workload("tickets-svc") + workload("stalls") +
                                     workload("ui", {}, "ports: [{containerPort: 3000}],") +
                                     workload("rides", {}, "ports: [{containerPort: 7001}],"));
        writeIn("fair/town-fair-stalls/app.ini",
                "sell = http://tickets:8080\ncors = http://localhost:3000\n");
        writeIn("fair/ui/api.js", "fetch('http://localhost:7001/all')\n");

        draw("--apply fair --no-state --to fair.json");
        QCOMPARE(callsIn("fair.json"),
                 "stalls>tickets-svc?@town-fair-stalls/app.ini:1 ui>rides?@ui/api.js:1");
    }

    void environmentsAndAddOnsInOneFolderAreLeftOut() {
        const auto within = [](const QByteArray& ns, QByteArray objects) {
            return objects.replace("metadata: {name:", "metadata: {namespace: " + ns + ", name:");
        };
        writeIn("park/live.yaml", within("live", workload("ant")));
        writeIn("park/live-more.yaml", within("live", workload("bee") + workload("cow")));
        writeIn("park/trial.yaml", within("trial", workload("ant") + workload("bee")));
        writeIn("park/ingress.yaml", within("ingress-nginx", workload("controller")));

        const QString said = draw("--apply park --no-state --to p.json").errors;
        QVERIFY2(said.contains("left out: trial") && said.contains("left out: ingress-nginx"),
                 qPrintable(said));
        QVERIFY(read("p.json").contains("live/cow") && !read("p.json").contains("trial/") &&
                !read("p.json").contains("controller"));
        draw("--apply park --variant ingress-nginx --no-state --to p.json");
        QVERIFY(read("p.json").contains("controller") && !read("p.json").contains("live/"));
    }

    void objectsWithoutANamespaceJoinTheOneThatCallsThem() {
        write("half.yaml", workload("ant") + workload("bee", {}, variable("A", "http://ant"))
                                                 .replace("metadata: {name:",
                                                          "metadata: {namespace: hive, name:"));

        QVERIFY(draw("--apply half.yaml --no-state --to h.json").errors.contains("part of hive"));
        QCOMPARE(callsIn("h.json"), "bee>ant");
    }

    void aSecretInPlainTextIsTakenAndNotPrinted() {
        write("plain.yaml", workload("ant", {}, "envFrom: [{secretRef: {name: own}}],") +
                                "---\n{apiVersion: v1, kind: Secret, metadata: {name: own}, data: "
                                "{WORD: <okapi>}}");

        const Ending drawn = draw("--apply plain.yaml --to plain.svg");
        QVERIFY2(drawn.status == 0 && drawn.errors.contains("plain text: WORD"),
                 qPrintable(drawn.errors));
        QVERIFY(!drawn.errors.contains("okapi") && !drawn.errors.contains("do not get ready"));
    }

    void openServicesBehindAnotherGetNoEntryOfTheirOwn() {
        const QByteArray asks = "env: [{name: A, value: 'http://ant http://bee http://cow'}],";
        QByteArray all =
            workload("gate", {}, asks) + workload("ant") + workload("bee") + workload("cow");
        write("open.yaml",
              all.replace("ports: [{port: 80}]", "ports: [{port: 80}], type: LoadBalancer"));

        draw("--apply open.yaml --no-state --to open.mmd");
        QCOMPARE(read("open.mmd").count("-->"), 5); // Visitors, their entry, and three calls.
    }

    void aMissingClaimGetsADiskThatTheLostWorkerHoldsUntilItReturns() {
        write("kept.yaml",
              workload("db", "redis:7", {},
                       "volumes: [{name: v, persistentVolumeClaim: {claimName: hay}}],"));

        QCOMPARE(draw("--apply kept.yaml --lose worker --to k.html").status, 0);
        QVERIFY(read("k.html").contains("its disk is still attached to another node"));
        QVERIFY(read("k.html").contains(" is back"));

        QVERIFY(!read("k.html").contains("not enough"));

        write("free.yaml", workload("web") + R"(---
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: logs}, spec: {
 selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}},
 spec: {tolerations: [{operator: Exists}], containers: [{name: c, image: example/logs:1}]}}}}
)");
        draw("--apply free.yaml --lose worker --to f.html");
        QVERIFY(read("f.html").contains("was replaced after") &&
                !read("f.html").contains(" is back"));
    }

    void chartsThatAreNamedByTheirReleaseKeepApart() {
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("there is no helm");
        for (const QByteArray name : {"ant", "bee"}) {
            writeIn("hill/" + name + "/Chart.yaml",
                    "{apiVersion: v2, name: " + name + ", version: 1.0.0}");
            writeIn("hill/" + name + "/templates/pod.yaml",
                    "apiVersion: v1\nkind: Pod\nmetadata:\n  name: {{ .Release.Name }}\nspec: "
                    "{containers: [{name: c, image: " +
                        name + "}]}\n");
        }

        draw("--apply hill --no-state --to hill.json");
        QVERIFY(read("hill.json").contains("default/ant") &&
                read("hill.json").contains("default/bee"));
    }

    void aKustomizationWithoutItsSecretFileIsReadAsItIs() {
        if (QStandardPaths::findExecutable("kubectl").isEmpty()) QSKIP("there is no kubectl");
        writeIn("shed/all.yaml", workload("ant"));
        writeIn("shed/kustomization.yaml",
                "{resources: [all.yaml], secretGenerator: [{name: own, envs: [own.env]}]}");

        QVERIFY(draw("--apply shed --no-state --to s.json").errors.contains("read as they are"));
        QVERIFY(read("s.json").contains("default/ant"));
    }

    void aChartIsDrawnWithoutItsRequiredValues() {
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("there is no helm");
        for (const QByteArray name : {"ant", "bee"}) {
            writeIn("nest/" + name + "/Chart.yaml",
                    "{apiVersion: v2, name: " + name + ", version: 1.0.0}");
            writeIn("nest/" + name + "/templates/all.yaml",
                    workload(name, "'{{ .Values.image }}'",
                             variable("A", "{{ required \"say it\" .Values.a }}")));
        }

        QVERIFY(draw("--apply nest --no-state --to n.json").errors.contains("requires values"));
        QVERIFY(read("n.json").contains("default/ant") && read("n.json").contains("default/bee"));
    }

    void manyIngressesAreOneWayIn() {
        QByteArray all;
        for (const QByteArray name : {"ant", "bee", "cow", "dog"})
            all +=
                workload(name) +
                "---\n{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: " + name +
                "}, spec: {rules: [{host: " + name +
                ".farm, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: " +
                name + ", port: {number: 80}}}}]}}]}}\n";
        write("doors.yaml", all);

        draw("--apply doors.yaml --no-state --to doors.svg");
        QCOMPARE(read("doors.svg").count(">Ingress<"), 1);
        QVERIFY(read("doors.svg").contains("hosts in farm") &&
                !read("doors.svg").contains("dog.farm"));
    }

    void aSplitFigureBeginsWithItsGroups() {
        QByteArray all;
        for (char ns = 'a'; ns < 'z'; ++ns)
            for (const char* name : {"ant", "bee", "cow"})
                all += workload(name, {}, variable("A", "http://cow"))
                           .replace("metadata: {name:",
                                    "metadata: {namespace: " + QByteArray(2, ns) + ", name:");
        write("teams.yaml", all);

        draw("--apply teams.yaml --no-state --split --to teams.svg");
        QCOMPARE(read("teams.svg").count(">3 parts<"), 25);
    }

    void thePictureOfALongRunIsThatOfItsSavedFile() {
        write("cut.jsonl", R"({"at": "30s", "act": "power-off", "machine": "worker-1"})");
        const QString how = "--apply example:shop --script cut.jsonl --subject workloads ";

        QCOMPARE(run(how + "--at 8m --with-secrets --to long.svg").status, 0);
        QVERIFY(read("long.svg").contains("replaced"));
        run(how + "--at 8m --no-document --to first.png");
        run("long.svg --subject workloads --no-document --to again.png");
        QVERIFY(!read("first.png").isEmpty() && read("first.png") == read("again.png"));
    }

    void everyExportAdaptsAndNoneIsEmpty() {
        write("old.yaml", workload("web").replace("apps/v1", "extensions/v1beta1"));
        for (const char* rest : {"--subject workloads --to a.svg", "--to a.yaml",
                                 "--subject application --film 1s --to a.html"})
            QCOMPARE(run("--apply old.yaml " + QString(rest)).status, 0);
        QCOMPARE(start({"run", "--apply", "old.yaml"}).status, 1);

        const Ending empty = draw("--film 1s --to empty.html");
        QVERIFY(empty.status == 1 && empty.errors.contains("there is no application to draw"));
    }

    void aLostWorkerIsToldOnTheCorrectedFigure() {
        write("two.yaml",
              workload("db", "redis:7") + workload("web", {}, variable("A", "redis://db:80")));
        write("side.yaml", "labels: {web: Shop window, db: Catalogue}");
        const QString lose = "--apply two.yaml --side-file side.yaml --lose worker ";

        QCOMPARE(run(lose + "--subject storyboard --to lost.svg").status, 0);
        const QByteArray storyboard = read("lost.svg");
        QCOMPARE(storyboard.count(">Catalogue<"), 4);
        QVERIFY(storyboard.contains(">down<") && storyboard.contains(">new on worker-"));

        const Ending film = draw(lose + "--fps 1 --to lost.gif");
        if (film.errors.contains("without libgif")) QSKIP("this build writes no GIF");
        QVERIFY2(film.status == 0, qPrintable(film.errors));
        QVERIFY(read("lost.gif").count("\x21\xf9\x04") > 5); // Each frame begins so.
    }
};

MAQUETA_TEST(OwnApplicationTest)
#include "own_application_test.moc"
