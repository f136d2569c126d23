#include "picture/diagnosis/diagnosis_maker.h"

#include "api/kinds/resource_quota.h"
#include "api/view/workloads.h"
#include "base/strings.h"
#include "picture/pod_table.h"
#include "picture/words/workload_trouble.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

using Cause = Trouble::Cause;

// Each container gets a small amount of each named resource, such as "limits.cpu", that it lacks.
void offerResources(const WorkloadCase& in, const std::vector<std::string>& names) {
    for (const api::Container& container : in.asked.containers)
        for (const std::string& name : names) {
            const bool isLimit = name.starts_with("limits.");
            const std::string resource = name.substr(name.find('.') + 1);
            if (!base::isAmong(resource, {"cpu", "memory"}) ||
                (isLimit ? container.limits : container.requests).find(resource))
                continue;

            const base::Quantity* other =
                (isLimit ? container.requests : container.limits).find(resource);
            const char* usual = resource == "cpu" ? "100m" : "128Mi";
            in.offer({MAQUETA_TEXT("Trouble", "State its resources")},
                     in.pointerOf(container.name) +
                         (isLimit ? "/resources/limits/" : "/resources/requests/") + resource,
                     other ? other->text() : usual);
        }
}

void diagnoseMissingResources(const WorkloadCase& in) {
    std::vector<std::string> names;
    if (in.out.cause.has(Cause::AutoscalerNeeds)) {
        const api::ObjectId& id = in.out.object;
        names = {"requests." + in.picture.autoscalerOf(id.kind, id.ns, id.name)->metric};
    } else {
        for (const api::Object* quota : in.view.all(api::Kind::ResourceQuota, in.out.object.ns))
            for (const auto& [resource, hard] : api::readResourceQuota(*quota).hard)
                names.push_back(resource.str());
    }

    in.blame("/containers/0/resources", {MAQUETA_TEXT("Trouble", "Add that to each container.")});
    offerResources(in, names);
}

void offerRemoval(const WorkloadCase& in, const std::string& field) {
    in.blame('/' + field, {MAQUETA_TEXT("Trouble", "Create it, or correct its name.")});
    in.offer({MAQUETA_TEXT("Trouble", "Remove {field}"), {{"field", field}}}, '/' + field, nullptr);
}

// The API server has refused the pods, or their autoscaler cannot work.
void diagnoseRefusal(const WorkloadCase& in) {
    const Trouble& trouble = in.out.cause;
    if (trouble.has(Cause::Account)) return offerRemoval(in, "serviceAccountName");
    if (trouble.has(Cause::PriorityClass)) return offerRemoval(in, "priorityClassName");
    if (trouble.has(Cause::RuntimeClass)) return offerRemoval(in, "runtimeClassName");
    if (trouble.has(Cause::QuotaNeeds) || trouble.has(Cause::AutoscalerNeeds))
        return diagnoseMissingResources(in);

    if (trouble.word == "DeadlineExceeded") {
        in.out.field = {in.out.object, "/spec/activeDeadlineSeconds"};
        in.out.advice = {MAQUETA_TEXT("Trouble", "Create the Job anew, with more time.")};
    }
    if (trouble.has(Cause::PodSecurity))
        in.blame("/containers/0/securityContext",
                 {MAQUETA_TEXT("Trouble",
                               "Change its securityContext, or the label of the namespace.")});
    if (trouble.has(Cause::LimitRange))
        in.blame("/containers/0/resources",
                 {MAQUETA_TEXT("Trouble", "Keep its resources within that range.")});
    if (trouble.has(Cause::Quota)) {
        in.out.advice = {MAQUETA_TEXT("Trouble", "Raise the ResourceQuota, or ask for less.")};
        if (const auto* quota =
                base::findBy(in.picture.quotas, &QuotaPicture::ns, in.out.object.ns))
            in.out.field = {{"ResourceQuota", quota->ns, quota->name}, "/spec/hard"};
    }
}

