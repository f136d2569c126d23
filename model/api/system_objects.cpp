#include "api/system_objects.h"

#include "api/names.h"

#include <algorithm>
#include <array>

namespace maqueta::api {

using base::Json;

const std::map<std::string_view, std::string_view>& addOnFiles();

// The objects follow dns/manifests.go and proxy/manifests.go of cmd/kubeadm/app/phases/addons, and
// pkg/controlplane/controller/kubernetesservice. The address of kube-dns is the tenth of the
// Services' range, which every kubelet writes into its pods.
std::vector<Json> addOns() {
    return base::parseJson(addOnFiles().at("add_ons.json"), "add_ons.json").value();
}

// kubernetes/autoscaler, cluster-autoscaler/cloudprovider: the Deployment of its examples. It may
// run on control planes, because it is needed when all workers are full.
Json clusterAutoscaler(int most) {
    const Json labels = {{"app", clusterAutoscalerName}};
    const Json container = {{"name", clusterAutoscalerName},
                            {"image", "registry.k8s.io/autoscaling/cluster-autoscaler:v1.32.0"},
                            {"command",
                             {"./cluster-autoscaler", "--cloud-provider=externalgrpc",
                              "--nodes=0:" + std::to_string(most) + ":extra"}},
                            {"resources", {{"requests", {{"cpu", "100m"}, {"memory", "300Mi"}}}}}};
    const Json spec = {{"priorityClassName", "system-cluster-critical"},
                       {"tolerations", Json::array({{{"key", names::taintControlPlane},
                                                     {"effect", "NoSchedule"}}})},
                       {"containers", Json::array({container})}};
    const Json metadata = {
        {"name", clusterAutoscalerName}, {"namespace", names::systemNamespace}, {"labels", labels}};
    return {{"apiVersion", "apps/v1"},
            {"kind", "Deployment"},
            {"metadata", metadata},
            {"spec",
             {{"replicas", 1},
              {"selector", {{"matchLabels", labels}}},
              {"template", {{"metadata", {{"labels", labels}}}, {"spec", spec}}}}}};
}

// The names are those of add_ons.json.
std::vector<SystemImage> systemImages() {
    return {{"registry.k8s.io/coredns/coredns:v1.11.3", 18'600'000},
            {"registry.k8s.io/kube-proxy:v1.32.13", 30'900'000}};
}

bool isSystemObject(std::string_view ns, std::string_view name) {
    if (ns == "kube-public") return name == "cluster-info";
    if (ns != names::systemNamespace) return ns == "default" && name == "kubernetes";
    const bool isIdentityLease = name.starts_with("apiserver-") && name.size() == 36;
    if (isIdentityLease || name == "kubelet-config") return true;
    constexpr std::array<std::string_view, 9> roots = {"coredns",
                                                       "kube-dns",
                                                       "kube-proxy",
                                                       "etcd",
                                                       "kube-apiserver",
                                                       "kube-scheduler",
                                                       "kube-controller-manager",
                                                       clusterAutoscalerName,
                                                       addOnsDone};
    return std::any_of(roots.begin(), roots.end(), [&](std::string_view root) {
        return name.starts_with(root) && (name.size() == root.size() || name[root.size()] == '-');
    });
}

} // namespace maqueta::api
