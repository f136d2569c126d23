// A small dump that a test builds up.
#pragma once

#include "document/replay.h"
#include "dump/import.h"
#include "machines/options.h"
#include "manifest/manifest.h"

namespace maqueta::tests {

// The nodes a1, a2, b1 and b2 have 2 CPUs each, and stand in the zone of their letter.
class AskedCluster {
    using Json = base::Json;

public:
    explicit AskedCluster(const std::string& region = {}) {
        for (const std::string name : {"a1", "a2", "b1", "b2"}) {
            Json node = Json::parse(R"({"apiVersion": "v1", "kind": "Node", "status": {
                "capacity": {"cpu": "2", "memory": "8Gi", "pods": "10"},
                "allocatable": {"cpu": "2", "memory": "8Gi", "pods": "10"},
                "conditions": [{"type": "Ready", "status": "True"}]}})");
            node["metadata"] = {
                {"name", name},
                {"labels",
                 {{"kubernetes.io/hostname", name},
                  {"failure-domain.beta.kubernetes.io/zone", region + name.substr(0, 1)},
                  {"agentpool", "main"}}}};
            dump_.objects.push_back(std::move(node));
        }
    }

    // b2 becomes a pool with two GPUs, and web uses one. It must be called first.
    AskedCluster& infers() {
        const Json two = {{"nvidia.com/gpu", "2"}};
        patch({{"metadata", {{"labels", {{"agentpool", "gpu"}}}}},
               {"status", {{"capacity", two}, {"allocatable", two}}}});
        return web({"b2"}, "100m", R"({"containers": [{"name": "c", "image": "infer:1",
            "resources": {"requests": {"nvidia.com/gpu": 1}, "limits": {"nvidia.com/gpu": 1}}}]})");
    }

    // b2 becomes the only node of the control plane. It must be called first.
    AskedCluster& ruledFromB2() {
        patch({{"metadata", {{"labels", {{"node-role.kubernetes.io/control-plane", ""}}}}}});
        for (const char* part :
             {"etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager"})
            runs("Pod", part, {"b2"})
                .patch({{"metadata",
                         {{"name", std::string(part) + "-b2"},
                          {"namespace", "kube-system"},
                          {"labels", {{"component", part}}},
                          {"annotations", {{"kubernetes.io/config.mirror", "1"}}}}}});
        return *this;
    }

    // The workload has a pod on each of the nodes. The import makes its object from them.
    AskedCluster& runs(const std::string& kind, const std::string& name,
                       const std::vector<std::string>& nodes, const char* cpu = "100m",
                       const char* spec = "{}") {
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            Json pod = Json::parse(R"({"apiVersion": "v1", "kind": "Pod",
                "spec": {"containers": [{"name": "c", "image": "registry.example/app:1"}],
                    "tolerations": [{"key": "node.kubernetes.io/unreachable", "operator": "Exists",
                        "effect": "NoExecute", "tolerationSeconds": 20}]},
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}],
                    "containerStatuses": [{"name": "c", "ready": true, "started": true,
                        "state": {"running": {}}}]}})");
            pod["metadata"] = {{"name", name + "-" + std::to_string(i)},
                               {"namespace", "default"},
                               {"labels", {{"app", name}}}};
            if (kind != "Pod")
                pod["metadata"]["ownerReferences"] = {{{"apiVersion", "apps/v1"},
                                                       {"kind", kind},
                                                       {"name", name},
                                                       {"uid", name},
                                                       {"controller", true}}};
            pod["spec"]["containers"][0]["resources"]["requests"]["cpu"] = cpu;
            pod["spec"]["nodeName"] = nodes[i];
            pod["spec"].merge_patch(Json::parse(spec));
            dump_.objects.push_back(std::move(pod));
        }
        return *this;
    }
    AskedCluster& web(const std::vector<std::string>& nodes, const char* cpu = "100m",
                      const char* spec = "{}") {
        return runs("ReplicaSet", "web", nodes, cpu, spec);
    }
    AskedCluster& has(const char* version, const char* kind, const char* name, const char* spec) {
        Json object = {{"apiVersion", version}, {"kind", kind}, {"spec", Json::parse(spec)}};
        object["metadata"]["name"] = name;
        if (object["kind"] != "PersistentVolume") object["metadata"]["namespace"] = "default";
        dump_.objects.push_back(std::move(object));
        return *this;
    }
    AskedCluster& keepsOfWeb(int pods) {
        has("policy/v1", "PodDisruptionBudget", "keep",
            R"({"selector": {"matchLabels": {"app": "web"}}})");
        return patch({{"spec", {{"minAvailable", pods}}}});
    }
    AskedCluster& patch(const Json& changes) {
        dump_.objects.back().merge_patch(changes);
        return *this;
    }

    AskedCluster& with(const std::string& yaml) {
        const auto objects = manifest::readManifestText(yaml, "test");
        for (const manifest::ManifestObject& object : *objects)
            dump_.objects.push_back(object.json);
        return *this;
    }
    AskedCluster& role(const std::string& name, std::initializer_list<std::size_t> nodes) {
        for (const std::size_t i : nodes)
            dump_.objects[i]["metadata"]["labels"]["node-role.kubernetes.io/" + name] = "true";
        return *this;
    }
    AskedCluster& staticPod(const std::string& name, const std::string& node,
                            const char* flag = "-v") {
        runs("Pod", name, {node})
            .patch({{"metadata",
                     {{"name", name + "-" + node},
                      {"namespace", "kube-system"},
                      {"annotations", {{"kubernetes.io/config.mirror", "1"}}}}}});
        dump_.objects.back()["spec"]["containers"][0]["args"].push_back(flag);
        return *this;
    }
    AskedCluster& member(const std::string& host) {
        dump_.etcdMembers.push_back(R"({"peerURLs": ["https://)" + host + R"(:2380"]})");
        return *this;
    }

    AskedCluster& ofVersion(const char* version) {
        dump_.version = version;
        return *this;
    }
    AskedCluster& ofChosenKinds() {
        chosenKinds_ = true;
        return *this;
    }

    // The document has been through a file.
    history::History opened() const {
        AskedCluster whole = *this;
        if (!chosenKinds_) whole.with("apiVersion: v1\nkind: Namespace\nmetadata: {name: default}");
        document::Document document =
            *document::fromText(document::fileText(*dump::importDump(whole.dump_, {})), "test");
        return document::replay(document, *document.settings.configuration())->history;
    }

private:
    dump::Dump dump_;
    bool chosenKinds_ = false;
};

} // namespace maqueta::tests
