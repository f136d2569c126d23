// The graph says how the objects of an application are joined, what leads nowhere, and how to mend
// it. These stories have plain manifests and no cluster.
#include "api/view/manifests.h"
#include "application/graph_stories.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;

namespace maqueta::tests::graphs {

using application::EdgeType;
using application::Graph;

class GraphTest : public QObject {
    Q_OBJECT

    static Graph graphFrom(const std::string& yaml) { return *application::graphOf(parsed(yaml)); }

    static std::string ingress(const std::string& backend, const std::string& spec = {}) {
        return object("networking.k8s.io/v1", "Ingress", "entry",
                      "spec: {rules: [{host: shop.example, http: {paths: [{path: /, pathType: "
                      "Prefix, backend: {service: {" +
                          backend + "}}}]}}], " + spec + "}");
    }
    static std::string autoscaler(const std::string& target) {
        return object(
            "autoscaling/v1", "HorizontalPodAutoscaler", "scaler",
            "spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: " + target +
                "}, minReplicas: 2, maxReplicas: 6, targetCPUUtilizationPercentage: 60}");
    }
    static std::string variable(const std::string& name, const std::string& value) {
        return "env: [{name: " + name + ", value: '" + value + "'}]";
    }

    static std::string shop() {
        return workload("web",
                        "ports: [{name: http, containerPort: 8080}], envFrom: [{configMapRef: "
                        "{name: pages}}], " +
                            variable("DB_ADDR", "db:5432"),
                        "imagePullSecrets: [{name: pull}], initContainers: [{name: i, image: i, "
                        "envFrom: [{secretRef: {name: login}}]}], volumes: [{name: a, projected: "
                        "{sources: [{configMap: {name: files}}]}}, {name: b, "
                        "persistentVolumeClaim: {claimName: uploads}}]",
                        "Deployment", "replicas: 0") +
               service("web", "{port: 80, targetPort: http}") +
               workload("db", "", "", "StatefulSet",
                        "volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: "
                        "{requests: {storage: 1Ki}}}}]") +
               service("db", "{port: 5432}") +
               ingress("name: web, port: {number: 80}", "tls: [{secretName: tls}]") +
               autoscaler("web") +
               object("policy/v1", "PodDisruptionBudget", "keep",
                      "spec: {minAvailable: 2, selector: {matchExpressions: [{key: app, operator: "
                      "In, values: [web]}]}}") +
               policy("fence", "db",
                      "ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]") +
               object("v1", "ConfigMap", "pages") + object("v1", "ConfigMap", "files") +
               object("v1", "Secret", "login") + object("v1", "Secret", "pull") +
               object("v1", "Secret", "tls") + object("v1", "PersistentVolumeClaim", "uploads") +
               object("rbac.authorization.k8s.io/v1", "ClusterRole", "reader") +
               object("example.com/v1", "Service", "other/custom");
    }

    static std::string wholeText(const Graph& graph) {
        std::string text = messagesOf(graph).toStdString();
        for (const application::Node& node : graph.nodes) text += node.id.text();
        for (const application::Edge& edge : graph.edges)
            text.append(edge.from.text()).append(edge.to.text()).append(edge.found.text());
        return text;
    }

    static void collect(base::Json& tree, std::vector<base::Json*>& places) {
        places.push_back(&tree);
        if (tree.is_structured())
            for (base::Json& part : tree) collect(part, places);
    }

private Q_SLOTS:
    void anIdWithoutANamespaceHasTwoParts() {
        QCOMPARE((application::ObjectId{"Service", "shop", "web"}.text()), "Service/shop/web");
        QCOMPARE((application::ObjectId{"Namespace", "", "shop"}.text()), "Namespace/shop");
    }

    void aWorkloadWithoutPodsHasAllItsEdges() {
        const Graph graph = graphFrom(shop());
        QCOMPARE(messagesOf(graph), "");
        QCOMPARE(edgesOf(graph, EdgeType::Routes), "entry>web:80");
        QCOMPARE(edgesOf(graph, EdgeType::Selects), "db>db:5432, web>web:8080");
        QCOMPARE(edgesOf(graph, EdgeType::Calls), "web>db:5432");
        QCOMPARE(edgesOf(graph, EdgeType::Uses),
                 "web>files, web>pages, web>uploads, web>login, web>pull, entry>tls");
        QCOMPARE(edgesOf(graph, EdgeType::Scales), "scaler>web");
        QCOMPARE(edgesOf(graph, EdgeType::Protects), "fence>db, keep>web");
    }

