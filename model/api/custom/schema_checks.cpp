#include "api/custom/schema_checks.h"

#include <algorithm>
#include <set>

namespace maqueta::api::custom {
namespace {

using validation::Checks;
using validation::Path;

bool isAmong(std::string_view word, std::initializer_list<std::string_view> words) {
    return std::find(words.begin(), words.end(), word) != words.end();
}

bool hasBreakInside(std::string_view text) {
    const std::size_t first = text.find_first_not_of(" \t\r\n");
    return first != std::string_view::npos &&
           text.find_first_of("\r\n", first) < text.find_last_not_of(" \t\r\n");
}

bool isOnlySpace(std::string_view text) {
    return text.find_first_not_of(" \t\r\n") == std::string_view::npos;
}

// What surrounds a schema decides what it may say.
struct Surroundings {
    bool root = false;
    bool inMeta = false;
    std::string noDefaults = {}; // says where defaults are forbidden
};

class KeywordJudge {
public:
    Checks checks;
    // Tells why Kubernetes cannot even try whether the schema is structural.
    std::string unreadable;

    void check(const Json& schema, const Path& path, const Surroundings& around) {
        if (!schema.is_object()) return;
        checkSupported(schema, path, around);
        checkInner(schema, path, around);
        if (at(schema, keepsUnknown) == false) {
            checks.invalid(path.child(keepsUnknown), "false", "must be true or undefined");
            unreadable = "'x-kubernetes-preserve-unknown-fields' must be true or undefined";
        }
        if (schema.contains(mapType)) {
            hasType(schema, path, "object", mapType);
            if (const Text type = textAt(schema, mapType); !isAmong(type, {"atomic", "granular"}))
                checks.notSupported(path.child(mapType), goQuoted(type), {"atomic", "granular"});
        }
        checkListType(schema, path);
        const Json::array_t& rules = elementsOf(at(schema, celRules));
        for (std::size_t i = 0; i < rules.size(); ++i)
            checkRule(rules[i], schema, path.child(celRules).index(i));
    }

private:
    void checkSupported(const Json& schema, const Path& path, const Surroundings& around) {
        const Text type = textAt(schema, "type");
        const std::initializer_list<std::string_view> types = {"array",  "boolean", "integer",
                                                               "number", "object",  "string"};
        if (!type.empty() && !isAmong(type, types))
            checks.notSupported(path.child("type"), goQuoted(type), types);
        if (schema.contains("default") && !around.noDefaults.empty())
            checks.forbidden(path.child("default"), "must not be set " + around.noDefaults);
        for (const std::string keyword :
             {"id", "additionalItems", "patternProperties", "definitions", "dependencies", "$ref"})
            if (schema.contains(keyword)) {
                checks.forbidden(path.child(keyword), keyword + " is not supported");
                unreadable = "OpenAPIV3Schema '" + keyword + "' is not supported";
            }
        if (schema.contains("$schema")) unreadable = "OpenAPIV3Schema 'schema' is not supported";
        if (type == "null")
            checks.forbidden(path.child("type"),
                             "type cannot be set to null, use nullable as an alternative");
        if (const Json& items = at(schema, "items"); items.is_array() && !items.empty()) {
            checks.forbidden(path.child("items"), "items must be a schema object and not an array");
            unreadable = "OpenAPIV3Schema 'items' must be a schema, but is an array";
        }
        if (around.inMeta && flagAt(schema, embedsResource))
            checks.forbidden(path.child(embedsResource),
                             "must not be used inside of resource meta");
        if (flagAt(schema, "uniqueItems"))
            checks.forbidden(path.child("uniqueItems"), "uniqueItems cannot be set to true since "
                                                        "the runtime complexity becomes quadratic");
    }

    void checkInner(const Json& schema, const Path& path, const Surroundings& around) {
        const Surroundings inside{.inMeta = around.inMeta, .noDefaults = around.noDefaults};
        const Json& others = at(schema, "additionalProperties");
        if (!others.is_null() && others != true && !at(schema, "properties").empty())
            checks.forbidden(path.child("additionalProperties"),
                             "additionalProperties and properties are mutual exclusive");
        Surroundings ofOthers = inside;
        if (inside.inMeta)
            ofOthers.noDefaults = "inside additionalProperties applying to object metadata";
        check(others, path.child("additionalProperties"), ofOthers);
        for (const auto& [name, property] : entriesOf(at(schema, "properties"))) {
            Surroundings own = inside;
            if (isMetaField(name) && (around.root || flagAt(schema, embedsResource)))
                own.inMeta = true;
            if (isMetaField(name) && around.root) own.noDefaults = "in top-level " + name;
            check(property, path.child("properties").key(name), own);
        }
        for (const char* keyword : {"not", "allOf", "oneOf", "anyOf", "items"}) {
            const Json& inner = at(schema, keyword);
            check(inner, path.child(keyword), inside);
            for (std::size_t i = 0; i < elementsOf(inner).size(); ++i)
                check(inner[i], path.child(keyword).index(i), inside);
        }
    }

