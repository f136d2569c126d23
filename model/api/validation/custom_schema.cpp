#include "api/validation/custom_schema.h"

#include "api/codec/parts.h"
#include "api/registry/limits.h"

#include <re2/re2.h>

#include <algorithm>
#include <cmath>
#include <map>

namespace maqueta::api {
namespace {

using base::Json;
using codec::at;
using codec::flagAt;
using codec::textAt;
using Fault = FieldError::Type;

bool keepsAll(const Json& schema) {
    return flagAt(schema, "x-kubernetes-preserve-unknown-fields");
}

std::string inside(const std::string& path, const std::string& name) {
    return path.empty() ? name : path + "." + name;
}

const Json& schemaOfMember(const Json& schema, const std::string& name) {
    const Json& known = at(at(schema, "properties"), name.c_str());
    if (!known.is_null()) return known;
    const Json& any = at(schema, "additionalProperties");
    static const Json nothing;
    return any.is_object() ? any : nothing;
}

// `added` counts the bytes of defaults. A default may hold places for more defaults, so that a
// small schema can ask for an object of any size: nothing more is done above the limit.
void fit(Json& value, const Json& schema, const std::string& path,
         std::vector<std::string>* unknown, std::size_t& added) {
    if (added > mostObjectBytes || !schema.is_object()) return;
    if (value.is_array()) {
        for (std::size_t i = 0; i < value.size(); ++i)
            fit(value[i], at(schema, "items"), path + "[" + std::to_string(i) + "]", unknown,
                added);
        return;
    }
    if (!value.is_object() || flagAt(schema, "x-kubernetes-embedded-resource")) return;
    const bool anyName = at(schema, "additionalProperties") == true || keepsAll(schema);
    const Json& properties = at(schema, "properties");
    if (properties.is_object())
        for (const auto& [name, member] : properties.items()) {
            const Json& standard = at(member, "default");
            if (at(value, name.c_str()).is_null() && !flagAt(member, "nullable")) value.erase(name);
            if (value.contains(name) || standard.is_null()) continue;
            value[name] = standard;
            added += name.size() + base::sizeOf(standard).bytes;
        }
    for (auto member = value.begin(); member != value.end();) {
        const Json& its = schemaOfMember(schema, member.key());
        if (its.is_null() && !anyName && unknown) {
            unknown->push_back(inside(path, member.key()));
            member = value.erase(member);
            continue;
        }
        fit(*member, its, inside(path, member.key()), unknown, added);
        ++member;
    }
}

std::string_view typeOfValue(const Json& value) {
    if (value.is_object()) return "object";
    if (value.is_array()) return "array";
    if (value.is_string()) return "string";
    if (value.is_boolean()) return "boolean";
    return value.is_number_integer() ? "integer" : value.is_number() ? "number" : "null";
}

bool isOfType(const Json& value, std::string_view type) {
    const std::string_view own = typeOfValue(value);
    if (type.empty() || own == type || (type == "number" && own == "integer")) return true;
    // 3.0 is a whole number, too.
    return type == "integer" && own == "number" &&
           value.get<double>() == std::trunc(value.get<double>());
}

// RE2 has the syntax of Go's regexp, and like it matches in linear time.
std::string whyInvalid(const RE2& pattern) {
    return "error parsing regexp: " + pattern.error();
}

void checkPatterns(validation::Checks& checks, const validation::Path& path, const Json& schema) {
    if (!schema.is_object()) return;
    if (const std::string text = textAt(schema, "pattern").str(); !text.empty())
        if (const RE2 pattern(text, RE2::Quiet); !pattern.ok())
            checks.invalidText(path.child("pattern"), text,
                               "must be a valid regular expression, but isn't: " +
                                   whyInvalid(pattern));
    if (const Json& properties = at(schema, "properties"); properties.is_object())
        for (const auto& [name, member] : properties.items())
            checkPatterns(checks, path.child("properties").key(name), member);
    for (const char* inner : {"items", "additionalProperties"})
        checkPatterns(checks, path.child(inner), at(schema, inner));
}

class Checker {
public:
    FieldErrors errors;

    void check(const Json& value, const Json& schema, const std::string& path) {
        if (!schema.is_object()) return;
        if (value.is_null() && flagAt(schema, "nullable")) return;
        const bool either = flagAt(schema, "x-kubernetes-int-or-string");
        const std::string type = textAt(schema, "type").str();
        if (either ? !value.is_string() && !value.is_number_integer() : !isOfType(value, type)) {
            const std::string own(typeOfValue(value));
            return add(Fault::TypeInvalid, path, Json(own).dump(),
                       path + " in body must be of type " + (either ? "integer,string" : type) +
                           ": " + Json(own).dump());
        }
        checkEnum(value, schema, path);
        if (value.is_number()) checkNumber(value, schema, path);
        if (value.is_string()) checkText(value.get_ref<const std::string&>(), schema, path);
        if (value.is_array()) checkList(value, schema, path);
        if (value.is_object()) checkObject(value, schema, path);
    }

private:
    void add(Fault type, const std::string& path, std::string value, std::string detail) {
        errors.push_back({type, path, std::move(value), std::move(detail)});
    }
    void invalid(const std::string& path, const Json& value, const std::string& why) {
        add(Fault::Invalid, path, value.dump(), path + " in body should " + why);
    }

