#include "application/finding/findings.h"

#include <algorithm>

namespace maqueta::application::finding {
namespace {

// A StatefulSet gives each pod these labels, and a Service may select one pod by them.
constexpr std::string_view podNameLabel = "statefulset.kubernetes.io/pod-name";
constexpr std::string_view podIndexLabel = "apps.kubernetes.io/pod-index";

bool selectsPodsOf(const api::LabelSelector& selector, const Entry& workload) {
    api::StringMap labels = workload.pod->meta.labels;
    if (api::info(workload.object->kind).workload.pods == api::Pods::Ordinals) {
        const api::Text* name = selector.matchLabels.find(podNameLabel);
        if (name && name->view().substr(0, name->view().rfind('-')) == workload.node.id.name)
            labels.set(podNameLabel, *name);
        if (const api::Text* index = selector.matchLabels.find(podIndexLabel))
            labels.set(podIndexLabel, *index);
    }
    return selector.matches(labels);
}

} // namespace

Findings::Findings(const Entries& entries) : entries_(entries) {
    for (const auto& [id, entry] : entries) {
        graph_.nodes.push_back(entry.node);
        if (id.kind == "Namespace") namespaces_.insert(id.name);
        if (!id.ns.empty()) namespaces_.insert(id.ns);
        if (!entry.pod) continue;
        workloads_[id.ns].push_back(&entry);
        for (const auto& [key, value] : entry.pod->meta.labels)
            byLabel_[{entry.pod->meta.ns, key, value}].push_back(&entry);
    }
}

const Entry* Findings::find(const ObjectId& id) const {
    const auto found = entries_.find(id);
    return found == entries_.end() ? nullptr : &found->second;
}

api::StringMap Findings::labelsOfNamespace(const std::string& name) const {
    const Entry* space = find({"Namespace", "", name});
    return space ? space->object->meta.labels : api::StringMap{{namespaceNameLabel, name}};
}

const std::vector<const Entry*>& Findings::workloadsIn(const std::string& ns) const {
    static const std::vector<const Entry*> none;
    const auto found = workloads_.find(ns);
    return found == workloads_.end() ? none : found->second;
}

std::vector<const Entry*> Findings::selected(const std::string& ns,
                                             const api::LabelSelector& selector) const {
    const std::vector<const Entry*>* fewest = &workloadsIn(ns);
    for (const auto& [key, value] : selector.matchLabels) {
        if (key == podNameLabel || key == podIndexLabel) continue;
        const auto having = byLabel_.find({api::Text(ns), key, value});
        if (having == byLabel_.end()) return {};
        if (having->second.size() < fewest->size()) fewest = &having->second;
    }
    std::vector<const Entry*> workloads;
    for (const Entry* workload : *fewest)
        if (selectsPodsOf(selector, *workload)) workloads.push_back(workload);
    return workloads;
}

const std::vector<const Entry*>& Findings::selectedBy(const Entry& entry) {
    const auto [known, fresh] = selections_.try_emplace(&entry);
    if (!fresh) return known->second;
    if (const auto selector = api::selectorOf(entry.manifest()))
        known->second = selected(entry.node.id.ns, *selector);
    return known->second;
}

std::vector<std::string> Findings::namesOf(const std::string& kind, const std::string& ns) const {
    std::vector<std::string> names;
    if (advises())
        forEachIn(entries_, kind, ns, [&](const Entry& one) { names.push_back(one.node.id.name); });
    return names;
}

Node& Findings::nodeOf(const Entry& entry) {
    return *std::ranges::lower_bound(graph_.nodes, entry.node.id, {}, &Node::id);
}

void Findings::add(Problem problem, RemedyMaker remedy) {
    if (!advises()) remedy = {};
    if (!problems_
             .emplace(problem.object, problem.target, problem.port, problem.kind,
                      problem.title.text())
             .second)
        return;
    graph_.problems.push_back(std::move(problem));
    remedies_.push_back(std::move(remedy));
}

Graph Findings::finish() {
    graph_.sort();
    for (std::size_t i = 0; i < remedies_.size(); ++i)
        if (remedies_[i]) graph_.problems[i].remedy = remedies_[i](graph_);
    sortProblems(graph_.problems);
    return std::move(graph_);
}

Graph link(const Entries& entries, MentionCache& mentions, const store::Table* cluster) {
    Findings findings(entries);
    for (const auto& [id, entry] : entries) {
        const Node& node = entry.node;
        if (node.as<Service>() || node.as<Budget>() || node.as<Policy>())
            findSelected(findings, entry);

        if (node.as<Autoscaler>()) findScaled(findings, entry);
        findUsed(findings, entry);
    }
    findPolicyWords(findings);
    findVolumes(findings);
    findCalls(findings, mentions);
    findFronts(findings);
    if (cluster) findUnserved(findings, *cluster);
    return findings.finish();
}

void sortProblems(std::vector<Problem>& problems) {
    std::stable_sort(problems.begin(), problems.end(), [](const Problem& a, const Problem& b) {
        return std::tie(a.object, a.target, a.kind, a.port) <
               std::tie(b.object, b.target, b.kind, b.port);
    });
}

} // namespace maqueta::application::finding
