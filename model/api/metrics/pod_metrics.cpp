#include "api/metrics/pod_metrics.h"

#include "api/codec/parts.h"
#include "api/kinds/kept.h"
#include "api/metrics/node_metrics.h"
#include "base/quantity.h"

namespace maqueta::api {
namespace {

constexpr std::string_view podMetricsKind = "PodMetrics";

std::int64_t amountOf(const base::Json& usage, const char* name, bool milli) {
    const auto amount = base::Quantity::parse(codec::textAt(usage, name));
    if (!amount) return 0;
    return milli ? amount->milliValue() : amount->value();
}

} // namespace

bool asksForPodMetrics(const Request& request) {
    return request.kind == Kind::Other && request.apiVersion == metricsVersion &&
           request.kindName == podMetricsKind;
}

base::Ref<Request> podMetricsRequest(const Text& ns, const LabelSelector& selector) {
    const base::Ref<Request> request(new Request);
    request->verb = Verb::List;
    request->kind = Kind::Other;
    request->apiVersion = metricsVersion;
    request->kindName = podMetricsKind;
    request->ns = ns;
    request->list.labelSelector = selector;
    return request;
}

ObjectRef podMetricsObject(const PodUsage& usage, const StringMap& labels) {
    const base::Ref<Kept> object(new Kept(Kind::Other));
    object->apiVersion = metricsVersion;
    object->kindName = podMetricsKind;
    object->meta.ns = usage.ns;
    object->meta.name = usage.name;
    object->meta.labels = labels;
    base::Json containers = base::Json::array();
    for (const ContainerUsage& container : usage.containers)
        containers.push_back(
            {{"name", container.name.view()},
             {"usage",
              {{"cpu", base::Quantity::fromMilli(container.cpuMilli).text()},
               {"memory", base::Quantity::fromBytes(container.memoryBytes).text()}}}});
    object->rest = base::shareJson({{"timestamp", sim::rfc3339(usage.at)},
                                    {"window", std::to_string(usage.window.wholeSeconds()) + "s"},
                                    {"containers", std::move(containers)}});
    return object;
}

std::optional<PodUsage> podUsageIn(const Object& object) {
    if (object.kind != Kind::Other || !object.rest ||
        objectAs<Kept>(object).kindName != podMetricsKind)
        return std::nullopt;
    const base::Json& content = object.rest->value;
    PodUsage usage{object.meta.ns, object.meta.name, {}, {}, {}};
    if (!sim::parseRfc3339(codec::textAt(content, "timestamp").str(), usage.at))
        return std::nullopt;
    usage.window = sim::seconds(std::atoll(codec::textAt(content, "window").str().c_str()));
    const base::Json& containers = codec::at(content, "containers");
    if (!containers.is_array()) return std::nullopt;
    for (const base::Json& container : containers) {
        const base::Json& amounts = codec::at(container, "usage");
        usage.containers.push_back({codec::textAt(container, "name"),
                                    amountOf(amounts, "cpu", true),
                                    amountOf(amounts, "memory", false)});
    }
    return usage;
}

} // namespace maqueta::api
