#include "application/figure/guesses.h"

#include "api/codec/typed.h"
#include "api/view/manifests.h"
#include "application/figure/found_calls.h"
#include "application/figure/other_kinds.h"
#include "application/figure/source_lines.h"
#include "application/figure/store_guesses.h"
#include "application/figure/tiers.h"
#include "application/figure/workload_names.h"
#include "application/finding/addresses.h"
#include "base/strings.h"

namespace maqueta::application {
namespace {

bool selectorMatches(const api::Located& written, const Labels& labels) {
    api::LabelSelector selector;
    api::codec::readInto(written.value, selector);
    api::StringMap map;
    for (const auto& [key, value] : labels) map.set(key, value);
    return selector.matches(map);
}

// The image of a workload, without its tag.
std::string programOf(const Node& node) {
    const auto* workload = node.as<Workload>();
    return workload ? workload->mainImage.substr(0, workload->mainImage.find_last_of(":@")) : "";
}

bool usesDaprObject(const Node& workload, const Node& settings) {
    const Labels notes = labelsAt(api::templateOf(*workload.manifest).at("metadata.annotations"));
    const auto has = [&](const char* key, const std::string& value) {
        return notes.contains(key) && notes.at(key) == value;
    };
    if (settings.id.kind == "Configuration") return has("dapr.io/config", settings.id.name);

    const auto scopes = api::Located{*settings.manifest}.all("scopes");
    const auto namesIt = [&](const api::Located& id) { return has("dapr.io/app-id", id.text()); };
    return has("dapr.io/enabled", "true") &&
           (scopes.empty() || std::ranges::any_of(scopes, namesIt));
}

// A Component may state its port beside the host. Returns 0 if it does not.
std::int32_t portOfDaprComponent(const api::Located& manifest) {
    for (const api::Located& setting : manifest.all("spec.metadata"))
        if (const api::Located port = setting.at("value"); setting.text("name") == "port")
            return finding::portNumberOf(port.value.is_string() ? port.text() : port.value.dump());
    return 0;
}

bool isOnlyForDns(const api::Located& rule) {
    const auto ports = rule.all("ports.port");
    return !ports.empty() &&
           std::ranges::all_of(ports, [](const api::Located& port) { return port.value == 53; });
}

class CallGuesser {
public:
    explicit CallGuesser(Graph& graph) : graph_(graph) {
        for (const Node& node : graph.nodes)
            if (node.podLabels()) byNamespace_[node.id.ns].push_back(&node);
        for (const Edge& edge : graph.edges) {
            if (edge.type == EdgeType::Selects) services_[edge.to].push_back(edge.from);
            if (edge.type == EdgeType::Calls) callers_[edge.to].insert(edge.from);
        }
        for (const Node& node : graph.nodes)
            if (node.as<Policy>()) policies_[node.id.ns].push_back(&node);
    }

    void followPolicy(const Node& policy) {
        const api::Located spec = api::Located{*policy.manifest}.at("spec");
        const std::vector<const Node*> own = podsOf(spec, policy.id.ns);
        for (const api::Located& peer : spec.all("ingress.from"))
            if (policy.as<Policy>()->ingress) addAll(podsOf(peer, policy.id.ns), own);
        for (const api::Located& peer : spec.all("egress.to"))
            if (policy.as<Policy>()->egress) addAll(own, podsOf(peer, policy.id.ns));
    }

    // A Prometheus scrapes the Services of the ServiceMonitors that it selects. Only its own
    // namespace is looked at.
    void followMonitors(const Node& prometheus) {
        const api::Located wanted =
            api::Located{*prometheus.manifest}.at("spec.serviceMonitorSelector");
        if (wanted.value.is_null()) return;
        const std::string& ns = prometheus.id.ns;
        for (const Node& monitor : graph_.others) {
            const api::Located manifest{*monitor.manifest};
            if (monitor.id.kind != "ServiceMonitor" || monitor.id.ns != ns ||
                manifest.at("spec.selector").value.is_null() ||
                !selectorMatches(wanted, labelsAt(manifest.at("metadata.labels"))))
                continue;
            for (const Node* scraped : byNamespace_[ns])
                for (const ObjectId& service : services_[scraped->id])
                    if (selectorMatches(manifest.at("spec.selector"), graph_.find(service)->labels))
                        add(prometheus, *scraped,
                            {.port = scrapedPort(manifest, *graph_.find(service)),
                             .found = {MAQUETA_TEXT("Application", "in a ServiceMonitor")}});
        }
    }

