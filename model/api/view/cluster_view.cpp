#include "api/view/cluster_view.h"

#include "api/codec/parts.h"
#include "api/codec/versions.h"
#include "api/defaulting/defaults.h"
#include "api/schema/tree.h"
#include "api/view/manifests.h"
#include "api/view/workloads.h"
#include "base/strings.h"

namespace maqueta::api {
namespace {

ObjectRef asStored(base::Json json, Kind kind, const ObjectId& id) {
    if (id.name.empty()) return {};
    json["metadata"]["namespace"] = id.ns;
    auto body = codec::readBody(json, {});
    if (const auto* type = codec::schemaOf(kind, codec::textAt(json, "apiVersion")); !body && type)
        body = codec::readBody(schema::readWhatFits(json, *type), {.expected = kind});
    if (!body) return {};
    applyDefaults(kind, body->tree);
    return codec::fromTree(kind, body->tree);
}

} // namespace

ObjectId idOf(const Object& object) {
    ObjectId id{kindNameOf(object), object.meta.ns.str(), object.meta.name.str()};
    if (object.kind == Kind::Other) id.group = base::cut(apiVersionOf(object), '/').first;
    return id;
}

ClusterView::ClusterView(const std::vector<base::Json>& manifests, std::set<ObjectId>& unread) {
    using codec::textAt;
    std::set<std::pair<Text, Text>> clusterScoped; // Groups and kinds of custom objects.
    for (const base::Json& json : manifests)
        if (kindOf(json) == Kind::CustomResourceDefinition &&
            textAt(json, "spec", "scope") == "Cluster")
            clusterScoped.emplace(textAt(json, "spec", "group"),
                                  textAt(json, "spec", "names", "kind"));
    for (const base::Json& json : manifests) {
        ObjectId id = idOf(json);
        if (id.empty()) continue;
        if (clusterScoped.contains({id.group, id.kind})) id.ns.clear();
        if (const ObjectRef object = asStored(json, kindOf(json), id))
            table_.set(object->key(), {object});
        else
            unread.insert(id);
    }
}

Versioned ClusterView::find(Kind kind, std::string_view ns, std::string_view name) const {
    const store::KeyValue* entry = table_.find(keyOf(kind, ns, name));
    return entry ? versionedOf(*entry) : Versioned();
}

const Object* ClusterView::get(Kind kind, std::string_view ns, std::string_view name) const {
    return find(kind, ns, name).object.get();
}

const Object* ClusterView::controllerOf(const Object& object) const {
    const OwnerReference* owner = object.meta.controller();
    return owner ? get(controllerKindOf(object).kind, object.meta.ns, owner->name) : nullptr;
}

ObjectId ClusterView::workloadOf(const Pod& pod) const {
    const OwnerReference* owner = pod.meta.controller();
    if (!owner || owner->kind == "Node") return idOf(pod);
    if (const Object* controller = controllerOf(pod)) {
        if (isMadeByWorkload(*controller)) owner = controller->meta.controller();
    } else if (const Text name = workloadName(pod);
               owner->kind == "ReplicaSet" && name != owner->name) {
        // The pods of a deleted Deployment outlive their ReplicaSet.
        return {"Deployment", pod.meta.ns.str(), name.str()};
    }
    return {owner->kind.str(), pod.meta.ns.str(), owner->name.str()};
}

bool ClusterView::owns(const ObjectId& owner, const Pod& pod) const {
    const auto is = [&](std::string_view kind, std::string_view name) {
        return name == owner.name && (owner.kind.empty() || owner.kind == kind);
    };
    if (!owner.ns.empty() && pod.meta.ns != owner.ns) return false;
    const OwnerReference* controller = pod.meta.controller();
    if (is("Pod", pod.meta.name) || (controller && is(controller->kind, controller->name)))
        return true;
    const ObjectId workload = workloadOf(pod);
    return is(workload.kind, workload.name);
}

std::vector<const Pod*> ClusterView::podsOf(const ObjectId& owner) const {
    std::vector<const Pod*> pods = all<Pod>(owner.ns);
    std::erase_if(pods, [&](const Pod* pod) { return !owns(owner, *pod); });
    return pods;
}

std::vector<const Pod*> ClusterView::selectedBy(const LabelSelector& selector,
                                                std::string_view ns) const {
    std::vector<const Pod*> pods = all<Pod>(ns);
    std::erase_if(pods, [&](const Pod* pod) { return !selector.matches(pod->meta.labels); });
    return pods;
}

std::vector<const Object*> ClusterView::controlledBy(const Object& owner, Kind kind) const {
    std::vector<const Object*> objects = all(kind, owner.meta.ns);
    std::erase_if(objects,
                  [&](const Object* object) { return !object->meta.isControlledBy(owner.meta); });
    return objects;
}

std::vector<const Event*> ClusterView::eventsOf(const Object& object) const {
    std::vector<const Event*> events = all<Event>(object.meta.ns, object.meta.name + ".");
    std::erase_if(events,
                  [&](const Event* event) { return event->involvedObject.uid != object.meta.uid; });
    return events;
}

const Event* ClusterView::failedCreateOf(const Object& workload) const {
    const Event* failed = nullptr;
    sim::Time created;
    for (const Event* event : eventsOf(workload))
        if (event->reason == "SuccessfulCreate")
            created = std::max(created, event->lastTimestamp);
        else if (event->reason == "FailedCreate" &&
                 (!failed || failed->lastTimestamp <= event->lastTimestamp))
            failed = event;
    return failed && failed->lastTimestamp >= created ? failed : nullptr;
}

} // namespace maqueta::api
