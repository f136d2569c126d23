// The window's Terminal before a player, without a window or a thread. Its kubectl is the real one.
#pragma once

#include "app/session/containers/container_shell.h"
#include "machines/containers/sessions.h"

#include <QDeadlineTimer>
#include <QStandardPaths>
#include <QTest>

namespace maqueta::tests {

inline bool hasKubectl() {
    return !QStandardPaths::findExecutable("kubectl").isEmpty();
}

class TerminalStage {
public:
    explicit TerminalStage(std::unique_ptr<app::Player> player)
        : player_(std::move(player)), shell_(*player_, {.id = "terminal"}, server_) {
        player_->pause();
    }
    static std::unique_ptr<app::Player>
    playerOf(cluster::Topology topology = cluster::courseTopology(), api::Version version = {}) {
        document::Document document;
        document.topology = std::move(topology);
        document.settings.version = version;
        qInfo("seed %d", int(document.seed));
        return std::make_unique<app::Player>(std::move(document), std::vector<base::Json>(), "",
                                             sim::Time() + sim::seconds(30));
    }

    app::Player& player() { return *player_; }
    app::ContainerShell& shell() { return shell_; }
    void wait(int seconds) { player_->seek(player_->history().now() + sim::seconds(seconds)); }
    void press(const QString& keys) {
        const app::Reply reply = shell_.type(*player_, keys.toStdString());
        QVERIFY2(reply.ok, qPrintable(reply.text));
    }
    // Returns what the lines print before the next prompt.
    QString run(const QString& lines) {
        const qsizetype before = printed().size();
        press(lines + '\r');
        until([this] { return session()->awaitsInput && !shell_.externals()->isAwaited(); });
        static const QRegularExpression prompts("root@[\\w-]+:[^ ]*# |^(> )+",
                                                QRegularExpression::MultilineOption);
        return printed().mid(before).remove(prompts).trimmed();
    }
    void untilPrinted(const QString& text) {
        until([&] { return printed().contains(text); });
    }
    // Does what the session's thread would.
    void until(const std::function<bool()>& done) {
        const QDeadlineTimer deadline(std::chrono::seconds(60));
        for (attend(); !done(); attend()) {
            if (deadline.hasExpired()) qFatal("the terminal hangs:\n%s", qPrintable(printed()));
            QThread::msleep(2);
            tick();
        }
    }
    // The test's own wall clock, which only ticks move.
    double wallSeconds() const { return wallMs_ / 1000; }
    void passSeconds(int seconds) {
        for (const double end = wallMs_ + 1000.0 * seconds; wallMs_ < end; tick()) attend();
    }
    void idle() {
        const QDeadlineTimer over(500);
        until([&] { return over.hasExpired(); });
    }
    // All that the shell has printed, without the echo of what was typed.
    QString printed() const {
        std::string text;
        for (const shell::Printed& piece :
             session() ? session()->output.since() : std::vector<shell::Printed>())
            if (piece.channel != shell::Channel::Echo) text += piece.bytes;
        return QString::fromStdString(text);
    }

private:
    const shell::Session* session() const {
        const shell::Sandbox* sandbox =
            cluster::findPod(player_->history().world(), {}, "node/kubectl").sandbox;
        return sandbox ? sandbox->session(cluster::sessionIdOf("terminal")) : nullptr;
    }
    void tick() {
        wallMs_ += 50;
        player_->tick(50);
    }
    void attend() {
        shell_.attend(*player_);
        if (!shell_.needsClock()) player_->setHurried(false);
        if (!server_.server) return;
        server_.server->setClientTypesLines(shell_.externals()->typesLines());
        server_.server->attend(*player_);
    }

    std::unique_ptr<app::Player> player_;
    app::TerminalServer server_{[] {}};
    app::ContainerShell shell_;
    double wallMs_ = 0;
};

} // namespace maqueta::tests
