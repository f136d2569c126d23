// The remedy for each filter of the Scheduler that keeps a pod off all nodes.
#include "api/kinds/pod_rest.h"
#include "api/kinds/volumes.h"
#include "api/names.h"
#include "api/selectors/matching.h"
#include "base/strings.h"
#include "picture/diagnosis/diagnosis_maker.h"
#include "picture/pod_table.h"
#include "picture/words/pod_refusal.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

using Cause = Trouble::Cause;

bool isUsableWorker(const MachinePicture& node) {
    return node.spec.servesPods() && node.ready && !node.unschedulable;
}

// The cluster would set its own taints again.
const std::string* taintAgainst(const MachinePicture& node, const PodPicture& pod) {
    if (!node.spec.servesPods() || !node.ready) return nullptr;
    for (const std::string& taint : node.taints)
        if (!taint.starts_with("node.kubernetes.io/") && !taint.ends_with("PreferNoSchedule") &&
            !pod.tolerates(taint))
            return &taint;
    return nullptr;
}

std::string inPointer(std::string_view key) {
    return base::replaced(key, "/", "~1");
}

class SchedulingCase {
public:
    SchedulingCase(const WorkloadCase& in, const api::Pod& pod, const PodPicture& shown)
        : in_(in), now_(in.picture), pod_(pod), shown_(shown), trouble_(now_.troubleOf(shown)) {}

    // A mistake of the pod comes first, because no change of the nodes would help.
    void diagnose() const {
        in_.out.evidence = base::verbatim(withoutPreemption(shown_.message));
        if (has(Cause::Scheduler))
            return remove("/schedulerName",
                          {MAQUETA_TEXT("Trouble", "Correct its schedulerName.")});
        if (has(Cause::Gate))
            return remove("/schedulingGates", {MAQUETA_TEXT("Trouble", "Remove the gate.")});
        if (has(Cause::ControlPlane)) {
            in_.out.advice = {MAQUETA_TEXT("Trouble", "Tolerate that taint, or ask for a worker.")};
            return tolerate(std::string(api::names::labelControlPlane));
        }
        if (has(Cause::NoClaim) || has(Cause::NoVolume)) return ofClaim();

        const auto isWorker = [](const MachinePicture& node) {
            return node.exists && node.spec.servesPods();
        };
        if (std::ranges::none_of(now_.machines, isWorker) && shown_.volumeNode.empty())
            return addWorker({MAQUETA_TEXT("Trouble", "Add a worker.")});
        if (ofSize()) return;
        if (!shown_.volumeNode.empty()) return ofVolume();
        if (has(Cause::Labels) && ofLabels()) return;
        if (!ofNodes()) ofOtherPods();
    }

private:
    bool has(Cause cause) const { return trouble_.has(cause); }

    void remove(const std::string& pointer, base::Sentence advice) const {
        in_.blame(pointer, std::move(advice));
        const std::string name = base::replaced(pointer.substr(pointer.rfind('/') + 1), "~1", "/");
        in_.offer({MAQUETA_TEXT("Trouble", "Remove {field}"), {{"field", name}}}, pointer, nullptr);
    }

    void addWorker(base::Sentence advice) const {
        in_.out.advice = std::move(advice);
        in_.offer({MAQUETA_TEXT("Trouble", "Add a worker")},
                  AddMachine{now_.another(Role::Worker)});
    }

    void uncordon(const MachinePicture& node) const {
        in_.out.field = {{"Node", {}, node.spec.name}, "/spec/unschedulable"};
        in_.offer({MAQUETA_TEXT("Trouble", "Uncordon {node}"), {{"node", node.spec.name}}},
                  Cordon{node.spec.name, false});
    }

    void tolerate(const std::string& taint) const {
        const std::string key = taint.substr(0, taint.find_first_of("=:"));
        in_.out.field = in_.field("/tolerations");
        in_.offer({MAQUETA_TEXT("Trouble", "Tolerate {taint}"), {{"taint", key}}}, "/tolerations/-",
                  {{"key", key}, {"operator", "Exists"}});
    }

