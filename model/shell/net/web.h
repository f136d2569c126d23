// URLs and HTTP helpers that wget and curl share.
//
// TLS is only a flag, and nothing is encrypted. curl and GNU's wget refuse a server inside the
// cluster unless they get a certificate file, which they do not read, or are told not to check.
#pragma once

#include "shell/net/call.h"
#include "shell/net/http.h"

namespace maqueta::shell {

struct Url {
    std::string scheme = "http";
    std::string account; // "user:password", or empty
    std::string host;
    std::string authority;  // the host, with the port if one was written
    std::uint16_t port = 0; // 0 if it is not a number
    std::string target = "/";

    explicit Url(std::string_view text = {});
    bool tls() const { return scheme == "https"; }
    bool isWeb() const { return scheme == "http" || tls(); }
    std::string text() const { return scheme + "://" + authority + target; }
    std::string fileName() const; // empty when the path ends in a slash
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
// The model has one page for the whole internet. Fetching any other file is System::unknown(),
// because a script may depend on its content.
void admitMissingDownload(System& system, const Url& url, const http::Response& response);
// Also writes to devices, and "-" is the standard output.
Errno saveTo(System& system, const std::string& path, std::string_view bytes,
             OpenMode mode = OpenMode::Truncate);

} // namespace maqueta::shell
