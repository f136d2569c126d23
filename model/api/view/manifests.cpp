#include "api/view/manifests.h"

#include "api/codec/parts.h"
#include "base/strings.h"

namespace maqueta::api {
namespace {

void collectParts(const Located& part, std::string_view path, std::vector<Located>& found) {
    const auto [field, rest] = base::cut(path, '.');
    if (part.value.is_array())
        for (std::size_t i = 0; i < part.value.size(); ++i)
            collectParts({part.value[i], part.pointer + '/' + std::to_string(i)}, path, found);
    else if (path.empty())
        found.push_back(part);
    else if (part.value.contains(field))
        collectParts(part.at(field), rest, found);
}

} // namespace

Located Located::at(std::string_view path) const {
    if (path.empty()) return *this;
    const auto [field, rest] = base::cut(path, '.');
    return Located{codec::at(value, field), (pointer + '/').append(field)}.at(rest);
}

std::vector<Located> Located::all(std::string_view path) const {
    std::vector<Located> found;
    collectParts(*this, path, found);
    return found;
}

std::string Located::text(std::string_view path) const {
    const base::Json& found = Located{value}.at(path).value;
    return found.is_string() ? found.get<std::string>() : "";
}

Kind kindOf(const base::Json& manifest) {
    return findKind(codec::textAt(manifest, "apiVersion"), codec::textAt(manifest, "kind"));
}

ObjectId idOf(const base::Json& manifest) {
    const Located root{manifest};
    const Kind kind = kindOf(manifest);
    ObjectId id{root.text("kind"), root.text("metadata.namespace"), root.text("metadata.name")};
    if (kind == Kind::Other) id.group = base::cut(root.text("apiVersion"), '/').first;
    if (id.ns.empty()) id.ns = "default";
    if (!info(kind).namespaced) id.ns.clear();
    return id;
}

Located templateOf(const base::Json& manifest) {
    const KindInfo& row = info(kindOf(manifest));
    return Located{row.hasPods() ? manifest : codec::valueOf({})}.at(row.workload.podTemplate);
}

std::vector<Located> containersOf(const base::Json& manifest) {
    std::vector<Located> found;
    for (const char* list : {"spec.containers", "spec.initContainers"})
        collectParts(templateOf(manifest), list, found);
    return found;
}

std::optional<LabelSelector> selectorOf(const base::Json& manifest) {
    const base::Json& spec = codec::at(manifest, "spec");
    const Kind kind = kindOf(manifest);
    if (kind == Kind::NetworkPolicy) return codec::selectorAt(spec, "podSelector");
    if (kind == Kind::Service || kind == Kind::ReplicationController) {
        const StringMap labels = codec::stringMapAt(spec, "selector");
        if (labels.empty() || codec::at(spec, "type") == "ExternalName") return std::nullopt;
        return LabelSelector{labels, {}};
    }
    const bool selects = kind == Kind::PodDisruptionBudget || info(kind).workload;
    if (!selects || !codec::at(spec, "selector").is_object()) return std::nullopt;
    return codec::selectorAt(spec, "selector");
}

} // namespace maqueta::api
