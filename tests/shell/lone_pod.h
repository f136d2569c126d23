// A pod of one container stands alone here: no kubelet, and no network but its own loopback.
#pragma once

#include "images/catalogue.h"
#include "shell/sandbox.h"

#include <functional>

namespace maqueta::tests {

struct Outcome {
    std::string out;
    std::string err;
    int status = -1; // It stays so while the command runs.
    std::string unknown;
    sim::Duration took;
};

class LonePod {
public:
    // Without a command the container only stands there, and commands run beside it.
    explicit LonePod(const std::string& image = "busybox:1.36", shell::Words command = {},
                     const std::function<void(shell::ContainerConfig&)>& adjust = {}) {
        const images::ImageConfig of = images::configOf(image);
        shell::ContainerConfig config{.name = "main",
                                      .image = image,
                                      .root = of.root,
                                      .command = std::move(command),
                                      .environment = of.environment,
                                      .workingDir = of.workingDir,
                                      .stopSignal = of.stopSignal};
        config.environment.set("HOME", "/root");
        if (adjust) adjust(config);
        startError = sandbox.start(std::move(config), host()).value_or("");
        runFor({});
    }

    shell::Host host() { return {now, now, volumes}; }

    // It stops early when `done` says so.
    void runFor(sim::Duration length, const std::function<bool()>& done = {}) {
        const sim::Time end = now + length;
        for (;;) {
            const std::size_t old = effects.size();
            sim::Time next = sandbox.run(host(), effects);
            for (std::size_t i = old; i < effects.size(); ++i)
                if (carry(effects[i])) next = now;
            if (next > now && done && done()) return;
            now = std::min(next, end);
            if (next > end) return;
        }
    }

    // Runs a command as `kubectl exec -i` does.
    Outcome exec(shell::Words args, std::string_view input = {},
                 sim::Duration longest = sim::minutes(60)) {
        const base::Text id = "test/" + std::to_string(++commands_);
        const sim::Time began = now;
        sandbox.exec(id, "main", {.args = std::move(args), .opensStdin = true}, host());
        sandbox.type(id, input, now);
        sandbox.endInput(id);
        runFor(longest, [&] { return !sandbox.session(id) || sandbox.session(id)->status; });
        Outcome outcome = outcomeOf(id);
        outcome.took = now - began;
        sandbox.hangUp(id);
        return outcome;
    }
    Outcome sh(const std::string& script, std::string_view input = {}) {
        return exec({"sh", "-c", script}, input);
    }

    Outcome outcomeOf(std::string_view id = "main") const {
        const shell::Session* session = sandbox.session(id);
        if (!session) return {};
        Outcome outcome{
            {}, session->startError, session->status.value_or(-1), session->unknown, {}};
        for (const shell::Printed& printed : session->output.since())
            (printed.channel == shell::Channel::Err ? outcome.err : outcome.out) += printed.bytes;
        return outcome;
    }

    sim::Time now;
    shell::Volumes volumes;
    shell::Sandbox sandbox{{.hostname = "lone", .address = "10.244.1.2"}};
    std::vector<shell::Effect> effects;
    std::string startError;

private:
    bool carry(const shell::Effect& effect) {
        using Fate = shell::DialResult::Fate;
        const std::string loopback = "127.0.0.1";
        if (const auto* replied = std::get_if<shell::effect::Replied>(&effect)) {
            sandbox.answer(replied->ticket, {replied->bytes ? Fate::Answered : Fate::Reset,
                                             loopback, replied->bytes.value_or("")});
            return true;
        }
        const auto* dialed = std::get_if<shell::effect::Dialed>(&effect);
        if (!dialed) return false;
        const shell::Dial& dial = dialed->dial;
        if (dial.host != "localhost" && dial.host != loopback)
            sandbox.answer(dialed->ticket, {Fate::NoSuchName});
        else if (dial.kind != shell::Dial::Kind::Exchange && sandbox.listener(dial.port, true))
            sandbox.answer(dialed->ticket, {Fate::Answered, loopback});
        else if (!sandbox.deliver({dialed->ticket, loopback, dial.port, dial.bytes}, true))
            sandbox.answer(dialed->ticket, {Fate::Refused, loopback});
        return true;
    }

    int commands_ = 0;
};

} // namespace maqueta::tests
