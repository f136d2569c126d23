// The controllers keep what they have read of a Service's pods. Whatever happens to hundreds of
// them, Endpoints, EndpointSlices and a budget come to what a plain look at the store says.
#include "api/codec/codec.h"
#include "api/codec/parts.h"
#include "conformance/small_cluster.h"
#include "test_program.h"

#include <QTest>

#include <set>

using namespace maqueta;

class LargeServiceTest : public QObject {
    Q_OBJECT
    using Json = base::Json;
    using Kind = api::Kind;
    static constexpr std::uint64_t pods = 360, nodes = 5;

    struct Said {
        std::vector<std::string> addresses; // They stand in the order of the Endpoints object.
        std::multiset<std::string> endpoints;
        std::int64_t healthy = 0;
    };

    class Shop : public tests::SmallCluster {
    public:
        explicit Shop(std::uint64_t seed) : rng_(seed) {
            for (std::uint64_t i = 0; i < nodes; ++i) addNode("node-" + std::to_string(i));
            createJson(Kind::Service, "default", Json::parse(R"({"apiVersion": "v1",
                "kind": "Service", "metadata": {"name": "web"},
                "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}})"));
            createJson(Kind::PodDisruptionBudget, "default", Json::parse(R"({
                "apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
                "metadata": {"name": "web"},
                "spec": {"minAvailable": 1, "selector": {"matchLabels": {"app": "web"}}}})"));
            for (std::uint64_t i = 0; i < pods; ++i) addPod("pod-" + std::to_string(i), anyApp());
        }

        void changeSomething() {
            const std::string pod = "pod-" + std::to_string(rng_.below(pods));
            const std::string node = "node-" + std::to_string(rng_.below(nodes));
            const std::uint64_t what = rng_.below(40);
            if (what == 0) {
                remove(Kind::Node, "", node);
            } else if (what < 3) {
                addNode(node);
            } else if (what == 3) {
                patch(Kind::Node, "", node, {{"metadata", {{"labels", anyZone()}}}});
            } else if (what == 4) {
                selectOthers();
            } else if (what < 10) {
                remove(Kind::Pod, "default", pod);
            } else if (what < 18) {
                patch(Kind::Pod, "default", pod, {{"metadata", {{"labels", {{"app", anyApp()}}}}}});
            } else {
                report(pod);
            }
        }
        // As in Kubernetes, a Node's zone and a pod that leaves are noticed with the next change.
        void addSelectedPod() { addPod("late-" + std::to_string(late_++), app_); }

        Said byControllers() const {
            using api::codec::at;
            Said said;
            const api::Versioned endpoints = find(Kind::Endpoints, "default", "web");
            const Json tree = endpoints ? api::encode(endpoints) : Json();
            for (const Json& subset : at(tree, "subsets"))
                for (const std::string list : {"addresses", "notReadyAddresses"})
                    for (const Json& one : at(subset, list.c_str()))
                        said.addresses.push_back(
                            line(one["ip"], one["targetRef"]["name"], list == "addresses"));
            for (const api::Versioned& slice : list(Kind::EndpointSlice, "default")) {
                const Json content = api::encode(slice);
                for (const Json& one : at(content, "endpoints"))
                    said.endpoints.insert(line(one["addresses"][0], one["targetRef"]["name"],
                                               one["conditions"]["ready"]) +
                                          one.value("zone", ""));
            }
            const Json budget = api::encode(find(Kind::PodDisruptionBudget, "default", "web"));
            said.healthy = api::codec::numberAt(at(budget, "status"), "currentHealthy");
            return said;
        }

