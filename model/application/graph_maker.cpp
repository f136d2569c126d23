#include "application/graph_maker.h"

#include "api/kinds/event.h"
#include "api/kinds/resource_quota.h"
#include "api/patching/patch.h"
#include "api/system_objects.h"
#include "api/view/cluster_view.h"
#include "api/view/manifests.h"
#include "api/walk.h"
#include "application/figure/other_kinds.h"
#include "application/finding/findings.h"
#include "application/finding/quota_refusal.h"
#include "base/strings.h"
#include "manifest/as_manifest.h"
#include "manifest/cluster_objects.h"
#include "picture/picture.h"
#include "traffic/rules.h"

#include <algorithm>

namespace maqueta::application {

struct GraphObjects {
    finding::Entries entries;
    std::map<ObjectId, Node> leftOut;
};

namespace {

using finding::Entry;

// A definition's schema may have megabytes, and refers to nothing.
Node otherNodeOf(const api::Object& object) {
    const ObjectId id = api::idOf(object);
    return {id, std::make_shared<const base::Json>(id.kind == "CustomResourceDefinition"
                                                       ? base::Json::object()
                                                       : manifest::asManifest(object))};
}

GraphObjects graphObjectsOf(const std::vector<base::Json>& manifests) {
    GraphObjects objects;
    std::set<ObjectId> unread;
    const api::ClusterView view(manifests, unread);
    for (const ObjectId& id : unread)
        objects.leftOut[id] = {id, std::make_shared<const base::Json>()};
    for (const base::Json& manifest : manifests)
        if (const ObjectId id = api::idOf(manifest); unread.contains(id))
            objects.leftOut[id] = {id, std::make_shared<const base::Json>(manifest)};
    for (const api::Object* object : view.everything())
        if (const ObjectId id = api::idOf(*object); finding::isDrawnAsNode(*object)) {
            objects.entries.emplace(id, finding::readEntry(api::ObjectRef(object)));
            objects.leftOut.erase(id);
        } else {
            objects.leftOut[id] = otherNodeOf(*object);
        }
    return objects;
}

// Keeps the nodes that are shown, and the volumes of their claims.
template <class Shows>
void keepShown(Graph& graph, const Shows& shows) {
    std::set<ObjectId> volumes;
    for (const Node& node : graph.nodes)
        if (node.as<Claim>() && shows(node.id)) volumes.insert(node.as<Claim>()->volume);
    graph.remove([&](const Node& node) { return !shows(node.id) && !volumes.contains(node.id); });
}

const std::string& namespaceOfId(const ObjectId& id) {
    return id.kind == "Namespace" ? id.name : id.ns;
}

// A person may also apply an object of a kind that the cluster usually makes, such as Endpoints.
bool isWrittenByPerson(const api::Object& object) {
    return !object.meta.controller() &&
           (object.meta.annotations.contains(api::lastAppliedAnnotation) ||
            manifest::isAskedFor(object));
}

} // namespace

std::shared_ptr<const Graph> graphOf(const std::vector<base::Json>& manifests) {
    const GraphObjects objects = graphObjectsOf(manifests);
    finding::MentionCache mentions;
    Graph graph = finding::link(objects.entries, mentions);
    for (const auto& [id, node] : objects.leftOut) {
        graph.leftOut.push_back(id);
        graph.others.push_back(node);
    }
    return std::make_shared<const Graph>(std::move(graph));
}

Graph restricted(const Graph& graph, const std::vector<std::string>& namespaces) {
    Graph part = graph;
    // What lies in no namespace stays while it is joined to what stays: a binding, and then its
    // role.
    std::set<ObjectId> joined;
    const auto shows = [&](const ObjectId& id) {
        return base::isAmong(namespaceOfId(id), namespaces) || joined.contains(id);
    };
    for (const Edge& edge : graph.edges)
        if (edge.from.ns.empty() && shows(edge.to)) joined.insert(edge.from);
    for (const Edge& edge : graph.edges)
        if (edge.to.ns.empty() && shows(edge.from)) joined.insert(edge.to);
    keepShown(part, shows);
    return part;
}

// The graph is made in two steps. Edges and problems follow from the manifests alone, so they are
// found again only when one has changed. The state is then written into a copy.
struct GraphMaker::Memory {
    GraphObjects further;
    GraphObjects objects;
    finding::MentionCache mentions;
    store::Table table;
    cluster::PictureScope scope;
    traffic::Rules rules;
    std::set<std::string> withQuota; // Namespace names.
    std::vector<Problem> refusals;
    Graph linked;
    std::shared_ptr<const Graph> graph;
    bool manifestsChanged = true;
    bool quotasConcerned = true;

