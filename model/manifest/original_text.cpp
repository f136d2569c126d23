#include "manifest/original_text.h"

#include "api/codec/parts.h"
#include "api/registry/registry.h"
#include "base/bytes/base64.h"
#include "base/strings.h"
#include "kubectl/kubectl_apply.h"
#include "manifest/as_manifest.h"
#include "yaml/edit_yaml.h"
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

// `before` is `written` as the API server keeps it.
Json withChanges(Json written, const Json& before, const Json& after) {
    if (before == after) return written;
    if (written.is_object() && before.is_object() && after.is_object()) {
        for (const auto& member : before.items())
            if (!after.contains(member.key())) written.erase(member.key());
        for (const auto& [key, value] : after.items())
            if (const Json& old = api::codec::at(before, key); old != value)
                written[key] = withChanges(api::codec::at(written, key), old, value);
        return written;
    }
    Json out = after;
    if (written.is_array() && before.is_array() && after.is_array() &&
        written.size() == before.size())
        for (const auto& [now, old] : pairedItems(before, after))
            out[now] = withChanges(written[old], before[old], after[now]);
    return out;
}

// The API server moves a Secret's stringData into its data.
void restoreStringData(Json& secret, const Json& written) {
    if (secret["kind"] != "Secret" || !written.contains("stringData")) return;
    for (const Json data = secret["data"]; const auto& [key, value] : data.items()) {
        const auto text = base::decodeBase64(api::codec::textAt(data, key).view());
        const bool encoded =
            api::codec::at(written, "data").contains(key) && !written["stringData"].contains(key);
        if (encoded || !text || base::invalidUtf8At(*text) != text->npos) continue;
        secret["stringData"][key] = *text;
        secret["data"].erase(key);
    }
    if (secret["data"].empty()) secret.erase("data");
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

Json Original::changedTo(Json manifest) const {
    Json asked = cluster::withoutServersFields(*object);
    asked = cluster::withLastApplied(asked);
    asked["metadata"]["namespace"] = api::codec::at(manifest["metadata"], "namespace");
    if (asked["metadata"]["namespace"].is_null()) asked["metadata"].erase("namespace");
    const auto stored = api::readKept(asked);
    if (!stored) return manifest;
    Json before = asManifest(**stored);
    for (Json* each : {&before, &manifest}) restoreStringData(*each, *object);
    return withChanges(*object, before, manifest);
}

std::string Original::textOf(const Json& manifest) const {
    if (changedTo(manifest) != *object) return {};
    // The line break may change a last block of text, and a document may have been tampered with.
    std::string whole(text);
    if (!whole.ends_with('\n')) whole += '\n';
    base::Warnings unheard;
    const auto read = parseYaml(whole, {}, YamlRoot::Map, &unheard);
    return read && read->size() == 1 && read->front().json == *object ? whole : std::string();
}

std::string_view commentBefore(std::string_view text) {
    std::size_t end = 0;
    while (end < text.size() && !hasYamlContent(lineFrom(text, end)))
        end += lineFrom(text, end).size();
    return text.substr(0, end);
}

// `resource` is a kind or its plural: "NetworkPolicy", "networkpolicies".
void Originals::noteDeletion(std::string_view resource, std::string_view ns,
                             std::string_view name) {
    const std::string word = base::lowerCase(resource);
    for (auto& [key, original] : originals_)
        original.deleted |=
            (word.starts_with("namespace") && key.ns == name) ||
            (key.name == name && (key.ns.empty() || key.ns == ns) &&
             word.starts_with(base::lowerCase(key.kind.substr(0, key.kind.size() - 1))));
}

void Originals::add(const cluster::Intervention& act) {
    const auto send = [this](const auto& one) { sent_.insert(cluster::objectOf(one).name); };
    if (const auto* apply = std::get_if<cluster::ApplyObjects>(&act))
        for (const Json& one : apply->objects) send(one);
    if (const auto* edit = std::get_if<cluster::EditObjects>(&act))
        for (const cluster::ObjectEdit& one : edit->edits) send(one);
    if (const auto* one = std::get_if<cluster::ClientRequest>(&act); one && one->body)
        send(*one->body);
    if (const auto* apply = std::get_if<cluster::ApplyObjects>(&act))
        for (std::size_t i = 0; i < std::min(apply->objects.size(), apply->texts.size()); ++i) {
            const Json& object = apply->objects[i];
            const Original fresh{.place = originals_.size()};
            Original& original = originals_.try_emplace(keyOfOriginal(object), fresh).first->second;
            original.deleted = false;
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
    if (const auto* edit = std::get_if<cluster::EditObjects>(&act))
        for (const cluster::ObjectEdit& one : edit->edits)
            if (const auto key = cluster::objectOf(one); one.after.is_null())
                noteDeletion(key.kind, key.ns, key.name);
    if (const auto* one = std::get_if<cluster::DeleteObject>(&act))
        noteDeletion(one->kind, one->ns, one->name);
    if (const auto* one = std::get_if<cluster::ClientRequest>(&act); one && one->method == "DELETE")
        if (const auto path = base::wordsOf(base::cut(one->path, '?').first, "/"); path.size() > 2)
            noteDeletion(path.end()[-2], path.end()[-3], path.back());
}

const Original* Originals::find(const Json& manifest) const {
    const auto found = originals_.find(keyOfOriginal(manifest));
    return found == originals_.end() ? nullptr : &found->second;
}

} // namespace maqueta::manifest
