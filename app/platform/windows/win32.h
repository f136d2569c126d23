// Helpers for Win32's strings, handles, errors and access rights.
//
// Every narrow string is UTF-8, also for fopen() and argv, because the program's manifest says so.
#pragma once

#include "base/result.h"

#include <filesystem>
#include <memory>
#include <string>
#include <string_view>

#include <windows.h>

namespace maqueta::platform {

// Conversion between the program's UTF-8 and the system's UTF-16.
std::wstring wide(std::string_view text);
std::string narrow(std::wstring_view text);

// Many functions return the length of a text, or the room that they need when it does not fit.
// `ask` is such a function of a buffer and its size. The result is empty when it fails.
template <class Ask>
std::wstring textFrom(const Ask& ask) {
    std::wstring text(32'768, L'\0'); // No path and no variable is longer.
    const DWORD length = ask(text.data(), static_cast<DWORD>(text.size()));
    text.resize(length < text.size() ? length : 0);
    return text;
}
std::wstring variable(const wchar_t* name);
// Returns a folder such as FOLDERID_Documents, or an empty path.
std::filesystem::path knownFolder(const GUID& id);
// Returns a word of a command line in the form that the C runtime reads back as that word.
std::wstring quotedWord(std::wstring_view word);

struct HandleCloser {
    void operator()(HANDLE handle) const { ::CloseHandle(handle); }
};
using Handle = std::unique_ptr<void, HandleCloser>;
// Win32 has two values for "no handle". A Handle is null for both.
inline Handle owned(HANDLE handle) {
    return Handle(handle == INVALID_HANDLE_VALUE ? nullptr : handle);
}
constexpr DWORD shareAll = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;

// `code` is a value of GetLastError().
base::Error systemRefusal(const char* doing, DWORD code, const std::string& path);

// The access rights of a file or folder that is about to be created.
class Rights {
public:
    // Inherits the rights of the parent folder.
    Rights() = default;
    // Only this user and the system may use it, whatever the folder around it allows.
    static Rights ofUserAlone();
    // Whoever may use that file may use the new one.
    static Rights ofFile(const std::wstring& path);

    bool isSet() const { return descriptor_ != nullptr; }
    SECURITY_ATTRIBUTES attributes() const {
        return {sizeof(SECURITY_ATTRIBUTES), descriptor_.get(), FALSE};
    }

private:
    struct Freer {
        void operator()(void* memory) const { ::LocalFree(memory); }
    };
    explicit Rights(PSECURITY_DESCRIPTOR descriptor) : descriptor_(descriptor) {}

    std::unique_ptr<void, Freer> descriptor_;
};

} // namespace maqueta::platform
