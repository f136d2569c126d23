// New objects run at once, Expose makes a Service, and a renamed object keeps what refers to it.
#include "stories/editing/editing_story.h"

#include "application/editing/expose.h"
#include "application/editing/new_object.h"
#include "application/editing/rename.h"
#include "test_program.h"

using namespace maqueta;
using application::ObjectId;
using base::Json;
using tests::EditingStory;

class NewObjectsStory : public QObject {
    Q_OBJECT

    static constexpr const char* shop = R"(
{apiVersion: v1, kind: ConfigMap, metadata: {name: conf}, data: {URL: 'redis://db:pw@db:6379/db'}}
---
{apiVersion: v1, kind: Secret, metadata: {name: keys}, stringData: {pin: "1"}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, version: v1}, annotations: {maqueta.dev/calls: "db:6379"}}
    spec:
      containers:
      - name: web
        image: web:1
        ports: [{containerPort: 80}, {containerPort: 53, protocol: UDP}]
        envFrom: [{configMapRef: {name: conf}}]
        env: [{name: DB_HOST, value: db}, {name: DB_USER, value: db},
              {name: PIN, valueFrom: {secretKeyRef: {name: keys, key: pin}}}]
        resources: {requests: {cpu: 100m}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: peers
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: c, image: "redis:7", ports: [{containerPort: 6379}]}]}
  volumeClaimTemplates:
  - {metadata: {name: data},
     spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: peers},
 spec: {clusterIP: None, selector: {app: db}, ports: [{port: 6379}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: db},
 spec: {selector: {app: db}, ports: [{port: 6379}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: front},
 spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: in},
 spec: {defaultBackend: {service: {name: front, port: {number: 80}}}}}
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: auto},
 spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 2}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: fence},
 spec: {podSelector: {matchLabels: {app: db}},
        ingress: [{from: [{podSelector: {matchExpressions: [
            {key: app, operator: In, values: [web]}]}}]}]}}
)";

    static std::string renamed(EditingStory& story, const char* kind, const char* from,
                               const char* to) {
        const auto act = application::rename(story.graph(), {kind, "default", from}, to);
        return act ? story.edit(*act) : act.error().message;
    }
    static std::int64_t answersOf(EditingStory& story, const std::string& service) {
        story.act(cluster::SetVisitors{
            .name = service, .to = "service/default/" + service, .perSecond = 5});
        story.run(sim::seconds(3));
        for (const auto& visitors : story.picture().visitors)
            if (visitors.name == service) return visitors.answered;
        return 0;
    }

