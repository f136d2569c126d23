#include "node/kubelet.h"

namespace maqueta::node {

bool Runtime::take(std::string_view, const shell::Effect&, sim::Time) {
    return false;
}

void Kubelet::onSandbox(std::string_view, const shell::Effect&, Runtime&, Outbox&) {}

bool Kubelet::openContainer(std::string_view, std::string_view, Runtime&, Outbox&) {
    return false;
}

} // namespace maqueta::node
