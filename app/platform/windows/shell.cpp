#include "app/platform/shell.h"

#include "app/platform/windows/win32.h"

#include <QDir>
#include <QStandardPaths>

#include <filesystem>
#include <set>

namespace maqueta::platform {
namespace {

// PowerShell also ends such a text at the typographic apostrophes, U+2018 to U+201B.
std::string powerShellText(const std::string& text) {
    std::wstring out = L"'";
    for (const wchar_t c : wide(text))
        out.append(c == L'\'' || (c >= 0x2018 && c <= 0x201B) ? 2 : 1, c);
    return narrow(out + L"'");
}

// cmd expands %NAME% between quotes, too. Only carets keep it from that, and only outside them.
std::string cmdAssignment(const std::string& text) {
    if (text.find('%') == std::string::npos) return '"' + text + '"';
    std::string out;
    for (const char c : text) {
        if (std::string_view("^&|<>()%\"").find(c) != std::string_view::npos) out += '^';
        out += c;
    }
    return out;
}

std::set<std::string> filesLike(const std::string& pattern) {
    std::set<std::string> files;
    WIN32_FIND_DATAW found{};
    HANDLE search = ::FindFirstFileW(wide(pattern).c_str(), &found);
    if (search == INVALID_HANDLE_VALUE) return files;
    const std::string folder = pattern.substr(0, pattern.find_last_of("\\/:") + 1);
    do
        if (found.cFileName[0] != L'.' && !(found.dwFileAttributes & FILE_ATTRIBUTE_HIDDEN))
            files.insert(folder + narrow(found.cFileName));
    while (::FindNextFileW(search, &found));
    ::FindClose(search);
    return files;
}

} // namespace

std::string userShell() {
    if (const QString newer = QStandardPaths::findExecutable("pwsh"); !newer.isEmpty())
        return QDir::toNativeSeparators(newer).toStdString();
    const std::wstring system = textFrom(::GetSystemDirectoryW);
    const std::wstring builtIn = system + LR"(\WindowsPowerShell\v1.0\powershell.exe)";
    std::error_code unknown;
    return narrow(std::filesystem::exists(builtIn, unknown) ? builtIn : system + LR"(\cmd.exe)");
}

std::vector<ShellLine> exportLines(const std::string& name, const std::string& value) {
    return {{"PowerShell", "$env:" + name + " = " + powerShellText(value)},
            {"cmd", "set " + cmdAssignment(name + '=' + value)}};
}

// A question mark alone makes no pattern, because a title may end in one.
std::vector<std::string> expandPatterns(std::vector<std::string> words) {
    std::vector<std::string> all;
    for (std::string& word : words) {
        std::set<std::string> files;
        if (word.find('*') != std::string::npos) files = filesLike(word);
        if (files.empty()) all.push_back(std::move(word));
        all.insert(all.end(), files.begin(), files.end());
    }
    return all;
}

} // namespace maqueta::platform
