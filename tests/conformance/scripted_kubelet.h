// The kubelets of the recordings: nodes that post heartbeats, and pods that start, end and change
// only when the script says so, one action at a time and only when the namespace is quiet.
//
// There are four nodes w1 to w4 with 4 CPU, 8Gi and 110 pods. Zone z1 has w1 and w2, z2 the others.
// * start: the oldest bound pod becomes Running and Ready. The annotation kubelet.test/behavior
//   changes that: notready, pending (never started), succeed, fail, exit:N (these end in an action
//   of their own), stuck (never terminates).
// * terminate: a pod with a deletionTimestamp ends with exit code 0 and is deleted.
// * kubelet_order is term-first (terminate, finish, start) or start-first (the reverse).
#pragma once

#include "conformance/small_cluster.h"

#include <set>
#include <string>

namespace maqueta::tests {

class ScriptedKubelet {
public:
    ScriptedKubelet(SmallCluster& cluster, std::string ns)
        : cluster_(cluster), ns_(std::move(ns)) {}

    // A node of 4 CPUs, 8Gi and 110 pods that posts a heartbeat every two seconds.
    void addNode(const std::string& name, const std::string& zone);
    void stopHeartbeat(const std::string& node) { silent_.insert(node); }
    void resumeHeartbeat(const std::string& node);

    // The pods that a verb applies to now, in the order in which it takes them.
    std::vector<std::string> eligible(const std::string& verb) const;
    // A script may also name a pod that the kubelet would leave alone.
    bool canBeTold(const std::string& verb, const std::string& pod) const;
    // Does it; false when the API refused.
    bool act(const std::string& verb, const std::string& pod, int exitCode);

private:
    void heartbeat(const std::string& node);
    void postReady(const std::string& node);
    bool setReady(const api::Pod& pod, bool ready);
    bool start(const api::Pod& pod);
    bool finish(const api::Pod& pod, bool succeeded, int exitCode);
    std::string behaviour(const api::Pod& pod) const;
    std::string nextPodIp(const std::string& node);

    SmallCluster& cluster_;
    std::string ns_;
    std::set<std::string> silent_;
    int lastIp_ = 0;
};

} // namespace maqueta::tests
