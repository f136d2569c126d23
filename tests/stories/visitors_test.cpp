// What people outside notice: a node that dies, a Service without pods, a program that is silent, a
// policy, and load that the autoscaler answers.
#include "base/strings.h"
#include "picture/picture_maker.h"
#include "stories/story.h"
#include "test_program.h"

using namespace maqueta;
using base::Json;
using tests::Story;

namespace {

constexpr const char* shopWindow = "service/default/web";

// A web server that spreads over the workers, with a Service that a load balancer leads to.
std::vector<Json> webWithService(int replicas, const char* calls = nullptr) {
    const Json labels = {{"app", "web"}};
    Json meta = {{"labels", labels}};
    if (calls) meta["annotations"] = {{"maqueta.dev/calls", calls}};
    const Json spread = {{"maxSkew", 1},
                         {"topologyKey", "kubernetes.io/hostname"},
                         {"whenUnsatisfiable", "DoNotSchedule"},
                         {"labelSelector", {{"matchLabels", labels}}}};
    const Json container = {{"name", "c"},
                            {"image", "web:v1"},
                            {"ports", Json::array({{{"containerPort", 80}}})},
                            {"resources", {{"requests", {{"cpu", "100m"}}}}}};
    return {{{"apiVersion", "apps/v1"},
             {"kind", "Deployment"},
             {"metadata", {{"name", "web"}}},
             {"spec",
              {{"replicas", replicas},
               {"selector", {{"matchLabels", labels}}},
               {"template",
                {{"metadata", meta},
                 {"spec",
                  {{"topologySpreadConstraints", Json::array({spread})},
                   {"containers", Json::array({container})}}}}}}}},
            {{"apiVersion", "v1"},
             {"kind", "Service"},
             {"metadata", {{"name", "web"}}},
             {"spec",
              {{"type", "LoadBalancer"},
               {"selector", labels},
               {"ports", Json::array({{{"port", 80}}})}}}}};
}

void open(Story& story, std::vector<Json> objects, std::int64_t perSecond = 40) {
    story.act(cluster::ApplyObjects{.objects = std::move(objects), .title = "web"});
    story.run(sim::seconds(30));
    story.act(cluster::SetVisitors{.name = "v1", .to = shopWindow, .perSecond = perSecond});
}

cluster::VisitorsPicture visitors(const Story& story) {
    const auto picture = story.picture();
    return picture.visitors.empty() ? cluster::VisitorsPicture() : picture.visitors.front();
}

std::int64_t failed(const cluster::VisitorsPicture& v) {
    return v.timedOut + v.refused;
}

// What all pods of web use, in thousandths of a core.
int cpuOfWeb(const Story& story) {
    int used = 0;
    for (std::uint32_t i = 0; i < story.world().machineCount(); ++i)
        for (const auto& pod : story.world().runtime({i}).pods())
            if (pod->workload == "web") used += pod->containers.front().cpuMilli;
    return used;
}

} // namespace

class VisitorsStory : public QObject {
    Q_OBJECT
private Q_SLOTS:
    // Deleting a Node does not make Kubernetes look at any Service. Its pods count as Ready until
    // the pod garbage collector comes, or until the Service is looked at for another reason.
    void podsOfADeletedNodeLoseTheirVisitors_data() {
        QTest::addColumn<bool>("scaled");
        QTest::newRow("when they are collected") << false;
        QTest::newRow("when another pod changes") << true;
    }
    void podsOfADeletedNodeLoseTheirVisitors() {
        QFETCH(bool, scaled);
        Story story;
        story.boot();
        std::vector<Json> web = webWithService(4);
        web[0]["spec"]["template"]["spec"]["topologySpreadConstraints"][0]["whenUnsatisfiable"] =
            "ScheduleAnyway";
        open(story, web);
        const auto lostIn = [&](sim::Duration length) {
            const std::int64_t before = failed(visitors(story));
            story.run(length);
            return failed(visitors(story)) - before;
        };
        story.act(cluster::PowerOff{"worker-2"});
        story.act(cluster::DeleteObject{"Node", {}, "worker-2", {}});
        story.run(sim::seconds(15));
        QVERIFY(lostIn(sim::seconds(5)) > 0);
        web[0]["spec"]["replicas"] = 5;
        if (scaled) story.act(cluster::ApplyObjects{.objects = {web[0]}, .title = "more"});
        story.run(sim::seconds(scaled ? 10 : 70));
        QCOMPARE(lostIn(sim::seconds(5)), std::int64_t{0});
        QCOMPARE(story.beatAt(cluster::BeatKind::PodDeleted) > 0, !scaled);
    }

