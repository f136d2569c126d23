// Finds the Services that routers lead to and that workloads call, and asks the
// NetworkPolicies about each call.
#include "api/codec/parts.h"
#include "api/kinds/namespace.h"
#include "api/kinds/network/networking.h"
#include "api/system_objects.h"
#include "application/figure/found_calls.h"
#include "application/figure/store_guesses.h"
#include "application/figure/tiers.h"
#include "application/finding/remedies.h"
#include "base/strings.h"
#include "traffic/http/ingress_controller.h"
#include "traffic/policies.h"

#include <algorithm>

namespace maqueta::application::finding {
namespace {

using base::Json;

// A namespace may have such a name, and "api.dev" is an outside host all the same.
constexpr std::string_view topLevelDomains[] = {"ai", "app", "cloud", "com",   "dev", "internal",
                                                "io", "net", "org",   "local", "test"};
// A policy's ranges of addresses are asked about this one, which a pod of a usual cluster has.
constexpr network::Ip somePodAddress = network::ip(10, 244, 1, 2);

Problem missingService(const ObjectId& object, const ObjectId& service, std::int32_t port,
                       bool certain) {
    Problem problem = missing(Problem::Kind::Service, object, service);
    problem.port = port;
    problem.certain = certain;
    if (port != 0)
        problem.title = base::verbatim(problem.title.text() + " :" + std::to_string(port));
    return problem;
}

Problem missingPort(const ObjectId& object, const Entry& service, const std::string& port) {
    std::string ports;
    for (const ServicePort& its : service.node.as<Service>()->ports)
        ports.append(ports.empty() ? "" : ", ").append(std::to_string(its.port));
    const base::SentenceFields fields{{"ownKind", object.kind},
                                      {"own", object.name},
                                      {"name", service.node.id.name},
                                      {"port", port},
                                      {"ports", ports}};
    Problem problem{Problem::Kind::Port, object, service.node.id, portNumberOf(port)};
    problem.title = {MAQUETA_TEXT("Application", "{name} has no port {port}"), fields};
    if (!ports.empty())
        problem.details = {{MAQUETA_TEXT("Application", "It has {ports}."), fields}};
    problem.message = {MAQUETA_TEXT("Application", "{ownKind} {own} asks for port {port}, which "
                                                   "Service {name} does not have."),
                       fields};
    return problem;
}

const ServicePort* portOf(const Service& service, const std::string& port) {
    for (const ServicePort& its : service.ports)
        if (std::to_string(its.port) == port || (!port.empty() && its.name == port)) return &its;
    return nullptr;
}

// Such a server takes only its password from the settings of the application.
bool isReadyMade(const Node& workload) {
    return isKnownStore(workload) || isMonitor(workload);
}

// A key whose value has several lines is a file with many settings.
bool hasOneSetting(const Entry& source) {
    const Json& data = api::Located{source.manifest()}.at("data").value;
    return data.size() == 1 && !base::trimmed(api::Located{data.front()}.text()).contains('\n');
}

// A store often lists the port of its administrators first.
const ServicePort* usualPortOf(const Service& service) {
    const auto ofClients = std::ranges::find_if(service.ports, [](const ServicePort& port) {
        return outsideServerAt({}, port.port, {}) != Outside::No;
    });
    return ofClients == service.ports.end() ? &service.ports.front() : &*ofClients;
}

// People most often write the pods' port where the Service's belongs.
std::int32_t meantPort(const Service& service, const std::string& wanted) {
    const auto best = std::ranges::min_element(service.ports, {}, [&](const ServicePort& port) {
        if (port.target == wanted) return std::size_t{0};
        return std::min(base::editDistance(wanted, std::to_string(port.port)),
                        base::editDistance(wanted, port.name));
    });
    return best == service.ports.end() ? 0 : best->port;
}

// The new Service selects the workload of its name, where there is one.
Findings::RemedyMaker creatingService(const Findings& findings, const ObjectId& id,
                                      const std::string& port) {
    const std::vector<const Entry*>& workloads = findings.workloadsIn(id.ns);
    const auto named = std::ranges::find_if(
        workloads, [&](const Entry* workload) { return workload->node.id.name == id.name; });
    const Workload* behind = named == workloads.end() ? nullptr : (*named)->node.as<Workload>();
    if (!findings.namespaces().contains(id.ns)) return {};
    return creating(id, [behind, port](Json& made) {
        const std::int32_t asked = portNumberOf(port);
        const bool listens = behind && !behind->ports.empty();
        const std::int32_t number = asked ? asked : listens ? behind->ports.front() : 80;
        const bool same = !listens || base::isAmong(number, behind->ports);
        Json only{{"port", number}, {"targetPort", same ? number : behind->ports.front()}};
        if (asked == 0 && port != "0") only["name"] = port;
        made["spec"]["ports"] = Json::array({only});
        if (behind && !behind->podLabels.empty()) made["spec"]["selector"] = behind->podLabels;
    });
}

// Changes each backend of a router that leads where this line does. `value` is a name or a port.
Findings::RemedyMaker editingBackends(base::Sentence label, const Entry& router,
                                      const RouterLine& line, Json value) {
    return editing(std::move(label), router, [&router, &line, to = std::move(value)](Json& tree) {
        const bool ingress = tree["kind"] == "Ingress";
        for (const api::Reference& backend : router.references) {
            if (backend.target != serviceOf(line)) continue;
            const Json& port = api::codec::at(backend.source.value, "port");
            if (!port.is_null() && port != line.port &&
                api::codec::at(port, "number") != line.port &&
                api::codec::at(port, "name") != line.portName)
                continue;
            tree[Json::json_pointer(backend.source.pointer)][to.is_string() ? "name" : "port"] =
                ingress && !to.is_string() ? Json{{"number", to}} : to;
        }
    });
}

store::Table policyTableOf(const Findings& findings) {
    store::Table table;
    const auto put = [&](const api::ObjectRef& object) { table.set(object->key(), {object}); };
    for (const std::string& name : findings.namespaces()) {
        const base::Ref<api::Namespace> space(new api::Namespace);
        space->meta.name = name;
        space->meta.labels = findings.labelsOfNamespace(name);
        put(space);
        forEachIn(findings.entries(), "NetworkPolicy", name,
                  [&](const Entry& policy) { put(policy.object); });
    }
    return table;
}

// The controller of an Ingress runs in this namespace, or a policy admits others where it may run.
bool mayAdmitController(const Findings& findings, const std::string& ns) {
    store::Table table;
    const auto put = [&](const Entry& entry) { table.set(entry.object->key(), {entry.object}); };
    forEachIn(findings.entries(), "Service", ns, put);
    for (const Entry* workload : findings.workloadsIn(ns)) put(*workload);
    bool may = !traffic::ingressControllersOf(table).empty();
    forEachIn(findings.entries(), "NetworkPolicy", ns, [&](const Entry& policy) {
        for (const api::NetworkPolicyRule& rule : api::readNetworkPolicy(*policy.object).ingress)
            for (const api::NetworkPolicyPeer& peer : rule.peers)
                may = may || peer.namespaceSelector || peer.cidr.range;
    });
    return may;
}

// The Service's part of a host such as POD.SERVICE.NAMESPACE.svc.
ExpandedText nameIn(const Mention& mention, const ObjectId& service) {
    const std::string host = '.' + mention.address.host + '.';
    const std::size_t qualified = host.rfind('.' + service.name + '.' + service.ns + '.');
    return mention.host.substr(qualified != host.npos ? qualified
                                                      : host.rfind('.' + service.name + '.'),
                               service.name.size());
}

class CallFinder {
public:
    CallFinder(Findings& findings, MentionCache& mentions)
        : findings_(findings), mentions_(mentions), policies_(policyTableOf(findings)) {
        for (const auto& [id, entry] : findings.entries())
            for (const api::Reference& reference : entry.references) {
                if (!base::isListed(reference.target.kind, "ConfigMap Secret")) continue;

                std::set<ObjectId>& readers = wholeReaders_[reference.target];
                if (reference.keys.empty()) readers.insert(id);
                if (reference.use == api::Reference::Use::Files)
                    for (const api::Located& key : reference.keys)
                        fileReaders_[{reference.target, key.text()}].insert(id);
            }
    }

