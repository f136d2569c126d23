// A BeatPattern is the predicate that recognises a beat. What is left empty matches every beat.
#pragma once

#include "cluster/query/predicate.h"
#include "trace/trace.h"

namespace maqueta::cluster {

struct BeatPattern final : Predicate {
    struct FieldMatch {
        std::string name; // "object" means the whole name: "Pod default/web-1".
        std::string glob; // A * stands for any text.
        bool negated = false;
    };
    std::vector<BeatKind> kinds; // Any of these matches.
    std::vector<FieldMatch> fields;
    network::MachineId machine;
    network::ProcessId process;

    bool holds(const Observation& seen) const override;
};

} // namespace maqueta::cluster