        Said byPlainLook() const {
            Said said;
            std::map<std::pair<bool, std::string>, std::string> addresses;
            for (const api::Versioned& each : list(Kind::Pod, "default")) {
                const auto& pod = each.as<api::Pod>();
                if (*pod.meta.labels.find("app") != app_) continue;
                const std::string ip = pod.status.podIp.str();
                const bool ready = pod.ready() && !pod.meta.terminating();
                const std::string text = line(ip, pod.meta.name.str(), ready);
                said.healthy += ready;
                if (!pod.meta.terminating()) addresses[{!ready, ip}] = text;
                if (const auto* node = get<api::Node>("", pod.nodeName))
                    said.endpoints.insert(text + *node->meta.labels.find(api::names::labelZone));
            }
            for (const auto& [order, text] : addresses) said.addresses.push_back(text);
            return said;
        }

    private:
        static std::string line(const std::string& ip, const std::string& pod, bool ready) {
            return ip + " " + pod + (ready ? " ready " : " unready ");
        }
        std::string anyApp() { return rng_.below(2) == 0 ? "web" : "cart"; }
        Json anyZone() { return {{api::names::labelZone, std::to_string(rng_.below(1000))}}; }

        void addNode(const std::string& name) {
            createJson(Kind::Node, "",
                       {{"apiVersion", "v1"},
                        {"kind", "Node"},
                        {"metadata", {{"name", name}, {"labels", anyZone()}}}});
        }
        void addPod(const std::string& name, const std::string& app) {
            Json pod = Json::parse(R"({"apiVersion": "v1", "kind": "Pod",
                "spec": {"containers": [{"name": "c", "image": "app:v1"}]}})");
            pod["metadata"] = {{"name", name}, {"labels", {{"app", app}}}};
            pod["spec"]["nodeName"] = "node-" + std::to_string(rng_.below(nodes));
            createJson(Kind::Pod, "default", pod);
            report(name);
        }
        // Addresses are few, so some pods share one, as those on the network of a host do.
        void report(const std::string& name) {
            const auto* stored = get<api::Pod>("default", name);
            if (!stored) return;
            const base::Ref<api::Pod> pod = api::mutableCopy(*stored);
            const std::uint64_t address = rng_.below(1000);
            pod->status.podIp =
                "10.244." + std::to_string(address / 200) + "." + std::to_string(address % 200);
            api::Condition ready;
            ready.type = "Ready";
            ready.status = rng_.below(4) ? api::ConditionStatus::True : api::ConditionStatus::False;
            api::setCondition(pod->status.conditions, ready);
            update(pod, api::Subresource::Status);
        }
        void selectOthers() {
            app_ = app_ == "web" ? "cart" : "web";
            const Json labels{{"app", app_}};
            patch(Kind::Service, "default", "web", {{"spec", {{"selector", labels}}}});
            patch(Kind::PodDisruptionBudget, "default", "web",
                  {{"spec", {{"selector", {{"matchLabels", labels}}}}}}, api::PatchType::Merge);
        }

        sim::Rng rng_;
        std::string app_ = "web";
        int late_ = 0;
    };

private Q_SLOTS:
    void controllersAgreeWithAPlainLook_data() {
        QTest::addColumn<quint64>("seed");
        for (int seed = 1; seed <= 3; ++seed) QTest::addRow("seed %d", seed) << quint64(seed);
    }
    void controllersAgreeWithAPlainLook() {
        QFETCH(quint64, seed);
        Shop shop(seed);
        std::size_t most = 0;
        for (int round = 0; round < 12; ++round) {
            for (int i = 0; i < 15; ++i) shop.changeSomething();
            shop.addSelectedPod();
            shop.runFor(sim::seconds(3));
            const Said said = shop.byControllers(), plain = shop.byPlainLook();
            QCOMPARE(said.addresses, plain.addresses);
            QVERIFY(said.endpoints == plain.endpoints);
            QCOMPARE(said.healthy, plain.healthy);
            most = std::max(most, said.endpoints.size());
        }
        QVERIFY(most > 100); // One slice holds no more.
    }
};

MAQUETA_TEST(LargeServiceTest)
#include "large_service_test.moc"
