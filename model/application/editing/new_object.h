// A new object is valid at once, in the model and on a real cluster. It selects nothing, blocks
// nobody, and nothing refers to it, until the user connects it.
//
// Its name occurs nowhere in its namespace, so no selector or broken reference finds it by
// accident. A Service, an autoscaler, a budget and a policy point at that name, because an empty
// selector would select all pods. A quota limits only pods, because a quota of CPU refuses every
// pod that requests none. A StatefulSet has no claim template, because claims would prevent
// renaming it.
#pragma once

#include "application/graph.h"
#include "base/result.h"

#include <array>
#include <optional>
#include <string_view>

namespace maqueta::application {

// clang-format off
inline constexpr std::array<std::string_view, 17> newKinds{
    "Ingress", "Service", "Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob", "Pod",
    "ConfigMap", "Secret", "PersistentVolumeClaim", "PersistentVolume", "HorizontalPodAutoscaler",
    "PodDisruptionBudget", "NetworkPolicy", "Namespace", "ResourceQuota"};
// clang-format on
// Kinds that need addDefinitions().
inline constexpr std::array<std::string_view, 2> newGatewayKinds{"Gateway", "HTTPRoute"};

// The first edit creates the object. For a StatefulSet, a second edit creates its headless Service.
// Returns no edits for a kind that is not listed above. An empty `name` chooses an unused name, and
// an empty `ns` means "default".
cluster::EditObjects newObject(std::string_view kind, const std::string& ns, const Graph& graph,
                               std::string name = {});

// What a person says of a new workload or pod.
struct WorkloadWish {
    std::string name;
    std::string image;
    std::optional<std::int32_t> replicas = {}; // Only some kinds have that field.
};
// What newObject() makes of a kind that has pods, when nobody is asked.
WorkloadWish usualWish(std::string_view kind, const std::string& ns, const Graph& graph);
// Refuses a name that is malformed or taken, and an image that is empty or has a space.
base::Result<cluster::EditObjects> newWorkload(std::string_view kind, const std::string& ns,
                                               const Graph& graph, const WorkloadWish& wish);

// A new object of the Gateway API needs its definition, and a Gateway its class. Prepends edits for
// those that the cluster lacks.
void addDefinitions(cluster::EditObjects& act, const Graph& graph);

// Returns `wanted`, or "wanted-2" and so on when an object of that kind has the name.
std::string freeName(const Graph& graph, const std::string& kind, const std::string& ns,
                     const std::string& wanted);

} // namespace maqueta::application
