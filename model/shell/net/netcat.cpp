// nc and telnet. A simulated connection is one exchange, so they send their input when it has
// ended. From a terminal, each line or HTTP request gets a connection of its own.
#include "base/sentence.h"
#include "base/strings.h"
#include "shell/applets/options.h"
#include "shell/limits.h"
#include "shell/net/call.h"
#include "shell/net/http.h"
#include "shell/net/programs.h"

namespace maqueta::shell::net {
namespace {

class NetcatListener final : public Copyable<NetcatListener> {
public:
    NetcatListener(Options options, std::uint16_t port)
        : options_(std::move(options)), port_(port) {}

    Next step(System& system) override {
        if (!std::exchange(listens_, true)) {
            if (const Errno why = system.listen(port_, options_.value("s").starts_with("127."));
                why != Errno::None)
                return Next::exit(system.fail(withReason("bind", why)));
            if (options_.has("v"))
                system.err("listening on [::]:" + std::to_string(port_) + " ...\n");
            if (const auto limit = timeLimit(options_.value("w"))) until_ = system.now() + *limit;
        }
        const bool ended = system.readAvailable(source_, answer_);
        if (client_) return ended ? answer(system) : Next::wait();
        std::optional<Incoming> incoming = system.accept();
        if (!incoming)
            return system.now() < until_ ? Next::wait(until_) : Next::exit(system.fail("timeout"));
        client_ = incoming->ticket;
        if (options_.has("v"))
            system.err("connect to " + std::string(system.address()) + ':' + std::to_string(port_) +
                       " from " + incoming->from + '\n');
        if (options_.has("e")) return runProgram(system, std::move(incoming->bytes));
        system.out(incoming->bytes);
        return answer(system);
    }

private:
    Next runProgram(System& system, std::string bytes) {
        const Expected<int> input = system.openText(std::move(bytes));
        const Expected<Pipe> output = system.pipe();
        if (!input || !output) return Next::exit(system.fail("can't create pipe"));
        const Redirect changes[] = {{0, *input}, {1, output->writeEnd}};
        const Words command = options_.values("e");
        const Expected<Pid> child = system.spawn(command, system.environment(), changes);
        if (!child)
            return Next::exit(
                system.fail(withReason("can't execute '" + command[0] + "'", child.error)));
        system.close(*input);
        system.close(output->writeEnd);
        children_.push_back(*child);
        source_ = output->readEnd;
        answer_.clear();
        return Next::go();
    }

    Next answer(System& system) {
        system.reply(*std::exchange(client_, std::nullopt), std::exchange(answer_, {}));
        if (source_ != 0) system.close(std::exchange(source_, 0));
        std::erase_if(children_, [&](Pid child) { return system.reap(child).has_value(); });
        const bool stays = options_.has("k") || options_.values("l").size() > 1;
        return stays ? Next::go() : Next::exit(0);
    }