    void everyObjectIsANodeOrIsLeftOut() {
        const Graph graph = graphFrom(shop());
        QCOMPARE(graph.nodes.size() + graph.leftOut.size(), parsed(shop()).size());
        QCOMPARE(graph.leftOut.size(), 2U);
        QCOMPARE(graph.leftOut[0].text(), "ClusterRole/reader");
        QCOMPARE(graph.leftOut[1].group, "example.com");
    }

    void nodesSayWhatTheirObjectsDo() {
        using namespace application;
        const Graph graph = graphFrom(shop());
        const auto node = [&](const char* kind, const char* name) {
            return *graph.find({kind, "default", name});
        };
        QCOMPARE(node("Service", "web").as<Service>()->ports[0].target, "8080");
        QCOMPARE(node("StatefulSet", "db").as<Workload>()->claimTemplates[0].bytes, 1024);
        QCOMPARE(node("HorizontalPodAutoscaler", "scaler").as<Autoscaler>()->aim, "60 % CPU");
        QCOMPARE(node("PodDisruptionBudget", "keep").as<Budget>()->says.text(), "keep 2");
        QCOMPARE(node("NetworkPolicy", "fence").as<Policy>()->says.text(), "lets in only web");

        const api::StringMap web{{"app", "web"}};
        QVERIFY(api::selectorOf(*node("Service", "web").manifest)->matches(web));
        QVERIFY(api::selectorOf(*node("PodDisruptionBudget", "keep").manifest)->matches(web));
        QVERIFY(!api::selectorOf(*node("NetworkPolicy", "fence").manifest)->matches(web));
        QVERIFY(!api::selectorOf(*node("ConfigMap", "pages").manifest));
    }

    void theOrderOfTheFilesChangesNothing() {
        Manifests manifests = parsed(shop() + service("lost") + service("gone"));
        const std::string text = wholeText(*application::graphOf(manifests));
        std::reverse(manifests.begin(), manifests.end());
        QCOMPARE(wholeText(*application::graphOf(manifests)), text);
    }

