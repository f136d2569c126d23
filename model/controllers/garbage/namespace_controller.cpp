#include "controllers/garbage/namespace_controller.h"

#include "base/strings.h"
#include "controllers/garbage/collection.h"
#include "controllers/loop/step.h"

#include <algorithm>
#include <map>
#include <set>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Namespace;
using api::Versioned;

// Time for API servers to hear of the deletion before the content is counted.
constexpr sim::Duration deletionDelay = sim::seconds(5);
// Seconds that a finalizer is given before the namespace is looked at again.
constexpr std::int64_t finalizerEstimate = 15;

// Owners come before what they own: custom objects, workloads, pods. Kubernetes has no fixed order.
std::vector<Collection> contentOfNamespace(const Seen& seen, const Text& ns, api::Version version) {
    std::vector<Collection> content;
    seen.forEach(Kind::CustomResourceDefinition, {}, [&](const Versioned& definition) {
        const auto custom = api::definedBy(*definition.object);
        if (custom && custom->namespaced && api::mayBeCustom(custom->group + "/v1", custom->kind))
            content.emplace_back(*custom, ns);
    });
    for (const bool core : {false, true})
        for (const api::KindInfo& kind : api::kindsServedBy(version))
            if (kind.namespaced && kind.group.empty() == core) content.emplace_back(kind.kind, ns);
    return content;
}

// "/v1, Resource=pods"
std::string gvrOf(const Collection& collection) {
    const std::string version = collection.kind == Kind::Other
                                    ? collection.apiVersion.str()
                                    : std::string(api::info(collection.kind).apiVersion());
    return (version == "v1" ? "/v1" : version) +
           ", Resource=" + collection.resource.substr(0, collection.resource.find('.'));
}

// What is left in the namespace.
struct Remaining {
    std::map<std::string, int> kinds;      // "pods.": how many
    std::map<std::string, int> finalizers; // by name
    std::set<std::string> failures;
    std::int64_t estimate = 0; // seconds until all may have gone
};

// Pods are given their grace, and finalizers a fixed time. Whatever else remains is a failure.
void count(Remaining& left, const Collection& collection, const std::vector<Versioned>& objects,
           sim::Duration sinceDeletion) {
    if (objects.empty()) return;
    std::int64_t grace = 0;
    bool held = false;
    for (const Versioned& v : objects) {
        ++left.kinds[collection.resource];
        for (const Text& finalizer : *v->meta.finalizers) ++left.finalizers[finalizer.str()];
        held = held || !v->meta.finalizers->empty();
        if (const auto* pod = api::objectCast<api::Pod>(v.object); pod && !pod->finished())
            grace = std::max(grace, pod->spec->terminationGracePeriodSeconds.value_or(0));
    }
    if (sinceDeletion < sim::seconds(grace))
        left.estimate = std::max(left.estimate, grace);
    else if (held)
        left.estimate = std::max(left.estimate, finalizerEstimate);
    else
        left.failures.insert("unexpected items still remain in namespace: " + collection.ns +
                             " for gvr: " + gvrOf(collection));
}

std::string listed(const std::map<std::string, int>& counts, const char* between) {
    std::string text;
    for (const auto& [name, number] : counts) {
        if (!text.empty()) text += ", ";
        text += name + between + std::to_string(number) + " resource instances";
    }
    return text;
}

