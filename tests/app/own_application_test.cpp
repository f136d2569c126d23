// A person points maqueta export at a repository, and gets its figure and its story at once.
#include "app/repository.h"
#include "test_program.h"

#include <QStandardPaths>

using maqueta::tests::Ending;

class OwnApplicationTest : public maqueta::tests::RepositoryTest {
    Q_OBJECT

private Q_SLOTS:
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

    void aLongHostLosesItsMiddleUnlessThatTellsItApart() {
        const auto client = [](const QByteArray& name, const QByteArray& host) {
            return workload(name, {}, variable("DB_URL", "postgres://" + host + ".example.com/a"));
        };
        write("hosts.yaml", client("ant", "books.abcdefghijkl.north-1") +
                                client("bee", "books.abcdefghijkl.south-1") +
                                client("cow", "maps.abcdefghijkl.north-1"));

        draw("--apply hosts.yaml --no-state --to hosts.svg");
        for (const char* name : {">maps…example.com<", ">books.abcdefghijkl.north-1.example.com<",
                                 ">books.abcdefghijkl.south-1.example.com<"})
            QVERIFY2(read("hosts.svg").contains(name), name);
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

    void toolsAndTimesDoNotCrowdTheFigure() {
        const QByteArray registers = variable("EUREKA_URL", "http://eureka");
        const QByteArray asks =
            "env: [{name: A, value: 'http://ant'}, {name: B, value: 'http://bee'}, "
            "{name: C, value: 'http://cow'}],";
        write("tools.yaml", workload("eureka", {}, asks) + workload("ant", {}, registers) +
                                workload("bee", {}, registers) + workload("cow", {}, registers) +
                                workload("gate", {}, asks) + R"(---
{apiVersion: batch/v1, kind: Job, metadata: {name: migrate-20270109-101500},
 spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: example/a:1}]}}}}
