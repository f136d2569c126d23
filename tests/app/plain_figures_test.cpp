// A figure says what is common once, and has no box or line that tells a reader nothing.
#include "app/repository.h"
#include "test_program.h"

class PlainFiguresTest : public maqueta::tests::RepositoryTest {
    Q_OBJECT

    static QByteArray opened(QByteArray workload) {
        return workload.replace("ports: [{port: 80}]", "type: NodePort, ports: [{port: 80}]");
    }
    static QByteArray gateway(const QByteArray& names) {
        return workload("gateway", {}, variable("TARGET_URLS", names));
    }
    QString figureOf(const QByteArray& manifests) const {
        write("app.yaml", manifests);
        draw("--apply app.yaml --no-state --to app.dot");
        return read("app.dot");
    }

    const QByteArrayList five_{"ant", "bee", "cat", "dog", "elk"};
    const QByteArray allFive_ = "http://ant,http://bee,http://cat,http://dog,http://elk";

private Q_SLOTS:
    void theUsualTypeOfServiceIsSaidOnce() {
        QByteArray all = gateway(allFive_);
        for (const QByteArray& name : five_) all += opened(workload(name));

        write("open.yaml", all);
        draw("--apply open.yaml --no-state --to open.svg");
        QCOMPARE(read("open.svg").count("NodePort"), 1);

        // With a second Service for each, most Services are no NodePorts.
        for (const QByteArray& name : five_)
            all += "---\n{apiVersion: v1, kind: Service, metadata: {name: " + name +
                   "-all}, spec: {selector: {app: " + name + "}, ports: [{port: 80}]}}\n";
        write("open.yaml", all);
        draw("--apply open.yaml --no-state --to open.svg");
        QVERIFY(!read("open.svg").contains("Most Services"));
    }

    void theUsualAutoscalerIsSaidOnce() {
        QByteArray all = gateway(allFive_);
        for (const QByteArray& name : five_)
            all += workload(name) +
                   "---\n{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, "
                   "metadata: {name: " +
                   name +
                   "}, spec: {maxReplicas: 7, scaleTargetRef: "
                   "{apiVersion: apps/v1, kind: Deployment, name: " +
                   name + "}}}\n";

        write("scaled.yaml", all);
        draw("--apply scaled.yaml --no-state --to scaled.svg");
        QCOMPARE(read("scaled.svg").count("1 to 7 pods"), 1);
        QCOMPARE(read("scaled.svg").count("no autoscaler"), 1);
    }

    void aNamespaceForEachWorkloadGivesNoFrames() {
        const auto within = [](const QByteArray& ns, const QByteArray& name) {
            return workload(name).replace("{name: " + name + '}',
                                          "{name: " + name + ", namespace: " + ns + '}');
        };
        QByteArray all;
        for (const QByteArray& name : five_) all += within(name, name);

        QVERIFY(!figureOf(all).contains("label=\"ant\""));
        QVERIFY(figureOf(all + within("ant", "fox")).contains("label=\"ant\""));
    }

    void aGatewayKeepsItsEntryWhenAProgramCallsBack() {
        QByteArray all = opened(gateway(allFive_)) +
                         opened(workload("ant", {}, variable("API_URL", "http://gateway")));
        for (const QByteArray& name : five_.mid(1)) all += opened(workload(name));

        QVERIFY(figureOf(all).contains("Visitors"));
    }

    void aJobThatTestsTheApplicationIsNoPart() {
        const auto job = [](const QByteArray& name) {
            return "---\n{apiVersion: batch/v1, kind: Job, metadata: {name: " + name +
                   "}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, "
                   "image: busybox}]}}}}\n";
        };

        const QString figure =
            figureOf(workload("ant") + workload("bee") + job("smoke-test") + job("fill-test-data"));
        QVERIFY(!figure.contains("smoke") && figure.contains("fill-test-data"));
    }

