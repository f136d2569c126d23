#include "api/defaulting/without_defaults.h"

#include "api/codec/parts.h"
#include "api/defaulting/defaults.h"
#include "api/schema/schema.h"

#include <set>
#include <string_view>

namespace maqueta::api {
namespace {

using base::Json;

// Only the names that have a default somewhere in the schema are tried, so that an object is
// defaulted a few times and not once a field.
bool mayBeDefault(std::string_view name) {
    static const auto names = [] {
        std::set<std::string_view> all{"kubernetes.io/metadata.name"}; // A label, not a field.
        for (const schema::Struct& type : schema::allStructs())
            for (const schema::Rule& rule : type.rules)
                if (rule.computedDefault || !rule.defaultValue.empty())
                    all.insert(rule.path.back().field->name);
        return all;
    }();
    return names.contains(name);
}

// Go prints these although they are empty.
bool isPrintedEmpty(std::string_view name, const Json& value) {
    if (name == "creationTimestamp") return value.is_null();
    if (name == "divisor") return value == "0";
    return value.is_object() && value.empty() &&
           (name == "resources" || name == "metadata" || name == "status");
}

// `candidates` false takes away only what is printed empty.
void stripUnwritten(Json& tree, const Json& written, bool candidates) {
    static const Json nothing;
    if (tree.is_array()) {
        for (std::size_t i = 0; i < tree.size(); ++i)
            stripUnwritten(tree[i], written.is_array() && i < written.size() ? written[i] : nothing,
                           candidates);
        return;
    }
    if (!tree.is_object()) return;
    for (auto it = tree.begin(); it != tree.end();) {
        const Json& said = codec::at(written, it.key());
        stripUnwritten(*it, said, candidates);
        // A volume without a source is an emptyDir, but few readers know that.
        const bool empty = it->is_object() && it->empty() && it.key() != "emptyDir";
        const bool goes =
            candidates ? empty || mayBeDefault(it.key()) : isPrintedEmpty(it.key(), *it);
        it = goes && said.is_null() ? tree.erase(it) : std::next(it);
    }
}

// Puts back what `filled`, which is `bare` with its defaults, has otherwise than `full`. A default
// may depend on another field, so what `filled` lacks altogether waits until `all` is set.
bool putBack(Json& bare, const Json& filled, const Json& full, bool all) {
    bool any = false;
    if (bare.is_array() && filled.is_array() && filled.size() == full.size())
        for (std::size_t i = 0; i < full.size(); ++i)
            any |= putBack(bare[i], filled[i], full[i], all);
    if (!bare.is_object() || !filled.is_object()) return any;
    // A Job gets `completions` when it has no `parallelism` either.
    const bool gained = all && filled.size() > full.size();
    for (const auto& [name, value] : full.items()) {
        const auto again = filled.find(name);
        const bool lost = again == filled.end();
        if (bare.contains(name)) {
            if (!lost) any |= putBack(bare[name], *again, value, all);
        } else if (gained || (lost ? all : *again != value)) {
            bare[name] = !lost && value.is_object() ? Json::object() : value;
            any = true;
        }
    }
    return any;
}

} // namespace

Json withoutDefaults(Kind kind, const Json& object, const Json& written) {
    if (kind == Kind::Other) return object;
    Json full = object;
    stripUnwritten(full, written, false);
    Json bare = full;
    stripUnwritten(bare, written, true);
    for (bool differs = true; differs;) {
        Json filled = bare;
        applyDefaults(kind, filled);
        differs = putBack(bare, filled, full, false) || putBack(bare, filled, full, true);
    }
    return bare;
}

} // namespace maqueta::api
