// A system call of a container fails with one of Linux's errors.
#pragma once

#include <cstdint>
#include <string_view>
#include <utility>

namespace maqueta::shell {

enum class Errno : std::uint8_t {
    None,
    NoEntry,
    NotDirectory,
    IsDirectory,
    Exists,
    NotEmpty,
    Denied,
    NotPermitted,
    ReadOnly,
    NoSpace,
    Loop,
    NameTooLong,
    Invalid,
    Busy,
    BadDescriptor,
    BrokenPipe,
    TooManyFiles,
    TryAgain,
    NoProcess,
    AddressInUse,
    ExecFormat
};

// Returns the words of strerror(): "No such file or directory".
std::string_view text(Errno error);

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
