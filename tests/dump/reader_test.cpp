// Every form of a dump gives the same objects, and what is wrong with one is said.
#include "app/import/context.h"
#include "app/import/dump_files.h"
#include "test_program.h"

#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <fstream>
#include <zlib.h>

using namespace maqueta;

// The class stands first, because moc misreads the raw strings below.
class ReaderTest : public QObject {
    Q_OBJECT
    QTemporaryDir folder_;
    std::string write(const std::string& name, const std::string& text);

private Q_SLOTS:
    void everyFormGivesItsObjects();
    void objectsBecomeWhatThisVersionServes();
    void noValueOfASecretStays();
    void aFolderHasEachObjectOnceAndItsNewestCopy();
    void theApiServerMayBeNewerThanTheKubelets();
    void ofSeveralSnapshotsOnlyTheNewestIsRead();
    void aFlawSaysWhereItIs();
    void whatIsAboveTheLimitsOrCancelledIsRefused();
    void aContextIsReadWithOneCommandThatNeverAsksForSecrets();
};

namespace reader_samples {

using base::Json;
using std::string;

const string nodeJson = R"({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a"}})";
const string podJson = R"({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}})";
const string nodeYaml = "apiVersion: v1\nkind: Node\nmetadata:\n  name: a\n";
const string podYaml = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n";
const string bothYaml = "apiVersion: v1\nitems:\n- apiVersion: v1\n  kind: Node\n  metadata:\n"
                        "    name: a\n- apiVersion: v1\n  kind: Pod\n  metadata:\n    name: web\n";

string listOf(const string& items, const string& kind = "") {
    return "{\n\"apiVersion\": \"v1\", \"items\": [\n" + items + "], \"kind\": \"" + kind +
           "List\"\n}\n";
}
const string both = listOf(nodeJson + ",\n" + podJson);

string gzipped(string text) {
    z_stream stream{};
    deflateInit2(&stream, 1, Z_DEFLATED, 15 + 16, 8, Z_DEFAULT_STRATEGY);
    string out(deflateBound(&stream, static_cast<uLong>(text.size())), '\0');
    stream.next_in = reinterpret_cast<Bytef*>(text.data());
    stream.avail_in = static_cast<uInt>(text.size());
    stream.next_out = reinterpret_cast<Bytef*>(out.data());
    stream.avail_out = static_cast<uInt>(out.size());
    deflate(&stream, Z_FINISH);
    out.resize(stream.total_out);
    deflateEnd(&stream);
    return out;
}

string tarEntry(const string& name, string content, char type = '0', qulonglong size = 0) {
    string header(512, '\0');
    const auto octal = [&](std::size_t at, int digits, qulonglong number) {
        header.replace(at, std::size_t(digits),
                       QString::number(number, 8).rightJustified(digits, '0').toStdString());
    };
    header.replace(0, name.size(), name);
    octal(124, 11, size > 0 ? size : content.size());
    header.replace(148, 8, 8, ' ');
    header[156] = type;
    qulonglong sum = 0;
    for (const char c : header) sum += static_cast<unsigned char>(c);
    octal(148, 6, sum);
    content.resize((content.size() + 511) / 512 * 512);
    return header + content;
}
const string tarEnd(1024, '\0');

string asPowerShellSaves(const string& text) {
    string out = "\xff\xfe";
    for (const char c : text) out += c == '\n' ? string("\r\0\n\0", 4) : string{c, '\0'};
    return out;
}

string little(std::uint64_t number, int bytes) {
    string out;
    for (int i = 0; i < bytes; ++i) out += static_cast<char>(number >> (8 * i));
    return out;
}

string wireField(int number, const string& bytes) {
    return string{char(number << 3 | 2), char((bytes.size() & 127) | 128),
                  char(bytes.size() >> 7)} +
           bytes;
}

using Entries = std::vector<std::pair<string, string>>;
constexpr std::size_t pageSize = 1024;

