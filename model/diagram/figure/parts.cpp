#include "diagram/figure/parts.h"

#include "api/view/manifests.h"
#include "application/figure/side_file.h"
#include "base/strings.h"
#include "diagram/figure/entry_hosts.h"
#include "diagram/figure/entry_rules.h"
#include "diagram/figure/outside_servers.h"

namespace maqueta::diagram {
namespace {

using application::EdgeType;
using application::ObjectId;
using Role = FigurePart::Role;

bool sharesGateways(const application::Node& route, const application::Node& other) {
    return api::Located{*route.manifest}.at("spec.parentRefs").value ==
           api::Located{*other.manifest}.at("spec.parentRefs").value;
}

// A pipeline or an overlay fills in one such as HOSTNAME or ${DOMAIN}.
bool namesNoHost(std::string_view host) {
    return std::ranges::none_of(host, base::isLower) || host.find_first_of("$<{") == 0;
}

bool onlyRedirects(const application::Node& node) {
    return node.id.kind == "HTTPRoute" &&
           api::Located{*node.manifest}.all("spec.rules.backendRefs").empty();
}

class PartFinder {
public:
    explicit PartFinder(const Survey& survey) : survey_(survey), graph_(survey.graph()) {}

    FigureParts run() {
        for (const Plan& plan : survey_.plans()) addPartOf(plan);
        for (std::size_t edge = 0; edge < graph_.edges.size(); ++edge) addCall(edge);
        for (FigureCall& call : out_.calls)
            if (call.dashed && call.edge && call.ports.empty()) addLikelyPort(call);
        // A name on a line with two heads would seem to be that of both calls.
        for (FigureCall& call : out_.calls)
            if (call.edge && graph_.edges[*call.edge].label.empty() &&
                !isWayIn(out_.parts[call.from]) && hasCall(out_, call.to, call.from))
                call.paths.clear();
        for (std::size_t problem = 0; problem < graph_.problems.size(); ++problem)
            addProblem(problem);
        addSharedClaims();
        addVisitors();
        for (FigurePart& part : out_.parts)
            part.hasNamesake = part.role == Role::Entry &&
                               std::ranges::count(out_.parts, part.name, &FigurePart::name) > 1;
        for (const FigurePart& part : out_.parts)
            if (!part.group.empty()) out_.frames[part.group] = survey_.groups().at(part.group).name;
        if (framesSayNothing()) {
            out_.frames.clear();
            for (FigurePart& part : out_.parts) part.group.clear();
        }

        sayCommonOnce(survey_, out_);
        for (FigurePart& part : out_.parts) part.id = idOf(part);
        correctParts(survey_, out_);
        return std::move(out_);
    }

private:
    // One frame lies around all, or each workload has a namespace of its own.
    bool framesSayNothing() const {
        constexpr std::size_t manyFrames = 4;
        const auto& side = survey_.options().sideFile;
        if (!survey_.options().groupBy.empty()) return false;
        if (out_.frames.size() == 1) return true;
        if (side && (!side->groups.empty() || !side->layout.frames.empty())) return false;

        std::set<std::string> groups, names;
        const auto isAlone = [&](const FigurePart& part) {
            return part.pods == 0 ||
                   (groups.insert(part.group).second && names.insert(part.name).second);
        };
        return out_.frames.size() >= manyFrames && std::ranges::all_of(out_.parts, isAlone);
    }

    FigurePart& add(FigurePart part) {
        home_.emplace(part.key, out_.parts.size());
        return out_.parts.emplace_back(std::move(part));
    }

    ObjectId idOf(const FigurePart& part) const {
        if (part.role == Role::Visitors) return application::visitorsId();
        if (part.role == Role::Missing) return graph_.problems[*part.problem].target;
        return part.role == Role::Entry ? application::entryIdOf(part.node->id) : part.node->id;
    }

    bool isAsked(const ObjectId& id) const {
        return !survey_.to(id, EdgeType::Calls).empty() ||
               !survey_.to(id, EdgeType::Routes).empty();
    }

    bool hasPodsIn(const std::string& ns) const {
        return std::ranges::any_of(graph_.nodes, [&](const application::Node& node) {
            return node.id.ns == ns && node.podLabels();
        });
    }

