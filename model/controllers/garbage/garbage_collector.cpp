#include "controllers/garbage/garbage_collector.h"

#include "api/discovery.h"
#include "api/import_marks.h"
#include "api/kinds/kept.h"
#include "api/names.h"
#include "base/strings.h"
#include "controllers/loop/step.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::OwnerReference;
using api::Versioned;

Graph& graphOf(Step& step) {
    return step.state().seen.graph();
}

void addToDelete(Step& step, const Text& uid) {
    step.add(Loop::GarbageDelete, {{}, uid});
}

// An owner that was not seen yet: asked for later, because it may be gone.
void addVirtual(Step& step, const api::Object& dependent, const OwnerReference& ref) {
    GraphNode& node = graphOf(step).write(ref.uid);
    node.kind = api::findKind(ref.apiVersion, ref.kind);
    node.apiVersion = ref.apiVersion;
    node.kindName = ref.kind;
    node.name = ref.name;
    if (node.kind == Kind::Other || api::info(node.kind).namespaced) node.ns = dependent.meta.ns;
    node.isVirtual = true;
    addToDelete(step, ref.uid);
}

void reportInvalidNamespace(Step& step, const api::Object& dependent, const OwnerReference& ref) {
    const std::string ns = dependent.meta.ns.str();
    step.event(Component::GarbageCollector, referenceTo(dependent), "Warning",
               "OwnerRefInvalidNamespace",
               "ownerRef [" + ref.apiVersion + "/" + ref.kind.str() + ", namespace: " + ns +
                   ", name: " + ref.name.str() + ", uid: " + ref.uid.str() +
                   "] does not exist in namespace \"" + ns + "\"");
}

// A reference that does not lead to the object of its uid may leave the dependent without an owner.
void connect(Step& step, const api::Object& object, const OwnerReference& ref) {
    if (const GraphNode* owner = graphOf(step).find(ref.uid)) {
        const bool elsewhere = !owner->ns.empty() && owner->ns != object.meta.ns;
        const bool misnamed = owner->name != ref.name || (owner->kind != Kind::Other &&
                                                          api::info(owner->kind).name != ref.kind);
        if (elsewhere && !owner->isVirtual) reportInvalidNamespace(step, object, ref);
        // An unseen owner has the namespace of the first who named it, which may have been none.
        const bool unplaced = owner->isVirtual && owner->ns != object.meta.ns;
        if (elsewhere || misnamed || unplaced) addToDelete(step, object.meta.uid);
    } else if (!api::isOutside(object.meta, ref)) {
        addVirtual(step, object, ref);
    }
    graphOf(step).connect(object.meta.uid, ref.uid);
}

bool names(const Owners& owners, const Text& uid) {
    return base::findBy(*owners, &OwnerReference::uid, uid);
}

void updateOwners(Step& step, const api::Object& object, const Owners& before) {
    const Owners& now = object.meta.owners;
    for (const OwnerReference& ref : *before) {
        // An owner that waited for this object need not any more.
        if (ref.blockOwnerDeletion && !base::isAmong(ref, *now)) addToDelete(step, ref.uid);
        if (!names(now, ref.uid)) graphOf(step).disconnect(object.meta.uid, ref.uid);
    }
    for (const OwnerReference& ref : *now)
        if (!names(before, ref.uid)) connect(step, object, ref);
}

bool startsWaiting(const api::Object* before, const api::Object& now, std::string_view finalizer) {
    const bool was = before && before->meta.terminating() && before->meta.hasFinalizer(finalizer);
    return !was && now.meta.terminating() && now.meta.hasFinalizer(finalizer);
}

void processTransitions(Step& step, const api::Object* before, const api::Object& now) {
    const Text& uid = now.meta.uid;
    if (startsWaiting(before, now, api::names::finalizerOrphan)) {
        step.add(Loop::GarbageOrphan, {{}, uid});
    } else if (startsWaiting(before, now, api::names::finalizerForeground)) {
        graphOf(step).write(uid).deletingDependents = true;
        for (const Text& dependent : graphOf(step).dependentsOf(uid)) addToDelete(step, dependent);
        addToDelete(step, uid);
    }
}

