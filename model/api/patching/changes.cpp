#include "api/patching/changes.h"

#include "api/codec/parts.h"
#include "api/schema/schema.h"
#include "base/strings.h"

#include <algorithm>
#include <map>

namespace maqueta::api {
namespace {

using base::Json;

// One place in the three trees. A side that lacks it is null.
struct ThreeSides {
    const Json& target;
    const Json& before;
    const Json& after;
};

Json changedValue(const ThreeSides& sides, const schema::Field* field);

Json changedMembers(const ThreeSides& sides, const schema::Struct* type) {
    Json out = sides.target;
    const auto change = [&](const std::string& name) {
        const auto in = [&](const Json& side) -> const Json& { return codec::at(side, name); };
        if (in(sides.before) == in(sides.after)) return;
        // What is taken away as a whole may hold members that the person never saw.
        const bool holdsOthers = name == "labels" || name == "annotations";
        const Json none = holdsOthers && in(sides.target).is_object() ? Json::object() : Json();
        const Json& after = in(sides.after).is_null() ? none : in(sides.after);
        out[name] = changedValue({in(sides.target), in(sides.before), after},
                                 type ? type->find(name) : nullptr);
        if (in(sides.after).is_null() && out[name].empty()) out.erase(name);
    };
    for (const auto& member : sides.after.items()) change(member.key());
    if (sides.before.is_object())
        for (const auto& member : sides.before.items())
            if (!sides.after.contains(member.key())) change(member.key());
    return out;
}

using ByMergeKey = std::map<Json, const Json*>;

// Returns nothing unless each element has a key of its own. A Service may have one port twice.
std::optional<ByMergeKey> byMergeKey(const Json& list, const std::string& key) {
    ByMergeKey out;
    if (!list.is_array()) return out;
    for (const Json& element : list) {
        const Json& id = key == "." ? element : codec::at(element, key);
        if (id.is_null() || id.is_structured() || !out.emplace(id, &element).second) return {};
    }
    return out;
}

std::optional<Json> changedByKey(const ThreeSides& sides, const schema::Field& field) {
    const auto target = byMergeKey(sides.target, field.mergeKey);
    const auto before = byMergeKey(sides.before, field.mergeKey);
    const auto after = byMergeKey(sides.after, field.mergeKey);
    if (!target || !before || !after) return {};
    const auto idOf = [&](const Json& element) -> const Json& {
        return field.mergeKey == "." ? element : element[field.mergeKey];
    };
    Json out = Json::array();
    for (const Json& element : sides.after) {
        const auto there = target->find(idOf(element));
        const auto old = before->find(idOf(element));
        if (there != target->end() && old != before->end() && element.is_object())
            out.push_back(changedMembers({*there->second, *old->second, element}, field.record));
        else if (there != target->end() || old == before->end() || *old->second != element)
            out.push_back(element);
    }
    for (const Json& element : sides.target)
        if (!before->contains(idOf(element)) && !after->contains(idOf(element)))
            out.push_back(element);
    return out;
}

// The cluster adds tolerations and taints of its own to lists that have no key.
Json withClustersElements(const ThreeSides& sides) {
    const auto has = [](const Json& list, const Json& element) {
        return list.is_array() && base::isAmong(element, list);
    };
    Json out = sides.after;
    for (const Json& element : sides.target)
        if (codec::textAt(element, "key").view().starts_with("node.kubernetes.io/") &&
            !has(sides.before, element) && !has(sides.after, element))
            out.push_back(element);
    return out;
}

Json changedValue(const ThreeSides& sides, const schema::Field* field) {
    if (sides.target.is_object() && sides.after.is_object()) {
        const bool record = field && field->shape != schema::Shape::Map;
        return changedMembers(sides, record ? field->record : nullptr);
    }
    if (!field || !sides.target.is_array()) return sides.after;
    if (!sides.after.is_array() && !sides.after.is_null()) return sides.after;
    if (field->mergeKey.empty()) return withClustersElements(sides);
    return changedByKey(sides, *field).value_or(sides.after);
}

} // namespace

Json withChanges(Kind kind, const Json& target, const Json& before, const Json& after) {
    if (!target.is_object() || !after.is_object()) return after;
    return changedMembers({target, before, after}, schema::structOf(kind));
}

} // namespace maqueta::api