    // Events and leases are many and change all the time, so the walk goes around them.
    void follow(const store::Table& now) {
        const auto changed = [&](const store::Value* was, const store::Value* is) {
            take(static_cast<const api::Object*>(was), static_cast<const api::Object*>(is));
        };
        api::Text from = api::registryPrefix;
        for (const api::Kind passed : {api::Kind::Event, api::Kind::Lease}) {
            const api::Text prefix = api::prefixOf(passed);
            store::forEachDifference(table, now, from, prefix, changed);
            from = api::prefixEnd(prefix);
        }
        store::forEachDifference(table, now, from, api::prefixEnd(api::registryPrefix), changed);
        for (const std::string& ns : withQuota) {
            const api::Text prefix = api::prefixOf(api::Kind::Event, ns);
            store::forEachDifference(table, now, prefix, api::prefixEnd(prefix),
                                     [&](const store::Value*, const store::Value* is) {
                                         if (api::objectAs<api::Event>(is).reason == "FailedCreate")
                                             quotasConcerned = true;
                                     });
        }
    }

    static bool counts(const api::Object* object) {
        return object && (finding::isDrawnAsNode(*object) || isWrittenByPerson(*object));
    }

    void take(const api::Object* was, const api::Object* is) {
        if (!counts(was) && !counts(is)) return;
        const ObjectId id = api::idOf(is ? *is : *was);

        if (withQuota.contains(id.ns)) quotasConcerned = true;
        const bool drawn = is && finding::isDrawnAsNode(*is);
        const bool left = !drawn && (counts(is) || further.leftOut.contains(id));
        if (left)
            leaveOut(counts(is) ? otherNodeOf(*is) : further.leftOut.at(id));
        else if (objects.leftOut.erase(id) > 0)
            manifestsChanged = true;
        if (drawn) return put(finding::readEntry(api::ObjectRef(is)));
        if (const auto given = further.entries.find(id); given != further.entries.end())
            return put(given->second);
        if (objects.entries.erase(id) > 0) manifestsChanged = true;
        mentions.forget(id);
    }

    void leaveOut(Node fresh) {
        Node& known = objects.leftOut[fresh.id];
        if (known.manifest && *known.manifest == *fresh.manifest) return;
        known = std::move(fresh);
        manifestsChanged = true;
    }

    void put(Entry fresh) {
        const auto [at, isNew] = objects.entries.try_emplace(fresh.node.id, fresh);
        Entry& known = at->second;
        if (!isNew && *known.node.manifest == *fresh.node.manifest &&
            known.node.generated == fresh.node.generated &&
            isWrittenByPerson(*known.object) == isWrittenByPerson(*fresh.object)) {
            known.object = fresh.object;
            return;
        }
        known = std::move(fresh);
        manifestsChanged = true;
    }

    bool shows(const ObjectId& id) const {
        if (!scope.ns.empty() && namespaceOfId(id) != scope.ns) return false;
        const auto entry = objects.entries.find(id);
        if (entry == objects.entries.end() || further.entries.contains(id) ||
            isWrittenByPerson(*entry->second.object))
            return true;
        return id.kind != "Namespace" &&
               scope.shows(id.ns, api::isSystemObject(*entry->second.object));
    }

    // Returns whether the graph has changed.
    bool link() {
        Graph fresh = finding::link(objects.entries, mentions, &table);
        keepShown(fresh, [&](const ObjectId& id) { return shows(id); });
        fresh.leftOut.clear();
        for (const auto& [id, node] : objects.leftOut) {
            if (!shows(id)) continue;
            fresh.leftOut.push_back(id);
            fresh.others.push_back(node);
        }
        if (scope.allKinds) addOtherKinds(fresh, true);
        fresh.running = true;
        withQuota.clear();
        for (const Node& node : fresh.nodes)
            if (node.as<Quota>()) withQuota.insert(node.id.ns);
        const bool same =
            graph &&
            std::ranges::equal(fresh.others, linked.others, {}, &Node::manifest, &Node::manifest) &&
            std::ranges::equal(fresh.nodes, linked.nodes, {}, &Node::manifest, &Node::manifest) &&
            std::ranges::equal(fresh.edges, linked.edges, {}, &Edge::refusedBy, &Edge::refusedBy) &&
            areSame(fresh.problems, linked.problems);
        linked = std::move(fresh);
        return !same;
    }

    static bool areSame(const std::vector<Problem>& some, const std::vector<Problem>& others) {
        return std::ranges::equal(some, others, [](const Problem& a, const Problem& b) {
            return a.object == b.object && a.message.fields == b.message.fields &&
                   a.remedy.has_value() == b.remedy.has_value() &&
                   (!a.remedy || a.remedy->act == b.remedy->act);
        });
    }