    Options options_;
    std::uint16_t port_;
    bool listens_ = false;
    sim::Time until_ = sim::Time::never();
    std::optional<Ticket> client_;
    int source_ = 0; // The answer comes from this descriptor.
    std::string answer_;
    std::vector<Pid> children_;
};

class Netcat final : public Copyable<Netcat> {
public:
    Next step(System& system) override {
        if (listener_) return listener_->step(system);
        if (port_ == 0) return begin(system);
        if (!calls_) return talk(system);
        if (call_.advance(system) != Call::Progress::Ended) return call_.wait();
        calls_ = false;
        if (!call_.resolved()) return Next::exit(tellNoName(system));
        // A server that keeps silent had opened the connection all the same.
        const bool open =
            call_.answered() || call_.gaveUp || call_.result.fate == DialResult::Fate::Reset;
        if (!open || !std::exchange(connected_, true)) tell(system, open);
        anyOpen_ = anyOpen_ || open;
        if (options_.has("z") && port_ < lastPort_) {
            ++port_;
            connected_ = false;
            return call(Dial::Kind::Connect);
        }
        if (options_.has("z") || !open) return Next::exit(options_.has("z") && anyOpen_ ? 0 : 1);
        system.out(call_.result.bytes);
        if (!lastWords_) {
            heardAt_ = system.now();
            return Next::go();
        }
        if (telnet_) system.err("Connection closed by foreign host\n");
        return Next::exit(0);
    }

private:
    Next begin(System& system) {
        telnet_ = system.name() == "telnet";
        // All that follows -e is the program and its arguments.
        Words args = system.args();
        const auto program = std::ranges::find(args, "-e");
        const Words command(program == args.end() ? program : program + 1, args.end());
        args.erase(program, args.end());
        options_ = Options(system, "z v w: l k p: s: n N q: 4 C d", args);
        if (!options_) return Next::exit(options_.status);
        for (const std::string& word : command) options_.given.emplace_back("e", word);
        Words& operands = options_.operands;
        if (options_.has("l")) {
            const std::string port = options_.value("p", operands.empty() ? "" : operands.back());
            if (!portNumber(port)) return Next::exit(system.fail("bad local port '" + port + "'"));
            listener_.emplace(options_, *portNumber(port));
            return Next::go();
        }
        if (!command.empty())
            return Next::exit(system.unknown(MAQUETA_TEXT("Remarks", "nc -e in a client")));
        if (telnet_ && operands.size() == 1) operands.emplace_back("23");
        if (operands.size() < 2) {
            system.err(telnet_ ? "Usage: telnet HOST [PORT]\n" : "Usage: nc [OPTIONS] HOST PORT\n");
            return Next::exit(1);
        }
        const std::size_t dash = operands[1].find('-');
        port_ = portNumber(operands[1].substr(0, dash)).value_or(0);
        lastPort_ = portNumber(operands[1].substr(dash + 1)).value_or(0);
        if (port_ == 0) return Next::exit(system.fail("bad port '" + operands[1] + "'"));
        if (options_.has("z")) return call(Dial::Kind::Connect);
        lastWords_ = options_.has("d") || system.readAvailable(0, input_);
        return call(lastWords_ ? Dial::Kind::Exchange : Dial::Kind::Connect);
    }

    Next call(Dial::Kind kind) {
        call_ = Call({kind, connected_ ? call_.result.address : options_.operands[0], port_,
                      kind == Dial::Kind::Exchange ? std::exchange(input_, {}) : ""},
                     {timeLimit(options_.value("w")).value_or(sim::Duration())});
        calls_ = true;
        return Next::go();
    }

    Next talk(System& system) {
        const bool ended = system.readAvailable(0, input_);
        const bool web = http::readRequest(input_).has_value();
        const bool whole = web ? base::contains(input_, "\n\n") || base::contains(input_, "\n\r\n")
                               : system.isTerminal(0) && input_.ends_with('\n');
        const auto limit = timeLimit(options_.value("w"));
        const bool tired = limit && system.now() >= heardAt_ + *limit;
        if (!ended && !whole && !tired)
            return Next::wait(limit ? heardAt_ + *limit : sim::Time::never());
        lastWords_ = ended || web || tired;
        return input_.empty() && system.isTerminal(0) ? Next::exit(0) : call(Dial::Kind::Exchange);
    }

    int tellNoName(System& system) const {
        const std::string& host = options_.operands[0];
        if (system.userland() == Userland::Busybox)
            return system.fail("bad address '" + host + "'");
        return system.fail("getaddrinfo for host \"" + host + "\" port " + std::to_string(port_) +
                           ": Name or service not known");
    }

    void tell(System& system, bool open) const {
        const std::string &host = options_.operands[0], &address = call_.result.address;
        const std::string port = std::to_string(port_), why(errorText(call_.result.fate));
        if (telnet_)
            return system.err(open ? "Connected to " + host + '\n'
                                   : "telnet: can't connect to remote host (" + address +
                                         "): " + why + '\n');
        if (!options_.has("v")) return;
        if (system.userland() == Userland::Gnu)
            return system.err(open ? "Connection to " + host + " (" + address + ") " + port +
                                         " port [tcp/*] succeeded!\n"
                                   : "nc: connect to " + host + " (" + address + ") port " + port +
                                         " (tcp) failed: " + why + '\n');
        const std::string end = host + " (" + address + ':' + port + ')';
        system.err(open ? end + " open\n" : "nc: " + end + ": " + why + '\n');
    }

    std::optional<NetcatListener> listener_;
    Options options_;
    bool telnet_ = false;
    std::uint16_t port_ = 0;
    std::uint16_t lastPort_ = 0;
    Call call_;
    bool calls_ = false;
    bool connected_ = false;
    bool anyOpen_ = false;
    bool lastWords_ = false; // The program ends with the answer to this call.
    std::string input_;
    sim::Time heardAt_;
};

} // namespace

std::unique_ptr<Program> netcat() {
    return started<Netcat>();
}

} // namespace maqueta::shell::net
