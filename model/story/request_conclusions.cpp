#include "story/request_conclusions.h"

#include "base/strings.h"
#include "story/conclusion.h"
#include "story/shortages.h"
#include "story/visits.h"
#include "story/words.h"

#include <algorithm>

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::Beat;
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
    if (kind == "Namespace")
        return MAQUETA_TEXT("Story", "It groups objects, and has no machines of its own.");
    return nullptr;
}

// What a request about something else than a workload has meant for the pods.
Sentence podsAfter(const Story& story, const Picture& now, const Conclusion& state, bool ofNode) {
    const Tally& tally = story.tally;
    if (tally.created + tally.deleted == 0 && tally.scheduled > 0)
        return Sentence{
                   MAQUETA_TEXT(
                       "Story",
                       "{n} {n|pod that had waited has|pods that had waited have} a node now."),
                   {number("n", tally.scheduled)}} +
               (state.outcome == Outcome::Met ? Sentence{} : state.says);
    if (tally.created + tally.deleted == 0)
        return ofNode && firstLacking(now)
                   ? Sentence{MAQUETA_TEXT("Story", "Meanwhile: {state}"),
                              {},
                              {{"state", state.says}}}
                   : Sentence{MAQUETA_TEXT("Story", "No pod was created or deleted for it.")};
    const bool ofOne = tally.touched.size() == 1 && tally.ownerless.empty();
    const char* pattern =
        tally.created > 0 && tally.deleted > 0
            ? MAQUETA_TEXT(
                  "Story",
                  "As a result, {gone} {gone|pod was|pods were} deleted and {made} created.")
        : tally.created > 0
            ? (ofOne
                   ? MAQUETA_TEXT("Story", "As a result, {name} has got {made} {made|pod|pods}.")
                   : MAQUETA_TEXT("Story", "As a result, {made} {made|pod was|pods were} created."))
        : ofOne ? MAQUETA_TEXT("Story", "As a result, {name} has lost {gone} {gone|pod|pods}.")
                : MAQUETA_TEXT("Story", "As a result, {gone} {gone|pod was|pods were} deleted.");
    return Sentence{pattern,
                    {number("gone", tally.deleted),
                     number("made", tally.created),
                     {"name", tally.touched.front().name}}} +
           ownerlessIn(story) + (state.outcome == Outcome::Met ? Sentence{} : state.says);
}

bool blocksVisits(const Picture& now) {
    const auto step = failingVisits(now);
    return step && step->end == cluster::FlowEnd::NotLetIn;
}

// A Service is there to lead to pods. `service` is null when the picture does not have it.
void judgeService(const Picture& now, const cluster::ServicePicture* service, bool gone,
                  Conclusion& out) {
    if (gone)
        out.why = {MAQUETA_TEXT("Story",
                                "Its name and address lead to no pod any more. The pods run on.")};
    if (gone || !service || service->type == "ExternalName") return;
    if (service->ready > 0) {
        out.why = {MAQUETA_TEXT("Story", "It leads to {n} Ready {n|pod|pods}."),
                   {number("n", service->ready)}};
        if (const auto step = failingVisits(now);
            step && step->end == cluster::FlowEnd::Lost &&
            step->service == service->ns + '/' + service->name)
            out = {
                Outcome::Partly,
                {MAQUETA_TEXT("Story", "The Service {name} leads to Ready pods, but loses visits."),
                 {{"name", service->name}}},
                {MAQUETA_TEXT("Story", "Compare its targetPort with the pods' port.")}};
        return;
    }
    out = {Outcome::Partly,
           {MAQUETA_TEXT("Story", "The Service {name} leads to no Ready pod."),
            {{"name", service->name}}},
           {service->all > 0
                ? MAQUETA_TEXT("Story", "It has endpoints, but none of them is Ready.")
                : MAQUETA_TEXT(
                      "Story",
                      "It has no endpoints. Compare its selector with the labels of the pods.")}};
}

// `out.why` already tells of pods that were evicted or created.
void judgeTaints(const Story& story, const Picture& now, const std::string& node, Conclusion& out) {
    const auto added = story.effect->get(field::added), removed = story.effect->get(field::removed);
    if (added.empty() && removed.empty()) return;
    std::string taint(added.empty() ? removed.front() : added.front());
    // The beat has "key:Effect", without the value.
    if (const auto* machine = now.machine(node); machine && !added.empty())
        for (const auto [key, effect] = base::cut(added.front(), ':');
             const std::string& whole : machine->taints)
            if (whole.starts_with(std::string(key) + '=') &&
                whole.ends_with(':' + std::string(effect)))
                taint = whole;
    out.says = {added.empty() ? MAQUETA_TEXT("Story", "{node} no longer has the taint {taint}.")
                              : MAQUETA_TEXT("Story", "{node} has the taint {taint}."),
                {{"node", node}, {"taint", taint}}};
    if (story.tally.created + story.tally.deleted + story.tally.scheduled > 0) return;
    out.why = {
        added.empty()
            ? MAQUETA_TEXT("Story",
                           "That taint keeps no new pod away any more. Pods that run do not move.")
        : taint.ends_with("PreferNoSchedule")
            ? MAQUETA_TEXT("Story",
                           "The Scheduler prefers other nodes for new pods. Pods that run stay.")
            : MAQUETA_TEXT("Story",
                           "Only new pods that tolerate it may come. No pod has been evicted.")};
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

// An answer names its pod as "pod/web-1". Null unless exactly one namespace has such a pod.
const cluster::PodPicture* podOf(const Beat& answer, const Picture& now) {
    const std::string name(base::cut(answer.object, '/').second);
    if (std::count_if(now.pods.begin(), now.pods.end(),
                      [&](const auto& pod) { return pod.name == name; }) != 1)
        return nullptr;
    return base::findBy(now.pods, &cluster::PodPicture::name, name);
}

} // namespace

