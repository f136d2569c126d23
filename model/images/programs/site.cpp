#include "images/programs/site.h"
#include "shell/applets/words.h"

namespace maqueta::images {

std::string plainAddress(const http::Request& request) {
    const std::string asked = request.path();
    const std::string plain = shell::absolutePath("/", asked);
    return asked.ends_with('/') && !plain.ends_with('/') ? plain + '/' : plain;
}

Page pageAt(System& system, std::string path, const Words& indexes, std::uint32_t reader) {
    using Kind = Page::Kind;
    const shell::FileSystem files = system.files();
    shell::Expected<shell::Stat> found = files.stat(path);
    if (found && found->type == shell::FileType::Directory) {
        if (!path.ends_with('/')) return {Kind::WithoutSlash, path};
        const auto index = std::ranges::find_if(
            indexes, [&](const std::string& name) { return bool(files.stat(path + name)); });
        if (index == indexes.end()) return {Kind::WithoutIndex, path};
        path += *index;
        found = files.stat(path);
    }
    if (!found)
        return {found.error == shell::Errno::Denied ? Kind::Forbidden : Kind::Missing, path};
    constexpr std::uint16_t readableByAll = 04;
    const bool mayRead = system.user().uid != 0 || reader == 0 || found->uid == reader ||
                         found->gid == reader || (found->mode & readableByAll) != 0;
    shell::Expected<std::string> content = files.read(path);
    if (!mayRead || !content) return {Kind::Forbidden, path};
    return {Kind::File, path, std::move(*content)};
}

http::Response pageInstead(System& system, const Page& page, const std::string& address,
                           std::string_view heading) {
    if (page.kind == Page::Kind::WithoutSlash) {
        http::Response moved = pageOfStatus(301);
        moved.headers.emplace_back("Location", address + '/');
        return moved;
    }
    if (page.kind != Page::Kind::WithoutIndex)
        return pageOfStatus(page.kind == Page::Kind::Missing ? 404 : 403);
    const std::string title = std::string(heading) + http::escapeHtml(address);
    std::string body =
        "<!DOCTYPE html>\n<title>" + title + "</title>\n<h1>" + title + "</h1>\n<ul>\n";
    for (const std::string& name : system.files().list(page.path).value) {
        const bool isFolder =
            system.files().stat(page.path + name)->type == shell::FileType::Directory;
        const std::string shown = http::escapeHtml(isFolder ? name + '/' : name);
        body += shell::tools::concat({"<li><a href=\"", shown, "\">", shown, "</a></li>\n"});
    }
    return {200, {{"Content-Type", "text/html"}}, body + "</ul>\n"};
}

http::Response pageOfStatus(int status) {
    const std::string reason(http::reasonOf(status));
    return {status,
            {{"Content-Type", "text/html"}},
            "<!DOCTYPE html>\n<title>" + std::to_string(status) + ' ' + reason + "</title>\n<h1>" +
                reason + "</h1>\n"};
}

std::string requestLine(const Incoming& incoming) {
    constexpr std::size_t longest = 1024;
    return incoming.bytes.substr(0, std::min(incoming.bytes.find_first_of("\r\n"), longest));
}

} // namespace maqueta::images
