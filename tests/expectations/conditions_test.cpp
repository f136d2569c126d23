// Every expectation is asked about a small shop, and about what becomes of it.
#include "document/document.h"
#include "expectations/probe.h"
#include "expectations/trial.h"
#include "test_program.h"

#include <QTest>

#include <set>

using namespace maqueta;
using base::Json;
using State = expectations::Watch::State;

namespace {

constexpr std::uint64_t shopSeed = 1;

// Apostrophes stand for quotes, and backticks for apostrophes, so that rows stay short.
Json jsonOf(std::string text) {
    std::ranges::replace(text, '\'', '"');
    std::ranges::replace(text, '`', '\'');
    return Json::parse(text);
}

Json objectOf(const char* version, const char* kind, const char* name, const std::string& rest) {
    Json object = jsonOf("{" + rest + "}");
    object.update({{"apiVersion", version}, {"kind", kind}});
    object["metadata"]["name"] = name;
    return object;
}

Json workloadOf(const char* kind, const char* name, const std::string& spec,
                const std::string& pod) {
    Json object = objectOf("apps/v1", kind, name, "'spec': {" + spec + "}");
    const Json labels = {{"app", name}, {"shop.example/tier", "one"}};
    object["spec"]["selector"]["matchLabels"] = labels;
    object["spec"]["template"] = {{"metadata", {{"labels", labels}}},
                                  {"spec", jsonOf("{" + pod + "}")}};
    return object;
}

Json serviceOf(const char* name, const std::string& ports) {
    Json object = objectOf("v1", "Service", name, "'spec': {'ports': [" + ports + "]}");
    object["spec"]["selector"]["app"] = name;
    return object;
}

std::vector<Json> shopObjects() {
    const std::string db =
        "'containers': [{'name': 'c', 'image': 'db:1.10', 'ports': [{'containerPort': 5432}]}]";
    return {
        objectOf("v1", "ConfigMap", "mode", "'data': {'app.conf': 'live', 'version': '1.10'}"),
        objectOf("v1", "Secret", "key", "'data': {'word': 'c2VzYW1l'}"),
        workloadOf("Deployment", "web", "'replicas': 3",
                   "'containers': [{'name': 'c', 'image': 'nginx:1.27', 'resources': {'requests': "
                   "{'cpu': '500m'}},"
                   "'volumeMounts': [{'name': 'm', 'mountPath': '/etc/app'}]}],"
                   "'volumes': [{'name': 'm', 'configMap': {'name': 'mode'}}]"),
        workloadOf("StatefulSet", "db", "'serviceName': 'db'", db + ", 'nodeName': 'worker-2'"),
        workloadOf("DaemonSet", "agent", "", db),
        serviceOf("web", "{'port': 80}"),
        serviceOf("db", "{'name': 'a', 'port': 5432}, {'name': 'b', 'port': 81}"),
        objectOf("batch/v1", "Job", "report",
                 "'spec': {'template': {'spec': {'restartPolicy': 'Never', 'containers': [{'name': "
                 "'c', 'image': 'busybox', 'command': ['sh', '-c', 'echo one; echo done']}]}}}"),
        objectOf("networking.k8s.io/v1", "NetworkPolicy", "db",
                 "'spec': {'podSelector': {'matchLabels': {'app': 'db'}}, 'ingress': [{'from': "
                 "[{'podSelector': {'matchLabels': {'app': 'web'}}}]}]}"),
        objectOf("networking.k8s.io/v1", "Ingress", "shop",
                 "'spec': {'rules': [{'host': 'shop.test', 'http': {'paths': [{'path': '/buy', "
                 "'pathType': "
                 "'Prefix', 'backend': {'service': {'name': 'web', 'port': {'number': 80}}}}]}}]}"),
        objectOf(
            "rbac.authorization.k8s.io/v1", "RoleBinding", "see",
            "'roleRef': {'apiGroup': 'rbac.authorization.k8s.io', 'kind': 'ClusterRole', 'name': "
            "'view'},"
            "'subjects': [{'kind': 'ServiceAccount', 'name': 'default', 'namespace': 'default'}]"),
        objectOf(
            "apiextensions.k8s.io/v1", "CustomResourceDefinition", "cakes.shop.test",
            "'spec': {'group': 'shop.test', 'scope': 'Namespaced', 'names': {'kind': 'Cake', "
            "'plural': 'cakes', 'shortNames': ['ck']}, 'versions': [{'name': 'v1', 'served': true, "
            "'storage': true, 'schema': {'openAPIV3Schema': {'type': 'object', "
            "'x-kubernetes-preserve-unknown-fields': true}}}]}"),
        objectOf("shop.test/v1", "Cake", "plum", "'spec': {'slices': 8}")};
}

base::Result<expectations::Expectation> expectationOf(const std::string& text) {
    const Json json = jsonOf("{'expect': " + text + "}");
    base::Fields f(json, base::verbatim("row"));
    expectations::Expectation read = expectations::readExpectation(f, document::readIntervention);
    f.nothingElse();
    if (const auto& error = f.error()) return *error;
    return read;
}

struct Row {
    std::string expect;
    bool met;
    const char* says = ""; // The message holds this.
};

} // namespace