    bool hasCertainProblem(const Plan& plan) const {
        return std::ranges::any_of(plan.problems,
                                   [&](std::size_t i) { return !survey_.isHint(i); });
    }

    // A person has given the Service a role, or has drawn a call from it.
    bool isChosen(const ObjectId& id) const {
        const auto& side = survey_.options().sideFile;
        const auto isOfIt = [&](const auto& role) { return application::isCalled(id, role.first); };
        return side && id.kind == "Service" &&
               (std::ranges::any_of(side->roles, isOfIt) ||
                !survey_.from(id, EdgeType::Calls).empty());
    }

    bool getsBox(const Plan& plan) const {
        const application::Node& node = *plan.main;
        // What scales or protects nothing is no part of the application. The foot names its fault.
        if (node.as<application::Autoscaler>() || node.as<application::Budget>())
            return hasCertainProblem(plan) && (!hasPods_ || entries_.isSaved(node.id));
        if (node.podLabels() || isAsked(node.id) || hasCertainProblem(plan)) return true;
        if (isChosen(node.id) || node.labels.contains(application::missingChartLabel)) return true;
        if (node.as<application::Service>()) return !plan.problems.empty() && hasPodsIn(node.id.ns);

        const auto* other = node.as<application::Other>();
        if (!other) return false;
        return other->routes || !node.manifest || !survey_.from(node.id, EdgeType::Calls).empty();
    }

    void addPartOf(const Plan& plan) {
        if (!plan.main) return addMissing(plan);
        const application::Node& node = *plan.main;
        const bool leadsToNoPart = node.id.kind == "Gateway"
                                       ? survey_.from(node.id, EdgeType::Routes).empty()
                                       : onlyRedirects(node);
        if (leadsToNoPart && !hasCertainProblem(plan) && hasPods_ && !entries_.hasSavedEntry(node))
            return;
        if (node.as<application::Router>()) return addRouter(plan);
        if (isOpenService(node)) {
            const bool leadsNowhere =
                survey_.from(node.id, EdgeType::Selects).empty() && !isAsked(node.id);
            const bool isMistake = hasCertainProblem(plan) && hasPodsIn(node.id.ns);
            if (!leadsNowhere || !hasPods_ || isMistake || entries_.hasSavedEntry(node))
                addDoor(node, plan.group);
            return;
        }
        if (!getsBox(plan)) return;
        if (node.id.kind.ends_with("WebhookConfiguration") && !hasCertainProblem(plan))
            return addWebhooks(plan);

        FigurePart& part = add({.key = plan.key,
                                .node = &node,
                                .services = plan.signs,
                                .group = plan.group,
                                .name = nameOfBox(node, graph_)});
        part.isHub = plan.hubCallers > 0 || application::isRegistry(node);
        describeKind(plan, part);
        if (application::isKnownStore(node))
            part.role = application::isQueue(node) ? Role::Queue : Role::Store;
        else if (const application::Outside what = serverBehind(node);
                 what != application::Outside::No)
            part.role = what == application::Outside::Queue ? Role::Queue : Role::Store;
        if (node.podLabels()) addWorkloadFacts(survey_, part);
        addServicesOf(plan);
    }

    // A part that is not a workload says what it is.
    void describeKind(const Plan& plan, FigurePart& part) const {
        const application::Node& node = *plan.main;
        const auto* other = node.as<application::Other>();
        if (const auto* service = node.as<application::Service>()) {
            if (!node.manifest) return; // Only a side file knows of it.
            part.lacksPods =
                !service->selector.empty() && survey_.from(node.id, EdgeType::Selects).empty();
            const char* kind = part.lacksPods ? MAQUETA_TEXT("Board", "Service without pods")
                                              : MAQUETA_TEXT("Board", "Service only");
            if (node.labels.contains(application::missingChartLabel))
                kind = MAQUETA_TEXT("Board", "chart not fetched");
            part.facts = {service->externalName.empty() ? survey_.say({kind})
                                                        : shortHostOf(service->externalName, true)};
        } else if (other && other->routes && plan.tier == application::Tier::Entry) {
            part.role = Role::Entry;
            part.facts = {std::exchange(part.name, node.id.kind)};
            if (!other->lines.empty() && !other->lines.front().host.empty())
                describeTraefik(*other, part);
        } else if (other && other->runsPods) {
            part.facts = {survey_.say({MAQUETA_TEXT("Board", "run by an operator")})};
        } else if (!node.as<application::Workload>()) {
            part.facts = {node.manifest
                              ? base::replaced(node.id.kind, "WebhookConfiguration", " webhook")
                              : survey_.say({MAQUETA_TEXT("Board", "external")})};
        }
    }

