#include "app/platform/file_lock.h"

#include "app/platform/windows/win32.h"

#include <bit>

namespace maqueta::platform {

std::unique_ptr<FileLock> FileLock::take(const std::string& path) {
    for (;;) {
        // The holder of the lock may remove the file, as on other systems.
        Handle file = owned(::CreateFileW(wide(path).c_str(), GENERIC_READ | GENERIC_WRITE,
                                          shareAll, nullptr, OPEN_ALWAYS, 0, nullptr));
        // Nobody else can read a locked byte, so the lock lies far behind the text.
        constexpr DWORD lockedByte = 1U << 30;
        FILE_STANDARD_INFO info{};
        if (!file || !::LockFile(file.get(), lockedByte, 0, 1, 0) ||
            !::GetFileInformationByHandleEx(file.get(), FileStandardInfo, &info, sizeof info))
            return nullptr;
        if (!info.DeletePending)
            return std::unique_ptr<FileLock>(
                new FileLock(std::bit_cast<std::intptr_t>(file.release())));
        // Another run removed the file between the two calls, so nobody would see this lock.
    }
}

FileLock::~FileLock() {
    ::CloseHandle(std::bit_cast<HANDLE>(handle_));
}

std::string FileLock::text() const {
    std::string text(std::size_t{3} * 32'768, '\0');
    OVERLAPPED fromTheStart{};
    DWORD size = 0;
    ::ReadFile(std::bit_cast<HANDLE>(handle_), text.data(), static_cast<DWORD>(text.size()), &size,
               &fromTheStart);
    text.resize(size);
    return text;
}

bool FileLock::setText(const std::string& text) const {
    const auto file = std::bit_cast<HANDLE>(handle_);
    DWORD size = 0;
    return ::SetFilePointer(file, 0, nullptr, FILE_BEGIN) == 0 && ::SetEndOfFile(file) &&
           ::WriteFile(file, text.data(), static_cast<DWORD>(text.size()), &size, nullptr);
}

} // namespace maqueta::platform
