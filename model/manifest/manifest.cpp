#include "manifest/manifest.h"

#include "api/view/manifests.h"
#include "base/bytes/encoding.h"
#include "base/strings.h"
#include "manifest/document_texts.h"
#include "manifest/folder.h"
#include "manifest/read_file.h"
#include "yaml/pasted_text.h"
#include "yaml/yaml.h"

#include <algorithm>
#include <map>
#include <re2/re2.h>
#include <set>
#include <tuple>
#include <utility>

namespace maqueta::manifest {

using base::Error;
using base::Json;
using base::Places;
using base::Result;
using base::Status;
using base::TextPlace;
using base::Warnings;

namespace {

namespace fs = std::filesystem;

using Objects = std::vector<ManifestObject>;

// A member that must be a string which is not empty. `name` is how messages call it.
Status checkString(const ManifestObject& object, const char* pointer, const std::string& name) {
    const Json::json_pointer path(pointer);
    const bool present = object.json.contains(path) && !object.json[path].is_null();
    if (!present || object.json[path] == Json(std::string()))
        return object.errorAt(
            pointer, {MAQUETA_TEXT("Refusals", "manifest without {name}"), {{"name", name}}});
    if (!object.json[path].is_string())
        return object.errorAt(
            pointer,
            {MAQUETA_TEXT("Refusals", "{name} must be a string, not {found}; write it in quotes"),
             {{"name", name}, {"found", base::excerpt(object.json[path].dump())}}});
    return {};
}

Status checkType(const ManifestObject& object) {
    if (!object.json.is_object())
        return object.errorAt(
            "", {MAQUETA_TEXT("Refusals",
                              "a manifest must be a map with apiVersion, kind and metadata")});
    if (const Status kind = checkString(object, "/kind", "kind"); !kind) return kind;
    return checkString(object, "/apiVersion", "apiVersion");
}

Status checkName(const ManifestObject& object) {
    if (const api::Located all{object.json}; all.text("kind") == "KubeSchedulerConfiguration") {
        const auto types = all.all("profiles.pluginConfig.args.scoringStrategy.type");
        return object.errorAt(
            "/kind",
            {MAQUETA_TEXT("Refusals",
                          "a KubeSchedulerConfiguration is the scheduler's own file, and cannot be "
                          "applied; for its scoring, give --scoring {type} to whatif or explain, "
                          "or change the simulation's setting scheduler.scoring"),
             {{"type", types.empty() ? "LeastAllocated" : types.front().text()}}});
    }
    const auto metadata = object.json.find("metadata");
    if (metadata == object.json.end() || metadata->is_null())
        return object.errorAt(
            "", {MAQUETA_TEXT("Refusals", "manifest without {name}"), {{"name", "metadata.name"}}});
    if (!metadata->is_object())
        return object.errorAt("/metadata", {MAQUETA_TEXT("Refusals", "metadata must be a map")});
    if (metadata->contains("generateName") && !metadata->contains("name"))
        return object.errorAt(
            "/metadata/generateName",
            {MAQUETA_TEXT("Refusals",
                          "manifest without metadata.name: cannot use generateName with apply")});
    if (const Status name = checkString(object, "/metadata/name", "metadata.name"); !name)
        return name;
    if (!metadata->contains("namespace") || (*metadata)["namespace"].is_null()) return {};
    if (!(*metadata)["namespace"].is_string())
        return object.errorAt(
            "/metadata/namespace",
            {MAQUETA_TEXT("Refusals", "metadata.namespace must be a string; write it in quotes")});
    return {};
}

// Checks an object and appends it, or the items of a list.
Status addObject(ManifestObject object, Objects& out, std::string_view text) {
    if (const Status type = checkType(object); !type) return type;
    const std::string kind = object.json["kind"];
    const auto items = object.json.find("items");
    const bool isList = kind.ends_with("List") && items != object.json.end();
    if (!isList) {
        if (const Status name = checkName(object); !name) return name;
        object.text = text;
        out.push_back(std::move(object));
        return {};
    }
    if (items->is_null()) return {};
    if (!items->is_array())
        return object.errorAt("/items",
                              {MAQUETA_TEXT("Refusals", "the items of a list must be a list")});
    const std::string itemKind = kind.substr(0, kind.size() - std::string_view("List").size());
    std::vector<std::string> texts = itemTexts(text);
    if (texts.size() != items->size()) texts.assign(items->size(), {});
    for (std::size_t i = 0; i < items->size(); ++i) {
        Json& json = (*items)[i];
        // The items of a typed list, such as PodList, may leave out what the list says for all.
        if (json.is_object() && !itemKind.empty()) {
            json.emplace("kind", itemKind);
            json.emplace("apiVersion", object.json["apiVersion"]);
        }
        const std::string pointer = "/items/" + std::to_string(i);
        const TextPlace place = object.lines.find(pointer);
        const Status added = addObject({.json = std::move(json),
                                        .file = object.file,
                                        .line = place.line,
                                        .column = place.column,
                                        .lines = object.lines.under(pointer)},
                                       out, texts[i]);
        if (!added) return added;
    }
    return {};
}

// kubectl also takes JSON from a pipe. YAML's own braces rarely begin with a quoted key, and JSON
// has no "---".
bool isJson(std::string_view text, const std::string& file) {
    static const RE2 quotedKey(R"(^\s*(\[\s*)?\{\s*")");
    static const RE2 bracket(R"(^\s*[\[{])");
    if (endsIn(file, {".yaml", ".yml"}) || base::contains(text, "\n---")) return false;
    return RE2::PartialMatch(text, endsIn(file, {".json"}) ? bracket : quotedKey);
}

using Documents = std::vector<base::JsonDocument>;

Result<Documents> parseText(std::string_view text, const std::string& file, Warnings& warnings) {
    return isJson(text, file) ? base::parseJsonStream(text, file, warnings)
                              : parseYaml(text, file, YamlRoot::Map, &warnings);
}

// Kind, group, namespace and name: what makes two manifests the same object.
using Identity = std::tuple<std::string, std::string, std::string, std::string>;

Identity identityOf(const Json& json, const std::string& usualNamespace) {
    const std::string version = json["apiVersion"];
    const std::size_t slash = version.find('/');
    const std::string group = slash == version.npos ? "" : version.substr(0, slash);
    const Json& metadata = json["metadata"];
    const auto space = metadata.find("namespace");
    const bool named = space != metadata.end() && space->is_string() &&
                       !space->get_ref<const std::string&>().empty();
    return {json["kind"], group, named ? space->get<std::string>() : usualNamespace,
            metadata["name"]};
}

Error tooMany(const std::string& file) {
    return base::refusal({MAQUETA_TEXT("Refusals", "has more than {most} objects"),
                          {{"most", std::to_string(mostObjects)}}},
                         file);
}

// Told by the separators of YAML, before anything is parsed: so far too many are refused at once.
bool hasTooMany(std::string_view text) {
    constexpr std::string_view separator = "\n---";
    std::size_t count = 0;
    for (std::size_t at = text.find(separator); at != text.npos;
         at = text.find(separator, at + separator.size()))
        if (++count > mostObjects) return true;
    return false;
}

Result<Objects> objectsIn(std::string_view text, const std::string& file, Warnings& warnings) {
    Result<Documents> documents = parseText(text, file, warnings);
    if (!documents) return documents.error();
    Objects out;
    std::vector<std::string_view> texts = documentTexts(text);
    // JSON values may follow each other without a separator.
    if (texts.size() != documents->size()) texts.assign(documents->size(), {});
    for (std::size_t i = 0; i < texts.size(); ++i) {
        base::JsonDocument& document = (*documents)[i];
        const TextPlace place = document.lines.find("");
        const Status added = addObject({.json = std::move(document.json),
                                        .file = file,
                                        .line = place.line,
                                        .column = place.column,
                                        .lines = std::move(document.lines)},
                                       out, texts[i]);
        if (!added) return added.error();
    }
    return out;
}

// All objects of a text, in their order.
Result<Objects> readObjects(std::string bytes, const std::string& file, Warnings& warnings) {
    const std::string text = base::toUtf8(std::move(bytes));
    if (hasTooMany(text)) return tooMany(file);
    Result<Objects> objects = objectsIn(text, file, warnings);
    if (objects) return objects;
    return causeInPastedText(text, objects.error(), [&](const std::string& mended) -> Status {
        Warnings unheard;
        const auto again = objectsIn(mended, file, unheard);
        return again ? Status() : again.error();
    });
}

// A manifest with a mistake must not pass for something else. A chart's values may have a `kind`,
// and the settings of a tool an `apiVersion` too.
bool isMeantAsManifest(const base::JsonDocument& document) {
    const Json& json = document.json;
    const auto has = [&](const char* key) { return json.contains(key); };
    if (has("metadata")) return has("kind") || has("apiVersion") || has("spec");
    if (has("spec") || has("items")) return has("kind") || has("apiVersion");
    return has("apiVersion") && api::info(api::Located{json}.text("kind")).kind != api::Kind::Other;
}

bool holdsNoManifest(const fs::path& path) {
    const Result<std::string> text = readFile(path);
    if (!text) return false;
    Warnings unheard;
    const auto documents = parseYaml(*text, {}, YamlRoot::Map, &unheard);
    if (documents) return std::ranges::none_of(*documents, isMeantAsManifest);

    // UTF-16 without a mark has a zero byte beside each letter.
    return !base::contains(base::replaced(*text, {"\0", 1}, ""), "apiVersion");
}

Status readOneFile(const fs::path& path, Objects& out, Warnings& warnings) {
    Result<std::string> text = readFile(path);
    if (!text) return text.error();
    Result<Objects> objects = readObjects(*std::move(text), path.string(), warnings);
    if (!objects) return objects.error();
    if (out.size() + objects->size() > mostObjects) return tooMany(path.string());
    if (out.empty())
        out = *std::move(objects);
    else
        std::move(objects->begin(), objects->end(), std::back_inserter(out));
    return {};
}

// The files that a person means by a path.
Result<std::vector<fs::path>> filesOf(const fs::path& path, Warnings& warnings) {
    std::error_code failed;
    const fs::file_status status = fs::status(path, failed);
    if (status.type() == fs::file_type::not_found)
        return base::refusal({MAQUETA_TEXT("Refusals", "no such file or folder")}, path.string());
    if (!fs::is_directory(status)) return std::vector<fs::path>{path};
    Result<FolderFiles> found = findManifests(path);
    if (!found) return found.error();
    if (found->manifests.empty() && !found->passedOver.empty()) {
        const fs::path& first = found->passedOver.front();
        return base::refusal(mustBeBuilt(folderKind(first)), first.string());
    }
    if (found->manifests.empty())
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "no .yaml, .yml or .json file in this folder")},
            path.string());
    for (const fs::path& folder : found->passedOver)
        base::warn(warnings, base::refusal(mustBeBuilt(folderKind(folder)), folder.string()));
    return std::move(found->manifests);
}

