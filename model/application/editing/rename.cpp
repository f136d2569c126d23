#include "application/editing/rename.h"

#include "api/codec/parts.h"
#include "api/view/references.h"
#include "application/editing/new_object.h"
#include "application/finding/expanded_text.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::application {
namespace {

using api::codec::at;
using base::Json;

// Calls f with each object in the tree, and with the key under which it or its list stands.
void forEachRecord(Json& tree, std::string_view parent, const auto& f) {
    if (!tree.is_structured()) return;
    if (tree.is_object()) f(tree, parent);
    for (auto it = tree.begin(); it != tree.end(); ++it)
        forEachRecord(*it, tree.is_object() ? std::string_view(it.key()) : parent, f);
}

void replaceMember(Json& record, const std::string& key, const std::string& from,
                   const std::string& to) {
    if (at(record, key) == from) record[key] = to;
}

class Renaming {
public:
    explicit Renaming(const Graph& graph) : graph_(graph) {
        for (const Node& node : graph.nodes)
            if (node.manifest && !node.generated) after_[node.id] = *node.manifest;
    }

    void rename(const Node& node, const std::string& name) {
        renamed_.push_back(node.id);
        after_[node.id]["metadata"]["name"] = name;
        pointAt(node.id, name);
        if (node.as<Service>()) rewriteAddresses(node, name);
        if (node.as<Workload>()) renameInWorkload(node, name);
    }

    base::Result<cluster::EditObjects> act() const {
        if (!refusal_.empty()) return base::refusal(refusal_);
        cluster::EditObjects out;
        std::vector<cluster::ObjectEdit> last;
        for (const ObjectId& id : renamed_) {
            const Json& before = *graph_.find(id)->manifest;
            (holdsAddress(*graph_.find(id)) ? out.edits : last).push_back({.before = before});
            out.edits.push_back({.after = after_.at(id)});
        }
        for (const auto& [id, after] : after_) {
            const Json& before = *graph_.find(id)->manifest;
            if (after == before || base::isAmong(id, renamed_)) continue;
            for (const char* field : {"serviceName", "volumeName"})
                if (at(before, "spec", field) != at(after, "spec", field))
                    return base::refusal(
                        {MAQUETA_TEXT(
                             "Refusals",
                             "{kind} {other} names it in {field}, and that field cannot change"),
                         {{"kind", id.kind},
                          {"other", id.name},
                          {"field", std::string("spec.") + field}}});
            if (isFixed(id, before, after)) return base::refusal(cannotChange(id));
            out.edits.push_back({before, after});
        }
        out.edits.insert(out.edits.end(), last.begin(), last.end());
        return out;
    }

private:
    // Two Services cannot have the same address or node port, so the old one has to go first.
    static bool holdsAddress(const Node& node) {
        const Service* service = node.as<Service>();
        return service &&
               (std::ranges::any_of(service->ports, &ServicePort::nodePort) ||
                (!service->headless && at(*node.manifest, "spec").contains("clusterIP")));
    }

    static bool isFixed(const ObjectId& id, const Json& before, const Json& after) {
        if (id.kind == "Pod" || id.kind == "Job") return at(before, "spec") != at(after, "spec");
        return at(before, "immutable") == true;
    }

    void pointAt(const ObjectId& id, const std::string& name) {
        for (auto& [other, manifest] : after_)
            for (const api::Reference& reference : api::referencesOf(*graph_.find(other)->manifest))
                if (reference.target.text() == id.text())
                    manifest[Json::json_pointer(reference.name.pointer)] = name;
    }

    void rewriteAddresses(const Node& service, const std::string& name) {
        const std::set<TextRange>& ranges = service.as<Service>()->mentions;
        for (const TextRange& range : ranges)
            if (range.holder.empty() || range.size != service.id.name.size())
                refusal_ = {MAQUETA_TEXT("Refusals", "a caller puts the name {name} together from "
                                                     "variables: write it out there first"),
                            {{"name", service.id.name}}};
            else if (!after_.contains(range.holder))
                refusal_ = cannotChange(range.holder);
        if (refusal_.empty()) finding::replaceRanges(after_, ranges, name);
        rewriteLinks(service.id, name);
    }

    // The kubelet gives pods DB_SERVICE_HOST and DB_SERVICE_PORT, unless they define these
    // themselves.
    void rewriteLinks(const ObjectId& service, const std::string& name) {
        const auto prefixOf = [](const std::string& of) {
            return base::replaced(base::upperCase(of), "-", "_") + "_SERVICE_";
        };
        const std::string old = prefixOf(service.name);
        for (auto& entry : after_) {
            const ObjectId& id = entry.first;
            if (id.ns != service.ns || !api::info(id.kind).hasPods()) continue;
            std::string text = entry.second.dump();
            const auto defines = [&](const auto& other) {
                return (other.first == id ||
                        (other.first.ns == id.ns && other.first.kind == "ConfigMap")) &&
                       base::contains(other.second.dump(), '"' + old);
            };
            if (!base::contains(text, old) || std::ranges::any_of(after_, defines)) continue;
            for (const char* sign : {"$", "$(", "${"}) {
                const std::string before = sign + old, after = sign + prefixOf(name);
                text = base::replaced(text, before, after);
            }
            entry.second = Json::parse(text);
        }
    }

