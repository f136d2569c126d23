// The built-in prompt, which stands in for kubectl. It runs one command at a time as a client of
// ApiHandler, and lives on the cluster's thread.
//
// A write is an act at the shown moment. A copy of the world then runs on until the answer, so the
// answer is printed at once, also while the film is paused. Later commands are answered from that
// copy until the film has come as far.
//
// The copy runs for at most two simulated minutes. Before the next write, playback skips to the
// earlier answer if that is at most two seconds away, so that writes keep their order. Waiting for
// playback, as real clients do, would take a second or more for each line.
#pragma once

#include "app/kubectl/client.h"
#include "app/server/handler/jump_detector.h"

namespace maqueta::app::kubectl {

class Prompt final : private ServedCluster, private cluster::Observer {
public:
    struct Host {
        // Does an act at that moment, which is the shown one or a little later.
        std::function<base::Status(cluster::Intervention, sim::Time)> act;
        std::function<void(const QString&)> print;
        std::function<void()> commandEnded;
        // The next line goes to a shell in a container, whose prompt is given.
        std::function<void(const QString&)> lineWanted;
    };
    // The history must outlive the prompt.
    Prompt(const history::History& shown, Host host) : history_(shown), host_(std::move(host)) {}

    void enter(const QString& line);
    // Lets a command that follows the film, such as `logs -f`, print what has happened meanwhile.
    void movedOn();
    // Ctrl+C goes to a container's terminal first. Pressed again, or without one, it ends the
    // command.
    void pressCtrlC();
    // Ends the command without any act, so a shell stays behind in its container.
    void interrupt();
    // A container is starting for the command, or works for it.
    bool needsClock() const { return client_ && client_->needsClock(); }

private:
    const history::History& history() const override { return history_; }
    const cluster::World& world() const override;
    const api::Response* answerTo(std::uint64_t number) const override;
    base::Status act(cluster::Intervention what) override;
    // The prompt lives in the cluster's time, so dates are not moved and timeouts follow the film.
    std::int64_t clientsNow() const override { return sim::unixSeconds(world().now()); }

    void onAnswer(std::uint64_t number, const api::ResponseRef& answer) override;
    void onBeat(const cluster::Beat& beat) override;
    void goOn(std::uint64_t actBefore);
    void awaitAnswers();
    void flush();

    // An act of the model stands for many requests, and beats tell their answers.
    struct Awaited {
        std::size_t answers = 1;
        QString drainedNode; // Empty unless the act is a drain.
    };

    const history::History& history_;
    Host host_;
    std::optional<Client> client_; // Set while a command runs.
    bool wantsLine_ = false;
    bool interrupted_ = false;
    std::optional<JumpDetector> followed_;
    std::optional<cluster::World> ahead_; // A copy that has run on to the last answer.
    std::uint64_t lastAct_ = 0;
    std::map<std::uint64_t, api::ResponseRef> answers_;
    std::map<std::uint64_t, Awaited> awaited_;
};

} // namespace maqueta::app::kubectl
