#include "api/custom/scale.h"

#include "api/patching/patch.h"
#include "api/validation/checks.h"
#include "base/strings.h"

namespace maqueta::api::custom {
namespace {

std::string scalePath(const Json& version, const char* which) {
    return textAt(version, "subresources", "scale", which).str();
}

// `blocked` gets the value on the way that is no map, if there is one.
const Json& scaleField(const Json& object, const std::string& path,
                       const Json** blocked = nullptr) {
    const Json* here = path.empty() ? &codec::valueOf({}) : &object;
    for (const std::string_view name : base::split(path, '.')) {
        if (name.empty()) continue;
        if (blocked && !here->is_null() && !here->is_object()) *blocked = here;
        here = &at(*here, name);
    }
    return *here;
}

std::string wrongGoType(const std::string& path, const Json& value, const char* wanted) {
    const char* own = value.is_object()         ? "map[string]interface {}"
                      : value.is_array()        ? "[]interface {}"
                      : value.is_string()       ? "string"
                      : value.is_boolean()      ? "bool"
                      : value.is_number_float() ? "float64"
                                                : "int64";
    return path +
           " accessor error: " + (value.is_number() ? shownValue(value) : printedByGo(value)) +
           " is of the type " + own + ", expected " + wanted;
}

} // namespace

ScaleFields readScale(const Object& object, const Json& version) {
    const Json& content = codec::valueOf(object.rest);
    const Json& wanted = scaleField(content, scalePath(version, "specReplicasPath"));
    const Json& have = scaleField(content, scalePath(version, "statusReplicasPath"));
    const Json& selector = scaleField(content, scalePath(version, "labelSelectorPath"));
    ScaleFields fields;
    if (wanted.is_number_integer()) fields.wanted = wanted.get<std::int32_t>();
    if (have.is_number_integer()) fields.have = have.get<std::int32_t>();
    if (selector.is_string()) fields.selector = selector.get<std::string>();
    return fields;
}

void setReplicas(Json& object, const Json& version, std::int64_t replicas) {
    const std::string path = scalePath(version, "specReplicasPath");
    const std::vector<std::string_view> names = base::split(path, '.');
    if (!path.starts_with(".spec.") || std::ssize(names) > base::maxJsonDepth) return;
    Json* here = &object;
    for (const std::string_view name : names) {
        if (name.empty()) continue;
        if (!here->is_object()) *here = Json::object();
        here = &(*here)[std::string(name)];
    }
    *here = replicas;
}

FieldErrors checkScaleFields(const Json& object, const Json& version, bool ofStatus) {
    validation::Checks checks;
    for (const char* which : {"specReplicasPath", "statusReplicasPath"}) {
        const validation::Path path(scalePath(version, which));
        if (ofStatus && path.text().starts_with(".spec.")) continue;
        const Json* blocked = nullptr;
        const Json& value = scaleField(object, path.text(), &blocked);
        if (blocked)
            checks.invalidNumber(path, 0,
                                 wrongGoType(path.text(), *blocked, "map[string]interface{}"));
        if (value.is_null()) continue;
        if (!value.is_number_integer())
            checks.invalidNumber(path, 0, wrongGoType(path.text(), value, "int64"));
        else if (value < 0)
            checks.invalid(path, value.dump(), "should be a non-negative integer");
        else if (value > INT32_MAX)
            checks.invalid(path, value.dump(), "should be less than or equal to 2147483647");
    }
    const validation::Path path(scalePath(version, "labelSelectorPath"));
    if (const Json& value = scaleField(object, path.text()); !value.is_null() && !value.is_string())
        checks.invalidText(path, "", wrongGoType(path.text(), value, "string"));
    return checks.take();
}

std::string replicasFieldOf(const Json& version) {
    return "the spec replicas field " + goQuoted(scalePath(version, "specReplicasPath"));
}

} // namespace maqueta::api::custom
