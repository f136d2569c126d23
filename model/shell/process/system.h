// A program reaches everything through these system calls. They act on the pod's sandbox alone:
// nothing here touches the computer on which the model runs. A System lives for one step.
#pragma once

#include "shell/limits.h"
#include "shell/process/environment.h"
#include "shell/process/external_command.h"
#include "shell/process/program.h"
#include "shell/process/socket.h"

#include <optional>

namespace maqueta::shell {

using Pid = std::int32_t;

enum class OpenMode : std::uint8_t { Read, Truncate, Append };

// Without bytes and before the end, the reader has to wait.
struct Input {
    std::string bytes = {};
    bool ended = false; // Nothing follows these bytes.
    Errno error = Errno::None;

    bool waits() const { return bytes.empty() && !ended; }
};

struct Pipe {
    int readEnd = -1;
    int writeEnd = -1;
};

// A change to the descriptors that a child inherits.
struct Redirect {
    int descriptor = 0;
    int becomes = -1; // a descriptor of the parent; -1 = close
};

struct ProcessInfo {
    Pid pid = 0;
    Pid parent = 0;
    std::uint32_t uid = 0;
    Words args;
    sim::Time startedAt;
    bool runs = false; // Otherwise it sleeps.
    std::int64_t memoryBytes = 0;
};

class Kernel;
struct Process;

class System {
public:
    System(Kernel& kernel, Process& process) : kernel_(kernel), self_(process) {}

    // --- The process itself
    const Words& args() const; // The first is the name by which it was called.
    std::string_view name() const { return baseName(args()[0]); }
    void setTitle(Words args); // as ps shows it
    const Environment& environment() const;
    Pid pid() const;
    Pid parent() const;
    const User& user() const;
    void becomeUser(User user); // Only root can.
    Userland userland() const;
    std::string_view hostname() const;
    std::string_view etcdVersion() const;
    Environment withMachineVariables(Environment environment) const; // See Host.
    std::string_view address() const;                                // the pod's IP address
    std::string_view image() const;                                  // as the pod's spec spells it
    std::string_view workingDir() const;
    Errno changeDir(std::string_view path);
    // chroot(). False unless the path is a writable mount of the machine's root.
    bool enterMachine(std::string_view path);
    void logIn(Login login); // Only a process on a machine can. It continues in /root there.
    std::uint16_t umask() const;
    void setUmask(std::uint16_t mask);
    sim::Time now() const;
    sim::Time date() const; // the machine's clock; see sim::unixSeconds()
    std::uint64_t random();

    // --- Files and descriptors
    FileSystem files() const;
    // Writing never waits. A process whose pipe is full gets no step until somebody has read, and
    // one whose pipe has no reader gets SIGPIPE.
    Errno write(int descriptor, std::string_view bytes);
    void out(std::string_view bytes); // When it fails, the process says so and ends with 1.
    void err(std::string_view bytes) { write(2, bytes); }
    // Prints "NAME: what" as a line of errors, and returns the status.
    int fail(std::string_view what, int status = 1);
    Input read(int descriptor, std::size_t most = 16 << 10) {
        return take(descriptor, most, false);
    }
    // Returns a whole line with its line feed, or what is left at the end.
    Input readLine(int descriptor) { return take(descriptor, std::string::npos, true); }
    // Appends all that has come. Returns whether the input has ended, or exceeds limits::textBytes.
    bool readAvailable(int descriptor, std::string& into);
    bool isTerminal(int descriptor) const;
    // New descriptors are 10 or higher, and children do not get them unless a Redirect says so.
    Expected<int> open(std::string_view path, OpenMode mode);
    Expected<int> openText(std::string text);
    Expected<Pipe> pipe();
    Expected<int> duplicate(int descriptor);
    Errno redirect(Redirect change) { return redirect(self_, change); }
    void close(int descriptor) { redirect({descriptor, -1}); }

    // --- Other processes
    // Returns where the program is, by PATH unless the name has a slash.
    Expected<std::string> which(std::string_view name, std::string_view path) const;
    // spawn() and exec() find the program by the PATH of `environment`. Scripts run by their first
    // line, or sh.
    Expected<Pid> spawn(Words args, Environment environment,
                        std::span<const Redirect> changes = {});
    // On success the process is that program from its next step on, so return Next::go().
    Errno exec(Words args, Environment environment);
    // Lets an Applet::run go on as this program, with the same arguments. Returns 0.
    int continueAs(std::unique_ptr<Program> program);
    // The child runs the given program with this process's arguments and variables.
    Expected<Pid> fork(std::unique_ptr<Program> program, std::span<const Redirect> changes = {});
    // Ctrl+C does not reach this child and those that it starts.
    void sendToBackground(Pid child);
    // Returns the child's status once, when it has ended. A signal gives statusOf() it.
    std::optional<int> reap(Pid child);
    Errno kill(Pid pid, Signal signal); // Signal 0 only tests that the process exists.
    std::vector<ProcessInfo> processes() const;

    // --- The network
    Ticket dial(Dial dial);
    std::optional<DialResult> result(Ticket ticket); // returned only once
    Errno listen(std::uint16_t port, bool loopbackOnly = false);
    std::vector<std::uint16_t> openPorts() const; // of the whole pod
    void stopListening(std::uint16_t port);
    std::optional<Incoming> accept(); // on any port of this process
    // A process that ends without a reply resets the connection.
    void reply(Ticket ticket, std::string bytes);

    // --- The window
    bool inWindow() const; // See Command::inWindow.
    // The first call hands this process's command to the window.
    ExternalCommand& external();

    // --- What it costs, and what the model does not know
    // Sets the process's resource use from now on. Beyond the container's memory the kernel kills
    // it.
    void use(std::int32_t cpuMilli, std::int64_t memoryBytes);
    // Queues work of this much processor time. Returns when that is done, given the container's
    // limit and the work that came before.
    sim::Time compute(sim::Duration cpu);
    // The processor time that each visit costs the container; see visits/visits.h.
    void setCostOfVisit(sim::Duration cpu);
    // Counts text that the program keeps against the cluster's budget, until the process ends.
    void holds(std::size_t bytes);
    void charge(std::int64_t steps);
    void chargeFor(std::string_view bytes) { charge(std::ssize(bytes) / limits::bytesPerStep); }
    // Reports something that the model lacks: "awk", "ls --sort", "arrays". The command of a
    // container, a probe or a hook is assumed to work from here on, and its processes stop. A
    // person's command is told, and goes on. So return the status that this returns.
    int unknown(std::string_view what);

private:
    Input take(int descriptor, std::size_t most, bool oneLine);
    Errno redirect(Process& process, Redirect change);
    Pid handDescriptorsTo(Process& child, std::span<const Redirect> changes);
    Process* child(Pid pid) const;

    Kernel& kernel_;
    Process& self_;
};

} // namespace maqueta::shell
