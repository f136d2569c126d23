// Runs the built-in prompt on the cluster's thread, and does its acts in the player.
#pragma once

#include "app/session/cluster_thread.h"

namespace maqueta::app {

namespace kubectl {
class Prompt;
}

class PromptService final : public SessionService {
    Q_OBJECT

public:
    explicit PromptService(ClusterThread& thread);
    ~PromptService() override;

    // printed() answers, and then commandEnded().
    void command(const QString& line);
    void interrupt(); // Ends a command that follows the film.

Q_SIGNALS:
    void printed(const QString& text);
    void commandEnded();
    void lineWanted(const QString& sign); // A shell in a container gets the next command line.

private:
    base::Status perform(cluster::Intervention what, sim::Time at);
    void afterTick() override;
    bool needsClock() const override;
    void clusterGoes() override;
    void abort() override;

    std::unique_ptr<kubectl::Prompt> prompt_; // Reads the history of the player.
};

} // namespace maqueta::app
