#include "conformance/network_cases.h"

#include "api/codec/codec.h"
#include "api/defaulting/defaults.h"
#include "api/kinds/kept.h"
#include "api/kinds/node.h"
#include "api/walk.h"
#include "controllers/endpoints/service_pods.h"
#include "controllers/endpoints/slices.h"
#include "traffic/http/proxies.h"
#include "traffic/known.h"
#include "traffic/names.h"
#include "traffic/route.h"

#include <algorithm>
#include <stdexcept>

namespace maqueta::tests {
namespace {

using api::Kind;
using api::Pod;
using api::Text;
using base::Json;
using traffic::Fate;

void put(store::Table& table, const api::ObjectRef& object) {
    store::KeyValue entry;
    entry.value = object;
    entry.modRevision = 1;
    table.set(object->key(), std::move(entry));
}

api::ObjectRef read(Json json) {
    const Kind kind = api::findKind(json.value("apiVersion", ""), json.value("kind", ""));
    api::applyDefaults(kind, json);
    const auto object = api::decode(json);
    if (!object) throw std::runtime_error(object.error().text());
    return *object;
}

std::string nameOf(const Pod& pod) {
    return pod.meta.ns.str() + '/' + pod.meta.name.str();
}

// The cluster of a case. Services with a selector get their slices from the controller's own
// function.
class StandingCluster final : public traffic::Dataplane {
public:
    explicit StandingCluster(const Json& objects) {
        for (const Json& json : objects) put(table_, read(json));
        std::vector<const Pod*> pods;
        api::forEachObject(table_, Kind::Pod, {}, [&](const api::Object& object) {
            pods.push_back(static_cast<const Pod*>(&object));
        });
        std::vector<api::ObjectRef> slices;
        api::forEachObject(table_, Kind::Service, {}, [&](const api::Object& service) {
            const api::Service& its = api::readService(service);
            if (its.selector.empty()) return;
            std::vector<const Pod*> behind;
            for (const Pod* pod : pods)
                if (pod->meta.ns == service.meta.ns && controllers::isBehind(its, *pod))
                    behind.push_back(pod);
            int number = 0;
            for (const auto& content :
                 controllers::wantedSlices(service, behind, [](const Text&) { return Text(); })) {
                const base::Ref<api::Kept> slice(new api::Kept(Kind::EndpointSlice));
                slice->meta.ns = service.meta.ns;
                slice->meta.name = service.meta.name.str() + "-made-" + std::to_string(++number);
                slice->meta.labels.set("kubernetes.io/service-name", service.meta.name);
                slice->rest = base::shareJson(
                    Json{{"ports", content.ports}, {"endpoints", content.endpoints}});
                slices.push_back(slice);
            }
        });
        for (const api::ObjectRef& slice : slices) put(table_, slice);
        known_ = traffic::known(table_, {});
    }

    const traffic::Rules& rules() const { return known_->rules; }
    const Pod* pod(std::string_view name) const {
        const std::size_t slash = name.find('/');
        const auto* entry =
            table_.find(api::keyOf(Kind::Pod, name.substr(0, slash), name.substr(slash + 1)));
        return entry ? static_cast<const Pod*>(entry->value.get()) : nullptr;
    }
    network::Ip addressOfNode(std::string_view name) const {
        const auto* entry = table_.find(api::keyOf(Kind::Node, {}, name));
        if (!entry) throw std::runtime_error("there is no node " + std::string(name));
        for (const api::NodeAddress& a : *static_cast<const api::Node&>(*entry->value).addresses)
            if (a.type == "InternalIP") return network::readIp(a.address);
        return {};
    }

