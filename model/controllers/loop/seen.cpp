#include "controllers/loop/seen.h"

#include "api/kinds/network/service.h"
#include "api/kinds/volumes.h"
#include "base/hash.h"
#include "controllers/batch/tracked_pods.h"
#include "controllers/workload/pods.h"
#include "controllers/workload/stateful_identity.h"

namespace maqueta::controllers {

using api::Kind;
using api::Versioned;

Owned::Owned(const Versioned& v)
    : object(v), labels(v->meta.labels), terminating(v->meta.terminating()) {
    const api::OwnerReference* owner = v->meta.controller();
    if (owner) controller = owner->uid;
    const auto* pod = api::objectCast<api::Pod>(v.object);
    if (!pod) return;
    claimable = isActive(*pod);
    ready = pod->ready();
    phase = pod->status.phase;
    if (owner && owner->kind == "ReplicaSet") return;
    ordinal = ordinalIn(pod->meta.name).value_or(-1);
    node = pod->nodeName;
    if (const Text* hash = labels.find(api::names::labelRevisionHash)) revision = *hash;
}

Seen::Seen() {
    for (std::size_t i = 0; i < kinds; ++i) tables_.push_back({});
}

namespace {

// What belongs to a workload or a schedule.
bool isClaimed(Kind kind) {
    return kind == Kind::Pod || kind == Kind::ReplicaSet || kind == Kind::ControllerRevision ||
           kind == Kind::Job;
}

bool countsAlike(const Owned& a, const Owned& b) {
    return a.controller == b.controller && a.claimable == b.claimable && a.ready == b.ready &&
           a.labels == b.labels;
}

// See Seen::referringTo().
std::vector<Key> targetsOf(Kind kind, const Versioned& object) {
    if (!object) return {};
    const Text& ns = object->meta.ns;
    std::vector<Key> targets;
    if (kind == Kind::Pod) {
        for (const Text& claim : api::claimsOf(object.as<api::Pod>()))
            targets.push_back({ns, claim});
    } else if (kind == Kind::PersistentVolume) {
        const auto& claim = api::claimOfVolume(*object.object);
        targets.push_back(claim ? Key{claim->ns, claim->name} : Key{});
    } else if (kind == Kind::EndpointSlice) {
        if (const Text* service = object->meta.labels.find(api::names::labelServiceName))
            targets.push_back({ns, *service});
    } else if (kind == Kind::Service) {
        if (const auto& selector = api::readService(*object.object).selector; !selector.empty()) {
            const auto& [label, value] = *selector.begin();
            targets.push_back(Seen::labelKey(ns, label, value));
        }
    }
    return targets;
}

} // namespace

std::uint64_t Seen::hashOf(std::string_view text) {
    return text.empty() ? 0 : base::hashBytes(text);
}

std::vector<Text> Seen::missingNodes() const {
    std::vector<std::uint64_t> there;
    const Text prefix = api::prefixOf(Kind::Node);
    api::forEachKey(tableOf(Kind::Node), prefix, [&](const Text& key, const store::KeyValue&) {
        there.push_back(hashOf(key.view().substr(prefix.size())));
    });
    std::sort(there.begin(), there.end());
    std::vector<Text> missing;
    for (auto it = onNode_.begin(); !it.atEnd();) {
        const std::uint64_t node = it.key().node;
        if (!std::binary_search(there.begin(), there.end(), node))
            missing.push_back(it.value().as<api::Pod>().nodeName);
        it = node == UINT64_MAX ? onNode_.end() : onNode_.lowerBound(OnNode{node + 1, {}, {}});
    }
    std::sort(missing.begin(), missing.end());
    return missing;
}

Versioned Seen::find(Kind kind, std::string_view ns, std::string_view name) const {
    const store::KeyValue* kv = tableOf(kind).find(api::keyOf(kind, ns, name));
    if (!kv) return {};
    return api::versionedOf(*kv);
}

Key Seen::labelKey(const Text& ns, const Text& label, const Text& value) {
    return {ns, label + "=" + value};
}

std::vector<Versioned> Seen::referringTo(Kind kind, const Key& target) const {
    std::vector<Versioned> objects;
    for (auto it = references_.lowerBound(Reference{kind, target, {}});
         !it.atEnd() && it.key().kind == kind && it.key().target == target; ++it)
        if (Versioned object = find(kind, it.key().from.ns, it.key().from.name))
            objects.push_back(std::move(object));
    return objects;
}

void Seen::noteReferences(Kind kind, const Versioned& before, const Versioned& now) {
    if (kind == Kind::Pod && before && now &&
        before.as<api::Pod>().spec.shares(now.as<api::Pod>().spec))
        return;
    const std::vector<Key> was = targetsOf(kind, before), is = targetsOf(kind, now);
    if (was == is) return;
    const api::ObjectMeta& meta = now ? now->meta : before->meta;
    for (const Key& target : was) references_.erase(Reference{kind, target, {meta.ns, meta.name}});
    for (const Key& target : is) references_.set({kind, target, {meta.ns, meta.name}}, {});
}

Seen::Controlled Seen::controlledKey(const api::Object& object) {
    const api::OwnerReference* owner = object.meta.controller();
    Controlled key{owner ? hashOf(owner->uid) : 0, object.kind, object.meta.ns, 0,
                   object.meta.name};
    if (object.kind == Kind::Pod && owner && owner->kind == "StatefulSet")
        key.order = ordinalIn(key.name).value_or(-1);
    return key;
}

// It counts what enters and leaves the index. After a restore of etcd, a change may name an earlier
// version that the index never had.
void Seen::tally(const Controlled& key, const Owned& owned, int sign) {
    if (key.kind != Kind::Pod || owned.controller.empty() || !owned.claimable) return;
    const Key owner{key.ns, owned.controller};
    PodTally& counted = tallies_.write(owner);
    if (counted.active == 0) counted.labels = owned.labels;
    counted.active += sign;
    if (owned.ready) counted.ready += sign;
    if (owned.labels != counted.labels) counted.labeledOtherwise += sign;
    if (counted.active == 0) tallies_.erase(owner);
}

void Seen::onChange(Kind kind, const Versioned& before, const Versioned& now) {
    changed_.set(static_cast<std::size_t>(kind));
    noteReferences(kind, before, now);
    if (!isClaimed(kind)) return;
    const Controlled key = controlledKey(now ? *now.object : *before.object);
    const bool listed = now && !(kind == Kind::Pod && isCountedSuccess(now.as<api::Pod>()));
    if (before)
        if (const Controlled old = controlledKey(*before.object); !listed || old != key) {
            if (const Owned* was = controlled_.find(old)) tally(old, *was, -1);
            controlled_.erase(old);
        }
    if (listed) {
        Owned& owned = controlled_.write(key);
        const Owned was = std::exchange(owned, Owned(now));
        if (!countsAlike(was, owned)) {
            tally(key, owned, 1);
            tally(key, was, -1);
        }
    }

    if (kind != Kind::Pod) return;
    const auto nodeOf = [](const Versioned& v) { return v ? v.as<api::Pod>().nodeName : Text(); };
    const auto nodeKey = [&](const Versioned& v) {
        return OnNode{hashOf(nodeOf(v)), v->meta.ns, v->meta.name};
    };
    if (!nodeOf(before).empty() && nodeOf(before) != nodeOf(now)) onNode_.erase(nodeKey(before));
    if (!nodeOf(now).empty()) onNode_.set(nodeKey(now), now);
}

void Seen::refresh(const api::Client& client) {
    const store::Table nodes = tableOf(Kind::Node);
    for (std::size_t i = 0; i < kinds; ++i) {
        if (!changed_[i]) continue;
        const api::Informer* informer = client.informer(static_cast<Kind>(i));
        if (informer) tables_.write(i) = informer->table;
    }
    changed_.reset();
    if (nodes.shares(tableOf(Kind::Node))) return;
    const auto zoneOf = [](const api::Object& node) {
        return node.meta.labels.value(api::names::labelZone);
    };
    api::forEachChanged(nodes, tableOf(Kind::Node), Kind::Node,
                        [&](const api::Object* was, const api::Object* is) {
                            if (!was || !is || zoneOf(*was) != zoneOf(*is)) ++zonesVersion_;
                        });
}

} // namespace maqueta::controllers
