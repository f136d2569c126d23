// A predicate is a question about a world or its trace whose answer is yes or no. Scripts,
// "Run until…" and lessons all ask through it.
//
// A predicate only reads, so a run has the same fingerprint with and without it. It is immutable
// once shared, so threads may share it. The base class is virtual because a std::variant would
// recompile every user for each new predicate.
#pragma once

#include <algorithm>
#include <memory>
#include <vector>

namespace maqueta::cluster {

class World;
struct Beat;

// An observation holds what the asker has at hand. A question about a missing half is false.
struct Observation {
    const World* world = nullptr;
    const Beat* beat = nullptr;
    const World* start = nullptr; // The world when the asking began.
};

class Predicate {
public:
    virtual ~Predicate() = default;
    // Must be cheap: it runs after every beat and every change of the store.
    virtual bool holds(const Observation& seen) const = 0;
    // Returns true when the answer can change without a beat or a change of the store.
    virtual bool changesSilently() const { return false; }
};
using PredicateRef = std::shared_ptr<const Predicate>;

struct AnyOf final : Predicate {
    std::vector<PredicateRef> alternatives;

    bool holds(const Observation& seen) const override {
        return std::any_of(alternatives.begin(), alternatives.end(),
                           [&](const PredicateRef& one) { return one->holds(seen); });
    }
};

} // namespace maqueta::cluster
