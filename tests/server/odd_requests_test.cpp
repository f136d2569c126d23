// What clients send that nobody planned for gets the answer that Kubernetes gives, and the cluster
// goes on. The expected answers were asked of kube-apiserver 1.32.
#include "base/recover.h"
#include "document/document.h"
#include "machines/transport/message.h"
#include "picture/picture.h"
#include "server/handler_stage.h"
#include "test_program.h"
#include "yaml/yaml.h"

#include <QScopeGuard>
#include <QTest>

using namespace maqueta;
using base::Json;

namespace {

const std::string inDefault = "/api/v1/namespaces/default/";
const std::string appsInDefault = "/apis/apps/v1/namespaces/default/";
const std::string definitionsUrl = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
const std::string kitesUrl = "/apis/toys.example/v1/namespaces/default/kites";
constexpr const char* mergePatch = "application/merge-patch+json";
constexpr const char* jsonPatch = "application/json-patch+json";
constexpr const char* applyPatch = "application/apply-patch+yaml";

Json fromYaml(const std::string& text) {
    return manifest::parseYaml(text, "test").value().at(0).json;
}

Json kiteDefinition(const Json& spec = {{"x-kubernetes-preserve-unknown-fields", true}}) {
    Json definition = fromYaml(R"(
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: kites.toys.example}
        spec:
          group: toys.example
          scope: Namespaced
          names: {plural: kites, kind: Kite}
          versions: [{name: v1, served: true, storage: true, subresources: {status: {}}}])");
    definition["spec"]["versions"][0]["schema"]["openAPIV3Schema"] = {
        {"type", "object"},
        {"properties",
         {{"spec", spec}, {"status", {{"x-kubernetes-preserve-unknown-fields", true}}}}}};
    return definition;
}

Json kite(const std::string& name, const Json& spec = Json::object()) {
    return {{"apiVersion", "toys.example/v1"},
            {"kind", "Kite"},
            {"metadata", {{"name", name}}},
            {"spec", spec}};
}

Json serviceWith(const std::string& name, const std::string& spec) {
    return {{"apiVersion", "v1"},
            {"kind", "Service"},
            {"metadata", {{"name", name}}},
            {"spec", fromYaml(spec)}};
}

Json workload(const std::string& kind) {
    Json object = fromYaml(R"(
        apiVersion: apps/v1
        metadata: {name: wind}
        spec:
          selector: {matchLabels: {app: wind}}
          template:
            metadata: {labels: {app: wind}}
            spec: {containers: [{name: c, image: "wind:1", resources: {limits: {cpu: 0.5}}}]})");
    object["kind"] = kind;
    return object;
}

Json ownedBy(Json object, const Json& owner) {
    object["metadata"]["ownerReferences"].push_back({{"apiVersion", owner["apiVersion"]},
                                                     {"kind", owner["kind"]},
                                                     {"name", owner["metadata"]["name"]},
                                                     {"uid", owner["metadata"]["uid"]},
                                                     {"blockOwnerDeletion", true}});
    return object;
}

Json nested(int levels) {
    Json tree = 1;
    while (levels-- > 0) tree = {{"in", std::move(tree)}};
    return tree;
}

bool says(const app::HttpResponse& answer, const char* words) {
    return answer.body.find(words) != std::string::npos;
}

class OddClient : public tests::HandlerStage {
public:
    Json create(const std::string& url, const Json& object) {
        const app::HttpResponse answer = ask("POST", url, object);
        if (answer.status != 201) qFatal("%s", answer.body.c_str());
        return Json::parse(answer.body);
    }
    app::HttpResponse patch(const std::string& url, const char* type, const Json& body) {
        return ask("PATCH", url, body, {{"Content-Type", type}});
    }
    app::HttpResponse postBytes(const std::string& url, const std::string& bytes) {
        const app::RequestNumber number = sendBytes("POST", url, bytes);
        return responseTo(number);
    }
    bool has(const std::string& url) { return ask("GET", url).status == 200; }
    bool saves() const {
        document::Document saved;
        saved.topology = history().world().topology();
        saved.journal = history().journal();
        return document::fromJson(Json::parse(document::toJson(saved).dump()), "saved").ok();
    }
};

} // namespace

class OddRequestsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aQuantityMayBeANumber() {
        OddClient client;
        const Json quota =
            client.create(inDefault + "resourcequotas",
                          fromYaml("{metadata: {name: q}, spec: {hard: {pods: 2}}}"));
        QCOMPARE(quota["spec"]["hard"].dump(), R"({"pods":"2"})");
        client.create(inDefault + "persistentvolumeclaims", fromYaml(R"(
            metadata: {name: disk}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5000000}}})"));
        client.create(appsInDefault + "daemonsets", workload("DaemonSet"));
        client.run(sim::seconds(30));
        const Json pods = client.json(inDefault + "pods")["items"];
        QCOMPARE(pods.size(), std::size_t{2});
        QCOMPARE(pods[0]["spec"]["containers"][0]["resources"]["limits"].dump(),
                 R"({"cpu":"500m"})");
    }

    void emptyValuesOfAChartGetTheirDefaults() {
        OddClient client;
        const Json spec = client.create(inDefault + "services", serviceWith("s", R"(
            {type: "", clusterIP: null, ports: [{port: 80, protocol: "", nodePort: null}]})"))
                              ["spec"];
        QCOMPARE(spec["type"].dump(), R"("ClusterIP")");
        QCOMPARE(spec["ports"].dump(), R"([{"port":80,"protocol":"TCP","targetPort":80}])");
    }

    void bytesThatAreNotUtf8AreAnswered() {
        OddClient client;
        const std::string configMaps = inDefault + "configmaps";
        QCOMPARE(client.ask("GET", configMaps + "/ni%F1o").status, 404);
        QCOMPARE(client.ask("DELETE", configMaps + "/ni\xf1o").status, 404);
        QCOMPARE(client.ask("GET", configMaps + "?labelSelector=a%3D%F1").status, 400);
        QCOMPARE(client.ask("GET", configMaps + "?continue=8Q").status, 400);
        QCOMPARE(client.ask("GET", configMaps, {}, {{"Impersonate-User", "ni\xf1o"}}).status, 403);
        QCOMPARE(
            client
                .ask("POST", configMaps, fromYaml("metadata: {name: a}"), {{"User-Agent", "\xf1"}})
                .status,
            201);
        const auto latin =
            client.postBytes(configMaps, "{\"metadata\": {\"name\": \"b\"}, \"data\": "
                                         "{\"k\": \"\xf1 \\ud83d \\ud83d\\ude00\"}}");
        QCOMPARE(Json::parse(latin.body)["data"]["k"].get<std::string>(),
                 "\uFFFD \uFFFD \U0001F600");
        QCOMPARE(client.postBytes(configMaps, "{\"metadata\": «a»}").status, 400);
        QCOMPARE(client.postBytes(configMaps, R"({"metadata": {"generation": -3e400}})").status,
                 400);
        QCOMPARE(client.postBytes(configMaps, R"({"metadata": {"name": 7}})").status, 400);
        // The name is cut in the middle of a letter.
        const Json cut = {{"metadata", {{"generateName", std::string(57, 'a') + "ñ-"}}}};
        QCOMPARE(client.ask("POST", configMaps, cut).status, 422);
        QVERIFY(client.saves());
    }

    void replicasAreLimitedByEveryWay() {
        OddClient client;
        for (const std::string kind : {"StatefulSet", "Deployment", "ReplicaSet"}) {
            const std::string all = appsInDefault + api::guessPlural(kind), one = all + "/wind";
            Json huge = workload(kind);
            huge["spec"]["replicas"] = 1'000'001;
            QCOMPARE(client.ask("POST", all, huge).status, 422);
            client.create(all, workload(kind));
            const Json set = fromYaml("[{op: add, path: /spec/replicas, value: 2000000000}]");
            QCOMPARE(client.patch(one, jsonPatch, set).status, 422);
            QCOMPARE(client.patch(one + "/scale", jsonPatch, set).status, 422);
            QCOMPARE(client.patch(one + "?fieldManager=a&force=true", applyPatch, huge).status,
                     422);
            QCOMPARE(client.json(one)["spec"]["replicas"].get<int>(), 1);
        }
    }

    void patchesCannotGrowAnObjectBeyondItsLimits() {
        OddClient client;
        client.create(definitionsUrl, kiteDefinition());
        client.create(kitesUrl, kite("red", nested(120)));
        Json copies = Json::array();
        for (int i = 0; i < 60; ++i)
            copies.push_back(
                {{"op", "copy"}, {"from", "/spec"}, {"path", "/spec/" + std::to_string(i)}});
        QCOMPARE(client.patch(kitesUrl + "/red", jsonPatch, copies).status, 422);
        std::string bottom = "/spec";
        for (int i = 0; i < 120; ++i) bottom += "/in";
        const Json deeper = {{{"op", "add"}, {"path", bottom}, {"value", nested(120)}}};
        QCOMPARE(client.patch(kitesUrl + "/red", jsonPatch, deeper).status, 422);
        const std::string long2M(2'000'000, 'x');
        QCOMPARE(client.patch(kitesUrl + "/red", mergePatch, {{"spec", {{"a", long2M}}}}).status,
                 200);
        QCOMPARE(client.patch(kitesUrl + "/red", mergePatch, {{"spec", {{"b", long2M}}}}).status,
                 413);
    }

    void defaultsCannotEither() {
        Json schema = {{"type", "object"}};
        for (int i = 0; i < 12; ++i)
            schema = {
                {"type", "object"},
                {"properties",
                 {{"tails",
                   {{"type", "array"}, {"default", Json(8, Json::object())}, {"items", schema}}}}}};
        OddClient client;
        client.create(definitionsUrl, kiteDefinition(schema));
        QCOMPARE(client.ask("POST", kitesUrl, kite("red")).status, 413);
    }

    void patternsAreThoseOfGo() {
        OddClient client;
        const auto withPattern = [](const char* pattern) {
            return kiteDefinition({{"type", "string"}, {"pattern", pattern}});
        };
        QVERIFY(says(client.ask("POST", definitionsUrl, withPattern("^(?=a)b")),
                     "properties[spec].pattern: Invalid value"));
        // A matcher that goes back would try 2^50000 ways.
        client.create(definitionsUrl, withPattern(R"(\A(\pL+ ?)*\z)"));
        const std::string letters(50'000, 'a');
        QCOMPARE(client.ask("POST", kitesUrl, kite("a", letters + "ñ")).status, 201);
        QCOMPARE(client.ask("POST", kitesUrl, kite("b", letters + "!")).status, 422);
    }

    void aSecondApplyNeedsNoVersion() {
        OddClient client;
        const std::vector<std::pair<std::string, Json>> objects{
            {definitionsUrl + "/kites.toys.example", kiteDefinition()},
            {kitesUrl + "/red", kite("red")},
            {"/apis/policy/v1/namespaces/default/poddisruptionbudgets/b",
             fromYaml(
                 "{apiVersion: policy/v1, kind: PodDisruptionBudget, spec: {minAvailable: 1}}")},
            {"/apis/coordination.k8s.io/v1/namespaces/default/leases/l",
             fromYaml("{apiVersion: coordination.k8s.io/v1, kind: Lease}")},
            {"/apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers/h", fromYaml(R"(
                 apiVersion: autoscaling/v1
                 kind: HorizontalPodAutoscaler
                 spec:
                   maxReplicas: 2
                   targetCPUUtilizationPercentage: 30
                   scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: d})")}};
        for (auto [url, object] : objects) {
            object["metadata"]["name"] = url.substr(url.rfind('/') + 1);
            url += "?fieldManager=helm&fieldValidation=Strict";
            QCOMPARE(client.patch(url, applyPatch, object).status, 201);
            QCOMPARE(client.patch(url, applyPatch, object).status, 200);
            object["metadata"]["labels"]["release"] = "two";
            QVERIFY(says(client.patch(url, applyPatch, object), R"("release":"two")"));
            object["metadata"]["resourceVersion"] = "2";
            QCOMPARE(client.patch(url, applyPatch, object).status, 409);
        }
        Json flying = kite("red");
        flying["status"]["height"] = 30;
        QVERIFY(says(client.patch(kitesUrl + "/red/status?fieldManager=wind", applyPatch, flying),
                     R"("height":30)"));
        QCOMPARE(client.patch(kitesUrl + "/blue/status?fieldManager=wind", applyPatch, kite("blue"))
                     .status,
                 404);
    }

    void anApplyThatChangesNothingWritesNothing() {
        OddClient client;
        // The port gets a default inside a list that is replaced whole.
        const Json policy = fromYaml(R"(
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: p}
            spec: {podSelector: {}, ingress: [{ports: [{port: 80}]}]})");
        const auto apply = [&] {
            client.run(sim::seconds(2));
            const auto answer = client.patch(
                "/apis/networking.k8s.io/v1/namespaces/default/networkpolicies/p?fieldManager=a",
                applyPatch, policy);
            return Json::parse(answer.body)["metadata"]["resourceVersion"].get<std::string>();
        };
        const std::string first = apply();
        QCOMPARE(apply(), first);
    }

    void aPortForTcpAndUdpIsAppliedAgain() {
        OddClient client;
        for (const char* ports :
             {"[{name: u, port: 5060, protocol: UDP}, {name: w, port: 80}, {name: t, port: 5060}]",
              "[{name: u, port: 5060, protocol: UDP}, {name: w, port: 81}, {name: t, port: 5060}]",
              "[{name: t, port: 5060}]"}) {
            const Json service = serviceWith("phone", std::string("ports: ") + ports);
            QVERIFY(client.act(cluster::ApplyObjects{.objects = {service}, .title = "phone"}).ok());
            client.run(sim::seconds(2));
            Json wanted = service["spec"]["ports"];
            for (Json& port : wanted) {
                port["targetPort"] = port["port"];
                port.emplace("protocol", "TCP");
            }
            Json stored = client.json(inDefault + "services/phone")["spec"]["ports"];
            QCOMPARE(stored.dump(), wanted.dump());
        }
    }

    void aNodePortHasOneService() {
        OddClient client;
        const std::string services = inDefault + "services";
        const char* fixed = "{type: NodePort, ports: [{port: 80, nodePort: 31234}]}";
        // Helm sends the Services of a chart at the same moment.
        const auto first = client.send("POST", services, serviceWith("a", fixed));
        const auto second = client.send("POST", services, serviceWith("b", fixed));
        QCOMPARE(client.responseTo(first).status + client.responseTo(second).status, 201 + 422);
        const std::string holder = services + (client.has(services + "/a") ? "/a" : "/b");
        QVERIFY(says(client.ask("POST", services, serviceWith("c", fixed)),
                     "provided port is already allocated"));
        QVERIFY(says(
            client.ask("POST", services,
                       serviceWith("c", "{type: NodePort, ports: [{port: 80, nodePort: 80}]}")),
            "not in the valid range"));
        QVERIFY(says(client.patch(holder, mergePatch, fromYaml("spec: {ports: [{port: 81}]}")),
                     "\"nodePort\":31234"));

        const auto inside = client.patch(holder, mergePatch, fromYaml("spec: {type: ClusterIP}"));
        QCOMPARE(inside.status, 200);
        const Json spec = Json::parse(inside.body)["spec"];
        QVERIFY(!spec["ports"][0].contains("nodePort") && !spec.contains("externalTrafficPolicy"));
        client.create(services, serviceWith("c", fixed));
    }

    void aChangeOfTypeDropsWhatTheOldTypeHad() {
        OddClient client;
        const Json spec = client.create(inDefault + "services", serviceWith("dns", R"(
            {type: LoadBalancer, externalTrafficPolicy: Local,
             ports: [{name: u, port: 53, protocol: UDP}, {name: t, port: 53}]})"))["spec"];
        QCOMPARE(spec["ports"][0]["nodePort"].get<int>(), spec["ports"][1]["nodePort"].get<int>());
        QVERIFY(spec["healthCheckNodePort"] >= 30000);
        const auto named =
            client.patch(inDefault + "services/dns", mergePatch,
                         fromYaml("spec: {type: ExternalName, externalName: a.example}"));
        Json left = Json::parse(named.body)["spec"];
        left.erase("ports");
        QCOMPARE(left.dump(),
                 R"({"externalName":"a.example","sessionAffinity":"None","type":"ExternalName"})");
    }

    void whatACustomObjectOwnsGoesWithIt_data() {
        QTest::addColumn<QString>("policy");
        for (const char* policy : {"Background", "Foreground", "Orphan"})
            QTest::newRow(policy) << policy;
    }
    void whatACustomObjectOwnsGoesWithIt() {
        QFETCH(QString, policy);
        OddClient client;
        client.create(definitionsUrl, kiteDefinition());
        const Json red = client.create(kitesUrl, kite("red"));
        client.create(kitesUrl, ownedBy(kite("tail"), red));
        client.create(appsInDefault + "deployments", ownedBy(workload("Deployment"), red));
        client.run(sim::seconds(20));
        QCOMPARE(client.ask("DELETE", kitesUrl + "/red?propagationPolicy=" + policy.toStdString())
                     .status,
                 200);
        client.run(sim::seconds(60));
        QVERIFY(!client.has(kitesUrl + "/red"));
        const bool stay = policy == "Orphan";
        QCOMPARE(client.has(kitesUrl + "/tail"), stay);
        QCOMPARE(client.json(inDefault + "pods")["items"].size(), std::size_t{stay});
        QVERIFY(!client.json(kitesUrl + "/tail")["metadata"].contains("ownerReferences"));
    }

    void aNamespaceAndADefinitionWaitForTheirObjects() {
        OddClient client;
        client.create(definitionsUrl, kiteDefinition());
        client.create("/api/v1/namespaces", fromYaml("metadata: {name: beach}"));
        const std::string onBeach = "/apis/toys.example/v1/namespaces/beach/kites";
        Json tied = kite("tied");
        tied["metadata"]["finalizers"] = {"toys.example/string"};
        const Json untie = fromYaml("metadata: {finalizers: null}");
        for (const auto& [kites, whole] :
             {std::pair(onBeach, std::string("/api/v1/namespaces/beach")),
              std::pair(kitesUrl, definitionsUrl + "/kites.toys.example")}) {
            client.create(kites, tied);
            client.create(kites, kite("loose"));
            QCOMPARE(client.ask("DELETE", whole).status, 200);
            client.run(sim::seconds(60));
            QVERIFY(client.has(whole) && client.has(kites + "/tied") &&
                    !client.has(kites + "/loose"));
            QCOMPARE(client.ask("POST", kites, kite("late")).status, kites == onBeach ? 403 : 405);
            QCOMPARE(client.patch(kites + "/tied", mergePatch, untie).status, 200);
            client.run(sim::seconds(30));
            QVERIFY(!client.has(whole));
        }
        client.create(definitionsUrl, kiteDefinition());
        QVERIFY(client.json("/apis/toys.example/v1/kites")["items"].empty());
    }

    void anExceptionIsA500AndTheClusterGoesOn() {
        class Broken final : public OddClient {
        public:
            base::Status act(cluster::Intervention what) override {
                if (std::exchange(throws, false)) throw std::runtime_error("a bug");
                return OddClient::act(std::move(what));
            }
            bool throws = true;
        } client;
        base::exceptionHandler = [](const char*) {};
        const auto withoutNet = qScopeGuard([] { base::exceptionHandler = nullptr; });
        const auto answer =
            client.ask("POST", appsInDefault + "deployments", workload("Deployment"));
        QCOMPARE(answer.status, 500);
        QVERIFY(says(answer, "Internal error occurred: a bug"));
        client.create(appsInDefault + "deployments", workload("Deployment"));
    }

    void anExceptionRefusesAnActOrCrashesOneProcess() {
        struct Thrower final : cluster::Observer {
            void onBeat(const cluster::Beat& beat) override {
                if (beat.kind == cluster::BeatKind::Acted) throw std::runtime_error("a bug");
                crashes += beat.kind == cluster::BeatKind::ProcessCrashed;
            }
            bool wantsMessages() const override { return true; }
            void onArrived(const cluster::Envelope&) override {
                if (std::exchange(first, false)) throw std::runtime_error("a bug");
            }
            bool first = true;
            int crashes = 0;
        } thrower;
        base::exceptionHandler = [](const char*) {};
        const auto withoutNet = qScopeGuard([] { base::exceptionHandler = nullptr; });
        cluster::World world = OddClient().history().world();
        const base::Status status = world.apply(cluster::PowerOff{"worker-1"}, 1, thrower);
        QVERIFY(!status.ok() && status.error().message.ends_with("a bug"));
        QVERIFY(world.machine(world.findMachine("worker-1")).on);
        world.runUntil(world.now() + sim::minutes(1), thrower);
        QCOMPARE(thrower.crashes, 1);
        const cluster::Picture picture = cluster::pictureOf(world);
        for (const cluster::ProcessPicture& process : picture.processes) QVERIFY(process.running);
    }
};

MAQUETA_TEST(OddRequestsTest)
#include "odd_requests_test.moc"
