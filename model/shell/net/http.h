// Programs speak HTTP/1.1 as text, with one request for each connection.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace maqueta::shell::http {

using Headers = std::vector<std::pair<std::string, std::string>>;
// Returns a header's value, or an empty text. Case in the name is ignored.
std::string_view header(const Headers& headers, std::string_view name);
void setHeader(Headers& headers, std::string_view name, std::string value);

// The Server header of the page that stands in for the internet.
inline constexpr std::string_view internetServer = "model of the internet";

struct Request {
    std::string method = "GET";
    std::string target = "/"; // path and query
    Headers headers = {};
    std::string body = {};

    std::string path() const; // decoded, without the query
};

struct Response {
    int status = 200;
    Headers headers = {};
    std::string body = {};
};

std::string_view reasonOf(int status); // "Not Found" for 404

// Both add Content-Length where it is missing. A response also says "Connection: close".
std::string spell(const Request& request);
std::string spell(const Response& response, bool withBody = true);
// Both return nothing for what is not HTTP.
std::optional<Request> readRequest(std::string_view bytes);
std::optional<Response> readResponse(std::string_view bytes);

// In the form of nginx's mime.types.
inline constexpr std::string_view mediaTypes = R"(types {
    text/html html htm;
    text/css css;
    text/xml xml;
    text/plain txt;
    application/javascript js;
    application/json json;
    application/pdf pdf;
    image/gif gif;
    image/jpeg jpeg jpg;
    image/png png;
    image/svg+xml svg;
    image/x-icon ico;
}
)";
// Empty for an unknown extension.
std::string_view mediaTypeOf(std::string_view path);

// Letters and digits are always kept.
std::string percentEncoded(std::string_view plain, std::string_view kept);
// Makes a text safe to stand in a page.
std::string escapeHtml(std::string_view text);

} // namespace maqueta::shell::http
