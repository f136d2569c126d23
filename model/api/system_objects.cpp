#include "api/system_objects.h"

#include "api/kinds/pod.h"
#include "api/kinds/workloads/pod_annotations.h"
#include "api/names.h"
#include "base/strings.h"

#include <algorithm>
#include <array>

namespace maqueta::api {

using base::Json;

const std::map<std::string_view, std::string_view>& addOnFiles();

// The objects follow dns/manifests.go and proxy/manifests.go of cmd/kubeadm/app/phases/addons, and
// pkg/controlplane/controller/kubernetesservice. The address of kube-dns is the tenth of the
// Services' range, which every kubelet writes into its pods.
std::vector<Json> addOns(Version version) {
    std::string text = base::replaced(addOnFiles().at("add_ons.json"), "{kubernetes}",
                                      version.release().kubernetes);
    text = base::replaced(text, "{coredns}", version.release().coreDns);
    return base::parseJson(text, "add_ons.json").value();
}

void keepOnWorkers(Json& coreDns) {
    Json& pod = coreDns["spec"]["template"]["spec"];
    std::erase_if(pod["tolerations"].get_ref<Json::array_t&>(), [](const Json& toleration) {
        return toleration["key"] == names::taintControlPlane;
    });

    Json& apart = pod["affinity"]["podAntiAffinity"];
    const Json term =
        apart["preferredDuringSchedulingIgnoredDuringExecution"][0]["podAffinityTerm"];
    apart = {{"requiredDuringSchedulingIgnoredDuringExecution", Json::array({term})}};
}

// kubernetes/autoscaler, cluster-autoscaler/cloudprovider: the Deployment of its examples. It may
// run on control planes, because it is needed when all workers are full.
Json clusterAutoscaler(int most, Version version) {
    const Json labels = {{"app", clusterAutoscalerName}};
    const Json container = {
        {"name", clusterAutoscalerName},
        {"image", "registry.k8s.io/autoscaling/cluster-autoscaler:v" + version.text() + ".0"},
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
std::vector<SystemImage> systemImages(Version version) {
    const Release& release = version.release();
    return {{"registry.k8s.io/coredns/coredns:" + std::string(release.coreDns), 18'600'000},
            {"registry.k8s.io/kube-proxy:" + std::string(release.kubernetes), 30'900'000}};
}

bool isAddOn(std::string_view kind, std::string_view ns, std::string_view name) {
    using Id = std::array<std::string, 3>;
    static const std::vector<Id> all = [] {
        std::vector<Id> ids{{"Deployment", std::string(names::systemNamespace),
                             std::string(clusterAutoscalerName)}};
        for (const Json& object : addOns({}))
            ids.push_back({object["kind"].get<std::string>(),
                           object["metadata"]["namespace"].get<std::string>(),
                           object["metadata"]["name"].get<std::string>()});
        return ids;
    }();
    return std::ranges::any_of(
        all, [&](const Id& id) { return id[2] == name && id[1] == ns && id[0] == kind; });
}

bool isSystemObject(const Object& object) {
    const ObjectMeta& meta = object.meta;
    if (object.kind == Kind::Endpoints) return isAddOn("Service", meta.ns, meta.name);
    if (object.kind == Kind::EndpointSlice)
        return isAddOn("Service", meta.ns, meta.labels.value("kubernetes.io/service-name"));
    if (meta.ns != names::systemNamespace)
        return object.kind != Kind::Pod && isAddOn(info(object.kind).name, meta.ns, meta.name);
    if (object.kind == Kind::Lease)
        return meta.labels.contains("apiserver.kubernetes.io/identity") ||
               meta.name == names::schedulerLease || meta.name == names::controllerManagerLease;
    // The installer labels the static pods that it writes.
    if (meta.annotations.contains(mirrorAnnotation)) return meta.labels.contains("tier");
    const OwnerReference* owner = meta.controller();
    if (!owner) return isAddOn(info(object.kind).name, meta.ns, meta.name);
    if (const auto* pod = objectCast<Pod>(&object); pod && owner->kind == "ReplicaSet")
        return isAddOn("Deployment", meta.ns, workloadName(*pod));
    return isAddOn(owner->kind, meta.ns, owner->name);
}

} // namespace maqueta::api
