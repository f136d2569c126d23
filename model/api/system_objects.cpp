#include "api/system_objects.h"

#include "api/names.h"

#include <algorithm>
#include <array>

namespace maqueta::api {
namespace {

using base::Json;

constexpr std::string_view dnsImage = "registry.k8s.io/coredns/coredns:v1.11.3";
constexpr std::string_view proxyImage = "registry.k8s.io/kube-proxy:v1.32.13";

Json object(const char* apiVersion, const char* kind, const char* name, Json content,
            Json labels = nullptr) {
    content["apiVersion"] = apiVersion;
    content["kind"] = kind;
    content["metadata"] = {{"name", name}, {"namespace", names::systemNamespace}};
    if (!labels.is_null()) content["metadata"]["labels"] = std::move(labels);
    return content;
}

Json probe(const char* path, int port, int delay) {
    return {{"httpGet", {{"path", path}, {"port", port}}},
            {"initialDelaySeconds", delay},
            {"timeoutSeconds", 5},
            {"failureThreshold", 5}};
}

// cmd/kubeadm/app/phases/addons/dns/manifests.go
Json dnsDeployment() {
    const Json labels = {{"k8s-app", "kube-dns"}};
    const Json term = {
        {"weight", 100},
        {"podAffinityTerm",
         {{"labelSelector", {{"matchLabels", labels}}}, {"topologyKey", names::labelHostname}}}};
    const Json container = {
        {"name", "coredns"},
        {"image", dnsImage},
        {"args", {"-conf", "/etc/coredns/Corefile"}},
        {"resources",
         {{"limits", {{"memory", "170Mi"}}}, {"requests", {{"cpu", "100m"}, {"memory", "70Mi"}}}}},
        {"ports",
         {{{"containerPort", 53}, {"name", "dns"}, {"protocol", "UDP"}},
          {{"containerPort", 53}, {"name", "dns-tcp"}, {"protocol", "TCP"}},
          {{"containerPort", 9153}, {"name", "metrics"}, {"protocol", "TCP"}}}},
        {"livenessProbe", probe("/health", 8080, 60)},
        {"readinessProbe", probe("/ready", 8181, 0)}};
    const Json spec = {
        {"priorityClassName", "system-cluster-critical"},
        {"serviceAccountName", "coredns"},
        {"dnsPolicy", "Default"},
        {"tolerations",
         {{{"key", "CriticalAddonsOnly"}, {"operator", "Exists"}},
          {{"key", names::taintControlPlane}, {"effect", "NoSchedule"}}}},
        {"affinity",
         {{"podAntiAffinity",
           {{"preferredDuringSchedulingIgnoredDuringExecution", Json::array({term})}}}}},
        {"containers", Json::array({container})},
        {"volumes",
         Json::array({{{"name", "config-volume"}, {"configMap", {{"name", "coredns"}}}}})}};
    return object("apps/v1", "Deployment", "coredns",
                  {{"spec",
                    {{"replicas", 2},
                     {"strategy", {{"rollingUpdate", {{"maxUnavailable", 1}}}}},
                     {"selector", {{"matchLabels", labels}}},
                     {"template", {{"metadata", {{"labels", labels}}}, {"spec", spec}}}}}},
                  labels);
}

// The address is the tenth of the Services' range, which every kubelet writes into its pods.
Json dnsService() {
    const auto port = [](const char* name, int number, const char* protocol) {
        return Json{
            {"name", name}, {"port", number}, {"protocol", protocol}, {"targetPort", number}};
    };
    return object(
        "v1", "Service", "kube-dns",
        {{"spec",
          {{"clusterIP", "10.96.0.10"},
           {"selector", {{"k8s-app", "kube-dns"}}},
           {"ports",
            {port("dns", 53, "UDP"), port("dns-tcp", 53, "TCP"), port("metrics", 9153, "TCP")}}}}},
        {{"k8s-app", "kube-dns"},
         {"kubernetes.io/cluster-service", "true"},
         {"kubernetes.io/name", "CoreDNS"}});
}

// pkg/controlplane/controller/kubernetesservice: the name by which pods know the API.
Json apiService() {
    const Json port = {{"name", "https"}, {"port", 443}, {"targetPort", 6443}};
    Json service = object("v1", "Service", "kubernetes",
                          {{"spec", {{"clusterIP", "10.96.0.1"}, {"ports", Json::array({port})}}}},
                          {{"component", "apiserver"}, {"provider", "kubernetes"}});
    service["metadata"]["namespace"] = "default";
    return service;
}

// cmd/kubeadm/app/phases/addons/proxy/manifests.go
Json proxyDaemonSet() {
    const Json labels = {{"k8s-app", "kube-proxy"}};
    const Json spec = {
        {"priorityClassName", "system-node-critical"},
        {"serviceAccountName", "kube-proxy"},
        {"hostNetwork", true},
        {"tolerations", Json::array({{{"operator", "Exists"}}})},
        {"containers", Json::array({{{"name", "kube-proxy"}, {"image", proxyImage}}})},
        {"volumes",
         Json::array({{{"name", "kube-proxy"}, {"configMap", {{"name", "kube-proxy"}}}}})}};
    return object("apps/v1", "DaemonSet", "kube-proxy",
                  {{"spec",
                    {{"selector", {{"matchLabels", labels}}},
                     {"updateStrategy", {{"type", "RollingUpdate"}}},
                     {"template", {{"metadata", {{"labels", labels}}}, {"spec", spec}}}}}},
                  labels);
}

} // namespace

std::vector<Json> addOns() {
    const char* corefile = ".:53 {\n    errors\n    health\n    ready\n"
                           "    kubernetes cluster.local in-addr.arpa ip6.arpa\n"
                           "    forward . /etc/resolv.conf\n    cache 30\n    reload\n}\n";
    return {object("v1", "ServiceAccount", "coredns", Json::object()),
            object("v1", "ServiceAccount", "kube-proxy", Json::object()),
            object("v1", "ConfigMap", "coredns", {{"data", {{"Corefile", corefile}}}}),
            object("v1", "ConfigMap", "kube-proxy",
                   {{"data", {{"config.conf", "kind: KubeProxyConfiguration\nmode: iptables\n"}}}}),
            apiService(),
            dnsService(),
            dnsDeployment(),
            proxyDaemonSet(),
            object("v1", "ConfigMap", std::string(addOnsDone).c_str(),
                   {{"data", {{"ClusterConfiguration", "kind: ClusterConfiguration\n"}}}})};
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
    return object("apps/v1", "Deployment", std::string(clusterAutoscalerName).c_str(),
                  {{"spec",
                    {{"replicas", 1},
                     {"selector", {{"matchLabels", labels}}},
                     {"template", {{"metadata", {{"labels", labels}}}, {"spec", spec}}}}}},
                  labels);
}

std::vector<SystemImage> systemImages() {
    return {{dnsImage, 18'600'000}, {proxyImage, 30'900'000}};
}

bool isSystemObject(std::string_view ns, std::string_view name) {
    if (ns != names::systemNamespace) return ns == "default" && name == "kubernetes";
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
