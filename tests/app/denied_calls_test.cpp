// The first figure of a repository leaves out the calls that its sources speak against.
#include "app/repository.h"
#include "test_program.h"

class DeniedCallsTest : public maqueta::tests::RepositoryTest {
    Q_OBJECT

    const QByteArray takesAll_ = "envFrom: [{configMapRef: {name: all}}],";
    const QByteArray knowsStock_ = variable("STOCK_URL", "http://stock");

    void writeMarket(const QByteArray& ofMail) const {
        writeIn("market/k8s/all.yaml", workload("till", {}, knowsStock_) +
                                           workload("mail", {}, knowsStock_) + workload("stock"));
        writeIn("market/till/main.py", "get(os.environ['STOCK_URL'])\n");
        writeIn("market/mail/Main.java", ofMail);
    }

private Q_SLOTS:
    void aCopiedVariableThatOnlyOthersReadGivesNoCallAlsoWhenSaved() {
        writeMarket("class Main {}\n");

        draw("--apply market --no-state --with-secrets --to market.svg");
        draw("market.svg --to market.json");
        QCOMPARE(callsIn("market.json"), "till>stock");

        draw("--apply market --no-state --no-search --to market.json");
        QCOMPARE(callsIn("market.json"), "mail>stock till>stock");
    }

    void aFrameworkMayReadTheVariableForAProgramThatKnowsItsTarget() {
        for (const char* code :
             {"@Value(\"${stock.url}\") String address;", "class StockClient { String url; }",
              "@ConfigurationProperties(prefix = \"stock\")\nrecord Settings(String url) {}"}) {
            writeMarket(code);

            draw("--apply market --no-state --to market.json");
            QCOMPARE(callsIn("market.json"), "mail>stock till>stock");
        }
    }

    void aFrameworkMayReadAVariableThatIsNamedAfterIt() {
        const QByteArray knowsBus = variable("CELERY_BROKER_URL", "amqp://bus:80");
        writeIn("mill/k8s/all.yaml", workload("grind", {}, knowsBus) +
                                         workload("sacks", {}, knowsBus) +
                                         workload("bus", "rabbitmq"));
        writeIn("mill/grind/main.py", "get('CELERY_BROKER_URL')\n");
        writeIn("mill/sacks/main.py", "tasks = Celery()\n");

        draw("--apply mill --no-state --to mill.json");
        QCOMPARE(callsIn("mill.json"), "grind>bus sacks>bus");
    }

    void commonCodeMayReadTheVariableForAll() {
        for (const QString file : {"lib/clients.py", "lib/stock.py"}) {
            writeMarket("class Main {}\n");
            writeIn("market/" + file, "get(os.environ['STOCK_URL'])\n");

            draw("--apply market --no-state --to market.json");
            QCOMPARE(callsIn("market.json"), "mail>stock till>stock");
            QVERIFY(QFile::remove(folder_.filePath("market/" + file)));
        }
    }

    void theAddressOfAQueueNeedsCodeThatKnowsTheProduct() {
        const QByteArray knowsBus = variable("SPRING_KAFKA_SERVERS", "bus:80");
        writeIn("deli/k8s/all.yaml", workload("menus", {}, knowsBus) +
                                         workload("orders", {}, knowsBus) +
                                         workload("bus", "kafka"));
        writeIn("deli/menus/Main.java", "class Main {}\n");
        writeIn("deli/orders/Main.java", "@KafkaListener void take() {}\n");

        draw("--apply deli --no-state --to deli.json");
        QCOMPARE(callsIn("deli.json"), "orders>bus");
    }

    void theSameHoldsForStoresThatNoServiceStandsFor() {
        writeIn("quiz/k8s/all.yaml",
                workload("marks", {}, takesAll_) + workload("login", {}, takesAll_) +
                    settings("REDIS_HOST: a.example.com, BUS_URL: 'amqp://bus'") +
                    "---\n{apiVersion: rabbitmq.com/v1beta1, kind: RabbitmqCluster, "
                    "metadata: {name: bus}, spec: {replicas: 1}}");
        writeIn("quiz/marks/main.py", "connect(BUS_URL, REDIS_HOST)\n");
        writeIn("quiz/login/main.py", "serve()\n");

        draw("--apply quiz --no-state --to quiz.json");
        QCOMPARE(callsIn("quiz.json"), "marks>a.example.com? marks>bus?");
    }

    void composeKnowsBetterThanAFolderThatOnlyResemblesAName() {
        writeIn("trip/k8s/all.yaml",
                workload("booking") + workload("seats") + workload("memo", "redis:8"));
        writeIn("trip/compose.yaml", "services:\n  seats:\n    build: BookingService\n");
        writeIn("trip/BookingService/requirements.txt", "redis\n");

        draw("--apply trip --no-state --to trip.json");
        QCOMPARE(callsIn("trip.json"), "seats>memo?@BookingService/requirements.txt:1");
    }

    void aScriptThatHandsVariablesOnCallsNothing() {
        writeIn("press/k8s/all.yaml", workload("ink", {}, takesAll_) +
                                          workload("fold", {}, takesAll_) + workload("paper") +
                                          settings("PAPER_URL: 'http://paper', SIZE: a4"));
        writeIn("press/ink/main.php", "get(env('PAPER_URL'));\n");
        writeIn("press/fold/start.sh", "for name in PAPER_URL SIZE; do pass $name; done\n");

        draw("--apply press --no-state --to press.json");
        QCOMPARE(callsIn("press.json"), "ink>paper?");
    }

    void aProgramWithoutTheClientOfAQueueOnlyWaitsForIt() {
        writeIn("post/k8s/all.yaml",
                workload("sort") + workload("stamp") + workload("bus", "rabbitmq:4"));
        writeIn("post/sort/package.json", "{\"dependencies\": {\n\"amqplib\": \"1\"}}\n");
        writeIn("post/stamp/package.json", "{\"dependencies\": {\n\"express\": \"5\"}}\n");
        writeIn("post/compose.yaml",
                "services:\n  stamp:\n    build: stamp\n    depends_on:\n      - bus\n");

        draw("--apply post --no-state --to post.json");
        QCOMPARE(callsIn("post.json"), "sort>bus?@sort/package.json:2");
    }

    void aSecretThatIsThereTellsWhichStoresItHas() {
        writeIn("loft/k8s/all.yaml",
                workload("beds", {}, "envFrom: [{secretRef: {name: keys}}],") +
                    "---\n{apiVersion: v1, kind: Secret, metadata: {name: keys}, "
                    "stringData: {TOKEN: t}}");
        writeIn("loft/beds/cache.php", "env('MEMCACHED_HOST');\n");

        draw("--apply loft --no-state --to loft.json");
        QCOMPARE(callsIn("loft.json"), "");
    }

    void theDefaultOfAGivenVariableIsNoCall() {
        writeIn("gate/k8s/all.yaml",
                workload("hooks", {}, variable("PUBLIC_URL", "https://example.org")) +
                    workload("keys", {}, "ports: [{containerPort: 3000}],"));
        writeIn("gate/hooks/link.ts", "process.env.PUBLIC_URL ??\n'http://localhost:3000'\n");

        draw("--apply gate --no-state --to gate.json");
        QCOMPARE(callsIn("gate.json"), "");
    }
};

MAQUETA_TEST(DeniedCallsTest)
#include "denied_calls_test.moc"
