#include "node/static_pods.h"

#include "api/kinds/workloads/pod_annotations.h"
#include "api/names.h"
#include "base/hash.h"
#include "node/kubelet.h"
#include "node/pod/status.h"
#include "node/tokens.h"

#include <algorithm>
#include <array>
#include <cinttypes>
#include <cstdio>

namespace maqueta::node {
namespace {

// cmd/kubeadm/app/phases/controlplane/manifests.go and phases/etcd/local.go
struct Component {
    std::string_view name;
    std::string_view image;
    std::int64_t cpuMilli;
    std::string_view memory;
};
constexpr std::array<Component, 4> components = {
    {{"etcd", "registry.k8s.io/etcd:3.5.16-0", 100, "100Mi"},
     {"kube-apiserver", "registry.k8s.io/kube-apiserver:v1.32.13", 250, ""},
     {"kube-controller-manager", "registry.k8s.io/kube-controller-manager:v1.32.13", 200, ""},
     {"kube-scheduler", "registry.k8s.io/kube-scheduler:v1.32.13", 100, ""}}};

const Component& componentOf(const StaticPod& pod) {
    const auto* found = std::find_if(components.begin(), components.end(),
                                     [&](const Component& c) { return pod.component == c.name; });
    return found == components.end() ? components.front() : *found;
}

// 32 digits, as the MD5 that a kubelet makes of the manifest.
std::string hashOf(const StaticPod& pod, const NodeConfig& node) {
    const std::uint64_t first = base::hashBytes(pod.component.view(), 1);
    const std::uint64_t second = base::hashBytes(node.name.view(), first);
    char digits[33];
    std::snprintf(digits, sizeof digits, "%016" PRIx64 "%016" PRIx64, first, second);
    return digits;
}

} // namespace

Text mirrorName(const StaticPod& pod, const NodeConfig& node) {
    return pod.component.str() + "-" + node.name.str();
}

base::Json mirrorPod(const StaticPod& pod, const NodeConfig& node) {
    const Component& component = componentOf(pod);
    const std::string hash = hashOf(pod, node);
    base::Json container = {{"name", component.name}, {"image", component.image}};
    base::Json& requests = container["resources"]["requests"];
    requests["cpu"] = std::to_string(component.cpuMilli) + "m";
    if (!component.memory.empty()) requests["memory"] = component.memory;
    return {{"apiVersion", "v1"},
            {"kind", "Pod"},
            {"metadata",
             {{"name", mirrorName(pod, node).str()},
              {"namespace", api::names::systemNamespace},
              {"labels", {{"component", component.name}, {"tier", "control-plane"}}},
              {"annotations",
               {{"kubernetes.io/config.hash", hash},
                {std::string(api::mirrorAnnotation), hash},
                {"kubernetes.io/config.source", "file"}}}}},
            {"spec",
             {{"containers", base::Json::array({container})},
              {"hostNetwork", true},
              {"nodeName", node.name.str()},
              {"priorityClassName", "system-node-critical"},
              {"tolerations", {{{"operator", "Exists"}, {"effect", "NoExecute"}}}}}}};
}

api::PodStatus mirrorStatus(const StaticPod& pod, const api::Pod& mirror, const NodeConfig& node) {
    api::PodStatus status = mirror.status;
    const Text address = node.ip.text();
    status.phase = api::PodPhase::Running;
    status.reason = {};
    status.message = {};
    status.podIp = status.hostIp = address;
    if (!status.startTime) status.startTime = pod.since;
    for (const std::string_view type :
         {"PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled"}) {
        const bool ofContainers = type == "Ready" || type == "ContainersReady";
        const bool good = pod.running || !ofContainers;
        api::Condition c{
            type, api::conditionStatus(good), good ? "" : "ContainersNotReady", {}, pod.since};
        const api::Condition* known = api::findCondition(status.conditions, type);
        if (known && known->status == c.status && known->reason == c.reason) continue;
        api::setCondition(status.conditions, std::move(c));
    }
    api::ContainerStatus container;
    container.name = componentOf(pod).name;
    container.image = componentOf(pod).image;
    container.ready = container.started = pod.running;
    container.restartCount = pod.restarts;
    container.state.type =
        pod.running ? api::ContainerState::Type::Running : api::ContainerState::Type::Terminated;
    (pod.running ? container.state.startedAt : container.state.finishedAt) = pod.since;
    if (!pod.running) {
        container.state.reason = "Error";
        container.state.exitCode = 1;
    }
    if (status.containerStatuses->size() != 1 ||
        !(status.containerStatuses->front().state == container.state) ||
        status.containerStatuses->front().restartCount != container.restartCount)
        status.containerStatuses.write() = {std::move(container)};
    return status;
}

// --- The kubelet's part

void Kubelet::onStaticPods(std::vector<StaticPod> now, Runtime& runtime, Outbox& out) {
    Work s{runtime, out, out.now()};
    static_.write() = std::move(now);
    mirrorsSending_ = 0;
    syncMirrors(s);
}

// Brings the mirrors in line with what runs: one request for each at a time.
void Kubelet::syncMirrors(Work& s) {
    const api::Informer* known = client_.informer(api::Kind::Pod);
    if (static_->empty() || !registered_ || !known || !known->synced) return;
    for (std::uint32_t i = 0; i < static_->size(); ++i) {
        const StaticPod& pod = (*static_)[i];
        if (mirrorsSending_ >> i & 1U) continue;
        const Text name = mirrorName(pod, *config_);
        const api::Versioned mirror = known->get(api::names::systemNamespace, name);
        const base::Ref<api::Request> request(new api::Request);
        request->kind = api::Kind::Pod;
        request->ns = api::names::systemNamespace;
        request->userAgent = "kubelet";
        if (!mirror) {
            request->verb = api::Verb::Create;
            request->json = base::shareJson(mirrorPod(pod, *config_));
        } else if (mirror->meta.terminating()) {
            request->verb = api::Verb::Delete;
            request->name = name;
            request->remove.graceSeconds = 0;
            request->remove.uid = mirror->meta.uid;
        } else {
            const api::Pod& object = mirror.as<api::Pod>();
            api::PodStatus status = mirrorStatus(pod, object, *config_);
            if (sameStatus(status, object.status)) continue;
            const base::Ref<api::Pod> body = api::mutableCopy(object);
            body->status = std::move(status);
            request->verb = api::Verb::Update;
            request->name = name;
            request->sub = api::Subresource::Status;
            request->body = body;
        }
        mirrorsSending_ |= 1U << i;
        call(request, tokenOf(Cookie::Mirror, i), s);
    }
}

void Kubelet::renewMirror(const api::Pod& gone, Work& s) {
    const base::Ref<api::Pod> body(new api::Pod);
    body->meta.ns = gone.meta.ns;
    body->meta.name = gone.meta.name;
    body->meta.labels = gone.meta.labels;
    body->meta.annotations = gone.meta.annotations;
    body->spec = gone.spec;
    body->nodeName = gone.nodeName;
    const base::Ref<api::Request> request =
        api::newRequest(api::Verb::Create, api::Kind::Pod, gone.meta.ns, {}, "kubelet");
    request->body = body;
    call(request, tokenOf(Cookie::Event), s); // Nobody waits for the answer.
}

// What was done is heard of like any change, before the answer or after it; what failed is tried
// again.
void Kubelet::onMirrorReply(std::uint32_t number, const api::Response& response, Work& s) {
    mirrorsSending_ &= ~(1U << number);
    if (!response.ok())
        return s.out.setTimer(s.now + options_->statusRetry, tokenOf(Token::Mirrors));
    if (number >= static_->size()) return;
    const api::Versioned mirror =
        client_.informer(api::Kind::Pod)
            ->get(api::names::systemNamespace, mirrorName((*static_)[number], *config_));
    const bool heard = response.gone
                           ? !mirror
                           : mirror && mirror.resourceVersion >= response.object.resourceVersion;
    if (heard) syncMirrors(s);
}

} // namespace maqueta::node
