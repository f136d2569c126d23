// The manifest files that a person opened, and what could be written into them.
// Never part of a document, so a document cannot name a file to be written.
//
// Changes are found against the objects as they were opened or last written, and then made to the
// files as they are on the disk. So what others wrote there stays. Only an edit that is in effect
// in the cluster, and is not written yet, starts ticked.
#pragma once

#include "manifest/cluster_objects.h"
#include "manifest/file_changes.h"
#include "manifest/manifest.h"

#include <functional>
#include <optional>
#include <set>

namespace maqueta::manifest {

struct Proposal {
    std::vector<FileChange> changes;              // by file, and in its order
    FileTexts texts;                              // that they are changes of
    std::vector<cluster::EditedObject> unwritten; // changed, and in none of the texts
};

class OpenedFiles {
public:
    // Returns a file's text as UTF-8, or nothing if it is missing or no plain text.
    using Reader = std::function<std::optional<std::string>(const std::string& path)>;

    // Before the objects are applied. What a program built has no `file`.
    void add(const std::vector<ManifestObject>& objects);
    Proposal propose(const store::Root& cluster, const Originals& originals,
                     const Reader& read) const;
    void noteWritten(const FileChange& change);

private:
    struct Entry {
        std::string file;
        base::Json applied = {}; // Null for an object that was added to the file here.
        base::Json known = {};   // as it was opened or written here, with its kind and namespace
        bool written = false;
        std::set<std::uint64_t> writtenEdits = {};
    };
    class Proposer;

    std::map<cluster::EditedObject, Entry> entries_; // by keyOfOriginal() of the first name
};

} // namespace maqueta::manifest