    // Dapr's sidecar calls for a pod what its Configuration names, and the Components in its scope.
    void followDapr(const Node& settings) {
        const api::Located manifest{*settings.manifest};
        std::vector<api::Located> texts = manifest.all("spec.metadata.value");
        texts.push_back(manifest.at("spec.tracing.zipkin.endpointAddress"));
        texts.push_back(manifest.at("spec.tracing.otel.endpointAddress"));

        for (const api::Located& text : texts)
            for (const finding::Address& address :
                 finding::addressesIn(text.text(), "HOST", finding::TextSort::Value)) {
                const Node* target = workloadAt(address.host, settings.id.ns);
                const std::int32_t port =
                    address.port ? address.port : portOfDaprComponent(manifest);
                for (const Node* user : byNamespace_[settings.id.ns])
                    if (target && usesDaprObject(*user, settings))
                        add(*user, *target,
                            {.port = port,
                             .found = {MAQUETA_TEXT("Application", "in the settings of Dapr")}});
            }
    }

    // "orders-db", "ordersdb" and "mysql-orders" belong to "orders" or "orders-service".
    void followName(const Node& database) {
        if (!callersOf(database).empty()) return;

        const std::string& name = database.id.name;
        const std::array stems{stemOfName(name.substr(0, name.rfind('-'))), stemOfStore(name)};
        std::vector<const Node*> namesakes, longer;
        for (const Node* user : byNamespace_[database.id.ns]) {
            if (tierOf(*user) == Tier::Storage || user->id.kind.ends_with("Job")) continue;

            if (base::isAmong(stemOfName(user->id.name), stems)) namesakes.push_back(user);
            if (stemOfName(user->id.name.substr(0, user->id.name.rfind('-'))) == stems[1])
                longer.push_back(user);
        }

        // "user-db" belongs to "user-manager", if no other name begins so.
        for (const Node* user : namesakes.empty() && longer.size() == 1 ? longer : namesakes)
            add(*user, database);
    }

    // "db-replica" copies "db-primary" or "db".
    void followPrimary(const Node& replica) {
        const std::size_t dash = replica.id.name.rfind('-');
        if (dash == std::string::npos ||
            !base::isListed(replica.id.name.substr(dash + 1),
                            "replica replicas follower secondary slave standby"))
            return;
        for (const Node* primary : byNamespace_[replica.id.ns])
            for (const char* end : {"-primary", "-leader", "-master", ""})
                if (primary->id.name == replica.id.name.substr(0, dash) + end &&
                    programOf(*primary) == programOf(replica))
                    add(replica, *primary);
    }

    bool isAllowed(const Node& from, const Node& to) {
        return allows(to, from, true) && allows(from, to, false);
    }

private:
    // `host` is NAME, or begins with NAME.NAMESPACE, as a pod in `ownNamespace` would write it.
    const Node* workloadAt(std::string_view host, const std::string& ownNamespace) {
        const std::vector<std::string_view> labels = base::wordsOf(host, ".");
        if (labels.empty() || (labels.size() > 2 && labels[2] != "svc")) return nullptr;

        const ObjectId service{"Service", labels.size() > 1 ? std::string(labels[1]) : ownNamespace,
                               std::string(labels[0])};
        for (const Node* node : byNamespace_[service.ns])
            if (base::isAmong(service, services_[node->id])) return node;
        return nullptr;
    }

    static std::int32_t scrapedPort(const api::Located& monitor, const Node& service) {
        for (const api::Located& endpoint : monitor.all("spec.endpoints"))
            if (const ServicePort* port = base::findBy(service.as<Service>()->ports,
                                                       &ServicePort::name, endpoint.text("port")))
                return port->port;
        return 0;
    }

