#include "application/editing/rename.h"

#include "api/codec/parts.h"
#include "application/editing/new_object.h"

#include <algorithm>

namespace maqueta::application {
namespace {

using api::codec::at;
using base::Json;

// A member `field` of an object that stands under the key `parent` names an object of `kind`.
struct NameField {
    std::string_view kind;
    std::string_view parent;
    const char* field;
};
constexpr NameField nameFields[] = {{"ConfigMap", "configMapRef", "name"},
                                    {"ConfigMap", "configMapKeyRef", "name"},
                                    {"ConfigMap", "configMap", "name"},
                                    {"Secret", "secretRef", "name"},
                                    {"Secret", "secretKeyRef", "name"},
                                    {"Secret", "secret", "name"},
                                    {"Secret", "secret", "secretName"},
                                    {"Secret", "imagePullSecrets", "name"},
                                    {"Secret", "tls", "secretName"},
                                    {"PersistentVolumeClaim", "persistentVolumeClaim", "claimName"},
                                    {"PersistentVolume", "spec", "volumeName"},
                                    {"Service", "service", "name"},
                                    {"Service", "backendRefs", "name"},
                                    {"Service", "spec", "serviceName"},
                                    {"Secret", "certificateRefs", "name"},
                                    {"Gateway", "parentRefs", "name"}};

// Calls f with each object in the tree, and with the key under which it or its list stands.
void forEachRecord(Json& tree, std::string_view parent, const auto& f) {
    if (!tree.is_structured()) return;
    if (tree.is_object()) f(tree, parent);
    for (auto it = tree.begin(); it != tree.end(); ++it)
        forEachRecord(*it, tree.is_object() ? std::string_view(it.key()) : parent, f);
}

void replaceMember(Json& record, const std::string& key, const std::string& from,
                   const std::string& to) {
    if (at(record, key.c_str()) == from) record[key] = to;
}

// The ways in which a text may name a Service.
struct HostChange {
    const ObjectId& service;
    const std::string& name;
    bool sameNamespace;
    bool alone; // The bare name counts, also without a scheme before it or a port behind it.
};

void replaceHosts(Json& value, const HostChange& change) {
    if (!value.is_string()) return;
    auto& text = value.get_ref<std::string&>();
    const auto inLabel = [&](std::size_t i) {
        const char c = i < text.size() ? text[i] : ' ';
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               c == '-' || c == '_';
    };
    const std::string& old = change.service.name;
    const std::string domain = '.' + change.service.ns;
    for (std::size_t i = text.find(old); i != std::string::npos; i = text.find(old, i + 1)) {
        const std::string_view before = std::string_view(text).substr(0, i);
        const std::size_t end = i + old.size();
        const std::string_view after = std::string_view(text).substr(end);
        const bool afterScheme = before.ends_with("//") || before.ends_with('@');
        if (inLabel(i - 1) || inLabel(end) || after.starts_with("://")) continue;
        if (before.ends_with('/') && !afterScheme) continue; // It is part of a path.
        // In "//db:secret@host" it is a user.
        const std::size_t stop = after.find_first_of("@/ ,\n");
        if (stop != std::string_view::npos && after[stop] == '@') continue;
        const bool port = after.size() > 1 && after[0] == ':' && after[1] >= '0' && after[1] <= '9';
        const bool qualified = after.starts_with(domain) && !inLabel(end + domain.size());
        const bool bare = change.sameNamespace && !after.starts_with('.') &&
                          (change.alone || afterScheme || port);
        if (!qualified && !bare) continue;
        text.replace(i, old.size(), change.name);
        i += change.name.size();
    }
}

// DB_HOST=db names a Service, and DB_USER=db does not.
bool namesHost(const std::string& variable) {
    const std::string lower = api::lowerCase(variable);
    return std::ranges::any_of(std::array{"host", "addr", "server", "service", "endpoint", "url"},
                               [&](const char* word) { return lower.find(word) != lower.npos; });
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
        if (node.as<Service>()) callByName(node.id, name);
        if (node.as<Workload>()) renameInWorkload(node, name);
    }

