// Apache httpd, alone and with a PHP application whose pages are not simulated.
#include "base/sentence.h"
#include "base/strings.h"
#include "images/catalogue.h"
#include "images/programs/programs.h"
#include "images/programs/site.h"
#include "images/repository.h"
#include "images/roots.h"

namespace maqueta::images {
namespace {

constexpr std::string_view apacheConfigPath = "/usr/local/apache2/conf/httpd.conf";
constexpr std::string_view apacheConfig = R"(ServerRoot "/usr/local/apache2"
Listen 80
User www-data
DocumentRoot "/usr/local/apache2/htdocs"
DirectoryIndex index.html
ErrorLog /proc/self/fd/2
CustomLog /proc/self/fd/1 common
)";
constexpr std::uint32_t apacheWorker = 33;

class Apache final : public Cloned<Apache> {
public:
    bool catches(Signal signal) override {
        return Server::catches(signal == Signal::Winch ? Signal::Term : signal) ||
               signal == Signal::Hup;
    }

private:
    std::optional<Next> prepare(System& system) override {
        const std::string name(system.name());
        hasPhp_ = name == "apache2-foreground";
        const shell::Options options(system, "v D:");
        if (!options) return Next::exit(options.status);
        if (options.has("v")) {
            system.out("Server version: " + product(system) + '\n');
            return Next::exit(0);
        }
        if (name == "httpd" && options.value("D") != "FOREGROUND")
            return Next::exit(system.unknown(MAQUETA_TEXT("Remarks", "httpd in the background")));
        if (hasPhp_ ? bool(system.files().stat("/etc/apache2"))
                    : system.files().read(apacheConfigPath).value != apacheConfig)
            return Next::exit(
                system.unknown(MAQUETA_TEXT("Remarks", "this configuration of Apache")));
        if (system.files().stat("/usr/local/apache2/logs")) {
            const shell::Errno why =
                system.files().write("/usr/local/apache2/logs/httpd.pid", "1\n");
            if (why != shell::Errno::None) {
                system.err('(' + base::replaced(numbered(why), ": ", ")") +
                           ": AH00099: could not create /usr/local/apache2/logs/httpd.pid\n");
                return Next::exit(1);
            }
        }
        if (repositoryOf(system.image())->names == "wordpress") installWordpress(system);
        system.setTitle({hasPhp_ ? "apache2" : "httpd", "-DFOREGROUND"});
        system.use(0, (hasPhp_ ? 24 : 6) * mebibyte);
        ports_ = {{80}};
        return std::nullopt;
    }

    static void installWordpress(System& system) {
        shell::FileSystem files = system.files();
        if (files.stat("index.php")) return;
        system.err("WordPress not found in /var/www/html - copying now...\n");
        for (const char* name : {"index.php", "wp-config.php", "wp-login.php"})
            files.write(name, "<?php // The model has none of the code of WordPress.\n");
        for (const char* name : {"wp-admin", "wp-content", "wp-includes"})
            files.makeDirectory(name);
        system.err("Complete! WordPress has been successfully copied to /var/www/html\n");
    }

    std::string product(System& system) const {
        return hasPhp_ ? "Apache/2.4 (Debian)" : filledIn(system, "Apache/{version} (Unix)");
    }
    static void notice(System& system, const std::string& what) {
        system.err(filledIn(system, "[%a %b %d %H:%M:%S.%6N %Y] [core:notice] [pid {pid}] ") +
                   what + '\n');
    }

    void announce(System& system) override {
        system.err(
            "AH00558: " + system.args()[0] +
            ": Could not reliably determine the server's fully qualified domain name, using " +
            std::string(system.address()) +
            ". Set the 'ServerName' directive globally to suppress this message\n");
        notice(system, "AH00489: " + product(system) + " configured -- resuming normal operations");
        notice(system, "AH00094: Command line: '" + system.args()[0] + " -D FOREGROUND'");
    }

    int giveUp(System& system, std::uint16_t /*port*/) override {
        system.err(
            "(98)Address already in use: AH00072: make_sock: could not bind to address 0.0.0.0:80\n"
            "no listening sockets available, shutting down\n");
        return 1;
    }

    http::Response answer(System& system, const http::Request& request) const {
        const std::string address = plainAddress(request);
        Page page =
            pageAt(system, (hasPhp_ ? "/var/www/html" : "/usr/local/apache2/htdocs") + address,
                   hasPhp_ ? Words{"index.php", "index.html"} : Words{"index.html"}, apacheWorker);
        if (page.kind == Page::Kind::File && !(hasPhp_ && page.path.ends_with(".php"))) {
            http::Response response{.body = std::move(page.content)};
            if (const std::string_view type = http::mediaTypeOf(page.path); !type.empty())
                response.headers.emplace_back("Content-Type", type);
            return response;
        }
        return hasPhp_ ? standInPage(system.hostname(), system.image())
                       : pageInstead(system, page, address, "Index of ");
    }

    void serve(System& system, const Incoming& incoming) override {
        const std::optional<http::Request> request = http::readRequest(incoming.bytes);
        http::Response response = request ? answer(system, *request) : pageOfStatus(400);
        response.headers.emplace(response.headers.begin(), "Server", product(system));
        system.out(incoming.from + filledIn(system, " - - [%d/%b/%Y:%H:%M:%S +0000] \"") +
                   requestLine(incoming) + "\" " + std::to_string(response.status) + ' ' +
                   std::to_string(response.body.size()) + '\n');
        respond(system, incoming.ticket, request.value_or(http::Request{}), std::move(response));
    }

    int stop(System& system, Signal /*signal*/) override {
        notice(system, "AH00492: caught SIGWINCH, shutting down gracefully");
        return 0;
    }

    bool hasPhp_ = false;
};

} // namespace

std::vector<shell::Applet> apachePrograms() {
    return {{"apache", shell::started<Apache>}};
}

void addApacheFiles(shell::ImageFiles& files) {
    addFile(files, apacheConfigPath, std::string(apacheConfig));
    addFile(files, "/usr/local/apache2/htdocs/index.html",
            "<html><body><h1>It works!</h1></body></html>\n");
}

} // namespace maqueta::images
