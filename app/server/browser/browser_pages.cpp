#include "app/server/browser/browser_pages.h"

#include <algorithm>

namespace maqueta::app {
namespace {

// A document may come from anybody. No policy keeps a script from sending the browser to another
// port of this computer, so no script runs. The sandbox also stops a refresh that a page asks for.
Headers headersForBrowser(const RequestStory& story) {
    Headers headers = {
        {"Content-Security-Policy",
         "default-src 'self' data:; style-src 'self' 'unsafe-inline'; script-src 'none'; "
         "object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'self'; "
         "sandbox allow-forms allow-same-origin"},
        {"X-Content-Type-Options", "nosniff"},
        {"X-DNS-Prefetch-Control", "off"},
        {"Referrer-Policy", "same-origin"}};
    if (!story.pod.empty()) headers.emplace_back("Maqueta-Pod", story.pod);
    return headers;
}

} // namespace

std::string BrowserPages::html(const base::Sentence& sentence) const {
    return shell::http::escapeHtml(sentence.text(wording_));
}

// All pods of nginx have the same page, so without this a reload would seem to do nothing.
std::string BrowserPages::strip(const RequestStory& story) const {
    if (story.pod.empty()) return {};
    return "\n<div style=\"position:fixed;left:0;right:0;bottom:0;padding:.6em 1em;"
           "background:#1f2933;color:#fff;font:18px sans-serif\">Maqueta: " +
           html({MAQUETA_TEXT("Interventions", "pod {pod} on {node}"),
                 {{"pod", story.pod}, {"node", story.node}}}) +
           "</div>\n";
}

// Returns nothing for an address that would lead the browser away from this port.
std::optional<std::string> BrowserPages::ownPathOf(std::string_view location) const {
    if (std::ranges::any_of(location, [](unsigned char c) { return c <= ' ' || c == '\\'; }))
        return std::nullopt;
    if (constexpr std::string_view scheme = "http://"; location.starts_with(scheme)) {
        location.remove_prefix(scheme.size());
        const std::string_view host = location.substr(0, location.find_first_of(":/"));
        if (host != name_ && host != "127.0.0.1" && host != "localhost") return std::nullopt;
        const std::size_t path = location.find('/');
        location = path == std::string_view::npos ? "/" : location.substr(path);
    }
    if (location.starts_with("//") || location.find(':') < location.find_first_of("/?#"))
        return std::nullopt;
    return std::string(location);
}

HttpResponse BrowserPages::answer(std::string_view bytes, const RequestStory& story,
                                  bool signs) const {
    constexpr int noContent = 204, notModified = 304;
    std::optional<shell::http::Response> given = shell::http::readResponse(bytes);
    if (!given || given->status < 200 || given->status == notModified)
        return failure(502, {MAQUETA_TEXT("Refusals", "what came back is no web page")}, story);
    const auto header = [&](const char* name) {
        return std::string(shell::http::header(given->headers, name));
    };
    HttpResponse out{given->status, header("Content-Type"), headersForBrowser(story),
                     given->status == noContent ? std::string() : std::move(given->body)};
    // Other headers could set cookies for all of 127.0.0.1, or make the browser call elsewhere.
    if (!header("Server").empty()) out.headers.emplace_back("Server", header("Server"));
    if (const std::string location = header("Location"); !location.empty()) {
        const std::optional<std::string> path = ownPathOf(location);
        if (!path)
            return failure(502,
                           {MAQUETA_TEXT("Refusals", "the answer leads away from this port, to "
                                                     "{address}"),
                            {{"address", location}}},
                           story);
        out.headers.emplace_back("Location", *path);
    }
    // People answer with echo and nc, and name no type.
    if (out.contentType.empty())
        out.contentType = out.body.starts_with('<') ? "text/html" : "text/plain";
    if (out.contentType == "text/html" || out.contentType == "text/plain")
        out.contentType += "; charset=utf-8";
    if (signs && out.contentType.starts_with("text/html") && out.status != noContent)
        out.body += strip(story);
    return out;
}

HttpResponse BrowserPages::failure(int status, const base::Sentence& why,
                                   const RequestStory& story) const {
    const std::string title =
        html({MAQUETA_TEXT("Interventions", "No page from {name}"), {{"name", name_}}});
    std::string page =
        "<!DOCTYPE html>\n<title>" + title +
        "</title>\n<body style=\"font:18px sans-serif;margin:3em\">\n<h1>" + title + "</h1>\n<p>" +
        html({MAQUETA_TEXT("Interventions", "What happened: {what}."), {}, {{"what", why}}}) +
        "</p>\n";
    if (!story.trouble.empty())
        page += "<p>" +
                html({MAQUETA_TEXT("Interventions", "The window says where it ended: “{what}”."),
                      {},
                      {{"what", story.trouble}}}) +
                "</p>\n";
    return {status, "text/html; charset=utf-8", headersForBrowser(story), page + strip(story)};
}

} // namespace maqueta::app
