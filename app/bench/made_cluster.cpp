#include "app/bench/made_cluster.h"

#include <algorithm>
#include <array>
#include <set>
#include <string>

namespace maqueta::app {
namespace {

using base::Json;
using MadeValues = std::initializer_list<std::pair<char, std::string>>;

// In these texts $ and a letter stand for a value; $T is the moment at which everything began.
constexpr std::string_view madeNodeText = R"({"spec": {"podCIDR": "$C", "podCIDRs": ["$C"]},
 "metadata": {"labels": {"kubernetes.io/hostname": "$N", "kubernetes.io/os": "linux",
  "kubernetes.io/arch": "amd64", "topology.kubernetes.io/region": "europe",
  "topology.kubernetes.io/zone": "$Z", "cloud.google.com/gke-nodepool": "$P",
  "node.kubernetes.io/instance-type": "custom-$U-$M"}},
 "status": {"capacity": {"cpu": "$U", "memory": "$MGi", "pods": "110",
   "ephemeral-storage": "100Gi"},
  "allocatable": {"cpu": "$um", "memory": "$mMi", "pods": "110", "ephemeral-storage": "90Gi"},
  "addresses": [{"type": "InternalIP", "address": "$A"}, {"type": "Hostname", "address": "$N"}],
  "conditions": [{"type": "Ready", "status": "True", "reason": "KubeletReady",
   "lastHeartbeatTime": "2025-11-03T10:00:00Z", "lastTransitionTime": "$T"}],
  "nodeInfo": {"kubeletVersion": "v1.32.3", "operatingSystem": "linux", "architecture": "amd64",
   "containerRuntimeVersion": "containerd://1.7.24"}}})";

constexpr std::string_view madeTemplateText = R"({"metadata": {"labels": {"app": "$N"}},
 "spec": {"restartPolicy": "Always", "dnsPolicy": "ClusterFirst", "securityContext": {},
  "schedulerName": "default-scheduler", "terminationGracePeriodSeconds": 30,
  "containers": [{"name": "main", "image": "registry.example/$N:v1",
   "imagePullPolicy": "IfNotPresent", "terminationMessagePath": "/dev/termination-log",
   "terminationMessagePolicy": "File", "resources": {"requests": {"cpu": "$um"}},
   "ports": [{"name": "http", "containerPort": 8080, "protocol": "TCP"}],
   "env": [{"name": "LOG_LEVEL", "value": "info"}, {"name": "LOG_FORMAT", "value": "json"},
    {"name": "REGION", "value": "europe"}, {"name": "WORKERS", "value": "4"},
    {"name": "POD", "valueFrom": {"fieldRef": {"apiVersion": "v1", "fieldPath": "metadata.name"}}}],
   "readinessProbe": {"httpGet": {"path": "/ready", "port": 8080, "scheme": "HTTP"},
    "periodSeconds": 10, "timeoutSeconds": 1, "successThreshold": 1, "failureThreshold": 3}}]}})";

// Admission adds this to the spec of every pod.
constexpr std::string_view madeAdmittedText = R"({"priority": 0, "enableServiceLinks": true,
 "preemptionPolicy": "PreemptLowerPriority", "serviceAccountName": "default",
 "serviceAccount": "default", "tolerations": [
  {"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute",
   "tolerationSeconds": 300},
  {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute",
   "tolerationSeconds": 300}],
 "volumes": [{"name": "kube-api-access-x7k2p", "projected": {"defaultMode": 420, "sources": [
  {"serviceAccountToken": {"expirationSeconds": 3607, "path": "token"}},
  {"configMap": {"name": "kube-root-ca.crt", "items": [{"key": "ca.crt", "path": "ca.crt"}]}},
  {"downwardAPI": {"items": [{"path": "namespace",
   "fieldRef": {"apiVersion": "v1", "fieldPath": "metadata.namespace"}}]}}]}}]})";

constexpr std::string_view madePodStatusText = R"({"phase": "Running", "qosClass": "Burstable",
 "startTime": "$T", "hostIP": "$H", "hostIPs": [{"ip": "$H"}], "podIP": "$A",
 "podIPs": [{"ip": "$A"}], "conditions": [
  {"type": "PodReadyToStartContainers", "status": "True", "lastTransitionTime": "$T"},
  {"type": "Initialized", "status": "True", "lastTransitionTime": "$T"},
  {"type": "Ready", "status": "True", "lastTransitionTime": "$T"},
  {"type": "ContainersReady", "status": "True", "lastTransitionTime": "$T"},
  {"type": "PodScheduled", "status": "True", "lastTransitionTime": "$T"}],
 "containerStatuses": [{"name": "main", "image": "registry.example/$N:v1", "ready": true,
  "imageID": "registry.example/$N@sha256:0", "containerID": "containerd://$A", "started": true,
  "restartCount": 0, "lastState": {}, "state": {"running": {"startedAt": "$T"}}}]})";

