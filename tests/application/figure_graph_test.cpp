// What a print layout makes of manifests: hints, guesses, other kinds and the side file.
#include "application/figure/figure_graph.h"
#include "application/graph_maker.h"
#include "base/strings.h"
#include "diagram/application/board.h"
#include "diagram/layout/layout.h"
#include "document/side_file_text.h"
#include "test_program.h"
#include "yaml/yaml.h"

#include <QTest>

using namespace maqueta;

class FigureGraphTest : public QObject {
    Q_OBJECT

    using Detail = application::Detail;
    using Graph = application::Graph;
    using Form = diagram::Element::Form;

    static QString object(const QString& version, const QString& kind, const QString& name,
                          const QString& rest = {}) {
        return QString("---\n{apiVersion: %1, kind: %2, metadata: {name: %3}, %4}\n")
            .arg(version, kind, name, rest);
    }
    static QString service(const QString& name, const QString& selector, const QString& more = {}) {
        return object(
            "v1", "Service", name,
            QString("spec: {selector: {%1}, ports: [{port: 80}], %2}").arg(selector, more));
    }
    static QString unit(const QString& name, const QString& container = {}) {
        return object("apps/v1", "Deployment", name,
                      QString("spec: {selector: {matchLabels: {app: %1}}, template: {metadata: "
                              "{labels: {app: %1}}, spec: {serviceAccountName: %1, containers: "
                              "[{name: c, image: %1, %2}]}}}")
                          .arg(name, container)) +
               service(name, "app: " + name);
    }
    static QString database(const QString& name, const QString& container = {}) {
        return unit(name, container).replace("image: " + name, "image: mysql");
    }
    static QString calls(const QString& host) {
        return "env: [{name: X_URL, value: 'http://" + host + "'}]";
    }
    static QString admits(const QString& to, const QString& from) {
        return object("networking.k8s.io/v1", "NetworkPolicy", from,
                      QString("spec: {podSelector: {matchLabels: {app: %1}}, ingress: [{from: "
                              "[{podSelector: {matchLabels: {app: %2}}}]}]}")
                          .arg(to, from));
    }
    static Graph figure(const QString& yaml, Detail detail = Detail::Normal,
                        const char* side = "{}") {
        std::vector<base::Json> manifests;
        const auto documents = manifest::parseYaml(yaml.toStdString(), "test.yaml");
        for (const auto& document : documents.value()) manifests.push_back(document.json);
        const Graph graph = *application::graphOf(manifests);
        return application::figureGraph(graph, detail, true,
                                        document::readSideFile(side, "side.yaml").value());
    }
    static diagram::Board page(const Graph& graph, Detail detail = Detail::Normal,
                               double height = 0) {
        diagram::LayoutOptions options;
        options.pageWidth = 732;
        options.pageHeight = height;
        options.detail = detail;
        return diagram::boardOf(nullptr, options, std::make_shared<const Graph>(graph));
    }
    static QStringList wordsOn(const diagram::Board& board) {
        QStringList words;
        for (const diagram::Element& element : board.elements)
            for (const diagram::Label& label : element.labels)
                words << QString::fromStdString(label.text);
        return words;
    }
    static diagram::Box boxOf(const diagram::Board& board, const std::string& name) {
        const auto* element = base::findBy(board.elements, &diagram::Element::name, name);
        return element ? element->box : diagram::Box();
    }
    static QString edges(const Graph& graph,
                         application::EdgeType type = application::EdgeType::Calls) {
        QStringList all;
        for (const application::Edge& edge : graph.edges)
            if (edge.type == type)
                all << QString::fromStdString(edge.from.name + (edge.guessed ? '?' : '>') +
                                              edge.to.name);
        return all.join(' ');
    }

private Q_SLOTS:
    void onlyWhatIsCertainlyWrongIsRedAndOnlyOnce_data() {
        QTest::addColumn<QString>("yaml");
        QTest::addColumn<int>("red");
        const QString secret = "envFrom: [{secretRef: {name: token}}]";
        const QString users = unit("web", secret) + unit("api", secret);
        QTest::newRow("a Secret that comes later") << users << 0;
        QTest::newRow("a misspelt Secret") << users + object("v1", "Secret", "tokens") << 1;
        QTest::newRow("an address elsewhere") << unit("web", calls("billing")) << 0;
        QTest::newRow("a numbered sibling") << unit("shard1", calls("shard2")) << 0;
        QTest::newRow("a misspelt address")
            << unit("a", calls("biling")) + unit("b", calls("biling")) + unit("billing") << 1;
        QTest::newRow("a port that the Service lacks") << unit("a", calls("b:81")) + unit("b") << 1;
        QTest::newRow("an undeclared port") << unit("a", "ports: [{containerPort: 9}]") << 0;
        QTest::newRow("a label set at run time")
            << unit("pg") + service("pg-svc", "app: pg, role: primary") << 0;
        QTest::newRow("a misspelt selector") << unit("orders") + service("x", "app: order") << 1;
    }
    void onlyWhatIsCertainlyWrongIsRedAndOnlyOnce() {
        QFETCH(QString, yaml);
        QFETCH(int, red);
        const Graph graph = figure(yaml);
        QVERIFY(!graph.problems.empty());
        QCOMPARE(std::ranges::count_if(
                     page(graph, Detail::Full).elements,
                     [](const auto& each) { return each.form == Form::Dangling && !each.hollow; }),
                 red);
        const diagram::Board brief = page(graph);
        QCOMPARE(std::ranges::any_of(brief.elements, &diagram::Element::broken) ||
                     std::ranges::any_of(brief.connectors,
                                         [](const auto& line) { return line.problem.has_value(); }),
                 red > 0);
        QVERIFY(application::figureGraph(graph, Detail::Normal, false, {}).problems.empty());
    }