    void checkEnum(const Json& value, const Json& schema, const std::string& path) {
        const Json& allowed = at(schema, "enum");
        if (!allowed.is_array() ||
            std::find(allowed.begin(), allowed.end(), value) != allowed.end())
            return;
        std::string list;
        for (const Json& one : allowed) list += (list.empty() ? "" : ", ") + Json(one).dump();
        add(Fault::NotSupported, path, value.dump(), "supported values: " + list);
    }
    void checkNumber(const Json& value, const Json& schema, const std::string& path) {
        const Json &least = at(schema, "minimum"), &most = at(schema, "maximum");
        const bool aboveLeast = flagAt(schema, "exclusiveMinimum");
        const bool belowMost = flagAt(schema, "exclusiveMaximum");
        if (least.is_number() && (value < least || (aboveLeast && value == least)))
            invalid(path, value,
                    std::string("be greater than ") + (aboveLeast ? "" : "or equal to ") +
                        least.dump());
        if (most.is_number() && (value > most || (belowMost && value == most)))
            invalid(path, value,
                    std::string("be less than ") + (belowMost ? "" : "or equal to ") + most.dump());
    }
    void checkText(const std::string& value, const Json& schema, const std::string& path) {
        const auto size = static_cast<std::int64_t>(value.size());
        const Json &least = at(schema, "minLength"), &most = at(schema, "maxLength");
        if (least.is_number_integer() && size < least.get<std::int64_t>())
            invalid(path, value, "be at least " + least.dump() + " chars long");
        if (most.is_number_integer() && size > most.get<std::int64_t>())
            add(Fault::TooLong, path, {}, "may not be more than " + most.dump() + " bytes");
        const std::string text = textAt(schema, "pattern").str();
        if (text.empty()) return;
        const RE2& pattern = patterns_.try_emplace(text, text, RE2::Quiet).first->second;
        if (!pattern.ok())
            invalid(path, value,
                    "match '" + text + ", but pattern is invalid: " + whyInvalid(pattern) + "'");
        else if (!RE2::PartialMatch(value, pattern))
            invalid(path, value, "match '" + text + "'");
    }
    void checkList(const Json& value, const Json& schema, const std::string& path) {
        const Json &least = at(schema, "minItems"), &most = at(schema, "maxItems");
        const auto size = static_cast<std::int64_t>(value.size());
        if (least.is_number_integer() && size < least.get<std::int64_t>())
            invalid(path, size, "have at least " + least.dump() + " items");
        if (most.is_number_integer() && size > most.get<std::int64_t>())
            add(Fault::TooMany, path, {}, "must have at most " + most.dump() + " items");
        for (std::size_t i = 0; i < value.size(); ++i)
            check(value[i], at(schema, "items"), path + "[" + std::to_string(i) + "]");
    }
    void checkObject(const Json& value, const Json& schema, const std::string& path) {
        for (const Json& name : at(schema, "required"))
            if (name.is_string() && !value.contains(name.get<std::string>()))
                add(Fault::Required, inside(path, name.get<std::string>()), {}, {});
        for (const auto& [name, member] : value.items())
            check(member, schemaOfMember(schema, name), inside(path, name));
    }

    std::map<std::string, RE2> patterns_; // each is compiled once for an object
};

// The parts of an object that its definition describes.
template <class F>
void forEachOwn(const Json& object, F&& f) {
    for (const auto& [name, member] : object.items())
        if (name != "apiVersion" && name != "kind" && name != "metadata") f(name);
}

} // namespace

bool fitToSchema(Json& object, const Json& schema, std::vector<std::string>* unknown) {
    Json own = Json::object();
    forEachOwn(object, [&](const std::string& name) { own[name] = object[name]; });
    std::size_t added = 0;
    fit(own, schema, "", unknown, added);
    for (const char* kept : {"apiVersion", "kind", "metadata"})
        if (object.contains(kept)) own[kept] = object[kept];
    object = std::move(own);
    return added <= mostObjectBytes;
}

FieldErrors checkBySchema(const Json& object, const Json& schema) {
    Json own = Json::object();
    forEachOwn(object, [&](const std::string& name) { own[name] = object[name]; });
    // The names of the object itself are checked elsewhere.
    for (const char* always : {"apiVersion", "kind", "metadata"})
        own[always] = always == std::string_view("metadata") ? Json::object() : Json("");
    Checker checker;
    checker.check(own, schema, "");
    return std::move(checker.errors);
}

void checkDefinitionPatterns(validation::Checks& checks, const Json& spec) {
    const Json& versions = at(spec, "versions");
    // Kubernetes names a schema that all versions share by its place in the older API.
    const bool shared = std::all_of(versions.begin(), versions.end(), [&](const Json& version) {
        return at(version, "schema") == at(versions.front(), "schema");
    });
    for (std::size_t i = 0; i < versions.size() && !(shared && i > 0); ++i) {
        const validation::Path path =
            shared ? validation::Path("spec.validation")
                   : validation::Path("spec.versions").index(i).child("schema");
        checkPatterns(checks, path.child("openAPIV3Schema"),
                      at(at(versions[i], "schema"), "openAPIV3Schema"));
    }
}

} // namespace maqueta::api