string pageOf(int flags, std::size_t count, const string& rest) {
    string page = little(0, 8) + little(std::uint64_t(flags), 2) + little(count, 2) + little(0, 4);
    page += rest;
    page.resize(pageSize);
    return page;
}

string leafOf(const Entries& entries) {
    string elements;
    string data;
    for (const auto& [key, value] : entries) {
        elements += little(0, 4) + little(16 * entries.size() - elements.size() + data.size(), 4) +
                    little(key.size(), 4) + little(value.size(), 4);
        data += key + value;
    }
    return pageOf(2, entries.size(), elements + data);
}

// Page 2 lists the buckets, and page 3 is the branch of the bucket "key".
string etcdFile(std::uint64_t secondLeaf = 5) {
    const auto meta = [](std::uint64_t transaction, std::uint64_t root) {
        const string says = little(0xed0cdaed, 4) + little(2, 4) + little(pageSize, 8) +
                            little(root, 8) + string(24, '\0') + little(transaction, 8);
        std::uint64_t sum = 0xcbf29ce484222325;
        for (const char c : says) sum = (sum ^ static_cast<unsigned char>(c)) * 0x100000001b3;
        return pageOf(4, 0, says + little(sum, 8));
    };
    const auto put = [](char revision, const string& key, const string& value) {
        return std::pair(string(value.empty() ? 18 : 17, revision),
                         wireField(1, "/registry/" + key) + string{3 << 3, revision} +
                             wireField(5, value));
    };
    const auto stored = [](const string& kind, const string& name) {
        return string("k8s\0", 4) + wireField(1, wireField(1, "v1") + wireField(2, kind)) +
               wireField(2, wireField(1, wireField(1, name)));
    };
    return meta(1, 99) + meta(2, 2) + leafOf({{"key", little(3, 8) + little(0, 8)}}) +
           pageOf(1, 2, little(0, 8) + little(4, 8) + little(0, 8) + little(secondLeaf, 8)) +
           leafOf({put(1, "minions/a", stored("Node", "a")),
                   put(2, "pods/default/gone", stored("Pod", "gone"))}) +
           leafOf({put(3, "pods/default/gone", ""), put(4, "pods/default/web", podJson),
                   put(5, "secrets/default/key", "k8s:enc:aescbc:v1:key1:x")});
}

dump::Reading readingOf(const string& bytes, const string& name = "dump") {
    dump::DumpReader reader;
    if (!reader.add(name, bytes)) return {};
    return std::move(reader).finish();
}

QString namesIn(const dump::Reading& reading) {
    QStringList names;
    for (const Json& object : reading.dump.objects)
        names << QString::fromStdString(object["kind"].get<string>() + "/" +
                                        object["metadata"]["name"].get<string>());
    return names.join(' ');
}

QString remarksIn(const dump::Reading& reading) {
    QStringList all;
    for (const base::Sentence& each : reading.dump.remarks)
        all << QString::fromStdString(each.text());
    return all.join('\n');
}

} // namespace reader_samples

std::string ReaderTest::write(const std::string& name, const std::string& text) {
    const auto path = std::filesystem::path(folder_.path().toStdString()) / name;
    std::filesystem::create_directories(path.parent_path());
    std::ofstream(path, std::ios::binary) << text;
    return path.string();
}