    void anAddressIsACall_data() {
        QTest::addColumn<QString>("container");
        QTest::addColumn<QString>("calls");
        const auto row = [](const char* name, const std::string& container, const char* calls) {
            QTest::newRow(name) << QString::fromStdString(container) << calls;
        };
        const char* db = "web>db:5432";
        row("name and port", variable("STORE", "db:5432"), db);
        row("URL with a user", variable("X", "postgres://me:12,a=b@db/shop?ssl=off"), db);
        row("JDBC", variable("X", "jdbc:postgresql://db:5432/shop"), db);
        row("any scheme", variable("X", "thrift://db"), db);
        row("Go", variable("X", "me:secret@tcp(db:5432)/shop"), db);
        row("words", variable("X", "Host=db;Database=shop"), db);
        row("gRPC", variable("X", "dns:///db:5432"), db);
        row("namespace", variable("X", "http://api.back/v1"), "web>api:80");
        row("whole name", variable("X", "api.back.svc.cluster.local."), "web>api:80");
        row("pods", variable("X", "queue-0.queue:9092,queue-1.queue.default.svc:9092"),
            "web>queue:9092");
        row("list", variable("X", "db:5432,api.back:81"), "web>api:81, web>db:5432");
        row("bare name", variable("PGHOST", "db"), db);
        row("port beside", "env: [{name: A_HOST, value: api.back}, {name: A_PORT, value: '81'}]",
            "web>api:81");
        row("references",
            "env: [{name: NS, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}, {name: D, "
            "value: db}, {name: X, value: 'pg://$(U):$(P)@$(D).$(NS):5432'}]",
            db);
        row("flag", "args: [--db-host, db]", db);
        row("script", "command: [sh, -c, 'until nc -z db 5432; do sleep 1; done']", db);
        row("ConfigMap", "envFrom: [{configMapRef: {name: settings}}]", "web>api:80, web>db:5432");
        row("one key", "env: [{name: X, valueFrom: {configMapKeyRef: {name: settings, key: URL}}}]",
            db);

        row("here", "args: ['localhost:5432', 'http://0.0.0.0:80', '--addr=:8080', '10.0.0.1:80']",
            "");
        row("outside", variable("API_URL", "https://db.example.com,https://api.dev"), "");
        row("images", "args: ['--image=db:5432', 'db:16', 'node:20', 'registry:5000/db:1']", "");
        row("times and pairs", variable("X", "at 12:30 retries:3 level:debug me@db"), "");
        row("bucket", variable("BACKUP_URL", "s3://db/dumps"), "");
        row("a name", variable("DATABASE_NAME", "db"), "");
        row("listening", variable("LISTEN_ADDR", "http://any:8080"), "");
        row("this machine", variable("DB_HOST", "localhost"), "");
        row("binding", variable("BIND_HOST", "everywhere"), "");
        row("no host", variable("MAIL_SERVER", "none"), "");
        row("outside host", variable("DB_HOST", "db.example.com"), "");
        row("no proxy", variable("NO_PROXY", "db:5432,api.back.svc"), "");
        row("itself", variable("PUBLIC_URL", "http://web:99"), "");
        row("certificate", "args: ['--host=db,db.default.svc']", "");
        row("the API", variable("X", "https://kubernetes.default.svc"), "");
        row("unknown reference", variable("X_URL", "http://$(HOST):80"), "");
        row("Secret", "envFrom: [{secretRef: {name: hidden}}]", "web>db:5432");
        row("optional", "envFrom: [{secretRef: {name: absent, optional: true}}]", "");
    }
    void anAddressIsACall() {
        QFETCH(QString, container);
        QFETCH(QString, calls);
        const Graph graph = graphFrom(
            workload("web", container.toStdString()) + service("web") + workload("db") +
            service("db", "{port: 5432}") + workload("back/api") +
            service("back/api", "{name: a, port: 80}, {name: b, port: 81}") + workload("queue") +
            service("queue", "{port: 9092}", "clusterIP: None") + object("v1", "Namespace", "dev") +
            object("v1", "ConfigMap", "settings", "data: {URL: 'db:5432', B: 'http://api.back'}") +
            object("v1", "Secret", "hidden", "stringData: {URL: 'http://db:5432 http://no:1'}"));
        QCOMPARE(edgesOf(graph, EdgeType::Calls), calls);
        QCOMPARE(messagesOf(graph), "");
    }

    void aFileOfSettingsHasCalls() {
        const Graph graph =
            graphFrom(workload("web", "", "volumes: [{name: v, configMap: {name: nginx}}]") +
                      workload("api") + service("api") +
                      object("v1", "ConfigMap", "nginx",
                             "data: {conf: \"# server old:80;\\nupstream pool { server api:80; }"
                             "\\nlisten web:80;\\nproxy_pass http://pool;\"}"));
        QCOMPARE(edgesOf(graph, EdgeType::Calls), "web>api:80");
        QCOMPARE(graph.edges[1].found.text(), "in the key conf of the ConfigMap nginx");
        QCOMPARE(messagesOf(graph), "");
    }

    void theAnnotationGoesBeforeAVariable() {
        Manifests manifests = parsed(shop());
        manifests[0]["spec"]["template"]["metadata"]["annotations"]["maqueta.dev/calls"] = "db";
        const Graph graph = *application::graphOf(manifests);
        QCOMPARE(edgesOf(graph, EdgeType::Calls), "web>db:5432");
        QCOMPARE(std::ranges::find(graph.edges, EdgeType::Calls, &application::Edge::type)->origin,
                 application::EdgeOrigin::Annotation);
    }

    void aKnownImageDecidesWhereItListens() {
        const std::string redis = object(
            "apps/v1", "Deployment", "db",
            "spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, "
            "spec: {containers: [{name: c, image: 'redis:7', ports: [{containerPort: 80}]}]}}}");

        QCOMPARE(messagesOf(graphFrom(redis + service("db", "{port: 6379}"))), "");
        QVERIFY(QString(messagesOf(graphFrom(redis + service("db", "{port: 80}"))))
                    .contains("leads to port 80"));
    }

