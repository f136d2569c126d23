// A document for a picture has no value of a Secret, wherever the value had got to.
#include "base/bytes/base64.h"
#include "document/packed.h"
#include "document/secrets.h"
#include "document/shown.h"
#include "machines/etcd/snapshot_bytes.h"
#include "picture/picture.h"
#include "stories/story.h"

using namespace maqueta;
using base::Json;
using tests::Story;

class SecretsTest : public QObject {
    Q_OBJECT

    static constexpr const char* secrets = "/api/v1/namespaces/default/secrets";
    static constexpr const char* value = "open-sesame!"; // its base64 needs no padding

    // $PLAIN and $BASE64 stand for the value.
    static Json filled(QString text) {
        text.replace("$PLAIN", value).replace("$BASE64", base::encodeBase64(value).c_str());
        return Json::parse(text.toStdString());
    }
    static cluster::ApplyObjects applied(const QString& text) {
        return {.objects = {filled(text)}, .title = "file"};
    }
    static cluster::ApplyObjects till(const QString& members) {
        return applied(R"({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "till"})" +
                       members + "}");
    }
    static cluster::ClientRequest request(const char* method, const std::string& path,
                                          const char* type, const QString& body) {
        cluster::ClientRequest out;
        out.method = method;
        out.path = path;
        out.contentType = type;
        out.body = std::make_shared<const Json>(filled(body));
        return out;
    }
    static document::Document saved(Story& story) {
        document::Document document;
        document.topology = story.history().startTopology();
        document.seed = story.world().seed();
        return document::kept(std::move(document), story.history());
    }
    // The text, and all that comes out of its strings by base64 and zlib.
    static std::string unfolded(const Json& json) {
        std::string out;
        if (json.is_structured())
            for (const Json& part : json) out += unfolded(part);
        if (!json.is_string()) return out;
        const std::string bytes = base::decodeBase64(json.get<std::string>()).value_or("");
        return json.get<std::string>() + bytes + document::unpacked(bytes).value_or("");
    }
    static bool hasValue(const document::Document& document) {
        const std::string all = unfolded(document::toJson(document));
        return all.find(value) != std::string::npos ||
               all.find(base::encodeBase64(value)) != std::string::npos;
    }
    static void checkWithout(Story& story) {
        const document::Document whole = saved(story);
        QVERIFY(hasValue(whole));
        const auto without = document::forSharing(whole);
        QVERIFY(without.lacksSecrets);
        QVERIFY(!hasValue(without.document));
        auto read = document::fromText(document::toText(without.document), "picture");
        QVERIFY2(read.ok(), read ? "" : read.error().text().c_str());
        history::History history = tests::opened(*read);
        QCOMPARE(history.journal().begin()->reason, history::BeginReason::WithoutSecrets);
        QCOMPARE(history.now(), story.world().now());
        QCOMPARE(history.world().storeRoot().table.size(), story.world().storeRoot().table.size());
        QCOMPARE(history.world().shelf().size(), story.world().shelf().size());
    }

private Q_SLOTS:
    void aSecretThatIsCommentedOutGoesToo() {
        Story story(cluster::makeTopology(1, 1));
        story.boot();
        cluster::ApplyObjects act =
            applied(R"({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}})");
        act.texts = {"# kind: Secret\n# stringData: {pin: " + std::string(value) + "}\n---\n" +
                     act.objects.front().dump()};
        story.act(act);
        story.run(sim::seconds(1));
        checkWithout(story);
    }