    void ofClaim() const {
        const std::vector<api::Volume>& volumes = api::readRest(*pod_.spec).volumes;
        for (std::size_t i = 0; i < volumes.size(); ++i) {
            const std::optional<api::Text> name = volumes[i].claimIn(pod_);
            if (!name) continue;

            const api::Object* claim =
                in_.view.get(api::Kind::PersistentVolumeClaim, pod_.meta.ns, *name);
            if (!claim)
                return in_.blame("/volumes/" + std::to_string(i) +
                                     "/persistentVolumeClaim/claimName",
                                 {MAQUETA_TEXT("Trouble", "Create it, or correct its name.")});
            if (!api::readClaim(*claim).fullyBound()) return ofUnboundClaim(*claim);
        }
    }

    // The class of a claim cannot be changed, so the remedy copies one that exists.
    void ofUnboundClaim(const api::Object& claim) const {
        const std::string name = api::readClaim(claim).className.str();
        const auto classes = in_.view.all(api::Kind::StorageClass);
        in_.out.field = {api::idOf(claim), "/spec/storageClassName"};
        in_.out.advice = {
            MAQUETA_TEXT("Trouble", "Create a PersistentVolume that fits its claim.")};
        if (name.empty() || classes.empty() || in_.view.get(api::Kind::StorageClass, {}, name))
            return;

        const base::Json made{
            {"apiVersion", "storage.k8s.io/v1"},
            {"kind", "StorageClass"},
            {"metadata", {{"name", name}}},
            {"provisioner", api::readStorageClass(*classes.front()).provisioner.str()},
            {"volumeBindingMode", "WaitForFirstConsumer"}};
        in_.out.advice = {
            MAQUETA_TEXT("Trouble", "Create that class, or make the claim anew with another.")};
        in_.offer({MAQUETA_TEXT("Trouble", "Create the StorageClass")},
                  EditObjects{{{nullptr, made}}});
    }

    // Returns false if the pod would fit on some node that had no other pods.
    bool ofSize() const {
        const auto fitsNone = [&](std::int64_t asked, std::int64_t MachinePicture::*has) {
            return asked > 0 &&
                   std::ranges::none_of(now_.machines, [&](const MachinePicture& node) {
                       return node.spec.servesPods() && node.*has >= asked;
                   });
        };
        if (fitsNone(shown_.cpuMilli, &MachinePicture::allocatableCpuMilli))
            lower("cpu");
        else if (fitsNone(shown_.memory, &MachinePicture::allocatableMemory))
            lower("memory");
        else if (fitsNone(shown_.devices, &MachinePicture::allocatableDevices))
            dropDevices();
        return !in_.out.advice.empty();
    }

    // Returns the largest round amount at which all pods find room, and one more for a rollout.
    base::Quantity amountThatFits(bool isCpu) const {
        constexpr std::int64_t mebi = 1 << 20;
        constexpr std::array<std::pair<std::int64_t, std::int64_t>, 6> amounts{{{1000, 1024 * mebi},
                                                                                {500, 512 * mebi},
                                                                                {250, 256 * mebi},
                                                                                {100, 128 * mebi},
                                                                                {50, 64 * mebi},
                                                                                {10, 16 * mebi}}};
        const WorkloadPicture* workload = now_.workload(shown_.workloadKey());

        std::int64_t amount = 0;
        for (const auto& [cpu, memory] : amounts) {
            amount = isCpu ? cpu : memory;
            std::int64_t pods = 0;
            for (const MachinePicture& node : now_.machines)
                if (isUsableWorker(node))
                    pods += (isCpu ? node.allocatableCpuMilli - node.requestedCpuMilli
                                   : node.allocatableMemory - node.requestedMemory) /
                            amount;
            if (pods > (workload ? workload->wanted : 1)) break;
        }
        return isCpu ? base::Quantity::fromMilli(amount) : base::Quantity::fromBytes(amount);
    }