    static void describeTraefik(const application::Other& route, FigurePart& part) {
        const bool hasTls = !api::Located{*part.node->manifest}.at("spec.tls").value.is_null();
        part.facts = {route.lines.front().host};
        part.ports = {hasTls ? 443 : 80};
    }

    // A webhook configuration runs nothing, so one box for the API server stands for them all.
    void addWebhooks(const Plan& plan) {
        if (!apiServer_) {
            apiServer_ = out_.parts.size();
            add({.key = plan.key,
                 .node = plan.main,
                 .name = survey_.say({MAQUETA_TEXT("Board", "API server")}),
                 .facts = {survey_.say({MAQUETA_TEXT("Board", "calls webhooks")})}})
                .isApiServer = true;
            return;
        }
        out_.parts[*apiServer_].services.push_back(plan.main);
        home_[plan.key] = *apiServer_;
    }

    // A node port of a database is for its administrators, and no way in.
    void addServicesOf(const Plan& plan) {
        const std::size_t own = out_.parts.size() - 1;
        std::set<std::string> typesWithDoor;
        for (const application::Node* service : plan.signs) {
            home_[service->id.text()] = own;
            if (!isOpenService(*service)) continue;

            const std::string& type = service->as<application::Service>()->type;
            if (typesWithDoor.contains(type) && !entries_.hasSavedEntry(*service)) continue;
            if (entries_.isSpareEntry(*service, plan)) {
                if (!base::isAmong(type, out_.parts[own].facts))
                    out_.parts[own].facts.push_back(type);
                continue;
            }

            typesWithDoor.insert(type);
            std::erase(out_.parts[own].services, service);
            addDoor(*service, plan.group);
            callBetween(out_, out_.parts.size() - 1, own).dashed = false;
        }
    }

    // A claim that several workloads mount is one box, with a line from each.
    void addSharedClaims() {
        for (const application::Node& node : graph_.nodes) {
            const auto* claim = node.as<application::Claim>();
            if (!claim) continue;
            const auto users = usersOfClaim(survey_, node.id);
            if (users.size() < 2) continue;

            const std::string group = out_.parts[home_.at(users.begin()->first.text())].group;
            add({.key = node.id.text(),
                 .role = Role::Store,
                 .node = &node,
                 .group = group,
                 .name = node.id.name,
                 .facts = {survey_.say({MAQUETA_TEXT("Board", "shared volume")})},
                 .bytes = claim->bytes});
            out_.sharesVolumes = true;
            for (const auto& [user, edge] : users) {
                FigureCall& line = callBetween(out_, home_.at(user.text()), out_.parts.size() - 1);
                line.dashed = false;
                line.edge = edge;
            }
        }
    }

    void addDoor(const application::Node& node, const std::string& group) {
        const auto& service = *node.as<application::Service>();
        FigurePart& door = add({.key = node.id.text(),
                                .role = Role::Entry,
                                .node = &node,
                                .group = group,
                                .name = service.type,
                                .facts = {node.id.name}});
        for (const application::ServicePort& port : service.ports)
            if (const std::int32_t open = service.type == "NodePort" ? port.nodePort : port.port;
                open != 0)
                door.ports.insert(open);
    }