void setConditions(Namespace& ns, const Remaining& left, sim::Time now) {
    const auto set = [&](std::string_view type, bool problem, std::string_view reason,
                         const std::string& message) {
        api::setCondition(ns.conditions,
                          {type, api::conditionStatus(problem), reason, message, now});
    };
    set("NamespaceDeletionDiscoveryFailure", false, "ResourcesDiscovered",
        "All resources successfully discovered");
    set("NamespaceDeletionGroupVersionParsingFailure", false, "ParsedGroupVersions",
        "All legacy kube types successfully parsed");
    const std::string failures = base::joined(left.failures, ", ");
    if (failures.empty())
        set("NamespaceDeletionContentFailure", false, "ContentDeleted",
            "All content successfully deleted, may be waiting on finalization");
    else
        set("NamespaceDeletionContentFailure", true, "ContentDeletionFailed",
            "Failed to delete all resource types, " + std::to_string(left.failures.size()) +
                " remaining: " + failures);
    if (left.kinds.empty())
        set("NamespaceContentRemaining", false, "ContentRemoved",
            "All content successfully removed");
    else
        set("NamespaceContentRemaining", true, "SomeResourcesRemain",
            "Some resources are remaining: " + listed(left.kinds, " has "));
    if (left.finalizers.empty())
        set("NamespaceFinalizersRemaining", false, "ContentHasNoFinalizers",
            "All content-preserving finalizers finished");
    else
        set("NamespaceFinalizersRemaining", true, "SomeFinalizersRemain",
            "Some content in the namespace has finalizers remaining: " +
                listed(left.finalizers, " in "));
}

// Deletes what there is of each kind, one after the other, and looks what is left of it
// (deletion/namespaced_resources_deleter.go).
Outcome empty(Sync& sync, const Namespace& ns, Remaining& left) {
    for (const Collection& collection :
         contentOfNamespace(sync.seen(), ns.meta.name, sync.step().state().options.version)) {
        std::vector<Versioned> objects;
        std::string failure;
        if (deleteCollection(sync, collection, objects, failure) == Outcome::Waiting)
            return Outcome::Waiting;
        if (!failure.empty()) left.failures.insert(failure);
        count(left, collection, objects, sync.now() - ns.meta.deletionTime.value_or(sync.now()));
    }
    return Outcome::Done;
}

} // namespace

void onChangeForNamespaces(Step& step, Kind kind, const Versioned& /*before*/,
                           const Versioned& now) {
    if (kind == Kind::Namespace && now && now->meta.terminating())
        step.addAfter(Loop::Namespace, {{}, now->meta.name}, deletionDelay);
}

Outcome reconcileNamespace(Sync& sync) {
    const Text& name = sync.key().name;
    const Answer* live = sync.get(Kind::Namespace, {}, name);
    if (!live || !live->ok()) return doneIfOkOrGone(live);
    const Namespace& ns = live->object.as<Namespace>();
    if (!ns.meta.terminating() || ns.specFinalizers->empty()) return Outcome::Done;

    Remaining left;
    if (const Outcome o = empty(sync, ns, left); o != Outcome::Done) return o;
    base::Ref<Namespace> copy = api::mutableCopy(ns);
    copy->terminatingPhase = true;
    setConditions(*copy, left, sync.now());
    std::int64_t version = live->object.resourceVersion;
    if (!ns.terminatingPhase || *copy->conditions != *ns.conditions) {
        const Answer* written =
            sync.ask([&] { return updateRequest(copy, version, api::Subresource::Status); });
        if (!written || !written->ok()) return doneIfOkOrGone(written);
        version = written->object.resourceVersion;
    }
    if (!left.failures.empty()) return Outcome::Failed;
    if (!left.kinds.empty()) {
        sync.requeueAfter(sim::seconds(left.estimate / 2 + 1));
        return Outcome::Done;
    }
    const Answer* finalized = sync.ask([&] {
        base::Ref<Namespace> last = api::mutableCopy(*copy);
        std::erase_if(last->specFinalizers.write(),
                      [](const Text& f) { return f == api::names::finalizerKubernetes; });
        return updateRequest(last, version, api::Subresource::Finalize);
    });
    if (!finalized) return Outcome::Waiting;
    if (!finalized->ok() && !finalized->notFound()) return Outcome::Failed;
    sync.note(NamespaceFinalized{name});
    return Outcome::Done;
}

} // namespace maqueta::controllers
