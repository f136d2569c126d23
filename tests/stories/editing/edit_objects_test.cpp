// An edit goes through the API and changes only what differs. What was built leaves as manifests.
#include "base/strings.h"
#include "stories/editing/editing_story.h"

#include "application/editing/new_object.h"
#include "document/replay.h"
#include "test_program.h"

using namespace maqueta;
using base::Json;
using tests::EditingStory;

class EditObjectsStory : public QObject {
    Q_OBJECT

    static inline const std::string web = R"(# The shop's front.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels: &labels {app: 'web'}   # once for all
spec:
  replicas: 2
  selector: {matchLabels: *labels}
  template:
    metadata: {labels: *labels}
    spec:
      hostname: "front"
      containers:
      - name: c
        image: web:v1
        env: [{name: A, value: "1"}, {name: B, value: "2"}]
        resources: {requests: {cpu: 0.1}}
)";
    static inline const std::string service = R"(apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80}]}
)";
    static constexpr const char* container = "/spec/template/spec/containers/0";

    static Json configMap(const std::string& name) {
        return {{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"metadata", {{"name", name}}}};
    }
    static cluster::ObjectEdit withImage(const Json& before, const char* image) {
        Json after = before;
        after[Json::json_pointer(container)]["image"] = image;
        return {before, after};
    }

private Q_SLOTS:
    void whatSomebodyElseChangedMeanwhileStays() {
        EditingStory story;
        story.open(web);
        const Json before = story.written("Deployment", "web");
        story.act(cluster::ScaleObject{.name = "web", .replicas = 3});
        story.act(cluster::SetImage{.name = "web", .container = {}, .image = "web:v2"});
        Json after = before;
        after[Json::json_pointer(container)]["env"].erase(0);
        QCOMPARE(story.edit({{{before, after}}}), "");
        QCOMPARE(story.live("Deployment", "web", "/spec/replicas"), "3");
        const Json now = story.written("Deployment", "web")[Json::json_pointer(container)];
        QCOMPARE(now["image"].dump(), R"("web:v2")");
        QCOMPARE(now["env"].dump(), R"([{"name":"B","value":"2"}])");
    }

    void aHiddenDefaultDoesNotContradictAChange() {
        EditingStory story;
        story.open(web + "---\n" + service);
        QCOMPARE(
            story.change("Deployment", "web", R"({"spec": {"strategy": {"type": "Recreate"}}})"),
            "");
        QCOMPARE(story.live("Deployment", "web", "/spec/strategy"), R"({"type":"Recreate"})");
        const std::string address = story.live("Service", "web", "/spec/clusterIP");
        QCOMPARE(story.change("Service", "web", R"({"spec": {"type": null}})"), "");
        QCOMPARE(story.live("Service", "web", "/spec/type"), R"("ClusterIP")");
        QCOMPARE(story.live("Service", "web", "/spec/clusterIP"), address);
        // A default that a person writes down stays in sight, and starts no rollout.
        QCOMPARE(story.change("Deployment", "web", R"({"spec": {"revisionHistoryLimit": 10}})"),
                 "");
        QVERIFY(story.written("Deployment", "web")["spec"].contains("revisionHistoryLimit"));
        story.run(sim::seconds(2));
        QCOMPARE(story.live("Deployment", "web",
                            "/metadata/annotations/deployment.kubernetes.io~1revision"),
                 R"("1")");
    }

    void aFieldCanBeRemovedHoweverTheObjectWasMade() {
        EditingStory story;
        story.open(R"(
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: gadgets.example.org}
spec:
  group: example.org
  names: {kind: Gadget, plural: gadgets}
  scope: Namespaced
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object,
              x-kubernetes-preserve-unknown-fields: true}}}]
---
{apiVersion: example.org/v1, kind: Gadget, metadata: {name: mine}, spec: {size: 3, hue: red}}
---
{apiVersion: v1, kind: Pod, metadata: {name: p, labels: {a: b}},
 spec: {containers: [{name: c, image: "a:1"}]}}
