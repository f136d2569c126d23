#include "manifest/opened_files.h"

#include "api/codec/parts.h"
#include "base/strings.h"
#include "yaml/edit_yaml.h"
#include "yaml/write_yaml.h"
#include "yaml/yaml.h"

#include <algorithm>

namespace maqueta::manifest {
namespace {

using base::Json;

struct FileChange {
    Json applied, wanted; // `wanted` is null for a deleted object.
};

// Changes an object or a List as it stands in its file, and takes what it used from `changes`.
Json changedDocument(Json written, std::vector<FileChange>& changes) {
    if (api::codec::textAt(written, "kind").view().ends_with("List") &&
        api::codec::at(written, "items").is_array()) {
        for (Json& item : written["items"]) item = changedDocument(item, changes);
        std::erase(written["items"].get_ref<Json::array_t&>(), Json());
        return written;
    }
    // A typed list and a target namespace add these while the file is read.
    Json given = Json::object();
    for (const char* key : {"kind", "apiVersion"})
        if (!written.contains(key)) given[key] = nullptr;
    if (api::codec::textAt(written, "metadata", "namespace").empty())
        given["metadata"]["namespace"] = api::codec::at(written, "metadata", "namespace");
    const auto asWritten = [&](Json object) {
        if (!object.is_null()) object.merge_patch(given);
        return object;
    };
    const auto found = std::ranges::find(
        changes, asWritten(written), [&](const FileChange& one) { return asWritten(one.applied); });
    if (found == changes.end()) return written;
    written = asWritten(found->wanted);
    changes.erase(found);
    return written;
}

// Comments stay, except those that touch the object and do not begin the file.
void eraseDocument(std::string& text, std::size_t at, std::string_view part) {
    const std::string_view comment = commentBefore(part);
    std::size_t begin = at + comment.size();
    const auto lineAbove = [&](std::size_t line) {
        return line < 2 ? 0 : text.rfind('\n', line - 2) + 1;
    };
    while (begin > at && text[lineAbove(begin)] == '#') begin = lineAbove(begin);
    if (begin == 0) begin = comment.size();
    std::size_t end = at + std::min(part.find("\n---", comment.size()), part.size() - 1) + 1;
    const std::string separator = withLineBreaksOf(text, "---\n");
    if (text.compare(end, separator.size(), separator) == 0 && !part.starts_with("---"))
        end += separator.size();
    else if (std::string_view(text).substr(0, begin).ends_with('\n' + separator))
        begin -= separator.size();
    text.erase(begin, end - begin);
}

// Leaves in `changes` what it could not write. Of two equal documents the last one counts.
std::string changedFile(const std::string& opened, std::vector<FileChange>& changes) {
    std::string text = opened;
    for (auto parts = documentTexts(opened); !parts.empty() && !changes.empty(); parts.pop_back()) {
        const std::string_view part = parts.back();
        base::Warnings unheard;
        const auto read = parseYaml(part, {}, YamlRoot::Map, &unheard);
        if (!read || read->size() != 1) continue;
        std::vector<FileChange> rest = changes;
        const Json wanted = changedDocument(read->front().json, rest);
        if (rest.size() == changes.size()) continue;
        const auto at = static_cast<std::size_t>(part.data() - opened.data());
        if (wanted.is_null())
            eraseDocument(text, at, part);
        else if (const auto edited = editedYaml(std::string(part), wanted))
            text.replace(at, part.size(), *edited);
        else
            continue;
        changes = std::move(rest);
    }
    return text;
}

// A new object joins the one in its namespace whose name begins most like its own.
bool appendObject(Json object, const std::vector<ManifestObject>& opened,
                  OpenedFiles::Texts& texts) {
    const cluster::EditedObject key = cluster::objectOf(object);
    const auto near = std::ranges::max_element(opened, {}, [&](const ManifestObject& one) {
        const cluster::EditedObject other = cluster::objectOf(one.json);
        return std::tuple(texts.contains(one.file), other.ns == key.ns,
                          std::ranges::mismatch(key.name, other.name).in1);
    });
    if (near == opened.end() || !texts.contains(near->file)) return false;
    const auto written = parseYaml(near->text, {});
    const Json& like = written && !written->empty() ? written->front().json : near->json;
    if (cluster::objectOf(near->json).ns == key.ns &&
        api::codec::textAt(like, "metadata", "namespace").empty())
        object["metadata"].erase("namespace");
    // No YAML may follow JSON.
    const bool isJson =
        near->file.ends_with(".json") || base::trimmed(texts[near->file]).starts_with('{');
    std::string& text = texts[isJson ? near->file + ".added.yaml" : near->file];
    std::string gap = text.empty() || text.ends_with('\n') ? "" : "\n";
    if (!text.empty() && !base::trimmed(text).ends_with("\n---")) gap += "---\n";
    text += withLineBreaksOf(text, gap + writeManifest(object));
    return true;
}

} // namespace

void OpenedFiles::add(std::vector<ManifestObject> objects, const Texts& texts,
                      const store::Root& cluster) {
    if (objects_.empty())
        for (const Json& one : objectsToApply(cluster)) earlier_[cluster::objectOf(one)] = one;
    for (const auto& [file, text] : texts) texts_[file] = text;
    std::erase_if(objects_, [&](const ManifestObject& one) { return texts.contains(one.file); });
    objects.insert(objects.begin(), objects_.begin(), objects_.end());
    objects_ = withoutReplaced(std::move(objects));
}

OpenedFiles::Saved OpenedFiles::saved(const store::Root& cluster,
                                      const Originals& originals) const {
    Saved out{texts_, {}};
    const auto leaveOut = [&](const Json& one) {
        out.unwritten.push_back(cluster::objectOf(one).kind + ' ' + cluster::objectOf(one).name);
    };
    std::vector<Json> live = objectsToApply(cluster);
    std::map<const Json*, Json*> became; // by Original::object, which a renamed object keeps
    for (Json& one : live)
        if (const Original* original = originals.find(one))
            if (!became.contains(original->object) || !original->deleted)
                became[original->object] = &one;
    std::map<std::string, std::vector<FileChange>> changes;
    for (const ManifestObject& one : objects_) {
        const Original* original = originals.find(one.json);
        if (!original || *original->object != one.json) continue; // Applying it was undone.
        const auto now = became.extract(original->object);
        if (!now && !original->deleted) continue; // such as a Job that has expired
        const Json wanted = now ? original->changedTo(std::exchange(*now.mapped(), {})) : Json();
        if (wanted != one.json) changes[one.file].push_back({one.json, wanted});
    }
    for (auto& [file, list] : changes) {
        if (texts_.contains(file)) out.texts[file] = changedFile(texts_.at(file), list);
        for (const FileChange& change : list) leaveOut(change.applied);
    }
    std::erase(live, Json());
    for (const Json& one : live) {
        const cluster::EditedObject key = cluster::objectOf(one);
        const auto isInside = [&](const auto& each) {
            return cluster::objectOf(each.json).ns == key.name;
        };
        if (!originals.wasSent(key.name) && !earlier_.contains(key)) continue;
        if (key.kind == "Namespace" && std::ranges::any_of(objects_, isInside)) continue;
        const Original* original = originals.find(one);
        if (original && !original->deleted ? original->changedTo(one) != *original->object
            : earlier_.contains(key)       ? earlier_.at(key) != one
                                           : !appendObject(one, objects_, out.texts))
            leaveOut(one);
    }
    return out;
}

} // namespace maqueta::manifest