    base::Result<cluster::EditObjects> act() const {
        cluster::EditObjects out;
        std::vector<cluster::ObjectEdit> last;
        for (const ObjectId& id : renamed_) {
            const Json& before = *graph_.find(id)->manifest;
            (holdsAddress(*graph_.find(id)) ? out.edits : last).push_back({.before = before});
            out.edits.push_back({.after = after_.at(id)});
        }
        for (const auto& [id, after] : after_) {
            const Json& before = *graph_.find(id)->manifest;
            if (after == before || std::ranges::count(renamed_, id) > 0) continue;
            for (const char* field : {"serviceName", "volumeName"})
                if (at(at(before, "spec"), field) != at(at(after, "spec"), field))
                    return base::refusal(
                        {MAQUETA_TEXT(
                             "Refusals",
                             "{kind} {other} names it in {field}, and that field cannot change"),
                         {{"kind", id.kind},
                          {"other", id.name},
                          {"field", std::string("spec.") + field}}});
            if (isFixed(id, before, after))
                return base::refusal(
                    {MAQUETA_TEXT("Refusals", "{kind} {other} names it, and that cannot change"),
                     {{"kind", id.kind}, {"other", id.name}}});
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
        for (auto& [other, manifest] : after_) {
            if (!id.ns.empty() && other.ns != id.ns) continue;
            forEachRecord(manifest, {}, [&](Json& record, std::string_view parent) {
                for (const NameField& one : nameFields)
                    if (one.kind == id.kind && one.parent == parent)
                        replaceMember(record, one.field, id.name, name);
                if (parent == "scaleTargetRef" && at(record, "kind") == id.kind)
                    replaceMember(record, "name", id.name, name);
            });
        }
    }

    // Only those who are known to call the Service change, with the ConfigMaps that they read.
    void callByName(const ObjectId& id, const std::string& name) {
        for (const Edge& call : graph_.edges) {
            if (call.type != EdgeType::Calls || call.to != id) continue;
            replaceAddresses(call.from, id, name);
            for (const Edge& use : graph_.edges)
                if (use.from == call.from && use.to.kind == "ConfigMap")
                    replaceAddresses(use.to, id, name);
        }
    }

    void replaceAddresses(const ObjectId& in, const ObjectId& id, const std::string& name) {
        if (!after_.contains(in)) return;
        const auto replace = [&](Json& text, bool alone) {
            replaceHosts(text, {id, name, in.ns == id.ns, alone});
        };
        forEachRecord(after_[in], {}, [&](Json& record, std::string_view parent) {
            for (auto it = record.begin(); it != record.end(); ++it) {
                if (parent == "annotations" && it.key() == "maqueta.dev/calls") replace(*it, true);
                if (parent == "data") replace(*it, namesHost(it.key()));
                if (parent == "env" && it.key() == "value")
                    replace(*it, namesHost(api::codec::textAt(record, "name").str()));
                if ((it.key() == "args" || it.key() == "command") && it->is_array())
                    for (Json& word : *it) replace(word, false);
            }
        });
    }

    void renameInWorkload(const Node& node, const std::string& name) {
        const std::string& old = node.id.name;
        forEachRecord(after_[node.id], {}, [&](Json& record, std::string_view parent) {
            if (parent == "containers" && name.find('.') == std::string::npos)
                replaceMember(record, "name", old, name);
        });
        for (const auto& [key, value] : node.as<Workload>()->podLabels)
            if (value == old && ownsLabel(node, key)) relabel(node.id, key, name);
        // A StatefulSet takes along a headless Service that is named after it.
        const std::string service =
            api::codec::textAt(at(*node.manifest, "spec"), "serviceName").str();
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
};

// Returns null when nothing would be lost.
const char* whatRenamingLoses(const Graph& graph, const Node& node) {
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