void ReaderTest::everyFormGivesItsObjects() {
    using namespace reader_samples;
    struct Row {
        const char* form;
        string bytes;
        const char* remark = "";
        const char* names = "Node/a Pod/web";
    };
    const string bare = R"({"metadata": {"name": "web"}})";
    const string log = "==== START logs for container c of pod default/web ====\n" +
                       listOf(R"({"metadata": {"name": "logged"}})", "Pod") + "\xff";
    const string stream = listOf(nodeJson) + log +
                          "==== END logs for container c of pod default/web ====\n" +
                          listOf(bare, "Pod");
    const string deep = string(120, 'd') + "/pods/default.json";
    const string archive = tarEntry("a/nodes.json", "[" + nodeJson + "]") +
                           tarEntry("a/web/logs.txt", listOf(bare, "Service")) +
                           tarEntry("././@LongLink", deep, 'L') +
                           tarEntry(deep.substr(0, 99), "[" + bare + "]") + tarEnd;

    const Row rows[] = {
        {"a list", both},
        {"a bare array", "[" + nodeJson + "," + podJson + "]"},
        {"values in a row", nodeJson + podJson},
        {"a list in a list", listOf(listOf(nodeJson) + "," + listOf(bare, "Pod"))},
        {"a warning before", "Warning: v1 Endpoints is deprecated\n" + both},
        {"a YAML list", bothYaml + "kind: List\n"},
        {"documents", "---\n" + nodeYaml + "---\n# nothing\n---\nitems: null\n---\n" + podYaml},
        {"a fence", "```yaml\n" + bothYaml + "kind: List\n```\n"},
        {"appended YAML", nodeYaml + podYaml},
        {"YAML with anchors", "kind: List\nitems:\n  - {apiVersion: &v v1, kind: Node, metadata: "
                              "{name: a}}\n  - {apiVersion: *v, kind: Pod, metadata: {name: web}}"},
        {"a byte-order mark", "\xef\xbb\xbf" + nodeJson + "\xef\xbb\xbf" + podJson},
        {"JSON of PowerShell", asPowerShellSaves(stream)},
        {"YAML of PowerShell", asPowerShellSaves(bothYaml + "kind: List\n")},
        {"gzip twice", gzipped(nodeJson) + gzipped(podJson)},
        {"a stream with logs", stream + "Cluster info dumped to standard output\n"},
        {"a stream that ends in a log", stream + log, "breaks off inside a log"},

        // Archives and etcd's files
        {"tar", archive, "not read: logs.txt."},
        {"tar.gz", gzipped(archive), "not read: logs.txt."},
        {"any name", tarEntry("nodes", nodeYaml) + tarEntry("b.txt", gzipped(podJson)) + tarEnd},
        {"a tar in a tar", tarEntry("inner", gzipped(archive)) + tarEnd, "not read: logs.txt."},
        {"etcd in a tar", tarEntry("member/snap/db", etcdFile()) + tarEnd, "1 object is encrypted"},
        {"a cut digest", etcdFile() + "half", "damaged"},
        {"a damaged second gzip", gzipped(nodeJson) + gzipped(podJson).substr(1), "damaged",
         "Node/a"},
        {"pax",
         tarEntry("x", "24 path=a/b/objects.yml\n", 'x') + tarEntry("a/b/obj", both) +
             tarEntry("groups.json", R"([{"name": "apps"}])") + tarEnd,
         "hold no objects: groups.json"},
        {"etcd", etcdFile(), "1 object is encrypted"},

        // Inputs of which a part is left out
        {"Events", listOf(nodeJson + "," + podJson) + listOf(bare, "Event"), "left out: Event"},
        {"a cut list", both.substr(0, both.size() - 40), "breaks off here", "Node/a"},
        {"a cut YAML list", bothYaml, "breaks off here", "Node/a"},
        {"a cut archive", archive.substr(0, 1600), "breaks off here", "Node/a"},
        {"a damaged item", listOf("{\"kind\": :},\n" + nodeJson), "missing: dump:3", "Node/a"},
        {"a pod without a name", nodeYaml + "---\napiVersion: v1\nkind: Pod\nspec: {}\n",
         "missing: dump:6", "Node/a"},
        {"pages in a circle", etcdFile(3), "damaged", "Node/a Pod/gone"},
        {"a page outside", etcdFile(1ULL << 60), "damaged", "Node/a Pod/gone"},
        {"nothing", "", "hold no objects", ""}};

    for (const Row& row : rows) {
        const dump::Reading reading = readingOf(row.bytes);
        const QString remarks = remarksIn(reading);
        QVERIFY2(namesIn(reading) == row.names && remarks.contains(row.remark) &&
                     (*row.remark != '\0' || remarks.isEmpty()),
                 qPrintable(row.form + (": " + namesIn(reading)) + "; " + remarks));
        QVERIFY2(reading.dump.gap.empty() != remarks.contains(" breaks off "), row.form);
    }
}

