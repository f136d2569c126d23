// The model has no interpreter for perl, python or node. It knows the few lines that courses use.
#include "base/sentence.h"
#include "images/programs/programs.h"
#include "images/programs/site.h"
#include "images/words.h"
#include "shell/applets/words.h"

namespace maqueta::images {
namespace {

// An interpreter without a script reads one, and ends at once when there is none.
class Prompt final : public shell::Copyable<Prompt> {
public:
    Next step(System& system) override {
        if (!system.isTerminal(0)) {
            const shell::Input input = system.read(0);
            if (input.waits()) return Next::wait();
            if (input.bytes.empty()) return Next::exit(0);
        }
        return Next::exit(
            system.unknown(MAQUETA_TEXT("Remarks", "the language of ") + system.args()[0]));
    }
};

int printVersion(System& system, std::string_view pattern) {
    system.out(filledIn(system, pattern));
    return 0;
}

// Uses Machin's formula, pi = 16 atan(1/5) - 4 atan(1/239), with nine digits in each place.
std::string digitsOfPi(std::size_t count) {
    constexpr std::int64_t radix = 1'000'000'000;
    const std::size_t places = count / 9 + 4;
    std::vector<std::int64_t> sum(places);
    for (const auto& [factor, x] : {std::pair{16, 5}, std::pair{-4, 239}}) {
        std::vector<std::int64_t> power(places);
        power[0] = std::abs(factor) * std::int64_t{x};
        std::size_t first = 0;
        for (std::int64_t odd = 1, sign = factor < 0 ? -1 : 1; first < places;
             odd += 2, sign = -sign) {
            for (std::int64_t ofPower = 0, ofTerm = 0, i = static_cast<std::int64_t>(first);
                 i < std::ssize(sum); ++i) {
                const auto at = static_cast<std::size_t>(i);
                ofPower = ofPower * radix + power[at];
                power[at] = ofPower / (std::int64_t{x} * x);
                ofPower %= std::int64_t{x} * x;
                ofTerm = ofTerm * radix + power[at];
                sum[at] += sign * (ofTerm / odd);
                ofTerm %= odd;
            }
            while (first < places && power[first] == 0) ++first;
        }
    }
    std::string digits;
    for (std::size_t at = places - 1; at > 0; --at) {
        const std::int64_t place = (sum[at] % radix + radix) % radix;
        sum[at - 1] += (sum[at] - place) / radix;
        digits.insert(0, shell::tools::padLeft(place, 9, '0'));
    }
    digits.insert(0, std::to_string(sum[0]));
    // The last digit is rounded.
    for (std::size_t at = digits[count] >= '5' ? count : 0; at > 0 && ++digits[at - 1] > '9'; --at)
        digits[at - 1] = '0';
    digits.resize(count);
    return count > 1 ? digits.insert(1, ".") : digits;
}

class Pi final : public shell::Copyable<Pi> {
public:
    Pi(std::int64_t digits, bool endsLine) : digits_(digits), endsLine_(endsLine) {}
    Next step(System& system) override {
        if (!until_) {
            // 2000 digits take perl about six seconds.
            until_ =
                system.compute(sim::milliseconds(50) + sim::nanoseconds(1500 * digits_ * digits_));
            system.use(0, 8 * mebibyte);
        }
        if (system.now() < *until_) return Next::wait(*until_);
        system.charge(digits_ * digits_ / 500);
        system.out(digitsOfPi(static_cast<std::size_t>(digits_)) + (endsLine_ ? "\n" : ""));
        return Next::exit(0);
    }

private:
    std::int64_t digits_;
    bool endsLine_;
    std::optional<sim::Time> until_;
};

int runPerl(System& system) {
    constexpr std::int64_t mostDigits = 5000;
    const Words& args = system.args();
    if (args.size() == 1 || (args.size() == 2 && args[1] == "-de0"))
        return system.continueAs(shell::started<Prompt>());
    if (args.size() != 4 || args[1] != "-Mbignum=bpi" || !isListed(args[2], "-wle -le -we -e"))
        return unknownCommand(system);
    const std::vector<std::string_view> words = wordsOf(args[3], " ();");
    if (words.size() != 3 || words[0] != "print" || words[1] != "bpi")
        return unknownCommand(system);
    const std::int64_t digits = numberIn(words[2]).value_or(0);
    if (digits < 1 || digits > mostDigits) return unknownCommand(system);
    return system.continueAs(std::make_unique<Pi>(digits, base::contains(args[2], 'l')));
}

class PythonServer final : public Cloned<PythonServer> {
public:
    bool catches(Signal signal) override {
        return signal == Signal::Int && Server::catches(signal);
    }

private:
    std::optional<Next> prepare(System& system) override {
        const shell::Options options(system, "u m: b|bind: d|directory:");
        if (!options) return Next::exit(options.status);
        const auto port =
            shell::portNumber(options.operands.empty() ? "8000" : options.operands[0]);
        if (!port)
            return Next::exit(system.unknown(MAQUETA_TEXT("Remarks", "this port of http.server")));
        ports_ = {{*port, isListed(options.value("b"), "127.0.0.1 localhost ::1")}};
        folder_ = shell::absolutePath(system.workingDir(), options.value("d", "."));
        // Python holds back what it prints unless somebody is watching.
        if (options.has("u") || system.isTerminal(1) ||
            system.environment().find("PYTHONUNBUFFERED"))
            system.out("Serving HTTP on 0.0.0.0 port " + std::to_string(*port) +
                       " (http://0.0.0.0:" + std::to_string(*port) + "/) ...\n");
        system.use(0, 11 * mebibyte);
        return std::nullopt;
    }

