#include "controllers/autoscaling/scale_client.h"

#include "api/codec/parts.h"
#include "api/codec/typed.h"
#include "api/discovery.h"
#include "api/registry/registry.h"
#include "base/strings.h"

namespace maqueta::controllers {

using api::Kind;
using base::Json;

std::optional<ScaleKind> findScaleKind(const Seen& seen, std::string_view group,
                                       std::string_view version, const Text& kind) {
    const std::string prefix = group.empty() ? std::string() : std::string(group) + "/";
    const Kind builtIn = version.empty() ? api::findKind(prefix + "v1", kind)
                                         : api::servedKind(prefix + std::string(version), kind);
    if (builtIn != Kind::Other)
        return ScaleKind{builtIn, api::info(builtIn).qualifiedPlural(),
                         api::info(builtIn).workload.scales()};
    std::optional<ScaleKind> found;
    seen.forEach(Kind::CustomResourceDefinition, {}, [&](const api::Versioned& definition) {
        const auto custom = api::definedBy(*definition.object);
        if (!custom || custom->group != group || custom->kind != kind.view()) return;
        for (const Json& each : api::codec::follow(definition->rest->value, "spec.versions")) {
            const Text name = api::codec::textAt(each, "name");
            if (!custom->serves(prefix + name, kind) || (found && found->hasScale) ||
                (!version.empty() && name != version))
                continue;
            const bool hasScale = !api::codec::follow(each, "subresources.scale").is_null();
            found = {Kind::Other, definition->meta.name.str(), hasScale, prefix + name, kind,
                     &each};
        }
    });
    return found;
}

std::pair<std::string_view, std::string_view> groupAndVersion(std::string_view apiVersion) {
    const std::size_t slash = apiVersion.find('/');
    if (slash == std::string_view::npos) return {{}, apiVersion};
    return {apiVersion.substr(0, slash), apiVersion.substr(slash + 1)};
}

RequestDraft getScaleRequest(const ScaleKind& kind, const Text& ns, const Text& name) {
    const RequestDraft request = getRequest(kind.kind, ns, name);
    request->sub = api::Subresource::Scale;
    return withCustomKind(request, kind.apiVersion, kind.kindName);
}

RequestDraft setScaleRequest(const ScaleKind& kind, const Text& ns, const Text& name,
                             std::int64_t replicas) {
    return withCustomKind(patchRequest(kind.kind, ns, name, api::PatchType::Merge,
                                       {{"spec", {{"replicas", replicas}}}},
                                       api::Subresource::Scale),
                          kind.apiVersion, kind.kindName);
}

Scale scaleIn(const ScaleKind& kind, const Answer& answer) {
    const Json scale = api::scaleOf(answer.object, kind.version);
    const Json& replicas = api::codec::follow(scale, "spec.replicas");
    return {answer.object->meta.uid, replicas.is_number() ? replicas.get<std::int64_t>() : 0,
            api::codec::textAt(scale, "status", "selector")};
}

std::string goTextOf(const std::optional<api::LabelSelector>& selector) {
    if (!selector) return "nil";
    std::string text = "&LabelSelector{MatchLabels:map[string]string{";
    for (const auto& [label, value] : selector->matchLabels) text += label + ": " + value + ",";
    text += "},MatchExpressions:[]LabelSelectorRequirement{";
    for (const api::Requirement& each : selector->matchExpressions) {
        const std::string values = base::joined(each.values, " ");
        text += "LabelSelectorRequirement{Key:" + each.key +
                ",Operator:" + api::codec::treeOf(each.op).get<std::string>() + ",Values:[" +
                values + "],},";
    }
    return text + "},}";
}

} // namespace maqueta::controllers
