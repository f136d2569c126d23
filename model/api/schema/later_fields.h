// The fields of an object that an API server of some version does not know, or drops.
#pragma once

#include "api/schema/schema.h"
#include "base/json.h"

#include <string>
#include <vector>

namespace maqueta::api::schema {

struct LaterField {
    const Field* field;
    std::string_view record;        // the struct that has it
    base::Json::json_pointer owner; // of the object that has it
    std::string path;               // "spec.containers[0].resizePolicy"
};

// None of them lies within another. The tree need not have been checked.
std::vector<LaterField> fieldsAfter(Version version, const base::Json& tree, const Struct& type);

} // namespace maqueta::api::schema
