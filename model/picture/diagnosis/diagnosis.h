// Why a workload or a Service fails, and what ends that. Captions, records, Details, figures and
// the command line all read this. It is plain data.
#pragma once

#include "acts/intervention.h"
#include "api/view/object_id.h"
#include "picture/pod_picture.h"

namespace maqueta::cluster {

// A field of a manifest, by its JSON pointer.
struct Field {
    api::ObjectId object = {};
    std::string pointer = {};

    std::string path() const; // "spec.containers[0].image"
    std::string text() const { return object.kind + ' ' + object.name + ": " + path(); }
};

struct FieldChange {
    Field field;
    base::Json value; // Null removes the field.
};

struct Diagnosis {
    api::ObjectId object;
    Trouble cause;
    base::Sentence evidence = {}; // What a component has seen, such as the last line of a log.
    Field field = {};             // Empty if no manifest is at fault.
    base::Sentence advice = {};

    // A remedy has a label, and either changes or an action. A missing object has none here,
    // because the application's graph offers that fix (application/remedy.h).
    base::Sentence label = {};
    std::vector<FieldChange> changes = {};
    std::optional<Intervention> action = {};

    void dropRemedy() { label = {}, changes.clear(), action.reset(); }
};

// A picture has so many diagnoses at most. Further failures have only their cause.
inline constexpr std::size_t mostDiagnoses = 50;

} // namespace maqueta::cluster