    const traffic::Rules& rulesOf(std::string_view) const override { return known_->rules; }
    const traffic::Policies& policies() const override { return known_->policies; }
    Text nodeAt(network::Ip address) const override {
        Text found;
        api::forEachObject(table_, Kind::Node, {}, [&](const api::Object& node) {
            if (addressOfNode(node.meta.name) == address) found = node.meta.name;
        });
        return found;
    }
    const store::Table& objects() const override { return table_; }
    const Pod* podAt(network::Ip address, std::string_view target) const override {
        if (!target.empty()) return pod(target);
        return findPod([&](const Pod& pod) {
            return !pod.spec->hostNetwork && network::readIp(pod.status.podIp) == address;
        });
    }
    const Pod* podOnNode(std::string_view node, const traffic::Port& port) const override {
        return findPod([&](const Pod& pod) {
            return pod.nodeName == node && declares(pod, [&](const api::ContainerPort& its) {
                       const bool onHost =
                           pod.spec->hostNetwork && its.containerPort == port.number;
                       return (onHost || its.hostPort == port.number) &&
                              its.protocol == port.protocol;
                   });
        });
    }
    bool listens(const Pod& pod, const traffic::Port& port) const override {
        return !pod.finished() && declares(pod, [&](const api::ContainerPort& its) {
            return its.containerPort == port.number && its.protocol == port.protocol;
        });
    }

private:
    template <class F>
    const Pod* findPod(F&& wanted) const {
        const Pod* found = nullptr;
        api::forEachObject(table_, Kind::Pod, {}, [&](const api::Object& object) {
            const auto& pod = static_cast<const Pod&>(object);
            if (!found && !pod.finished() && wanted(pod)) found = &pod;
        });
        return found;
    }
    template <class F>
    static bool declares(const Pod& pod, F&& wanted) {
        return std::any_of(pod.spec->containers.begin(), pod.spec->containers.end(),
                           [&](const api::Container& c) {
                               return std::any_of(c.ports.begin(), c.ports.end(), wanted);
                           });
    }

