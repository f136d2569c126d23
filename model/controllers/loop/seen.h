// What the controllers have seen of the cluster: the informers' pictures, indexes over them, and
// what is expected to be seen next. A copy costs a few counts; a reconcile works on one, so that
// it decides from one picture from its beginning to its end.
//
// Kubernetes' garbage collector asks every 30 s which kinds exist, and starts an informer for each.
// Here the first definition starts one informer of Kind::Other, which receives the objects of all
// definitions. A cluster without definitions sends nothing for it.
#pragma once

#include "api/client/client.h"
#include "api/kinds/deployment.h"
#include "api/kinds/lease.h"
#include "api/kinds/namespace.h"
#include "api/kinds/node.h"
#include "api/kinds/pod.h"
#include "api/kinds/replica_set.h"
#include "api/names.h"
#include "base/check.h"
#include "controllers/garbage/graph.h"
#include "controllers/loop/expectations.h"
#include "sim/cow.h"

#include <bitset>
#include <vector>

namespace maqueta::controllers {

// A pod or a ReplicaSet as its owner's controller needs it, with what is asked of every one on each
// reconcile: a ReplicaSet of a thousand pods counts them without touching the pods.
struct Owned {
    static constexpr bool relocatable = true;
    api::Versioned object;
    Text controller; // its uid; empty = none
    api::StringMap labels;
    bool claimable = true; // of a pod: it is active
    bool ready = false;    // of a pod
    bool terminating = false;
    api::PodPhase phase = api::PodPhase::Pending;
    // A pod of a StatefulSet or a DaemonSet has these three.
    std::int64_t ordinal = -1;
    Text revision;
    Text node;
    // Digests of the tests that the object has passed: the selector of its controller, and the
    // identity that a StatefulSet gives. Without them, each change of one pod would reread the
    // labels and volumes of all others. They only save time, so copies of a world share them.
    mutable std::uint64_t selectedBy = 0;
    mutable std::uint64_t identifiedBy = 0;

    Owned() = default;
    explicit Owned(const api::Versioned& v);
};

// The active pods of one controller are counted as they change, so that a ReplicaSet of a thousand
// need not walk through them each time that one has changed.
struct PodTally {
    static constexpr bool relocatable = true;
    api::StringMap labels; // They are those of the first pod that was counted.
    std::int32_t active = 0;
    std::int32_t ready = 0;
    std::int32_t labeledOtherwise = 0;
};

// The kinds that the controller manager watches: what can be owned and deleted, and so all but
// events (pkg/controller/garbagecollector/garbagecollector.go, GetDeletableResources), and but for
// kinds that own nothing in the model. Custom objects join them with the first definition.
inline bool isWatched(api::Kind kind) {
    return kind != api::Kind::Other && kind != api::Kind::Event && kind != api::Kind::Count &&
           !api::info(kind).has(api::Trait::Uncollected);
}

class Seen {
public:
    Seen();
    // The object, or an empty Versioned.
    api::Versioned find(api::Kind kind, std::string_view ns, std::string_view name) const;
    template <class T>
    const T* get(std::string_view ns, std::string_view name) const {
        return api::objectCast<T>(find(T::kindOf, ns, name).object.get());
    }
    // The table of Kind::Other has all custom objects.
    const store::Table& tableOf(api::Kind kind) const {
        MAQUETA_CHECK(isWatched(kind) || kind == api::Kind::Other);
        return tables_[static_cast<std::size_t>(kind)];
    }
    // Walks the objects of a kind in order of their keys.
    template <class F>
    void forEach(api::Kind kind, std::string_view ns, F&& f) const {
        api::forEach(tableOf(kind), kind, ns, f);
    }
    // The same for those whose name begins like that.
    template <class F>
    void forEachWithPrefix(api::Kind kind, const Text& ns, const Text& prefix, F&& f) const {
        api::forEachKey(tableOf(kind), api::keyOf(kind, ns, prefix),
                        [&](const Text&, const store::KeyValue& entry) {
                            f(static_cast<const api::Object&>(*entry.value));
                        });
    }
    // Walks the pods, ReplicaSets, revisions or Jobs whose controller has that uid; the empty uid
    // means those of the namespace that have none. They come by name, but the pods of a StatefulSet
    // come by ordinal. The pods that a Job has counted as succeeded are left out.
    template <class F>
    void forEachControlledBy(const Text& uid, api::Kind kind, const Text& ns, F&& f) const {
        const std::uint64_t owner = hashOf(uid);
        for (auto it = controlled_.lowerBound(Controlled{owner, kind, ns, INT64_MIN, {}});
             !it.atEnd() && it.key().owner == owner && it.key().kind == kind && it.key().ns == ns;
             ++it)
            if (it.value().controller == uid) f(it.value());
    }
    // Returns nullptr when the controller with that uid has no active pod.
    const PodTally* tallyOf(const Text& uid, const Text& ns) const {
        return tallies_.find(Key{ns, uid});
    }
    // The objects of a kind that refer to something, in order of name:
    // - pods, by each claim that they mount;
    // - volumes, by their claim, or by the empty key while they have none;
    // - EndpointSlices, by their Service;
    // - Services, by labelKey() of the first label of their selector.
    std::vector<api::Versioned> referringTo(api::Kind kind, const Key& target) const;
    static Key labelKey(const Text& ns, const Text& label, const Text& value);
    // Walks the pods of a node in order of namespace and name.
    template <class F>
    void forEachPodOn(std::string_view node, F&& f) const {
        const std::uint64_t hash = hashOf(node);
        for (auto it = onNode_.lowerBound(OnNode{hash, {}, {}});
             !it.atEnd() && it.key().node == hash; ++it)
            if (it.value().as<api::Pod>().nodeName == node) f(it.value());
    }
    // The names that pods are bound to and that no Node has, in order.
    std::vector<Text> missingNodes() const;

