#include "app/platform/files.h"
#include "app/platform/windows/win32.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>

namespace maqueta::platform {
namespace {

// A function that could not do what it should leaves the reason in GetLastError().
const char* const cannotWrite = MAQUETA_TEXT("Refusals", "cannot write");

Handle openExisting(const std::wstring& path, DWORD access) {
    return owned(::CreateFileW(path.c_str(), access, shareAll, nullptr, OPEN_EXISTING,
                               FILE_FLAG_BACKUP_SEMANTICS, nullptr));
}

bool writeAll(HANDLE file, std::string_view content) {
    while (!content.empty()) {
        const auto size = static_cast<DWORD>(std::min<std::size_t>(content.size(), 1U << 24));
        DWORD written = 0;
        if (!::WriteFile(file, content.data(), size, &written, nullptr)) return false;
        content.remove_prefix(written);
    }
    return true;
}

// The file to be replaced, and the properties that the new file inherits from it.
struct OldFile {
    std::wstring path; // With all links resolved.
    FILE_BASIC_INFO info{};
    bool exists = false;
};

// The new file while it is incomplete. The system removes it when the program is killed.
class Draft {
public:
    Draft(const std::filesystem::path& folder, const Rights& rights) {
        constexpr int mostNames = 10'000; // Drafts of others may have taken the first names.
        SECURITY_ATTRIBUTES attributes = rights.attributes();
        for (int i = 0; i < mostNames && !file_; ++i) {
            const std::wstring name = folder / (L".maqueta-" + std::to_wstring(i) + L".part");
            file_ = owned(::CreateFileW(name.c_str(), GENERIC_WRITE | DELETE, 0, &attributes,
                                        CREATE_NEW, FILE_ATTRIBUTE_NORMAL, nullptr));
            const DWORD reason = ::GetLastError();
            if (file_) name_ = name;
            // A name is also taken while its file waits to be removed, and access is denied then.
            else if (reason != ERROR_FILE_EXISTS && (reason != ERROR_ACCESS_DENIED || i > 50))
                return;
        }
        doomed_ = file_ && doom(true);
    }
    ~Draft() {
        file_.reset();
        if (!name_.empty()) ::DeleteFileW(name_.c_str());
    }
    Draft(const Draft&) = delete;
    Draft& operator=(const Draft&) = delete;

    HANDLE file() const { return file_.get(); }
    bool close() { return (!doomed_ || doom(false)) && ::CloseHandle(file_.release()); }
    // Virus scanners and indexers open a file for a moment after each change, so it tries again.
    bool takeThePlaceOf(const std::wstring& path) {
        for (DWORD pause = 1;
             !::MoveFileExW(name_.c_str(), path.c_str(), MOVEFILE_REPLACE_EXISTING); pause *= 2) {
            const DWORD reason = ::GetLastError();
            if (pause > 512 || (reason != ERROR_ACCESS_DENIED && reason != ERROR_SHARING_VIOLATION))
                return false;
            ::Sleep(pause);
        }
        name_.clear();
        return true;
    }

private:
    bool doom(bool remove) {
        FILE_DISPOSITION_INFO info{remove};
        return ::SetFileInformationByHandle(file(), FileDispositionInfo, &info, sizeof info);
    }

