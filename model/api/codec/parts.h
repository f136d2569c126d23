// These functions read fields of arbitrary JSON, and turn a request's body into an object. Code
// that acts on a kind does not use them: it asks the kind's reader in api/kinds/.
#pragma once

#include "api/codec/codec.h"
#include "api/selectors/selector.h"

#include <optional>

namespace maqueta::api::codec {

using base::Json;

// Returns the shared tree, or null when it is absent.
const Json& valueOf(const base::JsonRef& shared);

// A field that is absent, or has another type, gives the default.
const Json& at(const Json& tree, std::string_view field); // null when absent
Text textAt(const Json& tree, std::string_view field);
std::int64_t numberAt(const Json& tree, std::string_view field, std::int64_t absent = 0);
std::int32_t int32At(const Json& tree, std::string_view field, std::int32_t absent = 0);
bool flagAt(const Json& tree, std::string_view field);
std::optional<sim::Time> timeAt(const Json& tree, std::string_view field);
std::vector<Text> textsAt(const Json& tree, std::string_view field);
StringMap stringMapAt(const Json& tree, std::string_view field);
LabelSelector selectorAt(const Json& tree, std::string_view field);
// Several fields lead into inner maps: at(pod, "spec", "containers").
const Json& at(const Json& tree, std::string_view outer, const auto&... inner) {
    return at(at(tree, outer), inner...);
}
Text textAt(const Json& tree, std::string_view outer, const auto&... inner) {
    return textAt(at(tree, outer), inner...);
}
// A Requirement cannot hold an operator that does not exist. Where nothing has refused such a one,
// this tells whether a list of requirements has only known ones.
bool hasKnownOperators(const Json& requirements);

Json toJson(const LabelSelector& selector);
// Empty when nothing is left.
base::JsonRef restOf(const Json& whole, const Json& known);
void addRest(Json& tree, const base::JsonRef& rest);

// A body as a tree that schema::read() has checked.
struct Body {
    Kind kind = Kind::Other;
    std::string apiVersion;
    std::string kindName;
    Json tree;
};
base::Result<Body> readBody(const Json& json, const DecodeOptions& options);
// The object of a checked tree.
ObjectRef fromTree(Kind kind, const Json& tree);

} // namespace maqueta::api::codec
