// A system call of a container fails with one of Linux's errors, under Linux's number.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace maqueta::shell {

enum class Errno : std::uint8_t {
    None = 0,
    NoEntry = 2,
    NotDirectory = 20,
    IsDirectory = 21,
    Exists = 17,
    NotEmpty = 39,
    Denied = 13,
    NotPermitted = 1,
    ReadOnly = 30,
    FileTooLarge = 27,
    NoSpace = 28,
    Loop = 40,
    NameTooLong = 36,
    Invalid = 22,
    Busy = 16,
    BadDescriptor = 9,
    BrokenPipe = 32,
    TooManyFiles = 24,
    TryAgain = 11,
    NoProcess = 3,
    AddressInUse = 98,
    ExecFormat = 8
};

// Returns the words of strerror(): "No such file or directory".
std::string_view text(Errno error);
// Returns "what: No such file or directory".
std::string withReason(std::string what, Errno error);

// A T, or the error that says why there is none.
template <class T>
struct [[nodiscard]] Expected {
    Expected(T made) : value(std::move(made)) {}
    Expected(Errno why) : error(why) {}

    explicit operator bool() const { return error == Errno::None; }
    T& operator*() { return value; }
    const T& operator*() const { return value; }
    T* operator->() { return &value; }
    const T* operator->() const { return &value; }

    T value = {};
    Errno error = Errno::None;
};

} // namespace maqueta::shell
