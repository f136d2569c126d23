// Helpers for the table rows of kinds that are stored as JSON. Rows read the JSON as the API prints
// it, not a typed reader, because they also show fields that are not simulated.
#pragma once

#include "api/codec/parts.h"
#include "api/printing/kept_texts.h"
#include "api/printing/print.h"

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
    // Since a time that the object names.
    std::string since(const Json& time, std::string_view absent) const {
        sim::Time then;
        if (!time.is_string() || !sim::parseRfc3339(time.get<std::string>(), then))
            return std::string(absent);
        return humanDuration(now - then);
    }
};

struct Row {
    Kind kind;
    std::span<const Column> columns;
    Cells (*cells)(const Source&);
};

inline constexpr std::string_view numbers = "integer";
inline constexpr std::string_view texts = "string";
inline constexpr int wide = 1;

inline Json flag(const Json& value) {
    return value.is_boolean() && value.get<bool>();
}
inline std::string goFlag(const Json& value) { // strings.Title(strconv.FormatBool())
    return value.is_boolean() && value.get<bool>() ? "True" : "False";
}
inline std::int64_t count(const Json& tree, const char* field) {
    return codec::numberAt(tree, field);
}

inline void addContainers(Cells& row, const Json& podSpec) {
    std::vector<std::string> names, images;
    for (const Json& container : at(podSpec, "containers")) {
        names.push_back(textAt(container, "name").str());
        images.push_back(textAt(container, "image").str());
    }
    row.emplace_back(joinedText(names, ","));
    row.emplace_back(joinedText(images, ","));
}
inline const Json& podSpecIn(const Json& spec) {
    return at(at(spec, "template"), "spec");
}

bool hasCondition(const Json& status, std::string_view type);
// Rows of the kinds that run pods or limit them.
std::span<const Row> workloadRows();

} // namespace maqueta::api::printing
