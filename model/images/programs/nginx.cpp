// The nginx process: its options, startup, signals and the files of its image.
#include "base/sentence.h"
#include "images/programs/nginx_request.h"
#include "images/programs/programs.h"
#include "images/roots.h"
#include "images/words.h"
#include "shell/applets/options.h"

#include <list>

namespace maqueta::images {
namespace {

using shell::Errno;

constexpr std::size_t mostProxied = 32;
constexpr std::size_t allServers = SIZE_MAX; // As ProxyAttempt::dialed, it gives status 502.

void forEachDirective(const Directive& block, std::string_view name,
                      const std::function<void(const Directive&)>& visit) {
    for (const Directive& line : block.block) {
        if (line.name == name) visit(line);
        forEachDirective(line, name, visit);
    }
}

class Nginx final : public Cloned<Nginx> {
public:
    bool catches(Signal signal) override {
        reloads_ = reloads_ || signal == Signal::Hup;
        return Server::catches(signal) || signal == Signal::Hup || signal == Signal::Usr1;
    }

private:
    struct Proxied {
        Incoming incoming;
        ProxyAttempt attempt;
        shell::Call call;
    };

    std::optional<Next> prepare(System& system) override {
        if (!config_.identity()) {
            if (const std::optional<int> status = begin(system)) return Next::exit(*status);
            // A port in use is detected before nginx becomes a daemon and writes its pid file.
            ports_ = portsOfConfig();
            for (const Port& port : ports_)
                if (base::isAmong(port.number, system.openPorts()))
                    return Next::exit(giveUp(system, port.number));
            if (const Directive* daemon = config_->find("daemon");
                !daemon || daemon->args[0] != "off")
                return Next::exit(system.fork(clone()) ? 0 : 1);
        }
        if (const std::optional<Next> next = lookUpUpstreams(system)) return next;
        const Errno why = system.files().write(pidFile(), std::to_string(system.pid()) + '\n');
        if (why != Errno::None) return Next::exit(die(system, failed("open", pidFile(), why)));
        system.use(0, 3 * mebibyte);
        return std::nullopt;
    }

    // Returns a status when the command is done without a server.
    std::optional<int> begin(System& system) {
        const shell::Options options(system, "v V t q s: c: g:");
        if (!options) return options.status;
        if (!options.operands.empty())
            return system.fail("invalid option: \"" + options.operands[0] + '"');
        if (options.has("v") || options.has("V")) {
            system.err(filledIn(system, "nginx version: nginx/{version}\n"));
            return 0;
        }
        path_ = shell::absolutePath("/etc/nginx", options.value("c", "nginx.conf"));
        globals_ = options.value("g");
        std::optional<int> status = load(system);
        if (!status && options.has("s")) return signalMaster(system, options.value("s"));
        if (!status) status = makeFiles(system);
        if (!options.has("t") || status > 1) return status;
        if (status) return system.fail("configuration file " + path_ + " test failed");
        if (options.has("q")) return 0;
        system.fail("the configuration file " + path_ + " syntax is ok");
        return system.fail("configuration file " + path_ + " test is successful", 0);
    }

    std::optional<int> load(System& system) {
        NginxConfig read = readNginxConfig(system, path_, globals_);
        if (!read.unknown.empty()) return system.unknown(read.unknown);
        if (!read.error.empty()) return die(system, read.error);
        config_.write() = std::move(read.main);
        return std::nullopt;
    }

    std::optional<int> makeFiles(System& system) const {
        if (system.user().uid != 0 && config_->find("user"))
            system.fail("[warn] the \"user\" directive makes sense only if the master process runs "
                        "with super-user privileges, ignored");
        const Directive* web = config_->find("http");
        if (!web) return std::nullopt;
        const Directive* named = web->find("client_body_temp_path");
        const std::string folder = named ? named->args[0] : "/var/cache/nginx/client_temp";
        if (const Errno why = system.files().makeDirectory(folder);
            why != Errno::None && why != Errno::Exists)
            return die(system, failed("mkdir", folder, why));
        std::optional<int> status;
        for (const char* kind : {"error_log", "access_log"})
            forEachDirective(*config_, kind, [&](const Directive& log) {
                if (status || log.args[0] == "off" || log.args[0].starts_with("syslog:")) return;
                if (const Errno why = appendToLog(system, log.args[0], {}); why != Errno::None)
                    status = die(system, failed("open", log.args[0], why));
            });
        return status;
    }

    int signalMaster(System& system, const std::string& name) const {
        if (!isListed(name, "reload stop quit reopen"))
            return system.fail("invalid option: \"-s " + name + '"');
        const shell::Expected<std::string> text = system.files().read(pidFile());
        if (!text) return system.fail("[error] " + failed("open", pidFile(), text.error));
        logOfNginx(system, *config_, "notice", "signal process started");
        const shell::Pid master = shell::portNumber(text->substr(0, text->find('\n'))).value_or(0);
        const Errno why = system.kill(master, name == "reload" ? Signal::Hup
                                              : name == "stop" ? Signal::Term
                                              : name == "quit" ? Signal::Quit
                                                               : Signal::Usr1);
        return why == Errno::None ? 0
                                  : system.fail("[alert] kill() failed (" + numbered(why) + ')');
    }