    bool hasType(const Json& schema, const Path& path, const std::string& wanted,
                 const char* because) {
        const Text type = textAt(schema, "type");
        const std::string why = "must be " + wanted + " if " + because + " is specified";
        if (type.empty())
            checks.required(path.child("type"), why);
        else if (type != wanted)
            checks.invalidText(path.child("type"), type, why);
        return type == wanted;
    }

    void checkListType(const Json& schema, const Path& path) {
        const bool typed = schema.contains(listType);
        const Text type = textAt(schema, listType);
        const Json& items = at(schema, "items");
        if (typed && hasType(schema, path, "array", listType) && type == "set")
            checkSetItems(items, path.child("items"));
        if (typed && !isAmong(type, {"atomic", "set", "map"}))
            checks.notSupported(path.child(listType), goQuoted(type), {"atomic", "set", "map"});
        constexpr std::string_view keyed = "must be map if x-kubernetes-list-map-keys is non-empty";
        if (schema.contains(listMapKeys) && !typed)
            checks.required(path.child(listType), keyed);
        else if (schema.contains(listMapKeys) && type != "map")
            checks.invalidText(path.child(listType), type, keyed);
        if (type == "map") checkMapItems(schema, path);
        if (isAmong(type, {"set", "map"}) && flagAt(items, "nullable"))
            checks.forbidden(path.child("items.nullable"),
                             "cannot be nullable when x-kubernetes-list-type is " + type);
        if (type == "map") checkMapKeysAreThere(schema, path);
    }

    void checkSetItems(const Json& items, const Path& path) {
        constexpr std::string_view why =
            "must be atomic as item of a list with x-kubernetes-list-type=set";
        const Json& own = at(items, listType);
        if (at(items, "type") == "array" && !own.is_null() && own != "atomic")
            checks.invalid(path.child(listType), shownValue(own), why);
        if (at(items, "type") == "object" && at(items, mapType) != "atomic")
            checks.invalid(path.child(mapType), shownValue(own), why);
    }

    void checkMapItems(const Json& schema, const Path& path) {
        const Json &items = at(schema, "items"), &keys = at(schema, listMapKeys);
        if (keys.empty())
            checks.required(path.child(listMapKeys),
                            "must not be empty if x-kubernetes-list-type is map");
        if (items.is_null())
            return checks.required(path.child("items"),
                                   "must have a schema if x-kubernetes-list-type is map");
        if (!items.is_object())
            return checks.invalid(
                path.child("items"), "apiextensions.JSONSchemaPropsOrArray{}",
                "must only have a single schema if x-kubernetes-list-type is map");
        if (at(items, "type") != "object")
            return checks.invalidText(
                path.child("items.type"), textAt(items, "type"),
                "must be object if parent array's x-kubernetes-list-type is map");
        std::set<std::string> seen;
        for (const Text& key : codec::textsAt(schema, listMapKeys)) {
            const Json& property = propertyOf(items, key.str());
            if (property.is_null())
                checks.invalid(path.child(listMapKeys), shownTexts(keys),
                               "entries must all be names of item properties");
            else if (isAmong(textAt(property, "type"), {"array", "object"}))
                checks.invalidText(
                    path.child("items.properties").key(key).child("type"), "object",
                    "must be a scalar type if parent array's x-kubernetes-list-type is map");
            if (!seen.insert(key.str()).second)
                checks.invalid(path.child(listMapKeys), shownTexts(keys),
                               "must not contain duplicate entries");
        }
    }

    void checkMapKeysAreThere(const Json& schema, const Path& path) {
        const Json& items = at(schema, "items");
        const std::vector<Text> needed = codec::textsAt(items, "required");
        const std::string isKey = "this property is in x-kubernetes-list-map-keys, so it ";
        for (const Text& key : codec::textsAt(schema, listMapKeys)) {
            const Json& property = propertyOf(items, key.str());
            const Path place = path.child("items.properties").key(key);
            if (property.is_object() && !property.contains("default") &&
                std::find(needed.begin(), needed.end(), key) == needed.end())
                checks.required(place.child("default"),
                                isKey + "must have a default or be a required property");
            if (flagAt(property, "nullable"))
                checks.forbidden(place.child("nullable"), isKey + "cannot be nullable");
        }
    }

