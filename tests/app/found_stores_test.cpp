// The first figure of a repository leads each program to its own stores.
#include "app/repository.h"
#include "test_program.h"

class FoundStoresTest : public maqueta::tests::RepositoryTest {
    Q_OBJECT

    const QByteArray takesAll_ = "envFrom: [{configMapRef: {name: all}}],";

private Q_SLOTS:
    void aStoreThatIsNamedAfterAProgramIsItsOwn() {
        writeIn("blog/k8s/all.yaml",
                workload("posts", {}, takesAll_) + workload("users", {}, takesAll_) +
                    workload("posts-db", "mysql:9") + workload("users-db", "mysql:9") +
                    settings("POSTS_HOST: posts-db, USERS_HOST: users-db"));
        writeIn("blog/internal/config.go", "get(\"POSTS_HOST\")\nget(\"USERS_HOST\")\n");

        draw("--apply blog --no-state --to blog.json");
        QCOMPARE(callsIn("blog.json"), "posts>posts-db? users>users-db?");
    }

    void aJobThatIsNamedAfterAStoreCallsNoOther() {
        write("bins.yaml",
              workload("web", {}, takesAll_) + workload("minio", "minio/minio") +
                  workload("redis", "redis:7") + settings("A_HOST: minio, B_HOST: redis") +
                  "---\n{apiVersion: batch/v1, kind: Job, metadata: {name: minio-init}, spec: "
                  "{template: {spec: {restartPolicy: Never, containers: [{" +
                  takesAll_ + " name: c, image: minio/mc}]}}}}");

        draw("--apply bins.yaml --no-state --to bins.json");
        QCOMPARE(callsIn("bins.json"), "web>minio web>redis minio-init>minio?");
    }

    void sharedSettingsGiveNoCallAgainstARole() {
        write("bikes.yaml", workload("rides", {}, takesAll_) + workload("eureka", {}, takesAll_) +
                                workload("kafka", "kafka") + workload("zookeeper", "zookeeper") +
                                workload("prometheus", "prom/prometheus") +
                                settings("A_HOST: kafka, B_HOST: zookeeper, C_HOST: prometheus"));

        draw("--apply bikes.yaml --no-state --to bikes.json");
        QCOMPARE(callsIn("bikes.json"), "rides>kafka?");
    }

    void aMissingServiceIsNoSecondStoreOutside() {
        const QByteArray secret = "envFrom: [{secretRef: {name: keys}}],";
        writeIn("talk/k8s/all.yaml",
                workload("rooms", {}, variable("CACHE", "redis://redis-master:6379")) +
                    workload("files", {}, secret));
        writeIn("talk/files/main.py", "cache = os.environ['REDIS_URL']\n");

        draw("--apply talk --no-state --to talk.json");
        QVERIFY(!read("talk.json").contains("REDIS_URL"));
    }

    void theClientOfAQueueNeedsSettingsThatAreMissing() {
        writeIn("roads/k8s/all.yaml",
                workload("ingest", {}, "envFrom: [{secretRef: {name: keys}}],") + workload("maps"));
        writeIn("roads/ingest/requirements.txt", "aiokafka\n");
        writeIn("roads/maps/requirements.txt", "aiokafka\n");

        draw("--apply roads --no-state --to roads.json");
        QCOMPARE(callsIn("roads.json"), "ingest>kafka?@ingest/requirements.txt:1");
    }

    void aHostThatIsLeftBlankIsAStoreOutside() {
        const QByteArray all = "envFrom: [{configMapRef: {name: all}}],";
        writeIn("fleet/k8s/all.yaml", workload("orders", {}, all) + workload("maps", {}, all) +
                                          settings("ORDER_DB_HOST: CHANGE_ME"));
        writeIn("fleet/orders/db.ts", "connect(process.env.ORDER_DB_HOST)\n");

        draw("--apply fleet --no-state --to fleet.json");
        QCOMPARE(callsIn("fleet.json"), "orders>ORDER_DB_HOST?@orders/db.ts:1");
    }

    void composeAddsNoStoreThatTheManifestsGiveOnlyToOthers() {
        writeIn("ward/k8s/all.yaml",
                workload("beds", {}, variable("DB_URL", "mongodb://files:80")) + workload("pager") +
                    workload("files", "mongo:8"));
        writeIn("ward/compose.yaml",
                "services:\n  pager:\n    build: pager\n    depends_on:\n      - files\n");

        draw("--apply ward --no-state --to ward.json");
        QCOMPARE(callsIn("ward.json"), "beds>files");
    }

    void aStoreWithoutManifestsHasTheNameOfItsProduct() {
        writeIn("docs/k8s/all.yaml", workload("query"));
        writeIn("docs/query/main.py",
                "broker = 'amqp://a:b@private.tools.svc.cluster.local:5672'\n");

        draw("--apply docs --no-state --to docs.json");
        QCOMPARE(callsIn("docs.json"), "query>rabbitmq?@query/main.py:1");
        QVERIFY(!read("docs.json").contains("private"));
    }

    void aMissingStoreIsNotTakenForThatOfAnotherProgram() {
        const QByteArray address = "mongodb://ledger:27017";
        writeIn("bills/k8s/all.yaml",
                workload("sums", {}, variable("DB_URI", address)) +
                    workload("people", "mongo:8", "ports: [{containerPort: 27017}],") +
                    workload("mail", "mongo:8"));
        writeIn("bills/sums/.env", "DB_URI=" + address);

        draw("--apply bills --no-state --to bills.json");
        QCOMPARE(callsIn("bills.json"), "");
    }

