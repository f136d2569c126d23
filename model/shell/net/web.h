// wget and curl share these: addresses on the web, and what they do with requests and responses.
#pragma once

#include "shell/net/call.h"
#include "shell/net/http.h"

namespace maqueta::shell {

struct Url {
    std::string scheme = "http";
    std::string account; // It is "user:password", or empty.
    std::string host;
    std::string authority;  // It is the host, with the port where one was written.
    std::uint16_t port = 0; // It is 0 for one that is no number.
    std::string target = "/";

    explicit Url(std::string_view text = {});
    bool tls() const { return scheme == "https"; }
    bool isWeb() const { return scheme == "http" || tls(); }
    std::string text() const { return scheme + "://" + authority + target; }
    std::string fileName() const; // It is empty when the path ends in a slash.
    Url after(std::string_view location) const;
};

// Takes lines as people give them, "Name: value". One without a value removes the header.
void setHeaders(http::Request& request, const Words& lines);
void setAccount(http::Request& request, std::string_view account);
Dial dialFor(const Url& url, const http::Request& request);
bool isRedirect(const http::Response& response);
// Returns the status line and the headers as they came, each line between the two texts.
std::string headOf(std::string_view bytes, std::string_view before, std::string_view after);
// No image trusts the certificates that are made inside a cluster.
bool hasPublicCertificate(const http::Response& response);
// A script may depend on a file from the internet, and the model has only a page for it.
void admitMissingDownload(System& system, const Url& url, const http::Response& response);
// It reaches devices too, and "-" is the standard output.
Errno saveTo(System& system, const std::string& path, std::string_view bytes,
             OpenMode mode = OpenMode::Truncate);

} // namespace maqueta::shell