void diagnoseLostNode(const WorkloadCase& in, const api::Pod& pod) {
    if (const MachinePicture* node = in.picture.machine(pod.nodeName)) {
        in.out.evidence = {MAQUETA_TEXT("Trouble", "{node} is not Ready: {why}."),
                           {{"node", node->spec.name}},
                           {{"why", in.picture.why(*node, Wording::Plain)}}};
        return in.offerRepair(*node);
    }

    const api::Object* owner = in.view.get(in.out.object);
    if (owner == &pod || !api::templateOf(*owner).nodeName.empty()) {
        in.blame("/nodeName",
                 {MAQUETA_TEXT("Trouble", "Correct its nodeName, or let the Scheduler choose.")});
        in.offer({MAQUETA_TEXT("Trouble", "Remove {field}"), {{"field", "nodeName"}}}, "/nodeName",
                 nullptr);
    }
}

// No other template would let it run.
bool waitsForAMachine(const Picture& now, const PodPicture& pod) {
    if (const MachinePicture* node = now.machineAt(pod.machine)) return !node->ready;
    return std::ranges::none_of(now.machines, [&](const MachinePicture& node) {
        return node.spec.servesPods() && node.ready && !node.unschedulable &&
               (pod.volumeNode.empty() || pod.volumeNode == node.spec.name);
    });
}

void diagnosePod(const WorkloadCase& in, const PodPicture& shown) {
    const api::Pod* pod = in.view.get<api::Pod>(shown.ns, shown.name);
    if (!pod) return;

    // A StatefulSet updates a pod only while the others are Ready, and never one that is not.
    const bool isOld = in.picture.isOld(shown);
    if (isOld && hasOrdinals(shown.workloadKind) && !waitsForAMachine(in.picture, shown)) {
        in.out.advice = {
            MAQUETA_TEXT("Trouble", "{pod} still has the earlier template. Delete that pod."),
            {{"pod", shown.name}}};
        return in.offer({MAQUETA_TEXT("Trouble", "Delete {pod}"), {{"pod", shown.name}}},
                        DeleteObject{"Pod", shown.ns, shown.name, {}});
    }

    const Trouble trouble = in.picture.troubleOf(shown);
    if (shown.look == PodLook::Waiting)
        diagnoseScheduling(in, *pod, shown);
    else if (trouble.has(Cause::Data))
        diagnoseMissingData(in, *pod);
    else if (!trouble.container.empty())
        diagnoseContainer(in, *pod, trouble);
    else if (shown.look == PodLook::Unknown)
        diagnoseLostNode(in, *pod);

    // The template has been changed since, and little of a pod that has a node can be.
    const bool isFixed = shown.workloadKind == "Pod" && !pod->nodeName.empty() &&
                         !in.out.field.pointer.ends_with("/image");
    if (in.out.changes.empty() || (!isOld && !isFixed)) return;

    in.out.dropRemedy();
    if (isFixed)
        in.out.advice = {"{advice} {then}",
                         {},
                         {{"advice", in.out.advice},
                          {"then", {MAQUETA_TEXT("Trouble", "For that, create the pod anew.")}}}};
}

void diagnoseWorkload(const World& world, const api::ClusterView& view, const WorkloadKey& key,
                      PodIndices pods, Picture& picture) {
    const api::ObjectId id{std::string(key[0]), std::string(key[1]), std::string(key[2])};
    const WorkloadPicture* workload = picture.workload(key);
    const api::Object* object = view.get(id);
    Diagnosis out{id, workload ? troubleOfWorkload(picture, *workload, pods)
                               : troubleAmong(picture, pods, true)};
    if (!object || !isFailure(out.cause)) return;

    const auto* pod = api::objectCast<api::Pod>(object);
    const WorkloadCase in{world, view, picture, pod ? *pod->spec : *api::templateOf(*object).spec,
                          out};
    const bool isOfPods = !base::isAmong(out.cause.word, {"FailedCreate", "DeadlineExceeded"}) &&
                          !out.cause.has(Cause::AutoscalerNeeds);
    const PodPicture* troubled =
        isOfPods ? troubledPodAmong(picture, pods, !workload || !workload->lasts()) : nullptr;

    if (troubled)
        diagnosePod(in, *troubled);
    else
        diagnoseRefusal(in);
    if (!troubled && workload) out.evidence = base::verbatim(workload->complaint.message);
    picture.diagnoses.push_back(std::move(out));
}

