// An object that nobody changed is written as it stood in its file, with its comments, quotes and
// anchors. The actions that applied the files hold those texts.
//
// Saving compares what the text would become with the stored object, so undo, branches and reverted
// edits need no bookkeeping. Replicas chosen by an autoscaler are no change. Texts are UTF-8 with
// their own line breaks and no byte order mark. A chart has the text that `helm template` printed.
// Items of a List and consecutive JSON values have no text, and are written anew.
#pragma once

#include "acts/edit_summary.h"
#include "acts/intervention.h"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::manifest {

// Cuts a YAML text at its separators, into one part for each document that has content. Comments
// that stand between two separators belong to the next document.
std::vector<std::string_view> documentTexts(std::string_view text);

// Returns the lines before the content of such a part.
std::string_view commentBefore(std::string_view text);

// Points into the action that applied the object.
struct Original {
    const base::Json* object = nullptr;
    std::string_view text = {};
    std::size_t place = 0; // position in the order of applying
    bool deleted = false;  // A person asked for that, under this name.

    // Returns the text if the object, as asManifest() gives it, is still what the text says.
    std::string textOf(const base::Json& manifest) const;
    // Returns `object` with the changes that lead to the manifest. The rest keeps its spelling.
    base::Json changedTo(base::Json manifest) const;
};

class Originals {
public:
    // Actions are added in their order, and have to outlive this. A renamed object keeps its
    // comment.
    void add(const cluster::Intervention& act);
    // Returns null for an object that came from no file.
    const Original* find(const base::Json& manifest) const;
    // Returns whether a file leaves the namespace to whoever applies it.
    bool omitNamespace() const { return omitNamespace_; }
    // False for an object that no action brought, such as a Secret that a Job has made.
    bool wasSent(const std::string& name) const { return sent_.contains(name); }

private:
    void noteDeletion(std::string_view resource, std::string_view ns, std::string_view name);

    std::map<cluster::EditedObject, Original> originals_;
    std::set<std::string> sent_;
    bool omitNamespace_ = false;
};

} // namespace maqueta::manifest
