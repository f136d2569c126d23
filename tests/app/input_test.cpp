// Folders that kustomize and Helm have to build, and files as other programs save them, given to
// the program that was built. Stand-ins for kubectl and helm are found by PATH, as the real ones
// are.
#include "app/program.h"

#include <QDir>
#include <QScopedValueRollback>
#include <QStandardPaths>
#include <QStringEncoder>

using maqueta::tests::Ending;

class InputTest : public maqueta::tests::ProgramTest {
    Q_OBJECT
    const QByteArray path_ = qgetenv("PATH");

    static QByteArray pod(const QByteArray& name) {
        return "apiVersion: v1\nkind: Pod\nmetadata:\n  name: " + name +
               "\nspec:\n  containers:\n  - {name: c, image: 'x:1'}\n";
    }
    void makeFolder(const QString& name) const { QVERIFY(QDir(folder_.path()).mkpath(name)); }
    // A program of that name that does what the lines of a shell script say.
    void standIn(const QString& name, const QByteArray& lines) const {
        makeFolder("bin");
        write("bin/" + name, "#!/bin/sh\n" + lines);
        QVERIFY(QFile::setPermissions(folder_.filePath("bin/" + name),
                                      QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
    }
    Ending run(const QString& file) const { return start({"run", "--apply", file, "--for", "1m"}); }
    // The warnings, and then what was deployed.
    QString deployed(const QString& options, const QByteArray& input = {}) const {
        write("out.yaml", "");
        const Ending ending = start(("export --at 30s --to out.yaml " + options).split(' '), input);
        return ending.errors + read("out.yaml");
    }

private Q_SLOTS:
    void init() {
        QDir(folder_.filePath("bin")).removeRecursively();
        // The stand-ins need nothing but the shell, which is named by its whole path.
        qputenv("PATH", folder_.filePath("bin").toUtf8());
        makeFolder("k of mine");
        write("k of mine/kustomization.yaml", "resources: [pod.yaml]\nnamePrefix: my-\n");
        write("k of mine/pod.yaml", pod("one"));
        makeFolder("-chart");
        write("-chart/Chart.yaml", "apiVersion: v2\nname: web\nversion: 1.0.0\n");
    }
    void cleanup() { qputenv("PATH", path_); }

    void aKustomizationIsBuiltByKubectl() {
        standIn("kubectl", "echo \"$#:$1:$2\" >\"$2/../asked\"\n"
                           "printf 'apiVersion: v1\\nkind: Pod\\nmetadata: {name: built}\\n"
                           "spec: {containers: [{name: c, image: \"x:1\"}]}\\n'\n");
        // The folder, with and without a slash behind it, or the file that it begins with.
        for (const char* name : {"k of mine", "k of mine/", "k of mine/kustomization.yaml"}) {
            const Ending ending = run(name);
            QCOMPARE(ending.errors, QString());
            QCOMPARE(ending.status, 0);
            QVERIFY2(ending.out.contains("1 Running"), qPrintable(ending.out));
            const QString asked = QString::fromUtf8(read("asked"));
            QVERIFY2(asked.startsWith("2:kustomize:/") && asked.contains("/k of mine"),
                     qPrintable(asked));
        }
    }
    void aChartIsBuiltByHelm() {
        standIn("helm", "for last; do :; done\necho \"$1:$last\" >\"$last/../asked\"\n"
                        "printf 'apiVersion: v1\\nkind: Pod\\nmetadata: {name: built}\\n"
                        "spec: {containers: [{name: c, image: \"x:1\"}]}\\n'\n");
        const Ending ending = start({"run", "--for", "1m", "--apply", "-chart"});
        QCOMPARE(ending.errors, QString());
        QVERIFY2(ending.out.contains("1 Running"), qPrintable(ending.out));
        const QString asked = QString::fromUtf8(read("asked"));
        QVERIFY2(asked.startsWith("template:/") && asked.endsWith("/-chart\n"), qPrintable(asked));
    }
    void helmIsToldTheVersionAndADrawingNeedsNoFlag() {
        standIn("helm",
                "case \"$*\" in *1.32.*) echo 'Error: chart requires kubeVersion: >=1.33.0-0 "
                "which is incompatible with Kubernetes v1.32.13' >&2; exit 1;; esac\n"
                "echo \"" +
                    pod("a") + '"');
        const Ending refused = start({"run", "--apply", "-chart", "--kubernetes-version", "1.32"});
        QCOMPARE(refused.status, 1);
        QVERIFY2(refused.errors.contains("--kubernetes-version"), qPrintable(refused.errors));
        const QString out =
            start({"run", "--apply", "-chart", "--for", "1m", "--kubernetes-version", "1.33"}).out;
        QVERIFY2(out.contains("1 Running") && out.contains("Kubernetes 1.33"), qPrintable(out));
        QVERIFY2(deployed("--apply -chart").contains("kind: Pod"),
                 qPrintable(deployed("--apply -chart")));
    }
    void anExportKeepsFieldsOfLaterVersions() {
        write("later.yaml", pod("a") + "  resources: {requests: {cpu: 250m}}\n"
                                       "  volumes: [{name: v, image: {reference: 'data:1'}}]\n");
        const QString written = deployed("--apply later.yaml");
        QVERIFY2(written.contains("cpu: 250m") && written.contains("data:1"), qPrintable(written));
    }
    void aClusterThatHasRunKeepsItsVersion() {
        QCOMPARE(start({"run", "--for", "40s", "--out", "idle.maqueta"}).status, 0);
        const Ending ending = start({"run", "idle.maqueta", "--kubernetes-version", "1.32"});
        QVERIFY2(ending.status > 0 && ending.errors.contains("its cluster has Kubernetes 1.36"),
                 qPrintable(ending.errors));
    }
    void aVersionThatIsNotSimulatedIsRefused() {
        for (const char* version : {"1.31", "1.99", "latest", "1.34x", ""}) {
            const Ending ending = start({"run", "--kubernetes-version", version});
            QVERIFY2(ending.status > 0 && ending.errors.contains("simulates Kubernetes 1.32 to"),
                     qPrintable(ending.errors));
        }
    }
    void withoutThemItSaysWhatToInstall() {
        // run.sh may have put a kubectl beside the program.
        makeFolder("bin");
        QVERIFY(QFile::copy(program_, folder_.filePath("bin/maqueta")));
        const QScopedValueRollback<QString> alone(program_, folder_.filePath("bin/maqueta"));

        Ending ending = run("k of mine");
        QCOMPARE(ending.status, 1);
        QVERIFY2(ending.errors.startsWith("maqueta: k of mine: ") &&
                     ending.errors.contains("install it (kubernetes.io/docs/tasks/tools)"),
                 qPrintable(ending.errors));
        ending = start({"run", "--apply", "-chart"});
        QCOMPARE(ending.status, 1);
        QVERIFY2(ending.errors.contains("install it (helm.sh/docs/intro/install)"),
                 qPrintable(ending.errors));
    }
    void whatTheyComplainOfIsPassedOn() {
        standIn("kubectl", "echo 'error: no such resource' >&2\nexit 3\n");
        const Ending ending = run("k of mine");
        QCOMPARE(ending.status, 1);
        QCOMPARE(ending.errors, QString("error: no such resource\n"
                                        "maqueta: k of mine: kubectl kustomize failed: error: no "
                                        "such resource\n"));
    }
    void aPromptComesAtOnceAndASignalEndsAllChildren() {
        qputenv("PATH", qgetenv("PATH") + ':' + path_);
        makeFolder("bin");
        // The reader of the pipe ends only when the child of kubectl does.
        QCOMPARE(QProcess::execute("mkfifo", {folder_.filePath("bin/kubectl.pipe")}), 0);
        standIn("kubectl", "{ printf 'Code:' >&2; sleep 100; } >\"$0.pipe\" &\nwait\n");
        QProcess reader, program;
        reader.start("cat", {folder_.filePath("bin/kubectl.pipe")});
        program.setReadChannel(QProcess::StandardError);
        program.start(maqueta::tests::binaryPath("maqueta"),
                      {"import", "--context", "c", "--out", folder_.filePath("c.maqueta")});
        QVERIFY(program.waitForReadyRead(maqueta::tests::waitMs));
        QCOMPARE(program.readAll(), "Code:");
        program.terminate();
        QVERIFY(program.waitForFinished(maqueta::tests::waitMs));
        QVERIFY(reader.waitForFinished(maqueta::tests::waitMs));
    }
    void aLinkThatLeavesIsNamed() {
        standIn("helm", "echo \"" + pod("a") + '"');
        makeFolder("-chart/charts/db");
        makeFolder("-chart-2");
        const QString link = folder_.filePath("-chart/charts/db/x");
        for (const QString target :
             {"../../Chart.yaml", "../../../k of mine/pod.yaml", "../../../-chart-2"}) {
            QVERIFY(QFile::link(target, link));
            QCOMPARE(run("-chart").errors.contains("db/x: this link leaves"),
                     !target.endsWith("Chart.yaml"));
            QVERIFY(QFile::remove(link));
        }
        QVERIFY(QFile::link("../k of mine/pod.yaml", folder_.filePath("-chart-2/a.yaml")));
        QVERIFY(run("-chart-2").errors.contains("a.yaml: warning: this link leaves"));
    }
    void mistakesInTheOutputAreToldWithItsPlace() {
        standIn("kubectl", "printf 'apiVersion: v1\\nkind: Pod\\n'\n");
        QCOMPARE(run("k of mine").errors, QString("maqueta: k of mine (kubectl kustomize):1:1: "
                                                  "manifest without metadata.name\n"));
    }
    void theRealKubectlBuildsToo() {
        qputenv("PATH", path_);
        if (QStandardPaths::findExecutable("kubectl").isEmpty()) QSKIP("there is no kubectl here");
        const Ending ending = start({"run", "--apply", "k of mine", "--for", "1m"});
        QCOMPARE(ending.errors, QString());
        QVERIFY2(ending.out.contains("1 Running"), qPrintable(ending.out));
    }

    void theTargetNamespaceTakesWhatNamesNone() {
        const QByteArray pods = pod("a") + "---\n" + pod("a\n  namespace: default");
        const QString yaml = deployed("--apply - --target-namespace lab", pods);
        QVERIFY2(yaml.count("kind: Pod") == 2 && yaml.count("namespace: lab") == 1,
                 qPrintable(yaml));
        QVERIFY(deployed("--apply - --target-namespace A_b", pods).contains("lower-case"));
        start({"run", "--apply", "-", "--for", "30s", "--out", "lab.maqueta"},
              "{apiVersion: v1, kind: Namespace, metadata: {name: lab, labels: {a: stays}}}");
        QVERIFY(deployed("lab.maqueta --apply - --target-namespace lab", pods).contains("stays"));
    }
    void otherFilesAndTestHooksAreSkippedButMistakesAreNot() {
        makeFolder("mix");
        write("mix/a.yaml", pod("a") + "---\n" + pod("b\n  annotations: {helm.sh/hook: test}"));
        write("mix/values.yaml", "kind: DaemonSet\nimage: x\n");
        write("mix/play.yaml", "- hosts: all\n");
        const QString yaml = deployed("--apply mix");
        QVERIFY2(yaml.count("skipped") == 1 && yaml.contains("with one more file") &&
                     yaml.contains("test hooks") && yaml.count("kind: Pod") == 1,
                 qPrintable(yaml));
        QVERIFY(run("mix").out.contains("2 Running"));
        QCOMPARE(run("mix/values.yaml").status, 1);
        write("mix/c.yaml", pod("c").replace("kind", "knid"));
        QCOMPARE(run("mix").status, 1);
    }
    void theRealHelmGetsValuesAndVersions() {
        qputenv("PATH", path_);
        for (const char* program : {"helm", "kubectl"})
            if (QStandardPaths::findExecutable(program).isEmpty()) QSKIP("needs helm and kubectl");
        makeFolder("k/charts/c/templates");
        write("k/kustomization.yaml", "helmCharts: [{name: c, releaseName: r}]\n");
        write("k/charts/c/Chart.yaml", "apiVersion: v2\nname: till\nversion: 1.0.0\n");
        write("k/charts/c/values.yaml", "{a: a, b: b}");
        write("k/charts/c/templates/pod.yaml",
              pod("{{.Values.a}}{{.Values.b}}-{{.Release.Namespace}}"
                  "-{{.Capabilities.APIVersions.Has `policy/v1/PodDisruptionBudget`}}"
                  "-{{.Capabilities.APIVersions.Has `x.io/v1`}}"));
        write("my,own.yaml", "{a: c, b: d}");
        QProcess::execute("helm",
                          {"package", folder_.filePath("k/charts/c"), "-d", folder_.path()});
        const QString yaml = deployed("--apply till-1.0.0.tgz --values my,own.yaml --set b=e "
                                      "--target-namespace lab --api-versions x.io/v1");
        QVERIFY2(yaml.contains("ce-lab-true-true"), qPrintable(yaml));
        QVERIFY(deployed("--apply k").contains("allow it to run helm"));
        QVERIFY(deployed("--apply k --enable-helm").contains("ab-default-false-false"));
        start({"export", "--apply", "k/charts/c", "--subject", "application", "--to", "c.svg"});
        QVERIFY(read("c.svg").contains(">Till<"));
        QVERIFY(QFile::link("../../../my,own.yaml", folder_.filePath("k/charts/c/x")));
        QVERIFY(deployed("--apply k --enable-helm").contains("c/x: this link leaves"));
    }

    void aChartSeesTheModelAndNotThePersonsCluster() {
        qputenv("PATH", path_);
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("needs helm and kubectl");
        makeFolder("own/templates");
        write("own/Chart.yaml",
              "apiVersion: v2\nname: own\nversion: 1.0.0\nkubeVersion: '>=1.32.1-0'\n");
        write("own/templates/pod.yaml", pod("in-{{.Release.Namespace}}"));
        qputenv("HELM_NAMESPACE", "prod");
        const QString yaml = deployed("--apply own");
        qunsetenv("HELM_NAMESPACE");
        QVERIFY2(yaml.contains("name: in-default"), qPrintable(yaml));
    }

    void aChartSeesWhatHelmInstallWouldShowIt() {
        qputenv("PATH", path_);
        if (QStandardPaths::findExecutable("helm").isEmpty()) QSKIP("needs helm and kubectl");
        for (const char* folder : {"sees/templates", "sees/crds", "sees/.venv"}) makeFolder(folder);
        write("sees/Chart.yaml", "apiVersion: v2\nname: sees\nversion: 1.0.0\n");
        write("sees/.helmignore", "# Python\n.venv/\n");
        QVERIFY(QFile::link(folder_.path(), folder_.filePath("sees/.venv/python")));
        write("sees/crds/dog.yaml",
              "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: "
              "{name: dogs.pets.io}, spec: {group: pets.io, scope: Namespaced, names: {plural: "
              "dogs, kind: Dog}, versions: [{name: v2, served: true, storage: true, schema: "
              "{openAPIV3Schema: {type: object}}}]}}");
        write("sees/templates/pod.yaml",
              pod("dog-{{.Capabilities.APIVersions.Has `pets.io/v2/Dog`}}") +
                  "{{if .Capabilities.APIVersions.Has `batch/v1beta1`}}\n---\n"
                  "{apiVersion: batch/v1beta1, kind: CronJob, metadata: {name: old}}\n{{end}}\n");
        QProcess::execute("helm", {"package", folder_.filePath("sees"), "-d", folder_.path()});
        for (const QString chart : {"sees", "sees-1.0.0.tgz"}) {
            const QString yaml = deployed("--apply " + chart);
            QVERIFY2(yaml.contains("name: dog-true") && !yaml.contains("CronJob"),
                     qPrintable(yaml));
        }
        QVERIFY(QFile::link(".venv", folder_.filePath("sees/tools")));
        QVERIFY(deployed("--apply sees").contains("tools/python: this link leaves"));
    }

    void warningsAreToldAndTheRunGoesOn() {
        write("twice.yaml", pod("a") + "spec:\n  containers:\n  - {name: d, image: 'y:1'}\n");
        const Ending ending = run("twice.yaml");
        QCOMPARE(ending.errors, QString("twice.yaml:8:1: warning: duplicate key \"spec\": the last "
                                        "one counts\n"));
        QCOMPARE(ending.status, 0);
        QVERIFY(ending.out.contains("1 Running"));
    }
    void everyWayInTakesUtf16() {
        const auto save = [this](const QString& name, const QByteArray& text) {
            QStringEncoder encoder(QStringConverter::Utf16LE, QStringConverter::Flag::WriteBom);
            write(name, encoder.encode(QString::fromUtf8(text).replace('\n', "\r\n")));
        };
        save("pod.yaml", pod("a"));
        save("acts", "{\"at\": \"10s\", \"act\": \"cordon\", \"node\": \"worker-1\"}\n"
                     "{\"at\": \"20s\", \"act\": \"cordon\", \"node\": \"worker-2\"}\n");
        save("own.maqueta", R"({"format": "maqueta", "version": 1, "topology": [)"
                            R"({"name": "control-plane-1", "role": "control-plane"},)"
                            R"({"name": "worker-1"}, {"name": "worker-2"}, {"name": "worker-3"},)"
                            R"({"name": "client-1", "role": "client"}]})");
        const Ending ending =
            start({"run", "own.maqueta", "--apply", "pod.yaml", "--script", "acts", "--for", "2m"});
        QCOMPARE(ending.errors, QString());
        QCOMPARE(ending.status, 0);
        QVERIFY(ending.out.contains("1 Running"));
        save("dump.json", R"({"apiVersion": "v1", "kind": "List", "items": [
{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n"},
 "status": {"allocatable": {"cpu": "4", "memory": "8Gi", "pods": "110"}}}]})");
        const Ending explained = start({"explain", "--cluster", "dump.json", "--pod", "pod.yaml"});
        QVERIFY(explained.errors.contains("has no pods") && explained.errors.count('\n') == 1);
        QVERIFY2(explained.out.startsWith("Pod default/a goes to n."), qPrintable(explained.out));
        // Given where it does not belong, it is told where it does.
        for (const QStringList& words :
             {QStringList{"run", "dump.json"}, QStringList{"run", "--apply", "dump.json"}})
            QVERIFY2(start(words).errors.contains("maqueta explain --cluster dump.json --pod POD"),
                     qPrintable(start(words).errors));
    }
};

MAQUETA_TEST(InputTest)
#include "input_test.moc"