class ConditionsTest : public QObject {
    Q_OBJECT

    cluster::BlindObserver nobody_;
    cluster::World shop_{cluster::makeTopology(3, 3), {}, shopSeed};

    void act(cluster::World& world, const cluster::Intervention& what, int seconds) {
        QVERIFY(world.apply(what, 0, nobody_).ok());
        world.runUntil(world.now() + sim::seconds(seconds), nobody_);
    }
    // Each row is watched on a copy of the world. The shop is its start.
    void check(const cluster::World& from, const std::vector<Row>& rows) {
        for (const Row& row : rows) {
            const auto expected = expectationOf(row.expect);
            if (!expected) QFAIL((row.expect + ": " + expected.error().message).c_str());
            cluster::World world = from;
            const cluster::Observation seen{.world = &world, .start = &shop_};
            expectations::Watch watch(*expected, world.now());
            State state = watch.look(seen);
            for (; state != State::Met && state != State::Failed; state = watch.look(seen))
                world.runUntil(watch.due(), nobody_);
            const std::string said = watch.message(seen).text();
            const std::string told = row.expect + " -> " + said;
            if ((state == State::Met) != row.met || said.find(row.says) == std::string::npos ||
                said.find("c2VzYW1l") != std::string::npos)
                QTest::qFail(told.c_str(), __FILE__, __LINE__);
            if (expected->lose) continue;
            const expectations::Reading reading = expected->what->read(seen);
            QVERIFY2(!reading.now.empty() && (!row.met || reading.part == 1), told.c_str());
        }
    }

private Q_SLOTS:
    void initTestCase() {
        qInfo("seed %d", int(shopSeed));
        shop_.runUntil(sim::Time{} + sim::seconds(20), nobody_);
        act(shop_, cluster::ApplyObjects{.objects = shopObjects(), .title = "shop"}, 60);
    }

