// One of the window's shells. It lives in the world: this turns keys into acts, and reads the
// screen from the shown moment. Only a whole line, Ctrl+C and Ctrl+D are acts.
//
// So the screen rewinds, and one Undo takes a shell back. After a jump in time the last 64 KiB are
// redrawn. The line editor runs on this thread, because Tab needs the container's files. Closing
// the tab hangs up, but not in the past, where that would start a branch.
#pragma once

#include "app/playback/player.h"
#include "app/server/handler/jump_detector.h"
#include "app/session/containers/shell_screen.h"
#include "base/terminal/line_editor.h"
#include "cluster/world.h"
#include "machines/containers/places.h"

#include <QCoreApplication>

namespace maqueta::app {

class ContainerShell {
    Q_DECLARE_TR_FUNCTIONS(ContainerShell)

public:
    // A shell that cannot be opened says why on its screen.
    ContainerShell(Player& player, ShellRequest request);

    Reply type(Player& player, std::string_view keys);
    void setColumns(int columns);
    void hangUp(Player& player);
    void forget() { seen_.reset(); } // The screen is drawn anew.

    // Returns nothing while the screen stays as it is.
    std::optional<ShellScreen> takeScreen(const history::History& history);
    bool busy() const { return busy_; } // A command that was typed here has not ended.

private:
    cluster::PodPlace placeIn(const cluster::World& world) const;
    const shell::Session* sessionIn(const cluster::World& world) const;
    base::Status send(Player& player, std::string bytes, cluster::WriteToContainer::Then then);
    QString whyOver(const cluster::World& world) const;
    // The editor has echoed what was typed a moment ago, and the output echoes all that is
    // replayed.
    void read(const history::History& history, bool withEcho);

    ShellRequest request_;
    std::string command_;   // The equivalent kubectl command.
    std::uint64_t act_ = 0; // The action that opened the shell, or 0.
    std::uint64_t run_ = 0; // The container's run at that time.
    base::LineEditor editor_;
    std::optional<JumpDetector> seen_;
    shell::Log::Offset read_ = 0;
    bool busy_ = false;
    ShellScreen screen_;
    QString toldNotice_;
};

} // namespace maqueta::app
