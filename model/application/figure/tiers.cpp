#include "application/figure/tiers.h"

#include "base/strings.h"

namespace maqueta::application {
namespace {

constexpr std::string_view storageWords =
    "activemq cache cassandra clickhouse cockroach couchdb database db elasticsearch etcd influxdb "
    "kafka mariadb memcached minio mongo mongodb mosquitto mssql mysql nats neo4j opensearch "
    "postgis postgres postgresql qdrant rabbitmq redis solr sql valkey weaviate zookeeper";
constexpr std::string_view queueWords = "activemq kafka mosquitto nats rabbitmq";
constexpr std::string_view frontWords =
    "caddy dashboard envoy front frontend frontendproxy gateway grafana haproxy httpd kong nginx "
    "portal "
    "storefront traefik ui varnish web webapp website wordpress";
constexpr std::string_view monitorWords =
    "alertmanager exporter fluent fluentd grafana jaeger kibana loki otelcol prometheus promtail "
    "seq tempo zipkin";
// "redis-exporter" and "db-backup" store nothing.
constexpr std::string_view helperWords =
    "backup client connect consumer controller exporter migrate operator producer worker";

bool hasWordOf(std::string_view text, std::string_view list) {
    return std::ranges::any_of(base::wordsOf(text, " -_."),
                               [&](std::string_view word) { return base::isListed(word, list); });
}

std::optional<Tier> tierByWords(const Node& node, const Workload& workload) {
    if (node.id.kind.ends_with("Job")) return Tier::Rest;
    std::vector<std::string> clues;
    for (const char* key : {"app.kubernetes.io/component", "tier"})
        for (const Labels* labels : {&node.labels, &workload.podLabels})
            if (labels->contains(key)) clues.push_back(labels->at(key));
    // The component "query-cache" may be a front end, so a label must name a store and no more.
    const std::size_t labels = clues.size();
    clues.insert(clues.end(), {imageNameOf(workload), node.id.name});
    for (std::size_t i = 0; i < clues.size(); ++i) {
        const std::string& clue = clues[i];
        if (hasWordOf(clue, helperWords) || hasWordOf(clue, "backend")) return Tier::Backend;
        if (hasWordOf(clue, frontWords)) return Tier::FrontEnd;
        if (i < labels ? base::isListed(clue, storageWords) : hasWordOf(clue, storageWords))
            return Tier::Storage;
    }
    return {};
}

} // namespace

std::string imageNameOf(const Workload& workload) {
    const std::string name = workload.mainImage.substr(workload.mainImage.rfind('/') + 1);
    return name.substr(0, name.find_first_of(":@"));
}

bool isKnownStore(const Node& node) {
    const auto* workload = node.as<Workload>();
    return (workload ? tierByWords(node, *workload) : tierOf(node)) == Tier::Storage;
}

bool isQueue(const Node& node) {
    const auto* workload = node.as<Workload>();
    return isKnownStore(node) &&
           hasWordOf(node.id.name + ' ' + (workload ? imageNameOf(*workload) : node.id.group),
                     queueWords);
}

bool isMonitor(const Node& node) {
    const auto* workload = node.as<Workload>();
    const std::string clues = node.id.name + ' ' + (workload ? imageNameOf(*workload) : "");
    return node.podLabels() &&
           (hasWordOf(clues, monitorWords) ||
            (hasWordOf(clues, "collector") && hasWordOf(clues, "opentelemetry otel")));
}

Tier tierOf(const Node& node) {
    if (const auto* workload = node.as<Workload>())
        return tierByWords(node, *workload)
            .value_or(workload->claimTemplates.empty() ? Tier::Backend : Tier::Storage);
    if (const auto* service = node.as<Service>())
        return base::isListed(service->type, "LoadBalancer NodePort") ? Tier::Entry : Tier::Backend;
    if (const auto* other = node.as<Other>()) {
        if (other->routes) return node.id.group.empty() ? Tier::FrontEnd : Tier::Entry;
        if (other->runsPods)
            return hasWordOf(node.id.group, storageWords) ? Tier::Storage : Tier::Backend;
    }
    return node.as<Router>() ? Tier::Entry : Tier::Rest;
}

} // namespace maqueta::application