void onGone(Step& step, const Text& uid) {
    Graph& graph = graphOf(step);
    const GraphNode* node = graph.find(uid);
    if (!node) return;
    const Owners owners = node->owners;
    const Graph::Address address{uid, node->ns, node->name, node->kind};
    graph.remove(uid);
    const std::vector<Text> dependents = graph.dependentsOf(uid);
    if (!dependents.empty()) graph.rememberAbsent(address);
    for (const Text& dependent : dependents) addToDelete(step, dependent);
    for (const OwnerReference& ref : *owners) {
        const GraphNode* owner = graph.find(ref.uid);
        if (owner && owner->deletingDependents) addToDelete(step, ref.uid);
    }
}

void onThere(Step& step, const api::Object* before, const api::Object& now) {
    Graph& graph = graphOf(step);
    const Text& uid = now.meta.uid;
    const GraphNode* known = graph.find(uid);
    const Owners owners = known ? known->owners : Owners();
    GraphNode& node = graph.write(uid);
    node.kind = now.kind;
    if (now.kind == Kind::Other) {
        node.apiVersion = api::objectAs<api::Kept>(now).apiVersion;
        node.kindName = api::objectAs<api::Kept>(now).kindName;
    }
    node.ns = now.meta.ns;
    node.name = now.meta.name;
    node.isVirtual = false;
    node.owners = now.meta.owners;
    node.beingDeleted = node.beingDeleted || now.meta.terminating();
    updateOwners(step, now, owners);
    processTransitions(step, before, now);
}

bool sameForGarbage(const api::ObjectMeta& a, const api::ObjectMeta& b) {
    return a.uid == b.uid && a.terminating() == b.terminating() &&
           (a.owners.shares(b.owners) || *a.owners == *b.owners) &&
           (a.finalizers.shares(b.finalizers) || *a.finalizers == *b.finalizers);
}

RequestDraft aboutNode(RequestDraft request, const GraphNode& node) {
    return withCustomKind(std::move(request), node.apiVersion, node.kindName);
}

RequestDraft getNode(const GraphNode& node) {
    return aboutNode(getRequest(node.kind, node.ns, node.name), node);
}

struct Classified {
    std::vector<OwnerReference> solid, dangling, waiting;
};

// Returns nothing for a kind that the API does not serve.
std::optional<bool> isNamespaced(const Seen& seen, const Text& apiVersion, const Text& kindName) {
    if (const Kind kind = api::servedKind(apiVersion, kindName); kind != Kind::Other)
        return api::info(kind).namespaced;
    std::optional<bool> namespaced;
    seen.forEach(Kind::CustomResourceDefinition, {}, [&](const Versioned& definition) {
        const auto custom = api::definedBy(*definition.object);
        if (custom && custom->serves(apiVersion, kindName)) namespaced = custom->namespaced;
    });
    return namespaced;
}

// Finds out which owners are there, which are gone, and which wait for their dependents to go.
// Returns an outcome when the reconcile ends here: an owner that cannot be looked up keeps the
// object. Its kind may be defined later, but no object outside a namespace can have one inside.
std::optional<Outcome> classify(Sync& sync, const api::Object& object, Classified& result) {
    const Graph& graph = sync.seen().graph();
    for (const OwnerReference& ref : *object.meta.owners) {
        if (api::isOutside(object.meta, ref)) {
            result.solid.push_back(ref);
            continue;
        }
        const Kind kind = api::findKind(ref.apiVersion, ref.kind);
        if (graph.isAbsent({ref.uid, {}, ref.name, kind}) ||
            graph.isAbsent({ref.uid, object.meta.ns, ref.name, kind})) {
            result.dangling.push_back(ref);
            continue;
        }
        const auto namespaced = isNamespaced(sync.seen(), ref.apiVersion, ref.kind);
        if (!namespaced) return Outcome::Failed;
        if (*namespaced && object.meta.ns.empty()) return Outcome::Done;
        const Text ns = *namespaced ? object.meta.ns : Text();
        const Answer* owner = sync.ask([&] {
            return withCustomKind(getRequest(kind, ns, ref.name), ref.apiVersion, ref.kind);
        });
        if (!owner) return Outcome::Waiting;
        if (!owner->ok() && !owner->notFound()) return Outcome::Failed;
        if (owner->notFound() || owner->object->meta.uid != ref.uid) {
            if (sync.live()) graphOf(sync.step()).rememberAbsent({ref.uid, ns, ref.name, kind});
            result.dangling.push_back(ref);
        } else if (owner->object->meta.terminating() &&
                   owner->object->meta.hasFinalizer(api::names::finalizerForeground)) {
            result.waiting.push_back(ref);
        } else {
            result.solid.push_back(ref);
        }
    }
    return std::nullopt;
}