    void whatWorksIsNoProblem() {
        const std::string listens = "ports: [{containerPort: 80}], args: ['--metrics=:9090']";
        const Graph graph = graphFrom(
            workload("web", listens, "volumes: [{name: v, configMap: {name: kube-root-ca.crt}}]") +
            service("web", "{port: 9090}") + ingress("name: web, port: {number: 9090}") +
            policy("fence", "web",
                   "ingress: [{from: [{namespaceSelector: {matchLabels: {role: edge}}}]}]") +
            workload("db", "", "", "StatefulSet") +
            object("v1", "Service", "first",
                   "spec: {selector: {statefulset.kubernetes.io/pod-name: db-0}}") +
            object("v1", "Service", "by-hand", "spec: {ports: [{port: 80}]}") +
            object("networking.k8s.io/v1", "NetworkPolicy", "empty/all",
                   "spec: {podSelector: {}}"));
        QCOMPARE(messagesOf(graph), "");
        QCOMPARE(edgesOf(graph, EdgeType::Selects), "first>db, web>web:9090");
    }

    void theRemedyMendsTheProblem_data() {
        QTest::addColumn<QString>("yaml");
        QTest::addColumn<QString>("message");
        QTest::addColumn<QString>("remedy");
        const auto row = [](const char* name, const std::string& yaml, const char* message,
                            const char* remedy) {
            QTest::newRow(name) << QString::fromStdString(yaml) << message << remedy;
        };
        const std::string api = workload("api", "ports: [{containerPort: 8080}]");
        const std::string served = api + service("api", "{port: 80, targetPort: 8080}");
        const auto asking = [&](const char* url) { return workload("web", variable("URL", url)); };
        const std::string map = object("v1", "ConfigMap", "settings", "data: {colour: red}");
        const auto reading = [&](const std::string& reference) {
            return workload("web", "env: [{name: X, valueFrom: {" + reference + "}}]") + map;
        };
        row("selector",
            workload("cart") + workload("search") +
                object("v1", "Service", "search", "spec: {selector: {app: finder}}"),
            "Service search selects no pod: it looks for app=finder.", "Point it at search");
        row("nothing to select", service("api"),
            "Service api selects no pod: it looks for app=api.", "Create the Deployment");
        row("policy's selector", served + policy("fence", "apo", ""),
            "NetworkPolicy fence selects no pod: it looks for app=apo.", "Point it at api");
        row("target port", api + service("api"),
            "Service api leads to port 80, which no container of api has.", "Use port 8080");
        row("named target port", workload("api") + service("api", "{port: 80, targetPort: http}"),
            "Service api leads to port http, which no container of api has.",
            "Add port http to api");
        row("backend's port", served + ingress("name: api, port: {number: 8080}"),
            "Ingress entry asks for port 8080, which Service api does not have.", "Use port 80");
        row("backend's name", served + ingress("name: aip, port: {number: 80}"),
            "Ingress entry names Service aip, which does not exist.", "Point it at api");
        row("call's port", served + asking("http://api:8080/v1"),
            "Deployment web asks for port 8080, which Service api does not have.", "Use port 80");
        row("port beside",
            served +
                workload("web", "env: [{name: A_HOST, value: api}, {name: A_PORT, value: '8'}]"),
            "Deployment web asks for port 8, which Service api does not have.", "Use port 80");
        row("call's name", served + asking("http://apis:pw@apis"),
            "Deployment web names Service apis, which does not exist.", "Point it at api");
        row("other namespace", workload("back/api") + service("back/api") + asking("http://api"),
            "Deployment web names Service api, which does not exist.", "Point it at api.back");
        row("misspelt host", served + workload("web", variable("API_HOST", "apo")),
            "Deployment web names Service apo, which does not exist.", "Point it at api");
        row("host in another namespace",
            workload("back/api") + service("back/api") +
                workload("web", variable("API_HOST", "api")),
            "Deployment web names Service api, which does not exist.", "Point it at api.back");
        row("host without a Service", api + workload("web", variable("API_SERVER", "api")),
            "Deployment web names Service api, which does not exist.", "Create the Service");
        row("no Service", api + asking("api:80"),
            "Deployment web names Service api, which does not exist.", "Create the Service");
        row("ConfigMap", reading("configMapKeyRef: {name: setings, key: colour}"),
            "Deployment web names ConfigMap setings, which does not exist.",
            "Point it at settings");
        row("Secret", reading("secretKeyRef: {name: login, key: user}"),
            "Deployment web names Secret login, which does not exist.", "Create the Secret");
        row("near key", reading("configMapKeyRef: {name: settings, key: color}"),
            "Deployment web reads the key color, which ConfigMap settings does not have.",
            "Use the key colour");
        row("key", reading("configMapKeyRef: {name: settings, key: size}"),
            "Deployment web reads the key size, which ConfigMap settings does not have.",
            "Add the key");
        row("claim",
            workload("web", "", "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]"),
            "Deployment web names PersistentVolumeClaim data, which does not exist.",
            "Create the claim");
        row("autoscaler", api + autoscaler("old"),
            "HorizontalPodAutoscaler scaler names Deployment old, which does not exist.",
            "Point it at api");
        // A policy sees the port of the pods, and not that of their Service.
        row("not let in",
            served + asking("api:80") + policy("fence", "api", "ingress: [{ports: [{port: 80}]}]"),
            "NetworkPolicy fence does not let web call Service api.", "Let web in");
        row("Ingress not let in",
            served + ingress("name: api, port: {number: 80}") + policy("fence", "api", ""),
            "NetworkPolicy fence does not let entry call Service api.", "Let entry in");
        row("not let out",
            served + asking("api:80") + policy("cage", "web", "policyTypes: [Egress]"),
            "NetworkPolicy cage does not let web call Service api.", "Let web out");
    }
    void theRemedyMendsTheProblem() {
        QFETCH(QString, yaml);
        QFETCH(QString, message);
        QFETCH(QString, remedy);
        Manifests manifests = parsed(yaml.toStdString());
        const Graph graph = *application::graphOf(manifests);
        QCOMPARE(messagesOf(graph), message);
        QVERIFY(graph.problems[0].remedy);
        QCOMPARE(QString::fromStdString(graph.problems[0].remedy->label.text()), remedy);
        // A later manifest takes the place of an earlier one.
        for (const cluster::ObjectEdit& edit : graph.problems[0].remedy->act.edits)
            manifests.push_back(edit.after);
        QCOMPARE(messagesOf(*application::graphOf(manifests)), "");
    }

