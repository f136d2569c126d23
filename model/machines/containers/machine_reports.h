// What crictl, journalctl and ps print on a machine. They need no API server, so they are what a
// person has left when the control plane is broken.
#pragma once

#include "machines/step.h"

namespace maqueta::cluster {

// The request comes from images/programs/systemctl.cpp. A refused result has the error.
shell::DialResult reportOf(Step& step, network::MachineId machine, const base::Json& request);

// The lines that a kubelet logs again and again while something is wrong. May be empty.
std::string troubleOfKubelet(const Machines& w, network::ProcessId id);

} // namespace maqueta::cluster
