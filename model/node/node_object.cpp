#include "node/node_object.h"

#include "api/codec/parts.h"
#include "api/names.h"
#include "base/hash.h"
#include "node/imported.h"

#include <algorithm>
#include <cstdio>
#include <string>

namespace maqueta::node {
namespace {

namespace names = api::names;

// "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" that depends on the text and the number alone.
std::string uuid(std::string_view of, std::uint64_t number) {
    const std::uint64_t a = base::hashBytes(of, number);
    const std::uint64_t b = base::mix(a, number);
    char buffer[40];
    std::snprintf(buffer, sizeof buffer, "%08x-%04x-%04x-%04x-%012llx",
                  static_cast<unsigned>(a >> 32), static_cast<unsigned>(a >> 16 & 0xffff),
                  static_cast<unsigned>(a & 0xffff), static_cast<unsigned>(b >> 48),
                  static_cast<unsigned long long>(b & 0xffff'ffff'ffff));
    return buffer;
}

base::JsonRef info(const api::Node& node, const NodeConfig& config, const NodeFacts& facts) {
    const Text boot = bootId(config, facts.boots);
    if (reportedBootId(node) == boot) return node.statusRest;
    base::Json rest = node.statusRest ? node.statusRest->value : base::Json::object();
    if (config.like) {
        rest["nodeInfo"]["bootID"] = boot.str();
        return base::shareJson(std::move(rest));
    }
    std::string machine = uuid(config.name, 1);
    rest["nodeInfo"] = {{"systemUUID", uuid(config.name, 2)},
                        {"bootID", boot.str()},
                        {"kernelVersion", config.kernelVersion.str()},
                        {"osImage", config.osImage.str()},
                        {"containerRuntimeVersion", config.runtimeVersion.str()},
                        {"kubeletVersion", facts.version.release().kubernetes},
                        {"kubeProxyVersion", facts.version.release().kubernetes},
                        {"operatingSystem", "linux"},
                        {"architecture", "amd64"}};
    std::erase(machine, '-');
    rest["nodeInfo"]["machineID"] = std::move(machine);
    rest["daemonEndpoints"] = {{"kubeletEndpoint", {{"Port", 10250}}}};
    return base::shareJson(std::move(rest));
}

void setNodeCondition(api::Node& node, std::string_view type, bool isTrue, std::string_view reason,
                      std::string_view message, sim::Time now) {
    api::Condition c{type, api::conditionStatus(isTrue), reason, message, now};
    c.lastHeartbeatTime = now;
    api::setCondition(node.conditions, std::move(c));
}

void setConditions(api::Node& node, const NodeFacts& facts) {
    if (facts.memoryPressure)
        setNodeCondition(node, "MemoryPressure", true, "KubeletHasInsufficientMemory",
                         "kubelet has insufficient memory available", facts.now);
    else
        setNodeCondition(node, "MemoryPressure", false, "KubeletHasSufficientMemory",
                         "kubelet has sufficient memory available", facts.now);
    if (facts.diskPressure)
        setNodeCondition(node, "DiskPressure", true, "KubeletHasDiskPressure",
                         "kubelet has disk pressure", facts.now);
    else
        setNodeCondition(node, "DiskPressure", false, "KubeletHasNoDiskPressure",
                         "kubelet has no disk pressure", facts.now);
    setNodeCondition(node, "PIDPressure", false, "KubeletHasSufficientPID",
                     "kubelet has sufficient PID available", facts.now);
    if (facts.runtimeDown)
        setNodeCondition(node, "Ready", false, "KubeletNotReady", "container runtime is down",
                         facts.now);
    else if (facts.networkReady)
        setNodeCondition(node, "Ready", true, "KubeletReady", "kubelet is posting ready status",
                         facts.now);
    else
        setNodeCondition(node, "Ready", false, "KubeletNotReady",
                         "container runtime network not ready: NetworkReady=false "
                         "reason:NetworkPluginNotReady message:Network plugin returns error: cni "
                         "plugin not initialized",
                         facts.now);
}

// The conditions of the dump stand, and none is added but for the model's own memory pressure.
void setConditionsAsInDump(api::Node& node, const api::Node& like, const NodeFacts& facts) {
    api::Node usual;
    setConditions(usual, facts);
    for (api::Condition c : *usual.conditions) {
        const bool pressed = (facts.memoryPressure && c.type == "MemoryPressure") ||
                             (facts.diskPressure && c.type == "DiskPressure") ||
                             (facts.runtimeDown && c.type == "Ready");
        if (const api::Condition* its = api::findCondition(like.conditions, c.type);
            its && !pressed) {
            c.status = its->status;
            c.reason = its->reason;
            c.message = its->message;
        } else if (!pressed && c.type != "Ready" && !api::findCondition(node.conditions, c.type)) {
            continue;
        }
        api::setCondition(node.conditions, std::move(c));
    }
}

// A machine that a person has resized keeps back as much as it did in the dump.
void setResourcesAsInDump(api::Node& node, const NodeConfig& config) {
    const api::Node& like = *config.like;
    const auto resize = [&](std::string_view name, base::Quantity more) {
        const auto set = [&](api::ResourceList& list, const api::ResourceList& from) {
            const base::Quantity* was = from.find(name);
            const base::Quantity amount = std::max(was ? *was + more : more, base::Quantity());
            if (const base::Quantity* old = list.find(name); !old || *old != amount)
                list.set(name, amount);
        };
        set(node.capacity, like.capacity);
        set(node.allocatable, like.allocatable);
    };
    resize(names::cpu, base::Quantity::fromMilli(config.cpuMilli - like.capacity.milliCpu()));
    resize(names::memory,
           base::Quantity::fromBytes(config.memoryBytes - like.capacity.value(names::memory)));
}

// A copy has its own name in the labels that named the original, and is a control plane only if
// its machine is one.
void takeAfter(api::Node& node, const NodeConfig& config) {
    const api::Node& like = *config.like;
    const Text* hostname = like.meta.labels.find(names::labelHostname);
    const bool original = isOriginal(config);
    const auto stays = [&](const Text& key, const Text& value) {
        return original || config.controlPlane || !marksControlPlane(key, value);
    };
    for (const auto& [key, value] : like.meta.labels) {
        const bool named = (key.view().ends_with("hostname") || key.view().ends_with("node")) &&
                           (value == like.meta.name || (hostname && value == *hostname));
        if (stays(key, value)) node.meta.labels.set(key, named && !original ? config.name : value);
    }
    for (const api::Taint& taint : *like.taints)
        if (stays(taint.key, taint.value)) node.taints.write().push_back(taint);
    node.capacity = like.capacity;
    node.allocatable = like.allocatable;
    node.statusRest = like.statusRest;
    if (original) node.addresses = like.addresses;
}

void setResources(api::Node& node, const NodeConfig& config, const KubeletOptions& options) {
    const std::int64_t kept = config.storageBytes / 100 * options.storageReservePercent;
    const auto bytes = [](std::int64_t n) { return base::Quantity::fromBytes(n); };
    const auto set = [](api::ResourceList& list, std::string_view name, base::Quantity amount) {
        const base::Quantity* old = list.find(name);
        if (!old || !(*old == amount)) list.set(name, amount);
    };
    set(node.capacity, names::cpu, base::Quantity::fromMilli(config.cpuMilli));
    set(node.capacity, names::ephemeralStorage, bytes(config.storageBytes));
    set(node.capacity, names::memory, bytes(config.memoryBytes));
    set(node.capacity, names::pods, base::Quantity::fromMilli(1000LL * config.maxPods));
    set(node.allocatable, names::cpu, base::Quantity::fromMilli(config.cpuMilli));
    set(node.allocatable, names::ephemeralStorage, bytes(config.storageBytes - kept));
    set(node.allocatable, names::memory, bytes(config.memoryBytes - options.memoryReserveBytes));
    set(node.allocatable, names::pods, base::Quantity::fromMilli(1000LL * config.maxPods));
}

// The largest ones first, as many as fit into the status.
void setImages(api::Node& node, const KubeletOptions& options, const Runtime& runtime) {
    std::vector<api::NodeImage> images;
    images.reserve(runtime.images().size());
    for (const StoredImage& image : runtime.images()) images.push_back({{image.name}, image.bytes});
    std::stable_sort(images.begin(), images.end(),
                     [](const auto& a, const auto& b) { return a.sizeBytes > b.sizeBytes; });
    if (images.size() > static_cast<std::size_t>(options.mostImagesInStatus))
        images.resize(static_cast<std::size_t>(options.mostImagesInStatus));
    if (*node.images != images) node.images.write() = std::move(images);
}

} // namespace

Text bootId(const NodeConfig& config, std::uint32_t boots) {
    if (isOriginal(config) && boots == 1) return reportedBootId(*config.like);
    return uuid(config.name, 1000 + std::uint64_t{boots});
}

Text reportedBootId(const api::Node& node) {
    return api::codec::textAt(api::codec::valueOf(node.statusRest), "nodeInfo", "bootID");
}

base::Ref<api::Node> makeNode(const NodeConfig& config, const KubeletOptions& options,
                              const Runtime& runtime, const NodeFacts& facts) {
    const base::Ref<api::Node> node(new api::Node);
    node->meta.name = config.name;
    for (const auto& [key, value] : config.labels) node->meta.labels.set(key, value);
    if (config.like) {
        takeAfter(*node, config);
    } else if (config.controlPlane) {
        node->meta.labels.set(names::labelControlPlane, {});
        if (!config.untainted)
            node->taints.write().push_back({names::taintControlPlane, {}, "NoSchedule", {}});
    }
    setDefaultLabels(*node, config);
    setStatus(*node, config, options, runtime, facts);
    return node;
}

bool setDefaultLabels(api::Node& node, const NodeConfig& config) {
    bool changed = false;
    const auto set = [&](std::string_view key, const Text& value) {
        const Text* old = node.meta.labels.find(key);
        if (old && *old == value) return;
        node.meta.labels.set(key, value);
        changed = true;
    };
    if (config.like) {
        // Clouds and their drivers repeat the zone in labels of their own.
        const Text* zone = config.like->meta.labels.find(names::labelZone);
        if (config.zone.empty()) return false;
        for (const auto& [key, value] : config.like->meta.labels)
            if (zone && value == *zone && key.view().ends_with("zone")) set(key, config.zone);
        set(names::labelZone, config.zone);
        return changed;
    }
    set(names::labelArch, "amd64");
    set("beta.kubernetes.io/arch", "amd64");
    set("beta.kubernetes.io/os", "linux");
    set(names::labelHostname, config.name);
    set(names::labelOs, "linux");
    if (!config.zone.empty()) set(names::labelZone, config.zone);
    return changed;
}

void setStatus(api::Node& node, const NodeConfig& config, const KubeletOptions& options,
               const Runtime& runtime, const NodeFacts& facts) {
    if (config.like)
        setResourcesAsInDump(node, config);
    else
        setResources(node, config, options);
    node.statusRest = info(node, config, facts);
    if (isOriginal(config)) return setConditionsAsInDump(node, *config.like, facts);
    const std::vector<api::NodeAddress> addresses{{"InternalIP", config.ip.text()},
                                                  {"Hostname", config.name}};
    if (*node.addresses != addresses) node.addresses.write() = addresses;
    setImages(node, options, runtime);
    setConditions(node, facts);
}

bool sameNodeStatus(const api::Node& a, const api::Node& b) {
    const auto sameCondition = [](const api::Condition& x, const api::Condition& y) {
        return x.type == y.type && x.status == y.status && x.reason == y.reason &&
               x.message == y.message;
    };
    return a.capacity == b.capacity && a.allocatable == b.allocatable &&
           (a.addresses.shares(b.addresses) || *a.addresses == *b.addresses) &&
           (a.images.shares(b.images) || *a.images == *b.images) &&
           (a.statusRest == b.statusRest || reportedBootId(a) == reportedBootId(b)) &&
           std::equal(a.conditions->begin(), a.conditions->end(), b.conditions->begin(),
                      b.conditions->end(), sameCondition);
}

} // namespace maqueta::node