    void aCallThatLeavesTheChosenNamespacesIsNoProblem() {
        const Graph graph = application::restricted(
            graphFrom(workload("web", variable("URL", "http://api.back")) + workload("back/api") +
                      service("back/api") + service("back/lost")),
            {"default"});
        QCOMPARE(graph.nodes.size(), 1U);
        QCOMPARE(graph.leftOut.size(), 3U);
        QVERIFY(graph.edges.empty());
        QCOMPARE(messagesOf(graph), "");
    }

    void aFieldMayHaveAnyType() {
        const Manifests manifests = parsed(shop());
        const base::Json wrong[] = {
            nullptr, -1, "~/$(", true, base::Json::array({nullptr}), base::Json::object()};
        // One object is broken at a time, among the few that it may point to.
        std::size_t turn = 0;
        for (const base::Json& whole : manifests)
            for (std::size_t at = 0;; ++at) {
                Manifests some{whole, manifests[at % 4]};
                std::vector<base::Json*> places;
                collect(some[0], places);
                if (at == places.size()) break;
                *places[at] = wrong[turn++ % std::size(wrong)];
                const Graph graph = *application::graphOf(some);
                for (const application::Edge& edge : graph.edges)
                    QVERIFY2(graph.find(edge.from) && graph.find(edge.to), some[0].dump().c_str());
            }
    }
};

} // namespace maqueta::tests::graphs

using tests::graphs::GraphTest;
MAQUETA_TEST(GraphTest)
#include "graph_test.moc"
