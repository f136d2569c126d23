#include "api/patching/patch.h"

#include "api/codec/parts.h"
#include "api/codec/versions.h"
#include "api/patching/lists.h"
#include "api/schema/schema.h"
#include "api/serving/failures.h"

#include <algorithm>
#include <optional>

namespace maqueta::api {
namespace {

using base::Json;
using codec::at;

constexpr const char* directive = "$patch";
constexpr const char* retainKeys = "$retainKeys";
constexpr std::string_view deletePrefix = "$deleteFromPrimitiveList/";
constexpr std::string_view orderPrefix = "$setElementOrder/";

Failure patchFailure(int code, std::string_view reason, const std::string& message) {
    return {code, reason, message, {}};
}

// Gives what a patch brings to a place that had nothing: it has no nulls and no directives.
Json asNewValue(const Json& value) {
    if (!value.is_structured()) return value;
    Json result(value.type());
    for (const auto& [name, one] : value.items()) {
        if (one.contains(directive)) continue;
        if (value.is_array())
            result.push_back(asNewValue(one));
        else if (!one.is_null())
            result[name] = asNewValue(one);
    }
    return result;
}

class StrategicPatcher {
public:
    Json mergeMap(Json original, Json patch, const schema::Struct* type) {
        if (patch.contains(directive)) {
            const Json order = patch[directive];
            if (order != "replace" && order != "delete") failDirective(patch);
            patch.erase(directive);
            return order == "replace" ? patch : Json::object();
        }
        if (patch.contains(retainKeys)) retainOnly(original, patch);
        const Json whole = patch;
        for (const auto& [name, order] : whole.items())
            if (name.starts_with(orderPrefix))
                mergeInOrder(original, patch, name.substr(orderPrefix.size()), order, type);
        for (const auto& [name, value] : patch.items()) {
            if (name.starts_with(deletePrefix))
                removeValues(original, name.substr(deletePrefix.size()), value);
            else if (!name.starts_with(orderPrefix))
                mergeField(original, name, value, type ? type->find(name) : nullptr);
        }
        return original;
    }

    std::optional<Failure> failure;

private:
    void fail(const std::string& message, int code = 500) {
        if (!failure) failure = patchFailure(code, code == 400 ? "BadRequest" : "", message);
    }
    void failDirective(const Json& map) {
        fail("unknown patch type: " + printedByGo(map[directive]) + " in map: " + printedByGo(map));
    }
    bool hasKey(const Json& element, const std::string& key) {
        if (!element.contains(key))
            fail("map: " + printedByGo(element) + " does not contain declared merge key: " + key);
        return element.contains(key);
    }

    void retainOnly(Json& original, Json& patch) {
        const Json keep = patch[retainKeys];
        patch.erase(retainKeys);
        bool complete = keep.is_array();
        for (const auto& [name, value] : patch.items())
            complete = complete &&
                       (value.is_null() || name.starts_with(deletePrefix) ||
                        name.starts_with(orderPrefix) || patching::hasElement(keep, name, "."));
        if (!complete) return fail("invalid patch format of retainKeys", 400);
        for (auto member = original.begin(); member != original.end();)
            member = patching::hasElement(keep, member.key(), ".") ? std::next(member)
                                                                   : original.erase(member);
    }

    static void removeValues(Json& original, const std::string& name, const Json& values) {
        const auto list = original.find(name);
        if (list == original.end() || !list->is_array() || !values.is_array()) return;
        for (const Json& value : values) removeElement(*list, value, ".");
    }

    void mergeField(Json& original, const std::string& name, const Json& value,
                    const schema::Field* field) {
        const Json old = at(original, name);
        const bool fresh = old.type() != value.type();
        if (value.is_null() || (fresh && value.contains(directive)))
            original.erase(name);
        else if (fresh)
            original[name] = asNewValue(value);
        else if (value.is_object() && !(field && field->replaces))
            original[name] = mergeMap(old, value, field ? field->record : nullptr);
        else if (value.is_array() && field && !field->mergeKey.empty())
            original[name] = mergeList(old, value, *field);
        else
            original[name] = value;
    }

    Json mergeList(Json list, const Json& patch, const schema::Field& field) {
        const std::string& key = field.mergeKey;
        Json plain = Json::array(); // the patch without directives
        bool replaces = false;
        for (const Json& element : patch) {
            if (element.type() != (list.empty() ? patch : list).front().type()) {
                fail("list element types are not identical: " +
                     printedByGo(Json::array({list, patch})));
            } else if (!element.contains(directive)) {
                plain.push_back(element);
            } else if (element[directive] == "replace") {
                replaces = true;
            } else if (element[directive] == "merge") {
                fail("merging lists cannot yet be specified in the patch");
            } else if (element[directive] != "delete") {
                failDirective(element);
            } else if (hasKey(element, key)) {
                removeElement(list, element, key);
            }
        }
        for (const Json& element : plain)
            if (key != "." && !hasKey(element, key)) return list;
        if (replaces) return plain;
        Json merged = list;
        for (const Json& element : plain) {
            Json* old = patching::findElement(merged, element, key);
            if (!old)
                merged.push_back(element);
            else if (key != ".")
                *old = mergeMap(*old, element, field.record);
        }
        return patching::inOrder(merged, plain, list, key);
    }