    void follow(const Entry& caller, const Mention& mention) {
        const bool isOfAnother = mention.isGuess && wholeReaders_.contains(mention.source);
        if (isOfAnother) return;

        const std::optional<ObjectId> id = serviceOf(caller, mention.address.host);
        if (!id) return noteOutside(caller, mention);
        if (const Entry* service = findings_.find(*id)) call(caller, mention, *service);
        // What a Secret holds is never repeated, unless it is the name of a Service.
        else if (mention.address.sure && !mention.isGuess && mention.origin != EdgeOrigin::Secret &&
                 !api::isAddOn(id->kind, id->ns, id->name) && !namesItself(caller, mention) &&
                 !isGivenToBrowsers(caller, mention))
            addMissingService(caller, mention, *id);
    }

    void followLine(const Entry& router, const RouterLine& line) {
        const ObjectId &id = router.node.id, to = application::serviceOf(line);
        const std::string asked = line.portText();
        const Entry* called = findings_.find(to);
        if (!called) {
            const std::string meant = nearestName(to.name, findings_.namesOf("Service", to.ns));
            return findings_.add(missingService(id, to, line.port, isMisspelling(to.name, meant)),
                                 meant.empty()
                                     ? creatingService(findings_, to, asked)
                                     : editingBackends(pointItAt(meant), router, line, meant));
        }
        const Service& service = *called->node.as<Service>();
        const ServicePort* port = portOf(service, asked);
        if (port || service.type == "ExternalName") {
            Edge edge{EdgeType::Routes, id, to, port ? port->port : line.port};
            if (port && judgesIngressesOf(to.ns))
                judge(router, findings_.selectedBy(*called), *port, edge);
            return findings_.add(std::move(edge));
        }
        const std::int32_t meant = meantPort(service, asked);
        findings_.add(missingPort(id, *called, asked),
                      meant == 0
                          ? nullptr
                          : editingBackends(usePort(std::to_string(meant)), router, line, meant));
    }