constexpr std::string_view madeClaimText = R"({"accessModes": ["ReadWriteOnce"],
 "storageClassName": "zonal", "volumeMode": "Filesystem",
 "resources": {"requests": {"storage": "100Gi"}}})";

constexpr std::string_view madeVolumeText = R"({"status": {"phase": "Bound"},
 "spec": {"accessModes": ["ReadWriteOnce"], "capacity": {"storage": "100Gi"},
  "storageClassName": "zonal", "volumeMode": "Filesystem",
  "persistentVolumeReclaimPolicy": "Delete",
  "csi": {"driver": "disk.csi.example", "volumeHandle": "$U"},
  "claimRef": {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "namespace": "$S",
   "name": "$N", "uid": "$U"},
  "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [
   {"key": "topology.kubernetes.io/zone", "operator": "In", "values": ["$Z"]}]}]}}}})";

constexpr const char* madeMoment = "2025-11-01T08:00:00Z";
constexpr const char* madeHash = "6d5f7b9c84";

Json madeOf(std::string_view pattern, MadeValues values = {}) {
    std::string text;
    for (std::size_t at = 0; (at = pattern.find('$')) != pattern.npos;) {
        text += pattern.substr(0, at);
        if (pattern[at + 1] == 'T') text += madeMoment;
        for (const auto& [letter, value] : values)
            if (letter == pattern[at + 1]) text += value;
        pattern.remove_prefix(at + 2);
    }
    return *base::parseJson(text.append(pattern), {});
}

struct MadePool {
    const char* name;
    int cores, gibibytes;
    int nodePercent, podPercent;   // The pool's share of the cluster.
    int cpuPercent, memoryPercent; // Approximate share that pods request.
};
constexpr std::array<MadePool, 4> madePools{{{"system", 4, 16, 5, 2, 25, 25},
                                             {"batch", 32, 64, 10, 7, 38, 30},
                                             {"large", 16, 128, 25, 17, 30, 76},
                                             {"general", 16, 64, 60, 74, 56, 40}}};

struct MadeWorkload {
    std::string ns, name;
    int replicas = 0;
    std::string kind = "Deployment";
    int zone = -1; // The zone of all its pods; -1 = any.
    int kept = 0;  // The budget's minAvailable; -1 = maxUnavailable 1, 0 = no budget.
    int milliCores = 0, mebibytes = 0;
    bool hasService = true;
    std::string calls = {};
};

class ClusterMaker {
public:
    explicit ClusterMaker(const std::function<void(Json)>& take) : take_(take) {}

    void make(int nodes, int pods) {
        for (std::size_t pool = 0; pool < madePools.size(); ++pool) {
            const bool isLast = pool + 1 == madePools.size();
            const int count = isLast ? nodes - static_cast<int>(nodes_.size())
                                     : nodes * madePools[pool].nodePercent / 100;
            for (int i = 0; i < count; ++i) addNode(pool, i);
        }
        add("storage.k8s.io/v1", "StorageClass", "", "zonal",
            {{"provisioner", "disk.csi.example"}, {"volumeBindingMode", "WaitForFirstConsumer"}});
        for (const char* name : {"kube-proxy", "log-agent", "node-exporter"})
            addWorkload({"kube-system", name, nodes, "DaemonSet", -1, 0, 100, 128, false}, 0);
        const int others = std::max(0, pods - 3 * nodes);
        int left = others;
        for (std::size_t pool = 0; pool < madePools.size(); ++pool) {
            if (members_[pool].empty()) continue;
            const bool isLast = pool + 1 == madePools.size();
            const int count = isLast ? left : others * madePools[pool].podPercent / 100;
            fill(pool, count);
            left -= count;
        }
    }

private:
    struct Node {
        std::string name, address, range;
        int zone = 0;
        int pods = 0;
    };