    void lower(const std::string& resource) const {
        const auto amountOf = [&](const api::Container& each) {
            const base::Quantity* amount = each.requests.find(resource);
            return amount ? amount->milliValue() : 0;
        };
        std::vector<api::Container> all = pod_.spec->containers;
        all.insert(all.end(), pod_.spec->initContainers.begin(), pod_.spec->initContainers.end());
        const api::Text name = std::ranges::max(all, {}, amountOf).name;
        const std::string resources = in_.pointerOf(name) + "/resources";

        const api::Container* asked =
            base::findBy(in_.asked.containers, &api::Container::name, name);
        if (asked && !asked->requests.find(resource) && asked->limits.find(resource))
            in_.blame(resources + "/limits/" + resource,
                      {MAQUETA_TEXT("Trouble",
                                    "Its limit became its request. State a smaller request.")});
        else
            in_.blame(resources + "/requests/" + resource,
                      {MAQUETA_TEXT("Trouble", "Let the pod request less.")});
        in_.offer({MAQUETA_TEXT("Trouble", "Request less")}, resources + "/requests/" + resource,
                  amountThatFits(resource == "cpu").text());
    }

    void dropDevices() const {
        for (const api::Container& container : in_.asked.containers)
            for (const auto& [resource, amount] : container.limits) {
                if (!base::contains(resource, '/')) continue;

                const std::string resources = in_.pointerOf(container.name) + "/resources";
                in_.offer({}, resources + "/requests/" + inPointer(resource), nullptr);
                remove(resources + "/limits/" + inPointer(resource),
                       {MAQUETA_TEXT("Trouble", "Ask for it only where nodes have it.")});
            }
    }

    void ofVolume() const {
        const MachinePicture* node = now_.machine(shown_.volumeNode);
        const std::string* taint = node ? taintAgainst(*node, shown_) : nullptr;
        const char* advice =
            MAQUETA_TEXT("Trouble", "Its volume is on {node}, so it can run only there.");
        if (!node || !node->exists) {
            advice = MAQUETA_TEXT("Trouble",
                                  "Its volume is tied to {node}, and no machine has that name.");
        } else if (node->on && !node->registered) {
            advice = MAQUETA_TEXT(
                "Trouble",
                "Its volume is on {node}. Restart that machine, so that it registers again.");
        } else if (!node->ready) {
            advice = MAQUETA_TEXT("Trouble", "Its volume is on {node}. Bring that node back.");
            in_.offerRepair(*node);
        } else if (node->unschedulable) {
            advice = MAQUETA_TEXT("Trouble", "Its volume is on {node}. Uncordon that node.");
            uncordon(*node);
        } else if (taint) {
            advice = MAQUETA_TEXT("Trouble", "Its volume is on {node}. Remove the taint there.");
            tolerate(*taint);
        }
        in_.out.advice = {advice, {{"node", shown_.volumeNode}}};
    }

    // A value that is nearly that of some node is a typo. Another is a label that was never set.
    void offerLabel(const std::string& pointer, const std::string& key,
                    const std::string& value) const {
        std::vector<std::string> values;
        for (const MachinePicture& node : now_.machines)
            if (const std::string_view its = node.labels.valueOf(key);
                isUsableWorker(node) && !its.empty())
                values.emplace_back(its);

        const bool isKubernetes = base::contains(key, "kubernetes.io/") && !values.empty();
        std::string meant = base::nearestName(value, values);
        if (meant.empty() && isKubernetes) meant = values.front();
        if (!meant.empty())
            return in_.offer({MAQUETA_TEXT("Trouble", "Use {value}"), {{"value", meant}}}, pointer,
                             meant);

        const auto worker = std::ranges::find_if(now_.machines, isUsableWorker);
        if (worker == now_.machines.end()) return;
        in_.out.label = {MAQUETA_TEXT("Trouble", "Label {node}"), {{"node", worker->spec.name}}};
        in_.out.changes.push_back(
            {{{"Node", {}, worker->spec.name}, "/metadata/labels/" + inPointer(key)}, value});
    }