    // A host that any manifest names in the open is no secret, so the names come last.
    void addOutsideCalls() {
        std::map<std::string, std::set<std::int32_t>> portsOfHost;
        for (const auto& [address, call] : outsideCalls_)
            if (address.port != 0) portsOfHost[address.host].insert(address.port);

        for (auto& [address, call] : outsideCalls_) {
            // Shared settings often have a second address of one store, for development or for
            // tools.
            if (call.guessed && schemesInside_.contains({call.from, address.scheme})) continue;

            call.to = outsideNames_.idOf(address.host, call.key, address.scheme);
            if (portsOfHost[address.host].size() > 1 && call.to.name == address.host)
                call.to.name += ':' + std::to_string(address.port);
            findings_.add(std::move(call));
        }
    }

private:
    void noteOutside(const Entry& caller, const Mention& mention) {
        const Address& address = mention.address;
        const std::string& key = mention.variable.empty() ? mention.key : mention.variable;
        const bool isStoreOnWeb =
            address.scheme.starts_with("http") && namesStore(mention.variable);
        const Outside what =
            outsideServerAt(isStoreOnWeb ? "" : address.scheme, address.port, mention.variable);
        const bool namesHost = base::lowerCase(key).contains("host") || namesStore(key);
        const bool isHost =
            address.sure || (!mention.variable.empty() && address.port == 0 && namesHost);
        if (what == Outside::No || !isHost || !base::contains(address.host, '.') ||
            address.host.starts_with("localhost"))
            return;

        const auto readers = wholeReaders_.find(mention.source);
        const bool isShared = readers != wholeReaders_.end() && readers->second.size() > 1;
        if (isShared && isReadyMade(caller.node)) return;

        // One address may list all members of a cluster.
        const bool isFurtherMember = !mention.variable.empty() && !outsideCalls_.empty() &&
                                     outsideCalls_.back().second.from == caller.node.id &&
                                     outsideCalls_.back().second.key == key;
        if (isFurtherMember) return;

        // Such a name means the developer's computer, which has all the stores.
        Address server = address;
        if (server.host.starts_with("host.") && server.host.ends_with(".internal"))
            server.host += ':' + std::to_string(server.port);
        else if (mention.origin != EdgeOrigin::Secret)
            outsideNames_.addPublic(server.host);
        outsideCalls_.emplace_back(server,
                                   FoundCall{.from = caller.node.id,
                                             .key = key,
                                             .outside = what,
                                             .guessed = isShared || mention.variable.empty()});
    }