Conclusion refusalOf(const Story& story, const Beat& answer, const Picture& now) {
    const std::string_view why = answer.get(field::why);
    const Sentence late{
        MAQUETA_TEXT("Story", "A write that has timed out may still be stored later.")};
    const auto refused = [](Sentence cause, Sentence more = {}) {
        return Conclusion{
            Outcome::Failed,
            {MAQUETA_TEXT("Story", "Refused: {cause}."), {}, {{"cause", std::move(cause)}}},
            Sentence{MAQUETA_TEXT("Story", "Nothing has changed.")} + std::move(more)};
    };
    if (why == "no-quorum")
        return refused({MAQUETA_TEXT("Story", "etcd has no majority (quorum)")}, late);
    if (why == "no-leader") return refused({MAQUETA_TEXT("Story", "etcd had no leader")}, late);
    if (why == "no-space") return refused({MAQUETA_TEXT("Story", "etcd's database is full")});
    if (why == "no-server") return refused({MAQUETA_TEXT("Story", "no API server is ready")});
    if (why == "balancer")
        return refused({MAQUETA_TEXT("Story", "kubectl cannot reach the load balancer")});
    if (why == "cable") return refused({MAQUETA_TEXT("Story", "your own network cable is out")});
    if (answer.get(field::code) == 0 && story.steps.empty()) {
        const Obstacle store = storeObstacle(now);
        return {Outcome::Failed,
                {MAQUETA_TEXT("Story", "No answer has reached kubectl.")},
                store ? store->says : late};
    }
    constexpr int tooManyRequests = 429; // A budget refuses an eviction with this code.
    if (const auto* pod = answer.get(field::code) == tooManyRequests ? podOf(answer, now) : nullptr;
        pod && pod->machine >= 0) {
        const Obstacle lack = lackAmong(now, story.workloads);
        return {
            Outcome::Partly,
            {MAQUETA_TEXT("Story", "A pod of {workload} may not be evicted, and stays on {node}."),
             {{"workload", pod->workload}, {"node", now.machineAt(pod->machine)->spec.name}}},
            Sentence{MAQUETA_TEXT(
                "Story",
                "A PodDisruptionBudget allows no loss. Run more pods, or loosen the budget.")} +
                (lack && lack->outcome != Outcome::Open ? lack->says : Sentence{})};
    }
    const bool partly = !story.steps.empty();
    return {partly ? Outcome::Partly : Outcome::Failed,
            {partly ? MAQUETA_TEXT("Story", "A part of your request has failed.")
                    : MAQUETA_TEXT("Story", "Your request has failed.")},
            base::verbatim(std::string(answer.get(field::message)))};
}

Sentence remarkIn(const Beat* answer) {
    if (!answer) return {};
    if (const std::string_view warnings = answer->get(field::warnings); !warnings.empty())
        return {MAQUETA_TEXT("Story", "The API server warns: {warning}"),
                {{"warning", std::string(base::cut(warnings, '\n').first)}}};
    const std::string* lacks = answer->field(field::lacks.name);
    if (!lacks) return {};
    return {MAQUETA_TEXT("Story", "A limit of this model: {lacks}."),
            {},
            {{"lacks", {lacks->c_str()}}}};
}

Sentence otherNodes(const Story& story) {
    if (story.tally.nodes < 2) return {};
    return {MAQUETA_TEXT("Story", "The same holds for {n} more {n|node|nodes}."),
            {number("n", story.tally.nodes - 1)}};
}

