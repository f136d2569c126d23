// Records say what they are and what is wrong with them, and each of many can be opened.
#include "test_program.h"
#include "tests/application/graph_stories.h"
#include "tests/views/canvas_stage.h"
#include "views/style/drawing.h"

using namespace maqueta;

class ServiceBandTest : public QObject, tests::OpenCanvas {
    Q_OBJECT

    static std::string caller(const std::string& name, const std::vector<std::string>& callees) {
        std::string variables;
        for (std::size_t i = 0; i < callees.size(); ++i)
            variables += "{name: ADDR_" + std::to_string(i) + ", value: '" + callees[i] + ":80'},";
        return tests::graphs::workload(name, "env: [" + variables + "]") +
               tests::graphs::service(name);
    }
    static std::string ingressTo(const std::string& name, const std::string& service) {
        return tests::graphs::object(
            "networking.k8s.io/v1", "Ingress", name,
            "spec: {rules: [{host: books.example, http: {paths: [{path: /, pathType: Prefix, "
            "backend: {service: {name: " +
                service + ", port: {number: 80}}}}]}}]}");
    }
    void apply(const std::string& yaml) {
        stage_->act(cluster::ApplyObjects{tests::graphs::parsed(yaml), "signs"});
        stage_->run(sim::seconds(25));
        frame_ = stage_->here();
        frame_.application =
            application::GraphMaker().make(stage_->story().world().storeRoot(), {});
    }
    void show(int height = 640) {
        openAnew();
        canvas_->setFrame(frame_);
        canvas_->setSubject(cluster::Subject::Traffic);
        canvas_->resize(1190, height);
        canvas_->fit();
    }
    QStringList drawn(const QRectF& within = {}) {
        std::vector<views::Written> words;
        canvas_->recordWords(&words);
        surface()->grab();
        canvas_->recordWords(nullptr);
        const QRectF box = canvas_->mapFromScene(within).boundingRect();
        QStringList texts;
        for (const views::Written& word : words)
            if (within.isNull() || box.contains(word.ink.center())) texts << word.shown;
        return texts;
    }
    void expectOn(const char* kind, const char* name, const QStringList& texts) {
        canvas_->select({views::objectPart(kind, "default", name)});
        const QRectF box = canvas_->boxOf(views::objectPart(kind, "default", name));
        QVERIFY2(!box.isNull(), name);
        const QString all = drawn(box).join(' ');
        for (const QString& text : texts) QVERIFY2(all.contains(text), qPrintable(all));
    }
    views::Frame frame_;

private Q_SLOTS:
    void init() {
        stage_ = std::make_unique<tests::Stage>();
        stage_->story().boot();
    }
    void cleanup() { canvas_.reset(); }

    void aRecordTellsItsKindTypeAndPort() {
        namespace g = tests::graphs;
        apply(g::workload("web") +
              g::service("web", "{port: 80, nodePort: 30080}", "type: NodePort") +
              g::workload("db") + g::service("db", "{port: 5432}", "clusterIP: None") +
              g::object("v1", "Service", "bank",
                        "spec: {type: ExternalName, externalName: bank.example}") +
              ingressTo("door", "web"));
        show();
        expectOn("Service", "web",
                 {"NodePort 30080", ":80", "selects app=web", "endpoints 10.244."});
        expectOn("Service", "db", {"headless", "10.244."});
        expectOn("Service", "bank", {"ExternalName", "bank.example"});
        expectOn("Ingress", "door", {"Ingress", "books.example", "/ → web:80"});
    }

    void aRecordSaysWhyNothingStandsBehindIt() {
        namespace g = tests::graphs;
        apply(g::service("lonely") + g::workload("huge", "resources: {requests: {cpu: 99}}") +
              g::service("huge") + ingressTo("door", "gone"));
        show();
        expectOn("Service", "lonely", {"no endpoints", "selects no pod"});
        expectOn("Service", "huge", {"no endpoints", "no pod is ready"});
        expectOn("Ingress", "door", {"Ingress", "books.example", "no Service gone"});
    }

    void anIngressWithOneGoodPathNamesTheOther() {
        namespace g = tests::graphs;
        apply(g::workload("web") + g::service("web") +
              g::object("networking.k8s.io/v1", "Ingress", "door",
                        "spec: {rules: [{host: books.example, http: {paths: ["
                        "{path: /, pathType: Prefix, "
                        "backend: {service: {name: web, port: {number: 80}}}}, "
                        "{path: /api, pathType: Prefix, "
                        "backend: {service: {name: apii, port: {number: 80}}}}]}}]}"));
        show();
        expectOn("Ingress", "door", {"books.example", "/api: no Service apii"});
    }

    void aPolicyTellsWhomItGuards() {
        apply(
            caller("api", {"db"}) + caller("web", {"db"}) + caller("db", {}) +
            tests::graphs::policy("only-api", "db",
                                  "ingress: [{from: [{podSelector: {matchLabels: {app: api}}}]}]"));
        show();
        expectOn("NetworkPolicy", "only-api",
                 {"NetworkPolicy", "only-api", "protects db", "lets in only api"});
    }

    void thirtyServicesComeInPages() {
        std::string yaml;
        for (int i = 10; i < 40; ++i)
            yaml += tests::graphs::service("recommendation" + std::to_string(i));
        apply(yaml);
        show();

        // The first that has not been open yet is drawn, or is behind the count of the others.
        for (int i = 10; i < 40; ++i) {
            const views::Part part =
                views::objectPart("Service", "default", "recommendation" + std::to_string(i));
            QVERIFY2(canvas_->parts().contains(part), qPrintable(part.object.name));
            QTest::mouseClick(surface(), Qt::LeftButton, {},
                              canvas_->mapFromScene(canvas_->boxOf(part).center()));
            QVERIFY(drawn(canvas_->boxOf(part)).contains("selects app=" + part.object.name));
        }
    }
};

MAQUETA_TEST(ServiceBandTest)
#include "service_band_test.moc"