    void theLinesOfAnIstioGatewayHaveThePaths() {
        const QString figure = figureOf(workload("ant") + workload("bee") + R"(---
{apiVersion: networking.istio.io/v1, kind: Gateway, metadata: {name: door}, spec: {}}
---
{apiVersion: networking.istio.io/v1, kind: VirtualService, metadata: {name: rules},
 spec: {gateways: [door], http: [
  {match: [{uri: {prefix: /hill}}], route: [{destination: {host: ant}}]},
  {match: [{uri: {exact: /hive}}], route: [{destination: {host: bee.default.svc}}]}]}})");

        QVERIFY2(figure.contains("/hill") && figure.contains("/hive"), qPrintable(figure));
        QVERIFY(!figure.contains("rules"));
    }

    void aMissingStoreHasTheShapeOfOne() {
        QVERIFY(figureOf(workload("ant", {}, variable("A_URL", "redis://nest:6379")))
                    .contains("cylinder"));
        QVERIFY(!figureOf(workload("ant", {}, variable("A_URL", "http://nest:80")))
                     .contains("cylinder"));
    }

    void aPageCallsTheOtherListenerOnItsPort() {
        const QByteArray port = "ports: [{containerPort: 8080}],";
        writeIn("cup/k8s/all.yaml", workload("frontend", {}, port) + workload("scores", {}, port));
        writeIn("cup/frontend/main.js", "open('ws://localhost:8080/ws')\n");

        draw("--apply cup --no-state --to cup.json");
        QCOMPARE(callsIn("cup.json"), "frontend>scores?@frontend/main.js:1");
    }

    void aTopicRunsNoPods() {
        const QString figure = figureOf(
            workload("ant") + "---\n{apiVersion: kafka.strimzi.io/v1, "
                              "kind: KafkaTopic, metadata: {name: orders}, spec: {replicas: 1}}");

        QVERIFY(figure.contains("ant") && !figure.contains("orders"));
    }

    void aHashIsNoUsualTag() {
        for (const QByteArray tag : {"a331890", "v3.1", "20270110"}) {
            write("tags.yaml", workload("ant", "ant:" + tag) + workload("bee", "bee:" + tag));

            draw("--apply tags.yaml --no-state --to tags.svg");
            QCOMPARE(read("tags.svg").contains("tag is " + tag), tag != "a331890");
        }
    }

    void aPageCallsTheWorkloadBehindANodePort() {
        writeIn("cv/k8s/all.yaml",
                workload("frontend") +
                    opened(workload("texts")).replace("port: 80", "port: 80, nodePort: 30111"));
        writeIn("cv/frontend/config.ts", "base: 'http://192.168.49.2:30111/',\n");

        draw("--apply cv --no-state --to cv.json");
        QCOMPARE(callsIn("cv.json"), "frontend>texts?@frontend/config.ts:1");
    }

    void composeAndManifestsTellWhoseAFolderIs() {
        writeIn("mill/k8s/all.yaml", workload("wheel") + workload("gateway") + workload("grain"));
        writeIn("mill/compose.yaml", "services:\n  wheel:\n    build:\n      context: .\n"
                                     "      dockerfile: ./apps/first/Dockerfile\n");
        writeIn("mill/apps/second/k8s/own.yaml",
                "apiVersion: v1\nkind: Pod\nmetadata:\n  name: sacks\nspec:\n"
                "  containers: [{name: c, image: example/sacks}]\n");
        for (const QString folder :
             {"apps/first", "apps/second", "apps/third", "src/Mill.ApiGateway"})
            writeIn("mill/" + folder + "/main.py", "get('http://grain:80')\n");

        draw("--apply mill --no-state --to mill.json");
        QCOMPARE(callsIn("mill.json"), "gateway>grain?@src/Mill.ApiGateway/main.py:1 "
                                       "wheel>grain?@apps/first/main.py:1 "
                                       "sacks>grain?@apps/second/main.py:1");
    }

