#include "app/platform/desktop.h"

#include "app/platform/child.h"
#include "app/platform/files.h"
#include "app/platform/folders.h"
#include "app/platform/macos/objects.h"
#include "app/platform/shell.h"

#include <cstdlib>

#include <sys/stat.h>
#include <unistd.h>

namespace maqueta::platform {

// No variable tells, so Qt is left to find out.
bool hasDisplay() {
    return true;
}

bool systemReducesMotion() {
    const id workspace = objc::send(objc::classNamed("NSWorkspace"), "sharedWorkspace");
    return objc::send<BOOL>(workspace, "accessibilityDisplayShouldReduceMotion");
}

bool canOpenTerminal() {
    return true;
}

// Terminal inherits no variable, but it runs a script whose name ends in ".command". That needs no
// permission, unlike AppleScript.
bool openTerminal(const std::string& name, const std::string& value) {
    const auto folder = runtimeFolder();
    if (!folder) return false;
    const std::string ending = ".command";
    std::string path = *folder + "/terminal-XXXXXX" + ending;
    const int file = ::mkstemps(path.data(), static_cast<int>(ending.size()));
    if (file < 0) return false;
    ::close(file);
    const std::string script = "#!/bin/sh\nrm -f \"$0\"\n" + exportLines(name, value).front().line +
                               "\ncd\nclear\nexec \"${SHELL:-/bin/zsh}\" -l\n";
    if (replaceFile(path, script, {.sync = false}) && ::chmod(path.c_str(), S_IRWXU) == 0) {
        const auto opened = runChild({"/usr/bin/open", path}, std::chrono::seconds(10));
        if (opened && opened->end == ChildOutput::End::Ended && opened->status == 0) return true;
    }
    ::unlink(path.c_str());
    return false;
}

} // namespace maqueta::platform
