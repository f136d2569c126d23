// Socket options whose meaning differs by system. A failure is not reported, because the socket
// still works.
#pragma once

#include <cstdint>

namespace maqueta::platform {

// Call it before bind(). No other program can then take the port while the socket listens, and the
// connections of an earlier run that are closed do not keep it from the port.
void reservePort(std::uintptr_t socket);
// A terminal that the program starts may outlive it, and must not hold the socket open.
void keepFromChildren(std::uintptr_t socket);

} // namespace maqueta::platform
