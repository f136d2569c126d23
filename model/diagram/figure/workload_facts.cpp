// What the box of a workload says of its pods, its ports and its volumes.
#include "api/view/manifests.h"
#include "base/strings.h"
#include "diagram/figure/parts.h"
#include "picture/words/workload_trouble.h"

namespace maqueta::diagram {
namespace {

using application::EdgeType;
using application::ObjectId;

// KEDA makes an autoscaler of a ScaledObject. The numbers are its defaults.
std::vector<application::Autoscaler> autoscalersOf(const Survey& survey, const ObjectId& id) {
    const application::Graph& graph = survey.graph();
    std::vector<application::Autoscaler> all;
    for (const std::size_t edge : survey.to(id, EdgeType::Scales))
        all.push_back(*graph.find(graph.edges[edge].from)->as<application::Autoscaler>());

    for (const application::Node& other : graph.others) {
        if (other.id.kind != "ScaledObject" || other.id.ns != id.ns || !all.empty()) continue;

        const api::Located spec = api::Located{*other.manifest}.at("spec");
        const auto countAt = [&](const char* field) {
            return base::wholeNumber<std::int32_t>(spec.at(field).value.dump());
        };
        if (spec.text("scaleTargetRef.name") == id.name && api::info(id.kind).workload.scales())
            all.push_back(
                {countAt("minReplicaCount").value_or(0), countAt("maxReplicaCount").value_or(100)});
    }
    return all;
}

void addPodsToPart(const Survey& survey, FigurePart& part) {
    const ObjectId& id = part.node->id;
    const auto* workload = part.node->as<application::Workload>();
    part.pods = workload ? workload->replicas.value_or(1) : 1;
    if (cluster::runsOnEachNode(id.kind))
        part.facts.push_back(survey.say({MAQUETA_TEXT("Board", "one pod per node")}));
    for (const application::Autoscaler& scaler : autoscalersOf(survey, id)) {
        part.pods = std::max({part.pods, scaler.least, 1});
        part.facts.push_back(part.rangeOfPods =
                                 survey.say({MAQUETA_TEXT("Board", "{least} to {most} pods"),
                                             {{"least", std::to_string(scaler.least)},
                                              {"most", std::to_string(scaler.most)}}}));
    }

    // A run that only tried the manifests out says nothing of how many nodes there are.
    if (const auto tally = survey.tallyOf(id)) {
        if (survey.options().hueOf) part.pods = tally->wanted;
        part.unready = std::min(part.pods, tally->wanted - tally->ready);
    }

    // A trial says nothing of autoscalers either, which need a metrics server.
    const bool isTrialThatWorks = !survey.options().hueOf && part.unready == 0;
    if (const cluster::Trouble* trouble = survey.troubleOf(id);
        trouble && cluster::isFailure(*trouble) && !isTrialThatWorks) {
        part.broken = true;
        const bool some = part.unready > 0 && part.unready < part.pods;
        part.facts.insert(part.facts.begin(),
                          (some ? std::to_string(part.unready) + ' ' : "") + trouble->word);
    }
}

void addPortsToPart(const Survey& survey, FigurePart& part) {
    const application::Graph& graph = survey.graph();
    for (const std::size_t edge : survey.to(part.node->id, EdgeType::Selects)) {
        const auto* service = graph.find(graph.edges[edge].from)->as<application::Service>();
        if (!service || service->ports.empty()) continue;

        // A port that is reachable from outside the cluster matters most.
        if (part.ports.empty() || service->type != "ClusterIP")
            part.firstPort = service->ports.front().port;
        for (const application::ServicePort& port : service->ports) part.ports.insert(port.port);
    }
}

void addVolumesToPart(const Survey& survey, FigurePart& part) {
    const application::Graph& graph = survey.graph();
    const ObjectId& id = part.node->id;
    const auto* workload = part.node->as<application::Workload>();
    if (!workload) return;

    std::int64_t perPod = 0;
    std::int64_t shared = 0;
    for (const application::ClaimTemplate& claim : workload->claimTemplates) perPod += claim.bytes;
    std::set<ObjectId> counted(workload->madeClaims.begin(), workload->madeClaims.end());
    for (const std::size_t edge : survey.from(id, EdgeType::Uses))
        if (const auto* claim = graph.find(graph.edges[edge].to)->as<application::Claim>();
            claim && counted.insert(graph.edges[edge].to).second &&
            usersOfClaim(survey, graph.edges[edge].to).size() < 2)
            shared += claim->bytes;
    part.hasBytesPerPod = shared == 0;
    part.bytes = shared == 0 ? perPod : shared + perPod * part.pods;
}

} // namespace

std::map<ObjectId, std::size_t> usersOfClaim(const Survey& survey, const ObjectId& claim) {
    const application::Graph& graph = survey.graph();
    std::map<ObjectId, std::size_t> users;
    for (const std::size_t edge : survey.to(claim, EdgeType::Uses))
        if (graph.find(graph.edges[edge].from)->podLabels())
            users.emplace(graph.edges[edge].from, edge);
    return users;
}

void addWorkloadFacts(const Survey& survey, FigurePart& part) {
    addPodsToPart(survey, part);
    addPortsToPart(survey, part);
    addVolumesToPart(survey, part);
}

} // namespace maqueta::diagram
