#include "story/wording/request_results.h"

#include "base/quantity.h"
#include "base/strings.h"
#include "picture/words/workload_trouble.h"
#include "story/judging/request_goals.h"
#include "story/judging/visit_checks.h"
#include "story/words.h"
#include "story/workload_pods.h"

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::BeatKind;
using cluster::MachinePicture;
using cluster::Picture;
namespace field = cluster::field;

// People expect more of some kinds than they do.
const char* purposeOf(std::string_view kind, bool gone) {
    const bool isRead = kind == "ConfigMap" || kind == "Secret";
    if (gone && kind == "NetworkPolicy")
        return MAQUETA_TEXT("Story", "It limits no connection any more.");
    if (gone)
        return isRead ? MAQUETA_TEXT(
                            "Story",
                            "Pods that use it run on. But a new pod that needs it cannot start.")
                      : nullptr;
    if (isRead)
        return MAQUETA_TEXT("Story", "Pods can refer to it. A container that runs keeps the "
                                     "environment that it started with.");
    if (kind == "ResourceQuota" || kind == "LimitRange")
        return MAQUETA_TEXT("Story", "It applies to new pods. Those that exist stay as they are.");
    if (kind == "PodDisruptionBudget")
        return MAQUETA_TEXT(
            "Story", "It limits evictions, as in a drain. It prevents no deletion and no failure.");
    if (kind == "NetworkPolicy")
        return MAQUETA_TEXT("Story",
                            "It decides which connections its pods may have, and stops no pod.");
    if (kind == "PersistentVolumeClaim")
        return MAQUETA_TEXT("Story", "It asks for a volume, which pods can name.");
    if (kind == "Ingress")
        return MAQUETA_TEXT(
            "Story",
            "Its rules lead requests to Services. The Traffic view shows whether they arrive.");
    if (kind == "HorizontalPodAutoscaler")
        return MAQUETA_TEXT("Story",
                            "It measures the load at intervals, and adjusts the number of pods.");
    if (kind == "Namespace")
        return MAQUETA_TEXT("Story", "It groups objects, and has no machines of its own.");
    return nullptr;
}

bool blocksVisits(const Picture& now) {
    const auto step = failingVisits(now);
    return step && step->end == cluster::FlowEnd::NotLetIn;
}

// After a command that has changed one label of `what`.
std::optional<Sentence> labelled(const Story& story, Sentence what) {
    const auto added = story.action->get(field::added), removed = story.action->get(field::removed);
    if (added.empty() && removed.empty()) return {};
    return Sentence{added.empty() ? MAQUETA_TEXT("Story", "{what} no longer has the label {label}.")
                                  : MAQUETA_TEXT("Story", "{what} has the label {label}."),
                    {{"label", std::string(added.empty() ? removed.front() : added.front())}},
                    {{"what", std::move(what)}}};
}

Sentence otherNodes(const Story& story) {
    if (story.tally.nodes < 2) return {};
    return {MAQUETA_TEXT("Story", "The same holds for {n} more {n|node|nodes}."),
            {number("n", story.tally.nodes - 1)}};
}

bool movedPods(const Story& story) {
    return story.tally.created + story.tally.deleted + story.tally.scheduled > 0;
}

const char* changeOfPods(const Tally& tally) {
    const bool ofOne = tally.touched.size() == 1 && tally.ownerless.empty();
    if (tally.deleted == 0)
        return ofOne
                   ? MAQUETA_TEXT("Story", "As a result, {name} has got {made} {made|pod|pods}.")
                   : MAQUETA_TEXT("Story", "As a result, {made} {made|pod was|pods were} created.");
    if (tally.created == 0)
        return ofOne
                   ? MAQUETA_TEXT("Story", "As a result, {name} has lost {gone} {gone|pod|pods}.")
                   : MAQUETA_TEXT("Story", "As a result, {gone} {gone|pod was|pods were} deleted.");
    return MAQUETA_TEXT("Story",
                        "As a result, {gone} {gone|pod was|pods were} deleted and {made} created.");
}

Sentence podsAfter(const Story& story) {
    const Tally& tally = story.tally;
    if (!movedPods(story)) return {MAQUETA_TEXT("Story", "No pod was created or deleted for it.")};
    if (tally.touched.empty())
        return {
            MAQUETA_TEXT("Story",
                         "{n} {n|pod that had waited has|pods that had waited have} a node now."),
            {number("n", tally.scheduled)}};
    return Sentence{changeOfPods(tally),
                    {number("gone", tally.deleted),
                     number("made", tally.created),
                     {"name", tally.touched.front().name}}} +
           ownerlessIn(story);
}

