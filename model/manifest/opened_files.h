// The manifest files that a person opened, and their texts with what has changed in the cluster.
// Never part of a document, so a document cannot name a file to be written.
#pragma once

#include "manifest/cluster_objects.h"
#include "manifest/manifest.h"

namespace maqueta::manifest {

class OpenedFiles {
public:
    using Texts = std::map<std::string, std::string>; // by ManifestObject::file

    // Before the objects are applied. What a program built has no entry in `texts`.
    void add(std::vector<ManifestObject> objects, const Texts& texts, const store::Root& cluster);

    struct Saved {
        Texts texts;
        std::vector<std::string> unwritten; // "Service web": changed, and in none of the texts
    };
    // Always starts from the texts as they were opened, so an undone change leaves no trace.
    Saved saved(const store::Root& cluster, const Originals& originals) const;

private:
    Texts texts_;
    std::vector<ManifestObject> objects_;
    std::map<cluster::EditedObject, base::Json> earlier_; // in the cluster before the first file
};

} // namespace maqueta::manifest
