// systemctl, for the services of a machine: the kubelet, or an external etcd.
#include "base/strings.h"
#include "images/programs/programs.h"
#include "shell/applets/options.h"

namespace maqueta::images {
namespace {

class Systemctl final : public shell::Copyable<Systemctl> {
public:
    Systemctl(shell::System& system, std::string verb, std::string unit, bool quiet)
        : verb_(std::move(verb))
        , unit_(std::move(unit))
        , quiet_(quiet)
        , ticket_(
              system.dial({.kind = shell::Dial::Kind::Service, .host = unit_, .bytes = verb_})) {}

    shell::Next step(shell::System& system) override {
        constexpr int notActive = 3;
        const auto result = system.result(ticket_);
        if (!result) return shell::Next::wait();
        const std::string& state = result->bytes;
        if (state.empty()) return shell::Next::exit(system.unknown("the service " + unit_));
        const bool active = state.starts_with("active ");
        if (verb_ == "is-enabled" && !quiet_) system.out("enabled\n");
        if (verb_ == "is-active" && !quiet_) system.out(state.substr(0, state.find(' ')) + '\n');
        if (verb_ == "status")
            system.out((active ? "● " : "○ ") + unit_ +
                       ".service\n     Loaded: loaded (/usr/lib/systemd/system/" + unit_ +
                       ".service; enabled; preset: enabled)\n     Active: " + state + '\n');
        return shell::Next::exit(active || !base::isListed(verb_, "status is-active") ? 0
                                                                                      : notActive);
    }

private:
    std::string verb_, unit_;
    bool quiet_;
    shell::Ticket ticket_;
};

int runSystemctl(shell::System& system) {
    const shell::Options options(system, "q|quiet no-pager l|full now");
    if (!options) return options.status;
    shell::Words words = options.operands;
    if (words == shell::Words{"daemon-reload"}) return 0;
    if (system.name() == "service") std::ranges::reverse(words);
    if (words.size() != 2 ||
        !base::isListed(words[0], "status is-active is-enabled enable start stop restart"))
        return system.unknown(base::joined(system.args(), " "));
    if (words[0] == "enable" && options.has("now")) words[0] = "start";
    return system.continueAs(std::make_unique<Systemctl>(
        system, words[0], base::replaced(words[1], ".service", ""), options.has("q")));
}

} // namespace

std::vector<shell::Applet> servicePrograms() {
    return {
        {"systemctl", runSystemctl},
        {"service", runSystemctl},
        {"machine-ps", [](shell::System& s) { return s.unknown("the processes of a machine"); }}};
}

} // namespace maqueta::images
