#include "acts/request_headers.h"

#include "base/strings.h"

#include <algorithm>
#include <charconv>

namespace maqueta::cluster {
namespace {

// Takes the first line off `rest`, with its line break.
std::string_view takeRequestLine(std::string_view& rest) {
    const std::string_view line = rest.substr(0, std::min(rest.find('\n'), rest.size() - 1) + 1);
    rest.remove_prefix(line.size());
    return line;
}

bool isBlankLine(std::string_view line) {
    return line.find_first_not_of("\r\n") == std::string_view::npos;
}

// Servers ignore empty lines before a request.
std::string_view fromFirstLine(std::string_view bytes) {
    return bytes.substr(std::min(bytes.find_first_not_of("\r\n"), bytes.size()));
}

// Returns the chunks of a body without the headers and the requests that may follow them.
std::string chunksOf(std::string_view rest) {
    std::string out;
    while (!rest.empty()) {
        const std::string_view line = takeRequestLine(rest);
        std::size_t size = 0;
        std::from_chars(line.data(), line.data() + line.size(), size, 16);
        if (size == 0) return out + "0\r\n\r\n";

        const std::string_view chunk = rest.substr(0, size);
        rest.remove_prefix(chunk.size());
        out.append(line).append(chunk).append(takeRequestLine(rest));
    }
    return out;
}

} // namespace

bool isHttpRequest(std::string_view bytes) {
    std::string_view rest = fromFirstLine(bytes);
    return base::contains(takeRequestLine(rest), " HTTP/");
}

bool isCredentialHeader(std::string_view name) {
    return base::isListed(base::lowerCase(name),
                          "cookie cookie2 authorization proxy-authorization");
}

FilteredRequest withoutHeaders(std::string_view request,
                               const std::function<bool(std::string_view name)>& drops) {
    if (!isHttpRequest(request)) return {std::string(request)};

    std::string_view rest = fromFirstLine(request);
    FilteredRequest out{std::string(takeRequestLine(rest))};
    std::size_t bodySize = 0;
    bool isChunked = false;
    bool isDropped = false;
    std::string_view line = takeRequestLine(rest);
    for (; !isBlankLine(line); line = takeRequestLine(rest)) {
        const auto [spelt, value] = base::cut(line, ':');
        const std::string name = base::lowerCase(base::trimmed(spelt));
        const bool continuesHeader = line.starts_with(' ') || line.starts_with('\t');
        if (!continuesHeader) isDropped = drops(base::trimmed(spelt));
        if (!continuesHeader && isDropped) out.dropped.emplace_back(base::trimmed(spelt));
        if (!isDropped) out.bytes += line;

        if (name == "transfer-encoding") isChunked = true;
        if (name == "content-length")
            bodySize = base::wholeNumber<std::size_t>(base::trimmed(value)).value_or(0);
    }

    out.bytes += line;
    out.bytes += isChunked ? chunksOf(rest) : std::string(rest.substr(0, bodySize));
    return out;
}

} // namespace maqueta::cluster