    void aFolderWithTheManifestsOfTwoProgramsIsOfNeither() {
        const auto pod = [](const QByteArray& name) {
            return "---\napiVersion: v1\nkind: Pod\nmetadata:\n  name: " + name +
                   "\nspec:\n  containers: [{name: c, image: example/" + name + "}]\n";
        };
        writeIn("pond/k8s/all.yaml", workload("water"));
        writeIn("pond/both/k8s/own.yaml", pod("ducks") + pod("frogs"));
        writeIn("pond/both/main.py", "get('http://water:80')\n");

        QCOMPARE(draw("--apply pond --no-state --to pond.json").status, 0);
        QCOMPARE(callsIn("pond.json"), "");
    }

    void aProgramBehindOneGatewayMayCallAnother() {
        writeIn("mart/k8s/all.yaml",
                workload("api-gateway") + workload("orders") + workload("payment-gateway"));
        writeIn("mart/api-gateway/routes.js", "to('http://orders:80')\n");
        writeIn("mart/orders/pay.js", "post('http://payment-gateway:80')\n");

        draw("--apply mart --no-state --to mart.json");
        QCOMPARE(callsIn("mart.json"), "api-gateway>orders?@api-gateway/routes.js:1 "
                                       "orders>payment-gateway?@orders/pay.js:1");
    }

    void aVariableInTheCodeNamesItsService() {
        writeIn("ward/k8s/all.yaml", workload("visits") + workload("doctor-service"));
        writeIn("ward/visits/main.js", "get(process.env.DOCTOR_SERVICE_URL)\n");

        draw("--apply ward --no-state --to ward.json");
        QCOMPARE(callsIn("ward.json"), "visits>doctor-service?@visits/main.js:1");
    }

    void linksTestsAndListsGiveNoCalls() {
        writeIn("trip/k8s/all.yaml", workload("gateway") + workload("login") +
                                         workload("prometheus", "prom/prometheus"));
        writeIn("trip/gateway/routes.js", "to('http://login:80')\n");
        writeIn("trip/login/mail.js", "link = 'http://gateway:80/confirm'\n");
        writeIn("trip/login/app.properties", "endpoints.web.exposure.include[1]=prometheus\n");
        writeIn("trip/load_tests/login/run.js", "get('http://prometheus:80')\n");

        draw("--apply trip --no-state --to trip.json");
        QCOMPARE(callsIn("trip.json"), "gateway>login?@gateway/routes.js:1");
    }

    void kedaGivesARangeOfPods() {
        write("queue.yaml", workload("web") + workload("mill") +
                                "---\n{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: "
                                "{name: m}, spec: {scaleTargetRef: {name: mill}, "
                                "maxReplicaCount: 16}}");

        draw("--apply queue.yaml --no-state --to queue.svg");
        QCOMPARE(read("queue.svg").count(">0 to 16 pods<"), 1);
    }

    void pagesCallWhatTheirVariableReachesAtLocalhost() {
        writeIn("desk/all.yaml",
                workload("admin", {}, variable("VITE_API_URL", "http://localhost:8081/v1")) +
                    workload("orders", {}, "ports: [{containerPort: 8081}],"));

        draw("--apply desk --no-state --to desk.json");
        QCOMPARE(callsIn("desk.json"), "admin>orders?");
    }

    void aCopyForDebuggingIsOnlyCounted() {
        write("twice.yaml", workload("web") + workload("api") + workload("api-debug"));

        draw("--apply twice.yaml --no-state --to twice.svg");
        QVERIFY(read("twice.svg").contains(">api<") && !read("twice.svg").contains(">api-debug<"));
    }

    void aProgramOnThePortOfAQueueIsNone() {
        write("cab.yaml", workload("driver", {}, variable("DB_HOST", "postgres"))
                                  .replace("port: 80", "port: 9092") +
                              workload("postgres", "postgres:18"));

        draw("--apply cab.yaml --no-state --to cab.svg");
        QVERIFY(read("cab.svg").contains(">store<") && !read("cab.svg").contains(">queue<"));
    }
};

MAQUETA_TEST(PlainFiguresTest)
#include "plain_figures_test.moc"
