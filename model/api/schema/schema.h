// The shape of Kubernetes' objects as Go structs have it: which fields there are, of which type,
// which are left out when empty, and how lists merge (struct tags in
// staging/src/k8s.io/api/*/types.go).
//
// One table (types.h) has the built-in kinds of all versions. It serves the decoder's errors,
// the printer's omitempty, the search for unknown fields and the strategic merge patch. Read once,
// constant afterwards.
#pragma once

#include "api/kind.h"
#include "api/schema/rules.h"
#include "api/version.h"

#include <algorithm>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::api::schema {

enum class Leaf : std::uint8_t {
    String,
    Bool,
    Int32,
    Int64,
    Double,
    Bytes, // base64 in JSON
    Quantity,
    Time,
    MicroTime,
    IntOrString,
    Strings, // a type of its own that is a list of strings
    Struct,
    Any // whatever JSON there is
};

enum class Shape : std::uint8_t { Plain, Pointer, List, Map };

struct Struct;

struct Field {
    std::string name;
    Leaf leaf = Leaf::Any;
    Shape shape = Shape::Plain;
    std::string goType;             // "[]v1.Container", as errors name it
    std::string elementType;        // of a list or map: "v1.Container"
    const Struct* record = nullptr; // Leaf::Struct
    bool omitEmpty = false;
    // Strategic merge patch: the key that the elements of a merging list have ("name"); "." for a
    // list of values that merges as a set.
    std::string mergeKey;
    bool retainKeys = false;
    bool replaces = false; // the patch's value stands for the whole old one
    // In protobuf; `outer` has a byte for the number of each embedded message around the field.
    std::string outer;
    std::uint8_t number = 0;
    Version since = oldestVersion; // To earlier ones it is an unknown field.
    std::optional<Feature> gate;

    // The first version whose API server stores it.
    Version keptFrom() const { return gate ? std::max(since, firstWith(*gate)) : since; }
};

struct Struct {
    std::string name;
    std::string package = "v1"; // as Go's errors name it
    std::vector<Field> fields;  // in order of name
    std::vector<Rule> rules;
    const Field* find(std::string_view field) const;
};

const std::deque<Struct>& allStructs();
// Of every built-in kind; nullptr for custom resources.
const Struct* structOf(Kind kind);
// "PodSpec", "flowcontrol/Subject": as types.h names it; must exist.
const Struct& structNamed(std::string_view name);
// The same; nullptr when there is none.
const Struct* findStruct(std::string_view name);

} // namespace maqueta::api::schema