    Handle file_;
    std::wstring name_;
    bool doomed_ = false;
};

// Returns false when it cannot be told whether there is a file.
bool lookAt(OldFile& old) {
    const Handle file = openExisting(old.path, FILE_READ_ATTRIBUTES);
    if (!file) return ::GetLastError() == ERROR_FILE_NOT_FOUND;
    old.exists = true;
    if (std::wstring behindLinks = textFrom([&](wchar_t* text, DWORD room) {
            return ::GetFinalPathNameByHandleW(file.get(), text, room, 0);
        });
        !behindLinks.empty())
        old.path = std::move(behindLinks);
    return ::GetFileInformationByHandleEx(file.get(), FileBasicInfo, &old.info, sizeof old.info);
}

base::Status replace(const OldFile& old, const std::string& path, std::string_view content,
                     const Replacing& how) {
    const auto failed = [&](const char* doing = cannotWrite) {
        return systemRefusal(doing, ::GetLastError(), path);
    };
    const Rights rights = how.secret   ? Rights::ofUserAlone()
                          : old.exists ? Rights::ofFile(old.path)
                                       : Rights();
    if (how.secret && !rights.isSet()) return failed();
    Draft draft(std::filesystem::path(old.path).parent_path(), rights);
    if (!draft.file()) return failed(MAQUETA_TEXT("Refusals", "cannot make a file beside it"));
    if (!writeAll(draft.file(), content)) return failed();
    if (old.exists) {
        FILE_BASIC_INFO kept{};
        kept.CreationTime = old.info.CreationTime;
        ::SetFileInformationByHandle(draft.file(), FileBasicInfo, &kept, sizeof kept);
    }
    if (how.sync && !::FlushFileBuffers(draft.file()))
        return failed(MAQUETA_TEXT("Refusals", "cannot flush it to the disk"));
    if (!draft.close()) return failed();

    // Windows does not replace a file that has the attribute "read-only".
    const DWORD attributes = old.info.FileAttributes;
    if (attributes & FILE_ATTRIBUTE_READONLY)
        ::SetFileAttributesW(old.path.c_str(), FILE_ATTRIBUTE_NORMAL);
    const bool replaced = draft.takeThePlaceOf(old.path);
    DWORD reason = ::GetLastError();
    constexpr DWORD lasting = FILE_ATTRIBUTE_READONLY | FILE_ATTRIBUTE_HIDDEN |
                              FILE_ATTRIBUTE_SYSTEM | FILE_ATTRIBUTE_NOT_CONTENT_INDEXED;
    if (attributes & lasting)
        ::SetFileAttributesW(old.path.c_str(), (attributes & lasting) | FILE_ATTRIBUTE_ARCHIVE);
    if (replaced) return {};
    // Windows says "access denied" also when the old file is only open elsewhere.
    if (reason == ERROR_ACCESS_DENIED && old.exists &&
        !owned(::CreateFileW(old.path.c_str(), DELETE, 0, nullptr, OPEN_EXISTING, 0, nullptr)))
        reason = ::GetLastError();
    return systemRefusal(MAQUETA_TEXT("Refusals", "cannot replace it"), reason, path);
}

} // namespace

base::Status replaceFile(const std::string& path, std::string_view content, const Replacing& how) {
    // Scripts that were written for other systems name the standard output so.
    if (path == "/dev/stdout") {
        if (std::fwrite(content.data(), 1, content.size(), stdout) == content.size()) return {};
        return base::fileRefusal({cannotWrite}, errno, path);
    }
    OldFile old{textFrom([name = wide(path)](wchar_t* text, DWORD room) {
        return ::GetFullPathNameW(name.c_str(), room, text, nullptr);
    })};
    // The full names of NUL, CON and pipes begin so.
    if (old.path.starts_with(LR"(\\.\)")) {
        // Windows 10 takes "con.svg" for the console, too.
        if (std::filesystem::path(wide(path)).has_extension() && !path.starts_with(R"(\\.\)"))
            return systemRefusal(cannotWrite, ERROR_INVALID_NAME, path);
        const Handle device = openExisting(old.path, GENERIC_WRITE);
        if (device && writeAll(device.get(), content)) return {};
        return systemRefusal(cannotWrite, ::GetLastError(), path);
    }
    // After a colon Windows would write a hidden stream of another file.
    if (std::filesystem::path(old.path).filename().native().find(L':') != std::wstring::npos)
        return systemRefusal(cannotWrite, ERROR_INVALID_NAME, path);
    if (!lookAt(old)) return systemRefusal(cannotWrite, ::GetLastError(), path);
    if (old.info.FileAttributes & FILE_ATTRIBUTE_DIRECTORY)
        return base::refusal({MAQUETA_TEXT("Refusals", "it is a folder")}, path);
    if (!how.evenReadOnly && isReadOnly(path))
        return base::refusal({MAQUETA_TEXT("Refusals", "it is read-only")}, path);
    return replace(old, path, content, how);
}

std::filesystem::path realPath(const std::filesystem::path& path) {
    const Handle file = owned(::CreateFileW(path.c_str(), 0, shareAll, nullptr, OPEN_EXISTING,
                                            FILE_FLAG_BACKUP_SEMANTICS, nullptr));
    if (!file) return {};
    return textFrom([&](wchar_t* text, DWORD room) {
        return ::GetFinalPathNameByHandleW(file.get(), text, room, VOLUME_NAME_NT);
    });
}

bool isReadOnly(const std::string& path) {
    const std::wstring name = wide(path);
    const DWORD attributes = ::GetFileAttributesW(name.c_str());
    if (attributes == INVALID_FILE_ATTRIBUTES || (attributes & FILE_ATTRIBUTE_DIRECTORY))
        return false;
    return (attributes & FILE_ATTRIBUTE_READONLY) ||
           (!openExisting(name, FILE_WRITE_DATA) && ::GetLastError() == ERROR_ACCESS_DENIED);
}

} // namespace maqueta::platform