Conclusion afterRequest(const Story& story, const Picture& now) {
    const Beat& answer = *story.answer;
    // Of several objects, the conclusion names the one that the first step has named.
    const Beat& first = story.steps.empty() ? answer : *story.steps.front()->beat;
    const std::string_view verb =
                               answer.get(field::unchanged) ? "unchanged" : answer.get(field::verb),
                           target = story.effect ? story.effect->object : first.get(field::target);
    const std::string_view kind = target.substr(0, target.find(' '));
    const auto change = story.effect ? story.effect->kind : answer.kind;
    const bool gone = change == cluster::BeatKind::ObjectDeleted || story.tally.targetGone;
    const Conclusion state = stateOf(now);
    if (state.outcome == Outcome::Open &&
        (story.tally.created + story.tally.deleted > 0 || (gone && kind == "Node")))
        return state;
    const Named object = namedIn(target);
    const base::SentenceFields named{{"object", kind.empty() || kind == "Status"
                                                    ? answer.object
                                                    : std::string(kind) + ' ' + object.name},
                                     {"name", object.name}};
    Conclusion out{
        Outcome::Met,
        {gone                  ? MAQUETA_TEXT("Story", "{object} is deleted.")
         : verb == "deleted"   ? MAQUETA_TEXT("Story", "The deletion of {object} is accepted.")
         : verb == "unchanged" ? MAQUETA_TEXT("Story", "{object} was already as you ask.")
                               : MAQUETA_TEXT("Story", "{object} is stored in etcd."),
         named},
        podsAfter(story, now, state, kind == "Node")};
    if (story.goal != Goal::Request) {
        out.why = {
            MAQUETA_TEXT("Story", "The picture leaves these pods out. kubectl can list them.")};
    } else if (change == cluster::BeatKind::NodeChanged) {
        out.says = {MAQUETA_TEXT("Story", "{name} takes new pods again."), named};
        if (story.tally.created + story.tally.scheduled == 0 && state.outcome == Outcome::Met)
            out.why = {MAQUETA_TEXT("Story", "Pods never move. Only new pods will come here.")};
    } else if (change == cluster::BeatKind::NodeTainted) {
        judgeTaints(story, now, object.name, out);
    } else if (const auto* node = now.machine(story.action->get(field::node));
               node && node->unschedulable && kind != "Pod") {
        out.says = {MAQUETA_TEXT("Story", "{node} is cordoned, and has no pod to evict."),
                    {{"node", node->spec.name}}};
    } else if (kind == "Pod" && verb == "deleted") {
        const bool stays = now.pod(object.ns, object.name) != nullptr;
        out.outcome = stays ? Outcome::Partly : Outcome::Met;
        out.says = {stays ? MAQUETA_TEXT("Story", "The pod is still terminating.")
                          : MAQUETA_TEXT("Story", "The pod is gone.")};
    } else if (kind == "Pod") {
        out.says = labelled(story, {MAQUETA_TEXT("Story", "The pod")})
                       .value_or(Sentence{MAQUETA_TEXT("Story", "The pod's record is changed.")});
        if (story.tally.created > 0 && story.tally.deleted == 0)
            out.why = {MAQUETA_TEXT(
                "Story",
                "Its controller does not count it any more, and has created another pod.")};
    } else if (kind == "Node" && !gone && verb != "unchanged" && verb != "deleted") {
        out.says = labelled(story, base::verbatim(object.name))
                       .value_or(Sentence{MAQUETA_TEXT("Story", "The record of {name} is changed."),
                                          named});
        if (story.tally.created + story.tally.deleted + story.tally.scheduled == 0 &&
            state.outcome == Outcome::Met)
            out.why = {MAQUETA_TEXT(
                "Story", "Pods that run stay where they are. Labels count when a pod is placed.")};
    } else if (verb == "deleted" && !gone) {
        out.outcome = kind == "Namespace" ? Outcome::Open : Outcome::Partly;
        out.why = {kind == "PersistentVolumeClaim"
                       ? MAQUETA_TEXT("Story", "It stays Terminating while a pod uses it.")
                       : MAQUETA_TEXT("Story", "Its record stays until no finalizer holds it.")};
    } else if (change == cluster::BeatKind::ObjectCreated &&
               base::isAmong(kind, {"ConfigMap", "Secret"}) && !now.workloads.empty()) {
        out.why = Sentence{MAQUETA_TEXT("Story", "Any pod that waited for it can start now.")} +
                  (firstLacking(now) ? Sentence{}
                                     : Sentence{MAQUETA_TEXT("Story", "Every workload runs.")});
    } else if (kind == "NetworkPolicy" && !gone && blocksVisits(now)) {
        out.says = out.says + Sentence{MAQUETA_TEXT("Story", "Visitors are blocked.")};
        out.why = {
            MAQUETA_TEXT("Story", "Its pods keep running, but get only what a rule allows.")};
    } else if (const char* purpose = purposeOf(kind, gone)) {
        out.why = {purpose};
    } else if (kind == "Service") {
        const auto service = std::ranges::find_if(now.services, [&](const auto& each) {
            return each.name == object.name && each.ns == object.ns;
        });
        judgeService(now, service == now.services.end() ? nullptr : &*service, gone, out);
    }
    if (base::isAmong(kind, {"Service", "Ingress", "NetworkPolicy"}) &&
        out.outcome == Outcome::Met && visitsMayStillFail(story, now))
        out.outcome = Outcome::Open;
    if (kind == "Node") out.says = out.says + otherNodes(story);
    if (Obstacle lack = story.tally.deleted > 0 ? lackAmong(now, story.workloads) : Obstacle()) {
        // The pods may have been missing before, so the change has to be named.
        const bool taints = change == cluster::BeatKind::NodeTainted;
        if ((gone || taints) && lack->outcome != Outcome::Open) lack->says = out.says + lack->says;
        return *lack;
    }
    return out;
}

} // namespace maqueta::story
