// Connects a terminal tab to a shell that runs inside the simulation. Turns keys into actions, and
// reads the screen from the displayed moment. Only a whole line, Ctrl+C and Ctrl+D are actions.
//
// The screen therefore rewinds with the cluster, and one Undo takes a shell back. After a jump in
// time the last 64 KiB are redrawn. The line editor runs on the cluster's thread, because Tab needs
// the container's files. Closing the tab hangs up, except in the past, where that would start a
// branch.
//
// The Terminal is such a shell on the user's simulated computer. Its session starts only when a
// line is entered while none is open, so merely showing the Terminal changes nothing.
#pragma once

#include "app/playback/player.h"
#include "app/server/handler/jump_detector.h"
#include "app/session/containers/file_writer.h"
#include "app/session/containers/shell_screen.h"
#include "app/session/terminal/external_commands.h"
#include "base/terminal/line_editor.h"
#include "cluster/world.h"
#include "machines/containers/places.h"

#include <QCoreApplication>

namespace maqueta::app {

class ContainerShell {
    Q_DECLARE_TR_FUNCTIONS(ContainerShell)

public:
    // A shell that cannot be opened says why on its screen.
    ContainerShell(Player& player, ShellRequest request, TerminalServer& server);

    Reply type(Player& player, std::string_view keys);
    // Paths are relative to the shell's folder.
    CopyResult copyIn(Player& player, std::vector<FileToWrite> files, Existing existing);
    void setColumns(int columns);
    void hangUp(Player& player);
    void forget() { drawn_ = false; } // The screen is drawn anew.
    void clusterClosing();

    Reply attend(Player& player);
    // Returns nothing while the screen stays as it is.
    std::optional<ShellScreen> takeScreen(Player& player);
    cluster::PodPlace placeIn(const cluster::World& world) const;
    bool needsClock() const;
    ExternalCommands* externals() const { return externals_.get(); } // Null in a pod.

private:
    bool isTerminal() const { return cluster::isTerminalSession(request_.id.toStdString()); }
    std::string firstLogin(const cluster::World& world) const;
    cluster::ExecInContainer opening(const cluster::World& world) const;
    base::Status open(Player& player);
    const shell::Session* sessionIn(const cluster::World& world) const;
    bool isOpen(const cluster::World& world) const;
    cluster::World worldWithShell(const Player& player) const;
    std::vector<std::string> completions(const Player& player, std::string_view word,
                                         bool isCommand) const;
    base::Status enter(Player& player, base::LineEditor::Typed typed);
    base::Status send(Player& player, std::string bytes, cluster::WriteToContainer::Then then);
    QString whyOver(const cluster::World& world) const;
    std::string heading(const cluster::World& world) const;
    void followJump(const history::History& history);
    // Updates `screen_`. Pass false for `withEcho` if the line editor has already echoed the input.
    void read(Player& player, bool withEcho);
    bool showsOnlyPrompt(Player& player, bool sessionIsOpen) const;
    void showOutput(const Player& player, const shell::Session& session, bool redraw,
                    bool withEcho);

    ShellRequest request_;
    std::string program_ = "bash";
    std::string command_;    // The equivalent kubectl command.
    std::uint64_t act_ = 0;  // The action that opened the shell, or 0.
    std::uint64_t run_ = 0;  // The container's run at that time.
    bool own_ = false;       // That action has happened at the shown moment.
    bool takesOver_ = false; // The user has typed since the last jump in time.
    std::unique_ptr<ExternalCommands> externals_;
    base::LineEditor editor_;
    std::optional<std::string> heldKeys_; // Keys that wait for a prompt or for completions.
    bool completes_ = false;
    std::optional<std::vector<std::string>> kubectlCompletions_;
    std::optional<JumpDetector> seen_;
    bool drawn_ = false;
    bool idle_ = false;
    bool toldCutOff_ = false;
    shell::Log::Offset read_ = 0;
    bool busy_ = false; // A command that was typed here has not ended.
    bool hurried_ = false;
    bool typedInPause_ = false;
    ShellScreen screen_;
    QString toldNotice_;
};

} // namespace maqueta::app
