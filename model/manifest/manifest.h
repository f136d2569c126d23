// Manifests: the objects that a person keeps in YAML and JSON files, read whole or not at all.
//
// What is promised of every object: it is a map with the strings apiVersion, kind and
// metadata.name. Everything else in it is for the API server to judge; `lines` then tells where a
// field stood.
#pragma once

#include "base/json_stream.h"
#include "base/result.h"

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::manifest {

// That files may hold together: twice what the largest cluster has. They take some 6 KB each while
// they are read.
inline constexpr std::size_t mostObjects = 300'000;

struct ManifestObject {
    base::Json json;
    std::string file;
    int line = 0;
    int column = 0;
    base::Places lines;     // by JSON pointers into json
    std::string text = {};  // The object stands so in its file. An item of a list has none.
    bool rendered = false;  // A program printed it, so `file` is only a name for messages.
    bool isExample = false; // It is built into the program.

    // The error with the place of a field of this object, named by a JSON pointer.
    base::Error errorAt(std::string_view pointer, base::Sentence what) const;
};

// Reads files, and folders with all their folders: *.yaml, *.yml and *.json in the order of their
// names, hidden ones left out. A list (kind: List, PodList, ...) stands for its items. An object of
// the same kind, namespace and name as an earlier one takes the earlier one's place. Folders that
// kustomize or Helm have to build are passed over, with a warning (app/input/ builds them).
//
// What was noticed and taken all the same is added to `warnings`, where somebody wants to know.
// Only then is a file of a folder skipped for holding something else, such as the values of a
// chart. An object without a namespace counts as one of `usualNamespace`, but is not changed.
base::Result<std::vector<ManifestObject>>
readManifests(const std::vector<std::filesystem::path>& paths, base::Warnings* warnings = nullptr,
              const std::string& usualNamespace = "default");
base::Result<std::vector<ManifestObject>> readManifests(const std::filesystem::path& path,
                                                        base::Warnings* warnings = nullptr);

// Reads one text. `file` is its name for messages; JSON or YAML is told by the content.
base::Result<std::vector<ManifestObject>>
readManifestText(std::string_view text, const std::string& file, base::Warnings* warnings = nullptr,
                 const std::string& usualNamespace = "default");

// Each object once: a later one takes the place of an earlier one with the same kind, namespace and
// name. Two files that have the same objects get one warning.
std::vector<ManifestObject> withoutReplaced(std::vector<ManifestObject> objects,
                                            const std::string& usualNamespace = "default",
                                            base::Warnings* warnings = nullptr);

// A field of the API server's errors as a JSON pointer: "spec.containers[0].image" becomes
// "/spec/containers/0/image", "metadata.labels[app/x]" becomes "/metadata/labels/app~1x".
std::string pointerOfField(std::string_view field);

} // namespace maqueta::manifest
