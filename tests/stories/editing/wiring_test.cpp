// An arrow writes a field that the API takes, and says beforehand what happens to the pods.
#include "application/editing/new_object.h"
#include "application/wiring/wire.h"
#include "stories/editing/editing_story.h"
#include "test_program.h"

#include <algorithm>
#include <set>

using namespace maqueta;

class WiringStory : public QObject {
    Q_OBJECT

    using Id = application::ObjectId;
    using Use = application::Use;
    using Wire = application::Wire;
    using EditingStory = tests::EditingStory;

    static Id id(const char* kind, const char* name, const char* ns = "default") {
        return {kind, ns, name};
    }
    static QString words(const Wire& wire) {
        std::string all = wire.says.text();
        for (const base::Sentence& effect : wire.effects) all.append(" | ").append(effect.text());
        return QString::fromStdString(all);
    }
    // Returns why the wire or the API refuses, or "".
    static QString send(EditingStory& story, const Wire& wire) {
        if (!wire) return "refused: " + words(wire);
        const std::string refusal = story.edit(wire.act);
        story.run(sim::seconds(1));
        return refusal.empty() ? "" : words(wire) + ": " + QString::fromStdString(refusal);
    }
    static Id drop(EditingStory& story, const std::string& kind, const Id& onto = {}) {
        const Wire wire = application::wireNew(story.graph(), kind, onto);
        const QString refusal = send(story, wire);
        if (!refusal.isEmpty()) QTest::qFail(qPrintable(refusal), __FILE__, __LINE__);
        return wire.made;
    }
    static bool joined(const application::Graph& graph, const Id& from, const Id& to) {
        if (const auto* claim = graph.find(from)->as<application::Claim>())
            return claim->volume == to;
        return std::any_of(graph.edges.begin(), graph.edges.end(),
                           [&](const auto& edge) { return edge.from == from && edge.to == to; });
    }
    // Returns the graph of one workload called web, and of the ConfigMap called settings.
    static std::shared_ptr<const application::Graph> webWith(const char* kind, const char* patch) {
        const application::Graph none;
        base::Json web = application::newObject(kind, "", none, "web").edits[0].after;
        web.merge_patch(base::Json::parse(patch));
        return application::graphOf(
            {web, application::newObject("ConfigMap", "", none).edits[0].after});
    }
    static std::int64_t answered(const EditingStory& story) {
        return story.picture().visitors.at(0).answered;
    }

private Q_SLOTS:
    void aServiceOnAWorkloadWithoutPortsHasItsNameAndThePortOfItsImage() {
        for (const auto& [image, port] : {std::pair("redis:7", 6379), std::pair("busybox", 80)}) {
            base::Json patch;
            patch["spec"]["template"]["spec"]["containers"][0] = {{"name", "c"}, {"image", image}};
            const Wire wire = application::wireNew(*webWith("Deployment", patch.dump().c_str()),
                                                   "Service", id("Deployment", "web"));
            QCOMPARE(wire.made.name, "web");
            const base::Json& made = wire.act.edits.at(0).after["spec"]["ports"][0];
            QCOMPARE(made.value("port", 0), port);
            QCOMPARE(made.value("targetPort", 0), port);
        }
    }