    // nginx does not start while the name of a server behind it is unknown.
    std::optional<Next> lookUpUpstreams(System& system) {
        Words hosts;
        forEachDirective(*config_, "proxy_pass", [&](const Directive& pass) {
            for (const Address& server : serversBehind(*config_, pass))
                hosts.push_back(server.host);
        });
        for (; lookedUp_ < hosts.size(); ++lookedUp_, lookUp_.reset()) {
            const std::string& host = hosts[lookedUp_];
            if (!lookUp_) lookUp_.emplace(shell::Dial{shell::Dial::Kind::LookUp, host});
            if (!hasEnded(system, *lookUp_)) return lookUp_->wait();
            if (lookUp_->result.fate != shell::DialResult::Fate::NoSuchName) continue;
            if (base::contains(host, '.') && !base::contains(host, ".svc"))
                return Next::exit(system.unknown(MAQUETA_TEXT("Remarks", "the host ") + host));
            return Next::exit(die(system, "host not found in upstream \"" + host + '"'));
        }
        return std::nullopt;
    }

    std::vector<Port> portsOfConfig() const {
        std::vector<Port> ports;
        const auto add = [&](const Address& address) {
            const bool loopback = isListed(address.host, "127.0.0.1 localhost ::1");
            const auto known = std::ranges::find(ports, address.port, &Port::number);
            if (known == ports.end())
                ports.push_back({address.port, loopback});
            else if (!loopback)
                known->loopbackOnly = false;
        };
        forEachDirective(*config_, "listen",
                         [&](const Directive& line) { add(*addressIn(line.args[0])); });
        forEachDirective(*config_, "server", [&](const Directive& server) {
            if (server.args.empty() && !server.find("listen")) add({"*", 80});
        });
        return ports;
    }

    void announce(System& system) override {
        system.setTitle(
            shell::Words(1, "nginx: master process " + base::joined(system.args(), " ")));
        notice(system, "using the \"epoll\" event method");
        notice(system, filledIn(system, "nginx/{version}"));
        notice(system, "start worker processes");
    }

    int giveUp(System& system, std::uint16_t port) override {
        die(system, "bind() to 0.0.0.0:" + std::to_string(port) + " failed (" +
                        numbered(Errno::AddressInUse) + ')');
        return die(system, "still could not bind()");
    }

    void serve(System& system, const Incoming& incoming) override {
        answer(system, incoming, {++requests_, proxied_.size() < mostProxied ? 0 : allServers});
    }

    void answer(System& system, const Incoming& incoming, const ProxyAttempt& attempt) {
        if (auto call = NginxRequest(system, *config_, incoming, attempt).handle())
            proxied_.push_back({incoming, {attempt.turn, attempt.dialed + 1}, std::move(*call)});
    }

    sim::Time tend(System& system) override {
        if (std::exchange(reloads_, false)) reload(system);
        if (worker_ == 0 || system.reap(worker_)) {
            worker_ = system.fork(std::make_unique<IdleWorker>("nginx: worker process", 101)).value;
            if (worker_ != 0) notice(system, "start worker process " + std::to_string(worker_));
        }
        sim::Time until = sim::Time::never();
        for (auto one = proxied_.begin(); one != proxied_.end();) {
            if (hasEnded(system, one->call)) {
                one->attempt.result = one->call.result;
                answer(system, one->incoming, one->attempt);
                one = proxied_.erase(one);
            } else {
                until = std::min(until, (one++)->call.wait().until);
            }
        }
        return until;
    }

    // With a faulty configuration it goes on as it was.
    void reload(System& system) {
        notice(system, "signal 1 (SIGHUP) received, reconfiguring");
        const sim::Cow<Directive> old = config_;
        if (load(system)) return;
        for (const Proxied& one : std::exchange(proxied_, {}))
            NginxRequest(system, *old, one.incoming, {0, allServers}).handle();
        for (const Port& port : ports_) system.stopListening(port.number);
        ports_ = portsOfConfig();
        openPorts(system);
        if (worker_ != 0) system.kill(worker_, Signal::Term);
    }

    int stop(System& system, Signal signal) override {
        notice(system, signal == Signal::Quit  ? "signal 3 (SIGQUIT) received, shutting down"
                       : signal == Signal::Int ? "signal 2 (SIGINT) received, exiting"
                                               : "signal 15 (SIGTERM) received, exiting");
        notice(system, "exit");
        if (worker_ != 0) system.kill(worker_, Signal::Term);
        system.files().remove(pidFile());
        return 0;
    }

