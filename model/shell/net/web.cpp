#include "shell/net/web.h"

#include "base/bytes/base64.h"
#include "base/sentence.h"
#include "base/strings.h"

namespace maqueta::shell {

Url::Url(std::string_view text) {
    text = text.substr(0, text.find('#'));
    if (const std::size_t end = text.find("://"); end < text.find('/')) {
        scheme = text.substr(0, end);
        text.remove_prefix(end + 3);
    }
    const std::size_t path = std::min(text.find_first_of("/?"), text.size());
    target = std::string(text.substr(path).starts_with('/') ? "" : "/").append(text.substr(path));
    text = text.substr(0, path);
    if (const std::size_t at = text.rfind('@'); at != text.npos) {
        account = text.substr(0, at);
        text.remove_prefix(at + 1);
    }
    authority = text;
    const bool bracketed = text.starts_with('[') && base::contains(text, ']');
    const std::size_t colon = text.find(':', bracketed ? text.find(']') : 0);
    host = bracketed ? text.substr(1, text.find(']') - 1) : text.substr(0, colon);
    const bool usual = colon == text.npos || colon + 1 == text.size();
    port = portNumber(!usual ? text.substr(colon + 1) : tls() ? "443" : "80").value_or(0);
}

std::string Url::fileName() const {
    const std::string path = target.substr(0, target.find('?'));
    return path.substr(path.rfind('/') + 1);
}

Url Url::after(std::string_view location) const {
    const std::string given(location);
    if (given.find("://") < given.find('/')) return Url(given);
    if (given.starts_with("//")) return Url(scheme + ':' + given);
    Url next = *this;
    next.target = given.starts_with('/')
                      ? given
                      : target.substr(0, target.rfind('/', target.find('?')) + 1) + given;
    return next;
}

void setHeaders(http::Request& request, const Words& lines) {
    for (const std::string& line : lines) {
        const auto [name, value] = base::cut(line, ':');
        if (name != line) http::setHeader(request.headers, name, std::string(base::trimmed(value)));
    }
    std::erase_if(request.headers, [](const auto& one) { return one.second.empty(); });
}

void setAccount(http::Request& request, std::string_view account) {
    if (!account.empty())
        http::setHeader(request.headers, "Authorization", "Basic " + base::encodeBase64(account));
}

Dial dialFor(const Url& url, const http::Request& request) {
    return {.host = url.host, .port = url.port, .bytes = http::spell(request), .tls = url.tls()};
}

bool isRedirect(const http::Response& response) {
    return response.status / 100 == 3 && !http::header(response.headers, "Location").empty();
}

std::string headOf(std::string_view bytes, std::string_view before, std::string_view after) {
    constexpr std::size_t longestHead = 64 << 10;
    bytes = bytes.substr(0, longestHead);
    std::string head;
    for (std::string_view line : base::split(bytes, '\n')) {
        if (line.ends_with('\r')) line.remove_suffix(1);
        if (line.empty()) break;
        head.append(before).append(line).append(after);
    }
    return head;
}

bool hasPublicCertificate(const http::Response& response) {
    return http::header(response.headers, "Server") == http::internetServer;
}

void admitMissingDownload(System& system, const Url& url, const http::Response& response) {
    const std::string name = url.fileName();
    if (hasPublicCertificate(response) && !response.body.empty() && !name.empty() &&
        !name.ends_with(".html"))
        system.unknown(MAQUETA_TEXT("Remarks", "the content of ") + url.text());
}

Errno saveTo(System& system, const std::string& path, std::string_view bytes, OpenMode mode) {
    if (path == "-") {
        system.out(bytes);
        return Errno::None;
    }
    const Expected<int> file = system.open(path, mode);
    if (!file) return file.error;
    const Errno why = system.write(*file, bytes);
    system.close(*file);
    return why;
}

} // namespace maqueta::shell
