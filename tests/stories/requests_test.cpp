// One request, followed from question to question: where is it, which pod gets it, is that allowed,
// what comes back. And what the cluster's DNS, a policy and a drain mean for those who ask.
#include "stories/story.h"
#include "test_program.h"
#include "visits/followed.h"

using namespace maqueta;
using base::Json;
using cluster::Question;
using tests::Story;

namespace {

Json labelled(const std::string& name) {
    return {{"app", name}};
}

// A Deployment and its Service; `pod` is merged into the pod's spec.
std::vector<Json> program(const std::string& name, int replicas, int port, const Json& pod = {},
                          const std::string& calls = {}) {
    Json spec = {
        {"containers", Json::array({{{"name", "c"},
                                     {"image", name + ":v1"},
                                     {"ports", Json::array({{{"containerPort", port}}})}}})}};
    if (!pod.is_null()) spec.merge_patch(pod);
    Json meta = {{"labels", labelled(name)}};
    if (!calls.empty()) meta["annotations"] = {{"maqueta.dev/calls", calls}};
    return {{{"apiVersion", "apps/v1"},
             {"kind", "Deployment"},
             {"metadata", {{"name", name}}},
             {"spec",
              {{"replicas", replicas},
               {"selector", {{"matchLabels", labelled(name)}}},
               {"template", {{"metadata", meta}, {"spec", spec}}}}}},
            {{"apiVersion", "v1"},
             {"kind", "Service"},
             {"metadata", {{"name", name}}},
             {"spec",
              {{"type", "LoadBalancer"},
               {"selector", labelled(name)},
               {"ports", Json::array({{{"port", port}}})}}}}};
}

void deployAll(Story& story, std::vector<Json> objects) {
    story.act(cluster::ApplyObjects{.objects = std::move(objects), .title = "objects"});
}

// web with four pods, which asks db with three.
void openShop(Story& story) {
    story.boot();
    std::vector<Json> objects = program("web", 4, 80, {}, "db:5432");
    for (Json& object : program("db", 3, 5432)) objects.push_back(std::move(object));
    deployAll(story, std::move(objects));
    QVERIFY(story.runUntilAvailable("web", 4));
    QVERIFY(story.runUntilAvailable("db", 3));
    story.run(sim::seconds(5));
}

void ask(Story& story, const std::string& workload, const std::string& to) {
    story.act(cluster::SendRequest{.pod = {}, .workload = workload, .to = to});
}

std::string says(const cluster::RequestLeg& leg, Question question) {
    return leg[question].says.text();
}

} // namespace