---
{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {a: "1", b: "2"}}
)");
        QCOMPARE(story.change("Gadget", "mine", R"({"spec": {"hue": null}})"), "");
        QCOMPARE(story.live("Gadget", "mine", "/spec"), R"({"size":3})");
        QCOMPARE(story.change("Node", "worker-1", R"({"metadata": {"labels": {"disk": "ssd"}},
            "spec": {"taints": [{"key": "mine", "effect": "NoSchedule"}]}})"),
                 "");
        QCOMPARE(
            story.change("Node", "worker-1",
                         R"({"metadata": {"labels": {"disk": null}}, "spec": {"taints": null}})"),
            "");
        QCOMPARE(story.live("Node", "worker-1", "/metadata/labels/disk"), "null");
        QCOMPARE(story.live("Node", "worker-1", "/spec/taints"), "null");
        QCOMPARE(story.change("Pod", "p", R"({"metadata": {"labels": null}, "spec": {
            "containers": [{"name": "c", "image": "a:2"}],
            "tolerations": [{"key": "k", "operator": "Exists"}]}})"),
                 "");
        QCOMPARE(story.written("Pod", "p").dump(),
                 Json::parse(R"({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "p", "namespace": "default"},
            "spec": {"containers": [{"name": "c", "image": "a:2"}],
            "tolerations": [{"key": "k", "operator": "Exists"}]}})")
                     .dump());
        Json typed =
            Json::parse(R"({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"},
            "stringData": {"a": "1", "b": "2"}})");
        const Json before = typed;
        typed["stringData"].erase("a");
        QCOMPARE(story.edit({{{before, typed}}}), "");
        QCOMPARE(story.live("Secret", "s", "/data"), R"({"b":"Mg=="})");
        const Json pod = story.written("Pod", "p");
        QCOMPARE(
            story.edit(
                {{{.before = pod}, {.after = pod}, {.before = story.written("Gadget", "mine")}}}),
            "");
        QVERIFY(story.stored("Pod", "p") && !story.stored("Gadget", "mine"));
    }

    void anObjectIsReplacedOnceItsFinalizerHasLetItGo() {
        EditingStory story;
        const Json claim = application::newObject("PersistentVolumeClaim", {}, {}).edits[0].after;
        QCOMPARE(story.edit({{{.after = claim}}}), "");
        Json other = claim;
        other["spec"]["storageClassName"] = "slow";
        QCOMPARE(story.edit({{{.before = claim}, {.after = other}}}), "");
        QCOMPARE(story.written("PersistentVolumeClaim", "data").dump(), other.dump());
    }

    void theFirstRefusalEndsTheAct() {
        EditingStory story;
        QVERIFY(story
                    .edit({{{.after = configMap("a")},
                            {.after = configMap("a")},
                            {.after = configMap("c")}}})
                    .starts_with("AlreadyExists"));
        story.run(sim::seconds(2));
        QVERIFY(story.stored("ConfigMap", "a") && !story.stored("ConfigMap", "c"));
        QCOMPARE(story.edit({{{configMap("a"), configMap("b")}}}),
                 "an edit cannot change the name of an object");
        QCOMPARE(story.edit({}), "the edit names no object");
        for (const char* odd :
             {"7", "[]", "{}", R"({"apiVersion": "v1", "kind": "ConfigMap", "metadata": 1})"}) {
            QVERIFY2(!story.edit({{{.after = Json::parse(odd)}}}).empty(), odd);
            QVERIFY2(!story.edit({{{configMap("a"), Json::parse(odd)}}}).empty(), odd);
        }
        QVERIFY(story.change("ConfigMap", "a", R"({"dta": {}})").find("unknown field") !=
                std::string::npos);
    }

    void editsKeepTheirOrderWhileTheApiIsAway() {
        EditingStory story;
        story.act(cluster::PullCable{"control-plane-1"});
        story.act(cluster::EditObjects{{{.after = configMap("a")}}});
        story.run(sim::seconds(3));
        story.act(cluster::PlugCable{"control-plane-1"});
        Json after = configMap("a");
        after["data"]["k"] = "v";
        QCOMPARE(story.edit({{{configMap("a"), after}}}), "");
        QCOMPARE(story.live("ConfigMap", "a", "/data/k"), R"("v")");
    }

    void aLaterApplyOfTheFileTakesTheEditBack() {
        EditingStory story;
        story.open(web);
        const Json first = story.written("Deployment", "web");
        QCOMPARE(story.change("Deployment", "web",
                              R"({"spec": {"minReadySeconds": 4, "replicas": null}})"),
                 "");
        story.open(web);
        QCOMPARE(story.written("Deployment", "web").dump(), first.dump());
    }

    void theSentenceIsDerivedFromTheEdits() {
        const Json before = tests::Story::deployment("web", 1, "1", "1Mi");
        const auto said = [](std::vector<cluster::ObjectEdit> edits) {
            return cluster::describe(cluster::EditObjects{std::move(edits)});
        };
        QCOMPARE(said({withImage(before, "web:v2")}), "change the image of Deployment default/web");
        QCOMPARE(said({{.after = configMap("a")}}), "create ConfigMap default/a");
        QCOMPARE(said({{.before = configMap("a")}, {.before = before}}),
                 "delete ConfigMap default/a, and 1 more");
        QCOMPARE(said({{.after = configMap("b")}, {.before = configMap("a")}}),
                 "rename ConfigMap default/a to b");
        const cluster::Intervention act =
            cluster::EditObjects{{withImage(before, "x"), {.after = configMap("a")}}};
        QVERIFY(*document::interventionFromJson(document::toJson(act)) == act);
    }

    void anUnchangedObjectKeepsItsText_data() {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("saved");
        const QString both = QString::fromStdString(web + "---\n" + service);
        const QString windows = QString(both).replace("\n", "\r\n");
        const QString json =
            R"({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}})";
        const QString comments =
            "# Licence\n---\n" + both + "--- # jobs\n" + json + "\n---\n# end\n";
        QTest::newRow("two objects") << both << both;
        QTest::newRow("from Windows") << QChar(0xfeff) + windows << windows;
        QTest::newRow("comments between separators") << comments << comments;
        QTest::newRow("without a last line break") << both.chopped(1) << both;
        QTest::newRow("JSON") << json << "---\n" + json + "\n";
        QTest::newRow("a List") << R"({"apiVersion": "v1", "kind": "List", "items": [)" + json +
                                       "]}"
                                << "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n";
        const QString given = R"({apiVersion: v1, kind: Namespace, metadata: {name: team}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1024Mi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: a}],
 volumes: [{name: d, persistentVolumeClaim: {claimName: data}}]}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: j},
 spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: a}]}}}}
