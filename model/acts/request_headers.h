// Works on the bytes of an HTTP request that a ConnectToPod carries, and changes no other byte.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::cluster {

// Whether the first line is that of an HTTP request.
bool isHttpRequest(std::string_view bytes);
// A browser adds these by itself, with the logins of every program on localhost.
bool isCredentialHeader(std::string_view name);

struct FilteredRequest {
    std::string bytes;
    std::vector<std::string> dropped = {}; // The names of the headers, as they were spelt.
};
// What follows the first request is cut off, because a connection carries one. Bytes that are not
// HTTP stay as they are.
FilteredRequest withoutHeaders(std::string_view request,
                               const std::function<bool(std::string_view name)>& drops);

} // namespace maqueta::cluster
