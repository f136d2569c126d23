// A program is a step function whose state is a value. So it sleeps in simulated time, is copied
// with the world, and rewinds.
#pragma once

#include "shell/files/file_system.h"
#include "shell/process/environment.h"
#include "sim/time.h"

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>

namespace maqueta::shell {

class System;

inline Words wordsFrom(const Words& words, std::size_t first) {
    return {words.begin() + static_cast<std::ptrdiff_t>(first), words.end()};
}

// The numbers are those of Linux. Any other number up to 64 is a signal, too.
enum class Signal : std::uint8_t {
    Hup = 1,
    Int = 2,
    Quit = 3,
    Kill = 9,
    Usr1 = 10,
    Usr2 = 12,
    Pipe = 13,
    Alrm = 14,
    Term = 15,
    Chld = 17,
    Cont = 18,
    Winch = 28
};
constexpr int statusOf(Signal signal) {
    return 128 + static_cast<int>(signal);
}

constexpr bool asksToStop(Signal signal) {
    return signal == Signal::Term || signal == Signal::Int || signal == Signal::Quit;
}

// A step ends by saying what comes next.
struct Next {
    enum class Kind : std::uint8_t { Go, Wait, Exit } kind = Kind::Go;
    int status = 0;
    sim::Time until = sim::Time::never();

    static Next go() { return {}; }
    // The next step comes after any change in the pod, or at `until`. So a program that wakes must
    // check its own condition. Pods have few processes, so this is cheap.
    static Next wait(sim::Time until = sim::Time::never()) { return {Kind::Wait, 0, until}; }
    static Next exit(int status) { return {Kind::Exit, status}; }
};

class Program {
public:
    Program() = default;
    Program(const Program&) = default;
    Program& operator=(const Program&) = default;
    virtual ~Program() = default;

    virtual std::unique_ptr<Program> clone() const = 0;
    // A step does a bounded piece of work. More work than a line's is paid with System::charge().
    virtual Next step(System& system) = 0;
    // Returns whether the program handles or ignores the signal. It then gets a step. Otherwise the
    // signal ends it, unless it is process 1. Nobody is asked about SIGKILL.
    virtual bool catches(Signal /*signal*/) { return false; }
    // For a program whose memory also shrinks. Others call System::holds().
    virtual std::size_t heldBytes() const { return 0; }
};

// The base of a program whose members are all values.
template <class Self, class Base>
class Cloned : public Base {
public:
    using Base::Base;
    std::unique_ptr<Program> clone() const override {
        return std::make_unique<Self>(static_cast<const Self&>(*this));
    }
};

template <class Self>
using Copyable = Cloned<Self, Program>;

// An applet is one row of a table of programs. It has one of the two functions.
struct Applet {
    constexpr Applet(std::string_view called, int (*runs)(System&)) : name(called), run(runs) {}
    constexpr Applet(std::string_view called, std::unique_ptr<Program> (*starts)())
        : name(called), start(starts) {}

    std::string_view name;
    // Does all its work in one step, reads no input and returns its exit status.
    int (*run)(System& system) = nullptr;
    std::unique_ptr<Program> (*start)() = nullptr;
};

template <class P>
std::unique_ptr<Program> started() {
    return std::make_unique<P>();
}

// A program that idles until it is asked to stop.
std::unique_ptr<Program> startIdle();

// Whose messages and formats the tools and shells imitate.
enum class Userland : std::uint8_t { Busybox, Gnu };

// An image's files and programs. Static, and shared by all threads.
struct RootImage {
    ImageFiles files;
    Userland userland = Userland::Busybox;
    std::span<const Applet> programs = {}; // searched before findApplet()
    // Tells whether the real image surely has no such program. Where it may have one that the files
    // lack, the model assumes instead of saying "not found". Without a function the files are all.
    bool (*lacks)(std::string_view program) = nullptr;
};

// An executable file with this content runs the applet of that name. Without such an applet it
// stands for a real program that the model does not know.
std::string binaryOf(std::string_view applet);

} // namespace maqueta::shell