// Custom objects take no strategic merge patch. This one fails when the list has changed meanwhile.
base::Json withoutOwnersByIndex(const GraphNode& node, const std::vector<Text>& owners) {
    base::Json patch = base::Json::array();
    for (std::size_t i = node.owners->size(); i-- > 0;) {
        const Text& owner = (*node.owners)[i].uid;
        if (!base::isAmong(owner, owners)) continue;
        const std::string path = "/metadata/ownerReferences/" + std::to_string(i);
        patch.push_back({{"op", "test"}, {"path", path + "/uid"}, {"value", owner.view()}});
        patch.push_back({{"op", "remove"}, {"path", path}});
    }
    return patch;
}

RequestDraft patchNode(const Text& uid, const GraphNode& node, const std::vector<Text>& owners) {
    if (node.kind == Kind::Other)
        return aboutNode(patchRequest(node.kind, node.ns, node.name, api::PatchType::Json,
                                      withoutOwnersByIndex(node, owners)),
                         node);
    return patchRequest(node.kind, node.ns, node.name, api::PatchType::StrategicMerge,
                        withoutOwners(uid, owners));
}

Outcome removeFinalizer(Sync& sync, const GraphNode& node, std::string_view finalizer) {
    const Answer* live = sync.ask([&] { return getNode(node); });
    if (!live || !live->ok()) return doneIfOkOrGone(live);
    if (!live->object->meta.hasFinalizer(finalizer)) return Outcome::Done;
    const Answer* answer = sync.ask([&] {
        base::Ref<api::Object> copy = live->object->copy();
        std::erase_if(copy->meta.finalizers.write(),
                      [&](const Text& name) { return name == finalizer; });
        return aboutNode(updateRequest(copy, live->object.resourceVersion), node);
    });
    return doneIfOkOrGone(answer);
}

Outcome deleteObject(Sync& sync, const api::Object& object, const std::vector<OwnerReference>& gone,
                     api::Propagation propagation) {
    const Answer* answer = sync.ask([&] {
        const auto& custom = api::objectAs<api::Kept>(object);
        return withCustomKind(deleteRequest(object.kind, object.meta.ns, object.meta.name,
                                            {.propagation = propagation, .uid = object.meta.uid}),
                              custom.apiVersion, custom.kindName);
    });
    if (!answer) return Outcome::Waiting;
    if (answer->ok() && !gone.empty())
        sync.note(OrphanCollected{object.kind, object.meta.ns, object.meta.name, gone.front().kind,
                                  gone.front().name});
    // A conflict is another object of the same name: this one is gone.
    return answer->ok() || answer->notFound() || answer->code == 409 ? Outcome::Done
                                                                     : Outcome::Failed;
}

// Deleted in the foreground: its turn comes when those that block it are gone.
Outcome deleteDependents(Sync& sync, const Text& uid, const GraphNode& node) {
    const std::vector<Text> blocking = sync.seen().graph().blockingDependentsOf(uid);
    if (blocking.empty()) return removeFinalizer(sync, node, api::names::finalizerForeground);
    if (!sync.live()) return Outcome::Done;
    for (const Text& dependent : blocking) {
        const GraphNode* d = sync.seen().graph().find(dependent);
        if (d && !d->deletingDependents) addToDelete(sync.step(), dependent);
    }
    return Outcome::Done;
}

// Objects that own each other in a circle would wait for each other for ever.
Outcome unblockOwners(Sync& sync, const GraphNode& node, const api::Object& live) {
    base::Json patch = base::Json::array();
    for (std::size_t i = 0; i < live.meta.owners->size(); ++i) {
        const OwnerReference& ref = (*live.meta.owners)[i];
        if (!ref.blockOwnerDeletion) continue;
        const std::string path = "/metadata/ownerReferences/" + std::to_string(i);
        patch.push_back({{"op", "test"}, {"path", path + "/uid"}, {"value", ref.uid.view()}});
        patch.push_back({{"op", "add"}, {"path", path + "/blockOwnerDeletion"}, {"value", false}});
    }
    const Answer* answer = sync.ask([&] {
        return aboutNode(
            patchRequest(node.kind, node.ns, node.name, api::PatchType::Json, std::move(patch)),
            node);
    });
    return doneIfOk(answer);
}

