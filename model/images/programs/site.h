// A web server finds the file for an address in this way.
#pragma once

#include "images/programs/server.h"

namespace maqueta::images {

struct Page {
    enum class Kind : std::uint8_t {
        File,
        Missing,
        Forbidden,
        WithoutSlash, // It is a folder, and the client is sent to the address with the slash.
        WithoutIndex
    } kind = Kind::File;
    std::string path;
    std::string content = {};
};

// Removes "." and "..", so that no address leads out of the site, and keeps a slash at the end.
std::string plainAddress(const http::Request& request);
// A server of root reads as `reader`, who may read what anybody may, and its own files.
Page pageAt(System& system, std::string path, const Words& indexes, std::uint32_t reader);
// Returns the answer for a page that is no file. A folder is listed under the heading.
http::Response pageInstead(System& system, const Page& page, const std::string& address,
                           std::string_view heading);
http::Response pageOfStatus(int status);
std::string requestLine(const Incoming& incoming); // A log shows it.
// It is empty for a name whose ending says nothing.
std::string_view mediaTypeOf(std::string_view path);

} // namespace maqueta::images
