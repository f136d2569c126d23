#include "shell/net/http.h"
#include "shell/applets/words.h"

#include <algorithm>

namespace maqueta::shell::http {
namespace {

bool sameHeaderName(std::string_view one, std::string_view other) {
    return one.size() == other.size() && base::lowerCase(one) == base::lowerCase(other);
}

// Takes what stands before the separator off the front, and the separator with it.
std::string_view takeUntil(std::string_view& rest, char separator) {
    const auto [taken, after] = base::cut(rest, separator);
    rest = after;
    return base::trimmed(taken);
}

// People write messages with echo, so a line may end without a carriage return.
void readAfterFirstLine(std::string_view rest, Headers& headers, std::string& body) {
    constexpr size_t mostHeaders = 100;
    for (auto line = takeUntil(rest, '\n'); !line.empty(); line = takeUntil(rest, '\n')) {
        const std::string_view name = takeUntil(line, ':');
        if (headers.size() < mostHeaders) headers.emplace_back(name, base::trimmed(line));
    }
    body = rest.substr(
        0, base::wholeNumber<size_t>(header(headers, "Content-Length")).value_or(rest.npos));
}

void addIfMissing(Headers& headers, std::string_view name, std::string value) {
    if (header(headers, name).empty()) headers.emplace_back(name, std::move(value));
}

std::string spellHead(std::string firstLine, const Headers& headers) {
    for (const auto& [name, value] : headers)
        firstLine.append("\r\n").append(name).append(": ").append(value);
    return firstLine.append("\r\n\r\n");
}

} // namespace

std::string_view header(const Headers& headers, std::string_view name) {
    for (const auto& [own, value] : headers)
        if (sameHeaderName(own, name)) return value;
    return {};
}

void setHeader(Headers& headers, std::string_view name, std::string value) {
    const auto found = std::ranges::find_if(
        headers, [&](const auto& one) { return sameHeaderName(one.first, name); });
    if (found == headers.end())
        headers.emplace_back(name, std::move(value));
    else
        found->second = std::move(value);
}

std::string Request::path() const {
    const std::string_view coded = std::string_view(target).substr(0, target.find_first_of("?#"));
    std::string plain;
    for (size_t at = 0; at < coded.size(); ++at) {
        const bool escaped = coded[at] == '%' && at + 2 < coded.size();
        if (const auto byte =
                base::wholeNumber<std::uint8_t>(escaped ? coded.substr(at + 1, 2) : "", 16)) {
            plain += static_cast<char>(*byte);
            at += 2;
        } else {
            plain += coded[at];
        }
    }
    return plain;
}

std::string_view reasonOf(int status) {
    static constexpr std::pair<int, std::string_view> reasons[] = {
        {100, "Continue"},
        {101, "Switching Protocols"},
        {200, "OK"},
        {201, "Created"},
        {202, "Accepted"},
        {204, "No Content"},
        {206, "Partial Content"},
        {301, "Moved Permanently"},
        {302, "Found"},
        {303, "See Other"},
        {304, "Not Modified"},
        {307, "Temporary Redirect"},
        {308, "Permanent Redirect"},
        {400, "Bad Request"},
        {401, "Unauthorized"},
        {403, "Forbidden"},
        {404, "Not Found"},
        {405, "Method Not Allowed"},
        {408, "Request Timeout"},
        {409, "Conflict"},
        {410, "Gone"},
        {413, "Request Entity Too Large"},
        {415, "Unsupported Media Type"},
        {418, "I'm a teapot"},
        {422, "Unprocessable Entity"},
        {429, "Too Many Requests"},
        {500, "Internal Server Error"},
        {501, "Not Implemented"},
        {502, "Bad Gateway"},
        {503, "Service Unavailable"},
        {504, "Gateway Timeout"}};
    for (const auto& [code, reason] : reasons)
        if (code == status) return reason;
    return {};
}

std::string spell(const Request& request) {
    Headers headers = request.headers;
    if (!request.body.empty())
        addIfMissing(headers, "Content-Length", std::to_string(request.body.size()));
    return spellHead(request.method + " " + request.target + " HTTP/1.1", headers) + request.body;
}

std::string spell(const Response& response, bool withBody) {
    Headers headers = response.headers;
    addIfMissing(headers, "Content-Length", std::to_string(response.body.size()));
    addIfMissing(headers, "Connection", "close");
    const std::string head = spellHead(
        ("HTTP/1.1 " + std::to_string(response.status) + " ").append(reasonOf(response.status)),
        headers);
    return withBody ? head + response.body : head;
}

std::optional<Request> readRequest(std::string_view bytes) {
    std::string_view line = takeUntil(bytes, '\n');
    Request request;
    request.method = takeUntil(line, ' ');
    request.target = takeUntil(line, ' ');
    const bool capitals = std::ranges::all_of(request.method, base::isUpper);
    // The first HTTP named no version, and people still type "GET /" into nc.
    if (!capitals || !request.target.starts_with('/') ||
        !(line.empty() || line.starts_with("HTTP/")))
        return std::nullopt;
    readAfterFirstLine(bytes, request.headers, request.body);
    return request;
}

std::optional<Response> readResponse(std::string_view bytes) {
    std::string_view line = takeUntil(bytes, '\n');
    const bool isHttp = takeUntil(line, ' ').starts_with("HTTP/");
    Response response{base::wholeNumber<int>(takeUntil(line, ' ')).value_or(0)};
    if (!isHttp || response.status < 100 || response.status > 999) return std::nullopt;
    readAfterFirstLine(bytes, response.headers, response.body);
    return response;
}

std::string_view mediaTypeOf(std::string_view path) {
    for (const std::string_view line : base::wordsOf(mediaTypes, "{;")) {
        const auto [type, endings] = base::cut(base::trimmed(line), ' ');
        if (base::isListed(path.substr(path.rfind('.') + 1), endings)) return type;
    }
    return {};
}

std::string percentEncoded(std::string_view plain, std::string_view kept) {
    std::string coded;
    for (const char c : plain) {
        if (base::isLetter(c) || base::isDigit(c) || tools::isAmong(c, kept))
            coded += c;
        else
            coded += '%' + base::upperCase(tools::inRadix(c & 0xff, 16, 2));
    }
    return coded;
}

std::string escapeHtml(std::string_view text) {
    std::string safe;
    for (const char c : text) {
        switch (c) {
        case '&': safe += "&amp;"; break;
        case '<': safe += "&lt;"; break;
        case '>': safe += "&gt;"; break;
        case '"': safe += "&quot;"; break;
        case '\'': safe += "&#39;"; break;
        default: safe += c;
        }
    }
    return safe;
}

} // namespace maqueta::shell::http
