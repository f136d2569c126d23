// Finds the objects and pods that a condition names.
#pragma once

#include "api/names.h"
#include "api/view/cluster_view.h"
#include "cluster/world.h"
#include "expectations/terms.h"
#include "machines/containers/places.h"

namespace maqueta::expectations {

// An empty `wanted` means all namespaces but kube-system.
inline bool inSight(std::string_view wanted, std::string_view ns) {
    return wanted.empty() ? ns != api::names::systemNamespace : ns == wanted;
}

bool isOn(const cluster::World& world, std::string_view machine);
// A pod on a machine that is off or not Ready is "Unknown", as in Picture::phaseOf().
std::string_view phaseOf(const cluster::World& world, const store::Root& root, const api::Pod& pod);
// A pod that is ending, or whose phase is Unknown, is not ready, whatever the API believes.
bool isReady(const cluster::World& world, const store::Root& root, const api::Pod& pod);
// The place has no record if the pod's machine is off or does not have the pod.
cluster::PodPlace placeOf(const cluster::World& world, const api::Pod& pod);

// An image has many spellings. `wanted` without a tag stands for all its tags.
bool isImage(std::string_view image, std::string_view wanted);

// A resource is a kind as the API serves it.
struct Resource {
    api::Kind kind = api::Kind::Other;
    std::string name, group, plural;
    bool namespaced = true;

    // With an empty name, the prefix of all keys in that namespace.
    base::Text key(std::string_view ns, std::string_view object) const;
};

// A kind is spelled in any way that kubectl takes: "deploy", "Deployment", "deployments.v1.apps".
struct KindName {
    std::string word;
    api::Kind builtIn = api::Kind::Other;

    explicit KindName(std::string spelled = {});
    // A custom kind is there only while its definition is.
    std::optional<Resource> in(const store::Table& table) const;
    std::string shown() const;
};

struct ObjectName {
    KindName kind; // An empty word means a workload of any kind.
    std::string ns = "default";
    std::string name;

    // The field is "KIND/NAMESPACE/NAME" or "KIND/NAME".
    static ObjectName read(base::Fields& f, const char* field);
    // The field is also "NAMESPACE/NAME" or "NAME". The last form leaves `ns` as it is given.
    static ObjectName readWorkload(base::Fields& f, const char* field, std::string ns = "default");

    api::Versioned find(const store::Table& table) const;
    api::ObjectId id() const { return {kind.shown(), ns, name}; }
    std::string shortName() const; // Without the namespace "default".
    std::string shown() const;     // "Deployment shop/web"
};

} // namespace maqueta::expectations