    // It changes whenever a Node comes, goes or gets another zone.
    std::uint64_t zonesVersion() const { return zonesVersion_; }

    const Expectations& expectations() const { return expectations_; }
    Expectations& expectations() { return expectations_; }
    const Graph& graph() const { return graph_; }
    Graph& graph() { return graph_; }

    // Keeps the indexes in step with one change; called for every change in order.
    void onChange(api::Kind kind, const api::Versioned& before, const api::Versioned& now);
    // Takes over the informers' tables of the kinds that have changed; called before anybody looks.
    void refresh(const api::Client& client);

private:
    struct Controlled {
        static constexpr bool relocatable = true;
        std::uint64_t owner = 0; // of the controller's uid
        api::Kind kind = api::Kind::Other;
        Text ns;
        std::int64_t order = 0;
        Text name;
        friend auto operator<=>(const Controlled&, const Controlled&) = default;
    };
    struct Reference {
        static constexpr bool relocatable = true;
        api::Kind kind = api::Kind::Other;
        Key target;
        Key from;
        friend auto operator<=>(const Reference&, const Reference&) = default;
    };
    struct OnNode {
        static constexpr bool relocatable = true;
        std::uint64_t node = 0; // of its name
        Text ns;
        Text name;
        friend auto operator<=>(const OnNode&, const OnNode&) = default;
    };
    static std::uint64_t hashOf(std::string_view text);
    static Controlled controlledKey(const api::Object& object);
    void noteReferences(api::Kind kind, const api::Versioned& before, const api::Versioned& now);
    void tally(const Controlled& key, const Owned& owned, int sign);

    static constexpr auto kinds = static_cast<std::size_t>(api::Kind::Count);
    sim::CowVector<store::Table, 8> tables_; // by kind
    std::bitset<kinds> changed_;             // since the last refresh
    sim::PersistentMap<Controlled, Owned> controlled_;
    KeyMap<PodTally> tallies_; // by namespace and uid of the controller
    sim::PersistentMap<OnNode, api::Versioned> onNode_;
    sim::PersistentMap<Reference, Nothing> references_;
    std::uint64_t zonesVersion_ = 0;
    Expectations expectations_;
    Graph graph_;
};

} // namespace maqueta::controllers
