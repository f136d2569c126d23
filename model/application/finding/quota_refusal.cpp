#include "application/finding/quota_refusal.h"

#include "api/admission/quota_evaluator.h"
#include "api/kinds/deployment.h"
#include "api/kinds/resource_quota.h"
#include "api/view/cluster_view.h"
#include "api/view/workloads.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::application::finding {
namespace {

using api::Kind;

// A workload lacks this many pods, and the API said this when it last asked for one.
struct Want {
    std::int64_t pods = 0;
    std::string answer = {};
};

Want wantOf(const api::Object& object, const api::ClusterView& view) {
    const api::PodCounts counts = api::countsOf(object);
    const std::int64_t pods = counts.wanted - counts.current;
    if (const auto* deployment = api::objectCast<api::Deployment>(&object)) {
        const api::Condition* failure =
            api::findCondition(deployment->status.conditions, "ReplicaFailure");
        return {std::max<std::int64_t>(1, pods), failure ? failure->message.str() : ""};
    }
    if (const Kind made = api::info(object.kind).workload.makes; made != Kind::Pod) {
        const auto owned = view.controlledBy(object, made);
        return owned.empty() ? Want{} : wantOf(*owned.back(), view);
    }
    const api::Event* failed = pods > 0 ? view.failedCreateOf(object) : nullptr;
    return failed ? Want{pods, failed->message.str()} : Want{};
}

// Returns what stands behind a mark, up to the next of some signs.
std::string behind(const std::string& text, std::string_view mark, const char* ends) {
    const std::size_t at = text.find(mark);
    if (at == std::string::npos) return {};
    const std::size_t from = at + mark.size();
    return text.substr(from, text.find_first_of(ends, from) - from);
}

// The refusal names only what is exceeded, as "requested: pods=1,requests.cpu=100m, used: ...".
api::ResourceList requestedIn(const std::string& refusal, const api::ResourceList& hard) {
    const std::string list = ',' + behind(refusal, "requested: ", " ");
    api::ResourceList requested;
    for (const auto& [resource, limit] : hard)
        if (const auto amount = base::Quantity::parse(behind(list, "," + resource + "=", ",")))
            requested.set(resource, *amount);
    return requested;
}

base::Quantity times(base::Quantity amount, std::int64_t count) {
    base::Quantity sum;
    for (; count > 0; count /= 2, amount += amount)
        if (count % 2 == 1) sum += amount;
    return sum;
}

// Returns the quota with room for all the pods, or null when it has room for the next one.
base::Json raised(const Entry& quota, const Entry& workload, const Want& want) {
    const api::ResourceQuota now = api::readResourceQuota(*quota.object);
    const api::ResourceList requested = requestedIn(want.answer, now.hard);
    const api::ResourceList ofPod = api::admission::usageOf(*workload.pod);
    base::Json after = *quota.node.manifest;
    bool refuses = false;
    for (const auto& [resource, hard] : now.hard) {
        const base::Quantity* asked = requested.find(resource);
        const base::Quantity* each = asked ? asked : ofPod.find(resource);
        const base::Quantity* used = now.used.find(resource);
        if (!each || !used) continue;
        refuses = refuses || (asked && *used + *asked > hard);
        if (const base::Quantity needed = *used + times(*each, want.pods); needed > hard)
            after["spec"]["hard"][resource.str()] = needed.text();
    }
    return refuses ? after : base::Json();
}

} // namespace

std::optional<Problem> quotaRefusalOf(const Entry& workload, const Entries& entries,
                                      const store::Table& table) {
    const Want want = wantOf(*workload.object, table);
    const bool exceeded = base::contains(want.answer, "exceeded quota: ");
    const std::string_view mark = exceeded ? "exceeded quota: " : "failed quota: ";
    const ObjectId& id = workload.node.id;
    const auto quota = entries.find({"ResourceQuota", id.ns, behind(want.answer, mark, ",:")});
    if (quota == entries.end()) return std::nullopt;

    // What stands before the mark has a pod's name, which is another one at each try.
    const std::string words = want.answer.substr(want.answer.find(mark));
    const base::SentenceFields fields{
        {"kind", id.kind}, {"name", id.name}, {"quota", quota->first.name}, {"words", words}};
    Problem problem{Problem::Kind::Quota, id, quota->first};
    problem.title = {MAQUETA_TEXT("Application", "The quota {quota} refuses"), fields};
    problem.details = {base::verbatim(words)};
    problem.message = {
        MAQUETA_TEXT("Application", "A quota refuses the pods of {kind} {name}: {words}"), fields};
    if (!exceeded) return problem;
    base::Json after = raised(quota->second, workload, want);
    if (after.is_null()) return std::nullopt;
    problem.remedy = Remedy{{MAQUETA_TEXT("Application", "Raise the quota")},
                            {{{*quota->second.node.manifest, std::move(after)}}}};
    return problem;
}

} // namespace maqueta::application::finding
