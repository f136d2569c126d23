// maqueta.com and maqueta.exe agree on this name: see ../launcher/main.cpp.
#pragma once

#include <string>

namespace maqueta::platform {

// maqueta.exe sets this event when it opens the window, so that the console need not wait.
inline std::wstring leftConsoleEvent(unsigned long process) {
    return L"Local\\maqueta-left-console-" + std::to_wstring(process);
}

} // namespace maqueta::platform