    static void removeElement(Json& list, const Json& element, const std::string& key) {
        Json kept = Json::array();
        for (const Json& one : list)
            if (!patching::sameElement(one, element, key)) kept.push_back(one);
        list = std::move(kept);
    }

    // The order must name all that the patch sets, and as the patch has it.
    void checkOrder(const Json& list, const Json& order, const std::string& key) {
        if (order.empty()) return;
        auto next = order.begin();
        for (const Json& element : list) {
            if (at(element, directive) == "delete") continue;
            const bool named = element.contains(directive);
            if (!named && key != "." && !hasKey(element, key)) return;
            if (!named)
                next = std::find_if(next, order.end(), [&](const Json& other) {
                    return patching::sameElement(element, other, key);
                });
            if (next == order.end())
                return fail("The order in patch list:\n" + printedByGo(list) +
                            "\n doesn't match $setElementOrder list:\n" + printedByGo(order) +
                            "\n");
            if (!named) ++next;
        }
    }

    // Merges the list of that name, and takes it out of the patch.
    void mergeInOrder(Json& original, Json& patch, const std::string& name, const Json& order,
                      const schema::Struct* type) {
        const schema::Field* field = type ? type->find(name) : nullptr;
        const Json old = at(original, name), list = at(patch, name);
        if (!order.is_array() || (patch.contains(name) && !list.is_array()))
            return fail("expected a []interface {}, but received another value");
        if (!field || field->mergeKey.empty() || (old.is_null() && list.is_null())) return;
        checkOrder(list, order, field->mergeKey);
        if (!list.is_null()) mergeField(original, name, list, field);
        patch.erase(name);
        if (old.empty() && list.empty()) return fail("no elements in any of the given lists");
        original[name] = patching::inOrder(original[name], order, old, field->mergeKey);
    }
};

} // namespace

std::string printedByGo(const Json& value) {
    if (value.is_string()) return value.get<std::string>();
    if (value.is_object()) {
        std::string text;
        for (const auto& [name, one] : value.items())
            text += (text.empty() ? "" : " ") + name + ":" + printedByGo(one);
        return "map[" + text + "]";
    }
    if (value.is_array()) {
        std::string text;
        for (const Json& one : value) text += (text.empty() ? "" : " ") + printedByGo(one);
        return "[" + text + "]";
    }
    return value.is_null() ? "<nil>" : value.dump();
}

Patched applyStrategicPatch(Kind kind, const Json& target, const Json& patch) {
    StrategicPatcher patcher;
    Json patched =
        patcher.mergeMap(target, patch, codec::schemaOf(kind, codec::textAt(target, "apiVersion")));
    if (patcher.failure) return *patcher.failure;
    return patched;
}

Patched applyPatch(PatchType type, Kind kind, const Json& target, const Json& patch) {
    const auto decodeError = [](const Json& value, std::string_view wanted) {
        const char* found = value.is_array()    ? "array"
                            : value.is_object() ? "object"
                            : value.is_string() ? "string"
                            : value.is_number() ? "number"
                                                : "bool";
        return std::string("json: cannot unmarshal ") + found + " into Go value of type " +
               std::string(wanted);
    };
    constexpr std::string_view mapType = "map[string]interface {}";
    switch (type) {
    case PatchType::Json:
        if (!patch.is_array())
            return badRequest("error decoding patch: " +
                              decodeError(patch, "[]handlers.jsonPatchOp"));
        for (const Json& operation : patch)
            if (!operation.is_object() && !operation.is_null())
                return badRequest("error decoding patch: " +
                                  decodeError(operation, "handlers.jsonPatchOp"));
        return applyJsonPatch(target, patch);
    case PatchType::Merge:
        if (patch.is_null()) return badRequest("Invalid JSON Patch");
        if (!patch.is_object())
            return badRequest("error decoding patch: " + decodeError(patch, mapType));
        return applyMergePatch(target, patch);
    case PatchType::Apply: // the registry merges it
    case PatchType::StrategicMerge: break;
    }
    if (kind == Kind::Other)
        return patchFailure(415, "UnsupportedMediaType",
                            "the body of the request was in an unknown format - accepted media "
                            "types include: application/json-patch+json, "
                            "application/merge-patch+json, application/apply-patch+yaml");
    if (!patch.is_object()) return badRequest(decodeError(patch, mapType));
    return applyStrategicPatch(kind, target, patch);
}

} // namespace maqueta::api