    void theClientOfEachProductLeadsToIt() {
        for (const QByteArray product :
             {"cassandra", "clickhouse", "couchdb", "eventstore", "influxdb", "memcached", "minio",
              "neo4j", "qdrant", "weaviate"}) {
            writeIn("lab/k8s/all.yaml", workload("web") + workload("data", product));
            writeIn("lab/web/requirements.txt", product + "-client==1.0\n");

            draw("--apply lab --no-state --to lab.json");
            QCOMPARE(callsIn("lab.json"), "web>data?@web/requirements.txt:1");
        }
    }

    void composeHasItsOwnNamesForTheStores() {
        writeIn("dam/k8s/all.yaml", workload("gates") + workload("pumps") +
                                        workload("levels", "postgres:18") +
                                        workload("quick", "redis:8"));
        writeIn("dam/compose.yaml", "services:\n  gates:\n    build: .\n    depends_on:\n"
                                    "      - main\n  main:\n    image: postgres\n"
                                    "  memo:\n    image: redis\n");
        writeIn("dam/env/sample-pumps.env", "CACHE_HOST=memo\n");

        draw("--apply dam --no-state --to dam.json");
        QCOMPARE(callsIn("dam.json"),
                 "gates>levels?@compose.yaml:5 pumps>quick?@env/sample-pumps.env:1");
    }

    void aProgramHasTheDatabaseOfAProjectThatItLists() {
        writeIn("clinic/k8s/all.yaml", workload("clinic-api") + workload("clinic-consults") +
                                           workload("cards", "postgres:18"));
        writeIn("clinic/Clinic/Clinic.Data/Clinic.Data.csproj", "<Package Include=\"Npgsql\"/>\n");
        writeIn("clinic/Clinic/Clinic.Consults/Clinic.Consults.csproj",
                "<Project Include=\"..\\Clinic.Data\\Clinic.Data.csproj\"/>\n");

        draw("--apply clinic --no-state --to clinic.json");
        QVERIFY(callsIn("clinic.json").contains("clinic-consults>cards?@Clinic/Clinic.Data/"));
    }

    void workloadsOfOneImageShareAStoreOutside() {
        writeIn("orbit/k8s/all.yaml",
                workload("api", "example/orbit") + workload("relay", "example/orbit"));
        writeIn("orbit/api/requirements.txt", "asyncpg\n");

        draw("--apply orbit --no-state --to orbit.json");
        QCOMPARE(callsIn("orbit.json"), "api>postgres?@api/requirements.txt:1 "
                                        "relay>postgres?@api/requirements.txt:1");
    }

    void aClientLeadsToTheStoreOfAnOperator() {
        writeIn("hive/k8s/all.yaml",
                workload("bees") + "---\n{apiVersion: rabbitmq.com/v1beta1, kind: RabbitmqCluster, "
                                   "metadata: {name: comb}, spec: {replicas: 3}}");
        writeIn("hive/bees/requirements.txt", "pika\n");

        draw("--apply hive --no-state --to hive.json");
        QCOMPARE(callsIn("hive.json"), "bees>comb?@bees/requirements.txt:1");
    }

    void aClientLeadsToTheStoreThatOthersMiss() {
        writeIn("film/k8s/all.yaml",
                workload("cuts", {}, variable("BROKER", "kafka-main:9092")) +
                    workload("subs", {}, "envFrom: [{secretRef: {name: keys}}],"));
        writeIn("film/subs/requirements.txt", "aiokafka\n");

        draw("--apply film --no-state --to film.mmd");
        QCOMPARE(read("film.mmd").count("kafka"), 1);
        QCOMPARE(read("film.mmd").count(":9092"), 2);
    }

    void aStoreOutsideIsKnownByItsKey_data() {
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QString>("box");
        const auto row = [](const char* key, const char* value, const char* box) {
            QTest::newRow(key) << QByteArray(key) << QByteArray(value) << QString(box);
        };

        row("ASPNETCORE_ConnectionStrings__Main",
            "Server=tcp:a.example.net,1433;User=b.c;Password=d.e", "a.example.net");
        row("S3_ENDPOINT", "https://1f.files.example.com", "1f.files.example.com");
        row("BILLS_SQL_ADDR", "$SERVER", "BILLS_SQL_ADDR");
        row("KAFKA_BROKER", "host.docker.internal:9094", "KAFKA_BROKER");
    }
    void aStoreOutsideIsKnownByItsKey() {
        QFETCH(QByteArray, key);
        QFETCH(QByteArray, value);
        QFETCH(QString, box);
        write("one.yaml", workload("web", {}, variable(key, value)));

        draw("--apply one.yaml --no-state --to one.json");
        QCOMPARE(callsIn("one.json").remove('?'), "web>" + box);
    }

    void pagesGetNoStoreFromCopiedSettings() {
        writeIn("class/k8s/all.yaml", workload("frontend") + workload("marks"));
        for (const QString program : {"frontend", "marks"})
            writeIn("class/" + program + "/.env", "DATA=mongodb://a.mongodb.net/x\n");

        draw("--apply class --no-state --to class.json");
        QVERIFY(callsIn("class.json").startsWith("marks>"));
    }
};

MAQUETA_TEST(FoundStoresTest)
#include "found_stores_test.moc"
