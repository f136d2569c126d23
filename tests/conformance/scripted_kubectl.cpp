#include "conformance/scripted_kubectl.h"

#include "api/codec/codec.h"
#include "conformance/http_request.h"

#include <sstream>

namespace maqueta::tests {
namespace {

using api::Kind;

constexpr sim::Duration evictionRetry = sim::seconds(5);

struct KubectlLine {
    explicit KubectlLine(const std::string& command) {
        std::istringstream stream(command);
        for (std::string word; stream >> word;) {
            const std::size_t sign = word.find('=');
            if (word.starts_with("--"))
                flags[word.substr(2, sign - 2)] = word.substr(sign + 1);
            else
                words.push_back(word);
        }
    }
    std::vector<std::string> words;
    std::map<std::string, std::string> flags;
};

// Returns nothing when a pod forbids the drain.
std::optional<std::vector<api::ObjectRef>> podsToDrain(const SmallCluster& cluster,
                                                       const KubectlLine& line) {
    const auto filter = line.flags.find("pod-selector");
    const api::LabelSelector selector =
        api::parseLabelSelector(filter == line.flags.end() ? "" : filter->second).value();
    std::vector<api::ObjectRef> pods;
    for (const api::Versioned& v : cluster.list(Kind::Pod, {})) {
        const api::Pod& pod = v.as<api::Pod>();
        if (pod.nodeName != line.words[2] || !selector.matches(pod.meta.labels)) continue;
        const api::OwnerReference* owner = pod.meta.controller();
        const bool daemon = owner && owner->kind == "DaemonSet";
        const bool scratch = api::encode(v)["spec"].dump().find("emptyDir") != std::string::npos;
        const auto lacks = [&](const char* flag) { return !line.flags.contains(flag); };
        if (!pod.finished()) {
            if (daemon && !lacks("ignore-daemonsets")) continue;
            if (daemon || (!owner && lacks("force")) || (scratch && lacks("delete-emptydir-data")))
                return std::nullopt;
        }
        pods.push_back(v.object);
    }
    return pods;
}

int sendAway(SmallCluster& cluster, const api::Object& pod, const KubectlLine& line) {
    const std::string ns = pod.meta.ns.str(), name = pod.meta.name.str();
    if (line.flags.contains("disable-eviction")) return cluster.remove(Kind::Pod, ns, name)->code;
    const base::Json eviction{
        {"apiVersion", "policy/v1"}, {"kind", "Eviction"}, {"metadata", {{"name", name}}}};
    const std::string path = "/api/v1/namespaces/" + ns + "/pods/" + name + "/eviction";
    return askByHttp(cluster, {{"method", "POST"}, {"path", path}, {"body", eviction}})->code;
}

int drainNode(SmallCluster& cluster, const KubectlLine& line,
              const std::function<void()>& meanwhile) {
    auto pods = podsToDrain(cluster, line);
    if (!pods) return 1;
    const auto timeout = line.flags.find("timeout");
    const sim::Time end =
        cluster.now() +
        sim::seconds(timeout == line.flags.end() ? 600 : std::stoi(timeout->second));
    std::map<const api::Object*, sim::Time> nextTry;
    while (cluster.now() < end) {
        std::erase_if(*pods, [&](const api::ObjectRef& pod) {
            const api::Versioned there = cluster.find(Kind::Pod, pod->meta.ns, pod->meta.name);
            return !there || there->meta.uid != pod->meta.uid;
        });
        if (pods->empty()) return 0;
        for (const api::ObjectRef& pod : *pods) {
            sim::Time& due = nextTry[pod.get()];
            if (due > cluster.now()) continue;
            const int code = sendAway(cluster, *pod, line);
            if (code == 500) return 1;
            due = code == 429 ? cluster.now() + evictionRetry : sim::Time::never();
        }
        meanwhile();
    }
    return 1;
}

} // namespace

bool isScriptedKubectl(const std::string& command) {
    const std::vector<std::string> words = KubectlLine(command).words;
    return words.size() == 3 &&
           (words[1] == "cordon" || words[1] == "uncordon" || words[1] == "drain");
}

int runScriptedKubectl(SmallCluster& cluster, const std::string& command,
                       const std::function<void()>& meanwhile) {
    const KubectlLine line(command);
    const bool drains = line.words[1] == "drain";
    if (line.flags.contains("dry-run")) return drains && !podsToDrain(cluster, line) ? 1 : 0;
    const base::Json cordon{{"spec", {{"unschedulable", line.words[1] != "uncordon"}}}};
    if (!cluster.patch(Kind::Node, {}, line.words[2], cordon)->ok()) return 1;
    return drains ? drainNode(cluster, line, meanwhile) : 0;
}

} // namespace maqueta::tests
