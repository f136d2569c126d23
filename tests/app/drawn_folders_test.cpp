// Of all that a repository holds, the figure has the application, whole and once.
#include "app/repository.h"
#include "test_program.h"

#include <QStandardPaths>

class DrawnFoldersTest : public maqueta::tests::RepositoryTest {
    Q_OBJECT

    static QByteArray workloads(const QByteArray& names) {
        QByteArray all;
        for (const QByteArray& name : names.split(' ')) all += workload(name);
        return all;
    }
    static QByteArray within(const QByteArray& ns, const QByteArray& name) {
        return workload(name).replace("{name: " + name + '}',
                                      "{name: " + name + ", namespace: " + ns + '}');
    }
    static QByteArray ingress(const QByteArray& ns, const QByteArray& service) {
        return "---\n{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: to-" +
               service + ", namespace: '" + ns +
               "'}, spec: {defaultBackend: {service: {name: " + service +
               ", port: {number: 80}}}}}\n";
    }
    void writeChart(const QString& folder, const QByteArray& templates,
                    const QByteArray& more = {}) const {
        writeIn(folder + "/Chart.yaml", "{apiVersion: v2, name: own, version: 1.0.0" + more + '}');
        writeIn(folder + "/templates/all.yaml", templates);
    }

private Q_SLOTS:
    void theSamplesOfAToolDoNotTakeTheApplicationsPlace() {
        writeIn("inn/k8s/all.yaml", workloads("desk rooms bar keys"));
        writeIn("inn/mesh/samples/all.yaml", workloads("sa sb sc sd se sf sg sh si sj"));

        draw("--apply inn --no-state --to inn.json");
        QVERIFY(read("inn.json").contains("/desk") && !read("inn.json").contains("/sa\""));
    }

    void aFolderOfStoresAndToolsBelongsToTheApplication() {
        QByteArray shared = workloads("login vault");
        for (const QByteArray image : {"kafka", "minio", "mongo", "postgres", "redis"})
            shared += workload(image, image);
        writeIn("saga/programs/all.yaml", workloads("pa pb pc pd pe pf pg"));
        writeIn("saga/shared/all.yaml", shared);

        draw("--apply saga --no-state --to saga.json");
        QVERIFY(read("saga.json").contains("/pa\"") && read("saga.json").contains("/minio"));
    }

    void aKustomizationThatCannotBeBuiltGivesOnlyTheFilesThatItLists() {
        if (QStandardPaths::findExecutable("kubectl").isEmpty()) QSKIP("there is no kubectl");
        writeIn("barn/k8s/used.yaml", workload("ant"));
        writeIn("barn/k8s/spare.yaml", workload("bee"));
        writeIn("barn/k8s/kustomization.yaml", "resources: [used.yaml, generated.yaml]");

        draw("--apply barn --no-state --to barn.json");
        QVERIFY(read("barn.json").contains("/ant") && !read("barn.json").contains("/bee"));
    }

    void aChartThatNeedsTheValuesOfAnEnvironmentGetsThem() {
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("there is no helm");
        writeChart("tour", workload("web", "'{{ .Values.web.image }}'"));
        writeIn("tour/values-dev.yaml", "web: {image: example/draft}");
        writeIn("tour/values-prod.yaml", "web: {image: example/final}");

        QVERIFY(run("--apply tour --at 1m --to tour.yaml").errors.contains("values-prod.yaml"));
        QVERIFY(read("tour.yaml").contains("example/final"));
    }

    void aChartIsRenderedForEachProgramThatHasValues() {
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("there is no helm");
        writeChart("dock/chart", workload("'{{ .Release.Name }}'", "'{{ .Values.image }}'"));
        writeIn("dock/chart/values.yaml", "{image: example/any, port: 80}");
        writeIn("dock/chart/values-cranes.yaml", "image: example/cranes:1");
        writeIn("dock/ships/values-dev.yaml", "{image: 'example/ships:1', port: 80}");
        writeIn("dock/ships/values-prod.yaml", "image: example/ships:2");
        writeIn("dock/ci/build.yaml", "{image: example/builder, script: make, stage: one}");

        QVERIFY(draw("--apply dock --no-state --to dock.json").errors.contains(": cranes, ships"));
        QCOMPARE(read("dock.json").count("{\"id\":\"Deployment/"), 2);

        const QString values = folder_.filePath("dock/ships/values-dev.yaml");
        QVERIFY(
            !draw("--apply dock --values " + values + " --to one.json").errors.contains("cranes"));
    }

