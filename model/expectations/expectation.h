// An expectation says what must be true of a cluster. Scripts, the goals of exercises and "Run
// until…" use the same ones. It only reads, so it never changes a run. It is immutable, so threads
// may share it.
#pragma once

#include "acts/intervention.h"
#include "base/fields.h"
#include "cluster/query/predicate.h"
#include "sim/time.h"

#include <memory>
#include <optional>

namespace maqueta::expectations {

struct Mismatch {
    base::Sentence was = {}; // What was found instead.
    base::Sentence why = {}; // The cause of the first mismatch. May be empty.
};

// The current state, shown to a student below a goal. It never gives the cause.
struct Reading {
    base::Sentence now = {}; // "1 is still there: cart"
    double part = 0;         // Progress, from 0 to 1.
};

class Condition : public cluster::Predicate {
public:
    virtual base::Sentence sentence() const = 0;
    virtual Reading read(const cluster::Observation& seen) const = 0;
    // Called only while the condition is false.
    virtual Mismatch explain(const cluster::Observation& seen) const { return {read(seen).now}; }
    // Failures so far, if the condition counts them. Such a condition never becomes true again.
    virtual std::optional<std::int64_t> failures(const cluster::Observation&) const { return {}; }
    // Returns true when waiting cannot help any more.
    virtual bool lostForGood(const cluster::Observation&) const { return false; }
};

// A trial with None loses no machine, and performs its own actions.
enum class Loss : std::uint8_t { AnyWorker, AnyControlPlane, AnyZone, None };

struct TimedAct {
    sim::Duration after; // The beginning of its trial.
    cluster::Intervention what;
};

struct Expectation {
    std::shared_ptr<const Condition> what;
    sim::Duration within = {};  // How much later it may become true.
    sim::Duration lasting = {}; // How long it must then stay true.
    // An expectation with a loss is a trial (trial.h), and asking `what` runs all of it.
    std::optional<Loss> lose = {};
    std::shared_ptr<const Expectation> then = {};
    std::vector<TimedAct> acts = {};
    sim::Duration wait = {}; // After the last of them, before `then` counts.
};

// Reads "expect" and its fields, "within" and "for". `f` remembers what is wrong.
// The format of actions belongs to a higher layer, so "after" needs `readAct`.
using ActReader = cluster::Intervention (*)(base::Fields&);
Expectation readExpectation(base::Fields& f, ActReader readAct = nullptr);
// Returns the condition's sentence with its "for".
base::Sentence sentenceOf(const Expectation& expected);

} // namespace maqueta::expectations
