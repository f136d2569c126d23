// The name that maqueta.com and maqueta.exe share: see ../launcher/main.cpp.
//
// maqueta.exe has no console of its own, because one would flash at every double click. A command
// joins its parent's console. A console does not wait for such a program, so maqueta.com starts it
// and waits.
#pragma once

#include <string>

namespace maqueta::platform {

// maqueta.exe sets this event when it opens the window, so that the console need not wait.
inline std::wstring leftConsoleEvent(unsigned long process) {
    return L"Local\\maqueta-left-console-" + std::to_wstring(process);
}

} // namespace maqueta::platform
