// What the inspector says about traffic.
#include "app/session/inspection.h"
#include "stories/story.h"
#include "test_program.h"

using namespace maqueta;
using tests::Story;

class InspectionTest : public QObject {
    Q_OBJECT

    Story story_;

    QStringList rowsOf(const char* kind) {
        app::ReasonsDesk desk;
        QStringList rows;
        for (const auto& [name, value] :
             app::inspect(story_.history(), desk, views::workloadPart(kind, "default", "web")).rows)
            rows << name + ": " + value;
        return rows;
    }

private Q_SLOTS:
    void initTestCase() {
        base::Json web = Story::deployment("web", 4, "100m", "64Mi");
        web["spec"]["template"]["metadata"]["annotations"]["maqueta.dev/calls"] = "db:5432";
        const auto service = base::Json::parse(R"({"apiVersion": "v1", "kind": "Service",
            "metadata": {"name": "web"},
            "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}})");
        story_.boot();
        story_.act(cluster::ApplyObjects{.objects = {web, service}, .title = "web"});
        story_.run(sim::seconds(30));
    }

    void aWorkloadSaysWhomItCalls() { QVERIFY(rowsOf("Deployment").contains("Calls: db:5432")); }

    void aServiceListsItsEndpointsWithProblemsFirst() {
        story_.act(cluster::PowerOff{"worker-2"});
        story_.run(sim::seconds(70));
        const QStringList endpoints = rowsOf("Service").filter("10.244.");
        QCOMPARE(endpoints.size(), 4);
        QVERIFY(endpoints.first().contains(": not ready · web-"));
        QVERIFY(endpoints.first().endsWith("worker-2"));
        QCOMPARE(endpoints.filter(": ready").size(), 3);
    }
};

MAQUETA_TEST(InspectionTest)
#include "inspection_test.moc"