private Q_SLOTS:
    void everyKindIsValidTwiceAndJoinsNothing() {
        EditingStory story;
        for (int round = 0; round < 2; ++round)
            for (const std::string_view kind : application::newKinds)
                QCOMPARE(story.edit(application::newObject(kind, {}, story.graph())), "");
        QVERIFY(application::newObject("Role", {}, story.graph()).edits.empty());
        story.run(sim::minutes(1));
        for (const application::Edge& edge : story.graph().edges)
            QCOMPARE(edge.from.name, edge.to.name + "-headless");
        for (const cluster::PodPicture& pod : story.picture().pods)
            QCOMPARE(pod.name + ' ' + pod.phase,
                     pod.name + (pod.workloadKind == "Job" ? " Succeeded" : " Running"));
        for (const auto& [kind, name] : {std::pair{"Deployment", "hello"},
                                         {"StatefulSet", "db"},
                                         {"DaemonSet", "agent"},
                                         {"Pod", "alone"}}) {
            const auto act = application::expose(story.graph(), {kind, "default", name},
                                                 {.type = "LoadBalancer"});
            QCOMPARE(story.edit(*act), "");
            story.run(sim::seconds(5));
            QVERIFY2(answersOf(story, name) > 0, name);
        }
        const std::string saved = story.saved();
        for (const char* noise :
             {"status", "uid", "clusterIP: 1", "nodePort", "ipFamil", "dnsPolicy", "protocol",
              "kube-api-access", "annotations", "finalizers", "{}", "null"})
            QVERIFY2(saved.find(noise) == std::string::npos, (noise + ('\n' + saved)).c_str());
    }

    void aNewObjectIsWrittenAsItWasMade() {
        EditingStory story;
        for (const std::string_view kind : application::newKinds) {
            const cluster::EditObjects act = application::newObject(kind, {}, story.graph());
            const Json& made = act.edits.front().after;
            QCOMPARE(story.edit(act), "");
            if (kind != "Secret")
                QCOMPARE(story.written(made["kind"], made["metadata"]["name"]).dump(), made.dump());
        }
    }

    void aNewWorkloadAvoidsWhatASelectorWaitsFor() {
        EditingStory story;
        story.open("{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {selector: {app: "
                   "hello}, ports: [{port: 80}]}}");
        const Json made = application::newObject("Deployment", {}, story.graph()).edits[0].after;
        QCOMPARE(made["metadata"]["name"].dump(), R"("hello-2")");
    }

    void exposeTakesTheSelectorAndEveryPort() {
        EditingStory story;
        story.open(shop);
        const ObjectId web{"Deployment", "default", "web"};
        QCOMPARE(story.edit(*application::expose(story.graph(), web)), "");
        QCOMPARE(story.written("Service", "web")["spec"].dump(),
                 Json::parse(R"({"selector": {"app": "web"}, "ports": [
            {"name": "port-1", "port": 80, "targetPort": 80},
            {"name": "port-2", "port": 53, "targetPort": 53, "protocol": "UDP"}]})")
                     .dump());
        QCOMPARE(
            story.edit(*application::expose(story.graph(), web, {.port = 8080, .targetPort = 80})),
            "");
        QCOMPARE(story.written("Service", "web-2")["spec"]["ports"].dump(),
                 R"([{"port":8080,"targetPort":80}])");
        QCOMPARE(story.edit(application::newObject("Job", {}, story.graph())), "");
        QCOMPARE(application::expose(story.graph(), {"Job", "default", "migrate"}).error().message,
                 "migrate declares no port");
    }

    void whatIsRenamedKeepsItsEdges() {
        EditingStory story;
        story.open(shop);
        const std::size_t edges = story.graph().edges.size();
        QVERIFY(story.graph().problems.empty());
        for (const auto& [kind, from, to] : {std::array{"ConfigMap", "conf", "options"},
                                             {"Secret", "keys", "pins"},
                                             {"Service", "db", "store"},
                                             {"Service", "front", "door"},
                                             {"Deployment", "web", "shop"}}) {
            QCOMPARE(renamed(story, kind, from, to), "");
            QVERIFY2(story.stored(kind, to) && !story.stored(kind, from), from);
            QVERIFY2(story.graph().problems.empty(), from);
            QCOMPARE(story.graph().edges.size(), edges);
        }
        QCOMPARE(story.live("Service", "door", "/spec/selector"), R"({"app":"shop"})");
        QCOMPARE(story.live("ConfigMap", "options", "/data/URL"),
                 "\"redis://db:pw@store:6379/db\"");
        QCOMPARE(story.live("Deployment", "shop", "/spec/template/spec/containers/0/env/0/value"),
                 R"("store")");
        QCOMPARE(story.live("Deployment", "shop", "/spec/template/spec/containers/0/env/1/value"),
                 R"("db")");
        QVERIFY(story.runUntilAvailable("shop", 1));
    }

    void aFreshStatefulSetTakesItsServiceAlong() {
        EditingStory story;
        QCOMPARE(story.edit(application::newObject("StatefulSet", {}, story.graph())), "");
        QCOMPARE(renamed(story, "StatefulSet", "db", "cache"), "");
        QCOMPARE(story.live("StatefulSet", "cache", "/spec/serviceName"), R"("cache-headless")");
        QCOMPARE(story.live("Service", "cache-headless", "/spec/selector"), R"({"app":"cache"})");
    }

    void renamingIsRefusedWhereItWouldLoseSomething() {
        EditingStory story;
        story.open(shop);
        story.run(sim::seconds(10));
        QCOMPARE(renamed(story, "StatefulSet", "db", "x"),
                 "the claims of db carry its name, so its pods would start with empty disks");
        QCOMPARE(renamed(story, "Service", "peers", "x"),
                 "StatefulSet db names it in spec.serviceName, and that field cannot change");
        QCOMPARE(renamed(story, "Service", "front", "db"), "the name db is taken");
        QVERIFY(!renamed(story, "PersistentVolumeClaim", "data-db-0", "x").empty());
        QCOMPARE(story.edit(application::newObject("Namespace", {}, story.graph())), "");
        QCOMPARE(story.edit(application::newObject("Secret", "team", story.graph())), "");
        QCOMPARE(application::rename(story.graph(), {"Namespace", "", "team"}, "x").error().message,
                 "everything in team would be deleted with it");
    }
};

MAQUETA_TEST(NewObjectsStory)
#include "new_objects_test.moc"
