#include "conformance/kubectl/recorded_cluster.h"

#include "app/server/handler/request_info.h"

#include <algorithm>
#include <stdexcept>

namespace maqueta::tests {
namespace {

using base::Json;

constexpr sim::Duration kubeletDelay = sim::milliseconds(300);
constexpr sim::Duration step = sim::milliseconds(20);

SmallClusterOptions optionsOfRecording() {
    SmallClusterOptions options;
    options.controllers.version = api::Version{32};
    options.controllers.qps = 500;
    options.controllers.burst = 1000;
    options.controllers.clusterCidr = {};
    options.binder = false;
    return options;
}

void post(SmallCluster& cluster, const std::string& path, const Json& object) {
    const app::RequestInfo asked =
        app::parseRequest({.method = "POST", .target = path, .headers = {}, .body = object.dump()},
                          cluster.server().picture().table, {});
    if (asked.what != app::RequestInfo::What::Write || !cluster.ask(asked.request)->ok())
        throw std::runtime_error("the scenery is refused: " + object.dump());
}

Json nodeOf(const std::string& name, const std::string& zone) {
    const std::string number = name.substr(1);
    const std::string cidr = "10.244." + std::to_string(std::stoi(number) - 1) + ".0/24";
    const Json resources = {{"cpu", "4"},
                            {"ephemeral-storage", "100Gi"},
                            {"hugepages-2Mi", "0"},
                            {"memory", "8Gi"},
                            {"pods", "110"}};
    return {{"apiVersion", "v1"},
            {"kind", "Node"},
            {"metadata",
             {{"name", name},
              // Of the TTL controller, which the model does not have.
              {"annotations", {{"node.alpha.kubernetes.io/ttl", "0"}}},
              {"labels",
               {{"beta.kubernetes.io/arch", "amd64"},
                {"beta.kubernetes.io/os", "linux"},
                {"kubernetes.io/arch", "amd64"},
                {"kubernetes.io/hostname", name},
                {"kubernetes.io/os", "linux"},
                {"topology.kubernetes.io/region", "r1"},
                {"topology.kubernetes.io/zone", zone}}}}},
            {"spec", {{"podCIDR", cidr}, {"podCIDRs", Json::array({cidr})}}},
            {"status",
             {{"capacity", resources},
              {"allocatable", resources},
              {"addresses", Json::array({{{"type", "InternalIP"}, {"address", "10.0.0." + number}},
                                         {{"type", "Hostname"}, {"address", name}}})},
              {"nodeInfo",
               {{"machineID", "m-" + name},
                {"systemUUID", "s-" + name},
                {"bootID", "b-" + name},
                {"kernelVersion", "6.1.0"},
                {"osImage", "Debian GNU/Linux 12"},
                {"operatingSystem", "linux"},
                {"architecture", "amd64"},
                {"containerRuntimeVersion", "containerd://1.7.0"},
                {"kubeletVersion", "v1.32.13"},
                {"kubeProxyVersion", "v1.32.13"}}}}}};
}

bool isOfJob(const api::Pod& pod) {
    const api::OwnerReference* owner = pod.meta.controller();
    return owner && owner->kind == "Job";
}

} // namespace

RecordedCluster::RecordedCluster()
    : cluster_(optionsOfRecording()), scheduler_(cluster_, 1), kubelet_(cluster_, "demo") {
    for (const auto& [node, zone] : {std::pair("w1", "z1"), std::pair("w2", "z1"),
                                     std::pair("w3", "z2"), std::pair("w4", "z2")}) {
        // The kubelet finds its node there, and posts what it knows.
        post(cluster_, "/api/v1/nodes", nodeOf(node, zone));
        kubelet_.addNode(node, zone);
    }
    cluster_.makeNamespace("kube-public");
    post(cluster_, "/api/v1/namespaces/default/services",
         {{"metadata",
           {{"name", "kubernetes"},
            {"labels", {{"component", "apiserver"}, {"provider", "kubernetes"}}}}},
          {"spec",
           {{"clusterIP", "10.96.0.1"},
            {"ports", Json::array({{{"name", "https"}, {"port", 443}, {"targetPort", 6443}}})}}}});
    cluster_.runFor(sim::seconds(8));
}

void RecordedCluster::runFor(sim::Duration time) {
    const sim::Time end = cluster_.now() + time;
    while (cluster_.now() < end) {
        cluster_.runFor(std::min(step, end - cluster_.now()));
        tend();
    }
}

bool RecordedCluster::isDue(const std::string& what) {
    return cluster_.now() >= since_.try_emplace(what, cluster_.now()).first->second + kubeletDelay;
}

// What the recorded kubelet knew of its containers besides what the scripted one posts.
void RecordedCluster::postDetails(const std::string& name) {
    const auto* pod = cluster_.get<api::Pod>("demo", name);
    if (!pod) return;
    const base::Ref<api::Pod> copy = api::mutableCopy(*pod);
    copy->status.hostIp = "10.0.0." + pod->nodeName.str().substr(1);
    for (api::ContainerStatus& status : copy->status.containerStatuses.write()) {
        status.containerId = "c://x";
        status.rest = base::shareJson({{"imageID", "img-" + status.image.str()}});
    }
    api::Condition sandbox;
    sandbox.type = "PodReadyToStartContainers";
    sandbox.status = api::ConditionStatus::True;
    sandbox.lastTransitionTime = cluster_.now();
    auto& conditions = copy->status.conditions;
    conditions.write().insert(conditions.write().begin(), std::move(sandbox));
    cluster_.update(copy, api::Subresource::Status);
}

// One thing at a time, the oldest first, as the recorded kubelet.
void RecordedCluster::tend() {
    for (const char* verb : {"terminate", "start"})
        for (const std::string& pod : kubelet_.eligible(verb)) {
            const auto* there = cluster_.get<api::Pod>("demo", pod);
            if (there && isDue(verb + there->meta.uid.str())) {
                kubelet_.act(verb, pod, 0);
                if (verb == std::string_view("start")) postDetails(pod);
                return;
            }
        }
    for (const api::Versioned& v : cluster_.list(api::Kind::Pod, "demo")) {
        const api::Pod& pod = v.as<api::Pod>();
        if (pod.status.phase != api::PodPhase::Running || pod.meta.terminating() || !isOfJob(pod) ||
            !isDue("succeed" + pod.meta.uid.str()))
            continue;
        kubelet_.act("succeed", pod.meta.name.str(), 0);
        return;
    }
}

} // namespace maqueta::tests