void ReaderTest::objectsBecomeWhatThisVersionServes() {
    using namespace reader_samples;
    struct Row {
        const char *version, *kind, *members, *pointer, *wanted;
    };
    const char* workload = R"("spec": {"template": {"metadata": {"labels": {"app": "a"}}}})";
    const Row rows[] = {
        {"extensions/v1beta1", "Deployment", workload, "/apiVersion", R"("apps/v1")"},
        {"apps/v1beta1", "StatefulSet", workload, "/spec/selector/matchLabels/app", R"("a")"},
        {"batch/v1beta1", "CronJob", R"("spec": {})", "/apiVersion", R"("batch/v1")"},
        {"policy/v1beta1", "PodDisruptionBudget", R"("spec": {"selector": {}})", "/spec", "{}"},
        {"policy/v1", "PodDisruptionBudget", R"("spec": {"selector": {}})", "/spec/selector", "{}"},
        {"extensions/v1beta1", "Ingress",
         R"("spec": {"backend": {"serviceName": "s", "servicePort": "http"}})", "/spec",
         R"({"defaultBackend": {"service": {"name": "s", "port": {"name": "http"}}}})"},
        {"autoscaling/v1", "HorizontalPodAutoscaler",
         R"("spec": {"targetCPUUtilizationPercentage": 60})", "/spec/metrics/0/resource/target",
         R"({"type": "Utilization", "averageUtilization": 60})"},
        {"autoscaling/v2beta1", "HorizontalPodAutoscaler",
         R"("spec": {"metrics": [{"pods": {"metricName": "m", "targetAverageValue": "5"}}]})",
         "/spec/metrics/0/pods",
         R"({"metric": {"name": "m"}, "target": {"type": "AverageValue", "averageValue": "5"}})"},
        {"v1", "Pod", R"("status": {"yetToCome": 1, "podIP": "***HIDDEN***", "hostIP": "fd00::1"})",
         "/status", R"({"hostIP": "fd00::1"})"},
        {"v1", "Service", R"("spec": {"clusterIP": "None", "clusterIPs": ["x-ipv4-01-x"]})",
         "/spec", R"({"clusterIP": "None", "clusterIPs": []})"},
        {"apiextensions.k8s.io/v1beta1", "CustomResourceDefinition",
         R"("spec": {"version": "v1", "additionalPrinterColumns": [{"JSONPath": ".a"}]})",
         "/spec/versions/0/additionalPrinterColumns/0/jsonPath", R"(".a")"},
        {"example.org/v1", "Shelf", R"("items": [{"any": 1}])", "/items/0/any", "1"}};
    for (const Row& row : rows) {
        const auto objects =
            readingOf(string(R"({"metadata": {"name": "x"}, "apiVersion": ")") + row.version +
                      R"(", "kind": ")" + row.kind + "\"," + row.members + "}")
                .dump.objects;
        QCOMPARE(objects.size(), std::size_t{1});
        QVERIFY2(objects[0].value(Json::json_pointer(row.pointer), Json()) ==
                     Json::parse(row.wanted),
                 objects[0].dump().c_str());
    }
}