class RequestsStory : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void fourQuestionsHaveTheirAnswers() {
        Story story;
        openShop(story);
        ask(story, "web", "http://db:5432");
        // Nothing is known before it is decided.
        QVERIFY(story.picture().request.front().toPod.empty());
        story.run(sim::seconds(1));
        const auto picture = story.picture();
        QCOMPARE(picture.request.size(), std::size_t{1});
        const cluster::RequestLeg& leg = picture.request.front();
        QCOMPARE(leg.workload, std::string("web"));
        QCOMPARE(leg.service, std::string("db"));
        QCOMPARE(leg.toWorkload, std::string("db"));
        QVERIFY(!leg.dnsNode.empty());
        QCOMPARE(says(leg, Question::Where), "DNS says " + leg.address);
        QCOMPARE(says(leg, Question::Which), "the one on " + leg.toNode + ", of 3 that are ready");
        QCOMPARE(says(leg, Question::Allowed), std::string("yes: no policy forbids it"));
        QVERIFY(says(leg, Question::Back).starts_with("an answer after "));
        for (std::size_t i = 1; i < leg.answers.size(); ++i)
            QVERIFY(leg.answers[i - 1].at < leg.answers[i].at);
        // Each answer is a beat, so that one can step from one to the next.
        std::vector<std::int64_t> questions;
        for (const cluster::Beat& beat : story.beats())
            if (beat.kind == cluster::BeatKind::RequestStep)
                questions.push_back(beat.get(cluster::field::question).value_or(0));
        QCOMPARE(questions, (std::vector<std::int64_t>{1, 2, 3, 4}));
    }

    void aVisitorsRequestGoesOnToTheDatabase() {
        Story story;
        openShop(story);
        story.act(cluster::SendRequest{.pod = {}, .workload = {}, .to = "service/default/web"});
        story.run(sim::seconds(1));
        const auto picture = story.picture();
        QCOMPARE(picture.request.size(), std::size_t{2});
        QVERIFY(picture.request[0].pod.empty());
        QVERIFY(!picture.request[0].address.empty());
        QCOMPARE(says(picture.request[0], Question::Where),
                 "its name says " + picture.request[0].address);
        QCOMPARE(picture.request[0].toPod, picture.request[1].pod);
        QCOMPARE(picture.request[1].service, std::string("db"));
        // The visitor has the answer only after web has its own.
        QVERIFY(picture.request[1][Question::Back].at < picture.request[0][Question::Back].at);
    }

    // The Service still counts the pod as ready: the request waits in vain, and says why.
    void aDeadNodeNeverAnswers() {
        Story story;
        openShop(story);
        std::string victim;
        for (const cluster::PodPicture& pod : story.picture().pods)
            if (pod.workload == "db")
                victim = story.picture().machines[std::size_t(pod.machine)].spec.name;
        std::string asker;
        for (const cluster::PodPicture& pod : story.picture().pods)
            if (pod.workload == "web" &&
                story.picture().machines[std::size_t(pod.machine)].spec.name != victim)
                asker = pod.name;
        story.act(cluster::PowerOff{victim});
        for (int i = 0; i < 40; ++i) { // chance chooses the pod
            story.act(cluster::SendRequest{.pod = asker, .workload = {}, .to = "db:5432"});
            story.run(sim::milliseconds(500));
            const auto picture = story.picture();
            const cluster::RequestLeg& leg = picture.request.front();
            if (leg.toNode != victim) continue;
            QVERIFY(!leg[Question::Back].given(picture.now));
            QCOMPARE(leg.lostOn, victim);
            story.run(sim::seconds(5));
            const auto later = story.picture();
            QCOMPARE(says(later.request.front(), Question::Back),
                     "nothing: " + victim + " has no power");
            return;
        }
        QFAIL("no request went to the dead node");
    }

    void aPolicyDropsAndNobodySaysSo() {
        Story story;
        openShop(story);
        deployAll(
            story,
            {{{"apiVersion", "networking.k8s.io/v1"},
              {"kind", "NetworkPolicy"},
              {"metadata", {{"name", "db-clients"}}},
              {"spec",
               {{"podSelector", {{"matchLabels", labelled("db")}}},
                {"ingress",
                 Json::array(
                     {{{"from", Json::array({{{"podSelector",
                                               {{"matchLabels", labelled("api")}}}}})}}})}}}}});
        story.run(sim::seconds(2));
        ask(story, "web", "db:5432");
        story.run(sim::seconds(6));
        const auto picture = story.picture();
        const cluster::RequestLeg& leg = picture.request.front();
        QCOMPARE(says(leg, Question::Allowed), std::string("no: db-clients does not let it in"));
        QCOMPARE(says(leg, Question::Back), std::string("nothing: the packet was dropped"));
        for (const cluster::PodPicture& pod : picture.pods)
            QCOMPARE(pod.policies.size(), std::size_t{pod.workload == "db"});
    }

    // A policy for what a pod may send has to name DNS, too; else no name can be found.
    void aPolicyThatForgetsDns() {
        Story story;
        openShop(story);
        deployAll(story,
                  {{{"apiVersion", "networking.k8s.io/v1"},
                    {"kind", "NetworkPolicy"},
                    {"metadata", {{"name", "only-db"}}},
                    {"spec",
                     {{"podSelector", {{"matchLabels", labelled("web")}}},
                      {"policyTypes", {"Egress"}},
                      {"egress",
                       Json::array(
                           {{{"to", Json::array({{{"podSelector",
                                                   {{"matchLabels", labelled("db")}}}}})}}})}}}}});
        story.run(sim::seconds(2));
        ask(story, "web", "db:5432");
        story.run(sim::seconds(6));
        QCOMPARE(says(story.picture().request.front(), Question::Where),
                 std::string("a policy does not let it ask DNS"));
        // By its address db can be reached all the same.
        std::string address;
        for (const cluster::ServicePicture& service : story.picture().services)
            if (service.name == "db") address = service.address;
        ask(story, "web", address + ":5432");
        story.run(sim::seconds(1));
        QVERIFY(story.picture().request.front()[Question::Back].good);
    }

    void withoutCoreDnsNamesAreNotFound() {
        Story story;
        openShop(story);
        story.act(cluster::ScaleObject{.ns = "kube-system", .name = "coredns", .replicas = 0});
        story.run(sim::seconds(45));
        ask(story, "web", "db:5432");
        story.run(sim::seconds(1));
        QCOMPARE(says(story.picture().request.front(), Question::Where),
                 std::string("no pod of the cluster's DNS answers"));
    }

    // Without a controller manager nobody takes a deleted pod out of its Service.
    void aServiceStillNamesPodsThatHaveGone() {
        Story story;
        openShop(story);
        for (const char* machine : {"control-plane-1", "control-plane-2", "control-plane-3"})
            story.act(cluster::CrashProcess{.machine = machine,
                                            .process = cluster::ProcessKind::ControllerManager,
                                            .staysDown = true});
        const auto before = story.picture();
        for (const cluster::PodPicture& pod : before.pods)
            if (pod.workload == "db")
                story.act(
                    cluster::DeleteObject{.kind = "Pod", .name = pod.name, .graceSeconds = 0});
        story.run(sim::seconds(10));
        ask(story, "web", "db:5432");
        story.run(sim::seconds(6));
        const auto picture = story.picture();
        const cluster::RequestLeg& leg = picture.request.front();
        QCOMPARE(says(leg, Question::Which), "the one at " + leg.toAddress + ", which has gone");
        QVERIFY(leg.toAddress.starts_with("10.244."));
        QVERIFY(!leg[Question::Back].good);
    }

    void nobodyIsBehindTheService() {
        Story story;
        openShop(story);
        story.act(cluster::ScaleObject{.name = "db", .replicas = 0});
        story.run(sim::seconds(45));
        ask(story, "web", "db:5432");
        story.run(sim::seconds(1));
        const auto picture = story.picture();
        QCOMPARE(says(picture.request.front(), Question::Which),
                 std::string("none: no pod of db is ready"));
        QCOMPARE(says(picture.request.front(), Question::Back), std::string("a refusal"));
    }

    // Endpoints are taken out while the pod still ends. One that waits before it stops answering
    // misses nobody.
    void aDrainLosesVisitorsUnlessPodsWait_data() {
        QTest::addColumn<bool>("waits");
        QTest::newRow("preStop sleeps 5 s") << true;
        QTest::newRow("without preStop") << false;
    }
    void aDrainLosesVisitorsUnlessPodsWait() {
        QFETCH(bool, waits);
        Story story;
        story.boot();
        const Json wait = {
            {"containers",
             Json::array({{{"name", "c"},
                           {"image", "web:v1"},
                           {"ports", Json::array({{{"containerPort", 80}}})},
                           {"lifecycle", {{"preStop", {{"sleep", {{"seconds", 5}}}}}}}}})}};
        deployAll(story, program("web", 8, 80, waits ? wait : Json()));
        QVERIFY(story.runUntilAvailable("web", 8));
        story.act(cluster::SetVisitors{.to = "service/default/web", .perSecond = 50});
        story.run(sim::seconds(20));
        for (const char* node : {"worker-1", "worker-2"}) {
            story.act(cluster::Drain{.node = node});
            story.run(sim::seconds(60));
        }
        const cluster::VisitorsPicture visitors = story.picture().visitors.front();
        QVERIFY(visitors.answered > 5000);
        const std::int64_t failed = visitors.refused + visitors.timedOut;
        if (waits)
            QCOMPARE(failed, std::int64_t{0});
        else
            QVERIFY2(failed > 0, "nobody noticed");
    }

    void whoAsksHasToBeThere() {
        Story story;
        openShop(story);
        const auto nobody =
            story.history().act(cluster::SendRequest{.pod = {}, .workload = "mail", .to = "db"});
        QVERIFY(!nobody.ok());
        const auto nowhere =
            story.history().act(cluster::SendRequest{.pod = {}, .workload = {}, .to = "db"});
        QVERIFY(!nowhere.ok());
        QVERIFY(story.picture().request.empty());
    }
};

MAQUETA_TEST(RequestsStory)
#include "requests_test.moc"