Outcome deleteByOwners(Sync& sync, const Text& uid, const GraphNode& node,
                       const api::Object& live) {
    Classified owners;
    if (const auto outcome = classify(sync, live, owners)) return *outcome;
    const Graph& graph = sync.seen().graph();
    if (!owners.solid.empty()) {
        std::vector<Text> drop;
        for (const OwnerReference& ref : owners.dangling) drop.push_back(ref.uid);
        for (const OwnerReference& ref : owners.waiting) drop.push_back(ref.uid);
        if (drop.empty()) return Outcome::Done;
        const Answer* answer = sync.ask([&] { return patchNode(uid, node, drop); });
        return doneIfOkOrGone(answer);
    }
    const std::vector<Text> dependents = graph.dependentsOf(uid);
    if (!owners.waiting.empty() && !dependents.empty()) {
        const auto waits = [&](const Text& dependent) {
            const GraphNode* found = graph.find(dependent);
            return found && found->deletingDependents;
        };
        if (std::any_of(dependents.begin(), dependents.end(), waits))
            if (const Outcome o = unblockOwners(sync, node, live); o != Outcome::Done) return o;
        return deleteObject(sync, live, owners.waiting, api::Propagation::Foreground);
    }
    api::Propagation propagation = api::Propagation::Background;
    if (live.meta.hasFinalizer(api::names::finalizerOrphan))
        propagation = api::Propagation::Orphan;
    else if (live.meta.hasFinalizer(api::names::finalizerForeground))
        propagation = api::Propagation::Foreground;
    return deleteObject(sync, live, owners.waiting.empty() ? owners.dangling : owners.waiting,
                        propagation);
}

} // namespace

void onChangeForGarbage(Step& step, Kind /*kind*/, const Versioned& before, const Versioned& now) {
    if (before && now && sameForGarbage(before->meta, now->meta)) return;
    if (before && (!now || before->meta.uid != now->meta.uid)) onGone(step, before->meta.uid);
    if (!now) return;
    const bool same = before && before->meta.uid == now->meta.uid;
    onThere(step, same ? before.object.get() : nullptr, *now.object);
}

Outcome reconcileGarbageDelete(Sync& sync) {
    const Text& uid = sync.key().name;
    const GraphNode* found = sync.seen().graph().find(uid);
    if (!found) return Outcome::Done;
    const GraphNode& node = *found;
    if (node.beingDeleted && !node.deletingDependents) return Outcome::Done;
    if (!node.isVirtual && !node.deletingDependents && node.owners->empty()) return Outcome::Done;
    if (node.isVirtual) {
        const auto namespaced = isNamespaced(sync.seen(), node.apiVersion, node.kindName);
        if (!namespaced) return Outcome::Failed;
        if (*namespaced && node.ns.empty()) return Outcome::Done;
    }
    const Answer* live = sync.ask([&] { return getNode(node); });
    if (!live) return Outcome::Waiting;
    if (!live->ok() && !live->notFound()) return Outcome::Failed;
    if (live->notFound() || live->object->meta.uid != uid) {
        if (sync.live()) onGone(sync.step(), uid);
        return Outcome::Done;
    }
    if (node.deletingDependents) return deleteDependents(sync, uid, node);
    if (live->object->meta.owners->empty()) return Outcome::Done;
    return deleteByOwners(sync, uid, node, *live->object.object);
}

Outcome reconcileGarbageOrphan(Sync& sync) {
    const Text& uid = sync.key().name;
    const Graph& graph = sync.seen().graph();
    const GraphNode* node = graph.find(uid);
    if (!node) return Outcome::Done;
    std::vector<Text> dependents;
    for (const Text& dependent : graph.dependentsOf(uid))
        if (graph.find(dependent)) dependents.push_back(dependent);
    const auto answers = sync.askAll(dependents.size(), [&](std::size_t i) {
        return patchNode(dependents[i], *graph.find(dependents[i]), {uid});
    });
    if (!answers) return Outcome::Waiting;
    for (const Answer& answer : *answers)
        if (!answer.ok() && !answer.notFound()) return Outcome::Failed;
    return removeFinalizer(sync, *node, api::names::finalizerOrphan);
}

} // namespace maqueta::controllers
