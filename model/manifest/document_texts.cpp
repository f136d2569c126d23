#include "manifest/document_texts.h"

namespace maqueta::manifest {
namespace {

bool isBlankText(std::string_view text) {
    return text.find_first_not_of(" \t\r\n") == text.npos;
}

// "---" begins a document, and "..." ends one.
bool isDocumentMarker(std::string_view line) {
    return (line.starts_with("---") || line.starts_with("...")) && isBlankText(line.substr(3, 1));
}

bool hasYamlContent(std::string_view line) {
    if (isDocumentMarker(line)) line.remove_prefix(3);
    return !isBlankText(line.substr(0, line.find('#')));
}

} // namespace

std::string_view lineFrom(std::string_view text, std::size_t at) {
    const std::size_t end = text.find('\n', at);
    return text.substr(at, end == text.npos ? end : end + 1 - at);
}

std::vector<std::string_view> documentTexts(std::string_view text) {
    std::vector<std::string_view> parts;
    std::size_t begin = 0;
    bool content = false;
    for (std::size_t at = 0; at < text.size();) {
        const std::string_view line = lineFrom(text, at);
        if (isDocumentMarker(line)) {
            if (content) parts.push_back(text.substr(begin, at - begin));
            if (content || isBlankText(text.substr(begin, at - begin)))
                begin = line[0] == '.' || isBlankText(line.substr(3)) ? at + line.size() : at;
            content = false;
        }
        content = content || hasYamlContent(line);
        at += line.size();
    }
    if (content)
        parts.push_back(text.substr(begin));
    else if (!parts.empty() && text.find('#', begin) != text.npos)
        parts.back() = text.substr(static_cast<std::size_t>(parts.back().data() - text.data()));
    return parts;
}

std::string_view commentBefore(std::string_view text) {
    std::size_t end = 0;
    while (end < text.size() && !hasYamlContent(lineFrom(text, end)))
        end += lineFrom(text, end).size();
    return text.substr(0, end);
}

} // namespace maqueta::manifest