    bool takes(const api::Located& peer, const std::string& own, const Node& node) const {
        const api::Located spaces = peer.at("namespaceSelector");
        if (spaces.value.is_null() && node.id.ns != own) return false;
        const Node* space = graph_.find({"Namespace", "", node.id.ns});
        Labels labels = space ? space->labels : Labels();
        labels["kubernetes.io/metadata.name"] = node.id.ns;
        return selectorMatches(spaces, labels) &&
               selectorMatches(peer.at("podSelector"), *node.podLabels());
    }

    // A rule for all pods says nothing of who calls whom.
    std::vector<const Node*> podsOf(const api::Located& peer, const std::string& own) const {
        std::vector<const Node*> found;
        if (selectorMatches(peer.at("podSelector"), {})) return found;
        for (const auto& [ns, nodes] : byNamespace_)
            for (const Node* node : nodes)
                if ((ns == own || !peer.at("namespaceSelector").value.is_null()) &&
                    takes(peer, own, *node))
                    found.push_back(node);
        return found;
    }

    // Whether the policies of `own` let `other` in, or let `own` out to it, at any port.
    bool allows(const Node& own, const Node& other, bool in) {
        bool judged = false;
        for (const Node* policy : policies_[own.id.ns]) {
            const api::Located spec = api::Located{*policy->manifest}.at("spec");
            const auto* facts = policy->as<Policy>();
            if (!facts || !(in ? facts->ingress : facts->egress) || !takes(spec, own.id.ns, own))
                continue;
            judged = true;
            for (const api::Located& rule : spec.all(in ? "ingress" : "egress")) {
                if (isOnlyForDns(rule)) continue;

                const auto peers = rule.all(in ? "from" : "to");
                if (peers.empty() || std::ranges::any_of(peers, [&](const api::Located& peer) {
                        return peer.at("ipBlock").value.is_null() && takes(peer, own.id.ns, other);
                    }))
                    return true;
            }
        }
        return !judged;
    }

    std::set<ObjectId> callersOf(const Node& node) {
        std::set<ObjectId> all = callers_[node.id];
        for (const ObjectId& service : services_[node.id]) all.merge(std::set(callers_[service]));
        return all;
    }

    void addAll(const std::vector<const Node*>& callers, const std::vector<const Node*>& callees) {
        constexpr std::size_t mostPairs = 9;
        if (callers == callees || callers.size() * callees.size() > mostPairs) return;
        for (const Node* from : callers)
            for (const Node* to : callees)
                add(*from, *to, guess({MAQUETA_TEXT("Application", "in a NetworkPolicy")}));
    }

    static Edge guess(base::Sentence found = {}) {
        return {.origin = EdgeOrigin::Guess, .found = std::move(found), .guessed = true};
    }

    // Only a guess from a policy says where it was found.
    void add(const Node& from, const Node& to, Edge call = guess()) {
        if (&from == &to || callersOf(to).contains(from.id) ||
            (call.guessed && callersOf(from).contains(to.id)) || !isAllowed(from, to))
            return;
        call.type = EdgeType::Calls;
        call.from = from.id;
        call.to = services_[to.id].empty() ? to.id : services_[to.id].front();
        callers_[call.to].insert(from.id);
        graph_.edges.push_back(std::move(call));
    }

