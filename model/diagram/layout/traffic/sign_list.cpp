#include "diagram/layout/traffic/sign_list.h"

#include "application/graph.h"
#include "base/strings.h"
#include "diagram/layout/calls.h"
#include "diagram/layout/traffic/sign_state.h"
#include "picture/indices.h"

#include <algorithm>
#include <set>

namespace maqueta::diagram {
namespace {

using SignOrder = std::vector<std::size_t>; // Indices of Services, then of routers.

Sign signNumbered(const cluster::Picture& picture, std::size_t number) {
    if (const cluster::RouterPicture* router = routerAt(picture, number))
        return {Sign::Kind::Router, router->ns, router->name, number, router->kind};
    const cluster::ServicePicture& service = picture.services[number];
    return {Sign::Kind::Service, service.ns, service.name, number};
}

SignOrder asRequestsCome(const Asking& asking, std::size_t count) {
    std::vector<SignOrder> callees(count);
    std::vector<bool> asked(count), taken(count);
    for (const CallEdge& call : asking.asks) {
        callees[call.from].push_back(call.to);
        asked[call.to] = true;
    }
    SignOrder order;
    const auto follow = [&](std::size_t first) {
        for (SignOrder open{first}; !open.empty();) {
            const std::size_t sign = open.back();
            open.pop_back();
            if (taken[sign]) continue;
            taken[sign] = true;
            order.push_back(sign);
            open.insert(open.end(), callees[sign].rbegin(), callees[sign].rend());
        }
    };
    for (const std::optional<std::size_t>& first : asking.visitors)
        if (first) follow(*first);
    for (std::size_t i = 0; i < count; ++i)
        if (!callees[i].empty() && !asked[i]) follow(i);
    for (std::size_t i = 0; i < count; ++i) follow(i);
    return order;
}

// Rates the arrows of one row: a crossing is worst, then an arrow that runs back, then a long one.
int tangleOf(const SignOrder& order, const Asking& asking) {
    std::vector<int> place(order.size());
    for (std::size_t i = 0; i < order.size(); ++i) place[order[i]] = static_cast<int>(i);
    std::vector<std::pair<int, int>> spans;
    int tangle = 0;
    const auto add = [&](int from, int to) {
        tangle += to < from ? 10 : to > from + 1 ? 3 : 0;
        spans.emplace_back(std::min(from, to), std::max(from, to));
    };
    for (const std::optional<std::size_t>& first : asking.visitors)
        if (first) add(-1, place[*first]);
    for (const CallEdge& call : asking.asks) add(place[call.from], place[call.to]);
    for (const auto& [a, b] : spans)
        for (const auto& [c, d] : spans)
            if (a < c && c < b && b < d) tangle += 100;
    return tangle;
}

// Moves one sign at a time to where it helps most, until no move helps.
void untangle(SignOrder& order, const Asking& asking) {
    for (int least = tangleOf(order, asking); least > 0;) {
        SignOrder best = order;
        for (auto from = order.begin(); from != order.end(); ++from)
            for (std::ptrdiff_t to = 0; to < std::ssize(order); ++to) {
                SignOrder tried = order;
                tried.erase(tried.begin() + (from - order.begin()));
                tried.insert(tried.begin() + to, *from);
                if (const int tangle = tangleOf(tried, asking); tangle < least) {
                    least = tangle;
                    best = std::move(tried);
                }
            }
        if (best == order) return;
        order = std::move(best);
    }
}

int urgencyOf(const cluster::Picture& picture, const Sign& sign) {
    const auto follows = [&](const cluster::RequestLeg& leg) {
        return leg.serviceNs == sign.ns && leg.service == sign.name;
    };
    if (sign.kind == Sign::Kind::Service && std::ranges::any_of(picture.request, follows)) return 3;
    return !sign.trouble.empty() ? 2 : sign.kind == Sign::Kind::Router ? 1 : 0;
}

base::Sentence guardsWhom(const std::vector<application::ObjectId>& workloads) {
    constexpr std::size_t mostNames = 2;
    if (workloads.empty()) return {MAQUETA_TEXT("Application", "protects no pod")};
    std::string names =
        base::joined(std::span(workloads).first(std::min(workloads.size(), mostNames)), ", ",
                     &application::ObjectId::name);
    if (workloads.size() > mostNames) names += " +" + std::to_string(workloads.size() - mostNames);
    return {MAQUETA_TEXT("Application", "protects {names}"), {{"names", names}}};
}

void addPolicies(const application::Graph& graph, Asking& asking, SignList& list) {
    using application::ObjectId;
    std::map<ObjectId, std::vector<ObjectId>> guarded;
    for (const application::Edge& edge : graph.edges)
        if (edge.type == application::EdgeType::Protects) guarded[edge.from].push_back(edge.to);
    for (const application::Node& node : graph.nodes) {
        const auto* facts = node.as<application::Policy>();
        if (!facts) continue;
        PolicySign policy{node.id.ns, node.id.name, node.id.name, {"{whom} · {rule}"}};
        policy.says.parts = {{"whom", guardsWhom(guarded[node.id])}, {"rule", facts->says}};
        for (const ObjectId& workload : guarded[node.id])
            for (const std::size_t sign : asking.signsOf[workload]) policy.guarded.push_back(sign);
        list.policies.push_back(std::move(policy));
    }
}

void addCallEdges(const Asking& asking, SignList& list) {
    SignOrder place(list.signs.size() - list.pills);
    for (std::size_t i = list.pills; i < list.signs.size(); ++i) place[list.signs[i].number] = i;
    for (std::size_t i = 0; i < asking.visitors.size(); ++i)
        if (asking.visitors[i]) list.calls.push_back({i, place[*asking.visitors[i]]});
    for (const CallEdge& call : asking.asks)
        if (call.from != call.to)
            list.calls.push_back({place[call.from], place[call.to], call.refused, call.percent});
}

// Returns these signs of the list, and the calls between them.
SignList keeping(const SignList& list, const SignOrder& kept) {
    SignList out;
    std::vector<std::optional<std::size_t>> place(list.signs.size());
    for (const std::size_t i : kept) {
        place[i] = out.signs.size();
        out.signs.push_back(list.signs[i]);
        out.urgency.push_back(list.urgency[i]);
    }
    for (const CallEdge& call : list.calls)
        if (place[call.from] && place[call.to])
            out.calls.push_back({*place[call.from], *place[call.to], call.refused, call.percent});
    return out;
}

} // namespace

SignList SignList::behindGateways() const {
    std::set<std::size_t> kept;
    for (std::size_t i = pills; i < signs.size(); ++i)
        if (signs[i].routerKind == "Gateway" || signs[i].routerKind == "HTTPRoute") kept.insert(i);
    for (const CallEdge& call : calls)
        if (signs[call.from].routerKind == "HTTPRoute") kept.insert(call.to);
    SignList out = keeping(*this, {kept.begin(), kept.end()});
    std::set<std::string_view> spaces;
    for (const Sign& sign : out.signs) spaces.insert(sign.ns);
    out.namespaces = spaces.size();
    return out;
}

SignList SignList::withWayIn(const cluster::Picture& picture) const {
    if (pills > 0) return *this;
    SignList out = *this;
    out.signs.insert(out.signs.begin(), {Sign::Kind::Visitors, {}, {}});
    out.urgency.insert(out.urgency.begin(), 0);
    out.pills = 1;
    for (CallEdge& call : out.calls) ++call.from, ++call.to;
    for (std::size_t i = 1; i < out.signs.size(); ++i)
        if (isEntry(picture, out.signs[i].number)) out.calls.push_back({0, i});
    return out.calls.size() > calls.size() ? out : *this;
}

SignList SignList::only(std::size_t mostPills, std::size_t mostSigns,
                        std::size_t mostPolicies) const {
    SignOrder kept = cluster::allIndices(signs.size());
    const auto others = kept.begin() + static_cast<std::ptrdiff_t>(pills);
    std::stable_sort(others, kept.end(), [&](auto a, auto b) { return urgency[a] > urgency[b]; });
    kept.resize(std::min(kept.size() - pills, mostSigns) + pills);
    std::erase_if(kept, [&](std::size_t i) { return i >= mostPills && i < pills; });
    std::sort(kept.begin(), kept.end());

    SignList out = keeping(*this, kept);
    out.pills = std::min(pills, mostPills);
    out.namespaces = namespaces;
    for (std::size_t i = 0; i < std::min(policies.size(), mostPolicies); ++i)
        out.policies.push_back(policies[i]);
    out.leftOut = leftOut + signs.size() - kept.size() + policies.size() - out.policies.size();
    return out;
}

SignList signListOf(const cluster::Picture& picture, const application::Graph& graph) {
    Asking asking = whoAsks(picture, graph);
    SignOrder order = asRequestsCome(asking, picture.services.size() + picture.routers.size());
    if (order.size() <= mostSignsInRow) untangle(order, asking);

    SignList list;
    for (const cluster::VisitorsPicture& visitors : picture.visitors)
        list.signs.push_back({Sign::Kind::Visitors, {}, visitors.name});
    // A followed request from outside needs somewhere to come from.
    if (list.signs.empty() && !picture.request.empty() && picture.request.front().pod.empty())
        list.signs.push_back({Sign::Kind::Visitors, {}, {}});
    list.pills = list.signs.size();
    std::map<std::string, std::size_t> spaces; // Namespaces, numbered by first appearance.
    for (const std::size_t number : order)
        spaces.try_emplace(list.signs.emplace_back(signNumbered(picture, number)).ns,
                           spaces.size());
    std::stable_sort(list.signs.begin() + static_cast<std::ptrdiff_t>(list.pills), list.signs.end(),
                     [&](const Sign& a, const Sign& b) { return spaces[a.ns] < spaces[b.ns]; });
    addCallEdges(asking, list);

    addPolicies(graph, asking, list);
    addSignStates(picture, graph, list.signs);
    for (const Sign& sign : list.signs) list.urgency.push_back(urgencyOf(picture, sign));
    list.namespaces = spaces.size();
    for (const PolicySign& policy : list.policies) spaces.try_emplace(policy.ns);
    if (spaces.size() > 1)
        for (PolicySign& policy : list.policies) policy.title = policy.ns + '/' + policy.name;
    return list;
}

} // namespace maqueta::diagram
