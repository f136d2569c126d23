#include "api/serving/operation.h"

#include "api/codec/parts.h"

namespace maqueta::api {

Text bodyName(const Request& request) {
    if (request.body) return request.body->meta.name;
    return request.json ? codec::textAt(request.json->value, "metadata", "name") : Text();
}

Text storageKey(const Request& request, std::string_view name) {
    if (request.kind != Kind::Other) return keyOf(request.kind, request.ns, name);
    return keyOfOther(request.apiVersion, request.kindName, request.plural, request.ns, name);
}

Text storagePrefix(const Request& request) {
    if (request.listsAllCustom()) return registryPrefix;
    if (request.kind == Kind::Other) return storageKey(request, {});
    return prefixOf(request.kind, info(request.kind).namespaced ? request.ns : Text());
}

} // namespace maqueta::api
