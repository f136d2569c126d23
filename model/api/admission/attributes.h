// What an admission plugin knows of a write (apiserver/pkg/admission/interfaces.go).
#pragma once

#include "api/kinds/pod.h"
#include "api/registry/registry.h"
#include "base/hash.h"

#include <functional>

namespace maqueta::api::admission {

// `O` is Object in the mutating pass, and const Object in the validating one.
template <class O>
struct AttributesOf {
    Verb operation; // Create or Update; a patch is an update.
    Subresource subresource = Subresource::None;
    O& object;
    const Object* oldObject = nullptr; // Only an update has one.
    // Validation reads this JSON of the object, so a plugin that changes something that is
    // validated changes it here, too. The typed bodies of the cluster's own parts have none.
    base::Json* body = nullptr;
    const RequestContext& context; // Other objects, the options and the server's Rng.

    Kind kind() const { return object.kind; }
    bool creates(Kind wanted) const { return operation == Verb::Create && kind() == wanted; }
    // Adds a warning that the client shows if the write is admitted.
    void addWarning(std::string text) const {
        if (context.warnings) context.warnings->push_back(std::move(text));
    }
};
using MutableAttributes = AttributesOf<Object>;
using Attributes = AttributesOf<const Object>;

// The changes that plugins make to the spec of every new pod. The chain applies them after the last
// plugin, and only when PodSpecCache lacks their result. So a mutating plugin does not see the
// edits of another.
struct PodSpecEdits {
    // `rest` is the part of the spec that stays JSON.
    using Edit = std::function<void(PodSpec& spec, base::Json& rest)>;
    std::vector<Edit> all;
    std::uint64_t inputs = 0;

    // `input` stands for what the edit depends on besides the spec and the options.
    void add(std::uint64_t input, Edit edit) {
        inputs = base::mix(inputs, input);
        all.push_back(std::move(edit));
    }
};

} // namespace maqueta::api::admission
