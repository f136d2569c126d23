#include "app/session/clients/prompt_service.h"

#include "app/kubectl/prompt.h"
#include "views/style/trace_words.h"

#include <functional>

namespace maqueta::app {

PromptService::PromptService(ClusterThread& thread) : SessionService(thread) {}

PromptService::~PromptService() = default;

base::Status PromptService::perform(cluster::Intervention what, sim::Time at) {
    Player& player = *thread_.player();
    // Some acts of the prompt are those of the board, and do not show that a terminal made them.
    if (const base::Status status = player.lesson().permits(cluster::ExecInContainer{}); !status)
        return base::Error{views::errorText(status.error()).toStdString()};
    if (at > player.history().now()) player.seek(at);
    const Reply reply = player.actions().act(std::move(what), player.displayed());
    thread_.markDirty();
    if (!reply.ok) return base::Error{reply.text.toStdString()};
    thread_.tell(reply);
    return {};
}

void PromptService::command(const QString& line) {
    thread_.post([this, line] {
        Player* player = thread_.player();
        if (!player) return Q_EMIT commandEnded();
        if (!prompt_)
            prompt_ = std::make_unique<kubectl::Prompt>(
                player->history(),
                kubectl::Prompt::Host{std::bind_front(&PromptService::perform, this),
                                      [this](const QString& text) { Q_EMIT printed(text); },
                                      [this] { Q_EMIT commandEnded(); },
                                      [this](const QString& sign) { Q_EMIT lineWanted(sign); }});
        prompt_->enter(line);
        thread_.markDirty();
        if (prompt_->needsClock()) player->setHurried(true);
    });
}

void PromptService::interrupt() {
    thread_.change([this](Player&) {
        if (prompt_) prompt_->pressCtrlC();
    });
}

void PromptService::afterTick() {
    if (prompt_) prompt_->movedOn();
}

bool PromptService::needsClock() const {
    return prompt_ && prompt_->needsClock();
}

void PromptService::clusterGoes() {
    abort();
    prompt_.reset();
}

void PromptService::abort() {
    if (prompt_) prompt_->interrupt();
}

} // namespace maqueta::app
