#include "application/pod_selector.h"

#include "api/codec/parts.h"

namespace maqueta::application {

PodSelector::PodSelector(const Node& node) : ns_(node.id.ns) {
    if (!node.manifest) return;
    const base::Json& spec = api::codec::at(*node.manifest, "spec");
    if (node.as<Policy>()) {
        selector_ = api::codec::selectorAt(spec, "podSelector");
    } else if (node.as<Budget>() && api::codec::at(spec, "selector").is_object()) {
        selector_ = api::codec::selectorAt(spec, "selector");
    } else if (const auto* service = node.as<Service>()) {
        if (!service->selector.empty() && service->type != "ExternalName")
            selector_ = api::LabelSelector{api::codec::stringMapAt(spec, "selector"), {}};
    }
}

} // namespace maqueta::application