    // Returns the owner reference for a child of this object.
    Json add(const char* version, const std::string& kind, const std::string& ns,
             const std::string& name, Json object) {
        if (!ns.empty() && namespaces_.insert(ns).second) {
            add("v1", "Namespace", "", ns, {{"status", {{"phase", "Active"}}}});
            add("v1", "ServiceAccount", ns, "default", Json::object());
        }
        const std::string number = std::to_string(++objects_);
        const std::string uid =
            "00000000-0000-4000-8000-" + std::string(12 - number.size(), '0') + number;
        object["apiVersion"] = version;
        object["kind"] = kind;
        Json& metadata = object["metadata"];
        metadata["name"] = name;
        if (!ns.empty()) metadata["namespace"] = ns;
        metadata["uid"] = uid;
        metadata["resourceVersion"] = number;
        metadata["creationTimestamp"] = madeMoment;
        take_(std::move(object));
        return {{"apiVersion", version}, {"kind", kind},
                {"name", name},          {"uid", uid},
                {"controller", true},    {"blockOwnerDeletion", true}};
    }

    void addNode(std::size_t pool, int number) {
        const MadePool& of = madePools[pool];
        const std::size_t index = nodes_.size();
        const std::string zone(1, static_cast<char>('a' + number % 3));
        const Node node{
            std::string(of.name) + "-" + zone + "-" + std::to_string(number / 3 + 1),
            "172.20." + std::to_string(index / 250) + "." + std::to_string(index % 250 + 2),
            "10." + std::to_string(128 + index / 256) + "." + std::to_string(index % 256) + ".",
            number % 3};
        Json json = madeOf(madeNodeText, {{'N', node.name},
                                          {'Z', zone},
                                          {'P', of.name},
                                          {'A', node.address},
                                          {'C', node.range + "0/24"},
                                          {'U', std::to_string(of.cores)},
                                          {'u', std::to_string(of.cores * 1000 - 110)},
                                          {'M', std::to_string(of.gibibytes)},
                                          {'m', std::to_string(of.gibibytes * 1024 - 2048)}});
        for (int i = 0; i < 20; ++i)
            json["status"]["images"].push_back(
                madeOf(R"({"names": ["registry.example/app-$N:v1"], "sizeBytes": 50000000})",
                       {{'N', std::to_string(i)}}));
        add("v1", "Node", "", node.name, std::move(json));
        members_[pool].push_back(index);
        nodes_.push_back(node);
    }

    void fill(std::size_t pool, int pods) {
        const MadePool& of = madePools[pool];
        const int size = static_cast<int>(members_[pool].size());
        const int each = std::max(4, (pods + size - 1) / size);
        const int cpu = of.cores * 10 * of.cpuPercent / each;
        const int memory = of.gibibytes * 1024 * of.memoryPercent / 100 / each;
        const std::string_view name = of.name;
        std::vector<MadeWorkload> known;
        if (name == "system") known = {{"kube-system", "coredns", 2, "Deployment", -1, 0, 100, 70}};
        if (name == "large")
            known = {{"search", "search-index", pods, "Deployment", -1, -1, cpu, memory}};
        if (name == "general")
            known = {
                {"billing", "ledger-db", 1, "StatefulSet", 1, 0, cpu, memory},
                {"accounts", "sign-in", 3, "Deployment", 1, 0, cpu, memory},
                {"orders", "queue", 3, "StatefulSet", -1, 3, cpu, memory},
                {"billing", "invoices", 1, "Deployment", 1, 0, cpu, memory, true,
                 "ledger-db.billing"},
                {"media", "thumbnails", 12, "Deployment", -1, 0, cpu, 0},
                {"shop", "checkout", 6, "Deployment", -1, -1, 500, 1024, true, "sign-in.accounts"}};
        for (const MadeWorkload& workload : known) {
            if (workload.replicas > pods) continue;
            addWorkload(workload, pool);
            pods -= workload.replicas;
        }
        constexpr std::array sizes{3, 6, 9, 12, 4, 6, 18, 3, 12, 15, 6};
        while (pods > 0) {
            const int n = workloads_++;
            const int scale = 6 + n % 3 * 4;
            MadeWorkload workload{"team-" + std::to_string(n % 12 + 1), "app-" + std::to_string(n)};
            workload.replicas = std::min(pods, sizes[static_cast<std::size_t>(n) % sizes.size()]);
            if (n % 10 == 4) workload.kind = "StatefulSet";
            workload.kept = n % 4 == 0 ? -1 : 0;
            workload.milliCores = cpu * scale / 10;
            workload.mebibytes = memory * scale / 10;
            workload.hasService = n % 4 != 3;
            if (n % 8 == 1) workload.calls = "sign-in.accounts";
            addWorkload(workload, pool);
            pods -= workload.replicas;
        }
    }

