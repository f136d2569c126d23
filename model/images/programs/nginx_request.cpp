#include "images/programs/nginx_request.h"

#include "base/sentence.h"
#include "images/programs/site.h"
#include "images/repository.h"
#include "images/words.h"
#include "shell/applets/words.h"
#include "shell/net/web.h"

namespace maqueta::images {
namespace {

constexpr std::uint32_t nginxWorker = 101;
constexpr std::string_view combinedFormat =
    R"($remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent )"
    R"("$http_referer" "$http_user_agent")";

Address targetOf(const Directive& proxyPass) {
    return *addressIn(std::string_view(proxyPass.args[0]).substr(std::size("http://") - 1));
}

std::optional<http::Request> requestIn(const Incoming& incoming) {
    constexpr std::size_t longestHead = 32 << 10;
    const std::string& bytes = incoming.bytes;
    const std::size_t head = std::min({bytes.find("\r\n\r\n"), bytes.find("\n\n"), bytes.size()});
    return head > longestHead ? std::nullopt : http::readRequest(bytes);
}

enum class NameMatch : std::uint8_t { None, Port, DefaultServer, Prefix, Suffix, Exact };

NameMatch matchOf(const std::string& host, const std::string& name) {
    if (name == host) return NameMatch::Exact;
    if (name.starts_with("*.") && host.ends_with(name.substr(1))) return NameMatch::Suffix;
    if (name.starts_with('.') && ('.' + host).ends_with(name)) return NameMatch::Suffix;
    if (name.ends_with(".*") && host.starts_with(base::cut(name, '*').first))
        return NameMatch::Prefix;
    return NameMatch::None;
}

std::string cacheControlFor(const std::string& expires) {
    if (expires == "max") return "max-age=315360000";
    // Weeks, months and years have one digit; see hasKnownForm().
    constexpr int days[] = {7, 30, 365};
    const std::size_t unit = std::string_view("wMy").find(expires.back());
    const auto length = shell::lengthOfTime(
        unit == expires.npos ? expires : std::to_string((expires[0] - '0') * days[unit]) + 'd');
    return length ? "max-age=" + std::to_string(length->wholeSeconds()) : "no-cache";
}

std::string_view titleOfPage(int status) {
    switch (status) {
    case 401: return "Authorization Required";
    case 405: return "Not Allowed";
    case 503: return "Service Temporarily Unavailable";
    case 504: return "Gateway Time-out";
    default: return http::reasonOf(status);
    }
}

} // namespace

shell::Errno appendToLog(System& system, std::string_view path, std::string_view line) {
    const shell::Expected<int> log =
        system.open(path == "stderr" ? "/dev/stderr" : path, shell::OpenMode::Append);
    if (!log) return log.error;
    if (!line.empty()) system.write(*log, line);
    system.close(*log);
    return shell::Errno::None;
}

void logOfNginx(System& system, const Directive& main, std::string_view level,
                std::string_view what) {
    const Directive* log = main.find("error_log");
    if (level == "notice" &&
        !(log && isListed(log->args.back(), "notice info debug") && isAtLeast(system, 1, 21)))
        return;
    appendToLog(system, log ? log->args[0] : "/var/log/nginx/error.log",
                filledIn(system, "%Y/%m/%d %H:%M:%S [" + std::string(level) + "] {pid}#{pid}: ")
                        .append(what) +
                    '\n');
}

std::vector<Address> serversBehind(const Directive& main, const Directive& proxyPass) {
    const Address target = targetOf(proxyPass);
    std::vector<Address> servers;
    for (const Directive* upstream : main.find("http")->all("upstream"))
        if (upstream->args[0] == target.host)
            for (const Directive* server : upstream->all("server"))
                servers.push_back(*addressIn(server->args[0]));
    return servers.empty() ? std::vector{target} : servers;
}

NginxRequest::NginxRequest(System& system, const Directive& main, const Incoming& incoming,
                           ProxyAttempt attempt)
    : system_(system)
    , main_(main)
    , incoming_(incoming)
    , attempt_(std::move(attempt))
    , read_(requestIn(incoming))
    , request_(read_.value_or(http::Request{}))
    , address_(plainAddress(request_))
    , query_(base::cut(request_.target, '?').second) {
    chooseServer();
}

// Of equal matches the longest name wins, and then the first server.
void NginxRequest::chooseServer() {
    const std::string host = expanded("$host");
    std::pair<NameMatch, std::size_t> best;
    for (const Directive* server : main_.find("http")->all("server")) {
        std::pair<NameMatch, std::size_t> rank;
        if (!server->find("listen") && incoming_.port == 80) rank.first = NameMatch::Port;
        for (const Directive* listen : server->all("listen"))
            if (addressIn(listen->args[0])->port == incoming_.port)
                for (const std::string& arg : listen->args)
                    rank.first =
                        std::max(rank.first, arg.starts_with("default") ? NameMatch::DefaultServer
                                                                        : NameMatch::Port);
        if (rank.first == NameMatch::None) continue;
        for (const Directive* names : server->all("server_name"))
            for (const std::string& name : names->args)
                rank = std::max(rank, {matchOf(host, base::lowerCase(name)), name.size()});
        if (rank > best) server_ = server;
        best = std::max(best, rank);
    }
}

// A proxied "/api/" also takes "/api", to redirect it, unless that has a location of its own.
void NginxRequest::chooseLocation() {
    std::tuple<bool, std::size_t, bool> best;
    for (const Directive* location : server_->all("location")) {
        const std::string& path = location->args[1];
        const bool exact = location->args[0] == "=";
        const bool matches = (exact ? address_ == path : address_.starts_with(path)) ||
                             (location->find("proxy_pass") && path == address_ + '/');
        const std::tuple rank(address_ == path, path.size(), exact);
        if (!matches || rank <= best) continue;
        location_ = location;
        best = rank;
    }
}

std::vector<const Directive*> NginxRequest::settings(std::string_view name) const {
    for (const Directive* block : {location_, server_, main_.find("http")})
        if (block && block->find(name)) return block->all(name);
    return {};
}

std::string NginxRequest::setting(std::string_view name, std::string_view usual) const {
    const auto lines = settings(name);
    return std::string(lines.empty() ? usual : lines[0]->args[0]);
}

std::string NginxRequest::expanded(std::string_view text) const {
    return withVariables(text, [&](std::string_view name) { return variable(name).value_or(""); });
}

// The variables that describe the server and its clock. Returns nothing for any other name.
std::optional<std::string> NginxRequest::serverVariable(std::string_view name) const {
    if (name == "hostname") return std::string(system_.hostname());
    if (name == "server_addr") return std::string(system_.address());
    if (name == "server_port") return std::to_string(incoming_.port);
    if (name == "scheme") return "http";
    if (name == "nginx_version") return versionOf(system_.image());

    if (name == "time_local") return filledIn(system_, "%d/%b/%Y:%H:%M:%S +0000");
    if (name == "time_iso8601") return filledIn(system_, "%Y-%m-%dT%H:%M:%S+00:00");
    return std::nullopt;
}

std::optional<std::string> NginxRequest::variable(std::string_view name) const {
    if (name.starts_with("http_")) {
        const std::string field = base::replaced(base::cut(name, '_').second, "_", "-");
        const std::string_view value = http::header(request_.headers, field);
        return value.empty() ? std::nullopt : std::optional(std::string(value));
    }
    if (auto value = serverVariable(name)) return value;

    if (name == "status") return std::to_string(status_);
    if (name == "body_bytes_sent") return std::to_string(sent_);
    if (name == "request_time") return "0.000";

    if (name == "remote_addr") return incoming_.from;
    if (name == "request") return requestLine(incoming_);
    if (name == "request_method") return request_.method;
    if (name == "request_uri") return request_.target;
    if (name == "uri") return address_;
    if (name == "server_protocol")
        return requestLine(incoming_).ends_with("/1.0") ? "HTTP/1.0" : "HTTP/1.1";

    if (name == "host") {
        const std::string_view host = http::header(request_.headers, "Host");
        return base::lowerCase(base::trimmed(base::cut(host, ':').first, "."));
    }
    if (name == "proxy_add_x_forwarded_for") {
        const std::optional<std::string> earlier = variable("http_x_forwarded_for");
        return earlier ? *earlier + ", " + incoming_.from : incoming_.from;
    }

    // What remains is $remote_user, which is never set, and the variables of the query.
    if (query_.empty() || name == "remote_user") return std::nullopt;
    return name == "is_args" ? "?" : query_;
}

std::optional<shell::Call> NginxRequest::handle() {
    http::Response response = read_ && server_ ? route() : failure(400);
    if (!call_) finish(std::move(response));
    return call_;
}

// The phases of nginx, in their order.
http::Response NginxRequest::route() {
    location_ = nullptr;
    if (const Directive* line = server_->find("return")) return returned(line->args);
    chooseLocation();
    if (!request_.body.empty() && status_ == 0) {
        const auto most = shell::tools::sizeInBytes(setting("client_max_body_size", "1m"));
        if (most > 0 && std::ssize(request_.body) > most)
            return failure(413, "client intended to send too large body");
    }
    if (location_ && !address_.starts_with(location_->args[1]))
        return redirect(301, "$uri/$is_args$args");
    const Directive& block = location_ ? *location_ : *server_;
    if (const Directive* line = block.find("return")) return returned(line->args);
    if (const Directive* line = block.find("try_files"))
        if (std::optional<http::Response> fallback = tryFiles(line->args)) return *fallback;
    if (const Directive* line = block.find("proxy_pass")) return proxied(*line);
    if (block.find("stub_status"))
        return {200,
                {{"Content-Type", "text/plain"}},
                base::replaced("Active connections: 1 \nserver accepts handled requests\n # # # "
                               "\nReading: 0 Writing: 1 Waiting: 0 \n",
                               "#", std::to_string(attempt_.turn))};
    if (!isListed(request_.method, "GET HEAD POST")) return failure(405);
    return address_.ends_with('/') ? index() : file();
}

http::Response NginxRequest::routeTo(std::string_view target) {
    constexpr int mostRedirects = 10;
    if (++internalRedirects_ > mostRedirects || !server_)
        return failure(500, "rewrite or internal redirection cycle");
    std::tie(address_, query_) = base::cut(target, '?');
    return route();
}

// Returns nothing when a file exists, which then is the request's address.
std::optional<http::Response> NginxRequest::tryFiles(const Words& names) {
    const std::string aliased = setting("alias").empty() ? "" : location_->args[1];
    std::string name;
    for (const std::string& written : names) {
        name = expanded(written);
        if (name != written && name.starts_with(aliased)) name.erase(0, aliased.size());
        if (&written == &names.back()) break;
        const bool wantsFolder = written.ends_with('/');
        if (wantsFolder && !name.empty()) name.pop_back();
        const auto found = system_.files().stat(fileFor(aliased + name));
        if (!found || (found->type == shell::FileType::Directory) != wantsFolder) continue;
        address_ = aliased + name;
        return std::nullopt;
    }
    return name.starts_with('=') ? failure(shell::portNumber(name.substr(1)).value_or(404))
                                 : routeTo(name);
}

std::string NginxRequest::requestFor(const Address& target) const {
    http::Request passed = request_;
    if (target.path || internalRedirects_ > 0) {
        const std::size_t cut =
            target.path ? std::min(location_->args[1].size(), address_.size()) : 0;
        passed.target = target.path.value_or("") +
                        http::percentEncoded(address_.substr(cut), "!$&'()*+,-./:;=@[]_~") +
                        expanded("$is_args$args");
    }
    Words headers{"Host:" + target.host, "Connection:close"};
    if (target.port != 80) headers[0] += ':' + std::to_string(target.port);
    for (const Directive* line : settings("proxy_set_header"))
        headers.push_back(line->args[0] + ':' + expanded(line->args[1]));
    shell::setHeaders(passed, headers);
    std::string bytes = http::spell(passed);
    return bytes.replace(bytes.find("1.1\r\n"), 3, setting("proxy_http_version", "1.0"));
}

http::Response NginxRequest::proxied(const Directive& proxyPass) {
    using Fate = shell::DialResult::Fate;
    if (proxyPass_ && proxyPass_->args != proxyPass.args)
        system_.unknown(
            MAQUETA_TEXT("Remarks", "an error page of nginx behind a second proxy_pass"));
    proxyPass_ = &proxyPass;
    const Address target = targetOf(proxyPass);
    if (std::optional<http::Response> response = http::readResponse(attempt_.result.bytes)) {
        std::erase_if(response->headers,
                      [](const auto& field) { return isListed(field.first, "Server Date"); });
        Words change = target.path ? Words{proxyPass.args[0], location_->args[1]}
                                   : Words{proxyPass.args[0] + '/', "/"};
        if (setting("proxy_redirect", "default") != "default")
            change = settings("proxy_redirect")[0]->args;
        const std::string from = expanded(change[0]);
        for (auto& [name, url] : response->headers)
            if (name == "Location" && change.size() == 2 && url.starts_with(from))
                url = absoluteUrl(expanded(change[1]) + url.substr(from.size()));
        return *response;
    }
    if (const std::vector<Address> servers = serversBehind(main_, proxyPass);
        attempt_.dialed < servers.size()) {
        const Address& server = servers[(attempt_.turn + attempt_.dialed) % servers.size()];
        const auto limit = [&](const char* name) {
            return *shell::lengthOfTime(setting(name, "60"));
        };
        call_ = shell::Call({.host = server.host,
                             .port = server.port,
                             .bytes = requestFor(target),
                             .patience = limit("proxy_connect_timeout")},
                            {limit("proxy_read_timeout")});
        return {};
    }
    if (attempt_.result.fate == Fate::TimedOut)
        return failure(
            504, "upstream timed out (110: Connection timed out) while connecting to upstream");
    return failure(
        502,
        attempt_.result.fate == Fate::Refused
            ? "connect() failed (111: Connection refused) while connecting to upstream"
            : "upstream prematurely closed connection while reading response header from upstream");
}

http::Response NginxRequest::returned(const Words& args) {
    const std::optional<int> status = base::wholeNumber<int>(args[0]);
    if (!status) return redirect(302, args[0]);
    const std::string text = args.size() > 1 ? args[1] : "";
    if (isListed(args[0], "301 302 303 307 308")) return redirect(*status, text);
    if (status >= 400 && text.empty()) return failure(*status);
    return {*status, {{"Content-Type", contentType()}}, expanded(text)};
}

http::Response NginxRequest::redirect(int status, const std::string& url) {
    redirectUrl_ = absoluteUrl(expanded(url));
    return failure(status);
}

// nginx names the port on which it listens, not the one that the client asked for.
std::string NginxRequest::absoluteUrl(const std::string& url) const {
    if (!url.starts_with('/')) return url;
    return expanded(incoming_.port == 80 ? "http://$host" : "http://$host:$server_port") + url;
}

std::string NginxRequest::contentType() const {
    static const Directive builtIn{
        "types", {}, {{"text/html", {"html"}}, {"image/gif", {"gif"}}, {"image/jpeg", {"jpg"}}}};
    const std::string ending = base::lowerCase(address_.substr(address_.rfind('.') + 1));
    std::vector<const Directive*> tables = settings("types");
    if (tables.empty()) tables = {&builtIn};
    std::string type = setting("default_type", "text/plain");
    for (const Directive* table : tables)
        for (const Directive& line : table->block)
            if (base::findBy(line.args, base::lowerCase, ending)) type = line.name;
    return type;
}

std::string NginxRequest::fileFor(const std::string& address) const {
    if (const std::string alias = setting("alias"); !alias.empty())
        return expanded(alias) + address.substr(location_->args[1].size());
    const std::string folder = shell::absolutePath("/etc/nginx", expanded(setting("root", "html")));
    return folder == "/" ? address : folder + address;
}

http::Response NginxRequest::index() {
    const std::string folder = fileFor(address_), query = '?' + query_;
    Words names;
    for (const Directive* line : settings("index"))
        for (const std::string& name : line->args) names.push_back(expanded(name));
    if (names.empty()) names = {"index.html"};
    for (const std::string& name : names) {
        if (name.starts_with('/')) return routeTo(name + query);
        const auto found = system_.files().stat(folder + name);
        if (found) return routeTo((address_ + name).append(query));
        const auto above = system_.files().stat(folder);
        if (!above || found.error != shell::Errno::NoEntry)
            return failure(found.error == shell::Errno::Denied ? 403 : 404,
                           '"' + (folder + name) + "\" is not found (" + numbered(found.error) +
                               ')');
        if (above->type != shell::FileType::Directory) return failure(500);
    }
    return failure(403, "directory index of \"" + folder + "\" is forbidden");
}

http::Response NginxRequest::file() {
    Page page = pageAt(system_, fileFor(address_), {}, nginxWorker);
    if (page.kind == Page::Kind::Missing)
        return failure(404, "open() \"" + page.path + "\" failed (2: No such file or directory)");
    if (page.kind == Page::Kind::Forbidden)
        return failure(403, "open() \"" + page.path + "\" failed (13: Permission denied)");
    if (page.kind != Page::Kind::File) return redirect(301, "$uri/$is_args$args");
    if (request_.method == "POST") return failure(405);
    return {200, {{"Content-Type", contentType()}}, std::move(page.content)};
}

http::Response NginxRequest::failure(int status, const std::string& complaint) {
    // What happened before the proxy_pass was logged in the first pass.
    if (!complaint.empty() && (attempt_.dialed == 0 || proxyPass_))
        logOfNginx(
            system_, main_, "error",
            complaint +
                expanded(R"(, client: $remote_addr, request: "$request", host: "$http_host")"));
    const std::string code = std::to_string(status);
    if (std::exchange(status_, status) == 0)
        for (const Directive* line : settings("error_page")) {
            if (!base::isAmong(code, line->args)) continue;
            if (request_.method != "HEAD") request_.method = "GET";
            return routeTo(expanded(line->args.back()));
        }
    if (isListed(code, "418 422 444")) return {status};
    const std::string title = (code + ' ').append(titleOfPage(status));
    return {status,
            {{"Content-Type", "text/html"}},
            "<html>\r\n<head><title>" + title + "</title></head>\r\n<body>\r\n<center><h1>" +
                title + "</h1></center>\r\n<hr><center>" + serverName() +
                "</center>\r\n</body>\r\n</html>\r\n"};
}

std::string NginxRequest::serverName() const {
    return setting("server_tokens") == "off" ? "nginx" : "nginx/" + versionOf(system_.image());
}

void NginxRequest::addHeaders(http::Headers& headers) const {
    headers.emplace(headers.begin(), "Server", serverName());
    if (redirectUrl_) headers.emplace_back("Location", *redirectUrl_);
    if (const std::string charset = setting("charset", "off");
        charset != "off" && status_ != 301 && status_ != 302)
        for (auto& [name, type] : headers)
            if (name == "Content-Type" &&
                isListed(type, "text/html text/xml text/plain application/javascript"))
                type += "; charset=" + charset;
    const bool succeeded =
        isListed(std::to_string(status_), "200 201 204 206 301 302 303 304 307 308");
    if (const std::string expires = setting("expires", "off"); succeeded && expires != "off")
        http::setHeader(headers, "Cache-Control", cacheControlFor(expires));
    for (const Directive* line : settings("add_header"))
        if (const std::string value = expanded(line->args[1]);
            !value.empty() && (succeeded || line->args.size() == 3))
            headers.emplace_back(line->args[0], value);
}

void NginxRequest::finish(http::Response response) {
    constexpr int closeWithoutAnswer = 444;
    const bool closes = status_ == closeWithoutAnswer;
    if (status_ == 0) status_ = response.status;
    response.status = status_;
    if (status_ == 204 && !proxyPass_) response.headers.clear();
    if (status_ == 204 || status_ == 304) response.body.clear();
    sent_ = request_.method == "HEAD" ? 0 : response.body.size();
    addHeaders(response.headers);
    if (closes)
        system_.reply(incoming_.ticket, {});
    else
        respond(system_, incoming_.ticket, request_, std::move(response));

    const std::string log = setting("access_log", "/var/log/nginx/access.log");
    if (log == "off") return;
    std::string format;
    for (const Directive* line : main_.find("http")->all("log_format"))
        if (const auto logs = settings("access_log");
            !logs.empty() && base::isAmong(line->args[0], logs[0]->args))
            for (const std::string& piece : std::span(line->args).subspan(1))
                if (!piece.starts_with("escape=")) format += piece;
    appendToLog(system_, log,
                withVariables(format.empty() ? combinedFormat : format, [&](std::string_view name) {
                    return variable(name).value_or("-");
                }) + '\n');
}

} // namespace maqueta::images