    // Returns the Service that a host's name means, or nothing for a host outside the cluster.
    std::optional<ObjectId> serviceOf(const Entry& caller, std::string_view host) const {
        for (const api::Located& alias :
             api::templateOf(caller.manifest()).all("spec.hostAliases.hostnames"))
            if (alias.text() == host) return std::nullopt;
        if (host.empty() || host == "localhost") return std::nullopt;
        const std::size_t whole = host.size();
        for (const std::string_view end : {".svc.cluster.local", ".svc.cluster", ".svc"})
            if (host.ends_with(end) && host.size() == whole) host.remove_suffix(end.size());
        const bool qualified = host.size() != whole;
        const std::size_t dot = host.rfind('.');
        const std::string last(host.substr(dot + 1));
        if (dot == std::string_view::npos) {
            const ObjectId own{"Service", caller.node.id.ns, last};
            const bool isDomain = qualified && !findings_.find(own) && // A script adds the name.
                                  findings_.namespaces().contains(last);
            return isDomain ? std::nullopt : std::optional(own);
        }

        const std::string_view front = host.substr(0, dot);
        const ObjectId inNamespace{"Service", last,
                                   std::string(front.substr(front.rfind('.') + 1))};
        const auto dots = std::ranges::count(front, '.');
        if (qualified || (dots == 0 && findings_.find(inNamespace))) return inNamespace;
        // A pod of a headless Service is called POD.SERVICE or POD.SERVICE.NAMESPACE.
        const ObjectId ofPod =
            dots == 0 ? ObjectId{"Service", caller.node.id.ns, last} : inNamespace;
        if (const Entry* found = findings_.find(ofPod);
            found && dots <= 1 && found->node.as<Service>()->headless)
            return ofPod;
        if (dots == 0 && findings_.namespaces().contains(last) &&
            !base::isAmong(last, topLevelDomains))
            return inNamespace;
        return std::nullopt;
    }

    bool judgesIngressesOf(const std::string& ns) {
        if (policies_.none()) return false;
        const auto [known, fresh] = judgedIngresses_.try_emplace(ns);
        if (fresh) known->second = !mayAdmitController(findings_, ns);
        return known->second;
    }

    // Each of the workloads that take a whole ConfigMap may read only a part of it, unless it
    // has a single setting. One that is named after the Service is taken for the Service's sake.
    bool mayIgnore(const Entry& caller, const Mention& mention, const ObjectId& called) const {
        if (mention.origin != EdgeOrigin::ConfigMap && mention.origin != EdgeOrigin::Secret)
            return false;
        if (const Entry* source = findings_.find(mention.source); source && hasOneSetting(*source))
            return false;

        const auto ofFile = fileReaders_.find({mention.source, mention.key});
        const auto ofAll = wholeReaders_.find(mention.source);
        if (ofAll == wholeReaders_.end()) return false;

        const bool takesFile =
            ofFile != fileReaders_.end() && ofFile->second.contains(caller.node.id);
        const std::set<ObjectId>& readers = takesFile ? ofFile->second : ofAll->second;
        if (!readers.contains(caller.node.id) || mention.source.name.starts_with(called.name + '-'))
            return false;

        // A Job borrows the settings of an application, which stay that application's own.
        const auto isJob = [](const ObjectId& id) { return id.kind.ends_with("Job"); };
        return std::ranges::any_of(readers, [&](const ObjectId& other) {
            return other != caller.node.id && (isJob(caller.node.id) || !isJob(other));
        });
    }

    // A proxy or a load generator does call the front end.
    static bool isGivenToBrowsers(const Entry& caller, const Mention& mention) {
        const auto* workload = caller.node.as<Workload>();
        const bool isProxy = tierOf(caller.node) == Tier::FrontEnd ||
                             caller.node.id.name.contains("proxy") ||
                             caller.node.id.name.contains("nginx");
        const bool serves =
            workload && (!workload->ports.empty() || mention.variable.ends_with("_ORIGIN"));
        const bool isOfPages =
            isBuiltIntoPages(mention.variable) && caller.node.id.name.contains("backend");
        return isOfPages || (isForBrowsers(mention.variable) && serves && !isProxy);
    }

    static bool namesItself(const Entry& caller, const Mention& mention) {
        return mention.origin != EdgeOrigin::Annotation &&
               mention.address.host == caller.node.id.name;
    }

    void noteCallInSecret(const Mention& mention, const ObjectId& service, std::int32_t port) {
        const Entry* secret = findings_.find(mention.source);
        if (!secret) return;

        std::string address = service.name + '.' + service.ns + ".svc";
        if (port != 0) address += ':' + std::to_string(port);
        if (!mention.address.scheme.empty()) address.insert(0, mention.address.scheme + "://");
        findings_.factsOf<Data>(*secret).calls[mention.key].insert(address);
    }

