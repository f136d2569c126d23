// wget. The BusyBox and GNU versions differ only in their messages and exit codes.
#include "shell/applets/options.h"
#include "shell/applets/words.h"
#include "shell/net/programs.h"
#include "shell/net/web.h"

namespace maqueta::shell::net {
namespace {

class Wget final : public Copyable<Wget> {
public:
    Next step(System& system) override {
        if (stage_ == Stage::New) return next_ == 0 ? begin(system) : nextUrl(system);
        if (stage_ == Stage::Pauses)
            return system.now() < retryAt_ ? Next::wait(retryAt_) : ask(system);
        const Call::Progress progress = call_.advance(system);
        if (progress == Call::Progress::Resolved) tellAddress(system);
        return progress == Call::Progress::Ended ? take(system) : call_.wait();
    }

private:
    using Fate = DialResult::Fate;
    // GNU's exit codes. BusyBox has 1 for all.
    enum Trouble : std::uint8_t {
        Other = 1,
        Disk = 3,
        Network = 4,
        Tls = 5,
        Login = 6,
        Server = 8
    };

    Next begin(System& system) {
        gnu_ = system.userland() == Userland::Gnu;
        options_ = Options(
            system, "q|quiet O|output-document: T|timeout|connect-timeout|read-timeout: t|tries: "
                    "spider S|server-response header: post-data: post-file: P|directory-prefix: "
                    "no-check-certificate U|user-agent: c|continue n: no-verbose v|verbose 4 "
                    "Y|proxy: no-proxy no-cache ca-certificate: method: body-data: user|http-user: "
                    "password|http-password: retry-connrefused waitretry: content-on-error");
        if (!options_) return Next::exit(options_.status);
        if (options_.operands.empty()) {
            system.err(
                gnu_ ? "wget: missing URL\nUsage: wget [OPTION]... [URL]...\n"
                     : "Usage: wget [-cqS] [--spider] [-O FILE] [--header STR] [-T SEC] URL...\n");
            return Next::exit(Other);
        }
        if (const std::string limit = options_.value("T", "0"); !lengthOfTime(limit))
            return Next::exit(system.fail("invalid number '" + limit + "'"));
        return nextUrl(system);
    }

    Next nextUrl(System& system) {
        if (next_ == options_.operands.size()) return Next::exit(status_);
        url_ = Url(options_.operands[next_++]);
        name_ = url_.fileName().empty() ? "index.html" : url_.fileName();
        redirects_ = 0;
        tries_ = 1;
        return ask(system);
    }

    Next ask(System& system) {
        if (url_.scheme == "ftp") return Next::exit(system.unknown("FTP"));
        if (!url_.isWeb())
            return fail(system, Other, "not an http or ftp url: " + url_.text(),
                        url_.text() + ": Unsupported scheme '" + url_.scheme + "'.\n");
        if (url_.port == 0)
            return fail(system, Other, "bad port spec '" + url_.authority + "'",
                        url_.text() + ": Bad port number.\n");
        http::Request request{
            .target = url_.target,
            .headers = {{"Host", url_.authority},
                        {"User-Agent", options_.value("U", gnu_ ? "Wget/1.21.3" : "Wget")},
                        {"Accept", gnu_ ? "*/*" : ""},
                        {"Connection", "close"}}};
        if (gnu_ && options_.has("spider")) request.method = "HEAD";
        if (redirects_ == 0 && (options_.has("post-data") || options_.has("post-file"))) {
            request.method = "POST";
            request.body = options_.has("post-data")
                               ? options_.value("post-data")
                               : *system.files().read(options_.value("post-file"));
            request.headers.emplace_back("Content-Type", "application/x-www-form-urlencoded");
        }
        request.method = options_.value("method", request.method);
        request.body = options_.value("body-data", request.body);
        setAccount(request, options_.has("user")
                                ? options_.value("user") + ':' + options_.value("password")
                                : url_.account);
        setHeaders(request, options_.values("header"));
        call_ = Call(dialFor(url_, request),
                     {timeLimit(options_.value("T")).value_or(sim::minutes(15))});
        stage_ = Stage::Asks;
        say(system, {},
            "--" + clock(system) + "--  " +
                (tries_ > 1 ? "(try:" + tools::padLeft(tries_, 2) + ")  " : "") + url_.text() +
                '\n' +
                (isAddress(url_.host) ? ""
                                      : "Resolving " + url_.host + " (" + url_.host + ")... "));
        return Next::go();
    }

