// Helpers for the table rows of kinds that are stored as JSON. Rows read the JSON as the API prints
// it, not a typed reader, because they also show fields that are not simulated.
#pragma once

#include "api/codec/parts.h"
#include "api/printing/kept_texts.h"
#include "api/printing/print.h"
#include "base/strings.h"

namespace maqueta::api::printing {

using base::Json;
using codec::at;
using codec::textAt;
using Cells = std::vector<Json>;

// What a row is made of.
struct Source {
    const Object& object;
    const Json& tree; // as the API prints it
    const Json& spec;
    const Json& status;
    sim::Time now;

    std::string_view name() const { return object.meta.name; }
    std::string age() const { return humanDuration(now - object.meta.creationTime); }
    std::string created() const { return sim::rfc3339(object.meta.creationTime); }
};

struct Row {
    Kind kind;
    std::span<const Column> columns;
    Cells (*cells)(const Source&);
};

inline constexpr std::string_view numbers = "integer";
inline constexpr std::string_view texts = "string";
inline constexpr int wide = 1;

inline std::int64_t count(const Json& tree, const char* field) {
    return codec::numberAt(tree, field);
}

inline void addContainers(Cells& row, const Json& podSpec) {
    std::vector<std::string> names, images;
    for (const Json& container : at(podSpec, "containers")) {
        names.push_back(textAt(container, "name").str());
        images.push_back(textAt(container, "image").str());
    }
    row.emplace_back(base::joined(names, ","));
    row.emplace_back(base::joined(images, ","));
}
inline const Json& podSpecIn(const Json& spec) {
    return at(spec, "template", "spec");
}

bool hasCondition(const Json& status, std::string_view type);
// Rows of the kinds that run pods or limit them.
std::span<const Row> workloadRows();

} // namespace maqueta::api::printing
