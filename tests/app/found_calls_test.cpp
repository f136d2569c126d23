// The first figure of a repository has the calls that its files state, and no others.
#include "app/repository.h"
#include "test_program.h"

class FoundCallsTest : public maqueta::tests::RepositoryTest {
    Q_OBJECT

private Q_SLOTS:
    void theSettingsOfOthersAreNotAWorkloadsOwn() {
        writeIn("gate/k8s/all.yaml",
                workload("gate") + workload("config-server") + workload("pens", "redis:7"));
        writeIn("gate/.env.example", "CACHE=redis://pens:80\n");
        writeIn("gate/config-server/served/ticket-service.properties", "cache=redis://pens:80\n");

        draw("--apply gate --no-state --to gate.json");
        QVERIFY2(!callsIn("gate.json").contains("pens"), qPrintable(callsIn("gate.json")));
    }

    void aListOfNamesIsNoCall() {
        const QByteArray script = "command: [sh, -c, 'for d in quiz-service web; do kubectl get "
                                  "service web; done; check --service quiz-service'],";
        write("names.yaml",
              workload("updater", {}, script) + workload("quiz-service") + workload("web"));

        draw("--apply names.yaml --no-state --to names.json");
        QCOMPARE(callsIn("names.json"), "updater>quiz-service");
    }

    void ownNamesLinksAndServedFilesAreNoCalls() {
        writeIn("tale/k8s/all.yaml", workload("threads") + workload("heroes") + workload("config") +
                                         workload("grafana", "grafana/grafana-oss:12"));
        writeIn("tale/threads/.env", "EUREKA_INSTANCE_HOSTNAME=heroes\n");
        writeIn("tale/threads/links.py", "board = 'http://grafana:80/d/1'\n");
        writeIn("tale/config/served/misspelt.yml", "url: http://heroes:80\n");

        draw("--apply tale --no-state --to tale.json");
        QCOMPARE(callsIn("tale.json"), "");
    }

    void theFieldsOfARouterAreNoCallers() {
        writeIn("haul/k8s/all.yaml", workload("route") + workload("drivers"));
        writeIn("haul/mesh/rules.yaml", "apiVersion: networking.istio.io/v1\nkind: VirtualService\n"
                                        "metadata:\n  name: all\nspec:\n  http:\n  - route:\n"
                                        "    - destination:\n        host: drivers\n");

        draw("--apply haul --no-state --to haul.json");
        QCOMPARE(callsIn("haul.json"), "");
    }

    void anExampleCountsIfTheCodeReadsItsKey() {
        writeIn("depot/k8s/all.yaml", workload("orders") + workload("stock") + workload("mail"));
        writeIn("depot/orders/.env.example", "A_URL=http://stock:80\nB_URL=http://mail:80\n");
        writeIn("depot/orders/main.go", "url := os.Getenv(\"A_URL\")\n");

        draw("--apply depot --no-state --to depot.json");
        QCOMPARE(callsIn("depot.json"), "orders>stock?@orders/.env.example:1");
    }

    void whatAServiceOfComposeWaitsForIsNoHeading() {
        writeIn("bill/k8s/all.yaml",
                workload("scan") + workload("bs-be") + workload("pens", "redis:7"));
        writeIn("bill/backend/requirements.txt", "redis\n");
        writeIn("bill/compose.yaml", "services:\n  other:\n    image: other\n    depends_on:\n"
                                     "      scan:\n        condition: x\n      pens:\n"
                                     "        condition: x\n");

        draw("--apply bill --no-state --to bill.json");
        QCOMPARE(callsIn("bill.json"), "bs-be>pens?@backend/requirements.txt:1");
    }

    void onlyPrometheusScrapesWhatItsSettingsName() {
        writeIn("watch/k8s/all.yaml", workload("web") + workload("loki", "grafana/loki:3") +
                                          workload("grafana", "grafana/grafana:12") +
                                          workload("prometheus", "prom/prometheus:v3"));
        writeIn("watch/grafana/prometheus/jobs.yml",
                "global: {}\nscrape_configs:\n- targets: ['web:80']\n");
        writeIn("watch/promtail/jobs.yml", "url: http://loki:80\nscrape_configs: []\n");

        draw("--apply watch --no-state --to watch.json");
        QCOMPARE(callsIn("watch.json"), "prometheus>web?@grafana/prometheus/jobs.yml:3");
    }

