#include "acts/request_headers.h"

#include "base/strings.h"

#include <algorithm>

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
    bool isDropped = false;
    std::string_view line = takeRequestLine(rest);
    for (; !isBlankLine(line); line = takeRequestLine(rest)) {
        const auto [spelt, value] = base::cut(line, ':');
        const std::string name = base::lowerCase(base::trimmed(spelt));
        const bool continuesHeader = line.starts_with(' ') || line.starts_with('\t');
        if (!continuesHeader) isDropped = drops(base::trimmed(spelt));
        if (!continuesHeader && isDropped) out.dropped.emplace_back(base::trimmed(spelt));
        if (!isDropped) out.bytes += line;

        if (name == "transfer-encoding") bodySize = std::string_view::npos;
        if (name == "content-length")
            bodySize = base::wholeNumber<std::size_t>(base::trimmed(value)).value_or(0);
    }

    out.bytes.append(line).append(rest.substr(0, bodySize));
    return out;
}

} // namespace maqueta::cluster
