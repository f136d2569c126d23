#include "conformance/kubectl/small_handler.h"

#include <ctime>

namespace maqueta::tests {

class SmallHandler::Around final : public app::ServerBackend {
public:
    explicit Around(const SmallCluster& cluster) : cluster_(cluster) {}
    sim::Time now() const override { return cluster_.now(); }
    store::ResponseRef ask(const store::Request& request) const override {
        return cluster_.member().store().range(request.as<store::RangeRequest>());
    }
    // Nothing measured in the recorded cluster.
    std::optional<api::MetricsSample> measure(const base::Text&,
                                              api::MetricsScrape) const override {
        return std::nullopt;
    }

private:
    const SmallCluster& cluster_;
};

namespace {

using base::Json;

// The recorded cluster had no metrics server, and the model always serves that group.
constexpr const char* metricsGroup = "metrics.k8s.io";

void forgetMetrics(app::HttpResponse& page) {
    Json json = Json::parse(page.body, nullptr, false);
    if (!json.is_object()) return;
    for (const char* list : {"groups", "items"}) {
        if (!json.contains(list)) continue;
        Json kept = Json::array();
        for (Json& group : json[list])
            if (group.value("name", "") != metricsGroup &&
                group.value(Json::json_pointer("/metadata/name"), "") != metricsGroup)
                kept.push_back(std::move(group));
        json[list] = std::move(kept);
        page.body = json.dump();
    }
}

} // namespace

app::ShownMoment SmallHandler::shown() const {
    const sim::Time now = cluster_.now();
    clock_.follow(now, std::time(nullptr));
    return {now, &clock_, 0};
}

void SmallHandler::ask(app::RequestNumber number, const app::HttpRequest& http) {
    const std::int64_t unixNow = std::time(nullptr);
    app::RequestInfo asked =
        app::parseRequest(http, cluster_.server().picture().table, cluster_.version(), unixNow);
    using What = app::RequestInfo::What;
    if (!asked.request) {
        if (http.target.starts_with("/apis?") || http.target == "/apis") forgetMetrics(asked.page);
        return writer_.respond(number, std::move(asked.page));
    }
    const Around backend(cluster_);
    if (asked.what == What::Watch)
        return watches_.begin(number, std::move(asked),
                              {cluster_.server(), backend, shown(), unixNow});
    const api::ResponseRef answer = asked.what == What::Read
                                        ? app::askNow(cluster_.server(), backend, asked.request)
                                        : cluster_.ask(asked.request);
    writer_.respond(number, app::answerTo(asked, *answer, shown()));
}

void SmallHandler::movedOn() {
    const Around backend(cluster_);
    watches_.tell({cluster_.server(), backend, shown(), std::time(nullptr)});
}

} // namespace maqueta::tests