// All objects of all files, in their order.
Result<Objects> readAll(const std::vector<fs::path>& paths, Warnings& warnings, bool maySkip) {
    Objects out;
    for (const fs::path& path : paths) {
        const Result<std::vector<fs::path>> files = filesOf(path, warnings);
        if (!files) return files.error();
        const std::size_t before = out.size();
        for (const fs::path& file : *files) {
            const Status read = readOneFile(file, out, warnings);
            if (read) continue;
            if (!maySkip || file == path || !holdsNoManifest(file)) return read.error();
            base::warn(warnings, skippedFile(file.string()));
        }
        if (out.size() == before)
            return base::refusal({MAQUETA_TEXT("Refusals", "no manifest found")}, path.string());
    }
    return out;
}

// Nodes that were read out of a cluster stay without a machine here; what such a file is good for
// is another command.
void remarkOnDump(const Objects& objects, Warnings& warnings) {
    const auto isRecord = [](const ManifestObject& object) {
        const auto status = object.json.find("status");
        return object.json["kind"] == "Node" && object.json["apiVersion"] == "v1" &&
               status != object.json.end() && status->is_object() && !status->empty();
    };
    const auto node = std::find_if(objects.begin(), objects.end(), isRecord);
    if (node == objects.end()) return;
    base::warn(
        warnings,
        node->errorAt("", {MAQUETA_TEXT("Refusals",
                                        "this Node was read out of a cluster, and here no "
                                        "machine stands behind it. That cluster opens by: "
                                        "maqueta import {file} --out FILE. Where the scheduler of "
                                        "that cluster puts a pod is said by: "
                                        "maqueta explain --cluster {file} --pod POD"),
                           {{"file", node->file}}}));
}

} // namespace

