// The complete state of a sandbox, private to the kernel's files.
#pragma once

#include "shell/limits.h"
#include "shell/process/prefetch.h"
#include "shell/process/system.h"
#include "shell/sandbox.h"
#include "sim/rng.h"

#include <array>
#include <list>
#include <set>

namespace maqueta::shell {

// An owning pointer that clones its program when copied.
class OwnedProgram {
public:
    OwnedProgram() = default;
    OwnedProgram(std::unique_ptr<Program> program) : program_(std::move(program)) {}
    OwnedProgram(const OwnedProgram& other) : program_(other ? other->clone() : nullptr) {}
    OwnedProgram(OwnedProgram&&) noexcept = default;
    OwnedProgram& operator=(const OwnedProgram& other) { return *this = OwnedProgram(other); }
    OwnedProgram& operator=(OwnedProgram&&) noexcept = default;
    ~OwnedProgram() = default;

    explicit operator bool() const { return program_ != nullptr; }
    Program* operator->() const { return program_.get(); }

private:
    std::unique_ptr<Program> program_;
};

struct ByteQueue {
    std::string bytes = {};
    std::size_t taken = 0;

    std::string_view waiting() const { return std::string_view(bytes).substr(taken); }
    std::string take(std::size_t most);
};

using SessionNumber = std::uint32_t;
using OpenNumber = std::int16_t;
inline constexpr OpenNumber notOpen = -1;

// Descriptors of several processes may name the same open file.
struct OpenFile {
    enum class Kind : std::uint8_t {
        Null,
        Zero,
        Random,
        FileToRead,
        FileToWrite,
        PipeToRead,
        PipeToWrite,
        SessionIn,
        SessionOut,
        SessionErr
    } kind = Kind::Null;
    std::int32_t users = 0; // 0 = the slot is free
    OpenNumber otherEnd = notOpen;
    SessionNumber session = 0;
    std::size_t container = 0; // in whose file system `path` lies, or whose pipe this is
    bool onMachine = false;
    Text loginVolume = {};
    std::string path = {};
    std::size_t offset = 0;
    ByteQueue pipe = {};
};

struct SessionState : Session {
    SessionNumber number = 0;
    bool ownOfContainer = false;
    bool ofPerson = false;
    bool inWindow = false;
    std::uint32_t lastExternal = 0;
    ByteQueue input = {};
    bool inputEnded = false;
    bool endsOneRead = false;
    std::vector<std::uint64_t> dialled = {}; // Hashes of hosts and ports since the last typed line.
};

struct Listening {
    std::uint16_t port = 0;
    bool loopbackOnly = false;
};

// Few processes use the network, so the others do not carry this around.
struct Sockets {
    std::vector<Listening> ports;
    std::vector<Incoming> backlog;
    std::vector<Ticket> accepted;
    std::map<Ticket, std::optional<DialResult>> dialed;
    std::optional<ExternalCommand> external;
};

// What a child inherits from its parent.
struct Inherited {
    std::size_t container = 0;
    SessionNumber session = 0;
    Environment environment = {};
    sim::Cow<User> user = {};
    Text workingDir = {};
    std::uint16_t umask = 022;
    bool background = false;
    bool onMachine = false; // after chroot
    sim::Cow<Login> login = {};
};

// Descriptors below this pass to children.
inline constexpr int firstOwnDescriptor = 10;

struct Process : Inherited {
    Pid pid = 0;
    Pid parent = 0; // A session's first process has none.
    enum class State : std::uint8_t { Ready, Waiting, Zombie, Gone } state = State::Ready;
    bool orphan = false;
    bool readsInput = false;        // its last step found the session's input empty
    bool replaced = false;          // has called exec() in this step
    std::optional<int> status = {}; // exit status, applied before its next step
    OpenNumber fullPipe = notOpen;
    sim::Time until = sim::Time::never();
    std::uint64_t seenChanges = 0;
    int (*run)(System&) = nullptr;
    OwnedProgram program = {};
    Words args = {};
    std::array<OpenNumber, limits::descriptors> descriptors = {};
    int descriptorsEnd = 0; // above the highest descriptor ever opened
    sim::Time startedAt = {};
    std::int32_t cpuMilli = 0;
    std::int64_t memoryBytes = 0;
    std::size_t heldBytes = 0; // the most that it has told System::holds()
    sim::Cow<Sockets> sockets = {};

    bool lives() const { return state == State::Ready || state == State::Waiting; }
};

// The kernel's accounting for one container.
struct ControlGroup {
    std::size_t pidSpace = 0; // index of the container that allocates its PIDs
    Pid lastPid = 0;
    sim::Time killAt = sim::Time::never();
    // compute() has asked for `computed` since `measuredFrom`.
    sim::Time freeAt = {};
    sim::Time measuredFrom = {};
    sim::Duration computed = {};
    std::int32_t computeMilli = 0;
    bool busy = false; // Its programs have used up the steps of the pod.
    std::int32_t toldCpuMilli = 0;
    std::int64_t toldMemoryBytes = 0;
    std::int64_t countedMemory = 0; // its part of Budget::memory
    // A loop asks for the same few programs. They are remembered until a file changes.
    struct Found {
        std::string name;
        const Applet* applet = nullptr;
    };
    std::vector<Found> found = {};
    Environment foundWith = {};
    Text foundInDir = {};
    std::uint32_t foundByUid = 0;
    std::uint64_t foundAtWrites = 0;
};

struct SandboxState : base::RefCounted {
    PrefetchList ahead;
    SandboxConfig config;
    Volumes volumes;
    std::set<Text> doubted;
    std::set<Text> visited;
    std::vector<ContainerState> containers;
    std::vector<ControlGroup> groups;
    std::vector<SessionState> sessions;
    std::list<Process> processes;
    std::vector<OpenFile> open;
    std::vector<Effect> effects; // for the next run() to return
    sim::Rng rng = sim::Rng();
    FileSystem::Marks marks;
    std::uint64_t wakeUps = 0; // counts wake-up causes other than file writes
    std::uint64_t written = 0; // hash of all output to descriptors
    SessionNumber lastSession = 0;
    Ticket lastTicket = 0;
    std::int64_t steps = limits::savedSteps;
    sim::Time earnedUntil;
    std::int64_t uncountedSteps = 0; // since memory was last counted
    bool watched = false;

    std::uint64_t changes() const { return wakeUps + marks.writes; }
    std::optional<std::size_t> indexOf(std::string_view container) const;
    SessionState* session(SessionNumber number);
    SessionState* session(std::string_view id);
    bool seeEachOther(const Process& a, const Process& b) const;
    std::vector<std::uint16_t> openPorts(bool withLoopback) const;
    void tellChange();

    // --- descriptors.cpp
    OpenNumber addOpenFile(OpenFile file);
    void setDescriptor(Process& process, int descriptor, OpenNumber file);

    // --- signals.cpp
    void signal(Process& process, Signal signal);
    void dismantle(Process& process); // releases all that the process holds
    void exit(Process& process, int status);
    void endSession(SessionState& session, int status);
    void stopContainer(std::size_t container, int status);
};

} // namespace maqueta::shell
