#include "manifest/original_text.h"

#include "api/codec/parts.h"
#include "api/registry/registry.h"
#include "kubectl/kubectl_apply.h"
#include "manifest/as_manifest.h"
#include "yaml/yaml.h"

namespace maqueta::manifest {
namespace {

using base::Json;

// Returns the line that begins there, with its line break.
std::string_view lineFrom(std::string_view text, std::size_t at) {
    const std::size_t end = text.find('\n', at);
    return text.substr(at, end == text.npos ? end : end + 1 - at);
}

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

// A custom object that belongs to no namespace is like one in "default" that does not name it.
cluster::EditedObject keyOfOriginal(const Json& manifest) {
    cluster::EditedObject key = cluster::objectOf(manifest);
    if (key.ns == "default") key.ns.clear();
    return key;
}

} // namespace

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

std::string Original::textOf(const Json& manifest) const {
    Json asked = cluster::withoutServersFields(*object);
    asked = cluster::withLastApplied(asked);
    asked["metadata"]["namespace"] = api::codec::at(manifest["metadata"], "namespace");
    if (asked["metadata"]["namespace"].is_null()) asked["metadata"].erase("namespace");
    const auto stored = api::readKept(asked);
    if (!stored || asManifest(**stored) != manifest) return {};
    // The line break may change a last block of text, and a document may have been tampered with.
    std::string whole(text);
    if (!whole.ends_with('\n')) whole += '\n';
    base::Warnings unheard;
    const auto read = parseYaml(whole, {}, YamlRoot::Map, &unheard);
    return read && read->size() == 1 && read->front().json == *object ? whole : std::string();
}

std::string Original::leadingComment() const {
    std::size_t end = 0;
    while (end < text.size() && !hasYamlContent(lineFrom(text, end)))
        end += lineFrom(text, end).size();
    std::string comment(text.substr(0, end));
    std::erase(comment, '\r'); // The rest is written anew, with plain line breaks.
    return comment.ends_with('\n') ? comment : std::string();
}

void Originals::add(const cluster::Intervention& act) {
    if (const auto* apply = std::get_if<cluster::ApplyObjects>(&act))
        for (std::size_t i = 0; i < std::min(apply->objects.size(), apply->texts.size()); ++i) {
            const Json& object = apply->objects[i];
            const Original fresh{.place = originals_.size()};
            Original& original = originals_.try_emplace(keyOfOriginal(object), fresh).first->second;
            original.object = &object;
            original.text = apply->texts[i];
            omitNamespace_ |= cluster::objectOf(object).ns == "default" &&
                              !api::codec::at(object, "metadata").contains("namespace");
        }
    if (const auto* edit = std::get_if<cluster::EditObjects>(&act))
        for (auto [key, name] : cluster::renamedIn(*edit)) {
            if (key.ns == "default") key.ns.clear();
            const auto old = originals_.find(key);
            key.name = name;
            if (old != originals_.end()) originals_.insert_or_assign(key, old->second);
        }
}

const Original* Originals::find(const Json& manifest) const {
    const auto found = originals_.find(keyOfOriginal(manifest));
    return found == originals_.end() ? nullptr : &found->second;
}

} // namespace maqueta::manifest
