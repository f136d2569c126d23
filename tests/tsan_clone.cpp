// The thread sanitizer of clang takes every clone() for a fork, and aborts when the child shares
// the parent's memory, as that of QProcess does in Qt 6.4. Here the child gets a copy of the
// memory.
#include <cstdarg>
#include <sched.h>

extern "C" decltype(clone) __interceptor_clone;

extern "C" int clone(int (*run)(void*), void* stack, int flags, void* argument, ...) noexcept {
    std::va_list more;
    va_start(more, argument);
    int* const pidfd = flags & CLONE_PIDFD ? va_arg(more, int*) : nullptr;
    va_end(more);
    return __interceptor_clone(run, stack, flags & ~CLONE_VM, argument, pidfd, nullptr, nullptr);
}