    Graph& graph_;
    std::map<std::string, std::vector<const Node*>> byNamespace_; // What runs pods.
    std::map<std::string, std::vector<const Node*>> policies_;
    std::map<ObjectId, std::vector<ObjectId>> services_;
    std::map<ObjectId, std::set<ObjectId>> callers_;
};

// Several workloads take a whole ConfigMap of addresses. One of them that has its own address in it
// is a server, and mostly takes it for the stores. So the other guesses are left to its clients.
void dropGuessesOfServers(Graph& graph, const std::set<ObjectId>& stores) {
    std::map<ObjectId, std::set<ObjectId>> readers, named;
    for (const Edge& call : graph.edges) {
        if (call.sharedSource.kind != "ConfigMap") continue;

        readers[call.sharedSource].insert(call.from);
        for (const Edge& edge : graph.edges)
            if (edge.type == EdgeType::Selects && edge.from == call.to)
                named[call.sharedSource].insert(edge.to);
    }
    std::erase_if(graph.edges, [&](const Edge& call) {
        const ObjectId& map = call.sharedSource;
        return named[map].contains(call.from) && !stores.contains(call.to) &&
               !std::ranges::includes(named[map], readers[map]);
    });
}

// Returns the Services of stores, and those without pods, which may be one.
std::set<ObjectId> servicesOfStores(const Graph& graph) {
    std::set<ObjectId> services;
    for (const Node& node : graph.nodes)
        if (node.as<Service>()) services.insert(node.id);
    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Selects && !isKnownStore(*graph.find(edge.to)))
            services.erase(edge.from);
    return services;
}

// A Job takes the settings of its application to reach a store: the one of its name, if any.
void dropGuessesOfJobs(Graph& graph, const std::set<ObjectId>& stores) {
    std::erase_if(graph.edges, [&](const Edge& call) {
        if (!call.guessed || !call.from.kind.ends_with("Job") || call.to.kind != "Service")
            return false;

        const std::string_view own = productIn(call.from.name), its = productIn(call.to.name);
        return !stores.contains(call.to) || (!own.empty() && !its.empty() && own != its);
    });
}

// Of several workloads that get the address of "orders-db", only "orders" is likely to use it.
void dropGuessesOfOthersStores(Graph& graph, const std::set<ObjectId>& stores) {
    const auto isToStore = [&](const Edge& call) {
        return !call.sharedKey.empty() && stores.contains(call.to);
    };
    const auto isOfOwner = [](const Edge& call) {
        const std::string stem = stemOfStore(call.to.name);
        return !stem.empty() && stemOfName(call.from.name).starts_with(stem);
    };

    std::set<ObjectId> owned;
    for (const Edge& call : graph.edges)
        if (isToStore(call) && isOfOwner(call)) owned.insert(call.to);
    if (owned.size() < 2) return; // One may be named after the whole application.

    std::erase_if(graph.edges, [&](const Edge& call) {
        return isToStore(call) && owned.contains(call.to) && !isOfOwner(call);
    });
}

// A Job that sets the database up has no use for the other stores.
void dropGuessesOfMigrations(Graph& graph) {
    std::set<ObjectId> databases, migrations;
    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Selects && isDatabase(productOf(*graph.find(edge.to))))
            databases.insert(edge.from);
    for (const Node& node : graph.nodes)
        if (node.id.kind == "Job" &&
            (node.id.name.contains("migrat") || node.id.name.contains("db-")))
            migrations.insert(node.id);

    std::erase_if(graph.edges, [&](const Edge& call) {
        return call.guessed && migrations.contains(call.from) && !databases.empty() &&
               !databases.contains(call.to);
    });
}

// Returns the Services and workloads that a browser reaches without the server of its page: through
// a router or a gateway, or by a link.
std::set<ObjectId> reachedByBrowsers(const Graph& graph, const std::vector<FoundCall>& finds) {
    std::set<ObjectId> reached;
    for (const FoundCall& find : finds)
        if (isGateway(find.from.name)) reached.insert(find.to);
    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Routes ||
            (edge.type == EdgeType::Calls && isGateway(edge.from.name)))
            reached.insert(edge.to);

    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Selects &&
            (reached.contains(edge.from) || isMonitor(*graph.find(edge.to))))
            reached.insert(edge.to);
    return reached;
}

// A front end calls no store. A program with a known caller hardly has all that share its address,
// unless it is a registry.
void dropGuessesOfSharers(Graph& graph, const std::set<ObjectId>& stores) {
    std::set<ObjectId> called;
    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Calls && !edge.guessed && !isRegistry(*graph.find(edge.to)))
            called.insert(edge.to);

    std::erase_if(graph.edges, [&](const Edge& call) {
        if (call.sharedKey.empty()) return false;
        return stores.contains(call.to) ? runsInBrowser(*graph.find(call.from))
                                        : called.contains(call.to);
    });
}

