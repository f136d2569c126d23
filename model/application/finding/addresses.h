// Finds server addresses in a text that a program reads: the value of a variable, an argument, a
// script or a configuration file.
//
// A false problem is worse than a missing arrow: `redis:7` is an image and `retries:3` a setting.
// So a doubtful text is a call only when a Service matches it. These forms are sure:
// * a URL, or a name that ends in .svc. In a file, a plain name also needs a written port, because
//   nginx defines upstreams there;
// * name:port under a key such as ADDR, HOST or URL, or as a whole value with a well-known port;
// * a bare name with a ..._PORT beside it, or as the whole value of a variable that ends in _HOST,
//   _HOSTNAME, _ADDR, _ADDRESS or _SERVER, unless it is a word such as "none" or "true".
//
// Keys such as LISTEN, NO_PROXY and IMAGE are skipped.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::application::finding {

struct Address {
    std::string host = {};
    std::int32_t port = 0;    // 0 when the text names none.
    bool portImplied = false; // The scheme gave the port.
    // The text can only be an address, so a missing Service is a problem. Any other text counts
    // only when a Service has this name and port.
    bool sure = false;
    std::size_t offset = 0;    // Where the host begins in the text.
    std::string portName = {}; // An SRV record names its port.
    std::string scheme = {};
};

enum class TextSort : std::uint8_t { Value, Command, File };

// `key` is the name of the variable whose value the text is, or empty.
std::vector<Address> addressesIn(std::string_view text, std::string_view key, TextSort sort);

// Returns 0 unless the text is a port number.
std::int32_t portNumberOf(std::string_view text);

// It is false for keys such as CORS_ORIGINS, whose addresses the program does not call.
bool mayNameServer(std::string_view key);
// It is true for keys such as DB_HOST, which can hold nothing else.
bool namesServer(std::string_view key);
// A server puts the value of FRONTEND_URL or OAUTH_CALLBACK_URL into links and CORS headers.
bool isForBrowsers(std::string_view key);
// The build of a front end puts the value of VITE_API_URL into its scripts.
bool isBuiltIntoPages(std::string_view key);

} // namespace maqueta::application::finding