    void tellAddress(System& system) const {
        const std::string &address = call_.result.address, port = std::to_string(url_.port);
        say(system, "Connecting to " + url_.authority + " (" + address + ':' + port + ")\n",
            (isAddress(url_.host) ? "Connecting to " + address
                                  : address + "\nConnecting to " + url_.host + " (" + url_.host +
                                        ")|" + address + '|') +
                ':' + port + "... ");
    }

    Next take(System& system) {
        const DialResult& result = call_.result;
        const std::string why(errorText(result.fate));
        if (!call_.resolved())
            return fail(system, Network, "bad address '" + url_.authority + "'",
                        (result.fate == Fate::NoSuchName
                             ? "failed: Name or service not known.\n"
                             : "failed: Temporary failure in name resolution.\n") +
                            ("wget: unable to resolve host address '" + url_.host + "'\n"));
        const std::string refused = "can't connect to remote host (" + result.address + "): " + why;
        if (result.fate == Fate::Refused && !options_.has("retry-connrefused"))
            return fail(system, Network, refused, "failed: " + why + ".\n");
        if (result.fate == Fate::Refused || (result.fate == Fate::TimedOut && !call_.gaveUp))
            return tryAgain(
                system,
                result.fate == Fate::TimedOut && options_.has("T") ? "download timed out" : refused,
                "failed: " + why + ".\n");
        say(system, {}, "connected.\n");
        const std::optional<http::Response> response = http::readResponse(result.bytes);
        if (url_.tls() && call_.answered() && !shakeHands(system, response))
            return fail(system, url_.port == 80 ? Network : Tls,
                        "error getting response: Connection reset by peer",
                        url_.port == 80
                            ? "Unable to establish SSL connection.\n"
                            : "ERROR: The certificate of '" + url_.host + "' is not trusted.\n");
        say(system, {}, "HTTP request sent, awaiting response... ");
        if (!call_.answered())
            return tryAgain(system,
                            call_.gaveUp ? "download timed out" : "error getting response: " + why,
                            "Read error (" + why + ") in headers.\n");
        if (result.bytes.empty())
            return tryAgain(system, "error getting response", "No data received.\n");
        if (response) return judge(system, *response);
        if (!gnu_)
            return fail(system, Other,
                        "bad header line: " + result.bytes.substr(0, result.bytes.find('\n')), {});
        say(system, {}, "200 No headers, assuming HTTP/0.9\n");
        return save(system, {.body = result.bytes});
    }

    bool shakeHands(System& system, const std::optional<http::Response>& response) const {
        const bool checks = !options_.has("no-check-certificate");
        if (!gnu_ && checks) system.fail("note: TLS certificate validation not implemented");
        return url_.port != 80 && (!gnu_ || !checks || options_.has("ca-certificate") ||
                                   (response && hasPublicCertificate(*response)));
    }

    Next judge(System& system, const http::Response& response) {
        constexpr int mostRedirects = 20;
        const std::string head = headOf(call_.result.bytes, "", "\n");
        const std::string line = head.substr(0, head.find('\n'));
        const std::string code = std::to_string(response.status);
        const std::string reason(http::reasonOf(response.status));
        say(system, {}, options_.has("S") ? "\n" : code + ' ' + reason + '\n');
        if (options_.has("S")) system.err(headOf(head, "  ", "\n") + (gnu_ ? "" : "  \n"));
        if (isRedirect(response)) {
            if (++redirects_ > mostRedirects)
                return fail(system, Server, "too many redirections", "20 redirections exceeded.\n");
            const std::string location(http::header(response.headers, "Location"));
            say(system, {}, "Location: " + location + " [following]\n");
            url_ = url_.after(location);
            return ask(system);
        }
        if (response.status >= 300) {
            if (options_.has("content-on-error"))
                saveTo(system, options_.value("O", name_), response.body);
            return fail(system, response.status == 401 ? Login : Server,
                        "server returned error: " + line,
                        options_.has("spider")
                            ? "Remote file does not exist -- broken link!!!\n\n"
                            : clock(system) + " ERROR " + code + ": " + reason + ".\n\n");
        }
        if (!options_.has("spider")) return save(system, response);
        say(system, "remote file exists\n", "Remote file exists.\n\n");
        return nextUrl(system);
    }

