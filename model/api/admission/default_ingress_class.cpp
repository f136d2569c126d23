// DefaultIngressClass gives the default class to a new Ingress that names none
// (plugin/pkg/admission/network/defaultingressclass).
#include "api/admission/plugins.h"
#include "api/codec/parts.h"

namespace maqueta::api::admission {

std::optional<Failure> setDefaultIngressClass(const MutableAttributes& attributes, PodSpecEdits&) {
    const ObjectSource* source = attributes.context.source;
    Object& ingress = attributes.object;
    if (!attributes.creates(Kind::Ingress) || !source) return std::nullopt;
    base::Json content = codec::valueOf(ingress.rest);
    if (!codec::at(content, "spec", "ingressClassName").is_null() ||
        ingress.meta.annotations.contains("kubernetes.io/ingress.class"))
        return std::nullopt;
    // The youngest default wins, and the first name among those of one second.
    const Object* best = nullptr;
    const auto second = [](const Object& of) {
        return (of.meta.creationTime - sim::Time{}).wholeSeconds();
    };
    source->forEach(Kind::IngressClass, {}, [&](const Versioned& each) {
        const Text* mark =
            each->meta.annotations.find("ingressclass.kubernetes.io/is-default-class");
        if (mark && *mark == "true" && (!best || second(*each.object) > second(*best)))
            best = each.object.get();
    });
    if (!best) return std::nullopt;
    content["spec"]["ingressClassName"] = best->meta.name.view();
    ingress.rest = base::shareJson(std::move(content));
    return std::nullopt;
}

} // namespace maqueta::api::admission
