// A mention is an address that a workload gets from the annotation maqueta.dev/calls, a variable,
// a command or a ConfigMap. References such as $(HOST) are expanded first. The values of Secrets
// are never read, and an address that is built into an image cannot be found.
#pragma once

#include "application/finding/addresses.h"
#include "application/finding/entry.h"
#include "application/finding/expanded_text.h"

namespace maqueta::application::finding {

struct Mention {
    Address address = {};
    EdgeOrigin origin = EdgeOrigin::Variable;
    base::Sentence found = {};
    ExpandedText host = {};
    ExpandedText port = {}; // Empty unless the port is written.
};

// The cache reads a workload again only when it or one of its ConfigMaps has changed.
class MentionCache {
public:
    // The annotation's mentions come first.
    const std::vector<Mention>& of(const Entry& workload, const Entries& entries);
    void forget(const ObjectId& workload) { known_.erase(workload); }

private:
    struct Known {
        std::vector<std::shared_ptr<const base::Json>> sources;
        std::vector<Mention> mentions;
    };
    std::map<ObjectId, Known> known_;
};

} // namespace maqueta::application::finding