    Next save(System& system, const http::Response& response) {
        constexpr int mostCopies = 200;
        admitMissingDownload(system, url_, response);
        const bool named = options_.has("O");
        const std::string wanted = named               ? options_.value("O")
                                   : options_.has("P") ? pathIn(options_.value("P"), name_)
                                                       : name_;
        if (gnu_ && options_.has("P")) system.files().makeDirectories(options_.value("P"));
        std::string path = wanted;
        for (int copy = 1;
             !named && !options_.has("c") && copy < mostCopies && system.files().stat(path);
             ++copy) {
            if (!gnu_) return fail(system, Disk, "can't open '" + path + "': File exists", {});
            path = wanted + '.' + std::to_string(copy);
        }
        const auto cannot = [&](const std::string& what, Errno why) {
            return fail(system, Disk, withReason(what, why), withReason(path, why) + '\n');
        };
        if (!named || !std::exchange(opened_, true))
            if (const Errno why = saveTo(system, path, {}); why != Errno::None)
                return cannot("can't open '" + path + "'", why);
        const bool toOutput = path == "-";
        const std::string size = std::to_string(response.body.size());
        const std::string type(http::header(response.headers, "Content-Type"));
        say(system, toOutput ? "writing to stdout\n" : "saving to '" + path + "'\n",
            "Length: " + size + (type.empty() ? "" : " [" + type.substr(0, type.find(';')) + "]") +
                "\nSaving to: '" + (toOutput ? "STDOUT" : path) + "'\n\n");
        if (const Errno why = saveTo(system, path, response.body, OpenMode::Append);
            why != Errno::None)
            return cannot("write error", why);
        const std::string shown = tools::padRight(std::string(baseName(path).substr(0, 20)), 20);
        say(system,
            shown + " 100% |********************************| " + tools::padLeft(size, 5) +
                "  0:00:00 ETA\n" + (toOutput ? "written to stdout\n" : "'" + path + "' saved\n"),
            shown + "100%[===================>] " + tools::padLeft(size, 7) +
                "  --.-KB/s    in 0s\n\n" + clock(system) + " (50.0 MB/s) - " +
                (toOutput ? "written to stdout" : "'" + path + "' saved") + " [" + size + '/' +
                size + "]\n\n");
        return nextUrl(system);
    }

    // GNU's tries twenty times, and waits a second longer each time.
    Next tryAgain(System& system, const std::string& ofBusybox, const std::string& ofGnu) {
        const std::int64_t most = wholeNumber(options_.value("t", "20")).value_or(0);
        if (!gnu_ || tries_ == most)
            return fail(system, Network, ofBusybox, ofGnu + "Giving up.\n\n");
        say(system, {}, ofGnu + "Retrying.\n\n");
        retryAt_ = system.now() +
                   std::min(sim::seconds(tries_++),
                            lengthOfTime(options_.value("waitretry")).value_or(sim::seconds(10)));
        stage_ = Stage::Pauses;
        return Next::wait(retryAt_);
    }

    // GNU's goes on with the next address, and -q hides even its errors.
    Next fail(System& system, Trouble trouble, const std::string& ofBusybox,
              const std::string& ofGnu) {
        if (!gnu_) return Next::exit(system.fail(ofBusybox));
        if (!options_.has("q")) system.err(ofGnu);
        status_ = trouble;
        stage_ = Stage::New;
        return Next::go();
    }

    void say(System& system, std::string_view ofBusybox, std::string_view ofGnu) const {
        const bool brief = gnu_ && (options_.has("n") || options_.has("no-verbose"));
        if (!options_.has("q") && !brief) system.err(gnu_ ? ofGnu : ofBusybox);
    }

    std::string clock(System& system) const {
        return gnu_ ? tools::formatDate(sim::unixSeconds(system.date()), "%Y-%m-%d %H:%M:%S") : "";
    }

    enum class Stage : std::uint8_t { New, Asks, Pauses } stage_ = Stage::New;
    Options options_;
    bool gnu_ = false;
    bool opened_ = false; // The file of -O takes all pages, one after the other.
    std::size_t next_ = 0;
    Url url_;
    std::string name_;
    Call call_;
    int redirects_ = 0;
    std::int64_t tries_ = 0;
    sim::Time retryAt_;
    int status_ = 0;
};

} // namespace

std::unique_ptr<Program> wget() {
    return started<Wget>();
}

} // namespace maqueta::shell::net