    // The control plane marks every pod as not ready, but no kube-proxy hears of it.
    void aControlPlaneThatIsCutOffCostsNoVisit_data() {
        using namespace cluster;
        const Fault pause{.kind = FaultKind::Pause,
                          .machine = "load-balancer",
                          .process = ProcessKind::LoadBalancer};
        const Fault loss{.kind = FaultKind::Loss, .machine = "control-plane-1", .amount = 100};
        QTest::addColumn<bool>("hasBalancer");
        QTest::addColumn<Intervention>("fault");

        QTest::newRow("by its cable") << true << Intervention(PullCable{"control-plane-1"});
        QTest::newRow("by lost packets") << true << Intervention(InjectFault{loss});
        QTest::newRow("by a paused balancer") << true << Intervention(InjectFault{pause});
        QTest::newRow("by a stopped balancer")
            << true << Intervention(CrashProcess{pause.machine, pause.process, true});
        QTest::newRow("without a balancer") << false << Intervention(PullCable{"control-plane-1"});
    }
    void aControlPlaneThatIsCutOffCostsNoVisit() {
        QFETCH(bool, hasBalancer);
        QFETCH(cluster::Intervention, fault);
        cluster::Topology topology = cluster::makeTopology(1, 2, 0);
        std::erase_if(topology.machines, [&](const cluster::MachineSpec& machine) {
            return !hasBalancer && machine.role == cluster::Role::LoadBalancer;
        });
        Story story(topology);
        story.boot();
        open(story, webWithService(2));
        story.run(sim::seconds(5));

        story.act(fault);
        story.run(sim::minutes(3));
        QCOMPARE(story.picture().services.back().ready, 0);
        QVERIFY(visitors(story).answered > 6000);
        QCOMPARE(failed(visitors(story)), std::int64_t{0});
    }

    // Each visit looks names up and calls on, so it crosses the slow link several times.
    void aSlowLinkDelaysVisitsAndLosesNone_data() {
        QTest::addColumn<int>("perSecond");
        QTest::newRow("few visitors") << 10;
        QTest::newRow("many visitors") << 100;
    }
    void aSlowLinkDelaysVisitsAndLosesNone() {
        QFETCH(int, perSecond);
        Story story(cluster::makeTopology(1, 2, 0));
        story.boot();
        std::vector<Json> objects = webWithService(2, "api:80");
        for (const Json& object : webWithService(2))
            objects.push_back(Json::parse(base::replaced(object.dump(), "web", "api")));
        open(story, objects, perSecond);

        story.act(cluster::InjectFault{
            {.kind = cluster::FaultKind::Latency, .machine = "worker-1", .amount = 100}});
        story.run(sim::minutes(1));
        const auto seen = visitors(story);
        QVERIFY(seen.answered > perSecond * 50);
        QCOMPARE(failed(seen), std::int64_t{0});
        QVERIFY(seen.median > sim::milliseconds(100) && seen.median < sim::seconds(1));
    }

    void allAreAnswered() {
        Story story;
        story.boot();
        open(story, webWithService(4));
        story.run(sim::minutes(1));
        const auto v = visitors(story);
        QVERIFY2(v.sent > 2100 && v.sent < 2700, qPrintable(QString::number(v.sent)));
        QCOMPARE(failed(v), std::int64_t{0});
        QVERIFY(v.median && *v.median > sim::milliseconds(4) && *v.median < sim::milliseconds(20));
    }

    // They come to the controller's pods, which ask the Service of the rules; without these pods
    // nobody gets in.
    void anIngressControllerIsTheWayIn() {
        const Json labels = {{"app", "gate"}};
        std::vector<Json> objects = webWithService(2);
        objects.back()["spec"]["type"] = "ClusterIP";
        Json gate = Story::deployment("gate", 2, "100m", "64Mi");
        Json& pod = gate["spec"]["template"]["spec"]["containers"][0];
        pod["image"] = "registry.k8s.io/ingress-nginx/controller:v1.12.0";
        pod["ports"] = Json::array({{{"containerPort", 80}}});
        objects.push_back(gate);
        objects.push_back({{"apiVersion", "v1"},
                           {"kind", "Service"},
                           {"metadata", {{"name", "gate"}}},
                           {"spec",
                            {{"type", "LoadBalancer"},
                             {"selector", labels},
                             {"ports", Json::array({{{"port", 80}}})}}}});
        const Json backend = {{"service", {{"name", "web"}, {"port", {{"number", 80}}}}}};
        const Json path = {{"path", "/"}, {"pathType", "Prefix"}, {"backend", backend}};
        objects.push_back(
            {{"apiVersion", "networking.k8s.io/v1"},
             {"kind", "Ingress"},
             {"metadata", {{"name", "front"}}},
             {"spec",
              {{"rules", Json::array({{{"host", "shop.example.com"},
                                       {"http", {{"paths", Json::array({path})}}}}})}}}});
        Story story;
        story.boot();
        story.act(cluster::ApplyObjects{.objects = objects, .title = "web"});
        story.run(sim::seconds(30));
        story.act(
            cluster::SendRequest{.pod = {}, .workload = {}, .to = "ingress/shop.example.com/"});
        story.run(sim::seconds(5));
        const std::vector<cluster::RequestLeg> legs = story.picture().request;
        QCOMPARE(legs.size(), std::size_t{2});
        QCOMPARE(legs[0].toWorkload, std::string("gate"));
        QCOMPARE(legs[1].workload, std::string("gate"));
        QCOMPARE(legs[1].toWorkload, std::string("web"));
        QVERIFY(legs[0][cluster::Question::Back].good);

        story.act(cluster::ScaleObject{.name = "gate", .replicas = 0});
        story.run(sim::minutes(1));
        story.act(
            cluster::SetVisitors{.name = "v1", .to = "ingress/shop.example.com/", .perSecond = 10});
        story.run(sim::seconds(30));
        QVERIFY(visitors(story).sent > 100);
        QCOMPARE(visitors(story).answered, std::int64_t{0});
    }