    std::string pidFile() const {
        const Directive* pid = config_->find("pid");
        return pid ? pid->args[0] : "/var/run/nginx.pid";
    }
    void notice(System& system, std::string_view what) const {
        logOfNginx(system, *config_, "notice", what);
    }
    int die(System& system, const std::string& why) const {
        logOfNginx(system, *config_, "emerg", why);
        system.err("nginx: [emerg] " + why + '\n');
        return 1;
    }
    static std::string failed(const std::string& call, const std::string& path, Errno why) {
        return call + "() \"" + path + "\" failed (" + numbered(why) + ')';
    }

    sim::Cow<Directive> config_;
    std::string path_;
    std::string globals_;
    std::size_t lookedUp_ = 0;
    std::optional<shell::Call> lookUp_;
    std::list<Proxied> proxied_; // Grows while tend() goes through it.
    std::size_t requests_ = 0;
    shell::Pid worker_ = 0;
    bool reloads_ = false;
};

// The image makes a file of conf.d from each template, with the values of the variables in it.
void fillTemplates(System& system) {
    constexpr std::string_view ending = ".template";
    shell::FileSystem files = system.files();
    for (const std::string& name : files.list("/etc/nginx/templates").value) {
        if (!name.ends_with(ending)) continue;
        const std::string from = "/etc/nginx/templates/" + name;
        const std::string to = "/etc/nginx/conf.d/" + name.substr(0, name.size() - ending.size());
        system.out(("20-envsubst-on-templates.sh: Running envsubst on " + from)
                       .append(" to ")
                       .append(to) += '\n');
        files.write(to, withVariables(files.read(from).value, [&](std::string_view variable) {
                        const std::string* value = system.environment().find(variable);
                        return value ? std::optional(*value) : std::nullopt;
                    }));
    }
}

int enterNginx(System& system) {
    const Words command = shell::wordsFrom(system.args(), 1);
    if (!command.empty() && isListed(command[0], "nginx nginx-debug") && isAtLeast(system, 1, 18)) {
        if (!system.files().list("/docker-entrypoint.d").value.empty())
            return system.unknown(MAQUETA_TEXT("Remarks", "the scripts in /docker-entrypoint.d"));
        const auto tell = [&](const std::string& what) {
            if (system.environment().value("NGINX_ENTRYPOINT_QUIET_LOGS").empty())
                system.out("/docker-entrypoint.sh: " + what + '\n');
        };
        tell("/docker-entrypoint.d/ is not empty, will attempt to perform configuration");
        tell("Looking for shell scripts in /docker-entrypoint.d/");
        fillTemplates(system);
        tell("Configuration complete; ready for start up");
    }
    return becomeCommand(system, command);
}

void addNginxSite(shell::ImageFiles& files, const std::string& opening, const std::string& port) {
    addFile(files, "/etc/nginx/nginx.conf", opening + R"(worker_processes auto;
error_log /var/log/nginx/error.log notice;

events {
    worker_connections 1024;
}

http {
    include /etc/nginx/mime.types;
    default_type application/octet-stream;
    log_format main '$remote_addr - $remote_user [$time_local] "$request" $status '
                    '$body_bytes_sent "$http_referer" "$http_user_agent" "$http_x_forwarded_for"';
    access_log /var/log/nginx/access.log main;
    keepalive_timeout 65;

    include /etc/nginx/conf.d/*.conf;
}
)");
    addFile(files, "/etc/nginx/mime.types", std::string(http::mediaTypes));
    addFile(files, "/etc/nginx/conf.d/default.conf", "server {\n    listen " + port + R"(;
    server_name localhost;

    location / {
        root /usr/share/nginx/html;
        index index.html index.htm;
    }

    error_page 500 502 503 504 /50x.html;
}
)");
    addFile(files, "/usr/share/nginx/html/index.html", R"(<!DOCTYPE html>
<html>
<head>
<title>Welcome to nginx!</title>
</head>
<body>
<h1>Welcome to nginx!</h1>
<p>Your request has reached a web server, and the server has answered.</p>
<p>It serves the folder /usr/share/nginx/html. Put an index.html there to replace this page.</p>
</body>
</html>
)");
    addFile(files, "/usr/share/nginx/html/50x.html",
            "<!DOCTYPE html>\n<title>Error</title>\n<h1>An error occurred.</h1>\n"
            "<p>The server could not get this page. Its log of errors says why.</p>\n");
    addLink(files, "/var/log/nginx/access.log", "/dev/stdout");
    addLink(files, "/var/log/nginx/error.log", "/dev/stderr");
}

} // namespace

std::vector<shell::Applet> nginxPrograms() {
    return {{"nginx", shell::started<Nginx>}, {"nginx-entrypoint", enterNginx}};
}

void addNginxFiles(shell::ImageFiles& files) {
    addNginxSite(files, "user nginx;\npid /var/run/nginx.pid;\n", "80");
}

void addUnprivilegedNginxFiles(shell::ImageFiles& files) {
    addNginxSite(files, "pid /tmp/nginx.pid;\n", "8080");
    std::string& config = files["/etc/nginx/nginx.conf"].content;
    config.insert(config.find("    keepalive"), "    client_body_temp_path /tmp/client_temp;\n");
}

} // namespace maqueta::images