    // Ingresses of the same hosts are one way in, and so are many of different hosts.
    void addRouter(const Plan& plan) {
        const application::Node& node = *plan.main;
        const auto& router = *node.as<application::Router>();
        auto same = std::ranges::find_if(out_.parts, [&](const FigurePart& part) {
            if (part.role != Role::Entry || part.name != node.id.kind || part.group != plan.group)
                return false;
            if (node.id.kind != "Ingress")
                return node.id.kind == "HTTPRoute" && entries_.joinsRoutes() &&
                       sharesGateways(node, *part.node);
            return entries_.joinsIngresses() ||
                   part.node->as<application::Router>()->hosts == router.hosts;
        });
        const bool anyHost = router.hosts.empty() || namesNoHost(router.hosts.front());
        if (same == out_.parts.end()) {
            add({.key = plan.key,
                 .role = Role::Entry,
                 .node = &node,
                 .group = plan.group,
                 .name = node.id.kind,
                 .facts = {node.id.name}});
            same = std::prev(out_.parts.end());
        } else {
            same->services.push_back(&node);
            if (router.hosts.empty())
                same->facts = {survey_.say({MAQUETA_TEXT("Board", "every host")})};
            home_[plan.key] = std::size_t(same - out_.parts.begin());
        }

        if (!anyHost) same->facts = {hostsBeside(node).textOfBox()};
        if (node.id.kind == "Ingress") same->ports.insert(router.tls ? 443 : 80);
        for (const application::RouterLine& listener : router.lines)
            if (node.id.kind == "Gateway") same->ports.insert(listener.port);
    }

    // Returns those of all the routers that share the box of this one.
    EntryHosts hostsBeside(const application::Node& router) const {
        const FigurePart& entry = out_.parts[home_.at(router.id.text())];
        const std::vector<std::string>& first = entry.node->as<application::Router>()->hosts;
        std::set<std::string> hosts(first.begin(), first.end());
        for (const application::Node* other : entry.services)
            for (const std::string& host : other->as<application::Router>()->hosts)
                hosts.insert(host);
        return {std::move(hosts), survey_};
    }

    void addMissing(const Plan& plan) {
        const application::Problem& problem = graph_.problems[plan.problems.front()];
        if (problem.kind != application::Problem::Kind::Service) return;
        const bool abroad = problem.target.ns != problem.object.ns;
        const bool hasNamesake =
            std::ranges::any_of(graph_.nodes, [&](const application::Node& node) {
                return node.id.kind == "Service" && node.id.name == problem.target.name;
            });
        FigurePart& part =
            add({.key = plan.key,
                 .role = Role::Missing,
                 .group = plan.group,
                 .name = problem.target.name + (abroad ? '.' + problem.target.ns : ""),
                 .facts = {survey_.say({problem.certain ? MAQUETA_TEXT("Board", "no such Service")
                                        : hasNamesake
                                            ? MAQUETA_TEXT("Board", "not in this namespace")
                                            : MAQUETA_TEXT("Board", "not in the manifests")})}});
        part.isHub = plan.hubCallers > 0;
        part.problem = plan.problems.front();
        part.broken = problem.certain;
        if (const application::Outside what = serverMissedBy(problem);
            what != application::Outside::No)
            part.likelyRole = what == application::Outside::Queue ? Role::Queue : Role::Store;
    }

    void addPaths(const ObjectId& from, const ObjectId& service, FigureCall& call) const {
        if (const auto* other = graph_.find(from)->as<application::Other>())
            for (const application::RouterLine& line : other->lines) {
                if (application::serviceOf(line) != service) continue;
                if (line.port != 0) call.ports.insert(line.port);
                if (!line.path.empty() && !base::isAmong(line.path, call.paths))
                    call.paths.push_back(line.path);
            }

        const auto* router = graph_.find(from)->as<application::Router>();
        if (!router) return;

        const EntryHosts hosts = hostsBeside(*graph_.find(from));
        for (const application::RouterLine& line : router->lines) {
            std::string path =
                hosts.textOfLine(line, *router) + (line.when.empty() ? "" : ' ' + line.when);
            if (line.percent) path += ' ' + std::to_string(*line.percent) + " %";
            if (application::serviceOf(line) == service && !path.empty() &&
                !base::isAmong(path, call.paths))
                call.paths.push_back(std::move(path));
        }
    }

    // Returns null when the line is not drawn.
    FigureCall* callOf(const std::string& from, const std::string& to) {
        const auto tail = home_.find(from), head = home_.find(to);
        if (tail == home_.end() || head == home_.end() || tail->second == head->second)
            return nullptr;
        return &callBetween(out_, tail->second, head->second);
    }

    // A guess names no port. Those for metrics and for administrators mostly have higher numbers.
    void addLikelyPort(FigureCall& call) const {
        const auto* service = graph_.find(graph_.edges[*call.edge].to)->as<application::Service>();
        if (!service || service->ports.empty()) return;

        const auto rankOf = [](const application::ServicePort& port) {
            return std::pair(port.name.contains("metrics"), port.port);
        };
        call.ports.insert(std::ranges::min(service->ports, {}, rankOf).port);
    }

