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
            if (edge["type"] != "calls") continue;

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
        QVERIFY(read("doors.svg").contains("….farm") && !read("doors.svg").contains("dog.farm"));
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
