// curl, with the messages and exit codes of version 8.
#include "base/sentence.h"
#include "shell/applets/options.h"
#include "shell/applets/words.h"
#include "shell/limits.h"
#include "shell/net/programs.h"
#include "shell/net/web.h"

namespace maqueta::shell::net {
namespace {

constexpr std::string_view curlOptions =
    "s|silent S|show-error I|head i|include|show-headers k|insecure m|max-time: connect-timeout: "
    "H|header: X|request: d|data|data-ascii: data-raw: data-binary: data-urlencode: json: G|get "
    "o|output: O|remote-name w|write-out: f|fail fail-with-body L|location max-redirs: v|verbose "
    "u|user: A|user-agent: e|referer: b|cookie: D|dump-header: cacert: capath: E|cert: key: retry: "
    "retry-delay: retry-max-time: retry-connrefused retry-all-errors resolve: url: create-dirs "
    "no-progress-meter #|progress-bar N|no-buffer 4|ipv4 g|globoff compressed http1.1 noproxy: "
    "no-keepalive V|version";

class Curl final : public Copyable<Curl> {
public:
    Next step(System& system) override {
        switch (stage_) {
        case Stage::New: return begin(system);
        case Stage::Reads:
            return system.readAvailable(0, input_) ? gatherData(system) : Next::wait();
        case Stage::Between: return nextUrl(system);
        case Stage::Pauses: return system.now() < began_ ? Next::wait(began_) : ask(system);
        case Stage::Asks: break;
        }
        const Call::Progress progress = call_.advance(system);
        if (progress == Call::Progress::Resolved)
            trace(system, "*   Trying " + call_.result.address + ':' + port() + "...\n");
        return progress == Call::Progress::Ended ? take(system) : call_.wait();
    }

private:
    using Fate = DialResult::Fate;
    enum Code : std::uint8_t {
        Done = 0,
        Protocol = 1,
        Usage = 2,
        BadUrl = 3,
        NoHost = 6,
        NoConnection = 7,
        HttpError = 22,
        CannotWrite = 23,
        CannotRead = 26,
        TimedOut = 28,
        Handshake = 35,
        Redirects = 47,
        EmptyReply = 52,
        CannotReceive = 56,
        Untrusted = 60,
        NoCaFile = 77
    };

    Next begin(System& system) {
        options_ = Options(system, curlOptions);
        if (!options_) return Next::exit(options_.status);
        if (options_.has("V")) {
            system.out("curl 8.10.1 (x86_64-pc-linux)\nProtocols: http https\n");
            return Next::exit(Done);
        }
        for (const std::string& url : options_.values("url")) options_.operands.push_back(url);
        if (options_.operands.empty())
            return Next::exit(system.fail("try 'curl --help' for more information", Usage));
        const bool reads =
            std::ranges::any_of(options_.given, [](const auto& one) { return one.second == "@-"; });
        stage_ = Stage::Reads;
        return reads ? Next::go() : gatherData(system);
    }

    Next gatherData(System& system) {
        for (auto [option, value] : options_.given) {
            if (option != "d" && option != "json" && !option.starts_with("data-")) continue;
            if (option != "data-raw" && value.starts_with('@')) {
                Expected<std::string> file =
                    value == "@-" ? input_ : system.files().read(value.substr(1));
                if (!file)
                    return Next::exit(system.fail("Failed to open " + value.substr(1), CannotRead));
                value = std::move(*file);
                if (option == "d")
                    std::erase_if(value, [](char c) { return c == '\n' || c == '\r'; });
            }
            if (const std::size_t from = value.find('=') + 1; option == "data-urlencode")
                value = value.substr(0, from) + http::percentEncoded(value.substr(from), "-._~");
            data_ = data_ ? *data_ + '&' + value : value;
            if (data_->size() > limits::textBytes)
                return Next::exit(system.fail("out of memory", CannotRead));
        }
        return nextUrl(system);
    }