    void callsWithoutAnAddressOfTheirOwnAreGuesses() {
        const Graph allowed = figure(unit("a") + unit("b", calls("c")) + unit("c") +
                                     database("c-db") + admits("c", "a") + admits("c", "b"));
        QCOMPARE(edges(allowed), "a?c b>c c?c-db");
        QCOMPARE(
            allowed.find({"NetworkPolicy", "default", "a"})->as<application::Policy>()->says.text(),
            "lets in a");
        const QString whole = "envFrom: [{configMapRef: {name: all}}]";
        const auto taking = [&](const QString& data) {
            return object("v1", "ConfigMap", "all", "data: " + data) + unit("c") + unit("a", whole);
        };
        const QString twoKeys = taking("{C_ADDR: 'c:80', LEVEL: info}");
        QCOMPARE(edges(figure(twoKeys)), "a>c");
        QCOMPARE(edges(figure(twoKeys + unit("b", whole))), "a?c b?c");
        // Nobody takes this one for another key.
        QCOMPARE(edges(figure(taking("{C_ADDR: 'c:80'}") + unit("b", whole))), "a>c b>c");
    }

    void aReplicaOfAStoreIsGuessedToCallItsPrimary() {
        const auto pair = [](const QString& first, const QString& second) {
            return edges(
                figure(unit("kv-follower").replace("image: kv-follower", "image: " + first) +
                       unit("kv-leader").replace("image: kv-leader", "image: " + second)));
        };
        QCOMPARE(pair("redis", "redis"), "kv-follower?kv-leader");
        QCOMPARE(pair("redis", "mongo"), "");
        QCOMPARE(pair("nginx", "nginx"), "");
    }

    void onlyTheBoxOfAnUndeclaredTargetIsDashed() {
        const diagram::Board board = page(figure(unit("web", calls("billing"))));
        QCOMPARE(board.connectors.size(), 1U);
        QVERIFY(!board.connectors.front().dashed &&
                board.elements[board.connectors.front().to].hollow);
    }

    void whatNobodyCallsMovesDownWithItsOwnTargets() {
        const auto asks = [](const QString& first, const QString& second) {
            return "args: ['http://" + first + ":80', 'http://" + second + ":80']";
        };
        const diagram::Board board = page(figure(
            unit("web", asks("api", "ads")) + unit("ads") + unit("api", asks("orders", "mail")) +
            unit("mail") + unit("orders", calls("login")) + unit("login") +
            unit("report", asks("basket", "login")) + unit("basket", calls("login"))));
        const diagram::Box report = boxOf(board, "report"), api = boxOf(board, "api");
        QVERIFY(!report.empty() && (report.y == api.y || report.x == api.x));
    }

