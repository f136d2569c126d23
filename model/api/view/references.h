// The objects that an object names. The kubelet, imports, remarks, the application's diagram and
// renaming all read this one list. Addresses in texts are application/finding/mentions.h's job.
#pragma once

#include "api/kinds/pod.h"
#include "api/view/manifests.h"

namespace maqueta::api {

// Valid as long as the manifest or the spec that it was read from.
struct Reference {
    enum class Use : std::uint8_t { Other, Environment, Files, PullSecret, Tls };

    ObjectId target;
    Located source; // The map that holds the name.
    Located name;
    Use use = Use::Other;
    bool optional = false;
    std::vector<Located> keys = {}; // Empty: all keys.
    std::string volume = {};        // For Use::Files.
    std::size_t container = 0;      // For Use::Environment of a PodSpec; init containers first.

    bool isSecretInEnvironment() const {
        return use == Use::Environment && target.kind == "Secret";
    }

    // Whether a pod waits for this ConfigMap or Secret.
    bool blocksStart() const {
        return !optional && (use == Use::Environment || use == Use::Files) &&
               target.kind != "PersistentVolumeClaim";
    }
};

// Both leave out the ConfigMap of root certificates, which every namespace has.
std::vector<Reference> referencesOf(const base::Json& manifest);
// In the order in which the kubelet asks. Pointers begin at the spec, or at the container.
std::vector<Reference> referencesOf(const PodSpec& spec, std::string_view ns);

} // namespace maqueta::api