    void call(const Entry& caller, const Mention& mention, const Entry& called) {
        const Service& service = *called.node.as<Service>();
        const Address& address = mention.address;
        const std::vector<const Entry*>& behind = findings_.selectedBy(called);
        const ServicePort* port = portOf(
            service, address.portName.empty() ? std::to_string(address.port) : address.portName);
        const bool secret = mention.origin == EdgeOrigin::Secret;
        const bool anyPort = service.headless || service.type == "ExternalName";
        const bool web = address.port == 80 || address.port == 443;
        const bool open = address.port == 0 || (address.portImplied && !web);
        if (!port && open && !service.ports.empty()) port = usualPortOf(service);
        if (!port && !open && (!address.sure || secret || mention.isGuess)) return;
        if (secret)
            noteCallInSecret(mention, called.node.id, port ? port->port : address.port);
        else
            findings_.factsOf<Service>(called).mentions.insert(
                nameIn(mention, called.node.id).firstRange());
        for (const Entry* workload : behind)
            findings_.factsOf<Workload>(*workload).schemes.insert(address.scheme);

        // A program is told its own address so that it can give it to others.
        if (mention.origin != EdgeOrigin::Annotation && base::isAmong(&caller, behind)) return;
        if (isGivenToBrowsers(caller, mention)) return;
        if (!port && !open && !anyPort) return addMissingPort(caller, mention, called);
        addCall(caller, mention, called, port);
    }

    // `port` is null where the Service passes any port on.
    void addCall(const Entry& caller, const Mention& mention, const Entry& called,
                 const ServicePort* port) {
        const Address& address = mention.address;
        Edge edge{EdgeType::Calls, caller.node.id, called.node.id, port ? port->port : address.port,
                  mention.origin,  mention.found};
        if (!address.scheme.empty()) schemesInside_.emplace(edge.from, address.scheme);

        // A bare name adds nothing to a call that is known with its port.
        if (address.port == 0 && asked_.contains({edge.from, edge.to})) return;
        edge.guessed = mention.isGuess || mayIgnore(caller, mention, called.node.id);

        if (edge.guessed && !mention.isGuess && isReadyMade(caller.node)) return;

        if (mention.isGuess) edge.origin = EdgeOrigin::Search;
        if (!edge.guessed) asked_.emplace(edge.from, edge.to);
        if (edge.guessed && !mention.isGuess) {
            edge.sharedSource = mention.source;
            edge.sharedKey = mention.key;
        }
        judge(caller, findings_.selectedBy(called),
              port ? *port : ServicePort{.target = std::to_string(edge.port)}, edge);
        findings_.add(std::move(edge));
    }

    // A call is refused when no workload behind the Service may get it.
    void judge(const Entry& caller, const std::vector<const Entry*>& behind,
               const ServicePort& port, Edge& edge) {
        if (policies_.none()) return;
        using Way = traffic::Policies::Way;
        const traffic::Party from{caller.pod.get(), somePodAddress};
        const Entry* judged = nullptr;
        for (const Entry* workload : behind) {
            const traffic::Party to{workload->pod.get(), somePodAddress};
            const traffic::Port at{targetPortOf(port, *workload->pod), port.protocol};
            const bool leaves = policies_.mayCall(from, to, at);
            if (leaves && policies_.mayBeCalled(from, to, at)) return;
            if (!judged) judged = leaves ? workload : &caller;
        }
        if (!judged) return;
        const bool out = judged == &caller;
        edge.refusedBy = {
            "NetworkPolicy", judged->node.id.ns,
            policies_.firstJudging(judged->pod.get(), out ? Way::Out : Way::In).str()};
        addRefusal(edge, out);
    }

    void addRefusal(const Edge& edge, bool out) {
        const base::SentenceFields fields{
            {"name", (edge.from.ns == edge.to.ns ? "" : edge.from.ns + '/') + edge.from.name},
            {"service", edge.to.name},
            {"policy", edge.refusedBy.name}};
        Problem problem{Problem::Kind::Policy, edge.from, edge.to, edge.port};
        problem.certain = !edge.guessed;
        problem.details = {
            {MAQUETA_TEXT("Application", "The policy {policy} refuses it."), fields}};
        problem.message = {MAQUETA_TEXT("Application", "NetworkPolicy {policy} does not let {name} "
                                                       "call Service {service}."),
                           fields};
        problem.title = {out ? MAQUETA_TEXT("Application", "{name} is not let out")
                             : MAQUETA_TEXT("Application", "{name} is not let in"),
                         fields};
        const base::Sentence label{out ? MAQUETA_TEXT("Application", "Let {name} out")
                                       : MAQUETA_TEXT("Application", "Let {name} in"),
                                   fields};
        findings_.add(std::move(problem), wiringUp(label, edge.from, edge.refusedBy));
    }

