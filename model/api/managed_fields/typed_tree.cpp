#include "api/managed_fields/typed_tree.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>

namespace maqueta::api::ownership {
namespace {

using base::Json;
using schema::Field;
using schema::Leaf;
using schema::Shape;
using schema::Struct;

// "+structType=atomic"
constexpr std::array atomicStructs{std::string_view("ConfigMapKeySelector"),
                                   std::string_view("LabelSelector"),
                                   std::string_view("LocalObjectReference"),
                                   std::string_view("NodeSelector"),
                                   std::string_view("NodeSelectorTerm"),
                                   std::string_view("ObjectFieldSelector"),
                                   std::string_view("ObjectReference"),
                                   std::string_view("ResourceFieldSelector"),
                                   std::string_view("RoleRef"),
                                   std::string_view("ScopeSelector"),
                                   std::string_view("SecretKeySelector"),
                                   std::string_view("SecretReference"),
                                   std::string_view("Subject"),
                                   std::string_view("TypedLocalObjectReference"),
                                   std::string_view("TypedObjectReference"),
                                   std::string_view("UncountedTerminatedPods"),
                                   std::string_view("IngressServiceBackend")};
// "+mapType=atomic"
constexpr std::array atomicMaps{std::string_view("nodeSelector"), std::string_view("selector"),
                                std::string_view("deprecatedTopology")};
// Lists whose elements have a second key in server-side apply ("+listMapKey").
constexpr std::pair<std::string_view, std::pair<std::string_view, std::string_view>> secondKeys[] =
    {{"containerPort", {"protocol", "TCP"}},
     {"port", {"protocol", "TCP"}},
     {"topologyKey", {"whenUnsatisfiable", ""}}};

// What is known of the place where a value stands.
struct Place {
    const Struct* record = nullptr; // the value is such a struct
    const Field* field = nullptr;   // or it is a list or a map of this field
    bool typed = false;             // whether anything is known at all
};

Place placeOf(const Struct* record) {
    return {record, nullptr, record != nullptr};
}

bool isAtomic(const Place& place, const Json& value) {
    if (!value.is_structured()) return true;
    if (!place.typed) return value.is_array();
    if (place.record)
        return std::find(atomicStructs.begin(), atomicStructs.end(), place.record->name) !=
               atomicStructs.end();
    const Field& field = *place.field;
    if (field.leaf == Leaf::Any) return true;
    if (field.shape == Shape::List) return field.mergeKey.empty();
    return std::find(atomicMaps.begin(), atomicMaps.end(), field.name) != atomicMaps.end();
}

Place inner(const Place& place, const std::string& name) {
    if (!place.typed) return {};
    if (!place.record) // an element of a list or a map
        return place.field->leaf == Leaf::Struct ? placeOf(place.field->record)
                                                 : Place{nullptr, place.field, true};
    const Field* field = place.record->find(name);
    if (!field) return {};
    if (field->leaf == Leaf::Struct && field->shape != Shape::List && field->shape != Shape::Map)
        return placeOf(field->record);
    return {nullptr, field, true};
}

// `k:{"name":"c"}`, or `v:"a"` of a set of values.
std::string elementName(const Place& place, const Json& element) {
    const std::string& key = place.field->mergeKey;
    if (key == "." || !element.is_object()) return "v:" + element.dump();
    Json keys = Json::object();
    keys[key] = element.value(key, Json());
    for (const auto& [first, second] : secondKeys)
        if (first == key) {
            const std::string name(second.first);
            keys[name] = element.value(name, Json(second.second));
        }
    return "k:" + keys.dump();
}

std::optional<std::size_t> indexOf(const Place& place, const Json& list, const std::string& name) {
    for (std::size_t i = 0; i < list.size(); ++i)
        if (elementName(place, list[i]) == name) return i;
    return std::nullopt;
}

const Json* findElement(const Place& place, const Json& list, const std::string& name) {
    const auto index = indexOf(place, list, name);
    return index ? &list[*index] : nullptr;
}

void collect(const Json& value, const Place& place, FieldSet& set) {
    if (isAtomic(place, value)) return set.insert();
    if (value.is_array()) {
        for (const Json& element : value) {
            FieldSet& child = set.at(elementName(place, element));
            collect(element, inner(place, ""), child);
            child.insert();
        }
        return;
    }
    const bool free = !place.record; // of a map any name may stand there
    for (const auto& [name, member] : value.items()) {
        FieldSet& child = set.at("f:" + name);
        collect(member, inner(place, name), child);
        if (free || member.is_null() || (member.is_object() && member.empty())) child.insert();
    }
}

// Everything inside a value that has come or gone, and the value itself.
FieldSet whole(const Json& value, const Place& place) {
    FieldSet set;
    set.insert();
    if (isAtomic(place, value)) return set;
    if (value.is_array())
        for (const Json& element : value)
            set.at(elementName(place, element)) = whole(element, inner(place, ""));
    else
        for (const auto& [name, member] : value.items())
            set.at("f:" + name) = whole(member, inner(place, name));
    return set;
}

void compare(const Json& before, const Json& after, const Place& place, FieldSet& changed,
             FieldSet& removed) {
    if (before == after) return;
    // Go prints an empty list of a struct as null.
    if (before.is_null() && after.is_structured() && !isAtomic(place, after))
        return compare(Json(after.type()), after, place, changed, removed);
    if (isAtomic(place, before) || isAtomic(place, after) || before.type() != after.type())
        return changed.insert();
    const auto each = [&](const std::string& element, const Json* old, const Json* now,
                          const Place& at) {
        if (!old) {
            changed.at(element) = whole(*now, at);
        } else if (!now) {
            removed.at(element) = whole(*old, at);
        } else if (*old != *now) {
            FieldSet newer, gone;
            compare(*old, *now, at, newer, gone);
            if (!newer.empty()) changed.at(element) = newer;
            if (!gone.empty()) removed.at(element) = gone;
        }
    };
    if (before.is_array()) {
        for (const Json& element : after) {
            const std::string name = elementName(place, element);
            each(name, findElement(place, before, name), &element, inner(place, ""));
        }
        for (const Json& element : before) {
            const std::string name = elementName(place, element);
            if (!findElement(place, after, name)) each(name, &element, nullptr, inner(place, ""));
        }
        return;
    }
    for (const auto& [name, member] : after.items()) {
        const auto old = before.find(name);
        each("f:" + name, old == before.end() ? nullptr : &*old, &member, inner(place, name));
    }
    for (const auto& [name, member] : before.items())
        if (!after.contains(name)) each("f:" + name, &member, nullptr, inner(place, name));
}

Json merge(const Json& value, const Json& wanted, const Place& place) {
    if (value.type() != wanted.type() || isAtomic(place, wanted)) return wanted;
    Json result = value;
    if (wanted.is_array()) {
        for (const Json& element : wanted) {
            const std::string name = elementName(place, element);
            if (const auto index = indexOf(place, value, name))
                result[*index] = merge(value[*index], element, inner(place, ""));
            else
                result.push_back(element);
        }
        return result;
    }
    for (const auto& [name, member] : wanted.items())
        result[name] =
            result.contains(name) ? merge(result[name], member, inner(place, name)) : member;
    return result;
}

Json remove(const Json& value, const FieldSet& fields, const Place& place) {
    if (fields.inner().empty() || !value.is_structured()) return value;
    Json result = value.is_array() ? Json::array() : Json::object();
    const auto keep = [&](const std::string& element, const Json& member, const Place& at,
                          auto&& put) {
        const FieldSet* gone = fields.find(element);
        if (gone && gone->member()) return;
        put(gone ? remove(member, *gone, at) : member);
    };
    if (value.is_array()) {
        for (const Json& element : value)
            keep(elementName(place, element), element, inner(place, ""),
                 [&](Json left) { result.push_back(std::move(left)); });
        return result;
    }
    for (const auto& [name, member] : value.items())
        keep("f:" + name, member, inner(place, name),
             [&, key = name](Json left) { result[key] = std::move(left); });
    return result;
}

std::string duplicateIn(const Json& value, const Place& place, const std::string& path) {
    if (isAtomic(place, value)) return {};
    if (value.is_object()) {
        for (const auto& [name, member] : value.items()) {
            std::string within = path;
            within.append(".").append(name);
            if (std::string found = duplicateIn(member, inner(place, name), within); !found.empty())
                return found;
        }
        return {};
    }
    std::set<std::string> seen;
    for (const Json& element : value) {
        const std::string name = elementName(place, element);
        FieldSet shown;
        shown.at(name).insert();
        std::string text;
        shown.forEachPath([&](const std::string& one) { text = path + one; });
        if (!seen.insert(name).second) return text;
        if (std::string found = duplicateIn(element, inner(place, ""), text); !found.empty())
            return found;
    }
    return {};
}

} // namespace

FieldSet fieldsOf(const Json& tree, const Struct* type) {
    FieldSet set;
    collect(tree, placeOf(type), set);
    return set;
}

Changes changesBetween(const Json& before, const Json& after, const Struct* type) {
    Changes changes;
    compare(before, after, placeOf(type), changes.changed, changes.removed);
    return changes;
}

Json merged(const Json& tree, const Json& wanted, const Struct* type) {
    return merge(tree, wanted, placeOf(type));
}

Json withoutFields(const Json& tree, const FieldSet& fields, const Struct* type) {
    return remove(tree, fields, placeOf(type));
}

std::string duplicateElement(const Json& tree, const Struct* type) {
    return duplicateIn(tree, placeOf(type), "");
}

} // namespace maqueta::api::ownership
