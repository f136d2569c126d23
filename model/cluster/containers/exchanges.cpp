#include "cluster/containers/exchanges.h"

namespace maqueta::cluster {

void Exchanges::dial(SandboxPlace, const shell::effect::Dialed&) {}
void Exchanges::replied(SandboxPlace, const shell::effect::Replied&) {}
base::Status Exchanges::connect(const ConnectToPod&) {
    return {};
}
void Exchanges::goOn(shell::Ticket) {}
const shell::DialResult* resultOf(const World&, std::string_view) {
    return nullptr;
}

} // namespace maqueta::cluster