Error ManifestObject::errorAt(std::string_view pointer, base::Sentence what) const {
    const TextPlace place = lines.find(pointer);
    return base::refusal(std::move(what), file, place.line, place.column);
}

Objects withoutReplaced(Objects objects, const std::string& usualNamespace, Warnings* warnings) {
    std::map<Identity, std::size_t> places;
    std::set<std::pair<std::string, std::string>> told;
    Objects out;
    for (ManifestObject& object : objects) {
        const auto [at, isNew] =
            places.emplace(identityOf(object.json, usualNamespace), out.size());
        if (isNew) {
            out.push_back(std::move(object));
            continue;
        }
        const std::string& other = out[at->second].file;
        if (warnings && other != object.file && told.emplace(other, object.file).second)
            base::warn(
                *warnings,
                object.errorAt("", {MAQUETA_TEXT("Refusals", "{kind} {name} is in {other}, too, "
                                                             "and the one there is not used"),
                                    {{"kind", object.json["kind"]},
                                     {"name", object.json["metadata"]["name"]},
                                     {"other", other}}}));
        out[at->second] = std::move(object);
    }
    return out;
}

Result<Objects> readManifestText(std::string_view text, const std::string& file, Warnings* warnings,
                                 const std::string& usualNamespace) {
    Warnings unheard;
    Result<Objects> objects = readObjects(std::string(text), file, warnings ? *warnings : unheard);
    if (!objects) return objects;
    return withoutReplaced(*std::move(objects), usualNamespace);
}

Result<Objects> readManifests(const std::vector<fs::path>& paths, Warnings* warnings,
                              const std::string& usualNamespace) {
    Warnings unheard;
    Warnings& found = warnings ? *warnings : unheard;
    Result<Objects> objects = readAll(paths, found, warnings != nullptr);
    if (!objects) return objects;
    remarkOnDump(*objects, found);
    return withoutReplaced(*std::move(objects), usualNamespace, warnings);
}

Result<Objects> readManifests(const fs::path& path, Warnings* warnings) {
    return readManifests(std::vector<fs::path>{path}, warnings);
}

std::string pointerOfField(std::string_view field) {
    std::string out;
    bool inBrackets = false;
    bool begins = true;
    for (const char c : field) {
        if (!inBrackets && c == '.') {
            begins = true;
            continue;
        }
        if (c == '[' && !inBrackets) {
            inBrackets = begins = true;
            continue;
        }
        if (c == ']' && inBrackets) {
            inBrackets = false;
            continue;
        }
        if (std::exchange(begins, false)) out += '/';
        if (c == '~')
            out += "~0";
        else if (c == '/')
            out += "~1";
        else
            out += c;
    }
    return out;
}

} // namespace maqueta::manifest
