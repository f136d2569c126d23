#include "api/patching/patch.h"

#include "api/codec/parts.h"
#include "api/patching/lists.h"
#include "api/schema/schema.h"

namespace maqueta::api {
namespace {

using base::Json;
using codec::at;

Json mergeThree(const Json& current, const Json& last, const Json& desired,
                const schema::Struct* type);

// Returns the element of `other` that stands for list[index], or nullptr. A key may stand twice, as
// port 53 does for TCP and UDP: then the first goes with the first, and the second with the second.
const Json* counterpart(const Json& list, std::size_t index, const Json& other,
                        const std::string& key) {
    std::size_t earlier = 0;
    for (std::size_t i = 0; i < index; ++i)
        if (patching::sameElement(list[i], list[index], key)) ++earlier;
    if (other.is_array())
        for (const Json& element : other)
            if (patching::sameElement(element, list[index], key) && earlier-- == 0) return &element;
    return nullptr;
}

Json mergeThreeLists(const Json& current, const Json& last, const Json& desired,
                     const schema::Field& field) {
    const std::string& key = field.mergeKey;
    Json merged = Json::array();
    for (std::size_t i = 0; i < desired.size(); ++i) {
        const Json* mine = counterpart(desired, i, current, key);
        const Json* before = counterpart(desired, i, last, key);
        merged.push_back(
            mine && desired[i].is_object()
                ? mergeThree(*mine, before ? *before : Json(), desired[i], field.record)
                : desired[i]);
    }
    // What somebody else has added stays.
    for (std::size_t i = 0; i < current.size(); ++i)
        if (!counterpart(current, i, desired, key) && !counterpart(current, i, last, key))
            merged.push_back(current[i]);
    if (merged.size() == desired.size()) return merged;
    return patching::inOrder(merged, desired, current, key);
}

Json mergeThree(const Json& current, const Json& last, const Json& desired,
                const schema::Struct* type) {
    Json merged = current.is_object() ? current : Json::object();
    if (last.is_object())
        for (const auto& [name, value] : last.items())
            if (at(desired, name).is_null()) merged.erase(name);
    for (const auto& [name, value] : desired.items()) {
        const schema::Field* field = type ? type->find(name) : nullptr;
        const Json& mine = at(current, name);
        const Json& before = at(last, name);
        if (value.is_null())
            merged.erase(name);
        else if (value.is_object())
            merged[name] = mergeThree(mine, before, value, field ? field->record : nullptr);
        else if (value.is_array() && mine.is_array() && field && !field->mergeKey.empty())
            merged[name] = mergeThreeLists(mine, before, value, *field);
        else
            merged[name] = value;
    }
    return merged;
}

} // namespace

Json lastAppliedOf(const Json& object) {
    const Json& remembered =
        at(object, "metadata", "annotations", std::string(lastAppliedAnnotation).c_str());
    if (!remembered.is_string()) return {};
    auto tree = base::parseJson(remembered.get_ref<const std::string&>(), {});
    return tree && tree->is_object() ? *std::move(tree) : Json();
}

Json applyManifest(Kind kind, const Json& current, const Json& lastApplied, const Json& desired) {
    Json wanted = desired;
    Json remembered = desired;
    Json& annotations = wanted["metadata"]["annotations"];
    if (!annotations.is_object()) annotations = Json::object();
    const std::string name(lastAppliedAnnotation);
    annotations.erase(name);
    remembered["metadata"]["annotations"] = annotations;
    annotations[name] = remembered.dump() + "\n";
    return mergeThree(current, lastApplied, wanted, schema::structOf(kind));
}

} // namespace maqueta::api
