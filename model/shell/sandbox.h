// A sandbox is the inside of one pod, as a value: its containers with their files and processes,
// its volumes and its ports.
//
// It is passive. What others do to it takes effect in the next run(), which tells what came of it.
#pragma once

#include "shell/process/environment.h"
#include "shell/process/external_command.h"
#include "shell/process/log.h"
#include "shell/process/program.h"
#include "shell/process/socket.h"

#include <optional>
#include <set>
#include <variant>

namespace maqueta::shell {

struct SandboxConfig {
    std::string hostname;
    std::string address;
    bool sharesProcesses = false;
    std::uint64_t seed = 0;
};

// What a process sees after chroot to its machine's root: a volume over an image.
struct MachineRoot {
    const RootImage* image = nullptr;
    Text volume = {};
    std::vector<Mount> mounts = {};
};

struct ContainerConfig {
    Text name;
    std::string image;
    const RootImage* root = nullptr;
    // Without a command the model assumes that something runs. Others can run beside it.
    Words command = {};
    Environment environment = {};
    std::string workingDir = "/"; // created if missing
    User user = {};
    std::vector<Mount> mounts = {};
    bool readOnlyRoot = false;
    bool opensStdin = false;
    bool stdinOnce = false;
    bool tty = false;
    Signal stopSignal = Signal::Term;
    std::int32_t cpuLimitMilli = 0; // 0 means that there is none.
    std::int64_t memoryLimitBytes = 0;
    Text joins = {}; // the container whose processes it sees (`kubectl debug --target`)
    MachineRoot machine = {};
    bool onMachine = false; // Its commands begin in the machine's root.
};

struct Command {
    // A person sees what the model does not know. The kubelet's commands then count as done.
    enum class Of : std::uint8_t { Person, Kubelet } of = Of::Person;
    Words args;
    bool opensStdin = false;
    bool tty = false;
    // It has ssh, kubectl and editors. Elsewhere nobody would answer them, and in the files of
    // earlier versions the following lines must not go to another machine.
    bool inWindow = false;
};

// A session is one command with all that it starts: a container's own, or one that came later.
struct Session {
    Text id; // A container's own session has the container's name.
    Text container;
    bool tty = false;
    Log output = {};
    std::optional<int> status = {}; // set once the command has ended
    std::string startError = {};    // the runtime's message if it could not start
    std::string unknown = {};       // the unsupported feature that it met
    bool awaitsInput = false;       // blocked until the user types
    // The command used the network, the clock, random numbers or a volume that others may change.
    // So it may end otherwise next time although nothing in the pod has changed.
    bool lookedOutside = false;
};

namespace effect {
struct Exited {
    Text container;
    int status = 0;
    bool outOfMemory = false;
};
// The container's own command met something that the model does not know, and has stopped there.
struct Assumed {
    Text container;
    std::string what;
};
// A command of the kubelet has ended.
struct SessionEnded {
    Text id;
};
struct Used {
    Text container;
    std::int32_t cpuMilli = 0; // Both are 0 when no program claims any.
    std::int64_t memoryBytes = 0;
};
struct Dialed {
    Ticket ticket = 0; // to pass to answer()
    Text container;
    bool byPerson = false; // A person's command asked, so the request is followed in the diagram.
    Dial dial;
    Text machine = {}; // See Login.
    bool repeats =
        false; // Its session has dialled the same since the last typed line, as in a loop.
};
struct Replied {
    Ticket ticket = 0;                // as passed to deliver()
    std::optional<std::string> bytes; // absent if the connection was reset
};
// A file was written, a port opened or closed, or a program with a port has done something by
// itself. It comes once after each watch().
struct Changed {};
} // namespace effect
using Effect = std::variant<effect::Exited, effect::Assumed, effect::SessionEnded, effect::Used,
                            effect::Dialed, effect::Replied, effect::Changed>;

// What the machine provides to a sandbox for one call.
struct Host {
    sim::Time now;
    sim::Time date; // the machine's clock
    Volumes& volumes;
    Budget* budget = nullptr; // Without one, only the limits of a single pod hold.
    SharedContents* contents = nullptr;
    std::string_view etcdVersion = {};             // of the cluster, whose tools it has
    const Environment* machineVariables = nullptr; // A shell on a machine gets these, too.
};

// A container's state, which outlasts its run.
struct ContainerState {
    sim::Cow<ContainerConfig> config;
    Tree changed; // the writable layer over the image; reset for each run
    Log previous; // the log of the previous run
    bool running = false;
    sim::Duration costOfVisit = {}; // 0 means the usual one.
};

struct SandboxState;

class Sandbox {
public:
    Sandbox();
    explicit Sandbox(SandboxConfig config);
    Sandbox(const Sandbox& other);
    Sandbox(Sandbox&& other) noexcept;
    Sandbox& operator=(const Sandbox& other);
    Sandbox& operator=(Sandbox&& other) noexcept;
    ~Sandbox();

