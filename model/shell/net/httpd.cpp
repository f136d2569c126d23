// The web server of BusyBox, which serves the files of one folder.
#include "shell/applets/options.h"
#include "shell/applets/words.h"
#include "shell/net/call.h"
#include "shell/net/http.h"
#include "shell/net/programs.h"

namespace maqueta::shell::net {
namespace {

http::Response httpdError(int status, const std::string& words) {
    const std::string title = std::to_string(status) + ' ' + std::string(http::reasonOf(status));
    return {status,
            {{"Content-type", "text/html"}},
            "<HTML><HEAD><TITLE>" + title + "</TITLE></HEAD>\n<BODY><H1>" + title + "</H1>\n" +
                words + "\n</BODY></HTML>\n"};
}

http::Response httpdPage(System& system, const std::optional<http::Request>& request) {
    if (!request) return httpdError(400, "Unsupported method");
    const std::string asked = request->path();
    std::string path = '.' + absolutePath("/", asked);
    if (path.starts_with("./cgi-bin/")) system.unknown("CGI");
    if (request->method != "GET" && request->method != "HEAD")
        return httpdError(501, "The requested method is not recognized");
    const FileSystem files = system.files();
    if (const Expected<Stat> found = files.stat(path);
        found && found->type == FileType::Directory) {
        if (!asked.ends_with('/')) return {302, {{"Location", asked + '/'}}};
        path = pathIn(path, "index.html");
    }
    Expected<std::string> content = files.read(path);
    if (!content) return httpdError(404, "The requested URL was not found");
    http::Response page{.body = std::move(*content)};
    if (const std::string_view type = http::mediaTypeOf(path); type.starts_with("text/"))
        page.headers.emplace_back("Content-type", type);
    return page;
}

class BusyboxHttpd final : public Copyable<BusyboxHttpd> {
public:
    Next step(System& system) override {
        if (port_ == 0) return begin(system);
        if (!std::exchange(listens_, true))
            if (const Errno why = system.listen(port_, loopbackOnly_); why != Errno::None)
                return Next::exit(system.fail(withReason("bind", why)));
        const std::optional<Incoming> incoming = system.accept();
        if (!incoming) return Next::wait();
        const std::optional<http::Request> request = http::readRequest(incoming->bytes);
        http::Response response = httpdPage(system, request);
        response.headers.emplace(
            response.headers.begin(), "Date",
            tools::formatDate(sim::unixSeconds(system.date()), "%a, %d %b %Y %H:%M:%S GMT"));
        const std::string client = "[::ffff:" + incoming->from + "]: ";
        if (verbosity_ > 1 && request) system.err(client + "url:" + request->path() + '\n');
        if (verbosity_ > 0 && request)
            system.err(client + "response:" + std::to_string(response.status) + '\n');
        system.reply(incoming->ticket,
                     incoming->bytes.empty()
                         ? ""
                         : http::spell(response, !request || request->method != "HEAD"));
        return Next::go();
    }

private:
    Next begin(System& system) {
        const Options options(system, "f p: h: v");
        if (!options) return Next::exit(options.status);
        const std::string where = options.value("p", "80"), home = options.value("h", ".");
        port_ = portNumber(where.substr(where.rfind(':') + 1)).value_or(0);
        loopbackOnly_ = where.starts_with("127.") || where.starts_with("localhost:");
        verbosity_ = options.values("v").size();
        if (port_ == 0) return Next::exit(system.fail("bad port '" + where + "'"));
        if (const Errno why = system.changeDir(home); why != Errno::None)
            return Next::exit(
                system.fail(withReason("can't change directory to '" + home + "'", why)));
        if (options.has("f") || base::isAmong(port_, system.openPorts())) return Next::go();
        // httpd becomes a daemon, so a container that has it as its command exits at once.
        const Redirect detached[] = {{0}, {1}, {2}};
        const Expected<Pid> daemon = system.fork(clone(), detached);
        if (!daemon) return Next::exit(system.fail("can't fork"));
        system.sendToBackground(*daemon);
        return Next::exit(0);
    }

    std::uint16_t port_ = 0;
    bool loopbackOnly_ = false;
    bool listens_ = false;
    std::size_t verbosity_ = 0;
};

} // namespace

std::unique_ptr<Program> httpd() {
    return started<BusyboxHttpd>();
}

} // namespace maqueta::shell::net