---
{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {a: b}}
)";
        QTest::newRow("what the cluster gave is no change") << given << "---\n" + given;
    }
    void anUnchangedObjectKeepsItsText() {
        QFETCH(QString, file);
        QFETCH(QString, saved);
        EditingStory story;
        story.open(file.toStdString());
        story.run(sim::seconds(10));
        QCOMPARE(story.saved(), saved.toStdString());
        document::Document document;
        document.topology = story.history().startTopology();
        auto again = document::fromText(
            document::fileText(document::kept(document, story.history(), base::untranslated)), "a");
        QCOMPARE(document::manifestsOf(document::replay(*again, {})->history).text,
                 saved.toStdString());
    }

    void aChangedObjectKeepsTheRestOfItsText() {
        EditingStory story;
        story.open(web + "---\n" + service);
        QCOMPARE(story.edit({{withImage(story.written("Deployment", "web"), "web:v2")}}), "");
        QCOMPARE(document::originalText(*story.stored("Deployment", "web"), story.history()), "");
        QCOMPARE(story.saved(), base::replaced(web, "web:v1", "web:v2") + "---\n" + service);
        QCOMPARE(story.edit({{withImage(story.written("Deployment", "web"), "web:v1")}}), "");
        QCOMPARE(document::originalText(*story.stored("Deployment", "web"), story.history()), web);
        story.act(cluster::ScaleObject{.name = "web", .replicas = 3});
        story.run(sim::seconds(1));
        QVERIFY(story.saved().find("replicas: 3") != std::string::npos);
    }

    void whatAnAutoscalerChoseIsNotSaved() {
        EditingStory story;
        const std::string file = web + R"(---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web},
       minReplicas: 3, maxReplicas: 4}
)";
        story.open(file);
        QVERIFY(story.runUntilAvailable("web", 3));
        QCOMPARE(story.saved(), file);
    }
};

MAQUETA_TEST(EditObjectsStory)
#include "edit_objects_test.moc"