    Next nextUrl(System& system) {
        if (next_ == options_.operands.size()) return Next::exit(status_);
        const std::string& given = options_.operands[next_];
        if (!options_.has("g") && given.find_first_of("[{") != given.npos &&
            !base::contains(given, "[::"))
            return Next::exit(
                system.unknown(MAQUETA_TEXT("Remarks", "patterns in curl's addresses")));
        url_ = Url(given);
        if (data_ && options_.has("G"))
            url_.target += (!base::contains(url_.target, '?') ? '?' : '&') + *data_;
        // Each -o or -O belongs to one address, in their order.
        output_ = "-";
        std::size_t outputs = 0;
        for (const auto& [option, value] : options_.given)
            if ((option == "o" || option == "O") && outputs++ == next_)
                output_ = option == "o"             ? value
                          : url_.fileName().empty() ? "curl_response"
                                                    : url_.fileName();
        ++next_;
        redirects_ = retries_ = 0;
        posts_ = data_ && !options_.has("G");
        began_ = firstBegan_ = system.now();
        return ask(system);
    }

    http::Request request() const {
        const bool json = options_.has("json");
        http::Request made{options_.value("X", options_.has("I") ? "HEAD"
                                               : posts_          ? "POST"
                                                                 : "GET"),
                           url_.target,
                           {{"Host", url_.authority},
                            {"User-Agent", options_.value("A", "curl/8.10.1")},
                            {"Accept", json ? "application/json" : "*/*"},
                            {"Referer", options_.value("e")},
                            {"Cookie", options_.value("b")},
                            {"Content-Type", !posts_ ? ""
                                             : json  ? "application/json"
                                                     : "application/x-www-form-urlencoded"}},
                           posts_ ? *data_ : ""};
        setAccount(made, options_.value("u", url_.account));
        setHeaders(made, options_.values("H"));
        return made;
    }

    Next ask(System& system) {
        response_ = {.status = 0};
        call_ = {};
        if (redirects_ == 0) heads_.clear();
        if (url_.scheme == "ftp" || url_.scheme == "file")
            return Next::exit(
                system.unknown(MAQUETA_TEXT("Remarks", "curl with ") + url_.scheme + "://"));
        if (!url_.isWeb() && url_.scheme != "telnet")
            return end(system, Protocol, "Protocol \"" + url_.scheme + "\" not supported");
        if (url_.host.empty()) return end(system, BadUrl, "URL rejected: No host part in the URL");
        if (url_.port == 0)
            return end(system, BadUrl,
                       "URL rejected: Port number was not a decimal number between 0 and 65535");
        Dial dial = dialFor(url_, request());
        if (!url_.isWeb()) dial.kind = Dial::Kind::Connect;
        for (const std::string& entry : options_.values("resolve"))
            if (const std::string key = url_.host + ':' + port() + ':'; entry.starts_with(key))
                dial.host = entry.substr(key.size());
        dial.patience = timeLimit(options_.value("connect-timeout")).value_or(dial.patience);
        const std::optional<sim::Duration> longest = timeLimit(options_.value("m"));
        call_ =
            Call(std::move(dial), {.deadline = longest ? began_ + *longest : sim::Time::never()});
        stage_ = Stage::Asks;
        return Next::go();
    }

    Next take(System& system) {
        const DialResult& result = call_.result;
        const std::string took = std::to_string((system.now() - began_).ns / 1'000'000);
        const std::string failed =
            "Failed to connect to " + url_.host + " port " + port() + " after " + took + " ms: ";
        if (!call_.resolved())
            return call_.gaveUp ? end(system, TimedOut,
                                      "Resolving timed out after " + took + " milliseconds")
                                : end(system, NoHost, "Could not resolve host: " + url_.host);
        if (result.fate == Fate::Refused)
            return end(system, NoConnection, failed + "Connection refused");
        if (result.fate == Fate::TimedOut && !call_.gaveUp)
            return end(system, TimedOut,
                       options_.has("m") || options_.has("connect-timeout")
                           ? "Connection timed out after " + took + " milliseconds"
                           : failed + "Connection timed out");
        trace(system,
              "* Connected to " + url_.host + " (" + result.address + ") port " + port() + '\n');
        if (!url_.isWeb()) return end(system, Done, {});
        const std::optional<http::Response> response = http::readResponse(result.bytes);
        if (url_.tls() && call_.answered())
            if (const std::optional<Next> refusal = refuseCertificate(system, response))
                return *refusal;
        if (options_.has("v")) system.err(headOf(http::spell(request()), "> ", "\r\n") + "> \r\n");
        if (call_.gaveUp)
            return end(system, TimedOut,
                       "Operation timed out after " + took + " milliseconds with 0 bytes received");
        if (!call_.answered())
            return end(system, CannotReceive, "Recv failure: Connection reset by peer");
        if (result.bytes.empty()) return end(system, EmptyReply, "Empty reply from server");
        if (!response) return end(system, Protocol, "Received HTTP/0.9 when not allowed");
        response_ = *response;
        if (options_.has("v")) system.err(headOf(result.bytes, "< ", "\r\n") + "< \r\n");
        heads_ += headOf(result.bytes, "", "\r\n") + "\r\n";
        return options_.has("L") && isRedirect(response_) ? redirect(system) : deliver(system);
    }

