#include "diagram/application/survey.h"

#include "application/figure/side_file.h"
#include "base/strings.h"
#include "diagram/layout/calls.h"
#include "diagram/text/picture_names.h"
#include "picture/words/workload_trouble.h"

#include <set>

namespace maqueta::diagram {

using application::EdgeType;
using application::ObjectId;

namespace {

// Whether a problem is a unit of its own. A missing Service or port stands where the Service would.
// A problem that comes and goes while the cluster runs must not change the size of a unit.
bool standsApart(const application::Graph& graph, const application::Problem& problem) {
    using Kind = application::Problem::Kind;
    switch (problem.kind) {
    case Kind::Service:
    case Kind::Quota: return true;
    case Kind::Port: return problem.object.kind != "Service";
    case Kind::Claim:
        return problem.object.kind == "PersistentVolumeClaim" || graph.find(problem.target);
    default: return false;
    }
}

template <class T>
std::optional<T> lookUp(const std::map<ObjectId, T>& map, const ObjectId& id) {
    const auto found = map.find(id);
    return found == map.end() ? std::nullopt : std::optional(found->second);
}

} // namespace

// In the window each holder has its own fix. A page shows a missing name once.
std::string Survey::unitKeyOf(const application::Problem& problem) const {
    using Kind = application::Problem::Kind;
    if (onPaper() && !problem.target.empty() && problem.kind != Kind::Quota)
        return "Problem/" + problem.target.text() + (problem.certain ? '!' : '?') +
               (problem.kind == Kind::Service ? "" : problem.title.text());
    return "Problem/" + problem.object.text() + '/' + problem.target.text() + ':' +
           std::to_string(problem.port);
}

Survey::Survey(const application::Graph& graph, const cluster::Picture* picture,
               const LayoutOptions& options)
    : graph_(graph)
    , picture_(graph.running || options.pageWidth == 0 ? picture : nullptr)
    , options_(options) {
    for (std::size_t i = 0; i < graph.edges.size(); ++i) {
        from_[graph.edges[i].from].push_back(i);
        to_[graph.edges[i].to].push_back(i);
    }
    if (picture_) readPicture();

    std::vector<std::string> workloads;
    for (const application::Node& node : graph.nodes)
        if (node.as<application::Workload>()) workloads.push_back(node.id.name);
    if (!onPaper()) namePrefix_ = namePrefixOf(workloads);

    planObjects();
    planGroups();
    planProblems();
    if (!onPaper()) return;
    planTiers();
    planHubs();
}

std::string Survey::shownName(const std::string& name) const {
    return withoutPrefix(name, namePrefix_);
}

std::string Survey::count(std::size_t n, const char* one, const char* several) const {
    return say({n == 1 ? one : several, {{"n", std::to_string(n)}}});
}

std::vector<std::size_t> Survey::ofType(const EdgeIndex& index, const ObjectId& id,
                                        EdgeType type) const {
    std::vector<std::size_t> edges;
    if (const auto found = index.find(id); found != index.end())
        for (const std::size_t edge : found->second)
            if (graph_.edges[edge].type == type) edges.push_back(edge);
    return edges;
}

std::vector<std::size_t> Survey::from(const ObjectId& id, EdgeType type) const {
    return ofType(from_, id, type);
}

std::vector<std::size_t> Survey::to(const ObjectId& id, EdgeType type) const {
    return ofType(to_, id, type);
}

const application::Node* Survey::volumeOf(const ObjectId& claim) const {
    const application::Node* node = graph_.find(claim);
    const auto* facts = node ? node->as<application::Claim>() : nullptr;
    const application::Node* volume = facts ? graph_.find(facts->volume) : nullptr;
    return volume && volume->as<application::Volume>() ? volume : nullptr;
}

std::span<const std::uint32_t> Survey::podsOf(const ObjectId& workload) const {
    const auto found = pods_.find({workload.kind, workload.ns, workload.name});
    return found == pods_.end() ? std::span<const std::uint32_t>() : found->second;
}

std::optional<Tally> Survey::tallyOf(const ObjectId& workload) const {
    return lookUp(tallies_, workload);
}

const cluster::Trouble* Survey::troubleOf(const ObjectId& workload) const {
    const auto found = troubles_.find(workload);
    return found == troubles_.end() ? nullptr : &found->second;
}

void Survey::readPicture() {
    const cluster::Picture& now = *picture_;
    pods_ = cluster::podsByWorkload(now);
    const auto table = cluster::podTableOf(now);
    constexpr std::size_t mostInRow = 200; // A unit only counts more pods than these.
    // The pods of a StatefulSet keep the order of their names.
    for (auto& [workload, pods] : pods_)
        if (!cluster::hasOrdinals(workload[0]) && pods.size() <= mostInRow)
            std::ranges::stable_sort(pods, {},
                                     [&](std::uint32_t pod) { return table->rows()[pod].created; });
    readStates();
    if (onPaper()) return;
    for (const cluster::VisitorsPicture& visitors : now.visitors) {
        const auto sign = aimedAt(now, visitors.to);
        aims_.push_back(sign ? idOfSign(now, *sign) : ObjectId());
    }
}

void Survey::readStates() {
    const cluster::Picture& now = *picture_;
    const auto keep = [&](const ObjectId& id, cluster::Trouble trouble) {
        if (!trouble.empty() && options_.troubles) troubles_[id] = std::move(trouble);
    };
    for (const cluster::WorkloadPicture& w : now.workloads) {
        const ObjectId id{w.kindName(), w.ns, w.name};
        keep(id, cluster::troubleOfWorkload(now, w, podsOf(id)));
        if (!cluster::runsOnSchedule(w.kind)) tallies_[id] = {w.achieved(), w.wanted};
    }
    for (const auto& [workload, pods] : pods_) {
        const cluster::PodPicture& pod = now.pods[pods.back()];
        if (pod.workloadKind != "Pod") continue;
        const ObjectId id{"Pod", pod.ns, pod.workload};
        keep(id, cluster::troubleAmong(now, pods, true));
        tallies_[id] = {pod.isFine(), 1};
    }
}

// Returns what the card of a ServiceAccount lists: its bindings and their roles.
std::vector<const application::Node*> Survey::bindingsAndRolesOf(const ObjectId& id) const {
    std::vector<ObjectId> bindings{id};
    for (const std::size_t edge : to(id, EdgeType::Binds))
        bindings.push_back(graph_.edges[edge].from);

    std::vector<const application::Node*> listed;
    for (const ObjectId& binding : bindings) {
        if (binding != id) listed.push_back(graph_.find(binding));
        for (const std::size_t edge : from(binding, EdgeType::Binds))
            if (graph_.edges[edge].to.kind != "ServiceAccount")
                listed.push_back(graph_.find(graph_.edges[edge].to));
    }
    return listed;
}

void Survey::planUnitOf(const application::Node& node) {
    Plan plan{.key = node.id.text(), .main = &node, .listed = bindingsAndRolesOf(node.id)};
    const auto addToUnit = [&](const ObjectId& id) {
        homes_.emplace(id, plans_.size());
        if (const application::Node* volume = volumeOf(id))
            homes_.emplace(volume->id, plans_.size());
    };

    addToUnit(node.id);
    for (const application::Node* each : plan.listed) addToUnit(each->id);
    for (const std::size_t edge : from(node.id, EdgeType::Uses)) addToUnit(graph_.edges[edge].to);
    for (const EdgeType type : {EdgeType::Scales, EdgeType::Protects})
        for (const std::size_t edge : to(node.id, type)) addToUnit(graph_.edges[edge].from);
    if (const auto* workload = node.as<application::Workload>())
        for (const ObjectId& claim : workload->madeClaims) addToUnit(claim);

    for (const std::size_t edge : to(node.id, EdgeType::Selects)) {
        const ObjectId& service = graph_.edges[edge].from;
        const bool onlyHere =
            std::ranges::all_of(from(service, EdgeType::Selects), [&](std::size_t other) {
                return graph_.edges[other].to == node.id;
            });
        const application::Node* sign = graph_.find(service);
        if (!onlyHere || homes_.contains(service) || !sign || !sign->as<application::Service>())
            continue;
        addToUnit(service);
        plan.signs.push_back(sign);
    }

    // The Service of the workload's own name stands next to the card. On a page those that are
    // asked stand at the top, because their caller may stand right above them.
    std::ranges::stable_sort(plan.signs, {}, [&](const auto* sign) {
        const bool asked = onPaper() && to_.contains(sign->id);
        const bool open = onPaper() && application::tierOf(*sign) == application::Tier::Entry;
        return std::tuple(!open, !asked, sign->id.name == node.id.name);
    });
    plans_.push_back(std::move(plan));
}

// Many objects of one kind that are joined to nothing share a card.
void Survey::planLists() {
    constexpr std::size_t leastListed = 3, mostOnCard = 8;
    std::map<std::pair<std::string, std::string>, std::vector<const application::Node*>> loose;
    for (const application::Node& node : graph_.nodes)
        if (!homes_.contains(node.id) && !to_.contains(node.id) && node.manifest &&
            (node.as<application::Other>() || (onPaper() && node.as<application::Data>())))
            loose[{node.id.kind, node.id.ns}].push_back(&node);
    for (const auto& [key, nodes] : loose)
        for (std::size_t i = 0; i < nodes.size() && nodes.size() >= leastListed; ++i) {
            if (i % mostOnCard == 0)
                plans_.push_back({.key = nodes[i]->id.text(), .main = nodes[i]});
            plans_.back().listed.push_back(nodes[i]);
            homes_.emplace(nodes[i]->id, plans_.size() - 1);
        }
}

void Survey::planTiers() {
    using application::Tier;
    for (Plan& plan : plans_) {
        plan.tier = plan.main ? application::tierOf(*plan.main) : Tier::Storage;
        std::vector<const application::Node*> doors = plan.signs;
        if (plan.main) doors.push_back(plan.main);
        bool routed = false;
        for (const application::Node* door : doors) {
            // A node port of a database is for its administrators.
            if (application::tierOf(*door) == Tier::Entry && plan.tier != Tier::Storage)
                plan.tier = Tier::Entry;
            for (const std::size_t edge : to(door->id, EdgeType::Routes))
                routed = routed ||
                         application::tierOf(*graph_.find(graph_.edges[edge].from)) == Tier::Entry;
        }
        if (routed) plan.tier = Tier::FrontEnd;
    }
}

void Survey::planHubs() {
    constexpr std::size_t leastCallers = 6, manyCallers = 10;
    const bool isOfFigure =
        options().pageWidth > 0 && options().detail != application::Detail::Full;
    std::map<std::string, std::set<std::size_t>> callers; // Plans, by the key of the called one.
    for (const application::Edge& edge : graph_.edges)
        if (edge.type == EdgeType::Calls && edge.refusedBy.empty() && edge.label.empty() &&
            (!edge.guessed || isOfFigure))
            callers[plans_[homes_.at(edge.to)].key].insert(homes_.at(edge.from));
    for (std::size_t i = 0; i < plans_.size(); ++i)
        for (const std::size_t problem : plans_[i].apart)
            if (graph_.problems[problem].kind == application::Problem::Kind::Service &&
                plans_[i].main->podLabels())
                callers[unitKeyOf(graph_.problems[problem])].insert(i);
    std::set<std::size_t> calling;
    for (const auto& [called, its] : callers) calling.insert(its.begin(), its.end());
    std::string letter = "A";
    for (Plan& hub : plans_) {
        const std::set<std::size_t>& its = callers[hub.key];
        if (its.size() < std::clamp(calling.size() * 3 / 5, leastCallers, manyCallers) ||
            letter > "D")
            continue;
        hub.hubCallers = its.size();
        if (hub.tier != application::Tier::Entry) hub.tier = application::Tier::Rest;
        badges_[hub.key] = letter;
        for (const application::Node* sign : hub.signs) badges_[sign->id.text()] = letter;
        for (const std::size_t caller : its) plans_[caller].badges.insert(letter);
        ++letter[0];
    }
}

void Survey::planObjects() {
    for (const application::Node& node : graph_.nodes)
        if (node.podLabels() || node.as<application::Router>() ||
            (node.id.kind == "ServiceAccount" && !to(node.id, EdgeType::Binds).empty()))
            planUnitOf(node);
    for (const application::Node& node : graph_.nodes)
        if (node.as<application::Other>() && !homes_.contains(node.id) && from_.contains(node.id))
            planUnitOf(node);
    planLists();
    // What is left stands alone. Claims come before volumes, because they take theirs along.
    for (const bool volumes : {false, true})
        for (const application::Node& node : graph_.nodes)
            if (!homes_.contains(node.id) &&
                volumes == (node.as<application::Volume>() != nullptr) &&
                !node.as<application::Namespace>() && !node.as<application::Quota>())
                planUnitOf(node);
    for (std::size_t i = 0; i < aims_.size(); ++i)
        plans_.push_back({.key = "Visitors/" + picture_->visitors[i].name, .visitors = i});
}

std::string Survey::groupOf(const Plan& plan) {
    if (!plan.main) return {};
    if (options_.groupBy.empty()) {
        if (plan.main->id.ns.empty()) return {};
        const ObjectId id{"Namespace", "", plan.main->id.ns};
        return groups_.try_emplace(id.text(), GroupPlan{id, id.name}).first->first;
    }
    std::vector<const application::Labels*> sources{&plan.main->labels};
    if (const auto* workload = plan.main->as<application::Workload>())
        sources.push_back(&workload->podLabels);
    for (const application::Node* sign : plan.signs) sources.push_back(&sign->labels);
    for (const application::Labels* labels : sources)
        if (const auto found = labels->find(options_.groupBy); found != labels->end())
            return groups_.try_emplace("Group/" + found->second, GroupPlan{{}, found->second})
                .first->first;
    return {};
}

void Survey::planGroups() {
    std::map<std::string, std::size_t> sizes;
    for (Plan& plan : plans_) ++sizes[plan.group = groupOf(plan)];
    if (!options_.groupBy.empty()) {
        std::erase_if(groups_, [&](const auto& group) {
            return sizes[group.first] < 2 && options_.groupBy != application::sideGroupLabel;
        });
    } else {
        for (const application::Node& node : graph_.nodes) {
            if (node.as<application::Namespace>() && !node.generated && node.id.name != "default")
                groups_.try_emplace(node.id.text(), GroupPlan{node.id, node.id.name});
            if (node.as<application::Quota>())
                groups_[groupOf({.key = {}, .main = &node})].quotas.push_back(&node);
        }
        // The head of a page names its only namespace.
        if (onPaper() && groups_.size() == 1 && !plans_.empty()) groups_.clear();
    }
    for (Plan& plan : plans_) {
        const auto group = groups_.find(plan.group);
        if (group == groups_.end())
            plan.group.clear();
        else if (plan.main->as<application::Workload>())
            ++group->second.workloads;
    }
    if (options_.groupBy.empty() && !groups_.empty()) return;
    for (const application::Node& node : graph_.nodes)
        if (node.as<application::Quota>()) planUnitOf(node);
}

void Survey::planProblems() {
    std::set<std::string> keys;
    std::map<std::string, int> holders;
    for (const application::Problem& problem : graph_.problems) ++holders[unitKeyOf(problem)];
    for (std::size_t i = 0; i < graph_.problems.size(); ++i) {
        const application::Problem& problem = graph_.problems[i];
        // A refusal is told at the fence where the call ends.
        const bool refusal =
            problem.kind == application::Problem::Kind::Policy && problem.target.kind == "Service";
        const auto home = lookUp(homes_, refusal ? problem.target : problem.object);
        const std::string key = unitKeyOf(problem);
        const bool shared = onPaper() && problem.certain && holders[key] > 1 && !refusal && home &&
                            plans_[*home].main->id == problem.object && !problem.target.empty();
        if (home && !standsApart(graph_, problem) && !shared) {
            Plan& plan = plans_[*home];
            (isHint(i) && plan.main->as<application::Workload>() ? plan.hints : plan.problems)
                .push_back(i);
            continue;
        }
        if (home && (onPaper() || !keys.contains(key))) plans_[*home].apart.push_back(i);
        if (keys.insert(key).second) {
            plans_.push_back(
                {.key = key, .group = home ? plans_[*home].group : "", .problems = {i}});
        }
    }
}

} // namespace maqueta::diagram
