#include "api/custom/fitting.h"
#include "api/custom/patterns.h"
#include "api/custom/schema_checks.h"
#include "api/custom/values.h"

#include <algorithm>

namespace maqueta::api::custom {
namespace {

using validation::Checks;
using validation::Path;

// Calls `visit` for each schema in allOf, anyOf, oneOf and not.
template <class F>
void forEachAlternative(const Json& schema, const Path& path, F&& visit) {
    for (const char* keyword : {"allOf", "anyOf", "oneOf"})
        for (std::size_t i = 0; i < elementsOf(at(schema, keyword)).size(); ++i)
            visit(schema[keyword][i], path.child(keyword).index(i));
    if (at(schema, "not").is_object()) visit(schema["not"], path.child("not"));
}

// The only case in which an `anyOf` alternative may name a type.
bool spellsIntOrString(const Json& anyOf) {
    return anyOf == Json::array({{{"type", "integer"}}, {{"type", "string"}}});
}

class StructureJudge {
public:
    Checks checks;

    // `level` ends the refusal of a missing type.
    void checkDeclared(const Json& schema, const Path& path, std::string_view level, bool root) {
        if (!schema.is_object()) return;
        constexpr std::string_view ofField = "for specified object fields";
        if (at(schema, "type") == "array" && !schema.contains("items"))
            checks.required(path.child("items"), "must be specified");
        checkDeclared(at(schema, "items"), path.child("items"), "for specified array items", false);
        for (const auto& [name, property] : entriesOf(at(schema, "properties")))
            checkDeclared(property, path.child("properties").key(name), ofField, false);
        const Path others = path.child("additionalProperties");
        if (root && schema.contains("additionalProperties"))
            checks.forbidden(others, "must not be used at the root");
        checkDeclared(at(schema, "additionalProperties"), others, ofField, false);
        for (const char* keyword : {keepsUnknown, embedsResource})
            if (flagAt(schema, intOrString) && flagAt(schema, keyword))
                checks.invalid(path.child(keyword), "true",
                               "must be false if x-kubernetes-int-or-string is true");
        checkConditions(schema, path, true);
        checkDeclaredType(schema, path, level, root);
        if (root || flagAt(schema, embedsResource)) checkResource(schema, path, root);
    }

    // What an alternative speaks of must be declared outside of it.
    void checkComplete(const Json& alternative, const Path& from, const Json& schema,
                       const Path& path) {
        if (!alternative.is_object()) return;
        if (!schema.is_object())
            return checks.required(path, "because it is defined in " + from.text());
        forEachAlternative(alternative, from, [&](const Json& inner, const Path& place) {
            checkComplete(inner, place, schema, path);
        });
        checkComplete(at(alternative, "items"), from.child("items"), at(schema, "items"),
                      path.child("items"));
        for (const auto& [name, property] : entriesOf(at(alternative, "properties")))
            checkComplete(property, from.child("properties").key(name), propertyOf(schema, name),
                          path.child("properties").key(name));
    }

private:
    void checkDeclaredType(const Json& schema, const Path& path, std::string_view level,
                           bool root) {
        const Text type = textAt(schema, "type");
        constexpr std::string_view embeds =
            "must be object if x-kubernetes-embedded-resource is true";
        if (flagAt(schema, embedsResource) && type.empty())
            checks.required(path.child("type"), embeds);
        else if (flagAt(schema, embedsResource) && type != "object")
            checks.invalidText(path.child("type"), type, embeds);
        else if (type.empty() && !flagAt(schema, intOrString) && !flagAt(schema, keepsUnknown))
            checks.required(path.child("type"), std::string("must not be empty ").append(level));
        if (root && !type.empty() && type != "object")
            checks.invalidText(path.child("type"), type, "must be object at the root");
    }

    void checkResource(const Json& schema, const Path& path, bool root) {
        const Path properties = path.child("properties");
        for (const auto& [name, property] : entriesOf(at(schema, "properties"))) {
            const std::string wanted = name == "metadata" ? "object" : "string";
            if (isMetaField(name) && textAt(property, "type") != wanted)
                checks.invalidText(properties.key(name).child("type"), textAt(property, "type"),
                                   "must be " + wanted);
        }
        if (root && saysMoreThanNames(propertyOf(schema, "metadata")))
            checks.forbidden(properties.key("metadata"),
                             "must not specify anything other than name and generateName, but "
                             "metadata is implicitly specified");
        if (!flagAt(schema, embedsResource)) return;
        if (schema.contains("additionalProperties"))
            checks.forbidden(path.child("additionalProperties"),
                             "must not be used if x-kubernetes-embedded-resource is set");
        if (!flagAt(schema, keepsUnknown) && at(schema, "properties").empty())
            checks.required(properties, "must not be empty if x-kubernetes-embedded-resource is "
                                        "true without x-kubernetes-preserve-unknown-fields");
    }

    static bool saysMoreThanNames(const Json& metadata) {
        Json left = metadata.is_object() ? metadata : Json::object();
        for (const char* keyword : {"type", "default", "example", "externalDocs", "properties"})
            left.erase(keyword);
        const Json::object_t& named = entriesOf(at(metadata, "properties"));
        return !left.empty() || named.size() > named.count("name") + named.count("generateName");
    }