void ReaderTest::noValueOfASecretStays() {
    using namespace reader_samples;
    const string secret = R"({"apiVersion": "v1", "kind": "Secret", "data": {"a": "hunter2"},
            "stringData": {"b": "hunter2"}, "metadata": {"name": "db", "annotations": {
                "kubectl.kubernetes.io/last-applied-configuration": "hunter2", "x": "hunter2"}}})";
    const dump::Reading reading = readingOf(
        secret + R"({"apiVersion": "a.org/v1", "kind": "Bundle", "metadata": {"name": "b"},
                "objects": [)" +
        secret + R"(]} {"hunter2" 1})");
    QCOMPARE(namesIn(reading), "Secret/db Bundle/b");
    QCOMPARE(reading.dump.objects[0]["data"].dump(), string(R"({"a":"","b":""})"));
    QVERIFY(Json(reading.dump.objects).dump().find("hunter2") == string::npos);
    QVERIFY(remarksIn(reading).contains("2 Secrets") && !remarksIn(reading).contains("hunter"));
}

void ReaderTest::aFolderHasEachObjectOnceAndItsNewestCopy() {
    using namespace reader_samples;
    const auto seen = [](const string& revision) {
        return R"({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": "web", "uid": "1", "resourceVersion": ")" +
               revision + "\"}}";
    };
    write("all/a/nodes.json", nodeJson);
    write("all/b/pods.json", listOf(nodeJson + "," + seen("10")));
    write("all/c/web.json.gz", gzipped(seen("9")));
    write("all/c/logs.txt", "{");
    write("all/version.json", R"({"info": {"gitVersion": "v1.29.4+k3s1"}})");
    const auto reading = app::readDumpFiles({folder_.filePath("all").toStdString()});
    QVERIFY(reading.ok() && reading->flaws.empty());
    QCOMPARE(namesIn(*reading), "Node/a Pod/web");
    QVERIFY(reading->dump.objects[1]["metadata"]["resourceVersion"] == "10");
    QCOMPARE(reading->dump.version, string("v1.29.4+k3s1"));
}

void ReaderTest::theApiServerMayBeNewerThanTheKubelets() {
    write("upgraded.yaml", R"(apiVersion: v1
kind: Node
metadata: {name: a}
status: {nodeInfo: {kubeletVersion: v1.33.1}}
---
apiVersion: v1
kind: Pod
metadata: {name: kube-apiserver-a, namespace: kube-system}
spec: {containers: [{name: kube-apiserver, image: "images.example:5000/k8s:v1.34.3@sha256:00"}]}
)");
    const auto reading = app::readDumpFiles({folder_.filePath("upgraded.yaml").toStdString()});
    QVERIFY(reading.ok());
    QCOMPARE(reading->dump.version, std::string("v1.34.3"));
}

void ReaderTest::ofSeveralSnapshotsOnlyTheNewestIsRead() {
    using namespace reader_samples;
    const string older = etcdFile().substr(0, 5 * pageSize) + leafOf({});
    write("snapshots/a", older);
    write("snapshots/b", etcdFile());
    write("snapshots/c", older);
    write("snapshots/notes", "An example:\n" + podYaml);
    const auto reading = app::readDumpFiles({folder_.filePath("snapshots").toStdString()});
    QVERIFY(reading.ok() && reading->dump.gap.empty());
    QCOMPARE(namesIn(*reading), "Node/a Pod/web");
    QVERIFY(remarksIn(*reading).contains("was read: b."));
    QVERIFY(remarksIn(*reading).contains("not read: notes."));
    string encrypted = etcdFile();
    encrypted.replace(encrypted.find("secrets"), 7, "pods/ab");
    QVERIFY(readingOf(encrypted).dump.gap.text().ends_with("missing: pods."));
}

