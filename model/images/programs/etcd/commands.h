// The commands of etcdctl and etcdutl. Each turns its arguments into a request, and prints the
// answers. machines/etcd/etcd_requests.h answers, in the JSON of etcd's API.
#pragma once

#include "images/programs/etcd/output.h"
#include "shell/applets/options.h"
#include "shell/process/system.h"

namespace maqueta::images::etcd {

// Exit codes of etcd's pkg/cobrautl.
inline constexpr int badFeature = 4, interrupted = 5, badArguments = 128;

struct Invocation {
    shell::Options options; // The operands lack the command's name.
    shell::Words endpoints;
    base::Json request;
    std::vector<base::Json> answers;

    bool flag(std::string_view name) const { return options.value(name, "false") != "false"; }
    std::string format() const { return options.value("write-out", "simple"); }
};

struct Command {
    enum class Asks : std::uint8_t { AnyEndpoint, EachEndpoint, NoEndpoint };
    // Returns the exit status.
    using Stage = int (*)(shell::System&, Invocation&);

    std::string_view name;
    std::string_view flags; // Besides the global ones, as shell::Options takes them.
    Stage prepare;          // May be null.
    Stage print;
    Asks asks = Asks::AnyEndpoint;
};

std::span<const Command> commands();
int failWith(shell::System& system, const std::string& message, int status = 1);
// Prints in the format that was asked for. The first row is the table's heading.
int printRows(shell::System& system, const Invocation& call, const base::Json& json,
              const std::vector<shell::Words>& rows);
// Returns an empty text for a valid URL of a peer.
std::string peerUrlError(const std::string& url);

// snapshots.cpp
int prepareSave(shell::System& system, Invocation& call);
int finishSave(shell::System& system, Invocation& call);
int prepareStatus(shell::System& system, Invocation& call);
int printSnapshotStatus(shell::System& system, Invocation& call);
int prepareRestore(shell::System& system, Invocation& call);
int finishRestore(shell::System& system, Invocation& call);

} // namespace maqueta::images::etcd
