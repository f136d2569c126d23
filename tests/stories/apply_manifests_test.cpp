// What people have in their files, applied as kubectl 1.32 applies it.
#include "api/codec/codec.h"
#include "document/document.h"
#include "manifest/review.h"
#include "stories/story.h"
#include "test_program.h"

using namespace maqueta;
using cluster::ApplyObjects;
using tests::Story;

namespace {

std::vector<base::Json> objectsIn(const std::string& yaml) {
    const auto read = manifest::readManifestText(yaml, "story.yaml");
    if (!read) qFatal("%s", read.error().text().c_str());
    std::vector<base::Json> objects;
    for (const auto& object : *read) objects.push_back(object.json);
    return objects;
}

constexpr const char* sheep = R"(
apiVersion: farm.example.com/v1
kind: Sheep
metadata: {name: dolly}
spec: {wool: 3}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: sheep.farm.example.com}
spec:
  group: farm.example.com
  scope: Cluster
  names: {kind: Sheep, plural: sheep}
  versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
)";

} // namespace

class ApplyManifestsTest : public QObject {
    Q_OBJECT

    // What was answered since the last call, object by object.
    struct Said {
        std::string object, verb, message;
        bool ok = false;
    };
    std::size_t heard_ = 0;
    std::vector<Said> apply(Story& story, ApplyObjects what) {
        heard_ = story.beats().size();
        story.act(std::move(what));
        story.run(sim::seconds(15));
        std::vector<Said> said;
        for (std::size_t i = heard_; i < story.beats().size(); ++i) {
            const cluster::Beat& b = story.beats()[i];
            if (b.kind == cluster::BeatKind::RequestAnswered)
                said.push_back(
                    {b.object, *b.field("verb"), *b.field("message"), *b.field("ok") == "yes"});
        }
        return said;
    }
    std::vector<Said> apply(Story& story, const std::string& yaml) {
        return apply(story, ApplyObjects{.objects = objectsIn(yaml), .title = "file"});
    }
    static const store::KeyValue* stored(const store::Root& root, const char* key) {
        return root.table.find(base::Text(key));
    }

private Q_SLOTS:
    void aCustomResourceNeedsItsDefinition() {
        Story story(cluster::makeTopology(1, 0));
        story.boot();
        const auto objects = objectsIn(sheep);
        auto said = apply(story, ApplyObjects{.objects = {objects[0]}, .title = "alone"});
        QCOMPARE(said.size(), std::size_t(1));
        QVERIFY(!said[0].ok);
        QCOMPARE(said[0].message, "no matches for kind \"Sheep\" in version \"farm.example.com/v1\""
                                  "; ensure CRDs are installed first");
        // Together they are accepted in either order, and the definition says where it is kept.
        said = apply(story, sheep);
        QCOMPARE(said.size(), std::size_t(2));
        for (const Said& one : said) QVERIFY2(one.ok, one.message.c_str());
        QVERIFY(stored(story.world().storeRoot(), "/registry/farm.example.com/sheep/dolly"));
        said = apply(story, sheep);
        for (const Said& one : said) QCOMPARE(one.verb, "unchanged");
    }

    void misspeltFieldsAreRefusedByName() {
        Story story(cluster::makeTopology(1, 1));
        story.boot();
        const auto said = apply(story, R"(
apiVersion: v1
kind: Pod
metadata: {name: a}
spec: {nodeselector: {a: b}, containers: [{name: c, image: "c:1"}]}
---
apiVersion: v1
kind: Service
metadata: {name: s}
spec: {ports: [{port: 80, targetport: 8080}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: m}
data: {port: 80}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: good}
data: {port: "80"}
)");
        QCOMPARE(said.size(), std::size_t(4));
        QVERIFY(said[0].message.ends_with(
            "strict decoding error: unknown field \"spec.nodeselector\""));
        QVERIFY(said[1].message.ends_with(
            "strict decoding error: unknown field \"spec.ports[0].targetport\""));
        QVERIFY(said[2].message.ends_with(
            "cannot unmarshal number into Go struct field ConfigMap.data of type string"));
        QVERIFY(said[3].ok);
        QVERIFY(!stored(story.world().storeRoot(), "/registry/pods/default/a"));
    }

    void whatAClusterPrintedCanBeAppliedAgain() {
        constexpr const char* got = R"(
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: default
  uid: 1b4b9a3c-0000-4000-8000-000000000001
  resourceVersion: "123456"
  generation: 7
  creationTimestamp: "2024-01-01T00:00:00Z"
  annotations: {deployment.kubernetes.io/revision: "3"}
  managedFields: [{manager: kubectl, operation: Update, apiVersion: apps/v1}]
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {creationTimestamp: null, labels: {app: web}}
    spec: {containers: [{name: c, image: "web:1", resources: {}}]}
status: {replicas: 2, availableReplicas: 2}
)";
        Story story(cluster::makeTopology(1, 2));
        story.boot();
        auto said = apply(story, got);
        QVERIFY2(said.at(0).ok, said.at(0).message.c_str());
        QVERIFY(story.runUntil([&] { return story.available("web") == 2; }, sim::seconds(60)));
        // It is there now, and has changed since that version.
        said = apply(story, got);
        QVERIFY2(said.at(0).ok, said.at(0).message.c_str());
        // So is what this cluster itself prints.
        const store::Root root = story.world().storeRoot();
        const auto* kv = stored(root, "/registry/deployments/default/web");
        QVERIFY(kv);
        base::Json own = api::encode(api::objectAs<api::Deployment>(*kv->value), kv->modRevision);
        own["spec"]["replicas"] = 1;
        said = apply(story, ApplyObjects{.objects = {own}, .title = "own"});
        QVERIFY2(said.at(0).ok, said.at(0).message.c_str());
        QCOMPARE(said.at(0).verb, "configured");
        QVERIFY(story.runUntil([&] { return story.available("web") == 1; }, sim::seconds(60)));
    }

    // Its annotation would be longer than all annotations of an object may be.
    void largeDefinitionsCanBeCreated() {
        std::vector<base::Json> objects = objectsIn(sheep);
        base::Json& schema = objects[1]["spec"]["versions"][0]["schema"]["openAPIV3Schema"];
        schema["description"] = std::string(300'000, 'x');
        Story story(cluster::makeTopology(1, 0));
        story.boot();
        for (const char* verb : {"created", "unchanged"}) {
            const auto said = apply(story, ApplyObjects{.objects = objects, .title = "large"});
            QCOMPARE(said.size(), std::size_t(2));
            for (const Said& one : said) {
                QVERIFY2(one.ok, one.message.c_str());
                QCOMPARE(one.verb, verb);
            }
        }
    }

    void theReviewNamesThePlace() {
        const auto reviewed = [](const char* text) {
            auto objects = manifest::readManifestText(text, "f.yaml");
            if (!objects) qFatal("%s", objects.error().text().c_str());
            return manifest::review(*std::move(objects), nullptr);
        };
        const manifest::Review job =
            reviewed("apiVersion: batch/v1\nkind: Job\nmetadata: {name: j}\nspec:\n  template:\n"
                     "    spec:\n      restartPolicy: Never\n      containers:\n"
                     "      - {name: c, image: i,\n         requests: {cpu: 1}}\n");
        QCOMPARE(job.refused.size(), std::size_t{1});
        QCOMPARE(job.refused[0].line, 10);
        // The definition comes with the object, whatever their order.
        QVERIFY2(reviewed(sheep).refused.empty(), "the definition is in the same text");
    }
};

MAQUETA_TEST(ApplyManifestsTest)
#include "apply_manifests_test.moc"
