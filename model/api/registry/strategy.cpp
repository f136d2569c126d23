#include "api/registry/strategy.h"

#include "api/codec/typed.h"
#include "api/defaulting/defaults.h"
#include "api/digest.h"
#include "api/names.h"
#include "api/validation/name_rules.h"
#include "base/strings.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace maqueta::api::registering {
namespace {

using base::Json;

template <class T>
const T& as(const Object& object) {
    return objectAs<T>(object);
}
template <class T>
T& as(Object& object) {
    return static_cast<T&>(object);
}

bool sameTree(const base::JsonRef& a, const base::JsonRef& b) {
    return a == b || (a && b && a->value == b->value);
}

bool sameTemplate(const sim::Cow<PodTemplate>& a, const sim::Cow<PodTemplate>& b) {
    if (a.shares(b)) return true;
    return fingerprintOf(*a) == fingerprintOf(*b);
}

bool sameSpec(const ReplicaSet& a, const ReplicaSet& b) {
    return a.replicas == b.replicas && a.minReadySeconds == b.minReadySeconds &&
           a.selector == b.selector && sameTemplate(a.podTemplate, b.podTemplate) &&
           sameTree(a.specRest, b.specRest);
}

// Annotations count, too: a rollback may be in them.
bool sameSpec(const Deployment& a, const Deployment& b) {
    return a.replicas == b.replicas && a.minReadySeconds == b.minReadySeconds &&
           a.progressDeadlineSeconds == b.progressDeadlineSeconds &&
           a.revisionHistoryLimit == b.revisionHistoryLimit && a.paused == b.paused &&
           a.selector == b.selector && a.strategy == b.strategy && a.maxSurge == b.maxSurge &&
           a.maxUnavailable == b.maxUnavailable && sameTemplate(a.podTemplate, b.podTemplate) &&
           sameTree(a.specRest, b.specRest) && a.meta.annotations == b.meta.annotations;
}

bool sameSpec(const Pod& a, const Pod& b) {
    return a.spec.shares(b.spec) || codec::treeOf(a.spec) == codec::treeOf(b.spec);
}

// Says whether `b` has every part of `a` but its metadata and status.
bool hasPartsOf(const base::JsonRef& a, const base::JsonRef& b) {
    if (!a) return true;
    for (const auto& [name, part] : a->value.items())
        if (name != "status" && name != "metadata" &&
            !(b && b->value.contains(name) && b->value[name] == part))
            return false;
    return true;
}

template <class T>
bool sameSpec(const T& a, const T& b) {
    if constexpr (std::is_same_v<T, Kept>) return true; // all of it is in the rest
    return codec::at(codec::structToJson(a), "spec") == codec::at(codec::structToJson(b), "spec");
}

bool sameSpecs(const Object& a, const Object& b) {
    // The controller joins a slice from shared parts, and reading it would write it out.
    const auto isAllSpec = [](const Object& slice) {
        return slice.rest && !slice.rest.contains("metadata") && !slice.rest.contains("status");
    };
    if (a.kind == Kind::EndpointSlice && isAllSpec(a) && isAllSpec(b))
        return a.rest.digest() == b.rest.digest();
    const bool same =
        asItsKind(a, [&]<class T>(const T& before) { return sameSpec(before, as<T>(b)); });
    return same && (a.rest == b.rest || (hasPartsOf(a.rest, b.rest) && hasPartsOf(b.rest, a.rest)));
}

Condition gated(sim::Time since) {
    Condition c;
    c.lastTransitionTime = since;
    c.type = "PodScheduled";
    c.status = ConditionStatus::False;
    c.reason = "SchedulingGated";
    c.message = "Scheduling is blocked due to non-empty scheduling gates";
    return c;
}

// A new object has no status yet, unless it stands here.
template <class T>
void prepare(T& object) {
    object.status = {};
}
void prepare(Node&) {}
void prepare(Lease&) {}
void prepare(Event&) {}
void prepare(Kept&) {}
void prepare(Pod& pod) {
    pod.status = {};
    pod.status.qosClass = qosClassOf(*pod.spec);
    if (!pod.spec->schedulingGates.empty())
        setCondition(pod.status.conditions, gated(pod.meta.creationTime));
}

Json localApiStatus(sim::Time since) {
    const Json available{{"type", "Available"},
                         {"status", "True"},
                         {"lastTransitionTime", sim::rfc3339(since)},
                         {"reason", "Local"},
                         {"message", "Local APIServices are always available"}};
    return {{"conditions", Json::array({available})}};
}

void prepare(Namespace& ns) {
    ns.terminatingPhase = false;
    ns.conditions = {};
    ns.meta.labels.set("kubernetes.io/metadata.name",
                       ns.meta.name); // The name may have been generated.
    const auto& finalizers = *ns.specFinalizers;
    if (!base::isAmong(names::finalizerKubernetes, finalizers))
        ns.specFinalizers.write().emplace_back(names::finalizerKubernetes);
}

// The status of a kind is a member of that name, unless it stands here.
template <class T>
void copyStatusOf(const T& from, T& to) {
    to.status = from.status;
}
void copyStatusOf(const Node& from, Node& to) {
    to.capacity = from.capacity;
    to.allocatable = from.allocatable;
    to.conditions = from.conditions;
    to.addresses = from.addresses;
    to.images = from.images;
    to.statusRest = from.statusRest;
}
void copyStatusOf(const Namespace& from, Namespace& to) {
    to.terminatingPhase = from.terminatingPhase;
    to.conditions = from.conditions;
}
void copyStatusOf(const Lease&, Lease&) {}
void copyStatusOf(const Event&, Event&) {}
void copyStatusOf(const Kept&, Kept&) {} // it is in the rest

void copyStatus(const Object& from, Object& to) {
    asItsKind(to, [&]<class T>(T& typed) { copyStatusOf(as<T>(from), typed); });
    setPart(to.rest, "status", partOf(from.rest, "status"));
}

bool statusKeepsMeta(Kind kind) {
    return kind == Kind::APIService || kind == Kind::FlowSchema ||
           kind == Kind::PriorityLevelConfiguration || kind == Kind::ValidatingAdmissionPolicy ||
           kind == Kind::VolumeAttachment;
}

// What a write of the status makes: `before` with another status and other metadata.
base::Ref<Object> withStatus(const Object& before, const Object& now) {
    base::Ref<Object> object = before.copy();
    object->meta = now.meta;
    setPart(object->rest, "metadata", partOf(now.rest, "metadata"));
    copyStatus(now, *object);
    if (object->kind == Kind::Pod) {
        // Old kubelets got the owners wrong.
        object->meta.owners = before.meta.owners;
        object->meta.deletionTime = before.meta.deletionTime;
        as<Pod>(*object).status.qosClass = as<Pod>(before).status.qosClass;
    } else if (object->kind == Kind::Deployment) {
        object->meta.labels = before.meta.labels;
    } else if (statusKeepsMeta(object->kind)) {
        object->meta = before.meta;
    }
    return object;
}

// What people may not change by writing it.
void keepMeta(const ObjectMeta& before, ObjectMeta& now) {
    if (now.uid.empty()) now.uid = before.uid;
    now.creationTime = before.creationTime;
    now.generation = before.generation;
    if (before.deletionTime) now.deletionTime = before.deletionTime;
    if (before.deletionGraceSeconds) now.deletionGraceSeconds = before.deletionGraceSeconds;
    if (now.generateName.empty()) now.generateName = before.generateName;
}

// A Job knows its pods by its own uid, unless it says that it has a selector of its own
// (pkg/registry/batch/job/strategy.go, generateSelector).
void selectByUid(Object& job) {
    Json content = job.rest ? job.rest->value : Json::object();
    Json& spec = content["spec"];
    if (codec::flagAt(spec, "manualSelector")) return;
    // A Job without labels takes those of its template. Where the template has none either, that
    // happens after validation, so a name that is no label's value is refused only once.
    Json& labels = spec["template"]["metadata"]["labels"];
    const bool takesLabels =
        job.meta.labels.empty() && (!labels.empty() || labelValueErrors(job.meta.name).empty());
    const std::string name = job.meta.name.str(), uid = job.meta.uid.str();
    for (const char* prefix : {"batch.kubernetes.io/", ""}) {
        labels.emplace(std::string(prefix) + "controller-uid", uid);
        labels.emplace(std::string(prefix) + "job-name", name);
    }
    spec["selector"]["matchLabels"].emplace("batch.kubernetes.io/controller-uid", uid);
    if (takesLabels) codec::readInto(labels, job.meta.labels);
    job.rest = base::shareJson(std::move(content));
}

// Kubernetes' first DaemonSets counted their templates; pods and clients still read it.
void countTemplate(ObjectMeta& meta, std::int64_t number) {
    meta.annotations.set(names::templateGeneration, std::to_string(number));
}

void countTemplateAgain(const Object& before, Object& now) {
    const Text* known = before.meta.annotations.find(names::templateGeneration);
    std::int64_t number = 1;
    if (known) std::from_chars(known->view().data(), known->view().data() + known->size(), number);
    const bool changed = codec::at(partOf(before.rest, "spec"), "template") !=
                         codec::at(partOf(now.rest, "spec"), "template");
    countTemplate(now.meta, number + changed);
}

} // namespace

