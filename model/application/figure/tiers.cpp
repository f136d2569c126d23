#include "application/figure/tiers.h"

#include "application/figure/side_file.h"
#include "base/strings.h"

namespace maqueta::application {
namespace {

// Each column lists whole words. A workload's own name and labels decide nothing.
struct RoleRow {
    Role role;
    std::string_view
        images; // Without registry and tag. With a slash, the last two parts of the path.
    std::string_view schemes = {};
    std::string_view ports = {};
};

constexpr RoleRow roleTable[] = {
    {Role::Store,
     "azure-sql-edge cassandra chroma clickhouse clickhouse-server cockroach cockroachlabs "
     "couchbase couchdb dynamodb-local elasticsearch etcd eventstore influxdb mariadb "
     "mariadb-galera meilisearch memcached minio mongo "
     "mongodb mssql/server mssql-server-linux mysql mysql-server neo4j opensearch percona pgvector "
     "postgis postgres postgresql qdrant redis redis-cluster redis-stack redis-stack-server "
     "rustfs s3 solr surrealdb "
     "timescaledb valkey weaviate zookeeper cp-zookeeper",
     "bolt mariadb mongodb mysql neo4j postgres postgresql redis rediss sqlserver",
     "1433 1521 2181 2379 3306 5432 5984 6379 7687 9042 11211 26257 27017"},
    {Role::Queue,
     "activemq activemq-artemis activemq-classic cp-kafka eclipse-mosquitto elasticmq "
     "elasticmq-native emqx kafka mosquitto "
     "nats nats-streaming pulsar rabbitmq redpanda",
     "amqp amqps kafka mqtt nats pulsar sb", "1883 4222 5671 5672 6650 9092 61616"},
    {Role::Monitor,
     "adminer akhq alertmanager alloy cadvisor exporter filebeat fluent-bit fluentd grafana "
     "grafana-enterprise grafana-oss jaeger jaegertracing/all-in-one kafdrop kafka-ui kiali kibana "
     "kube-state-metrics logstash loki mongo-express opensearch-dashboards "
     "opentelemetry-collector opentelemetry-collector-contrib opentelemetry-collector-k8s otel "
     "pgadmin4 phpmyadmin prometheus promtail pyroscope redis-commander redisinsight "
     "redpandadata/console seq tempo zipkin zipkin-slim",
     "", "4317 9411 16686"},
    {Role::FrontEnd,
     "caddy envoy haproxy httpd kong nginx nginx-unprivileged traefik varnish wordpress"}};

// The first word of each is its name.
constexpr std::string_view productWords[] = {"cassandra",
                                             "clickhouse",
                                             "couchdb",
                                             "elasticsearch elastic opensearch",
                                             "eventstore",
                                             "influxdb",
                                             "kafka redpanda",
                                             "memcached",
                                             "s3 minio",
                                             "mongodb mongo",
                                             "mysql mariadb percona",
                                             "nats",
                                             "neo4j",
                                             "postgres postgresql pg pgvector postgis timescaledb",
                                             "qdrant",
                                             "rabbitmq rabbit amqp",
                                             "redis valkey",
                                             "sqlserver mssql",
                                             "weaviate",
                                             "zookeeper"};

// The first word of each is a product, and the others are its client libraries of other names.
constexpr std::string_view libraryWords[] = {
    "kafka aiokafka kafkajs karafka rdkafka sarama",
    "mongodb mongoengine mongoose motor pymongo",
    "mysql mysql2 mysqlclient mysqlconnector pymysql",
    "postgres asyncpg npgsql pgx pq psycopg psycopg2",
    "rabbitmq amqp091 amqplib bunny lapin pika",
    "redis aioredis bull bullmq ioredis jedis redisson sidekiq stackexchangeredis"};

template <class Words>
std::optional<Role> roleBy(std::string_view RoleRow::*column, const Words& words) {
    for (const RoleRow& row : roleTable)
        for (const auto& word : words)
            if (base::isListed(word, row.*column)) return row.role;
    return {};
}

Role roleOfWorkload(const Workload& workload) {
    const std::vector<std::string_view> path = base::split(workload.mainImage, '/');
    std::vector<std::string> images{imageNameOf(workload)}, ports;
    if (path.size() > 1)
        images.push_back(std::string(path[path.size() - 2]) + '/' + images.front());
    for (const std::int32_t port : workload.mainPorts) ports.push_back(std::to_string(port));

    if (const auto role = roleBy(&RoleRow::images, images)) return *role;

    // People build a monitor's settings into an image of their own, such as "shop-grafana".
    const std::array lastWord{images.front().substr(images.front().find_last_of("-_") + 1)};
    if (roleBy(&RoleRow::images, lastWord) == Role::Monitor) return Role::Monitor;
    if (const auto role = roleBy(&RoleRow::schemes, workload.schemes)) return *role;

    // An image such as "rabbitmq-mqtt" is a store if any of its ports is that of one.
    if (!productIn(images.front()).empty())
        for (const std::int32_t port : workload.ports) ports.push_back(std::to_string(port));
    return roleBy(&RoleRow::ports, ports).value_or(Role::Workload);
}

// A Job with the image of a database is its client. An operator's kind or group names its product.
Role roleOfNode(const Node& node) {
    if (const auto* other = node.as<Other>(); other && other->outside != Outside::No)
        return other->outside == Outside::Queue ? Role::Queue : Role::Store;
    if (!node.podLabels() || node.id.kind.ends_with("Job")) return Role::Workload;
    if (const auto* workload = node.as<Workload>()) return roleOfWorkload(*workload);

    const std::string words = base::lowerCase(node.id.kind) + '.' + node.id.group;
    return roleBy(&RoleRow::images, base::split(words, '.')).value_or(Role::Workload);
}

} // namespace

Outside outsideServerAt(std::string_view scheme, std::int32_t port, std::string_view key) {
    const std::string lowerKey = base::lowerCase(key);
    const std::vector<std::string_view> words = base::wordsOf(lowerKey, "_-.");
    const bool namesDatabase = std::ranges::any_of(words, [](std::string_view word) {
        return base::isListed(word, "connectionstrings db database datasource sql");
    });

    std::optional<Role> role = roleBy(&RoleRow::schemes, std::array{scheme});
    if (!role) role = roleBy(&RoleRow::ports, std::array{std::to_string(port)});
    if (!role && scheme.empty()) role = roleBy(&RoleRow::images, words);
    if (!role && scheme.empty()) role = roleBy(&RoleRow::images, std::array{productIn(key)});
    if (!role && scheme.empty() && namesDatabase) role = Role::Store;

    if (role == Role::Queue) return Outside::Queue;
    return role == Role::Store ? Outside::Store : Outside::No;
}

std::string_view productIn(std::string_view name) {
    const std::string lower = base::lowerCase(name);
    for (const std::string_view word : base::wordsOf(lower, "_-./:"))
        for (const std::string_view product : productWords)
            if (base::isListed(word, product)) return base::cut(product, ' ').first;
    return {};
}

std::string_view productOfLibrary(std::string_view line) {
    const std::string lower = base::lowerCase(line);
    for (const std::string_view word : base::wordsOf(lower, " \t\"'()-./:<=>@[]_~")) {
        for (const std::string_view libraries : libraryWords)
            if (base::isListed(word, libraries)) return base::cut(libraries, ' ').first;
        if (const std::string_view product = productIn(word); !product.empty()) return product;
    }
    return {};
}

bool isDatabase(std::string_view product) {
    return base::isListed(product, "cassandra couchdb mongodb mysql neo4j postgres sqlserver");
}

std::string_view productOf(const Node& store) {
    const auto* workload = store.as<Workload>();
    const std::string_view product =
        productIn(workload ? workload->mainImage : store.id.kind + '.' + store.id.group);
    return product.empty() ? productIn(store.id.name) : product;
}

std::string imageNameOf(std::string_view image) {
    const std::string_view name = image.substr(image.rfind('/') + 1);
    return std::string(name.substr(0, name.find_first_of(":@")));
}

std::string imageNameOf(const Workload& workload) {
    return imageNameOf(workload.mainImage);
}

bool isImageOfStore(const std::string& image) {
    const Role role = roleOfWorkload({.mainImage = image});
    return role == Role::Store || role == Role::Queue;
}

bool isKnownStore(const Node& node) {
    return roleOfNode(node) == Role::Store || isQueue(node);
}

bool isQueue(const Node& node) {
    return roleOfNode(node) == Role::Queue;
}

bool isMonitor(const Node& node) {
    return roleOfNode(node) == Role::Monitor;
}

bool isRegistry(const Node& node) {
    const std::string name = node.id.name + '-';
    return std::ranges::any_of(
        base::wordsOf("config-server configserver consul- discovery eureka nacos naming-server "
                      "service-registry"),
        [&](std::string_view word) { return name.contains(word); });
}

bool namesMonitor(std::string_view name) {
    std::vector<std::string_view> words = base::wordsOf(name, "-");
    words.push_back(name);
    return roleBy(&RoleRow::images, words) == Role::Monitor;
}

Tier tierOf(const Node& node) {
    if (isKnownStore(node)) return Tier::Storage;
    if (const auto* workload = node.as<Workload>()) {
        if (node.id.kind.ends_with("Job")) return Tier::Rest;
        if (roleOfNode(node) == Role::FrontEnd) return Tier::FrontEnd;
        return workload->claimTemplates.empty() ? Tier::Backend : Tier::Storage;
    }

    if (const auto* service = node.as<Service>())
        return base::isListed(service->type, "LoadBalancer NodePort") ? Tier::Entry : Tier::Backend;
    if (const auto* other = node.as<Other>()) {
        if (other->routes) return node.id.group.empty() ? Tier::FrontEnd : Tier::Entry;
        if (other->runsPods) return Tier::Backend;
    }
    return node.as<Router>() ? Tier::Entry : Tier::Rest;
}

} // namespace maqueta::application
