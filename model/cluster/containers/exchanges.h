// Exchanges carries the connections of programs and people over the model's network.
#pragma once

#include "cluster/containers/exchange.h"
#include "cluster/containers/sandboxes.h"

namespace maqueta::cluster {

class Exchanges final : public StepPart {
public:
    using StepPart::StepPart;

    void dial(SandboxPlace from, const shell::effect::Dialed& dialed);
    void replied(SandboxPlace at, const shell::effect::Replied& replied);
    base::Status connect(const ConnectToPod& act);
    void goOn(shell::Ticket ticket);
};

inline Exchanges Step::exchanges() {
    return Exchanges(*this);
}

} // namespace maqueta::cluster