const Json& partOf(const base::JsonRef& rest, const char* part) {
    return codec::at(codec::valueOf(rest), part);
}

void setPart(base::JsonRef& rest, const char* part, const Json& value) {
    if (partOf(rest, part) == value) return;
    Json tree = rest ? rest->value : Json::object();
    if (value.is_null())
        tree.erase(part);
    else
        tree[part] = value;
    rest = tree.empty() ? base::JsonRef() : base::shareJson(std::move(tree));
}

void prepareNew(Object& object) {
    object.meta.deletionTime.reset();
    object.meta.deletionGraceSeconds.reset();
    if (info(object.kind).has(Trait::Generations)) object.meta.generation = 1;
    asItsKind(object, [](auto& typed) { prepare(typed); });
    // A node brings its status; of other kinds controllers write it.
    if (info(object.kind).has(Trait::Status) && object.kind != Kind::Node)
        setPart(object.rest, "status", {});
    if (object.kind == Kind::DaemonSet) countTemplate(object.meta, 1);
    if (object.kind == Kind::Job) selectByUid(object);
    if (object.kind == Kind::APIService && !partOf(object.rest, "spec").contains("service"))
        setPart(object.rest, "status", localApiStatus(object.meta.creationTime));
    const bool claim = object.kind == Kind::PersistentVolumeClaim;
    if (claim || object.kind == Kind::PersistentVolume) {
        Json status = {{"phase", "Pending"}};
        if (!claim) status["lastPhaseTransitionTime"] = sim::rfc3339(object.meta.creationTime);
        setPart(object.rest, "status", status);
    }
}

void prepareChanged(const Object& before, base::Ref<Object>& now, Subresource sub) {
    keepMeta(before.meta, now->meta);
    if (sub == Subresource::Status || sub == Subresource::Approval) {
        now = withStatus(before, *now);
        return;
    }
    if (info(now->kind).has(Trait::Status)) copyStatus(before, *now);
    if (now->kind == Kind::Namespace && sub != Subresource::Finalize)
        as<Namespace>(*now).specFinalizers = as<Namespace>(before).specFinalizers;
    if (now->kind == Kind::DaemonSet) countTemplateAgain(before, *now);
    // A driver counts from 0, and the labels of a slice say whose it is.
    if (now->kind == Kind::PriorityClass) return; // Stays at its first generation.
    const bool counts = info(now->kind).has(Trait::Generations) || now->kind == Kind::CSIDriver ||
                        (now->kind == Kind::Pod && before.meta.generation > 0);
    const bool moved = now->kind == Kind::EndpointSlice && now->meta.labels != before.meta.labels;
    if (moved || (counts && !sameSpecs(before, *now))) ++now->meta.generation;
}

} // namespace maqueta::api::registering
