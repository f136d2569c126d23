#include "diagram/layout/calls.h"

#include "application/graph.h"
#include "cluster/load/visitors.h"
#include "traffic/http/http_rule.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

namespace maqueta::diagram {
namespace {

// In a larger cluster nobody could follow the arrows.
constexpr std::size_t mostPods = 3000;

// The Service that a program in that namespace means.
std::optional<std::size_t> serviceNamed(const cluster::Picture& picture, std::string_view ns,
                                        std::string_view host) {
    const std::size_t dot = std::min(host.find('.'), host.size());
    const std::string_view name = host.substr(0, dot);
    if (dot < host.size()) {
        const std::string_view rest = host.substr(dot + 1);
        ns = rest.substr(0, rest.find('.'));
    }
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

// A port that goes by its name has the number 0 here.
bool offersPort(const cluster::ServicePicture& service, std::int32_t port) {
    const std::string wanted = std::to_string(port) + '/';
    return port == 0 || service.ports.empty() ||
           std::any_of(service.ports.begin(), service.ports.end(),
                       [&](const std::string& each) { return each.starts_with(wanted); });
}

class Asked {
public:
    explicit Asked(const cluster::Picture& picture) : picture_(picture) {}

    void add(std::size_t from, std::optional<std::size_t> to, bool refused = false) {
        if (!to) return;
        const bool first = known_.insert({from, *to}).second;
        if (first) out_.asks.emplace_back(from, *to);
        if (first && refused) out_.refused.insert({from, *to});
        if (!refused) out_.refused.erase({from, *to});
    }
    // The Services of a pod's workload ask whom the pod calls.
    void calls() {
        if (picture_.services.empty() || picture_.pods.size() > mostPods) return;
        std::set<std::pair<std::string_view, std::string_view>> seen;
        for (const cluster::PodPicture& pod : picture_.pods) {
            if (pod.calls.empty() || !seen.insert({pod.ns, pod.workload}).second) continue;
            for (const std::string_view one : cluster::splitCalls(pod.calls)) {
                const auto to = serviceNamed(picture_, pod.ns, cluster::readCall(one).host);
                for (std::size_t i = 0; i < picture_.services.size(); ++i)
                    if (picture_.services[i].leadsTo(pod.ns, pod.workload)) add(i, to);
            }
        }
    }
    // Calls f(from, to, line) for each line of a router that leads to a Service.
    void forEachLine(const auto& f) const {
        for (std::size_t i = 0; i < picture_.routers.size(); ++i)
            for (const cluster::RouterLine& line : picture_.routers[i].lines)
                if (const auto to = serviceNamed(picture_, line.ns, line.service);
                    to && offersPort(picture_.services[*to], line.port))
                    f(picture_.services.size() + i, *to, line);
    }
    void routers() {
        const std::size_t first = picture_.services.size(), count = picture_.routers.size();
        for (std::size_t i = 0; i < count; ++i)
            for (std::size_t front = 0; front < count; ++front)
                if (picture_.routers[i].standsBehind(picture_.routers[front]))
                    add(first + front, first + i);
        forEachLine([&](std::size_t from, std::size_t to, const auto&) { add(from, to); });
    }
    Asking take() {
        forEachLine([&](std::size_t from, std::size_t to, const cluster::RouterLine& line) {
            if (line.percent) out_.percents.try_emplace({from, to}, *line.percent);
        });
        for (const cluster::VisitorsPicture& visitors : picture_.visitors)
            out_.visitors.push_back(aimedAt(picture_, visitors.to));
        return std::move(out_);
    }

private:
    const cluster::Picture& picture_;
    Asking out_;
    std::set<std::pair<std::size_t, std::size_t>> known_;
};

} // namespace

Asking whoAsks(const cluster::Picture& picture) {
    Asked asked(picture);
    asked.routers();
    asked.calls();
    return asked.take();
}

Asking whoAsks(const cluster::Picture& picture, const application::Graph& graph) {
    using application::EdgeType;
    std::map<application::ObjectId, std::size_t> numbers;
    for (const cluster::ServicePicture& service : picture.services)
        numbers.emplace(application::ObjectId{"Service", service.ns, service.name}, numbers.size());
    for (const cluster::RouterPicture& router : picture.routers)
        numbers.emplace(application::drawnId(router.kind, router.ns, router.name), numbers.size());
    // A router asks through its own sign, and a workload through the first of its Services.
    std::map<application::ObjectId, std::vector<std::size_t>> signsOf;
    for (const auto& [id, number] : numbers) signsOf[id] = {number};
    for (const application::Edge& edge : graph.edges)
        if (edge.type == EdgeType::Selects && numbers.contains(edge.from))
            signsOf[edge.to].push_back(numbers[edge.from]);
    Asked asked(picture);
    for (const application::Edge& edge : graph.edges)
        if ((edge.type == EdgeType::Calls || edge.type == EdgeType::Routes) &&
            numbers.contains(edge.to) && !signsOf[edge.from].empty())
            asked.add(signsOf[edge.from].front(), numbers[edge.to], !edge.refusedBy.empty());
    return asked.take();
}

const cluster::RouterPicture* routerAt(const cluster::Picture& picture, std::size_t sign) {
    const std::size_t services = picture.services.size();
    return sign < services ? nullptr : &picture.routers[sign - services];
}

} // namespace maqueta::diagram