    // Returns false if some node has the labels, so that its own state keeps the pod away.
    bool ofLabels() const {
        const std::vector<const api::Node*> nodes = in_.view.all<api::Node>();
        const auto anyNode = [&](const auto& matches) {
            return std::ranges::any_of(nodes,
                                       [&](const api::Node* node) { return matches(*node); });
        };
        if (anyNode([&](const api::Node& node) {
                return api::matchesRequiredNodeAffinity(*pod_.spec, node);
            }))
            return false;

        const base::Sentence advice{
            MAQUETA_TEXT("Trouble", "Label a node to match, or change what the pod asks for.")};
        in_.blame("/nodeSelector", advice);
        for (const auto& label : pod_.spec->nodeSelector) {
            const auto hasIt = [&](const api::Node& node) {
                const api::Text* its = node.meta.labels.find(label.first);
                return its && *its == label.second;
            };
            if (anyNode(hasIt)) continue;

            offerLabel("/nodeSelector/" + inPointer(label.first), label.first.str(),
                       label.second.str());
            return true;
        }

        const auto& terms = pod_.spec->nodeAffinity->required;
        if (!terms || terms->empty()) return true;

        const std::string pointer =
            "/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution";
        const std::vector<api::Requirement>& asked = terms->front().matchExpressions;
        in_.blame(pointer, advice);
        if (asked.size() == 1 && asked[0].op == api::SelectorOperator::In &&
            !asked[0].values.empty())
            offerLabel(pointer + "/nodeSelectorTerms/0/matchExpressions/0/values/0",
                       asked[0].key.str(), asked[0].values[0].str());
        return true;
    }

    // Returns the first worker that the pod asks for, and of which that holds.
    const MachinePicture* wantedWorker(const auto& holds) const {
        for (const MachinePicture& machine : now_.machines) {
            const api::Node* node = machine.spec.servesPods() && holds(machine)
                                        ? in_.view.node(machine.spec.name)
                                        : nullptr;
            if (node && api::matchesRequiredNodeAffinity(*pod_.spec, *node)) return &machine;
        }
        return nullptr;
    }

    // Returns false unless a worker is out of use. A new one would lack the labels that a pod asks
    // for.
    bool ofNodes() const {
        const MachinePicture* lost = wantedWorker([](const auto& node) { return !node.ready; });
        const MachinePicture* cordoned =
            wantedWorker([](const auto& node) { return node.ready && node.unschedulable; });
        const MachinePicture* tainted =
            wantedWorker([&](const auto& node) { return taintAgainst(node, shown_) != nullptr; });
        const bool takesAny = !api::hasRequiredNodeAffinity(*pod_.spec);

        if (lost) {
            in_.out.advice = {
                !takesAny ? MAQUETA_TEXT("Trouble", "It asks for {node}. Bring that node back.")
                : cordoned
                    ? MAQUETA_TEXT("Trouble", "Bring a worker back, uncordon one, or add one.")
                    : MAQUETA_TEXT("Trouble", "Bring a worker back, or add one."),
                {{"node", lost->spec.name}}};
            in_.offerRepair(*lost);
        } else if (cordoned) {
            in_.out.advice = {
                takesAny ? MAQUETA_TEXT("Trouble", "Uncordon a worker, or add one.")
                         : MAQUETA_TEXT("Trouble", "It asks for {node}. Uncordon that node."),
                {{"node", cordoned->spec.name}}};
            uncordon(*cordoned);
        } else if (tainted) {
            in_.out.advice = {
                MAQUETA_TEXT("Trouble", "Remove the taint of {node}, or tolerate it."),
                {{"node", tainted->spec.name}}};
            tolerate(*taintAgainst(*tainted, shown_));
        }
        return !in_.out.advice.empty();
    }