Sentence whatIsStored(const Story& story, const Change& change) {
    const api::ObjectId& id = change.object;
    const bool isKnown = !id.kind.empty() && id.kind != "Status";
    const base::SentenceFields named{
        {"object", isKnown ? id.kind + ' ' + id.name : story.answer->object}};

    if (change.gone) return {MAQUETA_TEXT("Story", "{object} is deleted."), named};
    if (change.deletes)
        return {MAQUETA_TEXT("Story", "The deletion of {object} is accepted."), named};
    return {change.unchanged ? MAQUETA_TEXT("Story", "{object} was already as you ask.")
                             : MAQUETA_TEXT("Story", "{object} is stored in etcd."),
            named};
}

// A beat has "key:Effect", without the value.
std::string wholeTaint(std::string_view taint, const MachinePicture* node) {
    const auto [key, effect] = base::cut(taint, ':');
    if (node)
        for (const std::string& whole : node->taints)
            if (whole.starts_with(std::string(key) + '=') &&
                whole.ends_with(':' + std::string(effect)))
                return whole;
    return std::string(taint);
}

// `why` is for a change that has moved no pod.
Result ofNodeRecord(const Story& story, const Picture& now, const Change& change) {
    const std::string& name = change.object.name;
    if (change.beat == BeatKind::NodeChanged)
        return {{MAQUETA_TEXT("Story", "{name} takes new pods again."), {{"name", name}}},
                {MAQUETA_TEXT("Story", "Pods never move. Only new pods will come here.")}};

    const bool taints = change.beat == BeatKind::NodeTainted;
    if (const auto added = story.cause().get(field::added); taints && !added.empty())
        return {{MAQUETA_TEXT("Story", "{node} has the taint {taint}."),
                 {{"node", name}, {"taint", wholeTaint(added.front(), now.machine(name))}}},
                {added.front().ends_with("PreferNoSchedule")
                     ? MAQUETA_TEXT(
                           "Story",
                           "The Scheduler prefers other nodes for new pods. Pods that run stay.")
                     : MAQUETA_TEXT(
                           "Story",
                           "Only new pods that tolerate it may come. No pod has been evicted.")}};
    if (const auto removed = story.cause().get(field::removed); taints && !removed.empty())
        return {
            {MAQUETA_TEXT("Story", "{node} no longer has the taint {taint}."),
             {{"node", name}, {"taint", std::string(removed.front())}}},
            {MAQUETA_TEXT(
                "Story", "That taint keeps no new pod away any more. Pods that run do not move.")}};

    return {labelled(story, base::verbatim(name))
                .value_or(Sentence{MAQUETA_TEXT("Story", "The record of {name} is changed."),
                                   {{"name", name}}}),
            {MAQUETA_TEXT(
                "Story", "Pods that run stay where they are. Labels count when a pod is placed.")}};
}

Result ofNode(const Story& story, const Picture& now, const Change& change) {
    if (change.deletes || change.gone || change.unchanged)
        return {whatIsStored(story, change) + otherNodes(story), podsAfter(story)};

    const Result record = ofNodeRecord(story, now, change);
    return {record.says + otherNodes(story), movedPods(story) ? podsAfter(story) : record.why};
}

Result ofPod(const Story& story, const Change& change) {
    if (change.deletes) return {{MAQUETA_TEXT("Story", "The pod is gone.")}, podsAfter(story)};

    const bool wasReleased = story.tally.created > 0 && story.tally.deleted == 0;
    return {labelled(story, {MAQUETA_TEXT("Story", "The pod")})
                .value_or(Sentence{MAQUETA_TEXT("Story", "The pod's record is changed.")}),
            wasReleased
                ? Sentence{MAQUETA_TEXT(
                      "Story",
                      "Its controller does not count it any more, and has created another pod.")}
                : podsAfter(story)};
}

Sentence whereItLeads(const Story& story, const Picture& now, const Change& change) {
    if (change.gone)
        return {MAQUETA_TEXT("Story",
                             "Its name and address lead to no pod any more. The pods run on.")};

    const cluster::ServicePicture* service = now.service(change.object.ns, change.object.name);
    if (!service || service->type == "ExternalName") return podsAfter(story);
    if (service->ready > 0)
        return {MAQUETA_TEXT("Story", "It leads to {n} Ready {n|pod|pods}."),
                {number("n", service->ready)}};
    return {service->all > 0
                ? MAQUETA_TEXT("Story", "It has endpoints, but none of them is Ready.")
                : MAQUETA_TEXT(
                      "Story",
                      "It has no endpoints. Compare its selector with the labels of the pods.")};
}

Sentence whatItMeans(const Story& story, const Picture& now, const Change& change) {
    const std::string& kind = change.object.kind;
    if (change.deletes && !change.gone)
        return {kind == "PersistentVolumeClaim"
                    ? MAQUETA_TEXT("Story", "It stays Terminating while a pod uses it.")
                    : MAQUETA_TEXT("Story", "Its record stays until no finalizer holds it.")};
    if (kind == "Service") return whereItLeads(story, now, change);
    if (const auto* router = now.router(kind, change.object.ns, change.object.name);
        router && router->lacksController)
        return {MAQUETA_TEXT(
            "Story", "The model serves it, but a real cluster needs an Ingress controller.")};

    const bool mayBeAwaited = change.beat == BeatKind::ObjectCreated &&
                              base::isAmong(kind, {"ConfigMap", "Secret"}) &&
                              !now.workloads.empty();
    if (mayBeAwaited)
        return Sentence{MAQUETA_TEXT("Story", "Any pod that waited for it can start now.")} +
               Sentence{firstLacking(now) ? "" : MAQUETA_TEXT("Story", "Every workload runs.")};

    const char* purpose = purposeOf(kind, change.gone);
    return purpose ? Sentence{purpose} : podsAfter(story);
}