// Returns the pods that are not well, for each workload that may fail.
PodsByWorkload suspectsIn(const Picture& picture) {
    PodsByWorkload suspects;
    const auto table = podTableOf(picture);
    for (const std::uint32_t index : table->unwell()) {
        const PodPicture& pod = picture.pods[index];
        // That a node's own system pods are lost with it is no news.
        const bool isOfNode = pod.system && !api::info(pod.workloadKind).workload.scales();
        const bool mayFail = pod.look == PodLook::Unknown ? !isOfNode : bool(pod.trouble);
        if (mayFail && (suspects.size() < mostDiagnoses || suspects.contains(pod.workloadKey())))
            suspects[pod.workloadKey()].push_back(index);
    }

    for (const WorkloadPicture& workload : picture.workloads)
        if (!workload.complaint.reason.empty()) suspects.try_emplace(workload.key());
    for (const AutoscalerPicture& scaler : picture.autoscalers)
        if (!scaler.complaint.reason.empty())
            suspects.try_emplace({scaler.kind, scaler.ns, scaler.target});
    return suspects;
}

} // namespace

std::string Field::path() const {
    std::string path;
    for (const std::string_view part : base::split(pointer, '/')) {
        if (base::wholeNumber(part))
            path.append("[").append(part).append("]");
        else if (!part.empty())
            path.append(path.empty() ? "" : ".").append(base::replaced(part, "~1", "/"));
    }
    return path;
}

Field WorkloadCase::field(const std::string& pointer) const {
    return {out.object, api::info(out.object.kind).templatePointer() + "/spec" + pointer};
}

void WorkloadCase::blame(const std::string& pointer, base::Sentence advice) const {
    out.field = field(pointer);
    out.advice = std::move(advice);
}

void WorkloadCase::offer(base::Sentence label, const std::string& pointer, base::Json value) const {
    out.label = std::move(label);
    out.changes.push_back({field(pointer), std::move(value)});
}

void WorkloadCase::offer(base::Sentence label, Intervention action) const {
    out.label = std::move(label);
    out.action = std::move(action);
}

void WorkloadCase::offerRepair(const MachinePicture& machine) const {
    const auto index = std::uint32_t(picture.machineIndex(machine.spec.name));
    for (const FaultPicture& fault : picture.faults)
        if (!out.action &&
            (base::isAmong(index, fault.machines) || base::isAmong(index, fault.others)))
            offer({MAQUETA_TEXT("Trouble", "Bring {node} back"), {{"node", machine.spec.name}}},
                  fault.heal);
}

std::string WorkloadCase::pointerOf(std::string_view container) const {
    const auto* init = base::findBy(asked.initContainers, &api::Container::name, container);
    if (init) return "/initContainers/" + std::to_string(init - asked.initContainers.data());

    const auto* main = base::findBy(asked.containers, &api::Container::name, container);
    return "/containers/" + std::to_string(main ? main - asked.containers.data() : 0);
}

void paintDiagnoses(const World& world, const api::ClusterView& view, const traffic::Rules& rules,
                    Picture& picture) {
    const auto hasRoom = [&] { return picture.diagnoses.size() < mostDiagnoses; };
    for (const auto& [key, pods] : suspectsIn(picture))
        if (hasRoom()) diagnoseWorkload(world, view, key, pods, picture);

    // Each Service without endpoints reads its whole namespace.
    std::size_t withoutEndpoints = 0;
    for (const ServicePicture& service : picture.services) {
        const traffic::Service* rule = rules.find(service.ns, service.name);
        if (!rule || !hasRoom() || (service.all == 0 && ++withoutEndpoints > mostDiagnoses))
            continue;
        if (auto found = diagnosisOf(service, *rule, world, view))
            picture.diagnoses.push_back(*std::move(found));
    }
}

} // namespace maqueta::cluster