---
{apiVersion: example.com/v1, kind: Agent, metadata: {name: injector}, spec: {image: example/b:1}}
)");

        draw("--apply tools.yaml --no-state --to tools.svg");
        const QByteArray figure = read("tools.svg");
        QVERIFY(figure.contains(">called by 3 parts<"));
        QVERIFY(figure.contains(">migrate<") && !figure.contains(">injector<"));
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

    void toolsAndStrayObjectsKeepOutOfTheWay() {
        const auto opened = [](QByteArray text) {
            return text.replace("spec: {selector: {app", "spec: {type: NodePort, selector: {app");
        };
        write("tools.yaml",
              opened(workload("web") + workload("charts", "example/own-grafana:1")) + R"(---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: stray},
 spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: gone}}}
)");

        draw("--apply tools.yaml --no-state --to tools.svg");
        const QByteArray figure = read("tools.svg");
        QCOMPARE(figure.count(">web<"), 2); // Its entry has the name too.
        QCOMPARE(figure.count(">charts<"), 1);
        QVERIFY(!figure.contains(">stray<") && figure.contains("Deployment gone"));
    }

    void manyRoutesAreOneBoxAndARedirectIsNone() {
        QByteArray all;
        for (const QByteArray name : {"ant", "bee", "cow", "dog", "eel"})
            all += workload(name) +
                   "---\n{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, "
                   "metadata: {name: " +
                   name +
                   "}, spec: {parentRefs: [{name: door}], "
                   "rules: [{backendRefs: [{name: " +
                   name + ", port: 80}]}]}}\n";
        write("many.yaml", all + R"(---
{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: secure},
 spec: {parentRefs: [{name: door, sectionName: http}],
        rules: [{filters: [{type: RequestRedirect, requestRedirect: {scheme: https}}]}]}}
)");

        draw("--apply many.yaml --no-state --to many.svg");
        QCOMPARE(read("many.svg").count(">HTTPRoute<"), 1);
    }

    void jobsAreOnlyCountedWhereTheyDoNotFit() {
        const auto farm = [](int servers, int jobs) {
            QByteArray all;
            for (int i = 0; i < servers; ++i) all += workload(QByteArray("barn") + char('a' + i));
            for (int i = 0; i < jobs; ++i)
                all += QByteArray("---\n{apiVersion: batch/v1, kind: Job, metadata: {name: mow") +
                       char('a' + i) +
                       "}, spec: {template: {spec: {restartPolicy: Never, "
                       "containers: [{name: c, image: busybox}]}}}}\n";
            return all;
        };
        write("small.yaml", farm(5, 3));
        write("large.yaml", farm(24, 22));
        write("side.yaml", "labels: {mowa: Harvest}");

        draw("--apply small.yaml --no-state --to small.svg");
        QVERIFY(read("small.svg").contains(">mowc<") && !read("small.svg").contains("Not shown"));

        draw("--apply large.yaml --no-state --page slide --side-file side.yaml --to large.svg");
        QVERIFY(read("large.svg").contains("Not shown: 21 Jobs"));
        QVERIFY(read("large.svg").contains(">Harvest<") && !read("large.svg").contains(">mowc<"));
    }

    void aPathKeepsThePlainTextOfItsGroups() {
        write("paths.yaml", workload("web") + workload("chat") + R"YAML(---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: door},
 spec: {rules: [{http: {paths: [
  {path: '/()(talk)(.*)', pathType: ImplementationSpecific,
   backend: {service: {name: chat, port: {number: 80}}}},
  {path: '/shop(/old)?', pathType: ImplementationSpecific,
   backend: {service: {name: web, port: {number: 80}}}}]}}]}}
)YAML");

        draw("--apply paths.yaml --no-state --to paths.svg");
        QVERIFY(read("paths.svg").contains(">/talk<") && read("paths.svg").contains(">/shop<"));
    }

    void theOverlayWithTheEntryIsDrawn() {
        if (QStandardPaths::findExecutable("kubectl").isEmpty()) QSKIP("there is no kubectl");

        writeIn("pier/base/all.yaml", workload("web") + workload("museum"));
        writeIn("pier/base/kustomization.yaml", "resources: [all.yaml]\n");
        writeIn("pier/live/kustomization.yaml", "resources: [../base, door.yaml]\n");
        writeIn("pier/live/door.yaml", R"(
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: door}, spec: {rules: [
 {host: pier.example, http: {paths: [{path: /, pathType: Prefix,
  backend: {service: {name: web, port: {number: 80}}}}]}},
 {host: old.pier.example, http: {paths: [{path: /, pathType: Prefix,
  backend: {service: {name: museum, port: {number: 80}}}}]}}]}}
)");

        draw("--apply pier --no-state --to pier.svg");
        QVERIFY(read("pier.svg").contains(">pier.example +1<") &&
                read("pier.svg").contains("host old"));
    }

    void whatAnAdministratorMakesIsAssumed() {
        write("lent.yaml", workload("db", "redis:7", {},
                                    "priorityClassName: high, volumes: [{name: v, "
                                    "persistentVolumeClaim: {claimName: hay}}],") +
                               R"(---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: hay},
 spec: {volumeName: barn, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
)");

        const Ending ending = draw("--apply lent.yaml --lose worker --to lent.html");
        QVERIFY2(ending.status == 0, qPrintable(ending.errors));
        QVERIFY(ending.errors.contains("lack the PriorityClass high"));
        QVERIFY(!ending.errors.contains("without state"));
    }

    void aSharedClaimLeavesTheOthersTheirDisks() {
        const auto claim = [](const QByteArray& name, const QByteArray& mode) {
            return "---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: " + name +
                   "}, spec: {accessModes: [" + mode +
                   "], resources: {requests: {storage: 1Gi}}}}\n";
        };
        const auto storyOf = [&](const QByteArray& mounted) {
            write("disks.yaml", claim("hay", "ReadWriteOnce") + claim("pond", "ReadWriteMany") +
                                    workload("db", "redis:7", {},
                                             "volumes: [{name: v, persistentVolumeClaim: "
                                             "{claimName: " +
                                                 mounted + "}}],"));
            draw("--apply disks.yaml --lose worker --to disks.html");
            return read("disks.html");
        };

        QVERIFY(storyOf("hay").contains("is back"));
        QVERIFY(storyOf("pond").contains("was replaced after"));

        // Neither a cloud's class "standard" nor a further class makes a disk local.
        write(
            "disks.yaml",
            read("disks.yaml")
                    .replace("claimName: pond", "claimName: hay")
                    .replace("accessModes", "storageClassName: standard, accessModes") +
                "---\n{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: files}, "
                "provisioner: file.csi.azure.com}");
        draw("--apply disks.yaml --lose worker --to disks.html");
        QVERIFY(read("disks.html").contains("still attached"));
    }

    void madeUpValuesStayOutOfTheManifests() {
        write("till.yaml",
              workload("till", {},
                       "env: [{name: A, valueFrom: {secretKeyRef: {name: keys, key: pin}}}],"
                       "envFrom: [{configMapRef: {name: hours}}],"));

        QCOMPARE(run("--apply till.yaml --lose worker --to out.yaml").status, 0);
        const QByteArray manifests = read("out.yaml");
        QVERIFY(manifests.contains("kind: Deployment"));
        QVERIFY(!manifests.contains("kind: Secret") && !manifests.contains("kind: ConfigMap"));
    }

    void theMachinesOfAnotherClusterAreAssumed() {
        write("own.yaml",
              workload("eye", {}, "resources: {limits: {example.com/gpu: 1}},",
                       "nodeSelector: {pool: fast},") +
                  workload("web", {}, {}, "nodeSelector: {kubernetes.io/os: linux},") +
                  workload("db", "redis:7", {},
                           "volumes: [{name: v, persistentVolumeClaim: {claimName: hay}}],") +
                  R"(---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: hay},
 spec: {storageClassName: local, accessModes: [ReadWriteOnce],
        resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: barn},
 spec: {storageClassName: local, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi},
        local: {path: /barn}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
          {key: kubernetes.io/hostname, operator: In, values: [attic]}]}]}}}}
)");

        const Ending ending = draw("--apply own.yaml --lose worker --to own.html");
        QVERIFY2(ending.status == 0 && !ending.errors.contains("without state"),
                 qPrintable(ending.errors));
        QCOMPARE(ending.errors.count("asks for machines that the model lacks"), 1);
        QVERIFY(ending.errors.contains("Deployment eye asks"));
    }

    void aWorkloadWithAnUnknownFieldStillRuns() {
        write("slip.yaml", workload("web", {}, "reqests: {cpu: 1},"));

        const Ending ending = draw("--apply slip.yaml --lose worker --to slip.html");
        QVERIFY2(ending.status == 0 && ending.errors.contains("reqests"),
                 qPrintable(ending.errors));
        QVERIFY(read("slip.html").contains("was replaced after"));
        QVERIFY(start({"run", "--apply", "slip.yaml"}).status != 0);

        write("odd.yaml", workload("web") + workload("odd", {}, {}, "'containers[0]': 1,"));
        QVERIFY(draw("--apply odd.yaml --to odd.svg").errors.contains("unknown field"));
    }

    void aLossIsNotBlamedForWhatWasDownBefore() {
        const QByteArray refused = workload("db", "redis:7", {}, "runtimeClassName: none,");
        write("half.yaml", refused + workload("web"));
        write("none.yaml", refused);

        QVERIFY(draw("--apply half.yaml --lose worker --to h.html")
                    .errors.contains("Deployment db lacks pods before the loss"));
        const Ending none = draw("--apply none.yaml --lose worker --to n.html");
        QVERIFY(none.status != 0 && none.errors.contains("no pod of the application gets ready"));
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
