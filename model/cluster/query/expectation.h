// What somebody expects of a cluster, and whether it is so: in scripts beside acts, and in
// exercises.
//
// An expectation is no act. Judging reads the world and changes nothing in it, so that a run has
// the same fingerprint with and without.
#pragma once

#include "base/fields.h"
#include "base/sentence.h"
#include "cluster/acts/intervention.h"

#include <cstdint>
#include <string>

namespace maqueta::cluster {

class World;

struct Expectation {
    enum class About : std::uint8_t {
        Available, // a Deployment has all replicas that it is to have
        Ready,     // a node is Ready
        Leader,    // a process of the control plane has a leader
        Pods       // so many pods are in a phase
    };
    About about = About::Available;
    std::string name = {};                   // of the Deployment or node; "*": all, at least one
    std::string ns = {};                     // empty: all namespaces but kube-system
    ProcessKind process = ProcessKind::Etcd; // Leader
    std::string phase = {};                  // Pods
    std::int64_t count = 0;                  // Pods
    friend bool operator==(const Expectation&, const Expectation&) = default;
};

// Reads "expect" and what belongs to it; `f` remembers what is wrong.
Expectation readExpectation(base::Fields& f);
// "every Deployment is available"
base::Sentence sentenceOf(const Expectation& expected);

// Whether it is so now. Cheap enough to be asked after every change of the store.
bool holds(const Expectation& expected, const World& world);

struct Judgement {
    bool ok = false;
    base::Sentence was = {}; // what is so instead
    base::Sentence why = {}; // of the first that is not as expected; empty: nothing is known
    // "expected: every node is Ready; but 1 of 7 is not, first worker-2: NodeStatusUnknown"
    base::Sentence message = {};
};
Judgement judge(const Expectation& expected, const World& world);

} // namespace maqueta::cluster
