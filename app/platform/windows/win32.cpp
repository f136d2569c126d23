#include "app/platform/windows/win32.h"

#include <array>
#include <cerrno>
#include <system_error>

#include <aclapi.h>
#include <sddl.h>
#include <shlobj.h>

namespace maqueta::platform {

std::wstring wide(std::string_view text) {
    std::wstring out(text.size(), L'\0');
    const int size = static_cast<int>(text.size());
    out.resize(static_cast<std::size_t>(
        ::MultiByteToWideChar(CP_UTF8, 0, text.data(), size, out.data(), size)));
    return out;
}

std::string narrow(std::wstring_view text) {
    std::string out(text.size() * 3, '\0');
    const int size = static_cast<int>(text.size());
    out.resize(static_cast<std::size_t>(::WideCharToMultiByte(
        CP_UTF8, 0, text.data(), size, out.data(), size * 3, nullptr, nullptr)));
    return out;
}

std::wstring variable(const wchar_t* name) {
    return textFrom(
        [&](wchar_t* text, DWORD room) { return ::GetEnvironmentVariableW(name, text, room); });
}

std::filesystem::path knownFolder(const GUID& id) {
    wchar_t* name = nullptr;
    std::filesystem::path folder;
    if (SUCCEEDED(::SHGetKnownFolderPath(id, KF_FLAG_CREATE, nullptr, &name))) folder = name;
    ::CoTaskMemFree(name);
    return folder;
}

std::wstring quotedWord(std::wstring_view word) {
    std::wstring out = L"\"";
    // Backslashes count double only before a quotation mark.
    std::size_t backslashes = 0;
    for (const wchar_t c : word) {
        if (c == L'"') out.append(backslashes + 1, L'\\');
        backslashes = c == L'\\' ? backslashes + 1 : 0;
        out += c;
    }
    return out.append(backslashes, L'\\') + L'"';
}

base::Error systemRefusal(const char* doing, DWORD code, const std::string& path) {
    if (code == ERROR_SHARING_VIOLATION || code == ERROR_LOCK_VIOLATION)
        return base::refusal({MAQUETA_TEXT("Refusals", "another program has it open")}, path);
    if (code == ERROR_INVALID_NAME)
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "Windows does not allow this name for a file")}, path);
    const std::error_condition reason =
        std::system_category().default_error_condition(static_cast<int>(code));
    return base::fileRefusal(
        {doing}, reason.category() == std::generic_category() ? reason.value() : EIO, path);
}

Rights Rights::ofUserAlone() {
    alignas(TOKEN_USER) std::array<char, sizeof(TOKEN_USER) + SECURITY_MAX_SID_SIZE> user{};
    HANDLE token = nullptr;
    if (!::OpenProcessToken(::GetCurrentProcess(), TOKEN_QUERY, &token)) return {};
    const Handle closer(token);
    DWORD size = user.size();
    wchar_t* name = nullptr;
    if (!::GetTokenInformation(token, TokenUser, user.data(), size, &size) ||
        !::ConvertSidToStringSidW(reinterpret_cast<TOKEN_USER*>(user.data())->User.Sid, &name))
        return {};
    const std::unique_ptr<wchar_t, Freer> freer(name);
    // The list inherits nothing (P), and allows (A) full access (FA) to these two.
    const std::wstring list = L"D:P(A;OICI;FA;;;SY)(A;OICI;FA;;;" + std::wstring(name) + L')';
    PSECURITY_DESCRIPTOR descriptor = nullptr;
    ::ConvertStringSecurityDescriptorToSecurityDescriptorW(list.c_str(), SDDL_REVISION_1,
                                                           &descriptor, nullptr);
    return Rights(descriptor);
}

Rights Rights::ofFile(const std::wstring& path) {
    // A disk with FAT has no rights, and then there are none to keep.
    PSECURITY_DESCRIPTOR descriptor = nullptr;
    ::GetNamedSecurityInfoW(path.c_str(), SE_FILE_OBJECT, DACL_SECURITY_INFORMATION, nullptr,
                            nullptr, nullptr, nullptr, &descriptor);
    return Rights(descriptor);
}

} // namespace maqueta::platform
