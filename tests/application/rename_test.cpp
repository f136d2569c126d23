// Renaming agrees with the graph: each call that it has found follows, and nothing else changes.
#include "application/editing/rename.h"
#include "application/graph_stories.h"
#include "base/strings.h"
#include "seeded.h"
#include "test_program.h"

namespace maqueta::tests::graphs {

class RenameTest : public QObject {
    Q_OBJECT

    // "%" stands for the host, and "~" for the Service's old name where it means something else.
    struct Form {
        std::string container;
        std::string settings = {};
    };
    static std::vector<Form> forms() {
        return {
            {"env: [{name: BACKEND, value: '%'}, {name: DB_USER, value: '~'}]"},
            {"env: [{name: PGHOST, value: '%'}, {name: PGPORT, value: '80'}]"},
            {"env: [{name: DSN, value: 'redis://~:p=~;@%:80/~?x=~'}]"},
            {"env: [{name: PEERS, value: '%:80,%:80'}, {name: IMAGE, value: '~:7'}]"},
            {"env: [{name: WHO, value: '%'}, {name: API, value: 'http://$(WHO):80/~'}]"},
            {"env: [{name: WHO, value: '%'}], command: [sh, -c, 'curl ${WHO}; echo ok']"},
            {"command: [sh, -c, 'until nc -z % 80; do cat /tmp/~; done']"},
            {"command: [mysql, -u, '~'], args: [-h, '%']"},
            {"command: [mysql, '-h%']"},
            {"command: [sh, -c, 'H=%; U=~; nc -z $H 80']"},
            {"livenessProbe: {exec: {command: [nc, -z, '%', '80']}}"},
            {"lifecycle: {preStop: {exec: {command: [wget, 'http://%/~']}}}"},
            {"args: ['--backend=%', '--name=~']"},
            {"envFrom: [{configMapRef: {name: OWN}}]", "BROKER: '%', TITLE: '~'"},
            {"env: [{name: HOST, valueFrom: {configMapKeyRef: {name: OWN, key: a}}}]", "a: '%'"},
            {"", "site.conf: \"# ~\\nroot /~;\\n  proxy_pass http://%:80;\\nserver %;\""}};
    }

    static application::Graph graphAfter(const application::Graph& graph,
                                         const cluster::EditObjects& act) {
        Manifests manifests;
        for (const application::Node& node : graph.nodes) manifests.push_back(*node.manifest);
        for (const cluster::ObjectEdit& edit : act.edits) {
            std::erase(manifests, edit.before);
            if (!edit.after.is_null()) manifests.push_back(edit.after);
        }
        return *application::graphOf(manifests);
    }

private Q_SLOTS:
    void everyFormOfCallFollows_data() { addSeeds(20); }
    void everyFormOfCallFollows() {
        sim::Rng rng = rngOfRow();
        const std::string old = std::array{"db", "redis", "backend", "shop", "http"}[rng.below(5)];
        // "^" stands for the Service's name.
        std::string yaml =
            workload("shop/store", "env: [{name: PEERS, value: 'store-0.^:80'}]") +
            object("v1", "Service", "shop/^",
                   "spec: {clusterIP: None, selector: {app: store}, ports: [{port: 80}]}");
        int callers = 0;
        const auto add = [&](const Form& form, const std::string& notes) {
            const std::string host = std::array{"^",
                                                "store-0.^",
                                                "^.shop",
                                                "^.shop.svc",
                                                "^.shop.svc.cluster.local",
                                                "store-0.^.shop.svc"}[rng.below(6)];
            const std::string name = "caller" + std::to_string(++callers);
            const std::string id =
                (host.ends_with('^') || rng.below(2) == 0 ? "shop/" : "other/") + name;
            std::string text =
                workload(id, form.container,
                         form.container.empty() ? "volumes: [{name: v, configMap: {name: OWN}}]"
                                                : "") +
                object("v1", "ConfigMap", id, "data: {" + form.settings + "}");
            text = base::replaced(text, "{labels:", "{" + notes + "labels:");
            yaml += base::replaced(base::replaced(base::replaced(text, "%", host), "~", old), "OWN",
                                   name);
        };
        for (const Form& form : forms()) add(form, "");
        add({}, "annotations: {maqueta.dev/calls: 'http://%/~, %:80'}, ");

        const auto before = application::graphOf(parsed(base::replaced(yaml, "^", old)));
        QCOMPARE(std::ranges::count(before->edges, application::EdgeType::Calls,
                                    &application::Edge::type),
                 callers);
        const auto act = application::rename(*before, {"Service", "shop", old}, "renamed");
        QVERIFY2(act, act ? "" : act.error().message.c_str());
        const application::Graph after = graphAfter(*before, *act);
        const auto wanted = application::graphOf(parsed(base::replaced(yaml, "^", "renamed")));
        QCOMPARE(after.nodes.size(), wanted->nodes.size());
        for (std::size_t i = 0; i < after.nodes.size(); ++i)
            QCOMPARE(after.nodes[i].manifest->dump().c_str(),
                     wanted->nodes[i].manifest->dump().c_str());
        QCOMPARE(after.edges.size(), before->edges.size());
    }

    void aNameThatVariablesMakeUpIsRefused() {
        const auto graph = application::graphOf(parsed(
            service("shop-db") +
            workload("web",
                     "env: [{name: APP, value: shop}, {name: DB_HOST, value: '$(APP)-db'}]")));
        const auto act = application::rename(*graph, {"Service", "default", "shop-db"}, "data");
        QVERIFY(!act);
        QVERIFY(base::contains(act.error().message, "from variables"));
    }

    void theKubeletsVariablesFollow() {
        const auto graph = application::graphOf(parsed(
            service("db") + workload("web", "args: ['$(DB_SERVICE_HOST)', $MY_DB_SERVICE_HOST]")));
        const auto act = application::rename(*graph, {"Service", "default", "db"}, "new-db");
        QVERIFY(act);
        const std::string web =
            graphAfter(*graph, *act).find({"Deployment", "default", "web"})->manifest->dump();
        QVERIFY(base::contains(web, "$(NEW_DB_SERVICE_HOST)"));
        QVERIFY(base::contains(web, "$MY_DB_SERVICE_HOST"));
    }

    void aRouteOfAnotherNamespaceFollows() {
        const auto graph = application::graphOf(
            parsed(service("shop/web") + service("edge/web") +
                   object("gateway.networking.k8s.io/v1", "HTTPRoute", "edge/entry",
                          "spec: {rules: [{backendRefs: [{name: web, namespace: shop, port: 80}, "
                          "{name: web, port: 80}]}]}")));
        const auto act = application::rename(*graph, {"Service", "shop", "web"}, "front");
        QVERIFY(act);
        QCOMPARE(edgesOf(graphAfter(*graph, *act), application::EdgeType::Routes),
                 "entry>web:80, entry>front:80");
    }
};

} // namespace maqueta::tests::graphs

using maqueta::tests::graphs::RenameTest;
MAQUETA_TEST(RenameTest)
#include "rename_test.moc"
