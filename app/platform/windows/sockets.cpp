#include "app/platform/sockets.h"

#include <winsock2.h>

namespace maqueta::platform {

// Here SO_REUSEADDR would let two programs listen on one port.
void reservePort(std::uintptr_t socket) {
    const BOOL on = TRUE;
    ::setsockopt(socket, SOL_SOCKET, SO_EXCLUSIVEADDRUSE, reinterpret_cast<const char*>(&on),
                 sizeof on);
}

void keepFromChildren(std::uintptr_t socket) {
    ::SetHandleInformation(reinterpret_cast<HANDLE>(socket), HANDLE_FLAG_INHERIT, 0);
}

} // namespace maqueta::platform