    store::Table table_;
    base::Ref<const traffic::Known> known_;
};

// "pod shop/web-1" is {"pod", "shop/web-1"}.
std::pair<std::string, std::string> twoWords(const std::string& text) {
    const std::size_t space = text.find(' ');
    if (space == std::string::npos) return {"", text};
    return {text.substr(0, space), text.substr(space + 1)};
}

const Pod& podNamed(const StandingCluster& cluster, const std::string& name) {
    const Pod* pod = cluster.pod(name);
    if (!pod) throw std::runtime_error("there is no pod " + name);
    return *pod;
}

traffic::Client clientOf(const StandingCluster& cluster, const std::string& from) {
    const auto [what, name] = twoWords(from);
    if (what == "outside") return {nullptr, {}, network::readIp(name)};
    if (what == "node") return {nullptr, name, cluster.addressOfNode(name)};
    const Pod& pod = podNamed(cluster, name);
    return {&pod, pod.nodeName, network::readIp(pod.status.podIp)};
}

Json unresolved(const traffic::DnsAnswer& answer) {
    return {{"unresolved",
             answer.outcome == traffic::DnsAnswer::Outcome::NoData ? "NODATA" : "NXDOMAIN"}};
}

Json answerOf(const std::vector<traffic::Route>& routes) {
    std::vector<std::string> ends;
    bool sticky = false;
    for (const traffic::Route& route : routes) {
        sticky |= route.sticky;
        for (const traffic::End& end : route.ends)
            ends.push_back(end.pod ? nameOf(*end.pod) : "outside " + end.address.text());
    }
    if (!ends.empty()) {
        std::sort(ends.begin(), ends.end());
        Json out{{"served_by", ends}};
        if (sticky) out["sticky"] = true;
        return out;
    }
    const traffic::Route& first = routes.front();
    switch (first.fate) {
    case Fate::NoEndpoints: return {{"refused", "no-endpoints"}};
    case Fate::NoSuchPort: return {{"refused", "no-such-port"}};
    case Fate::EgressForbidden: return {{"dropped", "egress of " + nameOf(*first.judged)}};
    case Fate::IngressForbidden: return {{"dropped", "ingress of " + nameOf(*first.judged)}};
    case Fate::NoLocalEndpoints: return {{"dropped", "no-local-endpoints"}};
    case Fate::Served:
    case Fate::NobodyListens: break;
    }
    return {{"refused", "nobody-listens"}};
}

Json connect(const StandingCluster& cluster, const Json& ask) {
    const traffic::Client client = clientOf(cluster, ask.at("from"));
    const auto [what, name] = twoWords(ask.at("to"));
    std::vector<network::Ip> addresses;
    if (what == "pod") {
        addresses.push_back(network::readIp(podNamed(cluster, name).status.podIp));
    } else if (what == "node") {
        addresses.push_back(cluster.addressOfNode(name));
    } else if (const network::Ip ip = network::readIp(name); ip.valid()) {
        addresses.push_back(ip);
    } else {
        if (!client.pod) throw std::runtime_error("only pods look names up");
        const auto found = traffic::resolve(cluster.rules(), traffic::resolverOf(*client.pod), name,
                                            traffic::RecordType::A);
        if (found.outcome != traffic::DnsAnswer::Outcome::Found) return unresolved(found);
        for (const std::string& record : found.records)
            addresses.push_back(network::readIp(record));
    }
    const traffic::Port port{ask.at("port").get<std::int32_t>(),
                             Text(ask.value("protocol", "TCP"))};
    std::vector<traffic::Route> routes;
    for (const network::Ip ip : addresses)
        routes.push_back(traffic::route(cluster, client, ip, port));
    return answerOf(routes);
}

Json resolve(const StandingCluster& cluster, const Json& ask) {
    const std::string type = ask.value("type", "A");
    const auto wanted = type == "SRV"     ? traffic::RecordType::Srv
                        : type == "CNAME" ? traffic::RecordType::Cname
                        : type == "PTR"   ? traffic::RecordType::Ptr
                                          : traffic::RecordType::A;
    const Pod& pod = podNamed(cluster, twoWords(ask.at("from")).second);
    const auto answer = traffic::resolve(cluster.rules(), traffic::resolverOf(pod),
                                         ask.at("name").get<std::string>(), wanted);
    if (answer.outcome != traffic::DnsAnswer::Outcome::Found) return unresolved(answer);
    return {{"records", answer.records}};
}

Json slices(const StandingCluster& cluster, const Json& ask) {
    const std::string wanted = ask.at("service");
    const std::size_t slash = wanted.find('/');
    const traffic::Service* service =
        cluster.rules().find(wanted.substr(0, slash), wanted.substr(slash + 1));
    if (!service) throw std::runtime_error("there is no Service " + wanted);
    std::vector<Json> out;
    for (std::size_t i = 0; i < service->endpoints.size(); ++i) {
        const traffic::Endpoint& e = service->endpoints[i];
        std::vector<std::string> ports;
        for (const traffic::ServicePort& port : service->ports)
            for (const traffic::Backend& backend : port.backends)
                if (backend.endpoint == i)
                    ports.push_back(port.name.str() + ':' + std::to_string(backend.port) + '/' +
                                    port.protocol.str());
        std::sort(ports.begin(), ports.end());
        Json one{{"address", e.address.text()},
                 {"ready", e.ready},
                 {"serving", e.serving},
                 {"terminating", e.terminating},
                 {"node", e.node.view()},
                 {"target", e.target.view()},
                 {"ports", ports}};
        if (!e.hostname.empty()) one["hostname"] = e.hostname.view();
        out.push_back(std::move(one));
    }
    std::sort(out.begin(), out.end(),
              [](const Json& a, const Json& b) { return a["address"] < b["address"]; });
    return out;
}

Json http(const StandingCluster& cluster, const Json& ask) {
    const traffic::Proxies proxies(cluster.objects(), {});
    const traffic::HttpRequest request{ask.at("host"), ask.at("path")};
    const traffic::Proxy* proxy = proxies.forVisitor(request);
    const traffic::HttpWay way =
        traffic::waysOf(proxy ? proxy->ruleFor(request) : nullptr, cluster.rules()).front();
    if (!way.backend) return {{"status", way.status}};
    return {{"service", way.backend->ns.str() + '/' + way.backend->service.str() + ':' +
                            std::to_string(way.service ? way.port : way.backend->port)}};
}

Json answer(const StandingCluster& cluster, const Json& ask) {
    const std::string what = ask.at("ask");
    if (what == "connect") return connect(cluster, ask);
    if (what == "resolve") return resolve(cluster, ask);
    if (what == "slices") return slices(cluster, ask);
    if (what == "http") return http(cluster, ask);
    throw std::runtime_error("asks for " + what);
}

} // namespace

CaseResult runNetworkCase(const Json& json) {
    const std::string id = json.at("id");
    const StandingCluster cluster(json.at("objects"));
    const Json& asks = json.at("asks");
    if (asks.empty()) throw std::runtime_error("asks nothing");
    for (const Json& ask : asks) {
        const Json given = answer(cluster, ask);
        if (given == ask.at("answer")) continue;
        Json question = ask;
        question.erase("answer");
        return {CaseResult::Outcome::Failed, id,
                question.dump() + " gives " + given.dump() + ", not " + ask.at("answer").dump()};
    }
    return {CaseResult::Outcome::Passed, id, {}};
}

} // namespace maqueta::tests
