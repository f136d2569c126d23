// A mention is an address that a workload gets from the annotation maqueta.dev/calls, a variable,
// a command, a ConfigMap or a Secret. References such as $(HOST) are expanded first. No edit
// rewrites a Secret's text, and an address that is built into an image cannot be found.
#pragma once

#include "application/finding/addresses.h"
#include "application/finding/entry.h"
#include "application/finding/expanded_text.h"

namespace maqueta::application::finding {

struct Mention {
    Address address = {};
    EdgeOrigin origin = EdgeOrigin::Variable;
    base::Sentence found = {};
    ObjectId source = {}; // The ConfigMap or Secret that contains the address.
    std::string key = {}; // Within `source`.
    ExpandedText host = {};
    ExpandedText port = {};    // Empty unless the port is written.
    std::string variable = {}; // Its name, if a variable has the address.
    bool isGuess = false;      // Only its name suggests that the workload reads `source`.
};

// Reads a workload again only when the workload, or a ConfigMap or Secret that it uses, changes.
class MentionCache {
public:
    // The annotation's mentions come first.
    const std::vector<Mention>& of(const Entry& workload, const Entries& entries);
    void forget(const ObjectId& workload) { known_.erase(workload); }

private:
    struct Known {
        std::vector<std::shared_ptr<const base::Json>> sources;
        std::vector<Mention> mentions;
        // The workload reads ConfigMaps with these names or labels through the API.
        std::set<std::string> names = {}, labels = {};
        std::set<std::string> likelyNames = {};
    };
    std::map<ObjectId, Known> known_;
};

} // namespace maqueta::application::finding