    // Its endpoint stays until the node counts as lost. Every fourth connection goes there.
    void aNodeDiesAndAQuarterWaitInVain() {
        Story story;
        story.boot();
        open(story, webWithService(4));
        story.run(sim::seconds(30));
        const auto before = visitors(story);
        QCOMPARE(failed(before), std::int64_t{0});
        story.act(cluster::PowerOff{"worker-2"});
        QVERIFY(story.runUntil([&] { return story.picture().services.front().ready == 3; },
                               sim::minutes(2)));
        const auto lost = visitors(story);
        const auto share = 100 * failed(lost) / (lost.sent - before.sent);
        QVERIFY2(share >= 20 && share <= 30, qPrintable(QString::number(share)));
        story.run(sim::seconds(10)); // who still waited has given up
        const auto after = visitors(story);
        story.run(sim::minutes(1));
        QCOMPARE(failed(visitors(story)), failed(after));
        QVERIFY(story.beatAt(cluster::BeatKind::VisitsFail, shopWindow) > 0);
        QVERIFY(story.beatAt(cluster::BeatKind::VisitsAnswered, shopWindow) > 0);
    }

    void withoutPodsTheyAreRefused() {
        Story story;
        story.boot();
        open(story, webWithService(0), 10);
        story.run(sim::seconds(20));
        const auto v = visitors(story);
        QVERIFY(v.refused > 100);
        QCOMPARE(v.answered + v.timedOut, std::int64_t{0});
        story.act(cluster::SetVisitors{.name = "v1", .to = {}, .perSecond = 0});
        QVERIFY(story.picture().visitors.empty());
    }

    void onePodCallsAnother() {
        Story story;
        story.boot();
        std::vector<Json> objects = webWithService(2, "db:5432");
        open(story, objects, 10);
        story.run(sim::seconds(10));
        QVERIFY(visitors(story).refused > 50); // there is no db
        const Json labels = {{"app", "db"}};
        const Json container = {
            {"name", "c"}, {"image", "db:v1"}, {"ports", Json::array({{{"containerPort", 5432}}})}};
        story.act(cluster::ApplyObjects{
            .objects = {{{"apiVersion", "v1"},
                         {"kind", "Pod"},
                         {"metadata", {{"name", "db"}, {"labels", labels}}},
                         {"spec", {{"containers", Json::array({container})}}}},
                        {{"apiVersion", "v1"},
                         {"kind", "Service"},
                         {"metadata", {{"name", "db"}}},
                         {"spec",
                          {{"selector", labels}, {"ports", Json::array({{{"port", 5432}}})}}}}},
            .title = "db"});
        story.run(sim::seconds(30));
        const auto before = visitors(story);
        story.run(sim::seconds(20));
        const auto after = visitors(story);
        QVERIFY(after.answered - before.answered > 150);
        QCOMPARE(failed(after), failed(before));
        // A policy that lets nobody in: now they wait in vain.
        story.act(cluster::ApplyObjects{
            .objects = {{{"apiVersion", "networking.k8s.io/v1"},
                         {"kind", "NetworkPolicy"},
                         {"metadata", {{"name", "walls"}}},
                         {"spec", {{"podSelector", {{"matchLabels", labels}}}}}}},
            .title = "walls"});
        story.run(sim::seconds(20));
        QVERIFY(visitors(story).timedOut - after.timedOut > 100);
    }

