#include "api/registry/refusals.h"

#include "api/kinds/kept.h"

namespace maqueta::api::registering {

Failure refuse(int code, std::string_view reason, const std::string& message) {
    Failure failure;
    failure.code = code;
    failure.reason = reason;
    failure.message = message;
    return failure;
}

ResourceName resourceOf(const Object& object) {
    if (object.kind != Kind::Other)
        return {std::string(info(object.kind).plural), std::string(info(object.kind).group)};
    const std::string apiVersion = apiVersionOf(object);
    const std::size_t slash = apiVersion.find('/');
    const Text& plural = objectAs<Kept>(object).plural;
    return {plural.empty() ? guessPlural(kindNameOf(object)) : plural.str(),
            slash == std::string::npos ? std::string() : apiVersion.substr(0, slash)};
}

Failure refuseConflict(const Object& object, const std::string& why) {
    const ResourceName resource = resourceOf(object);
    Failure failure = refuse(409, "Conflict",
                             "Operation cannot be fulfilled on " + resource.qualified() + " \"" +
                                 object.meta.name + "\": " + why);
    base::Json details = {{"name", object.meta.name.view()}, {"kind", resource.plural}};
    if (!resource.group.empty()) details["group"] = resource.group;
    failure.details = base::shareJson(std::move(details));
    return failure;
}

Failure refuseModified(const Object& object) {
    return refuseConflict(object, "the object has been modified; please apply your changes to the "
                                  "latest version and try again");
}

Failure refuseOtherKind(std::string_view apiVersion, std::string_view kind) {
    return refuse(400, "BadRequest",
                  "the kind of the provided object (" + std::string(kind) + " in version \"" +
                      std::string(apiVersion) + "\") does not match the URL");
}

Failure refuseInvalid(const Object& object, const FieldErrors& errors) {
    if (object.kind != Kind::Other)
        return invalidObject(info(object.kind), object.meta.name, errors);
    const std::string group = resourceOf(object).group;
    const std::string name = kindNameOf(object);
    KindInfo kind;
    kind.group = group;
    kind.name = name;
    return invalidObject(kind, object.meta.name, errors);
}

Failure forbid(const Object& object, const std::string& why) {
    const ResourceName resource = resourceOf(object);
    const Text& name = object.meta.name.empty() ? object.meta.generateName : object.meta.name;
    Failure failure;
    failure.code = 403;
    failure.reason = "Forbidden";
    failure.message = resource.qualified() + " \"" + name + "\" is forbidden: " + why;
    base::Json details{{"name", name.view()}, {"kind", resource.plural}};
    if (!resource.group.empty()) details["group"] = resource.group;
    failure.details = base::shareJson(std::move(details));
    return failure;
}

} // namespace maqueta::api::registering
