// Cables, cuts of the network, and the list of faults that last.
#pragma once

#include "machines/step.h"

#include <functional>

namespace maqueta::cluster {

class Faults final : public OwnerOf<FaultsState> {
public:
    using OwnerOf::OwnerOf;

    void plug(network::MachineId machine, bool plugged);
    void cut(const CutNetwork& cut);
    bool networkBroken() const; // a cut, a pulled cable or a faulty link
    void healNetwork();
    base::Status injectFault(Fault fault);
    base::Status healFault(const Fault& fault);
    // Drops faults that have ended by themselves, without a beat.
    void forget(const auto& ended) { std::erase_if(own_.faults.write(), ended); }
    void forgetFaultsOf(std::string_view machine);
    void applyFaultsAtStart(network::ProcessId id);
    base::Status healCut(const CutNetwork& cut);
    base::Status healEverything();
    void troubleWays(); // Passes all cuts and link faults to the fabric again.

private:
    base::Status checkFault(const Fault& fault) const;
};

inline Faults Step::faults() {
    return {*this, w_.faults_};
}
inline Faults StepPart::faults() const {
    return step_.faults();
}

} // namespace maqueta::cluster
