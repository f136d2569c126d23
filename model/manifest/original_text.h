// What a person has done to each object: the file that it came from, and the actions since.
//
// An object that nobody changed is written as it stood in its file, with its comments, quotes and
// anchors. The actions that applied the files hold those texts. What controllers and containers did
// is no change. Texts are UTF-8 with their own line breaks and no byte order mark. A chart has the
// text that `helm template` printed. Items of a List and consecutive JSON values have no text, and
// are written anew.
#pragma once

#include "acts/edit_summary.h"
#include "acts/intervention.h"
#include "api/version.h"
#include "store/value.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::manifest {

// Points into the actions.
struct Original {
    // By a form, the YAML editor, a drop or a menu. Scaling and a new image have only the `act`.
    struct Edit {
        std::uint64_t number = 0;
        const cluster::Intervention* act = nullptr;
        const base::Json *before = nullptr, *after = nullptr;

        base::Json appliedTo(base::Json written) const;
    };

    const base::Json* object = nullptr; // Null if it came from no file.
    std::string_view text = {};
    std::size_t place = 0;            // position in the order of applying
    cluster::EditedObject first = {}; // It keeps this through renames, and no other object has it.
    std::vector<Edit> edits = {};     // since it was applied or created
    std::vector<base::Json> replicas = {}; // Every number that was asked for; null for the default.
    bool created = false; // False for an object that was there before the first action on it.
    bool createdByEdit = false;
    bool createdByHelm = false;
    bool requested = false; // A client's request or a restore may have changed it.
    bool deleted = false;   // A person asked for that, under this name.
    bool renamed = false;
    bool isStandIn = false;    // See ApplyObjects::standIns.
    api::Version version = {}; // of the cluster, which may have dropped fields of `object`

    // Returns the manifest without a number of replicas that nobody asked for.
    base::Json asAsked(base::Json manifest) const;
    // The next two take the object as asManifest() gives it, and need `object`.
    // Returns `object` with the person's changes. The rest keeps its spelling.
    base::Json changedTo(const base::Json& manifest, const store::Root& cluster) const;
    // Returns the text if the stored object is still what the text says.
    std::string textOf(const base::Json& manifest, const store::Root& cluster) const;
};

class Originals {
public:
    Originals() = default;
    explicit Originals(api::Version version) : version_(version) {}
    api::Version version() const { return version_; }

    // Actions are added in their order, and have to outlive this.
    void add(const cluster::Intervention& act, std::uint64_t number);
    // The cluster has objects that no action names, such as those of an import.
    void expectOthers() { complete_ = false; }

    // Returns null for an object that no action names.
    const Original* about(const base::Json& manifest) const;
    const Original* about(const cluster::EditedObject& object) const;
    // Returns null for an object that came from no file.
    const Original* find(const base::Json& manifest) const;
    // True for what a controller or a container has made, such as a Job's Secret.
    bool isUnasked(const base::Json& manifest) const;
    // Returns whether a file leaves the namespace to whoever applies it.
    bool omitNamespace() const { return omitNamespace_; }

private:
    Original& entryOf(const cluster::EditedObject& object);
    Original& noteCreation(const base::Json& manifest);
    std::vector<Original*> named(std::string_view resource, std::string_view ns,
                                 std::string_view name);
    void noteDeletion(std::string_view resource, std::string_view ns, std::string_view name);
    void addFiles(const cluster::ApplyObjects& apply);
    void addEdits(const cluster::EditObjects& edits, Original::Edit edit);
    void addRequest(const cluster::ClientRequest& request);

    std::map<cluster::EditedObject, Original> originals_;
    api::Version version_;
    bool omitNamespace_ = false;
    bool complete_ = true;
};

// A custom object that belongs to no namespace is like one in "default" that does not name it. So
// a key has no namespace in either case.
cluster::EditedObject keyOfOriginal(cluster::EditedObject object);

} // namespace maqueta::manifest
