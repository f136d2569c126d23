// NamespaceLifecycle refuses new objects in a namespace that is missing or being deleted, and keeps
// three namespaces from deletion (apiserver/pkg/admission/plugin/namespace/lifecycle).
#include "api/admission/plugins.h"
#include "api/serving/failures.h"

namespace maqueta::api::admission {

std::optional<Failure> checkNamespace(const Request& request, const store::Table& cache) {
    const Text& name = request.name;
    if (request.verb == Verb::Delete && request.kind == Kind::Namespace &&
        (name == "default" || name == "kube-system" || name == "kube-public"))
        return namespaceImmortal(name);
    if (!isCreate(request) && !isApply(request)) return std::nullopt;
    const bool inNamespace =
        request.kind == Kind::Other ? !request.ns.empty() : info(request.kind).namespaced;
    if (!inNamespace) return std::nullopt;
    const store::KeyValue* ns = cache.find(keyOf(Kind::Namespace, {}, request.ns));
    if (!ns) return namespaceNotFound(request.ns);
    if (static_cast<const Object&>(*ns->value).meta.terminating())
        return namespaceTerminating(request, isApply(request) ? name : Text(bodyName(request)));
    return std::nullopt;
}

} // namespace maqueta::api::admission