    static base::Sentence cannotChange(const ObjectId& id) {
        return {MAQUETA_TEXT("Refusals", "{kind} {other} names it, and that cannot change"),
                {{"kind", id.kind}, {"other", id.name}}};
    }

    void renameInWorkload(const Node& node, const std::string& name) {
        const std::string& old = node.id.name;
        forEachRecord(after_[node.id], {}, [&](Json& record, std::string_view parent) {
            if (parent == "containers" && !base::contains(name, '.'))
                replaceMember(record, "name", old, name);
        });
        for (const auto& [key, value] : node.as<Workload>()->podLabels)
            if (value == old && ownsLabel(node, key)) relabel(node.id, key, name);
        // A StatefulSet takes along a headless Service that is named after it.
        const std::string service = api::codec::textAt(*node.manifest, "spec", "serviceName").str();
        const Node* headless = graph_.find({"Service", node.id.ns, service});
        if (headless && after_.contains(headless->id) && service == old + "-headless")
            rename(*headless, freeName(graph_, "Service", node.id.ns, name + "-headless"));
    }

    // A policy of another namespace, and a pod that cannot change, may ask for the label, too.
    bool ownsLabel(const Node& node, const std::string& key) const {
        return std::ranges::none_of(graph_.nodes, [&](const Node& other) {
            if (&other == &node || !other.manifest) return false;
            const bool beside = other.id.ns == node.id.ns;
            if (const Workload* workload = other.as<Workload>(); workload && beside) {
                const auto same = workload->podLabels.find(key);
                if (same != workload->podLabels.end() && same->second == node.id.name) return true;
            }
            const bool stays = beside ? other.id.kind == "Pod" || other.id.kind == "Job"
                                      : other.as<Policy>() != nullptr;
            if (!stays) return false;
            Json copy = *other.manifest;
            replaceLabel(copy, key, node.id.name, {});
            return copy != *other.manifest;
        });
    }

    void relabel(const ObjectId& id, const std::string& key, const std::string& name) {
        for (auto& [other, manifest] : after_)
            if (other.ns == id.ns) replaceLabel(manifest, key, id.name, name);
    }

    static void replaceLabel(Json& manifest, const std::string& key, const std::string& from,
                             const std::string& to) {
        forEachRecord(manifest, {}, [&](Json& record, std::string_view parent) {
            if (parent == "labels" || parent == "matchLabels" || parent == "selector")
                replaceMember(record, key, from, to);
            if (parent == "matchExpressions" && at(record, "key") == key &&
                at(record, "values").is_array())
                std::replace(record["values"].begin(), record["values"].end(), Json(from),
                             Json(to));
        });
    }

    const Graph& graph_;
    std::map<ObjectId, Json> after_; // Keyed by the old ids.
    std::vector<ObjectId> renamed_;
    base::Sentence refusal_;
};

// Returns null when nothing would be lost.
const char* whatRenamingLoses(const Graph& graph, const Node& node) {
    if (node.as<Other>()) return MAQUETA_TEXT("Refusals", "not every reference to {name} is known");
    const auto inside = [&](const ObjectId& id) { return id.ns == node.id.name; };
    if (node.as<Namespace>() && (std::ranges::any_of(graph.nodes, inside, &Node::id) ||
                                 std::ranges::any_of(graph.leftOut, inside)))
        return MAQUETA_TEXT("Refusals", "everything in {name} would be deleted with it");
    const auto isBound = [&](const Node& other) {
        const Claim* claim = other.as<Claim>();
        return claim && !claim->volume.empty() && (&other == &node || claim->volume == node.id);
    };
    if (std::ranges::any_of(graph.nodes, isBound))
        return MAQUETA_TEXT("Refusals", "{name} is bound, and its data would not follow");
    if (const Workload* workload = node.as<Workload>(); workload && !workload->madeClaims.empty())
        return MAQUETA_TEXT("Refusals", "the claims of {name} carry its name, so its pods would "
                                        "start with empty disks");
    return nullptr;
}

} // namespace

base::Result<cluster::EditObjects> rename(const Graph& graph, const ObjectId& id,
                                          const std::string& name) {
    const auto refuse = [](const char* why, const std::string& called) {
        return base::refusal({why, {{"name", called}}});
    };
    const Node* node = graph.find(id);
    if (!node || !node->manifest || node->generated)
        return refuse(MAQUETA_TEXT("Refusals", "{name} cannot be renamed here"), id.name);
    if (freeName(graph, id.kind, id.ns, name) != name)
        return refuse(MAQUETA_TEXT("Refusals", "the name {name} is taken"), name);
    if (const char* why = whatRenamingLoses(graph, *node)) return refuse(why, id.name);
    Renaming renaming(graph);
    renaming.rename(*node, name);
    return renaming.act();
}

} // namespace maqueta::application