    void aFolderBelongsToAllThatRunItsImage() {
        writeIn("kiln/k8s/all.yaml", workload("web", "kiln-billing:1") +
                                         workload("relay", "kiln-billing:1") + workload("gate") +
                                         workload("pens", "redis:7"));
        writeIn("kiln/billing/main.py", "cache = connect('redis://pens:80')\n");

        draw("--apply kiln --no-state --to kiln.json");
        QCOMPARE(callsIn("kiln.json"), "relay>pens?@billing/main.py:1 web>pens?@billing/main.py:1");
    }

    void aDatabaseHasNoUseForCopiedSettings() {
        const QByteArray copied = "env: [{name: BROKER_URL, value: 'redis://pens:80'}],";
        write("copied.yaml", workload("web", {}, copied) + workload("db", "postgres:17", copied) +
                                 workload("pens", "redis:7"));

        draw("--apply copied.yaml --no-state --to copied.json");
        QCOMPARE(callsIn("copied.json"), "web>pens");
    }

    void anAddressLeadsToItsNamesakeWithoutAService() {
        const QByteArray pens = workload("pens", "redis:7");
        write("bare.yaml", workload("web", {}, "env: [{name: CACHE, value: 'redis://pens:80'}],") +
                               pens.mid(pens.lastIndexOf("---")));

        draw("--apply bare.yaml --no-state --to bare.svg");
        QCOMPARE(read("bare.svg").count(">pens<"), 1);
        QVERIFY(!read("bare.svg").contains("not in the manifests"));
    }

    void aServerWithPoolsIsOneQueue() {
        write("bus.yaml",
              workload("web", {}, "env: [{name: BROKER, value: 'bus-kafka-bootstrap:9092'}],") +
                  R"(---
{apiVersion: kafka.example.com/v1, kind: Kafka, metadata: {name: bus}, spec: {kafka: {}}}
---
{apiVersion: kafka.example.com/v1, kind: KafkaNodePool, metadata: {name: herd}, spec: {replicas: 3}}
)");

        draw("--apply bus.yaml --no-state --to bus.json");
        QCOMPARE(callsIn("bus.json"), "web>bus?");
        draw("--apply bus.yaml --no-state --to bus.svg");
        QVERIFY(!read("bus.svg").contains(">herd<"));
    }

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

    void workloadsWithOneImageShareItsSources() {
        const QByteArray shared = "envFrom: [{configMapRef: {name: all}}],";
        writeIn("inn/all.yaml", workload("desk", "example/inn:1", shared) +
                                    workload("porter", "example/inn:1", shared) +
                                    workload("cook", {}, shared) + workload("db", "redis:7") +
                                    settings("CACHE_HOST: db, MOOD: calm"));
        writeIn("inn/desk/main.py", "connect(os.environ['CACHE_HOST'])\n");

        draw("--apply inn --no-state --to inn.json");
        QCOMPARE(callsIn("inn.json"), "desk>db? porter>db?");
    }

    void aKeyThatNoProgramReadsGivesNoCallAlsoWhenSaved() {
        const QByteArray shared = "envFrom: [{configMapRef: {name: all}}],";
        writeIn("spa/all.yaml", workload("desk", {}, shared) + workload("pool", {}, shared) +
                                    workload("gym") + workload("db", "redis:7") +
                                    settings("CACHE_HOST: db, GYM_URL: 'http://gym'"));
        writeIn("spa/pool/settings.py", "class Settings:\n    cache_host: str\n");

        draw("--apply spa --no-state --with-secrets --to spa.svg");
        draw("spa.svg --to spa.json");
        QCOMPARE(callsIn("spa.json"), "pool>db?");
    }

    void commonCodeNamesAStoreForThoseWithItsClient() {
        const QByteArray shared = "envFrom: [{configMapRef: {name: all}}],";
        writeIn("bay/all.yaml", workload("crane", {}, shared) + workload("pilot", {}, shared) +
                                    workload("buoy", {}, shared) + workload("db", "redis:7") +
                                    settings("CACHE_HOST: db, MOOD: calm"));
        writeIn("bay/common/config.py", "cache = os.environ['CACHE_HOST']\n");
        writeIn("bay/crane/requirements.txt", "redis==5\n");
        writeIn("bay/pilot/requirements.txt", "flask==3\n");

        draw("--apply bay --no-state --to bay.json");
        QCOMPARE(callsIn("bay.json"), "buoy>db? crane>db?");
    }