    // The rollout may remove no old pod first, and the new one would fit into the room of such a
    // pod.
    bool waitsForRoomOfOldPod() const {
        const WorkloadPicture* workload = now_.workload(shown_.workloadKey());
        if (!workload || workload->maxSurge.empty() || workload->least != workload->wanted)
            return false;

        const auto hasItsRoom = [&](std::uint32_t index) {
            const PodPicture& old = now_.pods[index];
            return now_.isOld(old) && old.isFine() && old.cpuMilli >= shown_.cpuMilli &&
                   old.memory >= shown_.memory;
        };
        return now_.rolloutOf(workload->key()) &&
               std::ranges::any_of(
                   podsOfWorkload(now_, shown_.workloadKind, shown_.ns, shown_.workload),
                   hasItsRoom);
    }

    void dropHostPorts() const {
        for (const api::Container& container : in_.asked.containers)
            for (std::size_t i = 0; i < container.ports.size(); ++i)
                if (container.ports[i].hostPort != 0)
                    remove(in_.pointerOf(container.name) + "/ports/" + std::to_string(i) +
                               "/hostPort",
                           {MAQUETA_TEXT(
                               "Trouble",
                               "A node gives that port to one pod. Use a Service instead.")});
    }

    // Empty unless its anti-affinity keeps pods further apart than on different nodes.
    std::string keyOfWiderSpread() const {
        for (const auto& term : api::readRest(*pod_.spec).podAntiAffinity.required)
            if (term.topologyKey != api::names::labelHostname) return term.topologyKey.str();
        return {};
    }

    void ofOtherPods() const {
        if (has(Cause::Affinity))
            return remove(
                "/affinity/podAffinity",
                {MAQUETA_TEXT("Trouble", "Start the pod that it must join, or drop that rule.")});
        if (has(Cause::Spread))
            return remove(
                "/topologySpreadConstraints",
                {MAQUETA_TEXT("Trouble", "Check its topologyKey, or drop that constraint.")});
        if (!needsAnotherNode(trouble_)) return;

        if (waitsForRoomOfOldPod()) {
            in_.out.field = {in_.out.object, "/spec/strategy/rollingUpdate/maxUnavailable"};
            in_.out.advice = {MAQUETA_TEXT(
                "Trouble", "An old pod holds the room. Set maxUnavailable to 1, or add a worker.")};
            in_.out.label = {MAQUETA_TEXT("Trouble", "Let an old pod go first")};
            in_.out.changes = {{in_.out.field, 1}};
        } else if (has(Cause::HostPort) && !pod_.spec->hostNetwork) {
            dropHostPorts();
        } else if (has(Cause::AntiAffinity) && !keyOfWiderSpread().empty()) {
            in_.blame("/affinity/podAntiAffinity",
                      {MAQUETA_TEXT("Trouble", "It allows one pod for each {key}. Ask for fewer "
                                               "pods, or change that topologyKey."),
                       {{"key", keyOfWiderSpread()}}});
        } else if (api::hasRequiredNodeAffinity(*pod_.spec)) {
            in_.out.advice = {MAQUETA_TEXT("Trouble", "Only certain nodes may take this pod.")};
        } else {
            addWorker({MAQUETA_TEXT("Trouble", "Add a worker, or ask for fewer pods.")});
            if (api::info(in_.out.object.kind).workload.scales())
                in_.out.field = {in_.out.object, "/spec/replicas"};
        }
    }

    const WorkloadCase& in_;
    const Picture& now_;
    const api::Pod& pod_;
    const PodPicture& shown_;
    const Trouble trouble_;
};

} // namespace

void diagnoseScheduling(const WorkloadCase& in, const api::Pod& pod, const PodPicture& shown) {
    SchedulingCase(in, pod, shown).diagnose();
}

} // namespace maqueta::cluster