Sentence requestsOf(const cluster::PodPicture& pod) {
    const base::SentenceFields fields{{"cpu", base::Quantity::fromMilli(pod.cpuMilli).text()},
                                      {"memory", base::Quantity::fromBytes(pod.memory).text()}};
    if (pod.memory == 0) return {MAQUETA_TEXT("Story", "It requests {cpu} CPU."), fields};
    if (pod.cpuMilli == 0)
        return {MAQUETA_TEXT("Story", "It requests {memory} of memory."), fields};
    return {MAQUETA_TEXT("Story", "It requests {cpu} CPU and {memory} of memory."), fields};
}

} // namespace

Result afterRequest(const Story& story, const Picture& now) {
    const Change change = changeOf(story);
    const std::string& kind = change.object.kind;
    if (kind == "Pod") return ofPod(story, change);

    const MachinePicture* drained = now.machine(story.action->get(field::node));
    if (drained && drained->unschedulable && !story.effect)
        return {{MAQUETA_TEXT("Story", "{node} is cordoned, and has no pod to evict."),
                 {{"node", drained->spec.name}}},
                podsAfter(story)};
    if (kind == "Node") return ofNode(story, now, change);

    if (kind == "NetworkPolicy" && !change.gone && blocksVisits(now))
        return {whatIsStored(story, change) +
                    Sentence{MAQUETA_TEXT("Story", "Visitors are blocked.")},
                {MAQUETA_TEXT("Story", "Its pods keep running, but get only what a rule allows.")}};
    return {whatIsStored(story, change), whatItMeans(story, now, change)};
}

Result afterDrain(const Story& story) {
    const Tally& tally = story.tally;
    const base::SentenceFields fields{{"node", drainedNode(story)}, number("n", tally.deleted)};
    const Sentence replaced{
        tally.created > 0 ? MAQUETA_TEXT("Story", "{n} new {n|pod runs|pods run} elsewhere.") : "",
        {number("n", tally.created)}};
    const Sentence hadNone{MAQUETA_TEXT("Story", "It had none of your pods to evict.")};

    if (removesWorker(story)) {
        const Sentence evicted{MAQUETA_TEXT("Story", "{n} {n|pod was|pods were} evicted first."),
                               fields};
        return {{MAQUETA_TEXT("Story", "{node} is removed, with its Node."), fields},
                tally.deleted == 0 ? hadNone : evicted + replaced,
                {MAQUETA_TEXT("Story", "It has left")}};
    }

    const Sentence staysCordoned{
        MAQUETA_TEXT("Story", "The node stays cordoned until you uncordon it.")};
    const Sentence onlyDns{MAQUETA_TEXT("Story", "Only CoreDNS had to leave.")};
    if (tally.deleted == 0 && story.answer && story.answer->get(field::verb) == "drained")
        return {{MAQUETA_TEXT("Story", "{node} is drained."), fields},
                (tally.touched.empty() ? hadNone : onlyDns) + staysCordoned};
    if (tally.deleted == 0)
        return {Sentence{MAQUETA_TEXT("Story", "{node} is cordoned."), fields} + otherNodes(story),
                {MAQUETA_TEXT("Story", "It gets no new pods. Those that are on it keep running.")}};

    return {
        {MAQUETA_TEXT("Story", "{node} is drained: {n} {n|pod was|pods were} evicted."), fields},
        replaced + ownerlessIn(story) + staysCordoned,
        {MAQUETA_TEXT("Story", "{n} {n|pod|pods} evicted"), fields}};
}

Result afterResize(const Story& story, const Picture& now) {
    const cluster::PodPicture& pod = *resizedPod(story, now);
    const base::SentenceFields named{{"name", pod.workload}};
    if (const cluster::Trouble trouble = now.troubleOf(pod); isFailure(trouble))
        return {{MAQUETA_TEXT("Story", "The {name} pod has its new size, but {why}."),
                 named,
                 {{"why", trouble.plain}}}};
    if (story.answer->get(field::unchanged))
        return {{MAQUETA_TEXT("Story", "The pod has that size already.")}};

    const Sentence ofTemplate{
        pod.workloadKind == "Pod"
            ? ""
            : MAQUETA_TEXT("Story", "A new pod still gets its size from the template of {name}."),
        named};
    return {{MAQUETA_TEXT("Story", "The {name} pod has the size that you asked for."), named},
            requestsOf(pod) + ofTemplate};
}

} // namespace maqueta::story
