// How a web server maps a URL path to a file.
#pragma once

#include "images/programs/server.h"

namespace maqueta::images {

struct Page {
    enum class Kind : std::uint8_t {
        File,
        Missing,
        Forbidden,
        WithoutSlash, // a folder: redirect to the path with a slash
        WithoutIndex
    } kind = Kind::File;
    std::string path;
    std::string content = {};
};

// Removes "." and "..", so that no address leads out of the site, and keeps a slash at the end.
std::string plainAddress(const http::Request& request);
// A server that runs as root reads as the user `reader`: its own and world-readable files.
Page pageAt(System& system, std::string path, const Words& indexes, std::uint32_t reader);
// Returns the answer for a page that is no file. A folder is listed under the heading.
http::Response pageInstead(System& system, const Page& page, const std::string& address,
                           std::string_view heading);
http::Response pageOfStatus(int status);
std::string requestLine(const Incoming& incoming); // for the access log

} // namespace maqueta::images