    void noActKeepsAValue_data() {
        QTest::addColumn<QString>("act");
        const auto row = [](const char* name, const cluster::Intervention& act) {
            QTest::newRow(name) << QString::fromStdString(document::toJson(act).dump());
        };
        const auto patch = [&](const char* type, const QString& body) {
            return request("PATCH", secrets + std::string("/till?fieldManager=me"), type, body);
        };
        const char* jsonPatch = "application/json-patch+json";
        row("data", till(R"(, "data": {"pin": "$BASE64"})"));
        row("stringData", till(R"(, "stringData": {"pin": "$PLAIN"})"));
        row("a misspelt member", till(R"(, "stringdata": {"pin": "$PLAIN"})"));
        row("data that is no base64", till(R"(, "data": {"pin": "$PLAIN"})"));
        row("data that is no map", till(R"(, "data": ["$PLAIN"])"));
        row("a List", applied(R"({"apiVersion": "v1", "kind": "List", "metadata": {}, "items": [
            {"apiVersion": "v1", "kind": "Secret", "stringData": {"pin": "$PLAIN"}}]})"));
        row("a SecretList", applied(R"({"apiVersion": "v1", "kind": "SecretList", "metadata": {},
            "items": [{"data": {"pin": "$BASE64"}}]})"));
        row("a body without a kind",
            request("POST", secrets, "",
                    R"({"metadata": {"name": "b"}, "data": {"k": "$BASE64"}})"));
        row("a merge patch", patch("application/merge-patch+json",
                                   R"({"stringData": {"pin": "$PLAIN"}, "data": {"old": null}})"));
        row("a server-side apply", patch("application/apply-patch+yaml", R"({"apiVersion": "v1",
            "kind": "Secret", "metadata": {"name": "till"}, "data": {"pin": "$BASE64"}})"));
        row("a JSON patch",
            patch(jsonPatch, R"([{"op": "add", "path": "/data/pin", "value": "$BASE64"}])"));
        row("a test that fails",
            patch(jsonPatch, R"([{"op": "test", "path": "/data", "value": {"a": "$BASE64"}}])"));
        row("a patch that is refused with its text",
            patch("application/merge-patch+json", R"({"data": {"pin": ["$PLAIN"]}})"));
        row("a copy into an annotation", patch(jsonPatch, R"([
            {"op": "add", "path": "/data/pin", "value": "$BASE64"},
            {"op": "copy", "from": "/data/pin", "path": "/metadata/annotations/note"}])"));
        const Json annotate = {
            {"op", "add"},
            {"path", "/metadata/annotations/kubectl.kubernetes.io~1last-applied-configuration"},
            {"value", filled(R"({"stringData": {"pin": "$PLAIN"}})").dump()}};
        row("last-applied alone",
            patch(jsonPatch, QString::fromStdString(Json::array({annotate}).dump())));
        row("a release of Helm", request("POST", secrets, "", R"({"type": "helm.sh/release.v1",
            "metadata": {"name": "sh.helm.release.v1.a.v1"}, "data": {"release": "$BASE64"}})"));
        row("a release of Helm in a ConfigMap",
            request("POST", "/api/v1/namespaces/default/configmaps", "", R"({"metadata":
            {"name": "sh.helm.release.v1.a.v1"}, "data": {"release": "$BASE64"}})"));
        const Json secret = till(R"(, "stringData": {"pin": "$PLAIN"})").objects.front();
        row("an edit", cluster::EditObjects{{{till("").objects.front(), secret}}});
        row("a deletion by the editor", cluster::EditObjects{{{.before = secret}}});
        row("the text of a file",
            cluster::ApplyObjects{.objects = {secret}, .title = "file", .texts = {secret.dump()}});
        row("a Secret in a custom object", applied(R"({"apiVersion": "garden.example/v1",
            "kind": "Shed", "metadata": {"name": "a"}, "spec": {"objects": [
            {"apiVersion": "v1", "kind": "Secret", "stringData": {"pin": "$PLAIN"}}]}})"));
    }
    void noActKeepsAValue() {
        QFETCH(QString, act);
        Story story(cluster::makeTopology(1, 1));
        story.boot();
        story.act(till(R"(, "stringData": {"old": "harmless"})"));
        story.act(applied(R"({"apiVersion": "apiextensions.k8s.io/v1",
            "kind": "CustomResourceDefinition", "metadata": {"name": "sheds.garden.example"},
            "spec": {"group": "garden.example", "scope": "Namespaced",
            "names": {"kind": "Shed", "plural": "sheds"}, "versions": [{"name": "v1",
            "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object",
            "x-kubernetes-preserve-unknown-fields": true}}}]}})"));
        story.run(sim::seconds(5));
        story.act(*document::interventionFromJson(Json::parse(act.toStdString())));
        story.run(sim::seconds(5));
        checkWithout(story);
    }

    void noSnapshotOrBranchKeepsAValue() {
        Story other(cluster::makeTopology(1, 1));
        other.boot();
        other.act(till(R"(, "stringData": {"pin": "$PLAIN"})"));
        other.run(sim::seconds(5));
        other.act(cluster::SaveSnapshot{});
        const std::string file = cluster::packSnapshot(other.world().shelf()[0]);

        Story story(cluster::makeTopology(1, 1));
        story.boot();
        const sim::Time fork = story.world().now();
        story.run(sim::seconds(1));
        story.act(cluster::LoadSnapshot{
            .file = "a", .content = std::make_shared<std::string>(file), .anyCluster = true});
        story.act(cluster::RestoreSnapshot{.snapshot = 1});
        story.run(sim::seconds(30));
        story.history().seek(fork + sim::seconds(2));
        checkWithout(story); // its end lies behind the cursor
        story.history().seek(fork);
        story.act(cluster::Cordon{"worker-1"});
        checkWithout(story); // only the other branch has it
    }

    void keysStayAndTheYamlNamesWhatItLeavesOut() {
        Story story(cluster::makeTopology(1, 1));
        story.boot();
        story.act(till(R"(, "stringData": {"pin": "$PLAIN"})"));
        story.run(sim::seconds(5));
        history::History history = tests::opened(document::forSharing(saved(story)).document);
        history.advance(history.now() + sim::seconds(30));
        QVERIFY(history
                    .act(applied(R"({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"},
                        "spec": {"containers": [{"name": "a", "image": "a:1", "env": [{"name": "P",
                        "valueFrom": {"secretKeyRef": {"name": "till", "key": "pin"}}}]}]}})"))
                    .ok());
        history.advance(history.now() + sim::seconds(40));
        QCOMPARE(cluster::pictureOf(history.world()).pods.front().phase, "Running");
        const manifest::ClusterYaml yaml = manifest::yamlToApply(history.world().storeRoot());
        QCOMPARE(yaml.leftOut, std::vector<std::string>{"Secret default/till"});
        QVERIFY(yaml.text.starts_with("# Left out"));
        QVERIFY(yaml.text.find("kind: Secret") == std::string::npos);
        QVERIFY(yaml.text.find("kind: Pod") != std::string::npos);
    }

    void aDocumentWithoutValuesStaysAsItIs() {
        Story story(cluster::makeTopology(1, 1));
        story.boot();
        story.deploy("web", 1);
        story.act(till(""));
        story.run(sim::seconds(5));
        const document::Document whole = saved(story);
        QVERIFY(document::forSharing(whole).document == whole);
    }

    void aTypedPasswordGoesAlthoughNoSecretExists_data() {
        QTest::addColumn<QString>("line");
        for (const char* line :
             {"echo %1 > db.yaml", "echo %1 >> .kube/config", "touch /tmp/%1",
              "ssh worker-1 'echo %1 > /opt/note'", "curl http://me:%1@worker-1/?token=%1",
              "ssh worker-1 'echo kind: Secret %1 > /etc/kubernetes/manifests/a.yaml'", "%1"})
            QTest::newRow(line) << line;
    }
    void aTypedPasswordGoesAlthoughNoSecretExists() {
        QFETCH(QString, line);
        Story story(cluster::makeTopology(1, 1));
        story.boot();
        story.act(cluster::ExecInContainer{.pod = "node/kubectl",
                                           .command = {"bash"},
                                           .opensStdin = true,
                                           .tty = true,
                                           .session = "terminal",
                                           .inWindow = true});
        story.act(cluster::WriteToContainer{.pod = "node/kubectl",
                                            .session = "terminal",
                                            .bytes = line.arg(value).toStdString() + '\n'});
        story.run(sim::seconds(30));

        const document::Document whole = saved(story);
        const document::SharedDocument shared = document::forSharing(whole);
        QVERIFY(hasValue(whole));
        QVERIFY(shared.lacksTyping && !shared.lacksSecrets);
        QVERIFY(!hasValue(shared.document));
    }
};

MAQUETA_TEST(SecretsTest)
#include "secrets_test.moc"
