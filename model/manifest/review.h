// What will become of manifests, told before anything is applied: what runs, what is only kept and
// why, what is refused and where.
//
// The window asks before it applies a file, and the command line before a run. Nothing is judged
// here: objects go through the API server's registry as in a dry run, and what the model leaves out
// is read from the one table (api/treatment.h). A review is plain values: it may go to another
// thread.
#pragma once

#include "acts/intervention.h"
#include "api/treatment.h"
#include "manifest/manifest.h"
#include "store/value.h"

#include <string>
#include <vector>

namespace maqueta::manifest {

struct ReviewedObject {
    ManifestObject manifest;
    std::string title; // "statefulset.apps/db", as kubectl names it
    api::Kind kind = api::Kind::Other;

    const api::KindTreatment& treatment() const;
    bool isStored() const { return treatment().treatment == api::Treatment::Stored; }
    // It stands in no file, and was added because other objects need it.
    bool isStandIn() const { return manifest.file.empty() && manifest.line == 0; }
    std::vector<api::Remark> remarks;
};

// The same remark on several places is told once.
struct ToldRemark {
    base::Sentence says;
    struct Place {
        std::string title;   // of the object
        bool stored = false; // nothing acts on the object
        std::string field;   // empty = the object as a whole
        std::string file;
        int line = 0;
    };
    std::vector<Place> places; // one at least

    // "shop.yaml:12: deployment.apps/web and 3 more: " and the sentence.
    std::string text() const;
};

struct RefusedObject {
    base::Json json;
    bool lacksDefinition = false; // It is of a custom kind that nothing defines.
};

struct Review {
    std::vector<ReviewedObject> accepted; // in the order in which they are applied
    std::vector<base::Error> refused;     // each with its place
    std::vector<base::Error> warnings;    // of the readers of files
    std::vector<RefusedObject> refusedObjects;
    bool drawsRefused = false;          // Otherwise figures show only those that lack a definition.
    bool isDesign = false;              // See ApplyObjects::forDrawing.
    api::Version version;               // of the cluster
    std::vector<base::Json> foundCalls; // See ApplyObjects::foundCalls.

    // Nothing stands in the way, and there is nothing that a person should know first. Most files
    // have an image that the model does not know, so that alone is no reason to ask.
    bool isPlain() const;
    std::vector<base::Json> objects() const;
    cluster::Intervention act(std::string title) const; // An ApplyObjects.
    std::vector<ToldRemark> remarks() const;
    // Finds the remarks anew: which objects are missing depends on the cluster.
    void remarkFor(const store::Root& cluster);
};

// Whether a kind that neither the files nor the cluster define is refused, or may be defined by
// what happens before the objects are applied.
enum class Definitions : std::uint8_t { AllKnown, OthersMayExist };

// `cluster` is what stands in the store at that moment: objects that are there are changed, not
// created. Without it the cluster does not run yet, and nothing is said about what it may lack.
Review review(std::vector<ManifestObject> manifests, const store::Root* cluster,
              Definitions definitions = Definitions::AllKnown, api::Version version = {});

} // namespace maqueta::manifest