    std::optional<Next> refuseCertificate(System& system,
                                          const std::optional<http::Response>& response) {
        if (url_.port == 80)
            return end(system, Handshake, "TLS connect error: wrong version number");
        if (options_.has("k")) return std::nullopt;
        const std::string trusted = options_.value(
            "cacert", system.environment().value(system.environment().find("CURL_CA_BUNDLE")
                                                     ? "CURL_CA_BUNDLE"
                                                     : "SSL_CERT_FILE"));
        if (!trusted.empty() && !system.files().stat(trusted))
            return end(system, NoCaFile, "error setting certificate file: " + trusted);
        if (!trusted.empty() || options_.has("capath") ||
            (response && hasPublicCertificate(*response)))
            return std::nullopt;
        return end(system, Untrusted,
                   "SSL certificate problem: unable to get local issuer certificate");
    }

    Next redirect(System& system) {
        constexpr std::int64_t usualMost = 50;
        const std::int64_t asked = wholeNumber(options_.value("max-redirs")).value_or(-1);
        const std::int64_t most = asked < 0 ? usualMost : std::min(asked, usualMost);
        if (redirects_ == most)
            return end(system, Redirects,
                       "Maximum (" + std::to_string(most) + ") redirects followed");
        ++redirects_;
        url_ = url_.after(http::header(response_.headers, "Location"));
        posts_ = posts_ && response_.status >= 307;
        return ask(system);
    }

    Next deliver(System& system) {
        const bool bad = response_.status >= 400;
        const bool fails = bad && (options_.has("f") || options_.has("fail-with-body"));
        admitMissingDownload(system, url_, response_);
        if (options_.has("I") || (bad && options_.has("f"))) response_.body.clear();
        showMeter(system);
        if (options_.has("D")) saveTo(system, options_.value("D"), heads_);
        if (options_.has("create-dirs") && output_ != "-")
            system.files().makeDirectories(folderOf(absolutePath(system.workingDir(), output_)));
        const std::string all =
            (options_.has("i") || options_.has("I") ? heads_ : "") + response_.body;
        if ((!fails || !all.empty()) && saveTo(system, output_, all) != Errno::None)
            return end(system, CannotWrite, "Failure writing output to destination");
        return end(system, fails ? HttpError : Done,
                   "The requested URL returned error: " + std::to_string(response_.status));
    }

    // curl leaves the meter out where it would mix with the page on a terminal.
    void showMeter(System& system) const {
        if (options_.has("s") || options_.has("no-progress-meter") ||
            (output_ == "-" && system.isTerminal(1)))
            return;
        if (options_.has("#")) return system.err(std::string(72, '#') + " 100.0%\n");
        const std::string size = tools::padLeft(std::to_string(response_.body.size()), 5);
        const std::string share = response_.body.empty() ? "  0 " : "100 ";
        system.err(
            "  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current\n"
            "                                 Dload  Upload   Total   Spent    Left  Speed\n" +
            share + size + "  " + share + size + "    0     0  " + size +
            "      0 --:--:-- --:--:-- --:--:-- " + size + '\n');
    }

    Next end(System& system, Code code, const std::string& why) {
        if (code != Done && response_.status == 0 && code > BadUrl) showMeter(system);
        if (code != Done && (!options_.has("s") || options_.has("S")))
            system.fail('(' + std::to_string(code) + ") " + why);
        if (triesAgain(system, code)) return Next::wait(began_);
        writeOut(system, code);
        status_ = code;
        stage_ = Stage::Between;
        return Next::go();
    }

