// The sources of a pod's variables and files. Valid for one step.
#pragma once

#include "api/kinds/pod_rest.h"
#include "node/options.h"
#include "node/pod/needs.h"
#include "store/value.h"

#include <map>

namespace maqueta::node {

struct Sources {
    // The pod's objects were read once before it started. A container that gets its files and
    // variables only when somebody looks must not see a later state in its variables.
    enum class Age : bool { Present, AtStart };
    using Data = std::map<std::string, std::string>;

    const api::Pod& pod;
    const NodeConfig& node;
    api::ResourceList allocatable;
    std::string address;
    store::Table objects;
    const Needs& needs;
    sim::Time now;
    network::Ip clusterDns = {}; // invalid = the default address

    // Looks in the pod's namespace, where the kind has namespaces.
    const api::Object* find(api::Kind kind, const Text& name, Age age = Age::Present) const;
    // Returns the decoded keys of a ConfigMap or a Secret, or nothing when it is missing.
    std::optional<Data> dataOf(api::Kind kind, const Text& name, Age age) const;
    // A resource is that of `own` unless the source names another container.
    std::string valueOf(const api::DownwardSource& source, const api::Container* own) const;
};

} // namespace maqueta::node
