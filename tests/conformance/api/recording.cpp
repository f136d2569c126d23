#include "conformance/api/recording.h"

#include "app/server/handler/watches.h"
#include "conformance/api/scenery.h"

#include <sstream>

namespace maqueta::tests {
namespace {

using app::HttpRequest;
using app::HttpResponse;
using base::Json;

// Cases that the model leaves out on purpose, by their ids.
const std::map<std::string, std::string>& excludedCases() {
    static const std::map<std::string, std::string> table{
        {"sem-discovery-01", "names the build of the recorded server"},
        {"statefulset-update-03", "has the hash of a template as Go prints it"},
        {"sem-lists-34", "counts how many of the quick changes before it a controller has seen"},
    };
    return table;
}

SmallClusterOptions options() {
    SmallClusterOptions options;
    options.controllers.version = api::Version{32};
    options.binder = false; // pods stood where their specs said
    return options;
}

// Descriptions of columns are Kubernetes' documentation of its fields; the model has none.
void forgetDescriptions(Json& answer) {
    if (!answer.is_object() || !answer.contains("columnDefinitions")) return;
    for (Json& column : answer["columnDefinitions"]) column.erase("description");
}

// Where the recording lacks managedFields, its recorder has left them out.
void forgetManagers(Json& ours, const Json& recorded) {
    if (ours.is_array()) {
        for (std::size_t i = 0; i < ours.size(); ++i)
            forgetManagers(ours[i],
                           recorded.is_array() && i < recorded.size() ? recorded[i] : Json());
        return;
    }
    if (!ours.is_object()) return;
    for (auto& [name, value] : ours.items())
        forgetManagers(value,
                       recorded.is_object() && recorded.contains(name) ? recorded[name] : Json());
    if (ours.contains("managedFields") &&
        !(recorded.is_object() && recorded.contains("managedFields")))
        ours.erase("managedFields");
}

Json parsedBody(const HttpResponse& response) {
    const Json json = Json::parse(response.body, nullptr, false);
    return json.is_discarded() ? Json(response.body) : json;
}

std::string versionIn(const Json& answer) {
    const Json::json_pointer place("/metadata/resourceVersion");
    return answer.is_object() && answer.contains(place) ? answer[place].get<std::string>() : "";
}

} // namespace

class ApiRecording::Around final : public app::ServerBackend {
public:
    explicit Around(const SmallCluster& cluster) : cluster_(cluster) {}
    sim::Time now() const override { return cluster_.now(); }
    store::ResponseRef ask(const store::Request& request) const override {
        return cluster_.member().store().range(request.as<store::RangeRequest>());
    }
    std::optional<api::MetricsSample> measure(const base::Text&,
                                              api::MetricsScrape) const override {
        return std::nullopt;
    }

private:
    const SmallCluster& cluster_;
};

// Takes down what a watch says.
struct ApiRecording::Heard final : app::ResponseWriter {
    void respond(app::RequestNumber, HttpResponse response) override {
        answer = std::move(response);
    }
    void piece(app::RequestNumber, std::string bytes) override { answer.body += bytes; }
    void end(app::RequestNumber) override {}
    HttpResponse answer;
};

ApiRecording::ApiRecording()
    : cluster_(options()), kubelet_(cluster_, "api24"), backend_(new Around(cluster_)) {
    for (const auto& [node, zone] : {std::pair("w1", "z1"), std::pair("w2", "z1"),
                                     std::pair("w3", "z2"), std::pair("w4", "z2")})
        kubelet_.addNode(node, zone);
    playScenery("", false);
}
ApiRecording::~ApiRecording() = default;

void ApiRecording::compact() {
    // The version that somebody holds is not the newest one.
    cluster_.createJson(api::Kind::ConfigMap, "default", {{"metadata", {{"name", "later"}}}});
    cluster_.compact();
    cluster_.runFor(sim::seconds(1));
}

// The recorder sent the requests of a family faster than any controller looks at their objects.
void ApiRecording::beginFamily(const std::string& family) {
    if (family == family_) return;
    family_ = family;
    cluster_.holdManager(false);
    // It sent all families within the 30 s in which the quota controller finds a definition.
    cluster_.runFor(sim::seconds(2));
    cluster_.holdManager(true);
}

void ApiRecording::playScenery(const std::string& caseId, bool whileWatching) {
    for (const SceneryRequest& one : scenery()) {
        if (one.caseId != caseId || (one.when == SceneryRequest::When::While) != whileWatching)
            continue;
        if (one.method == "COMPACT") {
            compact();
            continue;
        }
        if (one.method == "RESTART") {
            cluster_.restartServer();
            continue;
        }
        HttpRequest request{
            std::string(one.method), std::string(one.path), {}, std::string(one.body)};
        if (one.method == "PATCH")
            request.headers.emplace_back("Content-Type", "application/merge-patch+json");
        const HttpResponse response = send(request, "");
        if (response.status >= 300)
            throw std::runtime_error("the scenery is refused: " + response.body);
        // What the controllers make of a new namespace, such as its service account.
        if (one.path == "/api/v1/namespaces") cluster_.runFor(sim::seconds(2));
    }
}

HttpRequest ApiRecording::requestIn(const Json& row) const {
    const Json& asked = row["request"];
    HttpRequest request;
    request.method = asked["method"];
    request.target = placeholders_.filled(asked["path"]);
    if (asked.contains("headers"))
        for (const auto& [name, value] : asked["headers"].items())
            request.headers.emplace_back(name, value.get<std::string>());
    if (asked.contains("contentType"))
        request.headers.emplace_back("Content-Type", asked["contentType"].get<std::string>());
    const Json body = asked.value("body", Json());
    if (!body.is_null())
        request.body =
            placeholders_.filled(body.is_string() ? body.get<std::string>() : body.dump());
    return request;
}

HttpResponse ApiRecording::watch(app::RequestInfo asked, const std::string& caseId) {
    Heard heard;
    app::Watches watches(heard);
    const auto moment = [&] {
        return app::Watches::Moment{cluster_.server(), *backend_, {cluster_.now(), {}, 0}, 0};
    };
    watches.begin(1, std::move(asked), moment());
    playScenery(caseId, true);
    watches.tell(moment());
    return heard.answer;
}

HttpResponse ApiRecording::send(const HttpRequest& http, const std::string& caseId) {
    app::RequestInfo asked =
        app::parseRequest(http, cluster_.server().picture().table, cluster_.version());
    using What = app::RequestInfo::What;
    if (!asked.request) return asked.page;
    if (asked.what == What::Watch) return watch(std::move(asked), caseId);
    const api::ResponseRef answer = asked.what == What::Read
                                        ? app::askNow(cluster_.server(), *backend_, asked.request)
                                        : cluster_.ask(asked.request);
    const HttpResponse response = app::answerTo(asked, *answer, {cluster_.now(), {}, 0});
    if (asked.what == What::Write) cluster_.runFor(sim::milliseconds(5));
    return response;
}

void ApiRecording::remember(const Json& row, const Json& body) {
    const std::string version = versionIn(body);
    if (row["request"]["method"] == "POST" && !version.empty())
        placeholders_.bind("<rv of create>", version);
    const Json::json_pointer next("/metadata/continue");
    if (body.is_object() && body.contains(next))
        placeholders_.bind("<continue of the page before>", body[next].get<std::string>());
    if (!row.contains("binds")) return;
    // The quotes are replaced too, because the value may be a number.
    for (const auto& [name, pointer] : row["binds"].items())
        if (const Json::json_pointer place(pointer.get<std::string>()); body.contains(place))
            placeholders_.bind(Json(name).dump(), body[place].dump());
}

std::string ApiRecording::compare(const Json& recorded, const HttpResponse& got) {
    if (recorded["code"] != got.status)
        return "recorded code " + recorded["code"].dump() + ", here " + std::to_string(got.status) +
               ": " + got.body.substr(0, 300);
    if (recorded.contains("warnings")) {
        Json warnings = Json::array();
        for (const auto& [name, value] : got.headers)
            if (name == "Warning") warnings.push_back(Json::parse(value.substr(value.find('"'))));
        if (std::string d = placeholders_.difference(recorded["warnings"], warnings, "warnings");
            !d.empty())
            return d;
    }
    if (recorded.contains("events")) {
        Json events = Json::array();
        std::istringstream lines(got.body);
        for (std::string line; std::getline(lines, line);) events.push_back(Json::parse(line));
        forgetManagers(events, recorded["events"]);
        return placeholders_.difference(recorded["events"], events, "events");
    }
    Json ours = parsedBody(got);
    if (recorded.contains("names")) {
        Json names = Json::array();
        for (const Json& item : ours["items"]) names.push_back(item["metadata"]["name"]);
        if (std::string d = placeholders_.difference(recorded["names"], names, "names"); !d.empty())
            return d;
        return recorded.contains("metadata")
                   ? placeholders_.difference(recorded["metadata"], ours["metadata"], "metadata")
                   : "";
    }
    Json wanted = recorded["body"];
    forgetDescriptions(wanted);
    forgetDescriptions(ours);
    forgetManagers(ours, wanted);
    // Of some tables only the columns were recorded.
    if (wanted.is_object() && wanted.value("kind", "") == "Table")
        for (const char* part : {"apiVersion", "metadata", "rows"})
            if (!wanted.contains(part)) ours.erase(part);
    return placeholders_.difference(wanted, ours, "body");
}

HttpResponse ApiRecording::answer(const Json& row) {
    const std::string id = row["id"];
    beginFamily(row["kind"]);
    const std::string now = std::to_string(cluster_.server().picture().revision);
    placeholders_.bind("<now>", now);
    placeholders_.bind("<old>", "1");
    if (id == "sem-watch-01") beforeWatches_ = now;
    // Two watches saw the same changes.
    if (id == "sem-watch-02") placeholders_.bind("<now>", beforeWatches_);
    placeholders_.bind("<before>", beforeWatches_);
    if (row.value("class", "") == "update" && !updates_) {
        updates_ = true;
        playScenery("update", false);
        family_.clear(); // the controllers have seen these objects
        beginFamily(row["kind"]);
    }
    playScenery(id, false);
    HttpResponse response = send(requestIn(row), id);
    remember(row, parsedBody(response));
    return response;
}

CaseResult ApiRecording::run(const Json& row, bool& counts) {
    const std::string id = row["id"];
    counts = row.contains("response");
    const HttpResponse response = answer(row);
    CaseResult result{CaseResult::Outcome::Passed, id, {}};
    if (const auto found = excludedCases().find(id); found != excludedCases().end())
        result = {CaseResult::Outcome::Excluded, id, found->second};
    else if (counts)
        result.text = compare(row["response"], response);
    if (result.outcome == CaseResult::Outcome::Passed && !result.text.empty())
        result.outcome = CaseResult::Outcome::Failed;
    return result;
}

} // namespace maqueta::tests