    void visitsMakeUsageAndTheAutoscalerAnswers() {
        Story story;
        story.boot();
        std::vector<Json> objects = webWithService(2);
        objects.push_back(
            {{"apiVersion", "autoscaling/v2"},
             {"kind", "HorizontalPodAutoscaler"},
             {"metadata", {{"name", "web"}}},
             {"spec",
              {{"minReplicas", 2},
               {"maxReplicas", 4},
               {"scaleTargetRef",
                {{"apiVersion", "apps/v1"}, {"kind", "Deployment"}, {"name", "web"}}},
               {"metrics",
                Json::array(
                    {{{"type", "Resource"},
                      {"resource",
                       {{"name", "cpu"},
                        {"target", {{"type", "Utilization"}, {"averageUtilization", 60}}}}}}})}}}});
        open(story, objects, 40); // 200m for 200m of requests
        QVERIFY(story.runUntilAvailable("web", 4, sim::minutes(4)));
    }

    void theSameSeedMakesTheSameVisits() {
        const auto run = [] {
            Story story;
            story.boot();
            open(story, webWithService(3));
            story.run(sim::seconds(30));
            return std::pair(visitors(story).answered, story.world().fingerprint().text());
        };
        QCOMPARE(run(), run());
    }

    // In two branches different Services can have one name and one revision.
    void eachBranchShowsItsOwnService() {
        Story eighty, other;
        cluster::PictureMaker maker;
        for (Story* story : {&eighty, &other}) {
            std::vector<Json> objects = webWithService(1);
            if (story == &other) objects[1]["spec"]["ports"][0]["port"] = 81;
            story->boot();
            story->act(cluster::ApplyObjects{.objects = std::move(objects), .title = "web"});
            story->run(sim::seconds(1));
        }
        QCOMPARE(eighty.world().storeRoot().revision, other.world().storeRoot().revision);
        QCOMPARE(maker.make(eighty.world()).services.at(0).ports.at(0), std::string("80/TCP"));
        QCOMPARE(maker.make(other.world()).services.at(0).ports.at(0), std::string("81/TCP"));
    }

    void usageFallsWhenTheVisitorsHaveGone() {
        Story story;
        story.boot();
        open(story, webWithService(2));
        const int idle = cpuOfWeb(story);
        story.run(sim::seconds(30));
        QVERIFY(cpuOfWeb(story) > idle + 150);
        story.act(cluster::SetVisitors{.name = "v1", .to = {}, .perSecond = 0});
        story.run(sim::seconds(20));
        QCOMPARE(cpuOfWeb(story), idle);
    }

    void anOverloadedPodRecoversWhenFewerCome() {
        Story story;
        story.boot();
        std::vector<Json> objects = webWithService(1);
        objects[0]["spec"]["template"]["spec"]["containers"][0]["resources"]["limits"] = {
            {"cpu", "100m"}};
        open(story, objects, 200); // it can answer 20 a second
        story.run(sim::minutes(2));
        QVERIFY(visitors(story).timedOut > visitors(story).sent / 2);
        story.act(cluster::SetVisitors{.name = "v1", .to = shopWindow, .perSecond = 5});
        story.run(sim::seconds(20));
        const auto before = visitors(story);
        story.run(sim::seconds(30));
        QCOMPARE(failed(visitors(story)), failed(before));
        QVERIFY(visitors(story).answered > before.answered + 100);
    }

    void nodesKeepTheirRulesWithoutAnApiServer() {
        Story story;
        story.boot();
        story.act(cluster::ApplyObjects{.objects = webWithService(4), .title = "web"});
        story.run(sim::seconds(30));
        for (const char* machine : {"control-plane-1", "control-plane-2", "control-plane-3"})
            story.act(cluster::PowerOff{machine});
        story.act(cluster::SetVisitors{.name = "v1", .to = shopWindow, .perSecond = 40});
        story.run(sim::seconds(10));
        // Its API server starts, and has nothing to tell without a majority of etcd.
        story.act(cluster::PowerOn{"control-plane-1"});
        story.run(sim::minutes(1));
        QVERIFY(visitors(story).answered > 2000);
        QCOMPARE(failed(visitors(story)), std::int64_t{0});
    }

    void aNamespaceMayBeginWithTheNameOfAnother() {
        std::vector<Json> objects = webWithService(2);
        Json other = objects.back();
        objects.push_back({{"apiVersion", "v1"},
                           {"kind", "Namespace"},
                           {"metadata", {{"name", "default-test"}}}});
        for (const char* name : {"a", "b", "c", "d"}) {
            other["metadata"] = {{"name", name}, {"namespace", "default-test"}};
            objects.push_back(other);
        }
        Story story;
        story.boot();
        open(story, objects);
        story.run(sim::seconds(10));
        QVERIFY(visitors(story).answered > 300);
        QCOMPARE(failed(visitors(story)), std::int64_t{0});
    }
};

MAQUETA_TEST(VisitorsStory)
#include "visitors_test.moc"
