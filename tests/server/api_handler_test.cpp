// What a real client meets at the handler, before a cluster that runs.
#include "app/server/transport/account_key.h"
#include "server/handler_stage.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;
using base::Json;
using tests::HandlerStage;

namespace {

constexpr const char* maps = "/api/v1/namespaces/default/configmaps";
constexpr const char* deployments = "/apis/apps/v1/namespaces/default/deployments";

Json configMap(const char* name, const char* value) {
    return {{"apiVersion", "v1"},
            {"kind", "ConfigMap"},
            {"metadata", {{"name", name}}},
            {"data", {{"k", value}}}};
}

Json web() {
    const Json labels = {{"app", "web"}};
    const Json container = {{"name", "c"}, {"image", "nginx:1.27"}};
    return {{"apiVersion", "apps/v1"},
            {"kind", "Deployment"},
            {"metadata", {{"name", "web"}}},
            {"spec",
             {{"replicas", 2},
              {"selector", {{"matchLabels", labels}}},
              {"template",
               {{"metadata", {{"labels", labels}}},
                {"spec", {{"containers", Json::array({container})}}}}}}}};
}

std::vector<Json> eventsIn(const std::string& lines) {
    std::vector<Json> events;
    std::istringstream in(lines);
    for (std::string line; std::getline(in, line);) events.push_back(Json::parse(line));
    return events;
}

// QCOMPARE prints text, and would try every number with a JSON value.
std::string dumped(const Json& value) {
    return value.dump();
}

} // namespace

class ApiHandlerTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void whatAnExerciseRefusesIsForbiddenAndReadingGoesOn() {
        HandlerStage stage;
        stage.permission = base::Error{"Not in this exercise"};
        const app::HttpResponse refused = stage.ask("POST", maps, configMap("a", "1"));
        QCOMPARE(refused.status, 403);
        const Json status = Json::parse(refused.body);
        QCOMPARE(dumped(status["reason"]), dumped("Forbidden"));
        QCOMPARE(dumped(status["message"]), dumped("Not in this exercise"));
        QCOMPARE(stage.ask("GET", maps).status, 200);
        QCOMPARE(stage.history().journal().pathLength(), 0U);
    }

    void aWriteIsAnActThatTheClusterAnswers() {
        HandlerStage stage;
        const auto number = stage.send("POST", deployments, web());
        QVERIFY(!stage.answered(number)); // it is on its way to an API server
        QCOMPARE(stage.handler().waiting(), std::size_t{1});
        QCOMPARE(stage.history().journal().path().size(), std::size_t{1});
        stage.run(sim::seconds(1));
        QVERIFY(stage.answered(number));
        QCOMPARE(stage.handler().waiting(), std::size_t{0});
        QCOMPARE(Json::parse(stage.said(number))["spec"]["replicas"].get<int>(), 2);
        stage.run(sim::seconds(30));
        QCOMPARE(
            stage.json(std::string(deployments) + "/web")["status"]["readyReplicas"].get<int>(), 2);
    }

    void aWrongDryRunIsPrintedAsTheVersionPrintsIt() {
        const auto refusal = [](int minor, const char* method) {
            HandlerStage stage(1, {minor});
            const auto response = stage.ask(method, std::string(maps) + "/a?dryRun=yes");
            return QString::fromStdString(base::Json::parse(response.body).value("message", ""));
        };
        QVERIFY(refusal(33, "DELETE").contains(R"(value: []string{"yes"})"));
        QVERIFY(refusal(34, "DELETE").contains(R"(value: ["yes"])"));
        QVERIFY(refusal(34, "PUT").contains(R"(value: ["yes"])"));
    }

    void readsAndDryRunsLeaveNoMark() {
        HandlerStage stage;
        const std::uint64_t before = stage.history().world().fingerprint().digest();
        QCOMPARE(stage.json("/api/v1/nodes")["items"].size(), std::size_t{3});
        const auto dry = stage.ask("POST", std::string(maps) + "?dryRun=All", configMap("a", "1"));
        QCOMPARE(dry.status, 201);
        QCOMPARE(stage.ask("GET", std::string(maps) + "/a").status, 404);
        QVERIFY(stage.history().journal().path().empty());
        QCOMPARE(stage.history().world().fingerprint().digest(), before);
    }

    // `kubectl diff` names the version that it has read.
    void aDryRunTakesTheVersionsOfTheShownMoment() {
        HandlerStage stage;
        stage.ask("POST", maps, configMap("a", "1"));
        stage.ask("POST", maps, configMap("b", "1"));
        stage.undo();
        Json changed = stage.json(std::string(maps) + "/a");
        changed["data"] = {{"k", "2"}};
        const std::string url = std::string(maps) + "/a?dryRun=All";
        QCOMPARE(stage.ask("PUT", url, changed).status, 200);
        changed["metadata"]["resourceVersion"] = "5";
        QCOMPARE(stage.ask("PUT", url, changed).status, 409);
    }

    void clientsSeeTheShownMomentAsTheirNow() {
        HandlerStage stage;
        stage.ask("POST", maps, configMap("a", "1"));
        const Json read = stage.json(std::string(maps) + "/a");
        sim::Time made;
        QVERIFY(sim::parseRfc3339(read["metadata"]["creationTimestamp"], made));
        QVERIFY(std::abs(sim::unixSeconds(made) - stage.now) < 5);
    }

    void datesNeverMoveAndKeepTheirOrderAtAnySpeed() {
        HandlerStage stage;
        std::vector<std::string> dates;
        const auto dateOf = [&](std::size_t i) -> std::string {
            return stage.json(maps + ("/m" + std::to_string(i)))["metadata"]["creationTimestamp"];
        };
        // So many seconds pass for the clients and for the cluster: one pace, a pause, a hurry.
        const std::pair<int, int> paces[] = {{1, 1}, {1, 0},   {60, 0}, {1, 1}, {1, 3},
                                             {1, 3}, {2, 300}, {9, 1},  {1, 1}};
        for (const auto& [clients, cluster] : paces) {
            stage.now += clients;
            stage.run(sim::seconds(cluster));
            stage.ask("POST", maps, configMap(("m" + std::to_string(dates.size())).c_str(), "1"));
            dates.push_back(dateOf(dates.size()));
            for (std::size_t i = 0; i < dates.size(); ++i) QCOMPARE(dateOf(i), dates[i]);
            sim::Time made;
            QVERIFY(sim::parseRfc3339(dates.back(), made));
            QVERIFY(sim::unixSeconds(made) <= stage.now + 1);
            QVERIFY(cluster == 0 || sim::unixSeconds(made) >= stage.now - 2);
        }
        QVERIFY(std::ranges::is_sorted(dates));
    }

    // The handler keeps the texts of listed objects, and single reads do not use them.
    void aListSaysWhatSingleReadsSayWhateverHappenedSinceTheLastOne() {
        HandlerStage stage;
        const std::string events = "/api/v1/namespaces/default/events";
        const app::Headers table = {{"Accept", "application/json;as=Table;v=v1;g=meta.k8s.io"}};
        const std::function<void()> happenings[] = {
            [&] { stage.ask("POST", deployments, web()); },
            [&] { stage.ask("POST", maps, configMap("a", "1")); },
            [&] { stage.ask("PUT", std::string(maps) + "/a", configMap("a", "2")); },
            [&] { stage.now += 600; },
            [&] { stage.undo(); },
            [&] { stage.ask("DELETE", std::string(maps) + "/a"); }};
        int compared = 0;
        for (const auto& happen : happenings) {
            happen();
            stage.run(sim::seconds(1));
            for (const std::string& path : {std::string(maps), events}) {
                const Json items = stage.json(path)["items"];
                const Json rows = stage.json(path, table)["rows"];
                QCOMPARE(rows.size(), items.size());
                for (std::size_t i = 0; i < items.size(); ++i, ++compared) {
                    const std::string one = path + "/" + items[i]["metadata"].value("name", "");
                    Json read = stage.json(one);
                    read.erase("kind");
                    read.erase("apiVersion");
                    QCOMPARE(dumped(items[i]), dumped(read));
                    QCOMPARE(dumped(rows[i]), dumped(stage.json(one, table)["rows"][0]));
                }
            }
        }
        QVERIFY(compared > 12);
    }

    void aWatchTellsWhatChangesAndEndsWithAJump() {
        HandlerStage stage;
        stage.ask("POST", maps, configMap("a", "1"));
        const std::string version = stage.json(maps)["metadata"]["resourceVersion"];
        const auto watch =
            stage.send("GET", std::string(maps) + "?watch=1&resourceVersion=" + version);
        stage.ask("PUT", std::string(maps) + "/a", configMap("a", "2"));
        stage.run(sim::seconds(1));
        const std::vector<Json> events = eventsIn(stage.said(watch));
        QCOMPARE(events.size(), std::size_t{1});
        QCOMPARE(dumped(events[0]["type"]), dumped("MODIFIED"));
        QCOMPARE(dumped(events[0]["object"]["data"]["k"]), dumped("2"));

        stage.undo();
        QVERIFY(stage.ended(watch));
        QCOMPARE(dumped(stage.json(std::string(maps) + "/a")["data"]["k"]), dumped("1"));
        // The version belongs to a future that was taken back.
        QCOMPARE(stage.ask("GET", std::string(maps) + "?resourceVersion=" + version).status, 410);
    }

    void aListByWatchEndsWithItsBookmark() {
        HandlerStage stage;
        const auto watch =
            stage.send("GET", "/api/v1/nodes?watch=1&sendInitialEvents=true&"
                              "resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true");
        const std::vector<Json> events = eventsIn(stage.said(watch));
        QCOMPARE(events.size(), std::size_t{4});
        QCOMPARE(dumped(events[0]["type"]), dumped("ADDED"));
        QCOMPARE(dumped(events[3]["type"]), dumped("BOOKMARK"));
        QCOMPARE(
            dumped(events[3]["object"]["metadata"]["annotations"]["k8s.io/initial-events-end"]),
            dumped("true"));
    }

    void nobodyAnswersWithoutAnApiServer() {
        HandlerStage stage;
        QVERIFY(stage.act(cluster::PowerOff{.machine = "control-plane-1"}).ok());
        stage.run(sim::seconds(5));
        QCOMPARE(stage.ask("GET", "/api/v1/nodes").status, 503);
    }

    void clientsHearHowTheControlPlaneIs() {
        HandlerStage stage;
        const auto state = [&](const std::string& name) {
            const Json about = stage.json("/api/v1/componentstatuses/" + name);
            return about["conditions"][0]["status"].get<std::string>();
        };
        QCOMPARE(state("scheduler"), "True");
        QVERIFY(stage
                    .act(cluster::CrashProcess{.machine = "control-plane-1",
                                               .process = cluster::ProcessKind::Scheduler})
                    .ok());
        QCOMPARE(state("scheduler"), "False");
        QCOMPARE(state("controller-manager"), "True");
    }

    void managersOfFieldsMeet() {
        HandlerStage stage;
        const auto apply = [&](const char* manager, const Json& wanted) {
            return stage.ask("PATCH", std::string(maps) + "/a?fieldManager=" + std::string(manager),
                             wanted, {{"Content-Type", "application/apply-patch+yaml"}});
        };
        QCOMPARE(apply("one", configMap("a", "1")).status, 201);
        const auto refused = apply("two", configMap("a", "2"));
        QCOMPARE(refused.status, 409);
        QCOMPARE(dumped(Json::parse(refused.body)["message"]),
                 dumped("Apply failed with 1 conflict: conflict with \"one\": .data.k"));
        QCOMPARE(apply("two", configMap("a", "1")).status, 200); // they agree
    }

    void rolesCountForWhoeverIsImpersonated() {
        HandlerStage stage;
        const app::Headers bob{{"Impersonate-User", "bob"}};
        const auto refused = stage.ask("GET", maps, {}, bob);
        QCOMPARE(refused.status, 403);
        QCOMPARE(
            dumped(Json::parse(refused.body)["message"]),
            dumped(
                "configmaps is forbidden: User \"bob\" cannot list resource \"configmaps\" in API "
                "group \"\" in the namespace \"default\""));
        const Json binding = {{"metadata", {{"name", "bob"}}},
                              {"subjects", {{{"kind", "User"}, {"name", "bob"}}}},
                              {"roleRef",
                               {{"apiGroup", "rbac.authorization.k8s.io"},
                                {"kind", "ClusterRole"},
                                {"name", "view"}}}};
        const std::string bindings =
            "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings";
        QCOMPARE(stage.ask("POST", bindings, binding).status, 201);
        QCOMPARE(stage.ask("GET", maps, {}, bob).status, 200);
        QCOMPARE(stage.ask("POST", maps, configMap("b", "1"), bob).status, 403);
    }

    void aTokenIsItsAccountUntilItExpiresOrTheAccountGoes() {
        HandlerStage stage;
        const std::string accounts = "/api/v1/namespaces/default/serviceaccounts";
        QCOMPARE(stage.ask("POST", accounts, {{"metadata", {{"name", "clerk"}}}}).status, 201);
        const auto post = [&](const std::string& target, const Json& spec) {
            return Json::parse(stage.ask("POST", target, {{"spec", spec}}).body)["status"];
        };
        const auto review = [&](const std::string& token) {
            return post("/apis/authentication.k8s.io/v1/tokenreviews", {{"token", token}});
        };
        const std::string token = post(accounts + "/clerk/token", Json::object())["token"];
        const std::string foreign =
            post(accounts + "/clerk/token", {{"audiences", {"vault"}}})["token"];
        QVERIFY(app::isSigned(stage.accountKey, token));
        const Json user = review(token)["user"];
        QCOMPARE(dumped(user["username"]), dumped("system:serviceaccount:default:clerk"));
        QVERIFY(!review(token + "x").contains("authenticated"));

        stage.accountToken = token;
        QCOMPARE(dumped(post("/apis/authentication.k8s.io/v1/selfsubjectreviews", {})["userInfo"]),
                 dumped(user));
        QCOMPARE(stage.ask("GET", maps).status, 403);
        QCOMPARE(stage
                     .ask("GET", maps, {},
                          {{"Impersonate-User", "a"}, {"Impersonate-Group", "system:masters"}})
                     .status,
                 403);
        stage.now += 3600;
        QCOMPARE(stage.ask("GET", "/api").status, 401);
        stage.now -= 3600;
        stage.accountToken = foreign;
        QCOMPARE(stage.ask("GET", "/api").status, 401);

        stage.accountToken = {};
        QCOMPARE(stage.ask("DELETE", accounts + "/clerk").status, 200);
        QCOMPARE(stage.ask("POST", accounts, {{"metadata", {{"name", "clerk"}}}}).status, 201);
        QVERIFY(!review(token).contains("authenticated"));
        stage.accountToken = token;
        QCOMPARE(stage.ask("GET", "/api").status, 401);
    }

    void customResourcesFitTheirDefinition() {
        HandlerStage stage;
        const Json size = {{"type", "integer"}, {"minimum", 1}, {"default", 3}};
        const Json spec = {{"type", "object"}, {"properties", {{"size", size}}}};
        const Json open = {{"type", "object"}, {"x-kubernetes-preserve-unknown-fields", true}};
        const Json schema = {{"type", "object"},
                             {"properties", {{"spec", spec}, {"status", open}}}};
        const Json definition = {{"metadata", {{"name", "widgets.example.com"}}},
                                 {"spec",
                                  {{"group", "example.com"},
                                   {"scope", "Namespaced"},
                                   {"names", {{"kind", "Widget"}, {"plural", "widgets"}}},
                                   {"versions",
                                    {{{"name", "v1"},
                                      {"served", true},
                                      {"storage", true},
                                      {"subresources", {{"status", Json::object()}}},
                                      {"schema", {{"openAPIV3Schema", schema}}}}}}}}};
        QCOMPARE(
            stage.ask("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition)
                .status,
            201);
        stage.run(sim::seconds(1));
        const std::string widgets = "/apis/example.com/v1/namespaces/default/widgets";
        Json widget = {{"apiVersion", "example.com/v1"},
                       {"kind", "Widget"},
                       {"metadata", {{"name", "w"}}},
                       {"spec", {{"colour", "red"}}}};
        const Json made = Json::parse(stage.ask("POST", widgets, widget).body);
        QCOMPARE(dumped(made["spec"]),
                 dumped(Json({{"size", 3}}))); // what the schema lacks is left out
        // The status is written apart, and counts no generation.
        const Json told = {{"spec", {{"size", 5}}}, {"status", {{"ready", true}}}};
        const app::Headers merge{{"Content-Type", "application/merge-patch+json"}};
        const auto patch = [&](const char* sub) {
            const auto answer = stage.ask("PATCH", widgets + "/w" + sub, told, merge);
            return answer.status == 200 ? Json::parse(answer.body) : Json(answer.body);
        };
        const Json spoken = patch("/status");
        QCOMPARE(dumped(spoken["spec"]["size"]), dumped(3));
        QCOMPARE(dumped(spoken["status"]["ready"]), dumped(true));
        QCOMPARE(dumped(spoken["metadata"]["generation"]), dumped(1));
        QCOMPARE(dumped(patch("")["metadata"]["generation"]), dumped(2));
        widget["metadata"]["name"] = "x";
        widget["spec"] = {{"size", 0}};
        const auto refused = stage.ask("POST", widgets, widget);
        QCOMPARE(refused.status, 422);
        QCOMPARE(
            dumped(Json::parse(refused.body)["message"]),
            dumped("Widget.example.com \"x\" is invalid: spec.size: Invalid value: 0: spec.size in "
                   "body should be greater than or equal to 1"));
    }

    void aClientWithoutPowerReadsNothing() {
        HandlerStage stage;
        QCOMPARE(stage.ask("GET", maps).status, 200);
        for (const cluster::MachineSpec& machine : stage.history().startTopology().machines)
            if (machine.role == cluster::Role::Client)
                QVERIFY(stage.act(cluster::PowerOff{machine.name}).ok());
        QCOMPARE(stage.ask("GET", maps).status, 503);
    }
};

MAQUETA_TEST(ApiHandlerTest)
#include "api_handler_test.moc"