    // The expressions themselves are not read.
    void checkRule(const Json& rule, const Json& schema, const Path& path) {
        const Text text = textAt(rule, "rule"), message = textAt(rule, "message");
        if (isOnlySpace(text))
            checks.required(path.child("rule"), "rule is not specified");
        else if (!message.empty() && isOnlySpace(message))
            checks.invalidText(path.child("message"), message,
                               "message must be non-empty if specified");
        else if (hasBreakInside(message))
            checks.invalidText(path.child("message"), message,
                               "message must not contain line breaks");
        else if (hasBreakInside(text) && message.empty())
            checks.required(path.child("message"),
                            "message must be specified if rule contains line breaks");
        if (rule.contains("messageExpression") && isOnlySpace(textAt(rule, "messageExpression")))
            checks.required(path.child("messageExpression"),
                            "messageExpression must be non-empty if specified");
        const std::initializer_list<std::string_view> reasons = {
            "FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid",
            "FieldValueRequired"};
        if (const Text reason = textAt(rule, "reason");
            rule.contains("reason") && !isAmong(reason, reasons))
            checks.notSupported(path.child("reason"), goQuoted(reason), reasons);
        if (const Text field = textAt(rule, "fieldPath"); !schemaAtPath(schema, field, true))
            checks.invalidText(path.child("fieldPath"), field, "fieldPath must be a valid path");
    }
};

// A status that is written apart is judged apart, so no keyword at the root may reach into it.
void checkRootBesideStatus(Checks& checks, const Path& path, const Json& schema) {
    const auto has = [&](std::initializer_list<const char*> keywords) {
        return std::any_of(keywords.begin(), keywords.end(),
                           [&](const char* keyword) { return schema.contains(keyword); });
    };
    const Text type = textAt(schema, "type");
    const bool beforeType = has({"id", "$schema", "$ref"});
    if (!beforeType && !type.empty() && type != "object")
        checks.invalidText(path.child("type"), type,
                           "only \"object\" is allowed as the type at the root of the schema if "
                           "the status subresource is enabled");
    else if (beforeType ||
             has({"nullable", "default", "enum", "maxProperties", "minProperties", "allOf", "oneOf",
                  "anyOf", "not", "additionalProperties", "patternProperties", "dependencies",
                  "additionalItems", "definitions", embedsResource, intOrString, listMapKeys,
                  listType, mapType}))
        checks.invalid(path, "apiextensions.JSONSchemaProps{}",
                       "only [Description Type Format Title Maximum ExclusiveMaximum Minimum "
                       "ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems "
                       "MultipleOf Required Items Properties ExternalDocs Example "
                       "XPreserveUnknownFields XValidations] fields are allowed at the root of the "
                       "schema if the status subresource is enabled");
}

} // namespace

FieldErrors checkSchema(const Path& path, const Json& schema, bool hasStatus) {
    if (!schema.is_object()) return {};
    Checks root;
    if (hasStatus) checkRootBesideStatus(root, path, schema);
    if (flagAt(schema, "nullable"))
        root.forbidden(path.child("nullable"), "nullable cannot be true at the root");
    KeywordJudge keywords;
    keywords.check(schema, path, {.root = true});
    const bool readable = keywords.unreadable.empty();
    if (!readable && !root.any() && !keywords.checks.any())
        root.invalidText(path, "", keywords.unreadable);
    FieldErrors errors = root.take();
    FieldErrors deeper = readable ? checkStructural(path, schema) : FieldErrors();
    if (readable && deeper.empty()) deeper = checkDefaults(path, schema);
    append(errors, std::move(deeper));
    append(errors, keywords.checks.take());
    return errors;
}

base::Result<const Json*> schemaAtPath(const Json& schema, std::string_view path, bool brackets) {
    const auto refused = [](std::string why) { return base::Error{std::move(why), {}, 0, 0}; };
    const Json* here = &schema;
    while (!path.empty()) {
        std::string_view name;
        if (path.front() == '[') {
            if (!brackets) return refused("array notation is not allowed");
            const std::size_t end = path.find("']", 2);
            if (!path.starts_with("['") || end == std::string_view::npos)
                return refused("expected single quoted string");
            name = path.substr(2, end - 2);
            path.remove_prefix(end + 2);
        } else if (path.front() == '.') {
            if (path.size() == 1) return refused("unexpected end of JSON path");
            name = path.substr(1, path.find_first_of(".[]", 1) - 1);
            path.remove_prefix(name.size() + 1);
        } else {
            return refused(std::string("expected [ or . but got: ")
                               .append(path.substr(0, path.find_first_of(".[]", 1))));
        }
        here = &memberOf(*here, std::string(name));
        if (here->is_null()) return refused("does not refer to a valid field");
    }
    return here;
}

} // namespace maqueta::api::custom
