// kubectl, helm and the editors on a machine: they pass their input to the window, and print what
// comes back (shell/process/external_command.h).
#include "base/sentence.h"
#include "base/strings.h"
#include "images/programs/programs.h"

namespace maqueta::images {
namespace {

using shell::Errno;
using shell::Next;
using shell::System;

class External final : public shell::Copyable<External> {
public:
    Next step(System& system) override {
        shell::ExternalCommand& command = system.external();
        if (child_ != 0) {
            const std::optional<int> status = system.reap(child_);
            if (!status) return Next::wait();
            command.statuses.push_back(*status);
            child_ = 0;
        }
        if (status_) return Next::exit(*status_);
        if (!command.arrived.empty()) {
            const shell::ExternalOutput output = std::move(command.arrived.front());
            command.arrived.erase(command.arrived.begin());
            take(system, output);
            return Next::go();
        }

        while (auto request = system.accept())
            system.external().requests[++requests_] = *std::move(request);
        if (std::exchange(interrupted_, false)) command.input += '\x03';
        tty_ = command.wantsTty;
        return command.inputEnded ? Next::wait() : read(system, command);
    }

    // Ctrl+C goes to the command in the pod. While that says nothing, it ends kubectl.
    bool catches(shell::Signal signal) override {
        if (signal != shell::Signal::Int || !tty_ || !std::exchange(answered_, false)) return false;
        return interrupted_ = true;
    }

private:
    void take(System& system, const shell::ExternalOutput& output) {
        if (output.request != 0) {
            if (auto asked = system.external().requests.extract(output.request))
                system.reply(asked.mapped().ticket, output.out);
            return;
        }

        if (output.port != 0 && system.listen(output.port, true) == Errno::None)
            system.external().listens = true;
        status_ = output.status;
        for (const auto& [path, content] : output.files) {
            Errno why = system.files().makeDirectories(shell::folderOf(path));
            if (why == Errno::None) why = system.files().write(path, content);
            if (why != Errno::None) status_ = system.fail(withReason(path, why));
        }
        if (!output.err.empty()) system.err(output.err);
        if (!output.out.empty()) system.out(output.out);
        answered_ = true;
        if (output.run.empty()) return;
        if (const auto child = system.spawn(output.run, system.environment()))
            child_ = *child;
        else
            status_ = system.fail(withReason(output.run.front(), child.error));
    }

    Next read(System& system, shell::ExternalCommand& command) const {
        const shell::Input input = system.read(0);
        if (input.waits()) return Next::wait();
        system.holds(command.input.append(input.bytes).size());
        if (command.input.size() > shell::limits::textBytes)
            return Next::exit(
                system.unknown(MAQUETA_TEXT("Remarks", "more than 20 MiB of input for kubectl")));
        if (input.ended && tty_) command.input += '\x04';
        command.inputEnded = input.ended && !tty_;
        return input.ended ? Next::wait() : Next::go();
    }

    std::uint32_t requests_ = 0;
    shell::Pid child_ = 0;
    std::optional<int> status_;
    bool tty_ = false, answered_ = false, interrupted_ = false;
};

// `letter` is one of the switches of exec, run, attach and debug, which are often joined: -it.
bool hasSwitch(std::string_view word, char letter, std::string_view name) {
    return word == name || word == std::string(name) + "=true" ||
           (word.starts_with('-') && word.find_first_not_of("itq", 1) == word.npos &&
            base::contains(word, letter));
}

int runKubectl(System& system) {
    if (!system.inWindow()) return system.unknown("kubectl");
    if (shell::wordsFrom(system.args(), 1) == shell::Words{"completion", "bash"}) {
        system.out("# " + base::remark(MAQUETA_TEXT("Remarks", "Tab completes kubectl already.")));
        return 0;
    }

    // Otherwise it must leave the input alone, which may be the next lines of a script.
    bool reads = false, tty = false;
    for (const std::string& word : system.args()) {
        if (word == "--") break;
        reads = reads || word == "-" || word == "-f-" || word.ends_with("=-") ||
                word.ends_with("/dev/stdin") || hasSwitch(word, 'i', "--stdin") ||
                word == "--interactive";
        tty = tty || hasSwitch(word, 't', "--tty");
    }
    system.external().inputEnded = !reads;
    system.external().wantsTty = reads && tty && system.isTerminal(0);
    return system.continueAs(std::make_unique<External>());
}

int runHelm(System& system) {
    if (!system.inWindow()) return system.unknown("helm");
    if (shell::wordsFrom(system.args(), 1) == shell::Words{"completion", "bash"}) return 0;

    system.external().args.front() = "helm";
    system.external().inputEnded = std::ranges::none_of(
        system.args(), [](const std::string& word) { return word == "-" || word.ends_with("=-"); });
    return system.continueAs(std::make_unique<External>());
}

// Two of its commands are other programs. The window answers the rest.
int runMinikube(System& system) {
    if (!system.inWindow()) return system.unknown("minikube");

    shell::Words words = shell::wordsFrom(system.args(), 1);
    if (words.empty() || !base::isListed(words.front(), "kubectl ssh")) {
        system.external().args.front() = "minikube";
        system.external().inputEnded = true;
        return system.continueAs(std::make_unique<External>());
    }

    const std::string second = words.size() > 1 ? words[1] : "";
    if (words.front() == "kubectl") {
        if (const auto dashes = std::ranges::find(words, "--"); dashes != words.end())
            words.erase(dashes);
    } else if (base::isListed(second, "-n --node")) {
        words.erase(words.begin() + 1);
    } else if (second.starts_with("--node=")) {
        words[1] = base::cut(second, '=').second;
    } else {
        words.emplace(words.begin() + 1, "minikube");
    }
    return becomeCommand(system, words);
}

int runEditor(System& system) {
    const std::string name(system.name());
    if (!system.inWindow()) return system.unknown(name);
    shell::Words files = shell::wordsFrom(system.args(), 1);
    std::erase_if(files, [](const std::string& word) {
        return word.starts_with('-') || word.starts_with('+');
    });
    if (files.size() != 1) return system.fail("name one file, as in: " + name + " pod.yaml");
    const std::string path = system.files().plainPath(files.front());
    const auto folder = system.files().stat(shell::folderOf(path));
    const Errno why = folder ? system.files().read(path, 0, 1).error : folder.error;
    if (!folder || (why != Errno::None && why != Errno::NoEntry))
        return system.fail(withReason(files.front(), why));
    system.err(
        base::remark(MAQUETA_TEXT("Remarks", "{path} is open in a tab. Close it there to go on."),
                     {{"path", path}}));
    system.external().args = {"vi", path};
    system.external().inputEnded = true;
    return system.continueAs(std::make_unique<External>());
}

} // namespace

std::vector<shell::Applet> externalPrograms() {
    return {
        {"kubectl", runKubectl}, {"helm", runHelm}, {"minikube", runMinikube}, {"vi", runEditor}};
}

} // namespace maqueta::images