    void theEnvironmentsOfAChartAreNoPrograms() {
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("there is no helm");
        writeChart("pier/chart", workload("web", "'{{ .Values.image }}'"));
        writeIn("pier/chart/values.yaml", "image: example/web");
        writeIn("pier/chart/values-dev.yaml", "image: example/web-draft");
        writeIn("pier/chart/values-prod.yaml", "image: example/web-final");

        run("--apply pier --at 1m --to pier.yaml");
        QVERIFY(read("pier.yaml").contains("'example/web'"));
    }

    void aKustomizationThatInstallsFluxLeadsToItsSubfolders() {
        if (QStandardPaths::findExecutable("kubectl").isEmpty()) QSKIP("there is no kubectl");
        writeIn("cabs/k8s/kustomization.yaml", "resources: [flux.yaml]");
        writeIn("cabs/k8s/flux.yaml", within("flux-system", "source"));
        writeIn("cabs/k8s/apps/rides/kustomization.yaml", "resources: [all.yaml]");
        writeIn("cabs/k8s/apps/rides/all.yaml", workload("rides"));

        draw("--apply cabs --no-state --to cabs.json");
        QVERIFY(read("cabs.json").contains("/rides") && !read("cabs.json").contains("/source"));
    }

    void theOverlaysOfAStaleKustomizationAreBuilt() {
        if (QStandardPaths::findExecutable("kubectl").isEmpty()) QSKIP("there is no kubectl");
        writeIn("cars/k8s/kustomization.yaml", "resources: [gone.yaml]");
        writeIn("cars/k8s/overlays/prod/kustomization.yaml", "resources: [all.yaml]");
        writeIn("cars/k8s/overlays/prod/all.yaml", workload("repairs"));

        draw("--apply cars --no-state --to cars.json");
        QVERIFY(read("cars.json").contains("/repairs"));
    }

    void aVariantTakesItsFoldersOfStoresAlong() {
        const auto store = [](const QByteArray& ns) {
            return within(ns, "db").replace("example/db:1", "postgres:18");
        };
        writeIn("gym/whole/all.yaml", within("one", "desk") + within("one", "cups") + store("one"));
        writeIn("gym/programs/all.yaml", within("two", "desk") + within("two", "cups"));
        writeIn("gym/stores/all.yaml", store("two"));

        draw("--apply gym --no-state --to gym.json");
        QVERIFY(read("gym.json").contains("/one/db") && !read("gym.json").contains("/two/"));
    }

    void anAddOnInTheApplicationsFileIsLeftOut() {
        writeIn("film/all.yaml", workload("reviews") + within("kube-system", "metrics"));

        QVERIFY(draw("--apply film --no-state --to film.json").errors.contains("kube-system"));
        QVERIFY(read("film.json").contains("/reviews") && !read("film.json").contains("/metrics"));
    }

    void anAddOnWithoutNamespaceIsKnownByItsName() {
        writeIn("wind/app.yaml", workload("gusts"));
        writeIn("wind/components.yaml", workload("metrics-server"));

        draw("--apply wind --no-state --to wind.json");
        QVERIFY(read("wind.json").contains("/gusts") && !read("wind.json").contains("/metrics"));

        draw("--apply wind --variant metrics-server --no-state --to wind.json");
        QVERIFY(!read("wind.json").contains("/gusts") && read("wind.json").contains("/metrics"));
    }

    void aServiceWithoutNamespaceJoinsItsPods() {
        write("talks.yaml",
              within("talks", "hall") +
                  "---\n{apiVersion: v1, kind: Service, "
                  "metadata: {name: door}, spec: {selector: {app: hall}, ports: [{port: 80}]}}");

        draw("--apply talks.yaml --no-state --to talks.json");
        QVERIFY(read("talks.json").contains("Service/talks/door"));
    }

    void anAddressLeadsToTheChartThatIsNotFetched() {
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("there is no helm");
        writeChart("maps", workload("web", {}, variable("CACHE_HOST", "maps-redis-master")),
                   ", dependencies: [{name: redis, version: 1.0.0}]");

        draw("--apply maps --no-state --to maps.json");
        QCOMPARE(callsIn("maps.json"), "web>release-name-redis?");
    }

    void aMissingProgramIsNotTakenForOneWithItsEnding() {
        write("rent.yaml",
              workload("release-name-api") +
                  workload("release-name-web", {}, variable("PAY_URL", "http://payment-api")));

        draw("--apply rent.yaml --no-state --to rent.json");
        QVERIFY(callsIn("rent.json").isEmpty() && read("rent.json").contains("payment-api"));
    }

