// The ConfigMaps, Secrets and claims without which a pod does not start: for a missing volume the
// whole pod waits (pkg/kubelet/volumemanager), for a missing variable its container
// (pkg/kubelet/kubelet_pods.go, makeEnvironmentVariables).
#pragma once

#include "api/kinds/pod.h"

#include <string>
#include <vector>

namespace maqueta::node {

using base::Text;

struct Need {
    api::Kind kind = api::Kind::ConfigMap;
    Text name;
    Text key;                  // that the object must have; empty = any will do
    Text volume;               // empty = the environment of a container
    std::size_t container = 0; // init containers first
};

struct Needs {
    struct Found {
        api::Kind kind = api::Kind::ConfigMap;
        Text name;
        api::ObjectRef object; // empty = there is none
    };
    std::vector<Need> all;
    std::vector<Text> claims; // whose volumes it mounts
    std::vector<Found> found; // each object once, in the order requested
    std::size_t unanswered = 0;
    bool answered = false; // by now; they are asked for again after each failure
    bool met = false;      // nothing is missing: it is not asked for again
    sim::Duration backoff; // between two tries to mount

    // The object that was found. One that nobody has asked for yet is added to `found`.
    const api::Object* want(api::Kind kind, const Text& name);
    const api::Object* find(api::Kind kind, const Text& name) const;
};

// Returns "configmap "settings" not found" or the like, and nothing when the object will do.
std::string lackOf(const Need& need, const api::Object* object);

// What is optional is left out, and what every namespace has.
std::vector<Need> needsOf(const api::PodSpec& spec);

} // namespace maqueta::node