    void manyPartsWithoutACallKeepTheirPortsOnAPageAndAreCountedOnASlide() {
        QString yaml;
        for (int i = 0; i < 40; ++i)
            yaml += unit(QString("%1service%2x").arg(QChar('a' + i % 20)).arg(i));
        QCOMPARE(wordsOn(page(figure(yaml))).count(":80"), 40);
        diagram::LayoutOptions slide;
        slide.pageWidth = 680, slide.pageHeight = 200, slide.fillsPage = true;
        const diagram::Board board =
            diagram::boardOf(nullptr, slide, std::make_shared<const Graph>(figure(yaml)));
        const QStringList words = wordsOn(board);
        QVERIFY(board.bounds.h <= slide.pageHeight);
        QCOMPARE(words.filter("service").size() +
                     words.filter(" more").value(0).section(' ', 0, 0).toInt(),
                 40);
    }

    void aPrometheusScrapesWhatItsMonitorsSelect() {
        const QString version = "monitoring.coreos.com/v1";
        const auto with = [&](const QString& monitors) {
            return edges(
                figure(unit("a") + object(version, "ServiceMonitor", "m", "spec: {selector: {}}") +
                       object(version, "Prometheus", "p",
                              "spec: {replicas: 1, serviceMonitorSelector: " + monitors + '}')));
        };
        QCOMPARE(with("{}"), "p>a");
        QCOMPARE(with("{matchLabels: {team: x}}"), "");
    }

    void addressesAreReadFromLookupsSecretsAndNamedConfigMaps() {
        QCOMPARE(
            edges(figure(unit("a", "args: ['--to=dnssrv+_http._tcp.b.default.svc.cluster.local']") +
                         unit("b"))),
            "a>b");
        QCOMPARE(edges(figure(unit("a", "args: [--configmap, own]") + unit("b") +
                              object("v1", "ConfigMap", "own", "data: {url: 'http://b:80'}"))),
                 "a>b");
        QCOMPARE(
            edges(figure(unit("a") + unit("b") +
                         object("v1", "ConfigMap", "a-configmap", "data: {url: 'http://b:80'}"))),
            "a>b");
        const Graph secret =
            figure(unit("a", "envFrom: [{secretRef: {name: own}}]") + unit("b") +
                   object("v1", "Secret", "own",
                          "stringData: {B_URL: 'http://me:pw@b:80', C_URL: 'http://hunter2:80'}"));
        QCOMPARE(edges(secret), "a>b");
        QVERIFY(secret.problems.empty()); // It would repeat what the Secret holds.
    }

    void aDaprComponentIsCalledByThoseInItsScope() {
        const auto withSidecar = [](const QString& name) {
            return unit(name).replace(
                "template: {metadata: {",
                "template: {metadata: {annotations: {dapr.io/enabled: 'true', dapr.io/app-id: " +
                    name + "}, ");
        };
        const auto with = [&](const QString& host, const QString& scopes) {
            return edges(figure(withSidecar("a") + withSidecar("b") + unit("c") + unit("mail") +
                                object("dapr.io/v1alpha1", "Component", "post",
                                       "spec: {metadata: [{name: host, value: '" + host +
                                           "'}]}, scopes: " + scopes)));
        };
        QCOMPARE(with("mail", "[b]"), "b>mail");
        QCOMPARE(with("mail", "[]"), "a>mail b>mail");
        QCOMPARE(with("mail.default.svc.cluster.local:25", "[a]"), "a>mail");
        QCOMPARE(with("mail.example.org:25", "[]"), "");
    }

    void noGuessOpposesAKnownCallOrAPolicy() {
        QCOMPARE(edges(figure(unit("c") + database("c-db", calls("c")))), "c-db>c");
        QCOMPARE(edges(figure(unit("c") + database("c-db") + admits("c-db", "nobody"))), "");
    }

    void whatMostPartsShareIsSaidOnce() {
        const diagram::Board board =
            page(figure(unit("shop-web", calls("shop-cart")) +
                        unit("shop-cart", calls("shop-mysql")) + database("shop-mysql")));
        QVERIFY(board.common.find("without “shop-”") != std::string::npos);
        QCOMPARE(base::findBy(board.elements, &diagram::Element::form, Form::Store)->name, "mysql");
        for (const diagram::Element& element : board.elements)
            for (const diagram::Label& label : element.labels)
                QVERIFY(label.text != "Deployment" && !label.text.starts_with("shop-"));
    }

    void aPageBeginsAtTheEntryAndEndsWithData() {
        const diagram::Board board =
            page(figure(unit("mysql") + unit("rules") + unit("zoo") +
                        service("door", "app: zoo", "type: LoadBalancer")));
        const auto y = [&](const std::string& name) {
            return board.places.at("Deployment/default/" + name).y;
        };
        QVERIFY(y("zoo") < y("rules") && y("rules") < y("mysql"));
        QVERIFY(board.common.starts_with("No call between these workloads"));
        QCOMPARE(std::ranges::count(board.elements, Form::Visitors, &diagram::Element::form), 1);
    }

