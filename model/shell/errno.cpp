#include "shell/errno.h"

namespace maqueta::shell {

std::string_view text(Errno error) {
    switch (error) {
    case Errno::None: return "Success";
    case Errno::NoEntry: return "No such file or directory";
    case Errno::NotDirectory: return "Not a directory";
    case Errno::IsDirectory: return "Is a directory";
    case Errno::Exists: return "File exists";
    case Errno::NotEmpty: return "Directory not empty";
    case Errno::Denied: return "Permission denied";
    case Errno::NotPermitted: return "Operation not permitted";
    case Errno::ReadOnly: return "Read-only file system";
    case Errno::FileTooLarge: return "File too large";
    case Errno::NoSpace: return "No space left on device";
    case Errno::Loop: return "Too many levels of symbolic links";
    case Errno::NameTooLong: return "File name too long";
    case Errno::Invalid: return "Invalid argument";
    case Errno::Busy: return "Device or resource busy";
    case Errno::BadDescriptor: return "Bad file descriptor";
    case Errno::BrokenPipe: return "Broken pipe";
    case Errno::TooManyFiles: return "Too many open files";
    case Errno::TryAgain: return "Resource temporarily unavailable";
    case Errno::NoProcess: return "No such process";
    case Errno::AddressInUse: return "Address already in use";
    case Errno::ExecFormat: return "Exec format error";
    }
    return {};
}

std::string withReason(std::string what, Errno error) {
    return what.append(": ").append(text(error));
}

} // namespace maqueta::shell