void ReaderTest::aFlawSaysWhereItIs() {
    using namespace reader_samples;
    QCOMPARE(readingOf(listOf(nodeJson + ",\n" + nodeJson)).flaws.at(0).text(),
             string("dump:4:1: nodes \"a\" already exists, at dump:3"));
    const auto other = write("2.yaml", nodeYaml + "  labels: {x: y}\n");
    const auto reading = app::readDumpFiles({write("1.json", nodeJson), other});
    QVERIFY(reading->flaws.at(0).text().starts_with(other + ":1:1: nodes \"a\" already"));
    const base::Error cut = readingOf(both.substr(0, both.find("Pod"))).flaws.at(0);
    QCOMPARE(cut.line, 4);
    QVERIFY2(cut.message.find("missing closing quote") != string::npos, cut.message.c_str());
    for (const auto& [text, told] :
         {std::pair{" \n", "the file is empty"},
          {"NAME   STATUS\na      Ready\n", "use kubectl get with -o json"},
          {"# Notes\n\n**Read** this.\n", "this is not what kubectl"}})
        QVERIFY2(readingOf(text).flaws.at(0).message.find(told) != string::npos, told);
    QVERIFY(readingOf(string("{\0}\0", 4)).flaws.at(0).message.ends_with("save it as UTF-8"));
}

void ReaderTest::whatIsAboveTheLimitsOrCancelledIsRefused() {
    using namespace reader_samples;
    const auto refusal = [](const string& bytes, bool goesOn = true) {
        const base::Status added =
            dump::DumpReader([&](double) { return goesOn; }).add("dump", bytes);
        return added ? QString() : QString::fromStdString(added.error().message);
    };
    QVERIFY(refusal(tarEntry("pods.json", "", '0', 2ULL << 30)).contains("1 GiB"));
    // The size at its end and the first pieces suffice.
    string bomb;
    const string piece = gzipped(string(1 << 20, '\0'));
    for (int i = 0; i < 1100; ++i) bomb += piece;
    bomb.replace(bomb.size() - 4, 4, little(1100 << 20, 4));
    int pieces = 0;
    const auto added = dump::DumpReader([&](double) { return ++pieces < 500; }).add("dump", bomb);
    QVERIFY(!added && added.error().message.find("1 GiB") != string::npos);
    string many = "[";
    for (std::size_t i = 0; i < dump::mostDumpObjects; ++i) many += "{},";
    QVERIFY(refusal(many).contains("more than 500000 objects"));
    QVERIFY(refusal(both, false).contains("cancelled"));
}

// This kubectl lacks one kind and is forbidden another.
void ReaderTest::aContextIsReadWithOneCommandThatNeverAsksForSecrets() {
#ifdef Q_OS_WIN
    QSKIP("The stand-in for kubectl is a shell script.");
#endif
    using namespace reader_samples;
    const string kubectl = write("bin/kubectl", R"(#!/bin/sh
echo "kubectl $*" >> "$0.log"
case "$*" in *gateways* | *mutatingadmission*)
    echo '{"apiVersion": "v1", "items": [], "kind": "List"}'; exit;;
esac
case "$*" in *csinodes*)
    echo "error: the server doesn't have a resource type \"csinodes\"" >&2; exit 1;;
esac
echo 'Error from server (Forbidden): User "ana" cannot list resource "configmaps"' >&2
echo ')" + both + "'; exit 1\n");
    std::filesystem::permissions(kubectl, std::filesystem::perms::owner_all);
    const QByteArray path = qgetenv("PATH");
    const auto restore = qScopeGuard([&] { qputenv("PATH", path); });
    qputenv("PATH", folder_.filePath("bin").toUtf8());
    const auto reading = app::readContext("live", {}, {});
    QVERIFY(reading.ok());
    QCOMPARE(namesIn(*reading), "Node/a Pod/web");
    QCOMPARE(remarksIn(*reading),
             "kubectl could not list these kinds, so they are missing: configmaps.\n"
             "The cluster does not have these kinds: csinodes.");
    string first;
    std::getline(std::ifstream(kubectl + ".log"), first);
    QCOMPARE(first, app::contextCommand("live"));
    QVERIFY(first.starts_with("kubectl --context live get ") &&
            first.find("secret") == string::npos && first.find("replicasets,") != string::npos &&
            first.find("controllerrevisions") != string::npos);
}

MAQUETA_TEST(ReaderTest)
#include "reader_test.moc"