    // The fix replaces a part of the address wherever the caller has it written in one piece.
    Findings::RemedyMaker rewriting(base::Sentence label, const Entry& caller,
                                    const Address& address,
                                    const std::function<ExpandedText(const Mention&)>& partOf,
                                    const std::string& text) const {
        if (!findings_.advises()) return {};
        std::set<TextRange> ranges;
        std::map<ObjectId, Json> after;
        for (const Mention& mention : mentions_.of(caller, findings_.entries())) {
            if (mention.address.host != address.host || mention.address.port != address.port)
                continue;
            const ExpandedText part = partOf(mention);
            const TextRange range = part.firstRange();
            if (range.holder.empty() || range.size != part.text().size()) continue;
            ranges.insert(range);
            after.try_emplace(range.holder, findings_.find(range.holder)->manifest());
        }
        if (ranges.empty()) return {};
        replaceRanges(after, ranges, text);
        Remedy remedy{std::move(label), {}};
        for (const auto& [id, manifest] : after)
            remedy.act.edits.push_back({findings_.find(id)->manifest(), manifest});
        return [remedy](const Graph&) { return remedy; };
    }

    void addMissingService(const Entry& caller, const Mention& mention, const ObjectId& id) {
        if (isReadyMade(caller.node) && mayIgnore(caller, mention, id)) return;

        const Address& address = mention.address;
        std::string meant = nearestName(id.name, findings_.namesOf("Service", id.ns));
        // A program may never use an address that it is given.
        const bool certain =
            mention.origin == EdgeOrigin::Annotation || isMisspelling(id.name, meant);
        if (meant.empty() && address.host == id.name && findings_.advises())
            for (const std::string& ns : findings_.namespaces())
                if (meant.empty() && findings_.find({"Service", ns, id.name}))
                    meant = id.name + '.' + ns;
        Findings::RemedyMaker remedy;
        if (!meant.empty())
            remedy = rewriting(
                pointItAt(meant), caller, address,
                [&](const Mention& each) { return nameIn(each, id); }, meant);
        if (!remedy && findings_.advises())
            remedy = creatingService(findings_, id, std::to_string(address.port));
        Problem problem = missingService(caller.node.id, id, address.port, certain);
        problem.guessed = mayIgnore(caller, mention, id);
        findings_.add(std::move(problem), std::move(remedy));
    }

    void addMissingPort(const Entry& caller, const Mention& mention, const Entry& called) {
        const Address& address = mention.address;
        const std::string asked = std::to_string(address.port);
        const std::string meant = std::to_string(meantPort(*called.node.as<Service>(), asked));
        Findings::RemedyMaker remedy =
            rewriting(usePort(meant), caller, address, &Mention::port, meant);
        if (!remedy && mention.port.text().empty())
            remedy = rewriting(usePort(meant), caller, address, &Mention::host,
                               address.host + ':' + meant);
        findings_.add(missingPort(caller.node.id, called, asked),
                      meant == "0" ? nullptr : std::move(remedy));
    }

    Findings& findings_;
    MentionCache& mentions_;
    traffic::Policies policies_;
    std::set<std::pair<ObjectId, ObjectId>> asked_;
    std::map<ObjectId, std::set<ObjectId>> wholeReaders_; // Keyed by ConfigMap or Secret.
    std::map<std::pair<ObjectId, std::string>, std::set<ObjectId>> fileReaders_; // And by key.
    std::map<std::string, bool> judgedIngresses_; // Keyed by namespace.
    std::vector<std::pair<Address, FoundCall>> outsideCalls_;
    std::set<std::pair<ObjectId, std::string>>
        schemesInside_; // Of each caller's calls to Services.
    OutsideNames outsideNames_;
};

} // namespace

void findCalls(Findings& findings, MentionCache& mentions) {
    CallFinder finder(findings, mentions);
    for (const auto& [id, entry] : findings.entries()) {
        if (const auto* router = entry.node.as<Router>())
            for (const RouterLine& line : router->lines)
                if (!line.service.empty()) finder.followLine(entry, line);
        if (!entry.pod) continue;
        for (const Mention& mention : mentions.of(entry, findings.entries()))
            finder.follow(entry, mention);
    }
    finder.addOutsideCalls();
}

} // namespace maqueta::application::finding