    // Returns whether they have changed.
    bool findRefusals() {
        std::vector<Problem> found;
        if (!withQuota.empty())
            for (const auto& [id, entry] : objects.entries)
                if (entry.pod && withQuota.contains(id.ns) && linked.find(id))
                    if (auto refusal = finding::quotaRefusalOf(entry, objects.entries, table))
                        found.push_back(std::move(*refusal));
        const bool same = areSame(found, refusals);
        refusals = std::move(found);
        return !same;
    }

    std::int32_t endpointsOf(const ObjectId& id) const {
        const traffic::Service* service = rules.find(id.ns, id.name);
        if (!service) return 0;
        return static_cast<std::int32_t>(
            std::ranges::count(service->endpoints, true, &traffic::Endpoint::ready));
    }

    std::vector<QuotaLimit> limitsOf(const ObjectId& id) const {
        const api::ResourceQuota quota = api::readResourceQuota(*objects.entries.at(id).object);
        std::vector<QuotaLimit> limits;
        for (const auto& [resource, hard] : quota.hard) {
            QuotaLimit& limit = limits.emplace_back(QuotaLimit{resource.str(), hard.text()});
            const base::Quantity* used = quota.used.find(resource);
            if (!used) continue;
            limit.used = used->text();
            limit.share = hard.isZero() ? 1
                                        : static_cast<double>(used->milliValue()) /
                                              static_cast<double>(hard.milliValue());
        }
        return limits;
    }

    bool stateHasChanged() const {
        return std::ranges::any_of(graph->nodes, [&](const Node& node) {
            if (const auto* service = node.as<Service>())
                return service->endpoints != endpointsOf(node.id);
            const auto* quota = node.as<Quota>();
            return quota && !std::ranges::equal(quota->limits, limitsOf(node.id), {},
                                                &QuotaLimit::used, &QuotaLimit::used);
        });
    }

    Graph withState() const {
        Graph now = linked;
        for (Node& node : now.nodes) {
            if (auto* service = std::get_if<Service>(&node.facts))
                service->endpoints = endpointsOf(node.id);
            if (auto* quota = std::get_if<Quota>(&node.facts)) quota->limits = limitsOf(node.id);
        }
        // A pod may have labels that no template has: an old one, or one that somebody labelled.
        std::erase_if(now.problems, [&](const Problem& problem) {
            return problem.kind == Problem::Kind::Selector && problem.object.kind == "Service" &&
                   endpointsOf(problem.object) > 0;
        });
        now.problems.insert(now.problems.end(), refusals.begin(), refusals.end());
        finding::sortProblems(now.problems);
        return now;
    }
};

GraphMaker::GraphMaker(const std::vector<base::Json>& further)
    : memory_(std::make_unique<Memory>()) {
    memory_->further = graphObjectsOf(further);
    // libc++ assigns the values of a map, and these cannot be assigned.
    memory_->objects = GraphObjects(memory_->further);
}
GraphMaker::GraphMaker(GraphMaker&&) noexcept = default;
GraphMaker& GraphMaker::operator=(GraphMaker&&) noexcept = default;
GraphMaker::~GraphMaker() = default;

std::shared_ptr<const Graph> GraphMaker::make(const store::Root& root,
                                              const cluster::PictureScope& scope) {
    Memory& memory = *memory_;
    if (memory.graph && memory.table.shares(root.table) && memory.scope == scope)
        return memory.graph;
    memory.follow(root.table);
    const bool endpoints = memory.rules.follow(memory.table, root.table);
    memory.table = root.table;
    const bool manifests = std::exchange(memory.manifestsChanged, false) || memory.scope != scope;
    const bool quotas = std::exchange(memory.quotasConcerned, false) || manifests;
    memory.scope = scope;

    bool changed = manifests && memory.link();
    if (quotas && memory.findRefusals()) changed = true;
    if (changed || ((endpoints || quotas) && memory.stateHasChanged()))
        memory.graph = std::make_shared<const Graph>(memory.withState());
    return memory.graph;
}

std::shared_ptr<const Graph> asWritten(const Graph& running) {
    std::vector<base::Json> manifests;
    for (const Node& node : running.nodes)
        if (!node.generated && node.manifest && !node.as<Other>())
            manifests.push_back(*node.manifest);

    const auto written = std::make_shared<Graph>(*graphOf(manifests));
    written->leftOut = running.leftOut;
    written->others = running.others;
    written->foundCalls = running.foundCalls;
    return written;
}

} // namespace maqueta::application
