#include "whatif/weak_spots/survey.h"

#include "api/kinds/volumes.h"
#include "api/kinds/workloads/apps.h"
#include "api/selectors/matching.h"
#include "api/selectors/node_place.h"
#include "api/walk.h"
#include "cluster/world.h"
#include "whatif/lookup.h"
#include "whatif/weak_spots/fill.h"

namespace maqueta::whatif {
namespace {

void surveySites(Survey& survey, const cluster::World& world) {
    api::forEachObject(survey.root.table, api::Kind::Node, "", [&](const api::Object& object) {
        const auto& node = api::objectAs<api::Node>(object);
        const network::MachineId id = world.findMachine(node.meta.name);
        if (!node.ready() || !id.valid() || !world.machine(id).on) return;
        const std::string zone = zoneOf(node);
        survey.sites[node.meta.name.str()] = {.node = &node,
                                              .zone = zone,
                                              .pool = api::poolNameOf(node),
                                              .controlPlane = world.machine(id).spec.role ==
                                                              cluster::Role::ControlPlane};
        if (!zone.empty()) survey.zones.insert(zone);
    });
    if (survey.zones.size() < 2) survey.zones.clear();
}

using GuardsOfPods = std::map<const api::Pod*, std::vector<Guard>>;

// The status of a budget may be missing from a dump, so its numbers are counted here.
GuardsOfPods surveyGuards(const store::Table& table) {
    GuardsOfPods guards;
    api::forEachObject(table, api::Kind::PodDisruptionBudget, "", [&](const api::Object& object) {
        const auto& budget = api::objectAs<api::PodDisruptionBudget>(object);
        Guard guard{.budget = &budget};
        std::vector<const api::Pod*> covered;
        api::forEachObject(table, api::Kind::Pod, budget.meta.ns, [&](const api::Object& each) {
            const auto& pod = api::objectAs<api::Pod>(each);
            if (pod.finished() || pod.meta.terminating() || !budget.covers(pod.meta.labels)) return;
            covered.push_back(&pod);
            ++guard.pods;
            if (pod.ready()) ++guard.ready;
        });
        if (budget.maxUnavailable)
            guard.keeps = guard.pods - budget.maxUnavailable->scaled(guard.pods, true);
        else if (budget.minAvailable)
            guard.keeps = budget.minAvailable->scaled(guard.pods, true);
        if (budget.status) guard.keeps = std::max(guard.keeps, budget.status->desiredHealthy);
        for (const api::Pod* pod : covered) guards[pod].push_back(guard);
    });
    return guards;
}

void noteTies(const Survey& survey, Suspect& suspect, const api::Pod& pod, const Site& site) {
    if (api::claimsOf(pod).empty()) return;
    std::vector<const api::Node*> near, far;
    for (const auto& [name, other] : survey.sites)
        if (&other != &site)
            (survey.zones.empty() || other.zone == site.zone ? near : far).push_back(other.node);
    const auto outOfReach = [&](const std::vector<const api::Node*>& nodes) {
        return reachingDisks(survey.root.table, pod, nodes).empty();
    };
    if (!far.empty() && !outOfReach(far)) return;
    if (!near.empty() && outOfReach(near))
        ++suspect.tiedToNode[pod.nodeName.str()];
    else if (!far.empty() && !site.zone.empty())
        ++suspect.tiedToZone[site.zone];
}

void noteGuards(Suspect& suspect, const api::Pod& pod, const std::vector<Guard>& guards) {
    if (guards.size() == 1 && !guards.front().blocks()) return;
    ++suspect.guarded[pod.nodeName.str()];
    if (suspect.sample) return;
    suspect.sample = &pod;
    suspect.guards = guards;
    std::ranges::stable_sort(suspect.guards, {}, &Guard::pods);
}

void noteLoad(Site& site, const Load& load) {
    site.movable.cpuMilli += load.cpuMilli;
    site.movable.memoryBytes += load.memoryBytes;
    ++site.movable.pods;
    site.largest.cpuMilli = std::max(site.largest.cpuMilli, load.cpuMilli);
    site.largest.memoryBytes = std::max(site.largest.memoryBytes, load.memoryBytes);
}

Suspect& suspectOf(Survey& survey, const Workload& workload, const api::Pod& pod) {
    const auto [at, fresh] = survey.suspects.try_emplace(workload);
    Suspect& suspect = at->second;
    if (!fresh) return suspect;
    suspect.workload = workload;
    suspect.object = objectOf(survey.root.table, workload);
    if (workload.kind == "Pod" && pod.meta.name == workload.name)
        suspect.object = &pod;
    else if (suspect.object)
        suspect.wanted = static_cast<std::int32_t>(api::readWorkload(*suspect.object).replicas);
    return suspect;
}

// An operator that keeps an object with one pod on every node does the work of a DaemonSet.
void excuseNodeAgents(Survey& survey) {
    std::map<Workload, std::set<std::string>> nodesOfKind;
    const auto isAgent = [](const Suspect& suspect) {
        return !suspect.object && suspect.pods.size() == 1;
    };
    for (const auto& [workload, suspect] : survey.suspects)
        if (isAgent(suspect))
            nodesOfKind[{workload.kind, workload.ns}].insert(suspect.nodes.begin()->first);
    for (auto& [workload, suspect] : survey.suspects)
        if (isAgent(suspect) && survey.sites.size() > 1 &&
            nodesOfKind[{workload.kind, workload.ns}].size() == survey.sites.size())
            suspect.serves = false;
}

} // namespace

Survey::Survey(const cluster::World& world) : root(world.storeRoot()) {
    surveySites(*this, world);
    const GuardsOfPods guards = surveyGuards(root.table);
    api::forEachObject(root.table, api::Kind::Pod, "", [&](const api::Object& object) {
        const auto& pod = api::objectAs<api::Pod>(object);
        const Workload workload = workloadOf(root.table, pod);
        if (pod.finished() || workload.kind == "Node") return;
        const bool ends = workload.kind == "Job" || workload.kind == "CronJob";
        const bool serves = !ends && !belongsToItsNode(pod);
        const auto site = sites.find(pod.nodeName.str());
        if (site == sites.end() || !pod.ready() || pod.meta.terminating()) {
            if (serves) alreadyDown.insert(workload);
            return;
        }
        Suspect& suspect = suspectOf(*this, workload, pod);
        suspect.serves = serves;
        suspect.pods.push_back(&pod);
        ++suspect.nodes[site->first];
        ++suspect.zones[site->second.zone];
        if (!ends && growsUnasked(pod)) ++suspect.unrequested[site->first];
        if (belongsToItsNode(pod)) return;
        noteLoad(site->second, loadOf(api::podRequests(*pod.spec)));
        noteTies(*this, suspect, pod, site->second);
        if (const auto found = guards.find(&pod); found != guards.end())
            noteGuards(suspect, pod, found->second);
        if (!pod.meta.controller()) ++suspect.guarded[site->first];
    });
    std::erase_if(alreadyDown, [&](const Workload& each) { return suspects.contains(each); });
    excuseNodeAgents(*this);
}

std::vector<const Site*> Survey::sitesFor(const api::PodSpec& spec) const {
    std::vector<const Site*> open;
    for (const auto& [name, site] : sites)
        if (!site.node->unschedulable && !api::untoleratedTaint(*site.node, spec) &&
            api::matchesRequiredNodeAffinity(spec, *site.node))
            open.push_back(&site);
    return open;
}

} // namespace maqueta::whatif
