#include "app/input/adapted_manifests.h"

#include "api/view/manifests.h"
#include "application/figure/tiers.h"
#include "application/figure/workload_names.h"
#include "application/graph_maker.h"
#include "base/bytes/base64.h"
#include "base/strings.h"
#include "dump/read/old_versions.h"
#include "manifest/folder.h"

#include <algorithm>

namespace maqueta::app {
namespace {

bool hasOldVersion(const base::Json& manifest) {
    const std::string version = manifest["apiVersion"], name = manifest["kind"];
    if (!base::contains(version, "beta") && !base::contains(version, "alpha")) return false;

    // The group of a custom kind has a dot.
    const api::Kind kind = dump::reading::builtInKind(version, name);
    return kind == api::Kind::Other ? !base::contains(version, '.')
                                    : api::info(kind).apiVersion() != version;
}

// Returns false when its kind is gone.
bool convertOldVersion(manifest::ManifestObject& object, base::Warnings& warnings) {
    const std::string version = object.json["apiVersion"], name = object.json["kind"];
    const api::Kind kind = dump::reading::builtInKind(version, name);
    dump::reading::makeServed(kind, object.json);
    object.text.clear();
    base::warn(
        warnings,
        object.errorAt(
            "/apiVersion",
            {kind == api::Kind::Other
                 ? MAQUETA_TEXT("Refusals",
                                "Kubernetes no longer has {kind} of {old}, so it is left out")
                 : MAQUETA_TEXT(
                       "Refusals",
                       "Kubernetes no longer serves {kind} of {old}, so it is read as {new}"),
             {{"kind", name}, {"old", version}, {"new", object.json["apiVersion"]}}}));
    return kind != api::Kind::Other;
}

// Skaffold, kind and kubectl write their settings like a manifest. A misspelt kind of Kubernetes
// has one of its API versions, and a misspelt API version has one of its kinds.
bool isSettingOfTool(const base::Json& manifest) {
    const std::string version = manifest["apiVersion"], name = manifest["kind"];
    if (api::kindOf(manifest) != api::Kind::Other || api::info(name).kind != api::Kind::Other)
        return false;

    const std::string_view group = base::cut(version, '/').first;
    const bool isOfKubernetes = !base::contains(version, '/') ||
                                base::isListed(group, "apps autoscaling batch extensions policy");
    return !isOfKubernetes && !base::contains(group, '.');
}

// As in ${REGISTRY}, <your-id>, __tag__ and PROJECT_ID. A single capital is a mistake, and stays
// one.
bool isPlaceholder(std::string_view text) {
    const auto bothUpper = [](char a, char b) { return base::isUpper(a) && base::isUpper(b); };
    return text.find_first_of("$<{[%#") != text.npos || text.ends_with("__") ||
           std::ranges::adjacent_find(text, bothUpper) != text.end();
}

// A chart leaves the image to its user, and a pipeline fills in one such as __dockerImage__.
bool namesNoProgram(std::string_view image) {
    const std::string_view name = base::cut(image.substr(image.rfind('/') + 1), ':').first;
    return image.empty() || image.starts_with(':') ||
           (isPlaceholder(name) && base::lowerCase(name).contains("image"));
}

// Only the name of an image matters to a figure.
std::string withoutPlaceholders(const std::string& image) {
    const std::size_t begin = image.rfind('/') + 1;
    const auto [name, tag] = base::cut(std::string_view(image).substr(begin), ':');
    const bool lacksTag = tag.find_first_of("$<{}[%#") != tag.npos;
    if (!isPlaceholder(image.substr(0, begin + name.size())) && !lacksTag) return image;

    std::string letters = base::lowerCase(name);
    std::ranges::replace_if(
        letters, [](char c) { return !base::isLetter(c) && !base::isDigit(c); }, ' ');
    const std::string plain = base::joined(base::wordsOf(letters), "-");
    return (plain.empty() ? "image" : plain) +
           (lacksTag || tag.empty() ? "" : ':' + std::string(tag));
}

// Returns what stands for the text of a field, which is that text unless it has a placeholder.
base::Json filledValue(const std::string& field, const std::string& text) {
    if (field == "image") return withoutPlaceholders(text);
    if (!isPlaceholder(text)) return text;

    if (field == "namespace") return "default";
    if (base::isListed(field, "replicas minReplicas maxReplicas")) return 1;
    if (base::isListed(field, "port containerPort targetPort number")) return 8080;
    return text;
}

// All get one value, so selectors go on matching.
void findInLabels(const base::Json& labels, const base::Json::json_pointer& at,
                  std::map<std::string, base::Json>& filled) {
    if (labels.is_string() && labels.get<std::string>().find_first_of("$<{") != std::string::npos)
        filled[at.to_string()] = "unknown";
    if (labels.is_object())
        for (const auto& item : labels.items()) findInLabels(item.value(), at / item.key(), filled);
}

void findPlaceholders(const base::Json& value, const base::Json::json_pointer& at,
                      std::map<std::string, base::Json>& filled) {
    for (const auto& item : value.items()) {
        const base::Json& part = item.value();
        const bool isFreeText =
            base::isListed(item.key(), "data stringData labels annotations selector");
        if (part.is_structured() && !isFreeText) findPlaceholders(part, at / item.key(), filled);
        if (part.is_object() && base::isListed(item.key(), "labels selector"))
            findInLabels(part, at / item.key(), filled);
        if (!part.is_string()) continue;

        if (base::Json other = filledValue(item.key(), part); other != part)
            filled[(at / item.key()).to_string()] = std::move(other);
    }
}

// The values that stand for them, by JSON pointer.
std::map<std::string, base::Json> placeholdersIn(const base::Json& manifest) {
    std::map<std::string, base::Json> filled;
    findPlaceholders(manifest, base::Json::json_pointer(), filled);

    // A patch does not name the image at all.
    for (const api::Located& container : api::containersOf(manifest))
        if (container.value.contains("image") && namesNoProgram(container.text("image")))
            filled[container.pointer + "/image"] = api::idOf(manifest).name;
    return filled;
}

// People often write plain text, or a blank to fill in, where a Secret needs base64.
std::vector<std::string> unencodedKeysOf(const base::Json& manifest) {
    std::vector<std::string> keys;
    if (manifest["kind"] != "Secret") return keys;

    const base::Json& data = api::Located{manifest}.at("data").value;
    for (const auto& item : data.items())
        if (data.is_object() && !item.value().is_null() &&
            (!item.value().is_string() || !base::decodeBase64(item.value().get<std::string>())))
            keys.push_back(item.key());
    return keys;
}

void encodeSecret(manifest::ManifestObject& object, base::Warnings& warnings) {
    const std::vector<std::string> keys = unencodedKeysOf(object.json);
    if (keys.empty()) return;

    for (const std::string& key : keys) {
        base::Json& value = object.json["data"][key];
        value = base::encodeBase64(value.is_string() ? value.get<std::string>() : value.dump());
    }
    object.text.clear();
    base::warn(
        warnings,
        object.errorAt(
            "/data",
            {MAQUETA_TEXT("Refusals",
                          "these values are not in base64, so they are read as plain text: {keys}"),
             {{"keys", base::joined(keys, ", ")}}}));
}

void fillPlaceholders(manifest::ManifestObject& object, base::Warnings& warnings) {
    for (const auto& [pointer, value] : placeholdersIn(object.json)) {
        const base::Json written =
            std::exchange(object.json[base::Json::json_pointer(pointer)], value);
        object.text.clear();
        base::warn(
            warnings,
            object.errorAt(
                pointer,
                {MAQUETA_TEXT("Refusals", "{written} has a placeholder, so it is read as {value}"),
                 {{"written", written.dump()}, {"value", value.dump()}}}));
    }
}

// Returns the namespace of the pods that a Service would select there, or nothing.
std::string namespaceOfPodsFor(const application::Node& node, const application::Graph& graph) {
    const auto* service = node.as<application::Service>();
    for (const application::Node& other : graph.nodes)
        if (service && other.podLabels() &&
            std::ranges::includes(*other.podLabels(), service->selector))
            return other.id.ns;
    return {};
}

} // namespace

void adaptForDrawing(std::vector<manifest::ManifestObject>& objects, base::Warnings& warnings) {
    for (manifest::ManifestObject& object : std::exchange(objects, {})) {
        if (isSettingOfTool(object.json)) {
            base::warn(warnings, manifest::skippedFile(object.file));
            continue;
        }
        if (hasOldVersion(object.json) && !convertOldVersion(object, warnings)) continue;
        fillPlaceholders(object, warnings);
        encodeSecret(object, warnings);
        objects.push_back(std::move(object));
    }
}

std::set<std::string> imageNamesIn(std::vector<manifest::ManifestObject> objects) {
    std::set<std::string> names;
    base::Warnings unheard;
    adaptForDrawing(objects, unheard); // The containers of a removed version are not known.
    for (const manifest::ManifestObject& object : objects)
        for (const api::Located& container : api::containersOf(object.json))
            names.insert(application::imageNameOf(container.text("image")));
    std::erase_if(names, application::isBaseImage);
    return names;
}

std::string namespaceMeantBy(const application::Graph& graph) {
    for (const application::Problem& problem : graph.problems) {
        if (problem.kind == application::Problem::Kind::Selector && problem.object.ns == "default")
            if (std::string ns = namespaceOfPodsFor(*graph.find(problem.object), graph);
                !ns.empty())
                return ns;

        const api::ObjectId& missing = problem.target;
        if (graph.find(missing)) continue;

        for (const application::Node& node : graph.nodes) {
            if (node.id.kind != missing.kind || node.id.name != missing.name) continue;
            if (missing.ns == "default") return node.id.ns;
            if (node.id.ns == "default" && missing.ns == problem.object.ns) return missing.ns;
        }
    }
    return {};
}

bool needsAdapting(const manifest::ManifestObject& object) {
    return isSettingOfTool(object.json) || hasOldVersion(object.json) ||
           !placeholdersIn(object.json).empty() || !unencodedKeysOf(object.json).empty();
}

std::shared_ptr<const application::Graph>
graphOfObjects(const std::vector<manifest::ManifestObject>& objects) {
    std::vector<base::Json> manifests;
    manifests.reserve(objects.size());
    for (const manifest::ManifestObject& object : objects) manifests.push_back(object.json);
    return application::graphOf(manifests);
}

} // namespace maqueta::app
