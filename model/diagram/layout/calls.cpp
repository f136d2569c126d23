#include "diagram/layout/calls.h"

#include "base/strings.h"
#include "traffic/http/http_rule.h"
#include "visits/visitors.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

namespace maqueta::diagram {
namespace {

// The Service that a program in that namespace means.
std::optional<std::size_t> serviceNamed(const cluster::Picture& picture, std::string_view ns,
                                        std::string_view host) {
    const auto [name, domain] = base::cut(host, '.');
    if (name != host) ns = base::cut(domain, '.').first;
    for (std::size_t i = 0; i < picture.services.size(); ++i)
        if (picture.services[i].ns == ns && picture.services[i].name == name) return i;
    return std::nullopt;
}

// Returns the router by which a request comes in: the one whose lines name it best, or the one
// that this stands behind.
std::optional<std::size_t> routerFor(const cluster::Picture& picture, std::string_view host,
                                     std::string_view path) {
    const std::vector<cluster::RouterPicture>& all = picture.routers;
    std::optional<std::size_t> found;
    std::pair best{-1, std::size_t{0}};
    for (std::size_t i = 0; i < all.size(); ++i) {
        const bool route = all[i].kind == "HTTPRoute";
        for (const cluster::RouterLine& line : all[i].lines) {
            const std::string begins = cluster::RouterPicture::pathFor(line);
            const std::size_t length =
                line.service.empty() ? 0 : 1 + (path.starts_with(begins) ? begins.size() : 0);
            for (const std::string& name :
                 route && !all[i].hosts.empty() ? all[i].hosts : std::vector{line.host}) {
                const std::pair rank{traffic::hostFits(name, host, traffic::Wildcard::ManyLabels),
                                     length};
                if (rank.first < 0 || rank <= best) continue;
                best = rank;
                found = i;
            }
        }
    }
    if (!found) return std::nullopt;
    const auto front = std::ranges::find_if(
        all, [&](const auto& other) { return all[*found].standsBehind(other); });
    return picture.services.size() +
           (front == all.end() ? *found : static_cast<std::size_t>(front - all.begin()));
}

} // namespace

std::optional<std::size_t> aimedAt(const cluster::Picture& picture, std::string_view to) {
    using Kind = cluster::VisitAim::Kind;
    const auto aim = cluster::readAim(to);
    if (!aim) return std::nullopt;
    switch (aim->kind) {
    case Kind::Ingress: return routerFor(picture, aim->first, aim->second);
    case Kind::Service: return serviceNamed(picture, aim->first, aim->second);
    case Kind::Name: return serviceNamed(picture, "default", aim->first);
    }
    return std::nullopt;
}

Asking whoAsks(const cluster::Picture& picture, const application::Graph& graph) {
    using application::EdgeType;
    std::map<application::ObjectId, std::size_t> numbers;
    for (std::size_t i = 0; i < picture.services.size() + picture.routers.size(); ++i)
        numbers.emplace(idOfSign(picture, i), i);
    const auto isCall = [&](const application::Edge& edge) {
        return (edge.type == EdgeType::Calls || edge.type == EdgeType::Routes) &&
               numbers.contains(edge.to);
    };
    Asking out;
    for (const auto& [id, number] : numbers) out.signsOf[id] = {number};
    for (const application::Edge& edge : graph.edges)
        if (edge.type == EdgeType::Selects && numbers.contains(edge.from))
            out.signsOf[edge.to].push_back(numbers[edge.from]);
    // A router asks through its own sign. A workload asks through the first of its Services that
    // gets requests, so that their way can be followed.
    std::set<std::size_t> asked;
    for (const application::Edge& edge : graph.edges)
        if (isCall(edge) && !out.signsOf[edge.from].empty()) asked.insert(numbers[edge.to]);
    for (auto& [id, signs] : out.signsOf)
        std::stable_partition(signs.begin(), signs.end(), [&](std::size_t sign) {
            return asked.contains(sign) || isEntry(picture, sign);
        });
    std::map<std::pair<std::size_t, std::size_t>, std::size_t> known; // Indices into `asks`.
    for (const application::Edge& edge : graph.edges) {
        if (!isCall(edge) || out.signsOf[edge.from].empty()) continue;
        const std::size_t from = out.signsOf[edge.from].front(), to = numbers[edge.to];
        const auto [at, isNew] = known.try_emplace({from, to}, out.asks.size());
        if (isNew) out.asks.push_back({.from = from, .to = to, .refused = true});
        CallEdge& call = out.asks[at->second];
        if (edge.refusedBy.empty()) call.refused = false;
        if (const cluster::RouterPicture* router = routerAt(picture, from))
            for (const cluster::RouterLine& line : router->lines)
                if (line.percent && !call.percent && application::serviceOf(line) == edge.to &&
                    leadsToService(picture, line))
                    call.percent = line.percent;
    }
    for (const cluster::VisitorsPicture& visitors : picture.visitors)
        out.visitors.push_back(aimedAt(picture, visitors.to));
    return out;
}

const cluster::RouterPicture* routerAt(const cluster::Picture& picture, std::size_t sign) {
    const std::size_t services = picture.services.size();
    return sign < services ? nullptr : &picture.routers[sign - services];
}

bool isEntry(const cluster::Picture& picture, std::size_t sign) {
    if (const cluster::RouterPicture* router = routerAt(picture, sign))
        return router->kind != "HTTPRoute";
    return base::isAmong(picture.services[sign].type, {"LoadBalancer", "NodePort"});
}

bool leadsToService(const cluster::Picture& picture, const cluster::RouterLine& line) {
    // A port that goes by its name has the number 0 here.
    const auto asked = [&](const std::string& port) {
        return line.port == 0 || port.starts_with(std::to_string(line.port) + '/');
    };
    const cluster::ServicePicture* service = picture.service(line.ns, line.service);
    return service && (service->ports.empty() || std::ranges::any_of(service->ports, asked));
}

application::ObjectId idOfSign(const cluster::Picture& picture, std::size_t sign) {
    if (const cluster::RouterPicture* router = routerAt(picture, sign))
        return application::drawnId(router->kind, router->ns, router->name);
    return {"Service", picture.services[sign].ns, picture.services[sign].name};
}

} // namespace maqueta::diagram
