#include "images/programs/nginx_request.h"

#include "images/programs/site.h"
#include "images/repository.h"
#include "images/words.h"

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

bool isServerName(std::string_view host, std::string_view name) {
    return name.starts_with("*.") ? host.ends_with(name.substr(1)) : host == name;
}

// Returns the path of "location = /a", "location =/a" and "location /a".
std::string_view pathOfLocation(const Directive& location) {
    const std::string_view last = location.args.back();
    return last.substr(last.starts_with('=') ? 1 : 0);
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
    for (const Directive& upstream : main.find("http")->block)
        if (upstream.name == "upstream" && upstream.args[0] == target.host)
            for (const Directive& server : upstream.block)
                if (server.name == "server") servers.push_back(*addressIn(server.args[0]));
    return servers.empty() ? std::vector{target} : servers;
}

NginxRequest::NginxRequest(System& system, const Directive& main, const Incoming& incoming)
    : system_(system)
    , main_(main)
    , incoming_(incoming)
    , read_(requestIn(incoming))
    , request_(read_.value_or(http::Request{}))
    , address_(plainAddress(request_)) {
    chooseServer();
    chooseLocation();
}

void NginxRequest::chooseServer() {
    const std::string host = variable("host").value_or("");
    int best = 0;
    for (const Directive& server : main_.find("http")->block) {
        if (server.name != "server") continue;
        bool listens = !server.find("listen"), isDefault = false, isNamed = false;
        for (const Directive& line : server.block) {
            if (line.name == "listen" && addressIn(line.args[0])->port == incoming_.port) {
                listens = true;
                isDefault = isDefault || base::isAmong("default_server", line.args);
            }
            for (const std::string& name : line.args)
                isNamed = isNamed || (line.name == "server_name" && isServerName(host, name));
        }
        const int rank = !listens ? 0 : isNamed ? 3 : isDefault ? 2 : 1;
        if (rank > best) server_ = &server;
        best = std::max(best, rank);
    }
}

void NginxRequest::chooseLocation() {
    location_ = nullptr;
    if (!server_) return;
    for (const Directive& location : server_->block) {
        if (location.name != "location") continue;
        const std::string_view path = pathOfLocation(location);
        if (location.args[0].starts_with('=')) {
            if (address_ != path) continue;
            location_ = &location;
            return;
        }
        if (address_.starts_with(path) &&
            (!location_ || path.size() > pathOfLocation(*location_).size()))
            location_ = &location;
    }
}

const Directive* NginxRequest::blockWith(std::string_view name) const {
    for (const Directive* block : {location_, server_, main_.find("http")})
        if (block && block->find(name)) return block;
    return nullptr;
}

const Directive* NginxRequest::setting(std::string_view name) const {
    const Directive* block = blockWith(name);
    return block ? block->find(name) : nullptr;
}

std::string NginxRequest::expanded(std::string_view text) const {
    return withVariables(text, [&](std::string_view name) { return variable(name).value_or(""); });
}

std::optional<std::string> NginxRequest::variable(std::string_view name) const {
    const std::size_t mark = request_.target.find('?');
    if (name.starts_with("http_")) {
        std::string field(name.substr(name.find('_') + 1));
        std::ranges::replace(field, '_', '-');
        const std::string_view value = http::header(request_.headers, field);
        return value.empty() ? std::nullopt : std::optional(std::string(value));
    }
    if (name == "remote_addr") return incoming_.from;
    if (name == "time_local") return filledIn(system_, "%d/%b/%Y:%H:%M:%S +0000");
    if (name == "time_iso8601") return filledIn(system_, "%Y-%m-%dT%H:%M:%S+00:00");
    if (name == "request") return requestLine(incoming_);
    if (name == "request_method") return request_.method;
    if (name == "request_uri") return request_.target;
    if (name == "uri") return address_;
    if (name == "status") return std::to_string(status_);
    if (name == "body_bytes_sent") return std::to_string(sent_);
    if (name == "request_time") return "0.000";
    if (name == "hostname") return std::string(system_.hostname());
    if (name == "server_addr") return std::string(system_.address());
    if (name == "server_port") return std::to_string(incoming_.port);
    if (name == "server_protocol") return "HTTP/1.1";
    if (name == "scheme") return "http";
    if (name == "nginx_version") return versionOf(system_.image());
    if (name == "host") {
        const std::string_view host = http::header(request_.headers, "Host");
        return std::string(host.substr(0, host.find(':')));
    }
    if (name == "proxy_add_x_forwarded_for") {
        const std::optional<std::string> earlier = variable("http_x_forwarded_for");
        return earlier ? *earlier + ", " + incoming_.from : incoming_.from;
    }
    if (mark == std::string::npos || name == "remote_user") return std::nullopt;
    return name == "is_args" ? "?" : request_.target.substr(mark + 1);
}