    void aFileThatSeveralMountGivesOnlyGuesses() {
        const QByteArray volume = "volumes: [{name: a, configMap: {name: all}}],";
        write("file.yaml", workload("ant", {}, {}, volume) + workload("bee", {}, {}, volume) +
                               workload("db", "redis:7") +
                               settings(R"(app.ini: "mood = calm\ncache.host = db:80")"));

        draw("--apply file.yaml --no-state --to file.json");
        QCOMPARE(callsIn("file.json"), "ant>db? bee>db?");
    }

    void aVariableWithoutAKnownValueNamesItsTarget() {
        writeIn("park/all.yaml", workload("gate", {}, "envFrom: [{secretRef: {name: own}}],") +
                                     workload("feeder") + workload("vet"));
        writeIn("park/gate/main.js", "get(process.env.FEEDER_SERVICE_URL)\n");
        writeIn("park/vet/Feeder.java", "@FeignClient(name = \"feeder\")\nget(env(GATE_URL))\n");

        draw("--apply park --no-state --to park.json");
        QCOMPARE(callsIn("park.json"), "gate>feeder?@gate/main.js:1 vet>feeder?@vet/Feeder.java:1");
    }

    void aFindThatAPolicyForbidsIsNoCall() {
        writeIn("fort/all.yaml", workload("gate") + workload("keep") + workload("well") + R"(---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: only-dns}, spec: {
 podSelector: {matchLabels: {app: gate}}, policyTypes: [Egress], egress: [{ports: [{port: 53}]}]}}
)");
        for (const char* file : {"fort/gate/.env", "fort/keep/.env"})
            writeIn(file, "WELL=http://well:80\n");

        draw("--apply fort --no-state --to fort.json");
        QCOMPARE(callsIn("fort.json"), "keep>well?@keep/.env:1");
    }

    void anAddressWithAPrefixMeansTheOnlyStoreOfItsProduct() {
        write("fair.yaml", workload("stall", {}, variable("A", "redis://fair-redis:80")) +
                               workload("cache", "redis:7"));

        draw("--apply fair.yaml --no-state --to fair.json");
        QCOMPARE(callsIn("fair.json"), "stall>cache?");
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

    void aFoundCallHasThePortOfItsAddress() {
        writeIn("mint/all.yaml",
                workload("till") +
                    workload("vault").replace(
                        "[{port: 80}]", "[{name: web, port: 80}, {name: grpc, port: 50051}]"));
        writeIn("mint/till/main.js", "connect('vault:50051');\n");

        draw("--apply mint --no-state --with-secrets --to mint.svg");
        draw("mint.svg --no-document --to again.svg");
        for (const char* file : {"mint.svg", "again.svg"})
            QVERIFY2(read(file).contains(">:50051<") && !read(file).contains(">:80<"), file);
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

    void aCacheDoesNotStandForTheDatabase() {
        writeIn("lab/all.yaml",
                workload("web", {}, variable("CACHE_ADDR", "$(CACHE_SERVICE_HOST):80")) +
                    workload("cache", "redis:7") +
                    workload("db", "postgres:17", "ports: [{containerPort: 5432}],"));
        writeIn("lab/config/settings.py", "default = 'postgres://localhost:5432/lab'\n");

        draw("--apply lab --no-state --to lab.json");
        QCOMPARE(callsIn("lab.json"), "web>cache web>db?@config/settings.py:1");
    }

    void theFoldersOfJavaNameNoWorkload() {
        writeIn("cup/all.yaml", workload("main") + workload("keys"));
        writeIn("cup/door/src/main/resources/application.yml", "uri: lb://keys\n");

        draw("--apply cup --no-state --to cup.json");
        QCOMPARE(callsIn("cup.json"), "");
    }

    void theMembersOfAnOutsideClusterAreOneStore() {
        write("set.yaml",
              workload("ant", {},
                       variable("A", "mongodb://a.example.com:27017,b.example.com:27017")));

        draw("--apply set.yaml --no-state --to set.json");
        QCOMPARE(callsIn("set.json"), "ant>a.example.com");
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

    void objectsWithoutANamespaceJoinTheOneThatCallsThem() {
        write("half.yaml", workload("ant") + workload("bee", {}, variable("A", "http://ant"))
                                                 .replace("metadata: {name:",
                                                          "metadata: {namespace: hive, name:"));

        QVERIFY(draw("--apply half.yaml --no-state --to h.json").errors.contains("part of hive"));
        QCOMPARE(callsIn("h.json"), "bee>ant");
    }
};

MAQUETA_TEST(FoundCallsTest)
#include "found_calls_test.moc"