    void reachesAgreesWithVisitors() {
        const auto apply = [](Json object) {
            return cluster::ApplyObjects{.objects = {std::move(object)}, .title = "change"};
        };
        const auto front = [&](const std::string& spec) {
            return apply(objectOf("v1", "Service", "front",
                                  "'spec': {'selector': {'app': 'web'}, " + spec + "}"));
        };
        const std::vector<cluster::Intervention> fronts{
            front("'ports': [{'port': 80}]"), front("'ports': [{'port': 81}]"),
            front("'ports': [{'port': 80}], 'clusterIP': 'None'"),
            front("'ports': [{'port': 80}], 'type': 'NodePort'"),
            front("'ports': [{'port': 80}], 'type': 'NodePort', 'externalTrafficPolicy': 'Local'")};
        const std::vector<cluster::Intervention> changes{
            cluster::PowerOff{"worker-1"},
            cluster::PullCable{"worker-2"},
            cluster::CutNetwork{{"worker-1"}, {"worker-3"}, true},
            cluster::ScaleObject{"Deployment", "default", "web", 0},
            cluster::ScaleObject{"Deployment", "default", "web", 1},
            apply(objectOf("networking.k8s.io/v1", "NetworkPolicy", "closed",
                           "'spec': {'podSelector': {}}"))};
        std::set<std::pair<bool, bool>> outcomes;
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            sim::Rng rng(seed);
            cluster::World changed = shop_;
            act(changed, fronts[rng.below(fronts.size())], 2);
            for (const cluster::Intervention& change : changes)
                if (rng.below(4) == 0) act(changed, change, 2);
            // The load balancer notices a silent node only while visitors come.
            act(changed, cluster::SetVisitors{.name = "early", .to = "name/none", .perSecond = 1},
                90);
            for (const std::string to :
                 {"service/default/front", "service/default/db", "service/default/none",
                  "name/front.default.svc.cluster.local", "ingress/shop.test/buy",
                  "ingress/shop.test/other"}) {
                const expectations::Ways ways =
                    expectations::Probe(changed).fromOutside(expectations::Address(to), true);
                cluster::World world = changed;
                act(world, cluster::SetVisitors{.name = "counted", .to = to, .perSecond = 40}, 8);
                const cluster::VisitCounts& seen = world.traffic()->groups.back().all;
                const std::pair outcome(seen.answered > 0, seen.refused + seen.timedOut > 0);
                const std::string told =
                    "seed " + std::to_string(seed) + ", " + to + ": " + ways.firstFailure.text();
                QVERIFY2(outcome == std::pair(ways.anyArrives, !ways.firstFailure.empty()),
                         told.c_str());
                outcomes.insert(outcome);
            }
        }
        QCOMPARE(outcomes.size(), 3U); // All, some and none arrive.
    }

    void fieldsAreFoundAsKubectlFindsThem() {
        const auto field = [](const std::string& object, const std::string& path, const char* how) {
            return "'field', 'object': '" + object + "', 'path': '" + path + "', " + how;
        };
        const std::string cpu = ".spec.template.spec.containers[*].resources.requests.cpu";
        check(shop_,
              {{field("Deployment/default/web", ".spec.replicas", "'atLeast': 3"), true,
                ".spec.replicas of Deployment web is at least 3"},
               {field("deployments.v1.apps/web", "{.spec.replicas}", "'atMost': 2"), false,
                "it is 3"},
               {field("deploy/web", cpu, "'equals': 0.5"), true},
               {field("deploy/web", cpu, "'atLeast': '1'"), false, "it is 500m"},
               {field("deploy/web", "..image", "'matches': '^nginx:'"), true},
               {field("Node/worker-2", R"(.metadata.labels.kubernetes\\.io/hostname)",
                      "'equals': 'worker-2'"),
                true},
               {field("no/worker-2", ".spec.unschedulable", "'absent': true"), true},
               {field("cm/mode", ".data[`app.conf`]", "'equals': 'live'"), true},
               {field("cm/mode", ".data.version", "'equals': '1.1'"), false},
               {field("svc/db", ".spec.ports[-1].port", "'equals': 81"), true},
               {field("svc/db", ".spec.ports[*].port", "'equals': [5432, 81]"), true},
               {field("svc/db", ".spec.ports[0:2].port", "'atLeast': 100"), false},
               {field("ck/plum", ".spec.slices", "'equals': 8"), true},
               {field("deploy/nobody", ".spec.replicas", "'atMost': 9"), false,
                "there is no Deployment nobody"},
               {field("secret/key", ".data.word", "'equals': 'c2VzYW1l'"), true},
               {field("secret/key", ".data.word", "'equals': 'other'"), false, "another value"}});
    }

    void theShopIsAsItWasWritten() {
        const std::string can = "'can', 'serviceAccount': 'default/default', 'verb': 'list', ";
        check(
            shop_,
            {{"'pods', 'workload': 'web', 'ready': true, 'atLeast': 3", true,
              "web has at least 3 ready pods"},
             {"'pods', 'node': 'worker-2', 'count': 0", false, "worker-2 holds no pod"},
             {"'pods', 'selector': 'app in (web,db),!old', 'count': 4", true},
             {"'pods', 'image': 'nginx', 'restartsAtMost': 0, 'count': 3", true},
             {"'pods', 'image': 'nginx', 'assumed': false, 'count': 3", true},
             {"'pods', 'image': 'nginx', 'assumed': true, 'atLeast': 1", false},
             {"'pods', 'restartsAtLeast': 1, 'atLeast': 1", false},
             {"'spread', 'workload': 'web', 'over': 'zones', 'atLeast': 2", true},
             {"'spread', 'workload': 'sts/db', 'over': 'nodes', 'atLeast': 2", false, "on 1 node"},
             {"'available', 'statefulSet': 'db'", true},
             {"'available', 'daemonSet': '*'", true},
             {"'members', 'atLeast': 3", true},
             {"'nodes', 'role': 'worker', 'ready': true, 'schedulable': true, 'count': 3", true},
             {"'exists', 'kind': 'cakes.shop.test'", true},
             {"'exists', 'kind': 'pods', 'selector': 'app=cart'", false},
             {"'exists', 'object': 'netpol/db', 'not': true", false},
             {can + "'resource': 'deploy'", true},
             {can + "'resource': 'secrets'", false, "forbidden"},
             {can + "'resource': 'pods', 'namespace': '*', 'not': true", true},
             {"'can-only', 'serviceAccount': 'default/default', 'rights': ['list pods']", false,
              "it may also get configmaps"},
             {"'can-only', 'serviceAccount': 'kube-public/default'", true, "has no rights"},
             {"'log', 'object': 'Job/default/report', 'matches': '^done$'", true},
             {"'log', 'object': 'web', 'matches': '^done$'", false},
             {"'file', 'object': 'web', 'path': '/etc/app/app.conf', 'matches': 'live', 'every': "
              "true",
              true},
             {"'file', 'object': 'db', 'path': '/etc/hostname', 'matches': 'db-0'", true},
             {"'file', 'object': 'db', 'path': '/nothing', 'matches': '.*'", false},
             {"'all', 'of': [{'expect': 'ready', 'node': '*'}, {'expect': 'members', 'count': 5}]",
              false, "etcd has 3 members"},
             {"'visitors', 'failedAtMost': 0", false, "no such visitors have come"}});
    }

    void connectionsGoWhereRequestsGo() {
        check(shop_,
              {{"'reaches', 'from': 'default/web', 'to': 'http://db:5432', 'every': true", true},
               {"'reaches', 'from': 'web', 'to': 'db:81'", false, "nobody listens"},
               {"'reaches', 'from': 'web', 'to': 'db:82'", false, "no such port"},
               {"'reaches', 'from': 'web', 'to': 'cart'", false, "does not resolve"},
               {"'reaches', 'from': 'agent', 'to': 'db:5432'", false, "does not let it in"},
               {"'reaches', 'from': 'agent', 'to': 'db:5432', 'not': true", true},
               {"'reaches', 'from': 'nobody', 'to': 'db:5432', 'not': true", false,
                "no pod that runs"},
               {"'reaches', 'from': 'Pod/default/db-0', 'to': 'https://kubernetes.default'", true},
               {"'reaches', 'from': 'db-0', 'to': 'https://example.com'", true},
               {"'reaches', 'to': 'http://shop.test/buy/now'", true},
               {"'reaches', 'to': 'http://shop.test/'", false, "no Ingress"},
               {"'reaches', 'to': 'service/default/web'", true}});
        cluster::World world = shop_;
        act(world, cluster::PullCable{"worker-2"}, 1);
        check(world,
              {{"'reaches', 'from': 'agent', 'to': 'web'", true},
               {"'reaches', 'from': 'agent', 'to': 'web', 'every': true", false, "only some"}});
    }

    void withinAndForFollowTheTime() {
        const std::string lost = "'nodes', 'ready': false, 'count': ";
        cluster::World world = shop_;
        act(world, cluster::SetVisitors{.to = "service/default/web", .perSecond = 10}, 5);
        act(world, cluster::ScaleObject{.name = "web", .replicas = 4}, 1);
        check(world,
              {{"'visitors', 'failedAtMost': 0, 'for': '5s'", true,
                "no visitor gets an error for 5s"},
               {"'visitors', 'answeredAtLeast': 100, 'since': 'start'", false},
               {"'visitors', 'answeredAtLeast': 100, 'within': '10s'", true},
               {"'field', 'object': 'deploy/web', 'unchanged': true", false, "it has changed"},
               {"'field', 'object': 'svc/web', 'unchanged': true", true}});
        act(world, cluster::PullCable{"worker-1"}, 0);
        check(world, {{lost + "0, 'for': '10s'", true},
                      {lost + "0, 'for': '2m'", false, "but after "},
                      {lost + "1, 'within': '10s', 'for': '1m'", false},
                      {lost + "1, 'within': '1m', 'for': '1m'", true},
                      {"'visitors', 'failedAtMost': 0, 'for': '10s'", false}});
    }

    void aTrialDoesNotBelieveTheApiTooSoon() {
        const auto trial = [](const std::string& lose, const std::string& then) {
            return "'survives', 'lose': 'any-" + lose + "', 'then': {'expect': " + then + "}";
        };
        check(shop_,
              {{trial("worker", "'available', 'deployment': '*'"), false,
                "without worker-1, 2 of 3 pods of web are available"},
               {trial("worker", "'available', 'deployment': '*', 'within': '8m'"), true},
               {trial("worker",
                      "'field', 'object': 'sts/db', 'path': '.status.readyReplicas', 'equals': 1"),
                false, "without worker-2"},
               {trial("worker", "'reaches', 'to': 'service/default/web', 'for': '10s'"), true},
               {trial("worker",
                      "'reaches', 'to': 'service/default/web', 'every': true, 'for': '10s'"),
                false},
               {trial("control-plane", "'leader', 'of': 'kube-scheduler', 'within': '2m'"), true},
               {trial("zone", "'available', 'statefulSet': 'db'"), false, "without zone "}});
        cluster::World world = shop_;
        act(world, cluster::SetVisitors{.to = "service/default/web", .perSecond = 10}, 5);
        check(world,
              {{trial("worker", "'visitors', 'failedAtMost': 0"), false, "without worker-1"}});
        for (const char* worker : {"worker-1", "worker-2", "worker-3"})
            act(world, cluster::PowerOff{worker}, 0);
        check(world, {{trial("worker", "'members', 'count': 3"), false, "no worker to lose"}});
    }

    void aChangeIsTriedOnACopy() {
        const std::string after = "'after', 'wait': '20s', 'acts': [{'act': 'scale', 'name': "
                                  "'web', 'replicas': 1}], 'then': {'expect': 'pods', ";
        const std::string any = "'any', 'of': [{'expect': 'members', 'count': 1}, "
                                "{'expect': 'members', 'count': 3}]";
        const std::string reaches = "'reaches', 'to': 'service/default/web', ";
        check(shop_, {{after + "'workload': 'web', 'count': 1}", true},
                      {after + "'workload': 'web', 'count': 3}", false, "on a copy"},
                      {"'pods', 'workload': 'web', 'count': 3", true},
                      {any, true},
                      {any + ", 'not': true", false},
                      {reaches + "'workload': 'web', 'image': 'docker.io/library/nginx'", true},
                      {reaches + "'workload': 'db'", false},
                      {reaches + "'image': 'redis'", false}});
    }

    void whatIsWrongIsRefused() {
        const std::string field = "'field', 'object': 'deploy/web', 'path': ";
        const std::string trial = "'survives', 'lose': 'any-zone', 'then': {'expect': ";
        const std::pair<std::string, const char*> rows[] = {
            {field + "'.a[?(@.b==1)]', 'equals': 1", "filter"},
            {field + "'.a[1', 'equals': 1", "no JSONPath"},
            {field + "'.a'", "needs one of"},
            {field + "'.a', 'atLeast': 'many'", "neither a number"},
            {"'exists', 'object': 'web'", "KIND/NAMESPACE/NAME"},
            {"'log', 'object': 'web', 'matches': '('", "no regular expression"},
            {"'pods', 'selector': 'a in b', 'count': 1", "selector"},
            {"'pods', 'atLeast': 2, 'atMost': 1", "more than"},
            {"'all', 'of': []", "1 to 20"},
            {trial + trial + "'members', 'count': 1}}", "inside another"},
            {trial + "'members', 'count': 1, 'within': '2h'}", "at most 1h"},
            {trial + "'members', 'count': 1, 'at': '2m'}", "no field called"}};
        for (const auto& [text, says] : rows) {
            const auto read = expectationOf(text);
            QVERIFY2(!read.ok() && read.error().message.find(says) != std::string::npos,
                     text.c_str());
        }
    }
};

MAQUETA_TEST(ConditionsTest)
#include "conditions_test.moc"