    void theLabelSaysWhatHappensToThePods_data() {
        QTest::addColumn<QString>("kind");
        QTest::addColumn<QString>("patch");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* kind, const char* spec, const char* says) {
            QTest::addRow("%s %s", kind, spec)
                << kind << QString(R"({"spec": {%1}})").arg(spec) << says;
        };
        row("Deployment", R"("replicas": 3)", "The 3 pods are replaced, one by one.");
        row("Deployment", R"("replicas": 8)", "The 8 pods are replaced, up to 4 at a time.");
        row("Deployment", R"("replicas": null)", "One pod is replaced.");
        row("Deployment", R"("replicas": 0)", "No pod is replaced.");
        row("Deployment", R"("strategy": {"rollingUpdate": {"maxSurge": "100%"}})",
            "The 2 pods are replaced, all at once.");
        row("Deployment", R"("strategy": {"type": "Recreate"})",
            "All pods stop before the new ones start.");
        row("Deployment", R"("paused": true)", "The rollout is paused, so the pods stay for now.");
        row("StatefulSet",
            R"("replicas": 5, "updateStrategy": {"rollingUpdate": {"partition": 3}})",
            "The 2 pods are replaced, one by one.");
        row("StatefulSet", R"("updateStrategy": {"type": "OnDelete"})",
            "The pods stay as they are until they are deleted.");
        row("DaemonSet", "", "The pods are replaced, node by node.");
        row("CronJob", "", "Only the next Jobs get it.");
        row("Job", "", "The Job is deleted, made anew, and runs again.");
        row("Pod", "", "The pod is deleted and made anew.");
    }
    void theLabelSaysWhatHappensToThePods() {
        QFETCH(QString, kind);
        QFETCH(QString, patch);
        QFETCH(QString, says);
        const Wire wire =
            application::wire(*webWith(qPrintable(kind), qPrintable(patch)),
                              id(qPrintable(kind), "web"), id("ConfigMap", "settings"));
        QCOMPARE(words(wire).section(" | ", 0, 0), "web reads settings as environment");
        QCOMPARE(words(wire).section(" | ", -1), says);
    }

    void everyKindOfWorkloadTakesEveryArrowAndGivesItBack() {
        EditingStory story;
        const Id service = drop(story, "Service", drop(story, "Deployment"));
        const std::vector<Id> ends{service, drop(story, "ConfigMap"), drop(story, "Secret"),
                                   drop(story, "PersistentVolumeClaim")};
        for (const char* kind :
             {"Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob", "Pod"}) {
            const Id from = drop(story, kind);
            const base::Json before = *story.graph().find(from)->manifest;
            for (const Id& to : ends)
                for (const Use use : {Use::Environment, Use::Files}) {
                    if (from.kind == "StatefulSet" && to == ends.back() && use != Use::Files)
                        continue;
                    QCOMPARE(send(story, application::wire(story.graph(), from, to, use)), "");
                    QVERIFY2(joined(story.graph(), from, to), (from.text() + to.text()).c_str());
                    QVERIFY(
                        words(application::wire(story.graph(), from, to, use)).endsWith("already"));
                    QCOMPARE(send(story, application::unwire(story.graph(), from, to)), "");
                    QCOMPARE(story.graph().find(from)->manifest->dump(), before.dump());
                }
        }
    }

    void everyKindThatIsDroppedOnAnyOtherIsTakenByTheApiOrRefusedBeforehand() {
        int wired = 0;
        for (const std::string_view under : application::newKinds) {
            EditingStory story;
            const Id onto = drop(story, std::string(under));
            for (const std::string_view kind : application::newKinds) {
                const Wire wire = application::wireNew(story.graph(), std::string(kind), onto);
                QVERIFY(!wire.says.empty());
                if (!wire) continue;
                QCOMPARE(send(story, wire), "");
                if (wire.made.empty()) continue; // It has become a claim template.
                QVERIFY2(story.graph().find(wire.made), qPrintable(words(wire)));
                if (under == "Namespace" && !wire.made.ns.empty())
                    QCOMPARE(wire.made.ns, onto.name);
                if (wire.effects.empty() || kind == "Ingress") continue;
                QVERIFY2(joined(story.graph(), onto, wire.made) ||
                             joined(story.graph(), wire.made, onto),
                         qPrintable(words(wire)));
                ++wired;
            }
        }
        QVERIFY2(wired >= 60, qPrintable(QString::number(wired)));
    }

    void visitorsGetAnswersFromAnApplicationOfDropsAndArrows() {
        EditingStory story;
        const Id web = drop(story, "Deployment"), db = drop(story, "StatefulSet");
        drop(story, "ConfigMap", web);
        QCOMPARE(
            words(application::wireNew(story.graph(), "PersistentVolumeClaim", db)),
            "Each pod of db gets a claim of its own, at /data | Claim templates cannot change. | "
            "The StatefulSet is deleted and made anew, so all its pods stop.");
        drop(story, "PersistentVolumeClaim", db);
        const Id ingress = drop(story, "Ingress", web);
        QVERIFY(joined(story.graph(), ingress, id("Service", "hello")));
        drop(story, "Service", db);
        const Wire call = application::wire(story.graph(), web, db);
        QCOMPARE(call.says.text(), "hello asks db:6379");
        QCOMPARE(send(story, call), "");
        drop(story, "HorizontalPodAutoscaler", web);
        drop(story, "NetworkPolicy", web);
        const Id fence = drop(story, "NetworkPolicy", db);
        story.run(sim::seconds(90));
        story.act(cluster::SetVisitors{.to = "ingress/hello.example.com/", .perSecond = 5});
        story.run(sim::seconds(10));
        QVERIFY(story.graph().problems.empty());
        QVERIFY(answered(story) > 30);
        QCOMPARE(story.picture().visitors[0].timedOut + story.picture().visitors[0].refused, 0);
        QCOMPARE(story.live("PersistentVolumeClaim", "data-db-0", "/status/phase"), "\"Bound\"");

        // A caller from another namespace is kept out until an arrow leads to the gate.
        const Id other = drop(story, "Deployment", drop(story, "Namespace"));
        QCOMPARE(send(story, application::wire(story.graph(), other, db)), "");
        QCOMPARE(story.graph().problems.size(), 1u);
        QCOMPARE(send(story, application::wire(story.graph(), other, fence)), "");
        QVERIFY(story.graph().problems.empty());
        QCOMPARE(words(application::wire(story.graph(), other, fence)),
                 "db does not keep hello out");
        QCOMPARE(words(application::wire(story.graph(), other, id("ConfigMap", "hello-settings"))),
                 "This ConfigMap is in another namespace");
    }

    void arrowsAimServicesIngressesRulesAndClaims() {
        EditingStory story;
        const Id db = drop(story, "StatefulSet"), web = drop(story, "Deployment");
        const Id service = drop(story, "Service"), ingress = drop(story, "Ingress");
        QCOMPARE(words(application::wire(story.graph(), db, web)),
                 "hello needs a Service before anybody can ask it");
        QCOMPARE(send(story, application::wire(story.graph(), service, db)), "");
        QCOMPARE(story.live("Service", "service", "/spec/ports/0/targetPort"), "6379");
        const Wire moved = application::wire(story.graph(), service, web);
        QVERIFY(words(moved).contains("It no longer selects db."));
        QCOMPARE(send(story, moved), "");
        QCOMPARE(story.live("Service", "service", "/spec/ports/0/targetPort"), "80");

        QCOMPARE(send(story, application::wire(story.graph(), ingress, service)), "");
        const Wire second = application::wire(story.graph(), ingress, db);
        QCOMPARE(send(story, second), "");
        QCOMPARE(story.live("Ingress", "entry", second.askedField.c_str()), "\"/db-headless\"");
        const Id secret = drop(story, "Secret");
        QCOMPARE(send(story, application::wire(story.graph(), ingress, secret)), "");
        for (const Id& to : {service, id("Service", "db-headless"), secret}) {
            QVERIFY(joined(story.graph(), ingress, to));
            QCOMPARE(send(story, application::unwire(story.graph(), ingress, to)), "");
            QVERIFY(!joined(story.graph(), ingress, to));
        }
        QCOMPARE(send(story, application::unwire(story.graph(), service, web)), "");
        QVERIFY(!joined(story.graph(), service, web));

        for (const char* kind :
             {"HorizontalPodAutoscaler", "PodDisruptionBudget", "NetworkPolicy"}) {
            const Id rule = drop(story, kind);
            QCOMPARE(send(story, application::wire(story.graph(), rule, web)), "");
            QVERIFY(joined(story.graph(), rule, web));
            QVERIFY(!application::unwire(story.graph(), rule, web));
        }
        const Id claim = drop(story, "PersistentVolumeClaim"),
                 volume = drop(story, "PersistentVolume");
        QCOMPARE(send(story, application::wire(story.graph(), claim, volume)), "");
        story.run(sim::seconds(20));
        QCOMPARE(story.live("PersistentVolumeClaim", "data", "/status/phase"), "\"Bound\"");
        QVERIFY(!application::wire(story.graph(), drop(story, "PersistentVolumeClaim"), volume));
    }

    void aCallThatWasFoundIsDeclaredOrRemovedWhereThatIsClean() {
        EditingStory story;
        story.open(R"(
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Service, metadata: {name: cart},
   spec: {ports: [{name: a, port: 80}, {name: b, port: 7070}]}}
- {apiVersion: v1, kind: Service, metadata: {name: mail}, spec: {ports: [{port: 25}]}}
- {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: in},
   spec: {defaultBackend: {service: {name: cart, port: {number: 80}}}}}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers:
        - {name: web, image: nginx, args: ["--smtp=mail:25"],
           env: [{name: CART_ADDR, value: "cart:7070"}, {name: THEME, value: cart}]}
)");
        const Id web = id("Deployment", "web"), cart = id("Service", "cart");
        const Wire declared = application::wire(story.graph(), web, cart);
        QCOMPARE(declared.says.text(), "Visits follow the call from web to cart:7070");
        QCOMPARE(send(story, declared), "");
        QCOMPARE(send(story, application::unwire(story.graph(), web, cart)), "");
        QVERIFY(!joined(story.graph(), web, cart));
        QCOMPARE(story.live("Deployment", "web", "/spec/template/spec/containers/0/env"),
                 R"([{"name":"THEME","value":"cart"}])");
        const Wire stays = application::unwire(story.graph(), web, id("Service", "mail"));
        QVERIFY2(!stays && words(stays).contains("stands in the command"),
                 qPrintable(words(stays)));
        QCOMPARE(send(story, application::unwire(story.graph(), id("Ingress", "in"), cart)), "");

        const Wire scaled = application::wireNew(story.graph(), "HorizontalPodAutoscaler", web);
        QVERIFY(words(scaled).contains("It needs CPU requests"));
        QCOMPARE(send(story, scaled), "");
    }

    void aPolicyThatKeepsItsPodsInLetsACallOut() {
        EditingStory story;
        const Id web = drop(story, "Deployment"), db = drop(story, "StatefulSet");
        QCOMPARE(send(story, application::wire(story.graph(), web, db)), "");
        const Id fence = drop(story, "NetworkPolicy", web);
        QCOMPARE(
            story.change("NetworkPolicy", fence.name, R"({"spec": {"policyTypes": ["Egress"]}})"),
            "");
        QCOMPARE(story.graph().problems.size(), 1u);
        QCOMPARE(send(story, application::wire(story.graph(), web, fence)), "");
        QVERIFY(story.graph().problems.empty());
    }

    void aFieldOfTheWrongTypeThrowsNothing() {
        const application::Graph none;
        std::vector<base::Json> manifests;
        for (const std::string_view kind : application::newKinds)
            manifests.push_back(application::newObject(kind, "", none).edits[0].after);
        const std::shared_ptr<const application::Graph> sound = application::graphOf(manifests);
        for (std::size_t i = 0; i < sound->nodes.size(); ++i) {
            const base::Json leaves = sound->nodes[i].manifest->flatten();
            std::set<std::string> places;
            for (const auto& leaf : leaves.items())
                for (base::Json::json_pointer at(leaf.key()); !at.empty(); at.pop_back())
                    if (at.to_string().starts_with("/spec")) places.insert(at.to_string());
            for (const std::string& place : places) {
                application::Graph graph = *sound;
                base::Json broken = *graph.nodes[i].manifest;
                broken[base::Json::json_pointer(place)] = 7;
                graph.nodes[i].manifest = std::make_shared<const base::Json>(std::move(broken));
                const Id& one = graph.nodes[i].id;
                for (const application::Node& other : graph.nodes) {
                    QVERIFY(!application::wire(graph, one, other.id, Use::Files).says.empty());
                    QVERIFY(!application::wire(graph, other.id, one).says.empty());
                    QVERIFY(!application::unwire(graph, one, other.id).says.empty());
                }
            }
        }
    }
};

MAQUETA_TEST(WiringStory)
#include "wiring_test.moc"
