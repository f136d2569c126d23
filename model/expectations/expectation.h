// An expectation says what must be true of a cluster. Scripts, the goals of exercises and
// "Run until…" use the same ones. It is immutable, so threads may share it.
#pragma once

#include "base/fields.h"
#include "cluster/query/predicate.h"
#include "sim/time.h"

#include <memory>
#include <optional>

namespace maqueta::expectations {

struct Mismatch {
    base::Sentence was = {}; // It says what is so instead.
    base::Sentence why = {}; // It explains the first case that differs; it may be empty.
};

// A student reads this below a goal, so it tells what is so, and never why.
struct Reading {
    base::Sentence now = {}; // "1 is still there: cart"
    double part = 0;         // So much of the way is done, from 0 to 1.
};

class Condition : public cluster::Predicate {
public:
    virtual base::Sentence sentence() const = 0;
    virtual Reading read(const cluster::Observation& seen) const = 0;
    // It is asked only while the condition does not hold.
    virtual Mismatch explain(const cluster::Observation& seen) const { return {read(seen).now}; }
    // A condition about failures never becomes true again. This number grows while they go on.
    virtual std::optional<std::int64_t> failures(const cluster::Observation&) const { return {}; }
    // Returns true when waiting cannot help any more.
    virtual bool lostForGood(const cluster::Observation&) const { return false; }
};

enum class Loss : std::uint8_t { AnyWorker, AnyControlPlane, AnyZone };

struct Expectation {
    std::shared_ptr<const Condition> what;
    sim::Duration within = {};  // It may become true so much later.
    sim::Duration lasting = {}; // It must then stay true for so long.
    // An expectation with a loss is a trial (trial.h), and asking `what` runs all of it.
    std::optional<Loss> lose = {};
    std::shared_ptr<const Expectation> then = {};
};

// Reads "expect" and its fields, "within" and "for". `f` remembers what is wrong.
Expectation readExpectation(base::Fields& f);
// Returns the condition's sentence with its "for".
base::Sentence sentenceOf(const Expectation& expected);

} // namespace maqueta::expectations