std::optional<shell::Dial> NginxRequest::handle(std::size_t turn) {
    const Directive* atOnce =
        server_ && server_->find("return") ? server_->find("return") : setting("return");
    if (!read_)
        finish(failure(400));
    else if (atOnce)
        finish(returned(*atOnce));
    else if (const Directive* proxyPass = setting("proxy_pass"))
        return dialFor(*proxyPass, turn);
    else if (setting("stub_status"))
        finish({.headers = {{"Content-Type", "text/plain"}},
                .body = "Active connections: 1 \nserver accepts handled requests\n " +
                        std::to_string(turn) + ' ' + std::to_string(turn) + ' ' +
                        std::to_string(turn) + " \nReading: 0 Writing: 1 Waiting: 0 \n"});
    else
        finish(file());
    return std::nullopt;
}

shell::Dial NginxRequest::dialFor(const Directive& proxyPass, std::size_t turn) const {
    const Address target = targetOf(proxyPass);
    http::Request passed = request_;
    if (target.path)
        passed.target =
            *target.path +
            passed.target.substr(std::min(pathOfLocation(*location_).size(), passed.target.size()));
    const auto set = [&](const std::string& name, const std::string& value) {
        std::erase_if(passed.headers, [&](const auto& field) { return field.first == name; });
        if (!value.empty()) passed.headers.emplace(passed.headers.begin(), name, value);
    };
    set("Host", target.port == 80 ? target.host : target.host + ':' + std::to_string(target.port));
    if (const Directive* block = blockWith("proxy_set_header"))
        for (const Directive& line : block->block)
            if (line.name == "proxy_set_header") set(line.args[0], expanded(line.args[1]));
    const std::vector<Address> servers = serversBehind(main_, proxyPass);
    const Address& server = servers[turn % servers.size()];
    return {.host = server.host, .port = server.port, .bytes = http::spell(passed)};
}

void NginxRequest::passOn(const shell::DialResult& result) {
    using Fate = shell::DialResult::Fate;
    std::optional<http::Response> response = http::readResponse(result.bytes);
    if (result.fate == Fate::Answered && response) {
        std::erase_if(response->headers,
                      [](const auto& field) { return isListed(field.first, "Server Date"); });
        return finish(std::move(*response));
    }
    complain(
        result.fate == Fate::TimedOut
            ? "upstream timed out (110: Connection timed out) while connecting to upstream"
        : result.fate == Fate::Refused
            ? "connect() failed (111: Connection refused) while connecting to upstream"
            : "upstream prematurely closed connection while reading response header from upstream");
    finish(failure(result.fate == Fate::TimedOut ? 504 : 502));
}

http::Response NginxRequest::returned(const Directive& directive) const {
    constexpr int highestStatus = 999;
    const std::int64_t code = numberIn(directive.args[0]).value_or(302);
    const int status = static_cast<int>(std::min<std::int64_t>(code, highestStatus));
    const bool hasText = directive.args.size() > 1 || !numberIn(directive.args[0]);
    const std::string text = hasText ? expanded(directive.args.back()) : std::string();
    if (status / 100 == 3 || (status >= 400 && !hasText)) {
        http::Response page = builtInPage(status);
        if (hasText) page.headers.emplace_back("Location", text);
        return page;
    }
    const Directive* type = setting("default_type");
    return {status, {{"Content-Type", type ? type->args[0] : "text/plain"}}, text};
}

std::string NginxRequest::fileFor(const std::string& address) const {
    if (const Directive* alias = setting("alias"))
        return expanded(alias->args[0]) +
               address.substr(std::min(pathOfLocation(*location_).size(), address.size()));
    const Directive* root = setting("root");
    const std::string folder =
        shell::absolutePath("/etc/nginx", root ? expanded(root->args[0]) : "html");
    return folder == "/" ? address : folder + address;
}

