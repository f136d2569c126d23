#include "application/figure/tiers.h"

#include "base/strings.h"

namespace maqueta::application {
namespace {

constexpr std::string_view storageWords =
    "activemq cache cassandra clickhouse cockroach couchdb database db elasticsearch etcd influxdb "
    "kafka mariadb memcached minio mongo mongodb mosquitto mssql mysql nats neo4j opensearch "
    "postgis postgres postgresql qdrant rabbitmq redis solr valkey zookeeper";
constexpr std::string_view frontWords =
    "caddy dashboard envoy front frontend frontendproxy gateway grafana haproxy httpd kong nginx "
    "portal "
    "storefront traefik ui varnish web webapp website wordpress";
// "redis-exporter" and "db-backup" store nothing.
constexpr std::string_view helperWords =
    "backup client connect consumer controller exporter migrate operator producer worker";

bool hasWordOf(std::string_view text, std::string_view list) {
    return std::ranges::any_of(base::wordsOf(text, " -_."),
                               [&](std::string_view word) { return base::isListed(word, list); });
}

Tier tierOfWorkload(const Node& node, const Workload& workload) {
    if (node.id.kind.ends_with("Job")) return Tier::Rest;
    std::vector<std::string> clues;
    for (const char* key : {"app.kubernetes.io/component", "tier"})
        for (const Labels* labels : {&node.labels, &workload.podLabels})
            if (labels->contains(key)) clues.push_back(labels->at(key));
    clues.insert(clues.end(), {imageNameOf(workload), node.id.name});
    for (const std::string& clue : clues) {
        if (hasWordOf(clue, helperWords) || hasWordOf(clue, "backend")) return Tier::Backend;
        if (hasWordOf(clue, frontWords)) return Tier::FrontEnd;
        if (hasWordOf(clue, storageWords)) return Tier::Storage;
    }
    return workload.claimTemplates.empty() ? Tier::Backend : Tier::Storage;
}

} // namespace

std::string imageNameOf(const Workload& workload) {
    const std::string name = workload.mainImage.substr(workload.mainImage.rfind('/') + 1);
    return name.substr(0, name.find_first_of(":@"));
}

Tier tierOf(const Node& node) {
    if (const auto* workload = node.as<Workload>()) return tierOfWorkload(node, *workload);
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
