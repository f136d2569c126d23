// The table of who may talk to whom, compared with what a request finds out.
#include "picture/query/who_talks.h"
#include "stories/story.h"
#include "test_program.h"

using namespace maqueta;
using base::Json;
using tests::Story;
using Says = cluster::TalkRule::Says;

namespace {

const cluster::TalkRule& rule(const cluster::WhoTalks& table, const std::string& from,
                              const std::string& to) {
    const auto at = [&](const std::string& name) {
        for (std::size_t i = 0; i < table.workloads.size(); ++i)
            if (table.workloads[i].name == name) return i;
        return std::size_t{0};
    };
    return table.rule(at(from), at(to));
}

Json policy(const std::string& of, const std::string& from, int port) {
    const Json peer = {{"podSelector", {{"matchLabels", {{"app", from}}}}}};
    return {{"apiVersion", "networking.k8s.io/v1"},
            {"kind", "NetworkPolicy"},
            {"metadata", {{"name", of + "-clients"}}},
            {"spec",
             {{"podSelector", {{"matchLabels", {{"app", of}}}}},
              {"ingress", Json::array({{{"from", Json::array({peer})},
                                        {"ports", Json::array({{{"port", port}}})}}})}}}};
}

} // namespace

class WhoTalksStory : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aPolicyNamesWhoMayAsk() {
        Story story;
        story.boot();
        for (const char* name : {"api", "db", "web"}) story.deploy(name, 1);
        QVERIFY(story.runUntilAvailable("web", 1));
        const auto open = cluster::whoTalks(story.world());
        QCOMPARE(open.workloads.size(), std::size_t{4}); // the world outside is the first
        QVERIFY(std::all_of(open.rules.begin(), open.rules.end(),
                            [](const auto& each) { return each.says == Says::Free; }));

        story.act(cluster::ApplyObjects{.objects = {policy("db", "api", 80)}, .title = "policy"});
        story.run(sim::seconds(2));
        const auto table = cluster::whoTalks(story.world());
        QCOMPARE(rule(table, "api", "db").says, Says::Allowed);
        QCOMPARE(rule(table, "web", "db").says, Says::Forbidden);
        QCOMPARE(rule(table, "web", "db").policy, std::string("db-clients"));
        QCOMPARE(rule(table, "", "db").says, Says::Forbidden);
        QCOMPARE(rule(table, "db", "web").says, Says::Free);
    }
};

MAQUETA_TEST(WhoTalksStory)
#include "who_talks_test.moc"
