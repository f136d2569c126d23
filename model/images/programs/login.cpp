// ssh, sudo and su on a machine, where everybody is root. ssh needs no second session: its process
// goes on with the other machine's files and address, so pipes and Ctrl+C work through it.
#include "base/sentence.h"
#include "base/strings.h"
#include "images/catalogue.h"
#include "images/programs/programs.h"
#include "shell/applets/options.h"

namespace maqueta::images {
namespace {

shell::Words shellFor(const std::string& line) {
    return line.empty() ? shell::Words{"bash"} : shell::Words{"bash", "-c", line};
}

class Ssh final : public shell::Copyable<Ssh> {
public:
    Ssh(shell::System& system, std::string host, std::string line)
        : host_(std::move(host))
        , line_(std::move(line))
        , ticket_(system.dial({.kind = shell::Dial::Kind::Login, .host = host_})) {}

    shell::Next step(shell::System& system) override {
        using Fate = shell::DialResult::Fate;
        constexpr int failed = 255;
        const auto result = system.result(ticket_);
        if (!result) return shell::Next::wait();
        if (result->fate == Fate::NoSuchName)
            return shell::Next::exit(system.fail(
                "Could not resolve hostname " + host_ +
                    ": Name or service not known\n[model] " MAQUETA_TEXT(
                        "Remarks", "The machines have the names that the diagram shows."),
                failed));
        if (result->fate != Fate::Answered)
            return shell::Next::exit(
                system.fail("connect to host " + host_ + " port 22: No route to host", failed));
        system.logIn({result->name, result->bytes, result->address});
        shell::Environment fresh = system.withMachineVariables(machineImage().environment);
        fresh.set("HOSTNAME", result->name);
        fresh.set("TERM", "xterm");
        const shell::Errno why = system.exec(shellFor(line_), std::move(fresh));
        return why == shell::Errno::None
                   ? shell::Next::go()
                   : shell::Next::exit(system.fail(withReason("bash", why), failed));
    }

private:
    std::string host_, line_;
    shell::Ticket ticket_;
};

int runSsh(shell::System& system) {
    if (!system.inWindow()) return system.unknown("ssh");
    const shell::Options options(system, "+t T q A v i: o: p: l:");
    if (!options) return options.status;
    if (options.operands.empty()) return system.fail("usage: ssh NODE [COMMAND]");
    const std::string& target = options.operands.front();
    shell::Words line = shell::wordsFrom(options.operands, 1);
    if (!line.empty() && base::isListed(line.front(), "-- -t")) line.erase(line.begin());
    return system.continueAs(std::make_unique<Ssh>(system, target.substr(target.find('@') + 1),
                                                   base::joined(line, " ")));
}

int runSudo(shell::System& system) {
    const shell::Options options(system, "+i|login s|shell E|preserve-env H n u|user:");
    if (!options) return options.status;
    if (options.operands.empty()) return becomeCommand(system, {"bash"});
    shell::Words command = options.operands;
    command.emplace(command.begin(), "env"); // It reads NAME=value before the command.
    return becomeCommand(system, command);
}

int runSu(shell::System& system) {
    const shell::Options options(system, "l|login c|command:");
    return options ? becomeCommand(system, shellFor(options.value("c"))) : options.status;
}

} // namespace

std::vector<shell::Applet> loginPrograms() {
    return {{"ssh", runSsh}, {"machine-sudo", runSudo}, {"machine-su", runSu}};
}

} // namespace maqueta::images
