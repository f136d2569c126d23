#include "machines/reporter/drains.h"

#include "api/kinds/pod.h"
#include "api/kinds/pod_disruption_budget.h"
#include "api/view/cluster_view.h"
#include "machines/parts.h"

namespace maqueta::cluster {
namespace {

// The budget that a pod comes under; the API server's refusal has its name only in a sentence.
std::string budgetOver(const store::Table& objects, const base::Text& ns, const base::Text& name) {
    const auto* pod = api::ClusterView(objects).get<api::Pod>(ns, name);
    if (!pod) return {};
    std::string found;
    api::forEach(objects, api::Kind::PodDisruptionBudget, ns, [&](const api::Versioned& budget) {
        if (found.empty() && budget.as<api::PodDisruptionBudget>().covers(pod->meta.labels))
            found = budget->meta.name.str();
    });
    return found;
}

} // namespace

void Reporter::note(network::ProcessId self, const EvictionBlocked& blocked) {
    const std::string budget = budgetOver(w_.storeRoot().table, blocked.ns, blocked.pod);
    beat(partBeat(
        self, BeatKind::EvictionBlocked, "kubectl", objectText("Pod", blocked.ns, blocked.pod),
        "stays on " + blocked.node.str() + ", whose drain waits for it: " + blocked.message.str() +
            " (budget " + budget + ")",
        {{field::act, blocked.act},
         {field::node, blocked.node.str()},
         {field::budget, budget},
         {field::message, blocked.message.str()},
         {field::cause, blocked.cause.str()}}));
}

std::vector<DrainPicture> drainsOf(const Machines& world) {
    std::vector<DrainPicture> drains;
    world.forEachDrain([&](const KubectlRequest& request, const DrainProgress* progress) {
        DrainPicture drain{.act = request.act, .node = request.name.str(), .blocked = {}};
        if (progress) {
            drain.left = progress->left;
            const store::Root root = world.storeRoot();
            for (std::size_t i = 0; i < progress->pods.size(); ++i) {
                const DrainProgress::Pod& pod = progress->pods[i];
                if (pod.gone || pod.message.empty()) continue;
                drain.blocked.push_back({.ns = pod.ns.str(),
                                         .pod = pod.name.str(),
                                         .budget = budgetOver(root.table, pod.ns, pod.name),
                                         .message = pod.message.str()});
            }
        }
        drains.push_back(std::move(drain));
    });
    return drains;
}

base::Sentence sentenceOf(const DrainPicture& drain) {
    if (drain.blocked.empty())
        return {drain.left == 0
                    ? MAQUETA_TEXT("Drains", "{node} is not drained yet: no answer came so far")
                    : MAQUETA_TEXT(
                          "Drains",
                          "{node} is not drained yet: {left} {left|pod has|pods have} to leave"),
                {{"node", drain.node}, {"left", std::to_string(drain.left)}}};
    const DrainPicture::Blocked& first = drain.blocked.front();
    return {drain.blocked.size() == 1
                ? MAQUETA_TEXT("Drains",
                               "{node} is not drained yet: {message} (pod {pod}, budget {budget})")
                : MAQUETA_TEXT("Drains", "{node} is not drained yet: {message} (pod {pod}, budget "
                                         "{budget}, and {more} more)"),
            {{"node", drain.node},
             {"message", first.message},
             {"pod", first.ns + "/" + first.pod},
             {"budget", first.budget},
             {"more", std::to_string(drain.blocked.size() - 1)}}};
}

} // namespace maqueta::cluster
