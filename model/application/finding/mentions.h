// A mention is an address that a workload's programs are told: by the annotation, a variable, an
// argument or a ConfigMap. The values of Secrets are never read.
#pragma once

#include "application/finding/addresses.h"
#include "application/finding/entry.h"

namespace maqueta::application::finding {

struct Mention {
    Address address = {};
    Origin origin = Origin::Variable;
    base::Sentence found = {};
    // The text stands in this object at this JSON pointer. It may still hold references there.
    ObjectId holder = {};
    std::string pointer = {};
    // The port stands here when it has a variable of its own.
    ObjectId portHolder = {};
    std::string portPointer = {};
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
