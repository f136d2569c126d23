// The session runs the built-in prompt on its thread, and does the prompt's acts in the player.
#include "app/kubectl/prompt.h"
#include "app/playback/player.h"
#include "app/session/session.h"
#include "views/style/trace_words.h"

namespace maqueta::app {

void Session::command(const QString& line) {
    const auto perform = [this](cluster::Intervention what, sim::Time at) -> base::Status {
        // Some acts of the prompt are those of the board, and do not show that a terminal made
        // them.
        if (const base::Status status = player_->lesson().permits(cluster::ExecInContainer{});
            !status)
            return base::Error{views::errorText(status.error()).toStdString()};
        if (at > player_->history().now()) player_->seek(at);
        const Reply reply = player_->actions().act(std::move(what), player_->displayed());
        dirty_ = true;
        if (!reply.ok) return base::Error{reply.text, {}, 0, 0};
        answer(reply);
        return {};
    };
    post([this, line, perform] {
        if (!player_) return Q_EMIT commandEnded();
        if (!prompt_)
            prompt_ = std::make_unique<kubectl::Prompt>(
                player_->history(),
                kubectl::Prompt::Host{perform,
                                      [this](const QString& text) { Q_EMIT printed(text); },
                                      [this] { Q_EMIT commandEnded(); },
                                      [this](const QString& sign) { Q_EMIT lineWanted(sign); }});
        prompt_->enter(line);
        if (prompt_->needsClock()) player_->setHurried(true);
    });
}

void Session::interruptCommand() {
    post([this] {
        if (prompt_) prompt_->pressCtrlC();
    });
}

} // namespace maqueta::app