    void addCall(std::size_t index) {
        const application::Edge& edge = graph_.edges[index];
        using enum EdgeType;
        if (!base::isAmong(edge.type, std::array{Calls, Routes, Selects, Refers, Owns})) return;
        out_.knowsCalls = out_.knowsCalls || edge.type == Calls;

        const std::size_t known = out_.calls.size();
        FigureCall* call = callOf(edge.from.text(), edge.to.text());
        if (!call) return;
        if (!call->edge && edge.type != Refers && edge.type != Owns) call->edge = index;
        call->dashed = call->dashed && edge.guessed;
        if (edge.port != 0 && edge.type != Selects) call->ports.insert(edge.port);
        // That is the default of a webhook's Service.
        if (call->from == apiServer_ && out_.parts[call->to].ports.contains(443))
            call->ports.insert(443);
        if (!edge.label.empty()) {
            call->paths = {edge.label};
            call->isGiven = true;
        }
        // A Prometheus may send alerts to what it scrapes, so only a mere scrape has this name.
        if (edge.from.kind == "Prometheus" && edge.label.empty()) {
            call->paths.clear();
            if (out_.calls.size() > known && edge.type == Calls &&
                edge.origin == application::EdgeOrigin::Spec)
                call->paths = {survey_.say({MAQUETA_TEXT("Board", "scrapes metrics")})};
        }
        addPaths(edge.from, edge.to, *call);
    }

    void addProblem(std::size_t index) {
        using Kind = application::Problem::Kind;
        const application::Problem& problem = graph_.problems[index];
        const bool missing = problem.kind == Kind::Service;
        const std::string target = missing ? survey_.unitKeyOf(problem) : problem.target.text();
        if (!missing && !problem.certain) return;
        out_.knowsCalls = out_.knowsCalls || (missing && graph_.find(problem.object)->podLabels());
        FigureCall* call =
            problem.target.kind == "Service" ? callOf(problem.object.text(), target) : nullptr;
        if (call) {
            // The address is written, so only the box that it leads to is dashed.
            if (problem.certain)
                call->problem = index;
            else
                call->dashed = call->dashed && problem.guessed;
            if (problem.port != 0) call->ports.insert(problem.port);
            addPaths(problem.object, problem.target, *call);
        } else if (const auto holder = home_.find(problem.object.text());
                   holder != home_.end() && !missing) {
            FigurePart& part = out_.parts[holder->second];
            if (!std::exchange(part.problem, index))
                part.facts.insert(part.facts.begin(), survey_.say(problem.title));
            part.broken = true;
        }
    }

    void addVisitors() {
        const std::size_t visitors = out_.parts.size();
        for (std::size_t entry = 0; entry < visitors; ++entry) {
            const bool behind = std::ranges::any_of(out_.calls, [&](const FigureCall& call) {
                return call.to == entry && out_.parts[call.from].role == Role::Entry;
            });
            if (out_.parts[entry].role != Role::Entry || behind) continue;
            if (out_.parts.size() == visitors)
                add({.key = "Visitors",
                     .role = Role::Visitors,
                     .name = survey_.say({MAQUETA_TEXT("Board", "Visitors")})});
            out_.calls.push_back({visitors, entry, out_.parts[entry].ports, {}, false});
        }
    }

    const Survey& survey_;
    const application::Graph& graph_;
    const bool hasPods_ = std::ranges::any_of(graph_.nodes, &application::Node::podLabels);
    const EntryRules entries_{survey_};
    std::map<std::string, std::size_t> home_; // The part of each key, and of each id's text.
    std::optional<std::size_t> apiServer_;    // Index of its part.
    FigureParts out_;
};

} // namespace

FigureCall& callBetween(FigureParts& figure, std::size_t from, std::size_t to) {
    for (FigureCall& call : figure.calls)
        if (call.from == from && call.to == to) return call;
    return figure.calls.emplace_back(FigureCall{from, to});
}

FigureParts partsOf(const Survey& survey) {
    return PartFinder(survey).run();
}

} // namespace maqueta::diagram
