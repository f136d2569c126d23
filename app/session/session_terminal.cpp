// The terminal's part of the session. Acts go the way of all acts, and their answers are found at
// once by running a copy of the cluster on: the film comes to them later. Questions that follow are
// answered from that copy, so that they know of what was answered before.
#include "app/kubectl/kubectl.h"
#include "app/session/session.h"

namespace maqueta::app {
namespace {

constexpr sim::Duration listenEvery = sim::milliseconds(50);
constexpr sim::Duration longestAnswer = sim::minutes(2);

// Prints what the API says of one act.
class ApiSpeaker final : public cluster::Observer {
public:
    ApiSpeaker(const cluster::Intervention& act, std::uint64_t number)
        : act_(act), number_(number) {
        if (const auto* apply = std::get_if<cluster::ApplyObjects>(&act))
            awaited_ = apply->objects.size();
    }

    void onBeat(const cluster::Beat& beat) override {
        const bool answer = beat.kind == cluster::BeatKind::RequestAnswered ||
                            beat.kind == cluster::BeatKind::EvictionBlocked;
        if (!answer || beat.get(cluster::field::act) != static_cast<std::int64_t>(number_)) return;
        said_ << kubectlOutcome(act_, beat);
        // A drain has as many answers as there are pods; the last one is told by what it says.
        if (!std::holds_alternative<cluster::Drain>(act_))
            awaited_ -= awaited_ > 0 ? 1 : 0;
        else if (beat.kind == cluster::BeatKind::RequestAnswered &&
                 (!beat.get(cluster::field::ok) || beat.get(cluster::field::verb) == "drained"))
            awaited_ = 0;
    }
    bool done() const { return awaited_ == 0; }
    const QStringList& said() const { return said_; }

private:
    const cluster::Intervention& act_;
    std::uint64_t number_;
    std::size_t awaited_ = 1;
    QStringList said_;
};

} // namespace

// The copy as long as nothing else was done since; else what is displayed.
const cluster::World& Session::terminalWorld() const {
    const history::History& history = player_->history();
    const auto path = history.journal().path();
    const bool same =
        !path.empty() && path.back()->number == terminalAct_ && path.back()->at <= history.now();
    return terminal_ && same && terminal_->now() > history.now() ? *terminal_ : history.world();
}

void Session::command(const QString& line) {
    post([this, line, at = displayed()] {
        if (player_) carryOut(line, at);
        Q_EMIT commandEnded();
    });
}

void Session::carryOut(const QString& line, const std::optional<Player::Displayed>& at) {
    const KubectlAnswer meant = kubectl(line, terminalWorld());
    if (!meant.text.isEmpty()) Q_EMIT printed(meant.text);
    bool first = true;
    for (const cluster::Intervention& act : meant.acts) {
        // The first may begin a branch at the displayed moment; the others follow it there.
        const Player::Displayed seen = first && at ? *at : player_->displayed();
        first = false;
        const Reply answered = player_->act(act, seen);
        dirty_ = true;
        if (!answered.ok) {
            Q_EMIT printed(QStringLiteral("error: ") + QString::fromStdString(answered.text));
            continue;
        }
        answer(answered);
        terminalAct_ = player_->history().journal().path().back()->number;
        terminal_ = player_->history().world();
        if (meant.program) {
            Q_EMIT printed(kubectlOutcome(outputOf(*meant.program, *terminal_)));
            continue;
        }
        ApiSpeaker speaker(act, terminalAct_);
        const sim::Time latest = terminal_->now() + longestAnswer;
        while (!speaker.done() && terminal_->now() < latest)
            terminal_->runUntil(terminal_->now() + listenEvery, speaker);
        for (const QString& said : speaker.said()) Q_EMIT printed(said);
        if (!speaker.done()) Q_EMIT printed(tr("It goes on: the events tell how it ends."));
    }
}

} // namespace maqueta::app