    void aChartJoinsTheNamespaceOfTheRest() {
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("there is no helm");
        writeChart("mill/door", ingress("{{ .Release.Namespace }}", "web"));
        writeIn("mill/k8s/all.yaml",
                workload("web").replace("{name: web}", "{name: web, namespace: mill}"));

        draw("--apply mill --no-state --to mill.json");
        QVERIFY(read("mill.json").contains("Ingress/mill/to-web"));
    }

    void aMissingChartHasTheNameThatItsValuesGiveIt() {
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("there is no helm");
        writeChart("reel", workload("web"),
                   ", dependencies: [{name: redis, version: 1.0.0, alias: redis_jobs}, "
                   "{name: mysql, version: 1.0.0}]");
        writeIn("reel/values.yaml", "mysql: {fullnameOverride: films}");

        draw("--apply reel --no-state --to reel.json");
        QVERIFY(read("reel.json").contains("default/release-name-redis-jobs"));
        QVERIFY(read("reel.json").contains("default/films"));
    }

    void aRolloutAndTheDoorOfAnAbsentToolGetNoBox() {
        write("hire.yaml", workload("web") + ingress("default", "web") + ingress("cd", "deployer") +
                               R"(---
{apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: {name: canary},
 spec: {replicas: 4, selector: {matchLabels: {app: web}}}}
)");

        draw("--apply hire.yaml --no-state --to hire.mmd");
        QVERIFY(read("hire.mmd").contains("web"));
        QVERIFY(!read("hire.mmd").contains("canary") && !read("hire.mmd").contains("deployer"));
    }

    void besideAGatewayOnlyPagesKeepTheirNodePorts() {
        write("ports.yaml", workloads("gateway frontend ant bee cow")
                                .replace("[{port: 80}]", "[{port: 80}], type: NodePort"));

        draw("--apply ports.yaml --no-state --to ports.mmd");
        QCOMPARE(read("ports.mmd").count("-->"), 4); // Two entries, each with its two lines.
    }

    void whatAnEntryAloneConnectsNeedsNoBands() {
        write("fan.yaml", workloads("ant bee cow") + ingress("default", "ant") +
                              ingress("default", "bee") + ingress("default", "cow"));

        draw("--apply fan.yaml --no-state --to fan.svg");
        QVERIFY(read("fan.svg").contains(">cow<") && !read("fan.svg").contains(">Entry<"));
    }

    void anImageThatAPipelineFillsInIsItsWorkloadsOwn() {
        write("poll.yaml", workload("api", "__dockerImage__") + workload("web", "'web${TAG:-}'"));

        QCOMPARE(run("--apply poll.yaml --at 1m --to filled.yaml").status, 0);
        QVERIFY(read("filled.yaml").contains("image: api\n"));
        QVERIFY(!read("filled.yaml").contains(":-}"));
    }

    void aPathOfEveryHostIsSaidWithoutThem() {
        const QByteArray paths = "http: {paths: [{path: /api, pathType: Prefix, backend: "
                                 "{service: {name: web, port: {number: 80}}}}]}";
        write("news.yaml", workload("web") +
                               "---\n{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: "
                               "{name: in}, spec: {rules: [{host: news.test, " +
                               paths + "}, {host: www.news.test, " + paths + "}]}}\n");

        draw("--apply news.yaml --no-state --to news.svg");
        QVERIFY(read("news.svg").contains(">/api<") && !read("news.svg").contains("host www"));
    }

    void aMistakeThatManyShareIsSaidOnce() {
        QByteArray all = workload("db");
        for (const QByteArray name : {"ant", "bee", "cow", "doe"})
            all += workload(name, {}, variable("DB_URL", "http://db:81"));
        write("wrong.yaml", all);

        draw("--apply wrong.yaml --no-state --to wrong.svg");
        QCOMPARE(read("wrong.svg").count("asks for port 81"), 1);
        QVERIFY(read("wrong.svg").contains("3 more problems"));
    }

    void aChartGetsTheReleaseThatAddressesAskFor() {
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("there is no helm");
        writeChart("toll/booth", workload("'{{ .Release.Name }}-booth'", "example/booth"));
        writeIn("toll/k8s/all.yaml", workload("road", {}, variable("URL", "http://north-booth")));

        draw("--apply toll --no-state --to toll.json");
        QCOMPARE(callsIn("toll.json"), "road>north-booth");
    }

    void sourcesMayNameTheReleaseOfAChart() {
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("there is no helm");
        writeChart("park/helm", workload("release-name-pages") + workload("release-name-places"));
        writeIn("park/pages/nginx.conf", "proxy_pass http://city-places:80;\n");

        draw("--apply park --no-state --to park.json");
        QCOMPARE(callsIn("park.json"),
                 "release-name-pages>release-name-places?@pages/nginx.conf:1");
    }

