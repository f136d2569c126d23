// A predicate is a question about a world or its trace whose answer is yes or no. Scripts,
// "Run until…" and lessons all ask through it.
//
// A predicate is no act. It reads and changes nothing, so a run has the same fingerprint with and
// without it. It is immutable once it is shared, so threads may share it.
#pragma once

#include "base/fields.h"
#include "base/sentence.h"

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
};

struct Mismatch {
    base::Sentence was = {}; // It says what is so instead.
    base::Sentence why = {}; // It explains the first case that differs; it may be empty.
};

class Predicate {
public:
    virtual ~Predicate() = default;
    // It must be cheap enough to be asked after every beat and every change of the store.
    virtual bool holds(const Observation& seen) const = 0;
    // Returns true when the answer can change without a beat or a change of the store.
    virtual bool changesSilently() const { return false; }
    // A predicate that scripts can name says what it expects, and why that is not so.
    virtual base::Sentence sentence() const { return {}; }
    virtual Mismatch explain(const World&) const { return {}; }
};
using PredicateRef = std::shared_ptr<const Predicate>;

struct AnyOf final : Predicate {
    std::vector<PredicateRef> alternatives;

    bool holds(const Observation& seen) const override {
        return std::any_of(alternatives.begin(), alternatives.end(),
                           [&](const PredicateRef& one) { return one->holds(seen); });
    }
};

// Reads "expect" and its fields. `f` remembers what is wrong.
PredicateRef readExpectation(base::Fields& f);

struct Judgement {
    bool ok = false;
    // "expected: every node is Ready; but 1 of 7 is not, first worker-2: NodeStatusUnknown"
    base::Sentence message = {};
};
Judgement judge(const Predicate& expected, const World& world);

} // namespace maqueta::cluster
