// Handles one request according to nginx's configuration. It lives for one step.
#pragma once

#include "images/programs/nginx_config.h"

namespace maqueta::images {

// Appends to the log at this path, which is a link to the container's log unless a volume hides it.
shell::Errno appendToLog(System& system, std::string_view path, std::string_view line);
// Writes one line to the log of errors, where the configuration asks for that level.
void logOfNginx(System& system, const Directive& main, std::string_view level,
                std::string_view what);
// Returns the servers to which a proxy_pass leads: those of an upstream, or the one that it names.
std::vector<Address> serversBehind(const Directive& main, const Directive& proxyPass);

class NginxRequest {
public:
    NginxRequest(System& system, const Directive& main, const Incoming& incoming);

    // Answers, or returns the connection that must be made first. `turn` picks the upstream server.
    std::optional<shell::Dial> handle(std::size_t turn);
    void passOn(const shell::DialResult& result);

private:
    void chooseServer();
    void chooseLocation();
    const Directive* blockWith(std::string_view name) const; // The innermost one counts.
    const Directive* setting(std::string_view name) const;
    std::string expanded(std::string_view text) const;
    std::optional<std::string> variable(std::string_view name) const;
    std::string fileFor(const std::string& address) const;
    shell::Dial dialFor(const Directive& proxyPass, std::size_t turn) const;
    http::Response returned(const Directive& directive) const;
    http::Response file();
    http::Response failure(int status);
    http::Response builtInPage(int status) const;
    std::string serverName() const;
    void complain(const std::string& what) const;
    void finish(http::Response response);

    System& system_;
    const Directive& main_;
    const Incoming& incoming_;
    std::optional<http::Request> read_;
    http::Request request_;
    std::string address_;
    const Directive* server_ = nullptr;
    const Directive* location_ = nullptr;
    int status_ = 0;
    std::size_t sent_ = 0;
};

} // namespace maqueta::images