    Json templateOf(const MadeWorkload& workload, std::size_t pool) const {
        Json pod = madeOf(madeTemplateText,
                          {{'N', workload.name}, {'u', std::to_string(workload.milliCores)}});
        Json& container = pod["spec"]["containers"][0];
        if (workload.mebibytes > 0)
            container["resources"]["requests"]["memory"] =
                std::to_string(workload.mebibytes) + "Mi";
        if (!workload.calls.empty())
            container["env"].push_back({{"name", "URL"}, {"value", "http://" + workload.calls}});
        if (workload.kind == "DaemonSet")
            pod["spec"]["tolerations"] = madeOf(R"([{"operator": "Exists"}])");
        else
            pod["spec"]["nodeSelector"]["cloud.google.com/gke-nodepool"] = madePools[pool].name;
        return pod;
    }

    void addWorkload(const MadeWorkload& workload, std::size_t pool) {
        const std::string count = std::to_string(workload.replicas);
        const std::string revision = workload.name + "-" + madeHash;
        const bool isDaemon = workload.kind == "DaemonSet";
        const bool isSet = workload.kind == "StatefulSet";
        Json pod = templateOf(workload, pool);
        Json object = madeOf(
            isDaemon ? R"({"status": {"desiredNumberScheduled": $R, "currentNumberScheduled": $R,
                "numberReady": $R, "numberAvailable": $R, "updatedNumberScheduled": $R}})"
                     : R"({"spec": {"replicas": $R}, "status": {"replicas": $R,
                "readyReplicas": $R, "availableReplicas": $R}})",
            {{'R', count}});
        object["metadata"]["generation"] = object["status"]["observedGeneration"] = 1;
        object["spec"]["selector"]["matchLabels"] = pod["metadata"]["labels"];
        object["spec"]["template"] = pod;
        if (isSet) {
            object["spec"]["serviceName"] = workload.name;
            object["spec"]["volumeClaimTemplates"].push_back(
                {{"metadata", {{"name", "data"}}}, {"spec", madeOf(madeClaimText)}});
            object["status"]["currentRevision"] = object["status"]["updateRevision"] = revision;
        }
        Json owner = add("apps/v1", workload.kind, workload.ns, workload.name, object);
        Json& labels = pod["metadata"]["labels"];
        if (isDaemon || isSet) {
            labels["controller-revision-hash"] = isSet ? revision : madeHash;
        } else {
            labels["pod-template-hash"] = madeHash;
            object["metadata"]["labels"] = object["spec"]["selector"]["matchLabels"] = labels;
            object["metadata"]["ownerReferences"].push_back(owner);
            object["spec"]["template"] = pod;
            owner = add("apps/v1", "ReplicaSet", workload.ns, revision, std::move(object));
        }
        pod["metadata"]["ownerReferences"].push_back(owner);
        Json spec = madeOf(madeAdmittedText);
        spec.update(pod["spec"]);
        spec["containers"][0]["volumeMounts"] = madeOf(R"([{"name": "kube-api-access-x7k2p",
            "readOnly": true, "mountPath": "/var/run/secrets/kubernetes.io/serviceaccount"}])");
        pod["spec"] = std::move(spec);
        for (int i = 0; i < workload.replicas; ++i)
            addPod(workload, pod, i,
                   isDaemon ? nodes_[static_cast<std::size_t>(i)] : nextNode(pool, workload.zone));
        addServiceAndBudget(workload);
    }

    void addServiceAndBudget(const MadeWorkload& workload) {
        if (workload.hasService) {
            const int n = services_++;
            add("v1", "Service", workload.ns, workload.name,
                madeOf(R"({"spec": {"type": "ClusterIP", "clusterIP": "$A", "clusterIPs": ["$A"],
                    "selector": {"app": "$N"}, "ipFamilies": ["IPv4"],
                    "ports": [{"port": 80, "targetPort": 8080, "protocol": "TCP"}]}})",
                       {{'N', workload.name},
                        {'A', "10.96." + std::to_string(n / 200 + 1) + "." +
                                  std::to_string(n % 200 + 1)}}));
        }
        if (workload.kept == 0) return;
        const int kept = workload.kept < 0 ? workload.replicas - 1 : workload.kept;
        add("policy/v1", "PodDisruptionBudget", workload.ns, workload.name,
            madeOf(R"({"metadata": {"generation": 1},
                "spec": {$B, "selector": {"matchLabels": {"app": "$N"}}},
                "status": {"observedGeneration": 1, "expectedPods": $R, "currentHealthy": $R,
                    "desiredHealthy": $K, "disruptionsAllowed": $D}})",
                   {{'N', workload.name},
                    {'B', workload.kept < 0 ? R"("maxUnavailable": 1)"
                                            : R"("minAvailable": )" + std::to_string(kept)},
                    {'R', std::to_string(workload.replicas)},
                    {'K', std::to_string(kept)},
                    {'D', std::to_string(workload.replicas - kept)}}));
    }

    // Pods are dealt to the nodes of a pool in turn, and neighbours stand in different zones.
    Node& nextNode(std::size_t pool, int zone) {
        const std::vector<std::size_t>& members = members_[pool];
        for (std::size_t tried = 1;; ++tried) {
            Node& node = nodes_[members[dealt_[pool]++ % members.size()]];
            if (zone < 0 || node.zone == zone || tried == members.size()) return node;
        }
    }

    void addPod(const MadeWorkload& workload, Json pod, int number, Node& node) {
        std::string name = pod["metadata"]["ownerReferences"][0]["name"].get<std::string>() + "-";
        pod["metadata"]["generateName"] = name;
        if (workload.kind == "StatefulSet") {
            name += std::to_string(number);
            pod["metadata"]["labels"]["statefulset.kubernetes.io/pod-name"] = name;
            pod["metadata"]["labels"]["apps.kubernetes.io/pod-index"] = std::to_string(number);
            pod["spec"]["hostname"] = name;
            pod["spec"]["subdomain"] = workload.name;
            pod["spec"]["volumes"].push_back(
                madeOf(R"({"name": "data", "persistentVolumeClaim": {"claimName": "data-$N"}})",
                       {{'N', name}}));
            addDisk(workload.ns, "data-" + name, node.zone);
        } else {
            constexpr std::string_view letters = "bcdfghjklmnpqrstvwxz2456789";
            // The factor shares no divisor with 27, so no two of 27^5 numbers get one name.
            std::uint64_t rest = objects_ * 7'654'321;
            for (int i = 0; i < 5; ++i, rest /= letters.size()) name += letters[rest % 27];
        }
        pod["spec"]["nodeName"] = node.name;
        const std::string address = node.range + std::to_string(node.pods++ % 250 + 2);
        pod["status"] =
            madeOf(madePodStatusText, {{'N', workload.name}, {'H', node.address}, {'A', address}});
        add("v1", "Pod", workload.ns, name, std::move(pod));
    }

    void addDisk(const std::string& ns, const std::string& name, int zone) {
        const std::string volume = "disk-" + ns + "-" + name;
        Json claim = madeOf(R"({
            "metadata": {"annotations": {"pv.kubernetes.io/bind-completed": "yes"}},
            "status": {"phase": "Bound", "accessModes": ["ReadWriteOnce"],
                "capacity": {"storage": "100Gi"}}})");
        claim["spec"] = madeOf(madeClaimText);
        claim["spec"]["volumeName"] = volume;
        const Json made = add("v1", "PersistentVolumeClaim", ns, name, std::move(claim));
        add("v1", "PersistentVolume", "", volume,
            madeOf(madeVolumeText, {{'S', ns},
                                    {'N', name},
                                    {'U', made["uid"].get<std::string>()},
                                    {'Z', std::string(1, static_cast<char>('a' + zone))}}));
    }

    const std::function<void(Json)>& take_;
    std::vector<Node> nodes_;
    std::array<std::vector<std::size_t>, madePools.size()> members_;
    std::array<std::size_t, madePools.size()> dealt_{};
    std::set<std::string> namespaces_;
    std::uint64_t objects_ = 0;
    int workloads_ = 0;
    int services_ = 0;
};

} // namespace

void makeCluster(int nodes, int pods, const std::function<void(Json)>& take) {
    ClusterMaker(take).make(nodes, pods);
}

std::vector<Json> madeCluster(int nodes, int pods) {
    std::vector<Json> objects;
    makeCluster(nodes, pods, [&](Json object) { objects.push_back(std::move(object)); });
    return objects;
}

void writeMadeCluster(int nodes, int pods, std::FILE* file) {
    std::fputs("{\n    \"apiVersion\": \"v1\",\n    \"items\": [", file);
    const char* separator = "\n";
    makeCluster(nodes, pods, [&](const Json& object) {
        std::string text = std::exchange(separator, ",\n");
        const std::string_view indent = "        ";
        text += indent;
        for (const char c : object.dump(4)) {
            text += c;
            if (c == '\n') text += indent;
        }
        std::fputs(text.c_str(), file);
    });
    std::fputs("\n    ],\n    \"kind\": \"List\"\n}\n", file);
}

} // namespace maqueta::app