    bool triesAgain(System& system, Code code) {
        constexpr int passing[] = {408, 429, 500, 502, 503, 504};
        constexpr std::int64_t mostDoublings = 9;
        const bool mayPass = code == TimedOut || code == NoHost ||
                             base::isAmong(response_.status, passing) ||
                             (code == NoConnection && options_.has("retry-connrefused")) ||
                             (code != Done && options_.has("retry-all-errors"));
        const std::int64_t left =
            std::max<std::int64_t>(wholeNumber(options_.value("retry")).value_or(0), 0) - retries_;
        const auto longest = timeLimit(options_.value("retry-max-time"));
        if (!mayPass || left <= 0 || (longest && system.now() >= firstBegan_ + *longest))
            return false;
        const sim::Duration pause = timeLimit(options_.value("retry-delay"))
                                        .value_or(sim::seconds(static_cast<std::int64_t>(
                                            1LL << std::min(retries_, mostDoublings))));
        if (!options_.has("s"))
            system.err("Warning: Transient problem. Will retry in " +
                       std::to_string(pause.wholeSeconds()) + " seconds. " + std::to_string(left) +
                       " retries left.\n");
        ++retries_;
        redirects_ = 0;
        began_ = system.now() + pause;
        stage_ = Stage::Pauses;
        return true;
    }

    std::optional<std::string> variable(System& system, std::string_view name, Code code) const {
        const sim::Duration took = system.now() - began_;
        if (name == "http_code" || name == "response_code")
            return tools::padLeft(response_.status, 3, '0');
        if (name.starts_with("time_")) return tools::withPoint(took.ns / 1000, 6);
        if (name == "size_download") return std::to_string(response_.body.size());
        if (name == "content_type")
            return std::string(http::header(response_.headers, "Content-Type"));
        if (name == "redirect_url")
            return isRedirect(response_)
                       ? url_.after(http::header(response_.headers, "Location")).text()
                       : "";
        if (name == "url" || name == "url_effective") return url_.text();
        if (name == "remote_ip") return call_.result.address;
        if (name == "remote_port") return port();
        if (name == "local_ip") return std::string(system.address());
        if (name == "num_redirects") return std::to_string(redirects_);
        if (name == "exitcode") return std::to_string(code);
        return std::nullopt;
    }

    void writeOut(System& system, Code code) const {
        const std::string format = options_.value("w").substr(0, limits::pipeBytes);
        std::string out;
        for (std::size_t at = 0; at < format.size() && out.size() < limits::textBytes; ++at) {
            const std::string_view rest = std::string_view(format).substr(at);
            if (rest.starts_with("%{") && base::contains(rest, '}')) {
                const std::string name(rest.substr(2, rest.find('}') - 2));
                const std::optional<std::string> value = variable(system, name, code);
                if (!value) system.unknown("curl's %{" + name + '}');
                out += value.value_or("");
                at += name.size() + 2;
            } else if (base::isListed(rest.substr(0, 2), R"(\n \t \r %%)")) {
                out += tools::unescaped(rest.substr(0, 2))[0];
                ++at;
            } else {
                out += rest[0];
            }
        }
        if (!out.empty()) system.out(out);
    }

    void trace(System& system, const std::string& line) const {
        if (options_.has("v")) system.err(line);
    }
    std::string port() const { return std::to_string(url_.port); }

    enum class Stage : std::uint8_t { New, Reads, Between, Asks, Pauses } stage_ = Stage::New;
    Options options_;
    std::string input_;
    std::optional<std::string> data_;
    bool posts_ = false;
    std::size_t next_ = 0;
    Url url_;
    std::string output_;
    Call call_;
    http::Response response_;
    std::string heads_; // Response headers, including those of redirects.
    std::int64_t redirects_ = 0;
    std::int64_t retries_ = 0;
    sim::Time began_; // When the current attempt began, or will begin.
    sim::Time firstBegan_;
    int status_ = 0;
};

} // namespace

std::unique_ptr<Program> curl() {
    return started<Curl>();
}

} // namespace maqueta::shell::net