    void manyLinesToOneTargetBecomeACountOrOneLine() {
        QString yaml = unit("traces") + unit("mail", calls("w7")), paths;
        for (int i = 0; i < 8; ++i) {
            yaml += unit(QString("w%1").arg(i), calls("traces"));
            paths += QString("{path: /%1, pathType: Prefix, backend: {service: {name: w%2, port: "
                             "{number: 80}}}},")
                         .arg(i)
                         .arg(i % 2);
        }
        const Graph graph =
            figure(yaml + object("networking.k8s.io/v1", "Ingress", "in",
                                 "spec: {rules: [{http: {paths: [" + paths + "]}}]}"));
        for (const Detail detail : {Detail::Overview, Detail::Normal}) {
            QCOMPARE(page(graph, detail).connectors.size(), 12U);

            const diagram::Board board = page(graph, detail, 100); // They do not fit.
            QCOMPARE(board.connectors.size(), 4U); // One is the visitors', and one mail's.
            QVERIFY(base::findBy(board.elements, &diagram::Element::detail, "called by 8 parts"));
        }
    }

    void fullDetailNamesEveryObject() {
        const QString rbac = "rbac.authorization.k8s.io/v1";
        QString yaml =
            unit("web", calls("books-rw:5432")) + object("v1", "ServiceAccount", "web") +
            object(rbac, "ClusterRole", "reader") +
            object(rbac, "RoleBinding", "reads",
                   "roleRef: {kind: ClusterRole, name: reader}, subjects: [{kind: ServiceAccount, "
                   "name: web}]") +
            object("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", "check",
                   "webhooks: [{name: a.b.c, clientConfig: {service: {name: web, namespace: "
                   "default}}}]") +
            object("db.example/v1", "Cluster", "books", "spec: {instances: 3}") +
            object("db.example/v1", "Backup", "nightly", "spec: {cluster: {name: books}}") +
            object("v1", "PersistentVolume", "disk") +
            object("v1", "PersistentVolumeClaim", "data", "spec: {volumeName: disk}");
        for (int i = 0; i < 20; ++i) yaml += object("v1", "ConfigMap", QString("m%1").arg(i));
        const Graph graph = figure(yaml, Detail::Full);
        QVERIFY(graph.leftOut.empty() && graph.problems.empty());
        QCOMPARE(edges(graph), "web?books");
        QCOMPARE(edges(graph, application::EdgeType::Routes), "check>web");
        QCOMPARE(edges(graph, application::EdgeType::Binds), "reads>reader reads>web");
        QCOMPARE(edges(graph, application::EdgeType::Refers), "nightly>books web>web");
        std::set<application::ObjectId> named;
        for (const diagram::Element& each : page(graph, Detail::Full).elements)
            if (!each.folded && !each.id.empty()) named.insert(each.id);
        QCOMPARE(std::ssize(named), yaml.count("---"));
        QCOMPARE(figure(yaml).leftOut.size(), 4U);
    }

    void aSideFileChangesCallsAndGroups() {
        const Graph graph =
            figure(unit("a", calls("b")) + unit("b") + unit("load", calls("a")), Detail::Normal,
                   "calls: [{from: a, to: b, hide: true}, {from: b, to: a, label: gRPC}, {from: a, "
                   "to: Bank, external: true}]\ngroups: {Core: [a]}\nhide: [Deployment/load]");
        QCOMPARE(edges(graph), "a>Bank b>a");
        QCOMPARE(graph.leftOut.size(), 2U);
        QCOMPARE(graph.find({"Deployment", "default", "a"})->labels.at(application::sideGroupLabel),
                 "Core");
        QCOMPARE(std::ranges::count(page(graph).connectors, "gRPC", &diagram::Connector::says), 1);
        for (const char* wrong : {"roles: {a: boss}", "layout: {boxes: {a: 1 2}}", "call: []",
                                  "calls: [a]", "groups: [a]", "calls: [{from: a}]", "["})
            QVERIFY2(!document::readSideFile(wrong, "side.yaml"), wrong);
    }
};

MAQUETA_TEST(FigureGraphTest)
#include "figure_graph_test.moc"
