// Programs speak HTTP/1.1 as text, with one request for each connection.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace maqueta::shell::http {

using Headers = std::vector<std::pair<std::string, std::string>>;
// Returns its value, whatever the case of its name. It is empty when there is none.
std::string_view header(const Headers& headers, std::string_view name);
void setHeader(Headers& headers, std::string_view name, std::string value);

// The page that stands in for the internet names this as its Server.
inline constexpr std::string_view internetServer = "model of the internet";

struct Request {
    std::string method = "GET";
    std::string target = "/"; // It has the path and the query.
    Headers headers = {};
    std::string body = {};

    std::string path() const; // It is decoded, and has no query.
};

struct Response {
    int status = 200;
    Headers headers = {};
    std::string body = {};
};

std::string_view reasonOf(int status); // It is "Not Found" for 404.

// These add Content-Length where it is missing. A response also says "Connection: close".
std::string spell(const Request& request);
std::string spell(const Response& response, bool withBody = true);
// These return nothing for what is not HTTP.
std::optional<Request> readRequest(std::string_view bytes);
std::optional<Response> readResponse(std::string_view bytes);

// Makes a text safe to stand in a page.
std::string escapeHtml(std::string_view text);

} // namespace maqueta::shell::http
