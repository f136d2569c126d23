// systemctl for the kubelet, containerd or an external etcd. crictl, journalctl
// and ps print what machines/containers/machine_reports.h answers.
#include "base/json.h"
#include "base/sentence.h"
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
        const auto [line, details] = base::cut(result->bytes, '\n');
        const std::string state(line);
        if (state.empty())
            return shell::Next::exit(
                system.unknown(MAQUETA_TEXT("Remarks", "the service ") + unit_));
        const bool active = state.starts_with("active ");
        if (verb_ == "is-enabled" && !quiet_) system.out("enabled\n");
        if (verb_ == "is-active" && !quiet_) system.out(state.substr(0, state.find(' ')) + '\n');
        if (verb_ == "status")
            system.out((active ? "● " : "○ ") + unit_ +
                       ".service\n     Loaded: loaded (/usr/lib/systemd/system/" + unit_ +
                       ".service; enabled; preset: enabled)\n     Active: " + state + '\n');
        system.out(details);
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
    if (words == shell::Words{"daemon-reload"}) words.emplace_back();
    if (system.name() == "service") std::ranges::reverse(words);
    if (words.size() != 2 ||
        !base::isListed(words[0],
                        "status cat is-active is-enabled enable start stop restart daemon-reload"))
        return system.unknown(base::joined(system.args(), " "));
    if (words[0] == "enable" && options.has("now")) words[0] = "start";
    return system.continueAs(std::make_unique<Systemctl>(
        system, words[0], base::replaced(words[1], ".service", ""), options.has("q")));
}

class Report final : public shell::Copyable<Report> {
public:
    Report(shell::System& system, const base::Json& request)
        : ticket_(system.dial(
              {.kind = shell::Dial::Kind::Report, .host = {}, .bytes = base::jsonText(request)})) {}

    shell::Next step(shell::System& system) override {
        const auto result = system.result(ticket_);
        if (!result) return shell::Next::wait();
        if (result->fate != shell::DialResult::Fate::Answered)
            return shell::Next::exit(system.fail(result->bytes));
        system.out(result->bytes);
        return shell::Next::exit(0);
    }

private:
    shell::Ticket ticket_;
};

int report(shell::System& system, const shell::Options& options, base::Json request) {
    request["last"] = shell::wholeNumber(options.value("n")).value_or(-1);
    if (options.has("f") && request["of"] != "rm")
        system.err(base::remark(
            MAQUETA_TEXT("Remarks", "-f shows what there is now, and does not follow.")));
    return system.continueAs(std::make_unique<Report>(system, request));
}

int runCrictl(shell::System& system) {
    const shell::Options options(system,
                                 "a|all q|quiet name: r|runtime-endpoint: f|follow|force n|tail:");
    if (!options) return options.status;
    const shell::Words& words = options.operands;
    if (words != shell::Words{"ps"} &&
        (words.size() != 2 || !base::isListed(words[0], "logs stop rm")))
        return system.fail("[model] " MAQUETA_TEXT(
            "Remarks", "These are simulated: ps, and logs, stop and rm with one ID."));
    return report(system, options,
                  {{"of", words[0]},
                   {"id", words.back()},
                   {"all", options.has("a")},
                   {"quiet", options.has("q")},
                   {"name", options.value("name")},
                   {"force", options.has("f")}});
}

int runJournalctl(shell::System& system) {
    const shell::Options options(system, "u|unit: n|lines: f|follow e x b l no-pager S|since:");
    if (!options) return options.status;
    if (!base::isListed(options.value("u", "kubelet"), "kubelet kubelet.service"))
        return system.fail(
            "[model] " MAQUETA_TEXT("Remarks", "Only `journalctl -u kubelet` is simulated."));
    return report(system, options, {{"of", "kubelet"}});
}

} // namespace

std::vector<shell::Applet> servicePrograms() {
    return {{"systemctl", runSystemctl},
            {"service", runSystemctl},
            {"crictl", runCrictl},
            {"journalctl", runJournalctl},
            {"machine-ps", [](shell::System& s) {
                 return report(s, {}, {{"of", "processes"}});
             }}};
}

} // namespace maqueta::images
