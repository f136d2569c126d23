#include "manifest/document_texts.h"

#include <algorithm>
#include <utility>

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

std::vector<std::string> itemTexts(std::string_view list) {
    std::vector<std::string> items;
    std::string comments; // They wait for the line that tells whose they are.
    std::size_t dash = 0, margin = 0;
    bool inItems = false;
    for (std::size_t at = 0; at < list.size(); at += lineFrom(list, at).size()) {
        const std::string_view line = lineFrom(list, at);
        const std::size_t indent = std::min(line.find_first_not_of(' '), line.size());
        const std::string_view rest = line.substr(indent);
        if (!inItems) {
            inItems = line.starts_with("items:");
        } else if (!items.empty() && indent >= margin) {
            items.back() += std::exchange(comments, {}).append(line.substr(margin));
        } else if (!hasYamlContent(line)) {
            comments += rest;
        } else if (rest.starts_with("- ") && (items.empty() || indent == dash)) {
            dash = indent;
            margin = std::min(line.find_first_not_of(' ', dash + 1), line.size());
            items.push_back(std::exchange(comments, {}).append(line.substr(margin)));
        } else {
            break;
        }
    }
    if (!items.empty()) items.back() += comments;
    return items;
}

std::string_view commentBefore(std::string_view text) {
    std::size_t end = 0;
    while (end < text.size() && !hasYamlContent(lineFrom(text, end)))
        end += lineFrom(text, end).size();
    return text.substr(0, end);
}

} // namespace maqueta::manifest
