#include "whatif/lookup.h"

#include "api/kinds/deployment.h"
#include "api/kinds/volumes.h"
#include "api/kinds/workloads/apps.h"
#include "api/kinds/workloads/batch.h"
#include "api/names.h"
#include "api/selectors/node_place.h"
#include "api/walk.h"
#include "application/finding/remedies.h"
#include "controllers/workload/pods.h"

#include <algorithm>
#include <charconv>
#include <set>

namespace maqueta::whatif {
namespace {

constexpr std::string_view oldZoneLabel = "failure-domain.beta.kubernetes.io/zone";

const api::Object* storedObject(const store::Table& table, api::Kind kind, std::string_view ns,
                                std::string_view name) {
    const store::KeyValue* found = table.find(api::keyOf(kind, ns, name));
    return found ? static_cast<const api::Object*>(found->value.get()) : nullptr;
}

bool makesPods(api::Kind kind) {
    using enum api::Kind;
    return kind == Deployment || kind == ReplicaSet || kind == StatefulSet || kind == DaemonSet ||
           kind == Job || kind == CronJob || kind == ReplicationController;
}

// Adds the name that was probably meant, or else the names that exist.
base::Error withHint(base::Sentence missing, const std::string& wanted,
                     const std::set<std::string>& known) {
    constexpr std::size_t mostListed = 6;
    if (known.empty()) return base::refusal(std::move(missing));
    const std::vector<std::string> names(known.begin(), known.end());
    std::string meant;
    if (wanted.size() > 2) meant = application::finding::nearestName(wanted, names);
    const auto holdsIt = [&](const std::string& name) {
        return name.starts_with(wanted) || name.ends_with(wanted);
    };
    if (meant.empty() && std::ranges::count_if(names, holdsIt) == 1)
        meant = *std::ranges::find_if(names, holdsIt);
    if (!meant.empty())
        return base::refusal({MAQUETA_TEXT("WhatIf", "{missing}: did you mean {meant}?"),
                              {{"meant", meant}},
                              {{"missing", std::move(missing)}}});
    std::string list;
    for (std::size_t i = 0; i < std::min(names.size(), mostListed); ++i)
        list += (i > 0 ? ", " : "") + names[i];
    if (names.size() > mostListed) list += ", …";
    return base::refusal({MAQUETA_TEXT("WhatIf", "{missing}; the cluster has {list}"),
                          {{"list", list}},
                          {{"missing", std::move(missing)}}});
}

std::optional<std::string> valueOn(const api::Node& node, const Nodes& nodes) {
    if (nodes.key == "node") return node.meta.name.str();
    if (nodes.key == "pool") return api::poolNameOf(node);
    if (namesZone(nodes)) {
        if (std::string zone = zoneOf(node); !zone.empty()) return zone;
    }
    const api::Text* label = node.meta.labels.find(nodes.key);
    return label ? std::optional(label->str()) : std::nullopt;
}

const api::ReplicaSet* newestSetOf(const store::Table& table, const api::Object& deployment) {
    const api::ReplicaSet* newest = nullptr;
    std::int64_t highest = -1;
    api::forEachObject(table, api::Kind::ReplicaSet, deployment.meta.ns, [&](const api::Object& o) {
        const api::OwnerReference* owner = o.meta.controller();
        if (!owner || owner->uid != deployment.meta.uid) return;
        std::int64_t revision = 0;
        if (const api::Text* text = o.meta.annotations.find("deployment.kubernetes.io/revision"))
            std::from_chars(text->view().data(), text->view().data() + text->size(), revision);
        if (revision <= highest) return;
        highest = revision;
        newest = &api::objectAs<api::ReplicaSet>(o);
    });
    return newest;
}

// An old volume names its zones in a label, as "a__b".
bool inZoneOfLabel(const api::PersistentVolume& volume, const api::Node& node) {
    const api::Text* zones = volume.labels.find(api::names::labelZone);
    if (!zones) zones = volume.labels.find(oldZoneLabel);
    if (!zones) return true;
    const std::string zone = zoneOf(node);
    return zone.empty() || ("__" + *zones + "__").find("__" + zone + "__") != std::string::npos;
}

} // namespace

Workload workloadOf(const store::Table& table, const api::Pod& pod) {
    const api::OwnerReference* owner = pod.meta.controller();
    if (!owner) return {"Pod", pod.meta.ns.str(), pod.meta.name.str()};
    if (owner->kind == "ReplicaSet" || owner->kind == "Job") {
        const api::Kind kind = owner->kind == "Job" ? api::Kind::Job : api::Kind::ReplicaSet;
        const api::Object* middle = storedObject(table, kind, pod.meta.ns, owner->name);
        const api::OwnerReference* top = middle ? middle->meta.controller() : nullptr;
        if (top && (top->kind == "Deployment" || top->kind == "CronJob")) owner = top;
    }
    return {owner->kind.str(), pod.meta.ns.str(), owner->name.str()};
}

const api::Object* objectOf(const store::Table& table, const Workload& workload) {
    for (const api::KindInfo& info : api::allKinds())
        if (info.name == workload.kind && makesPods(info.kind))
            return storedObject(table, info.kind, workload.ns, workload.name);
    return nullptr;
}

base::Result<Workload> findWorkload(const store::Table& table, Workload named) {
    std::string word = named.kind;
    for (char& c : word) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    if (const api::Kind kind = api::findKindByWord(word); kind != api::Kind::Other)
        named.kind = api::info(kind).name;
    if (objectOf(table, named)) return named;
    std::set<std::string> known, sameName;
    const auto note = [&](const Workload& workload) {
        known.insert(workload.text());
        if (workload.name == named.name) sameName.insert(workload.text());
    };
    api::forEachObject(table, api::Kind::Pod, {}, [&](const api::Object& pod) {
        note(workloadOf(table, api::objectAs<api::Pod>(pod)));
    });
    if (known.contains(named.text())) return named;
    for (const api::Kind kind : {api::Kind::Deployment, api::Kind::StatefulSet})
        api::forEachObject(table, kind, {}, [&](const api::Object& o) {
            note({std::string(api::info(kind).name), o.meta.ns.str(), o.meta.name.str()});
        });
    return withHint(
        {MAQUETA_TEXT("WhatIf", "there is no workload {name}"), {{"name", named.text()}}},
        named.text(), sameName.empty() ? known : sameName);
}

bool isScalable(const Workload& workload) {
    return workload.kind == "Deployment" || workload.kind == "StatefulSet" ||
           workload.kind == "ReplicaSet" || workload.kind == "ReplicationController";
}

bool belongsToItsNode(const api::Pod& pod) {
    const api::OwnerReference* owner = pod.meta.controller();
    return (owner && owner->kind == "DaemonSet") ||
           pod.meta.annotations.contains("kubernetes.io/config.mirror");
}

std::string nameOf(const api::Pod& pod) {
    return pod.meta.ns + "/" + pod.meta.name;
}

const api::Pod* podNamed(const store::Table& table, std::string_view ns, std::string_view name) {
    return api::objectCast<api::Pod>(storedObject(table, api::Kind::Pod, ns, name));
}

sim::Cow<api::PodTemplate> templateOf(const api::Object& object) {
    switch (object.kind) {
    case api::Kind::Deployment: return api::objectAs<api::Deployment>(object).podTemplate;
    case api::Kind::ReplicaSet: return api::objectAs<api::ReplicaSet>(object).podTemplate;
    case api::Kind::StatefulSet: return api::readStatefulSet(object).spec.podTemplate.parse();
    case api::Kind::DaemonSet: return api::readDaemonSet(object).spec.podTemplate.parse();
    case api::Kind::Job: return api::readJob(object).spec.podTemplate.parse();
    case api::Kind::CronJob:
        return api::readCronJob(object).spec.jobSpec.parse().podTemplate.parse();
    default: return api::readReplicationController(object).spec.podTemplate.parse();
    }
}

base::Ref<api::Pod> nextPodOf(const store::Table& table, const Workload& workload) {
    if (const api::Object* owner = objectOf(table, workload)) {
        if (owner->kind == api::Kind::Deployment)
            if (const api::ReplicaSet* set = newestSetOf(table, *owner)) owner = set;
        return controllers::podFromTemplate(*templateOf(*owner), *owner);
    }
    base::Ref<api::Pod> next;
    api::forEachObject(table, api::Kind::Pod, workload.ns, [&](const api::Object& object) {
        const auto& pod = api::objectAs<api::Pod>(object);
        if (next || workloadOf(table, pod) != workload) return;
        next = api::mutableCopy(pod);
        next->nodeName = {};
        next->status = {};
        next->meta.deletionTime.reset();
    });
    return next;
}

Load loadOf(const api::ResourceList& amounts) {
    return {amounts.milliCpu(), amounts.value(api::names::memory), amounts.value(api::names::pods)};
}

std::string zoneOf(const api::Node& node) {
    return std::string(api::placeOf(node).zone.name);
}

const api::Node* nodeNamed(const store::Table& table, std::string_view name) {
    return api::objectCast<api::Node>(storedObject(table, api::Kind::Node, {}, name));
}

std::vector<const api::Node*> allNodes(const store::Table& table) {
    std::vector<const api::Node*> all;
    api::forEachObject(table, api::Kind::Node, {}, [&](const api::Object& node) {
        all.push_back(&api::objectAs<api::Node>(node));
    });
    return all;
}

base::Result<std::vector<const api::Node*>> findNodes(const store::Table& table,
                                                      const Nodes& nodes) {
    const std::vector<const api::Node*> all = allNodes(table);
    if (all.empty()) return base::refusal({MAQUETA_TEXT("WhatIf", "the cluster has no node")});
    if (nodes.key.empty()) return all;
    std::vector<const api::Node*> found;
    std::set<std::string> values;
    for (const api::Node* node : all) {
        const std::optional<std::string> value = valueOn(*node, nodes);
        const api::Text* label = nodes.key == "node" ? nullptr : node->meta.labels.find(nodes.key);
        if (value == nodes.value || (label && *label == nodes.value)) found.push_back(node);
        if (value) values.insert(*value);
    }
    if (!found.empty()) return found;
    const base::SentenceFields fields{{"key", nodes.key}, {"value", nodes.value}};
    if (values.empty() && namesZone(nodes))
        return base::refusal({MAQUETA_TEXT("WhatIf", "no node has a label that names its zone")});
    if (values.empty()) {
        std::set<std::string> keys{"node", "pool", "zone"};
        for (const api::Node* node : all)
            for (const auto& label : node->meta.labels) keys.insert(label.first.str());
        return withHint({MAQUETA_TEXT("WhatIf", "no node has the label {key}"), fields}, nodes.key,
                        keys);
    }
    return withHint({nodes.key == "node"   ? MAQUETA_TEXT("WhatIf", "there is no node {value}")
                     : nodes.key == "pool" ? MAQUETA_TEXT("WhatIf", "there is no pool {value}")
                     : namesZone(nodes)    ? MAQUETA_TEXT("WhatIf", "there is no zone {value}")
                                           : MAQUETA_TEXT("WhatIf", "no node has {key}={value}"),
                     fields},
                    nodes.value, values);
}

bool namesZone(const Nodes& nodes) {
    return nodes.key == "zone" || nodes.key == api::names::labelZone || nodes.key == oldZoneLabel;
}

base::Ref<api::Node> copyOf(const api::Node& node, const std::string& name) {
    const base::Ref<api::Node> copy = api::mutableCopy(node);
    copy->meta.name = name;
    for (const auto& [key, value] : node.meta.labels)
        if (key == api::names::labelHostname || value == node.meta.name)
            copy->meta.labels.set(key, name);
    copy->unschedulable = false;
    std::erase_if(copy->taints.write(), [](const api::Taint& taint) {
        return taint.key.view().starts_with("node.kubernetes.io/");
    });
    return copy;
}

std::vector<const api::Node*> reachingDisks(const store::Table& table, const api::Pod& pod,
                                            std::vector<const api::Node*> nodes) {
    for (const api::Text& name : api::claimsOf(pod)) {
        const api::Object* claim =
            storedObject(table, api::Kind::PersistentVolumeClaim, pod.meta.ns, name);
        if (!claim) continue;
        const api::Object* stored =
            storedObject(table, api::Kind::PersistentVolume, {}, api::readClaim(*claim).volumeName);
        // The volume of an ephemeral claim goes with its pod.
        const api::OwnerReference* owner = claim->meta.controller();
        if (!stored || (owner && owner->uid == pod.meta.uid)) continue;
        const api::PersistentVolume volume = api::readVolume(*stored);
        std::erase_if(nodes, [&](const api::Node* node) {
            return !volume.reachableFrom(*node) || !inZoneOfLabel(volume, *node);
        });
    }
    return nodes;
}

} // namespace maqueta::whatif
