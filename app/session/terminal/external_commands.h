// Does what the commands of one shell on a machine wait for: it runs kubectl, and has the window
// open the editor. What comes of it enters the run as actions.
//
// It works only from a line that the person has typed until time jumps. So neither a replay nor an
// opened file starts kubectl.
#pragma once

#include "app/session/clients/embedded_server.h"
#include "app/session/containers/shell_screen.h"
#include "app/session/terminal/kubectl_run.h"

namespace maqueta::app {

// The server for the kubectl of all shells. It opens with the first command.
struct TerminalServer {
    std::function<void()> wake; // See EmbeddedServer::open().
    std::unique_ptr<EmbeddedServer> server = {};
};

class ExternalCommands {
    Q_DECLARE_TR_FUNCTIONS(ExternalCommands)

public:
    ExternalCommands(TerminalServer& server, std::string pod, std::string session)
        : server_(server), pod_(std::move(pod)), session_(std::move(session)) {}

    // Call it before the line is sent.
    void lineTyped(Player& player, std::string_view line);
    void stop(); // Time has jumped.
    void attend(Player& player);

    bool isAwaited() const { return awaited_; }
    bool isAtWork() const { return live_ && (awaited_ || !runs_.empty()); }
    // After a jump in time, nobody answers on the ports that its commands still hold.
    void closeStalePorts(Player& player);
    bool waitsForCluster() const;
    bool isCutOff() const { return awaited_ && !live_; } // Only Ctrl+C or a line ends that.
    bool isLive() const { return live_; }
    bool typesLines() const { return typesLines_; } // into a pod
    const EditedFile& edited() const { return edited_; }
    // The open editor writes a file. Returns false if that action is refused.
    bool writeEdited(Player& player, const std::string& path, const std::string& content);
    void endEdit(Player& player);

    // Asks kubectl what may end the line, if that is one of its own. The shell is open in `world`.
    bool beginCompletion(Player& player, const cluster::World& world, std::string_view line);
    // Returns nothing while kubectl is at work.
    std::optional<std::vector<std::string>> takeCompletions();

private:
    std::vector<shell::ExternalCommand> commandsIn(const cluster::World& world) const;
    bool awaitsAny(const std::vector<shell::ExternalCommand>& commands,
                   const cluster::World& world);
    std::string podOf(const shell::ExternalCommand& command) const;
    std::unique_ptr<KubectlRun> startKubectl(Player& player, const cluster::World& world,
                                             const shell::ExternalCommand& command,
                                             const std::optional<std::string>& completes = {});
    void attendKubectl(Player& player, const shell::ExternalCommand& command);
    void runMinikube(Player& player, const shell::ExternalCommand& command);
    void openEditor(Player& player, const shell::ExternalCommand& command);
    void send(Player& player, std::uint32_t command, cluster::CommandOutput output);
    void fail(Player& player, std::uint32_t command, const QString& why);

    TerminalServer& server_;
    std::string pod_, session_;
    std::string typed_; // The lines with a URL.
    bool live_ = false, awaited_ = false, typesLines_ = false;
    std::map<std::uint32_t, std::unique_ptr<KubectlRun>> runs_;
    std::set<std::uint32_t> ended_; // A command with a full pipe has not read its status yet.
    std::set<std::uint32_t> inBackground_; // They listen while the shell has gone on.
    // These commands go on as a script in the simulated shell, which needs the clock to run.
    std::set<std::uint32_t> inShell_;
    std::uint32_t editor_ = 0;
    EditedFile edited_;
    std::unique_ptr<KubectlRun> completion_;
    std::string completed_;
};

} // namespace maqueta::app
