// Shared parts of the readers of workloads. A workload is stored as JSON, and its reader returns a
// struct that is valid as long as the object lives. Call a reader once for each sync.
#pragma once

#include "api/codec/typed.h"

namespace maqueta::api {

template <class Spec, class Status>
struct SpecAndStatus {
    Spec spec;
    Status status;
};
template <class A, class Spec, class Status>
void fields(A& a, SpecAndStatus<Spec, Status>& object) {
    a("spec", object.spec);
    a("status", object.status);
}

template <class T>
T readKept(const Object& object) {
    T value;
    if (object.rest) codec::readStruct(object.rest->value, value);
    return value;
}

// A reader only points to a large part, such as a pod template. Whoever needs the part parses it.
template <class T>
struct Unparsed {
    const base::Json* json = nullptr; // Null when the object lacks the part.

    T parse() const {
        T value;
        if (json) codec::readInto(*json, value);
        return value;
    }
    friend bool read(const base::Json& tree, Unparsed& out) {
        out.json = &tree;
        return true;
    }
    friend base::Json toJson(const Unparsed& part) { return part.json ? *part.json : base::Json(); }
};

struct UnparsedTemplate : Unparsed<sim::Cow<PodTemplate>> {
    // Cheap accessors that leave the rest of the template unparsed.
    Text restartPolicy() const {
        return json ? codec::textAt(*json, "spec", "restartPolicy") : Text();
    }
    Text firstImage() const {
        if (!json) return {};
        const base::Json& all = codec::follow(*json, "spec.containers");
        return all.is_array() && !all.empty() ? codec::textAt(all.front(), "image") : Text();
    }
};

} // namespace maqueta::api