http::Response NginxRequest::file() {
    if (const Directive* tries = setting("try_files")) {
        const auto found =
            std::find_if(tries->args.begin(), tries->args.end() - 1, [&](const std::string& one) {
                const auto stat = system_.files().stat(fileFor(expanded(one)));
                return stat && (stat->type == shell::FileType::Directory) == one.ends_with('/');
            });
        if (found->starts_with('='))
            return failure(shell::portNumber(found->substr(1)).value_or(404));
        if (*found != "$uri/") address_ = plainAddress({.target = '/' + expanded(*found)});
        if (found == tries->args.end() - 1) chooseLocation();
    }
    const Directive* index = setting("index");
    Page page =
        pageAt(system_, fileFor(address_), index ? index->args : Words{"index.html"}, nginxWorker);
    const std::string quoted = '"' + page.path + '"';
    switch (page.kind) {
    case Page::Kind::File: break;
    case Page::Kind::Missing:
        complain("open() " + quoted + " failed (" + numbered(shell::Errno::NoEntry) + ')');
        return failure(404);
    case Page::Kind::Forbidden:
        complain("open() " + quoted + " failed (" + numbered(shell::Errno::Denied) + ')');
        return failure(403);
    case Page::Kind::WithoutIndex:
        complain("directory index of " + quoted + " is forbidden");
        return failure(403);
    case Page::Kind::WithoutSlash: return returned({"return", {"301", "http://$http_host$uri/"}});
    }
    if (!isListed(request_.method, "GET HEAD")) return failure(405);
    std::string type(mediaTypeOf(page.path));
    if (const Directive* usual = setting("default_type"); type.empty())
        type = usual ? usual->args[0] : "text/plain";
    return {200, {{"Content-Type", type}}, std::move(page.content)};
}

http::Response NginxRequest::failure(int status) {
    const Directive* block = blockWith("error_page");
    if (!block) return builtInPage(status);
    for (const Directive& line : block->block) {
        if (line.name != "error_page" || std::ranges::count(line.args, std::to_string(status)) == 0)
            continue;
        address_ = line.args.back();
        chooseLocation();
        Page page = pageAt(system_, fileFor(address_), {}, nginxWorker);
        if (page.kind == Page::Kind::File)
            return {status, {{"Content-Type", "text/html"}}, std::move(page.content)};
    }
    return builtInPage(status);
}

http::Response NginxRequest::builtInPage(int status) const {
    const std::string title = (std::to_string(status) + ' ')
                                  .append(status == 405 ? "Not Allowed" : http::reasonOf(status));
    return {status,
            {{"Content-Type", "text/html"}},
            "<html>\r\n<head><title>" + title + "</title></head>\r\n<body>\r\n<center><h1>" +
                title + "</h1></center>\r\n<hr><center>" + serverName() +
                "</center>\r\n</body>\r\n</html>\r\n"};
}

std::string NginxRequest::serverName() const {
    const Directive* tokens = setting("server_tokens");
    return tokens && tokens->args[0] == "off" ? "nginx" : "nginx/" + versionOf(system_.image());
}

void NginxRequest::complain(const std::string& what) const {
    logOfNginx(system_, main_, "error",
               what +
                   expanded(R"(, client: $remote_addr, request: "$request", host: "$http_host")"));
}

void NginxRequest::finish(http::Response response) {
    status_ = response.status;
    sent_ = request_.method == "HEAD" ? 0 : response.body.size();
    response.headers.emplace(response.headers.begin(), "Server", serverName());
    if (const Directive* block = blockWith("add_header"))
        for (const Directive& line : block->block)
            if (line.name == "add_header" && (status_ < 400 || line.args.back() == "always"))
                response.headers.emplace_back(line.args[0], expanded(line.args[1]));
    respond(system_, incoming_.ticket, request_, std::move(response));

    const Directive* log = setting("access_log");
    if (log && log->args[0] == "off") return;
    std::string format;
    for (const Directive& line : main_.find("http")->block)
        if (line.name == "log_format" && log && log->args.size() > 1 &&
            line.args[0] == log->args[1])
            for (const std::string& piece : std::span(line.args).subspan(1))
                if (!piece.starts_with("escape=")) format += piece;
    appendToLog(system_, log ? log->args[0] : "/var/log/nginx/access.log",
                withVariables(format.empty() ? combinedFormat : format, [&](std::string_view name) {
                    return variable(name).value_or("-");
                }) + '\n');
}

} // namespace maqueta::images