// No program calls Prometheus. Only Kafka calls its ZooKeeper. A registry calls only other
// registries.
void dropGuessesAgainstRoles(Graph& graph) {
    std::map<ObjectId, const Node*> behind;
    bool hasKafka = false;
    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Selects) {
            behind[edge.from] = graph.find(edge.to);
            hasKafka = hasKafka || productOf(*behind[edge.from]) == "kafka";
        }

    std::erase_if(graph.edges, [&](const Edge& call) {
        if (call.sharedKey.empty() || !behind.contains(call.to)) return false;

        const Node &from = *graph.find(call.from), &to = *behind.at(call.to);
        return (isMonitor(to) && to.id.name.contains("prometheus")) ||
               (hasKafka && productOf(to) == "zookeeper" && productOf(from) != "kafka") ||
               (isRegistry(from) && !isRegistry(to));
    });
}

} // namespace

void dropUnlikelyGuesses(Graph& graph) {
    const std::set<ObjectId> stores = servicesOfStores(graph);
    dropGuessesOfJobs(graph, stores);
    dropGuessesOfOthersStores(graph, stores);
    dropGuessesAgainstRoles(graph);
    dropGuessesOfServers(graph, stores);
    dropGuessesOfSharers(graph, stores);
}

void addGuessedCalls(Graph& graph) {
    dropUnlikelyGuesses(graph);
    addFoundCalls(graph);

    CallGuesser guesser(graph);
    for (const Node& node : graph.nodes)
        if (node.as<Policy>()) guesser.followPolicy(node);
    for (const Node& node : graph.nodes)
        if (node.id.kind == "Prometheus") guesser.followMonitors(node);
    for (const Node& node : graph.others)
        if (api::Located{*node.manifest}.text("apiVersion").starts_with("dapr.io/"))
            guesser.followDapr(node);
    for (const Node& node : graph.nodes)
        if (tierOf(node) == Tier::Storage) guesser.followName(node);
    for (const Node& node : graph.nodes)
        if (tierOf(node) == Tier::Storage) guesser.followPrimary(node);

    std::ranges::move(callsOfStoreVariables(graph), std::back_inserter(graph.foundCalls));
    addFoundCalls(graph);
    dropGuessesOfMigrations(graph);
    graph.sort();
}

void dropUnlikelyFinds(Graph graph, std::vector<FoundCall>& finds) {
    const std::set<ObjectId> reached = reachedByBrowsers(graph, finds);
    std::set<std::pair<ObjectId, std::string>> givenKeys;
    for (const Edge& edge : graph.edges)
        if (!edge.sharedKey.empty()) givenKeys.emplace(edge.from, edge.sharedKey);

    std::set<std::pair<ObjectId, ObjectId>> ofGateways;
    for (const FoundCall& find : finds)
        if (isGateway(find.from.name)) ofGateways.emplace(find.from, find.to);

    CallGuesser guesser(graph);
    std::erase_if(finds, [&](const FoundCall& find) {
        const Node *from = graph.find(find.from), *to = graph.find(find.to);
        if (!from || !to) return false;
        if (isRegistry(*from) && !isRegistry(*to) && !isKnownStore(*to) && !isMonitor(*to))
            return true;
        // A program that a gateway calls has the gateway's address for its links.
        if (ofGateways.contains({find.to, find.from}) && !runsInBrowser(*from)) return true;
        if (runsInBrowser(*from) && !isKnownStore(*to))
            return reached.contains(find.to) && !configuresProxy(find.file) &&
                   !givenKeys.contains({find.from, find.key});
        return to->podLabels() && !guesser.isAllowed(*from, *to);
    });
}

std::string guessedGroupLabel(const Graph& graph) {
    std::vector<const Node*> workloads;
    for (const Node& node : graph.nodes) {
        if (!node.as<Workload>()) continue;
        workloads.push_back(&node);
        if (node.id.ns != workloads.front()->id.ns) return {};
    }
    if (2 * std::ranges::count(graph.edges, EdgeType::Calls, &Edge::type) > std::ssize(workloads))
        return {};
    for (const char* name : {"part-of", "instance", "name", "component"}) {
        std::string key = std::string("app.kubernetes.io/") + name;
        std::map<std::string, int> sizes;
        for (const Node* node : workloads)
            if (const Labels& labels =
                    node->labels.contains(key) ? node->labels : *node->podLabels();
                labels.contains(key))
                ++sizes[labels.at(key)];
        if (std::ranges::count_if(sizes, [](const auto& group) { return group.second > 1; }) > 1)
            return key;
    }
    return {};
}

} // namespace maqueta::application