    // Runs all that can run, adds what came of it to `effects`, and returns when it wants to run
    // again. Its work is bounded by the steps that the pod has (limits.h).
    sim::Time run(const Host& host, std::vector<Effect>& effects);

    std::uint64_t digest() const; // hash of all that its programs have written
    void addTo(Budget& budget) const;

    // --- The runtime's side
    const SandboxConfig& config() const;
    void setAddress(std::string address);
    const Volumes& volumes() const;
    Volumes& editVolumes(); // A volume that is missing when it is mounted is empty.
    // Starts a container, anew if it ran before. Returns the runtime's error message on failure.
    // `changed` holds the files that it has from the start, beside those of its image.
    std::optional<std::string> start(ContainerConfig config, const Host& host, Tree changed = {});
    void terminate(std::string_view container); // sends the stop signal to process 1
    // Ends all its processes at that moment, with no Exited. An earlier moment replaces a later
    // one.
    void killAt(std::string_view container, sim::Time at);
    void setLimits(std::string_view container, std::int32_t cpuMilli, std::int64_t memoryBytes);
    void killAll(); // for a power loss: immediate, and reports no effects
    const std::vector<ContainerState>& containers() const;
    const ContainerState* container(std::string_view name) const;
    // Takes over what a saved container had. It does not run. One that was running goes on in the
    // same log when it is started.
    void restore(ContainerState container, Log log);
    void suspend(); // leaves every container as restore() does
    // Its containers get the files and logs that they have in `other`, and so do its volumes.
    void takeFilesFrom(const Sandbox& other);
    // Shows the files as root sees them. It may change them, so look through a copy of the sandbox.
    std::optional<FileSystem> files(std::string_view container, const Host& host,
                                    const Login& login = {});
    // A container that the model assumes may write to this volume. A command that misses a file
    // there is then assumed, too, and does not fail.
    void doubt(const Text& volume);
    void watch();

    // --- Commands. An id has a slash, so that it is no container's name.
    // Returns false when the container does not run, the id is in use, or there are too many. A
    // program that cannot be started ends the session at once with a startError.
    bool exec(const Text& id, std::string_view container, const Command& command, const Host& host);
    // A session that has ended stays until hangUp(), or until room is needed for others.
    const Session* session(std::string_view id) const;
    std::string workingDirOf(std::string_view id) const; // of its newest foreground process
    Login loginOf(std::string_view id) const;            // likewise
    std::vector<ExternalCommand> externalCommands(std::string_view id) const;
    // Does nothing when that command has ended.
    void giveOutput(std::string_view id, std::uint32_t command, ExternalOutput output);
    // Adds whole lines to its output. A terminal gets its prompt again.
    void print(std::string_view id, std::string_view lines, sim::Time now);
    void printToTerminals(std::string_view lines, sim::Time now);
    void type(std::string_view id, std::string_view bytes, sim::Time now);
    void endInput(std::string_view id); // On a terminal it ends one read, as Ctrl+D does.
    void interrupt(std::string_view id, sim::Time now);
    // The client has gone. A terminal's processes get SIGHUP, and the session is forgotten. A
    // container's own session stays, and its input ends where it is open only once.
    void hangUp(std::string_view id);

    const std::set<Text>& visited() const;               // The machines that ssh has ever led to.
    void disconnect(const Text& machine, sim::Time now); // Ends all that ssh has started there.

    // --- The network
    // Returns the container that listens there, or nullptr.
    const ContainerState* listener(std::uint16_t port, bool fromLoopback = false) const;
    std::vector<std::uint16_t> openPorts() const; // those that other pods can reach
    // Returns false when nobody listens. Otherwise a Replied follows.
    bool deliver(Incoming incoming, bool fromLoopback = false);
    void answer(Ticket ticket, DialResult result);

private:
    const SandboxState& read() const;
    SandboxState& edit();

    // Shared between copies until one of them changes.
    base::Ref<SandboxState> state_;
};

} // namespace maqueta::shell
