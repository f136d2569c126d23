// maqueta.exe is a program for the desktop, so Windows gives it no console. Its commands use the
// console of whoever started it.
#include "app/platform/process.h"
#include "app/platform/windows/launcher.h"
#include "app/platform/windows/win32.h"

#include <cstdio>
#include <cstdlib>

#include <fcntl.h>
#include <io.h>
#include <shlobj.h>

namespace maqueta::platform {
namespace {

UINT codePageBefore = 0;

void restoreCodePage() {
    std::fflush(stdout);
    if (codePageBefore != 0) ::SetConsoleOutputCP(codePageBefore);
    codePageBefore = 0;
}

HANDLE handleOf(std::FILE* stream) {
    const int number = ::_fileno(stream);
    return number < 0 ? INVALID_HANDLE_VALUE : reinterpret_cast<HANDLE>(::_get_osfhandle(number));
}

// A stream that was sent to a file or a pipe stays there. Bytes pass as they are, so that pictures
// stay whole and a text is the same on every system.
void connect(std::FILE* stream, const char* device) {
    if (::GetFileType(handleOf(stream)) == FILE_TYPE_UNKNOWN &&
        !std::freopen(device, "r+b", stream))
        return;
    ::_setmode(::_fileno(stream), _O_BINARY);
}

} // namespace

void prepareProcess() {
    const bool hasConsole = ::AttachConsole(ATTACH_PARENT_PROCESS);
    connect(stdin, hasConsole ? "CONIN$" : "NUL");
    connect(stdout, hasConsole ? "CONOUT$" : "NUL");
    connect(stderr, hasConsole ? "CONOUT$" : "NUL");
    std::setvbuf(stderr, nullptr, _IONBF, 0);
    // A double click starts it in its own folder, and file dialogs would propose that.
    if (!hasConsole && __argc == 1) ::SetCurrentDirectoryW(knownFolder(FOLDERID_Documents).c_str());
    if (!hasConsole) return;
    // The code page belongs to the console, and would outlast the program.
    codePageBefore = ::GetConsoleOutputCP();
    ::SetConsoleOutputCP(CP_UTF8);
    std::atexit(restoreCodePage);
}

void leaveConsole() {
    restoreCodePage();
    ::FreeConsole();
    const std::wstring name = leftConsoleEvent(::GetCurrentProcessId());
    if (const Handle event = owned(::OpenEventW(EVENT_MODIFY_STATE, FALSE, name.c_str())))
        ::SetEvent(event.get());
}

// A line of progress is drawn with escape sequences, which a console follows only on request.
bool stderrIsTerminal() {
    DWORD mode = 0;
    return ::GetConsoleMode(handleOf(stderr), &mode) &&
           ::SetConsoleMode(handleOf(stderr), mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
}

} // namespace maqueta::platform