    int giveUp(System& system, std::uint16_t /*port*/) override {
        system.err("OSError: [Errno 98] Address already in use\n");
        return 1;
    }

    http::Response answer(System& system, const http::Request& request) const {
        if (!isListed(request.method, "GET HEAD")) return pageOfStatus(501);
        const std::string address = plainAddress(request);
        Page page = pageAt(system, folder_ + address, {"index.html", "index.htm"}, 0);
        if (page.kind != Page::Kind::File)
            return pageInstead(system, page, address, "Directory listing for ");
        const std::string type(http::mediaTypeOf(page.path));
        return {200,
                {{"Content-type", type.empty() ? "application/octet-stream" : type}},
                std::move(page.content)};
    }

    void serve(System& system, const Incoming& incoming) override {
        const std::optional<http::Request> request = http::readRequest(incoming.bytes);
        http::Response response = request ? answer(system, *request) : pageOfStatus(400);
        response.headers.emplace(response.headers.begin(), "Server",
                                 filledIn(system, "SimpleHTTP/0.6 Python/{version}"));
        system.err(incoming.from + filledIn(system, " - - [%d/%b/%Y %H:%M:%S] \"") +
                   requestLine(incoming) + "\" " + std::to_string(response.status) + " -\n");
        respond(system, incoming.ticket, request.value_or(http::Request{}), std::move(response));
    }

    std::string folder_;
};

int runPython(System& system) {
    const Words& args = system.args();
    if (args.size() == 1) return system.continueAs(shell::started<Prompt>());
    if (isListed(args[1], "-V --version")) return printVersion(system, "Python {version}\n");
    const std::size_t at = args[1] == "-u" ? 2 : 1;
    const bool serves = args.size() > at + 1 && args[at] == "-m" &&
                        isListed(args[at + 1], "http.server SimpleHTTPServer");
    return serves ? system.continueAs(shell::started<PythonServer>()) : unknownCommand(system);
}

int runNode(System& system) {
    if (system.args().size() == 1) return system.continueAs(shell::started<Prompt>());
    return isListed(system.args()[1], "-v --version") ? printVersion(system, "v{version}\n")
                                                      : unknownCommand(system);
}

} // namespace

std::vector<shell::Applet> languagePrograms() {
    return {{"perl", runPerl}, {"python", runPython}, {"node", runNode}};
}

} // namespace maqueta::images