    void checkConditions(const Json& schema, const Path& path, bool declares) {
        Json alternatives = Json::object();
        for (const char* keyword : {"allOf", "anyOf", "oneOf", "not"})
            if (schema.contains(keyword)) alternatives[keyword] = schema[keyword];
        if (declares && spellsIntOrString(at(schema, "anyOf"))) alternatives.erase("anyOf");
        if (const Json::array_t& all = elementsOf(at(schema, "allOf"));
            declares && !all.empty() && spellsIntOrString(at(all[0], "anyOf")))
            alternatives["allOf"][0].erase("anyOf");
        forEachAlternative(alternatives, path,
                           [&](const Json& one, const Path& place) { checkNested(one, place); });
        const std::string pattern = textAt(schema, "pattern").str();
        if (const std::string why = patterns_.whyInvalid(pattern); !why.empty())
            checks.invalidText(path.child("pattern"), pattern,
                               "must be a valid regular expression, but isn't: " + why);
    }

    void checkNested(const Json& schema, const Path& path) {
        if (!schema.is_object()) return;
        checkConditions(schema, path, false);
        checkNested(at(schema, "items"), path.child("items"));
        for (const auto& [name, property] : entriesOf(at(schema, "properties")))
            checkNested(property, path.child("properties").key(name));
        constexpr std::pair<const char*, const char*> banned[] = {
            {"type", "empty"},        {"additionalProperties", "undefined"},
            {"default", "undefined"}, {"title", "empty"},
            {"description", "empty"}, {"nullable", "false"},
            {keepsUnknown, "false"},  {embedsResource, "false"},
            {intOrString, "false"},   {listMapKeys, "empty"},
            {listType, "undefined"},  {mapType, "undefined"},
            {celRules, "empty"}};
        for (const auto& [keyword, state] : banned)
            if (schema.contains(keyword) &&
                (schema[keyword] != false || keyword == std::string_view("default")))
                checks.forbidden(path.child(keyword),
                                 std::string("must be ") + state + " to be structural");
        if (!propertyOf(schema, "metadata").is_null())
            checks.forbidden(path.child("properties").key("metadata"),
                             "must not be specified in a nested context");
    }

    Patterns patterns_;
};

// Returns what is wrong with the resources that are embedded in a value.
FieldErrors checkEmbeddedDefault(Json value, const Json& schema, const std::string& path) {
    std::vector<std::string> lost;
    if (auto error = coerceEmbedded(value, schema, path, lost)) return {*std::move(error)};
    return checkEmbedded(value, schema, path);
}

// A default inside the apiVersion, kind or metadata of a resource is tried in such a resource.
// `inMeta` leads there.
FieldErrors checkMetaDefault(const Json& value, const Json::json_pointer& inMeta,
                             const std::string& path) {
    Json resource = {{"apiVersion", "validation/v1"}, {"kind", "Validation"}};
    resource[inMeta] = value;
    Complaints texts;
    for (const FieldError& error : checkEmbeddedDefault(resource, {{embedsResource, true}}, ""))
        texts.push_back(error.text());
    if (texts.empty()) return {};
    const std::string all = joined(texts, ", ");
    return {{FieldError::Type::Invalid, path, shownValue(value),
             "must result in valid metadata: " + (texts.size() > 1 ? "[" + all + "]" : all)}};
}

void collectDefaultErrors(FieldErrors& errors, const Json& schema, const Path& path,
                          const Json::json_pointer& inMeta) {
    if (!schema.is_object()) return;
    const bool resource = flagAt(schema, embedsResource);
    if (const Json& value = at(schema, "default"); !value.is_null()) {
        const std::string place = path.child("default").text();
        if (Json pruned = value; inMeta.empty() && !prune(pruned, schema, resource).empty())
            errors.push_back({FieldError::Type::Invalid, place, shownValue(value),
                              "must not have unknown fields"});
        FieldErrors found = inMeta.empty() ? checkEmbeddedDefault(value, schema, place)
                                           : checkMetaDefault(value, inMeta, place);
        if (found.empty()) found = checkValue(value, schema, place);
        append(errors, std::move(found));
    }
    collectDefaultErrors(errors, at(schema, "items"), path.child("items"),
                         inMeta.empty() ? inMeta : inMeta / 0);
    for (const auto& [name, property] : entriesOf(at(schema, "properties"))) {
        const bool meta = !inMeta.empty() || (resource && isMetaField(name));
        // A pointer takes digits for an index, which would ask for a list of that length.
        const bool digits = name.find_first_not_of("0123456789") == std::string::npos;
        collectDefaultErrors(errors, property, path.child("properties").key(name),
                             meta ? inMeta / (digits ? "n" + name : name) : inMeta);
    }
}

} // namespace

FieldErrors checkStructural(const Path& path, const Json& schema) {
    StructureJudge judge;
    judge.checkDeclared(schema, path, "at the root", true);
    forEachAlternative(schema, path, [&](const Json& alternative, const Path& from) {
        judge.checkComplete(alternative, from, schema, path);
    });
    FieldErrors errors = judge.checks.take();
    std::stable_sort(errors.begin(), errors.end(),
                     [](const FieldError& a, const FieldError& b) { return a.text() < b.text(); });
    return errors;
}

FieldErrors checkDefaults(const Path& path, const Json& schema) {
    FieldErrors errors;
    Json root = schema;
    root[embedsResource] = true;
    collectDefaultErrors(errors, root, path, Json::json_pointer());
    return errors;
}

} // namespace maqueta::api::custom
