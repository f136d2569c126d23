// The built-in prompt before the cluster of a story, without a window or a thread.
#pragma once

#include "app/kubectl/prompt.h"

#include "stories/story.h"

namespace maqueta::tests {

class PromptStage {
public:
    explicit PromptStage(Story& story)
        : story_(story)
        , prompt_(story.history(),
                  {[this](cluster::Intervention what, sim::Time at) {
                       story_.history().advance(at);
                       return story_.history().act(std::move(what));
                   },
                   [this](const QString& text) { printed_ << text; }, [this] { running_ = false; },
                   [this](const QString& sign) { printed_ << sign; }}) {}

    // Returns what the line prints at once. The story's clock stands, as in a paused film.
    QString type(const QString& line) {
        prompt_.interrupt();
        return answer(line);
    }
    // A shell that waits for a line gets it. Its next sign counts as printed.
    QString answer(const QString& line) {
        running_ = true;
        prompt_.enter(line);
        return std::exchange(printed_, {}).join('\n');
    }
    // Plays until the command has ended, and returns what it prints meanwhile.
    QString play(sim::Duration longest) {
        story_.runUntil(
            [&] {
                prompt_.movedOn();
                return !running_;
            },
            longest);
        return std::exchange(printed_, {}).join('\n');
    }
    void interrupt() { prompt_.pressCtrlC(); }
    bool running() const { return running_; }

private:
    Story& story_;
    QStringList printed_;
    bool running_ = false;
    app::kubectl::Prompt prompt_;
};

} // namespace maqueta::tests
