#include "app/platform/desktop.h"

#include "app/platform/shell.h"
#include "app/platform/windows/win32.h"

namespace maqueta::platform {
namespace {

// Returns this program's variables and one more, in the block that CreateProcessW takes. Windows
// keeps such a block in the order of the names, whose case it ignores.
std::wstring variablesWith(const std::wstring& name, const std::wstring& value) {
    std::wstring before, after;
    wchar_t* const all = ::GetEnvironmentStringsW();
    for (const wchar_t* next = all; next && *next;) {
        const std::wstring_view entry = next;
        next += entry.size() + 1;
        // The names that hold each drive's current folder begin with '='.
        const std::wstring_view own = entry.substr(0, entry.find(L'=', 1));
        const int order = ::CompareStringOrdinal(own.data(), static_cast<int>(own.size()),
                                                 name.c_str(), -1, TRUE);
        if (order != CSTR_EQUAL) (order == CSTR_LESS_THAN ? before : after).append(entry) += L'\0';
    }
    if (all) ::FreeEnvironmentStringsW(all);
    return before + name + L'=' + value + L'\0' + after + L'\0';
}

} // namespace

bool hasDisplay() {
    return true;
}

bool systemReducesMotion() {
    BOOL animates = TRUE;
    return ::SystemParametersInfoW(SPI_GETCLIENTAREAANIMATION, 0, &animates, 0) && !animates;
}

bool canOpenTerminal() {
    return true;
}

// The shell is this program's own child, so it has the variable whichever terminal shows it.
bool openTerminal(const std::string& name, const std::string& value) {
    const std::wstring shell = wide(userShell());
    std::wstring command = quotedWord(shell);
    std::wstring variables = variablesWith(wide(name), wide(value));
    const std::wstring home = variable(L"USERPROFILE");
    STARTUPINFOW start{};
    start.cb = sizeof start;
    PROCESS_INFORMATION made{};
    if (!::CreateProcessW(shell.c_str(), command.data(), nullptr, nullptr, FALSE,
                          CREATE_NEW_CONSOLE | CREATE_UNICODE_ENVIRONMENT, variables.data(),
                          home.empty() ? nullptr : home.c_str(), &start, &made))
        return false;
    ::CloseHandle(made.hThread);
    ::CloseHandle(made.hProcess);
    return true;
}

} // namespace maqueta::platform