    void aChartsOwnChecksDoNotStopItsFigure() {
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("there is no helm");
        writeChart("strict", "{{- fail (printf \"no %s\" \"operator\") }}\n"
                             "{{ \"no key\" | fail }}\n" +
                                 workload("web"));

        QCOMPARE(draw("--apply strict --no-state --to strict.json").status, 0);
        QVERIFY(read("strict.json").contains("/web"));
    }

    void aLinkThatLeavesAChartIsLeftOut() {
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("there is no helm");
        writeChart("farm/chart", workload("web", {}, variable("A", "{{ .Files.Get \"own\" }}")));
        writeIn("farm/own.txt", "private");
        QVERIFY(QFile::link("../own.txt", folder_.filePath("farm/chart/own")));

        QVERIFY(run("--apply farm --to farm.yaml").errors.contains("warning: this link leaves"));
        QVERIFY(read("farm.yaml").contains("web") && !read("farm.yaml").contains("private"));
    }

    void aChartThatOnlyInstallsAToolGetsNoBox() {
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("there is no helm");
        writeChart("bank/safe", "", ", dependencies: [{name: vault, version: 1.0.0}]");
        writeIn("bank/k8s/all.yaml", workload("web"));

        draw("--apply bank --no-state --to bank.json");
        QVERIFY(read("bank.json").contains("/web") && !read("bank.json").contains("vault"));
    }

    void aComponentIsNotBuiltAlone() {
        writeIn("kiln/k8s/all.yaml", workload("web"));
        writeIn("kiln/extra/all.yaml", workload("fan"));
        writeIn("kiln/extra/kustomization.yaml", "apiVersion: kustomize.config.k8s.io/v1alpha1\n"
                                                 "kind: Component\nresources: [all.yaml]\n");

        draw("--apply kiln --no-state --to kiln.json");
        QVERIFY(read("kiln.json").contains("/web") && !read("kiln.json").contains("/fan"));
    }

    void aMisplacedVariableDoesNotKeepItsPodsFromRunning() {
        write("slip.yaml", workload("web", {}, "envFrom: [{name: A, value: b}],"));

        QCOMPARE(draw("--apply slip.yaml --lose worker --to slip.html").status, 0);
    }

    void aKeyThatASecretLacksDoesNotKeepPodsFromRunning() {
        write(
            "keys.yaml",
            workload("web", {}, "env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: a}}}],") +
                "---\n{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {b: c}}");

        const auto ending = draw("--apply keys.yaml --lose worker --to keys.html");
        QVERIFY(ending.status == 0 && ending.errors.contains("Secret s lacks the key a"));
        QVERIFY(!ending.errors.contains("without state"));
    }

    void objectsWithoutBoxesAreNoApplication() {
        write("tool.yaml", "{apiVersion: example.org/v1, kind: Setting, metadata: {name: a}}");

        const auto ending = draw("--apply tool.yaml --to tool.png");
        QVERIFY(ending.status == 1 && ending.errors.contains("there is no application to draw"));
    }

    void podsOnALostControlPlaneAreReplacedToo() {
        write("top.yaml", workload("web", {}, {},
                                   "nodeSelector: {node-role.kubernetes.io/control-plane: ''}, "
                                   "tolerations: [{key: node-role.kubernetes.io/control-plane}],"));

        QCOMPARE(draw("--apply top.yaml --lose worker --to top.html").status, 0);
        QVERIFY(read("top.html").contains("was replaced after"));
        QVERIFY(!read("top.html").contains("No pod stopped"));
    }

    void anInitContainerMayWaitForAStoreThatReturns() {
        write("wait.yaml",
              workload("db", "nginx", {}, // It listens on the port of its Service.
                       "volumes: [{name: v, persistentVolumeClaim: {claimName: hay}}],") +
                  workload("api", {}, {},
                           "initContainers: [{name: wait, image: busybox, command: [sh, -c, 'until "
                           "nc -z db 80; do sleep 2; done']}], affinity: {podAffinity: "
                           "{preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, "
                           "podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: "
                           "{matchLabels: {app: db}}}}]}},"));

        QCOMPARE(draw("--apply wait.yaml --lose worker --to wait.html").status, 0);
        QVERIFY(read("wait.html").contains(" is back") &&
                !read("wait.html").contains("not enough"));
    }
};

MAQUETA_TEST(DrawnFoldersTest)
#include "drawn_folders_test.moc"
