#include "diagram/workloads/owners.h"

#include "base/strings.h"
#include "picture/pod_table.h"
#include "picture/words/workload_trouble.h"

#include <map>

namespace maqueta::diagram {
namespace {

using OwnersByName = std::map<std::pair<std::string_view, std::string_view>, PodOwner*>;

// Each control plane runs a static pod such as "etcd-control-plane-1". They share the row "etcd".
std::string_view ownerNameOf(const cluster::Picture& picture, const cluster::PodPicture& pod) {
    const std::string_view name = pod.workload;
    if (pod.machine < 0 || pod.workloadKind != "Pod" || !pod.system) return name;

    const std::string node = "-" + picture.machineAt(pod.machine)->spec.name;
    return name.ends_with(node) ? name.substr(0, name.size() - node.size()) : name;
}

// Such a claim is called TEMPLATE-SET-ORDINAL.
PodOwner* statefulSetOf(const cluster::ClaimPicture& claim, const OwnersByName& sets) {
    if (ordinalIn(claim.name) < 0) return nullptr;

    std::string_view rest = std::string_view(claim.name).substr(0, claim.name.rfind('-'));
    while (!rest.empty()) {
        rest = base::cut(rest, '-').second;
        if (const auto set = sets.find({claim.ns, rest}); set != sets.end()) return set->second;
    }
    return nullptr;
}

} // namespace

cluster::Trouble PodOwner::trouble(const cluster::Picture& picture) const {
    // A DaemonSet's pod on a lost node is missed by nobody.
    const auto isMissed = [&](std::uint32_t index) {
        const cluster::MachinePicture* node = picture.machineAt(picture.pods[index].machine);
        return !node || node->ready;
    };
    if (workload && cluster::runsOnEachNode(workload->kind) &&
        !std::ranges::all_of(pods, isMissed)) {
        std::vector<std::uint32_t> missed;
        std::ranges::copy_if(pods, std::back_inserter(missed), isMissed);
        return cluster::troubleOfWorkload(picture, *workload, missed);
    }

    return workload ? cluster::troubleOfWorkload(picture, *workload, pods)
                    : cluster::troubleAmong(picture, pods, true);
}

std::vector<PodOwner> ownersOf(const cluster::Picture& picture) {
    std::vector<PodOwner> owners;
    std::map<cluster::WorkloadKey, std::size_t> known;
    for (const cluster::WorkloadPicture& each : picture.workloads) {
        known[each.key()] = owners.size();
        owners.push_back({{each.kindName(), each.ns, each.name},
                          &each,
                          {},
                          cluster::runsOnce(each.kind) ? each.succeeded : each.ready,
                          each.wanted});
    }

    auto last = known.end(); // The pods of a workload stand together.
    const auto table = cluster::podTableOf(picture);
    for (const cluster::PodRun& run : table->runs()) {
        const cluster::PodPicture& pod = picture.pods[run.first];
        const std::string_view name = ownerNameOf(picture, pod);
        last = known.try_emplace(last, {pod.workloadKind, pod.ns, name}, owners.size());
        if (last->second == owners.size())
            owners.push_back({{pod.workloadKind, pod.ns, std::string(name)}});
        for (std::uint32_t i = run.first; i < run.end; ++i) owners[last->second].pods.push_back(i);
    }

    for (PodOwner& owner : std::span(owners).subspan(picture.workloads.size()))
        for (const std::uint32_t pod : owner.pods) {
            owner.ready += picture.pods[pod].isFine();
            owner.wanted += picture.pods[pod].look != cluster::PodLook::Terminating;
        }
    return owners;
}

std::vector<const cluster::ClaimPicture*> assignClaims(const cluster::Picture& picture,
                                                       std::vector<PodOwner>& owners) {
    OwnersByName sets, users;
    for (PodOwner& owner : owners) {
        if (cluster::hasOrdinals(owner.id.kind)) sets[{owner.id.ns, owner.id.name}] = &owner;
        if (owner.pods.empty() || picture.pods[owner.pods.front()].claims.empty()) continue;
        for (const std::uint32_t pod : owner.pods)
            for (const std::string& claim : picture.pods[pod].claims)
                users.try_emplace({owner.id.ns, claim}, &owner);
    }

    std::vector<const cluster::ClaimPicture*> unused;
    for (const cluster::ClaimPicture& claim : picture.claims) {
        const auto user = users.find({claim.ns, claim.name});
        PodOwner* owner = user == users.end() ? statefulSetOf(claim, sets) : user->second;
        (owner ? owner->claims : unused).push_back(&claim);
    }
    return unused;
}

int ordinalIn(std::string_view name) {
    return base::wholeNumber<int>(name.substr(name.rfind('-') + 1)).value_or(-1);
}

std::string shortImage(const std::string& image) {
    const std::string named = image.substr(0, image.find('@'));
    return named.substr(named.rfind('/') + 1);
}

} // namespace maqueta::diagram
