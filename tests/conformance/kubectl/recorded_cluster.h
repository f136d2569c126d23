// The cluster in which kubectl was recorded (see tests/README.md): the smallest one, with four
// nodes whose kubelet starts pods after 0.3 s and finishes those of Jobs.
#pragma once

#include "conformance/real_scheduler.h"
#include "conformance/scripted_kubelet.h"

#include <map>

namespace maqueta::tests {

class RecordedCluster {
public:
    RecordedCluster();

    SmallCluster& cluster() { return cluster_; }
    // Lets time pass, and the kubelet do its work.
    void runFor(sim::Duration time);

private:
    void tend();
    void postDetails(const std::string& pod);
    // Since when that is to be done; longer than the kubelet's delay ago = now.
    bool isDue(const std::string& what);

    SmallCluster cluster_;
    RealScheduler scheduler_;
    ScriptedKubelet kubelet_;
    std::map<std::string, sim::Time> since_;
};

} // namespace maqueta::tests
