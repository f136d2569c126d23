// A read-only view of a cluster's objects, over the store or over manifests. Everything above the
// components asks here, so that pictures, what-ifs and expectations agree.
//
// A view is as cheap to make and copy as a pointer. What it returns lives as long as any copy of
// its table. Lists are in the order of keys, and an empty namespace means all namespaces.
#pragma once

#include "api/kinds/event.h"
#include "api/kinds/node.h"
#include "api/kinds/pod.h"
#include "api/registry/object_source.h"
#include "api/view/object_id.h"
#include "api/walk.h"

#include <set>

namespace maqueta::api {

ObjectId idOf(const Object& object);

class ClusterView final : public ObjectSource {
public:
    ClusterView(store::Table table = {}) : table_(std::move(table)) {}
    ClusterView(const store::Root& root) : table_(root.table) {}
    // Defaults the manifests as the API would, and drops fields of a wrong type. A later manifest
    // replaces an earlier one. Those that cannot be read at all are added to `unread`.
    ClusterView(const std::vector<base::Json>& manifests, std::set<ObjectId>& unread);

    const store::Table& table() const { return table_; }

    // These return nullptr when there is no such object. They know only built-in kinds.
    const Object* get(Kind kind, std::string_view ns, std::string_view name) const;
    const Object* get(const ObjectId& id) const { return get(info(id.kind).kind, id.ns, id.name); }
    template <class T>
    const T* get(std::string_view ns, std::string_view name) const {
        return objectCast<T>(get(T::kindOf, ns, name));
    }
    const Node* node(std::string_view name) const { return get<Node>({}, name); }
    const Object* controllerOf(const Object& object) const;

    std::vector<const Object*> everything() const { return under<Object>(registryPrefix); }
    std::vector<const Object*> all(Kind kind, std::string_view ns = {}) const {
        return under<Object>(prefixOf(kind, ns));
    }
    // `namePrefix` needs a namespace.
    template <class T>
    std::vector<const T*> all(std::string_view ns = {}, std::string_view namePrefix = {}) const {
        return under<T>(keyOf(T::kindOf, ns, namePrefix));
    }

    // The pod's controller, or the workload that made the controller: the Deployment of a
    // ReplicaSet, the CronJob of a Job. A mirror pod, and one without a controller, is its own
    // workload. The answer changes when a ReplicaSet or Job is adopted, although the pod does not.
    ObjectId workloadOf(const Pod& pod) const;
    // Whether the id names the pod, its controller or its workload. An empty kind means any.
    bool owns(const ObjectId& owner, const Pod& pod) const;
    std::vector<const Pod*> podsOf(const ObjectId& owner) const;
    std::vector<const Pod*> selectedBy(const LabelSelector& selector, std::string_view ns) const;
    // The objects of a kind whose controller is `owner`. Reads the whole namespace.
    std::vector<const Object*> controlledBy(const Object& owner, Kind kind) const;

    std::vector<const Event*> eventsOf(const Object& object) const;
    // The last FailedCreate of a workload, unless it has created a pod since.
    const Event* failedCreateOf(const Object& workload) const;

    Versioned find(Kind kind, std::string_view ns, std::string_view name) const override;
    void forEach(Kind kind, std::string_view ns,
                 const std::function<void(const Versioned&)>& f) const override {
        api::forEach(table_, kind, ns, f);
    }

private:
    template <class T>
    std::vector<const T*> under(const Text& prefix) const {
        std::vector<const T*> found;
        forEachKey(table_, prefix, [&](const Text&, const store::KeyValue& entry) {
            if constexpr (std::is_same_v<T, Object>)
                found.push_back(static_cast<const Object*>(entry.value.get()));
            else
                found.push_back(&objectAs<T>(*entry.value));
        });
        return found;
    }

    store::Table table_;
};

} // namespace maqueta::api
