#include "node/inside/sources.h"

#include "api/authentication/tokens.h"
#include "api/codec/parts.h"
#include "base/bytes/base64.h"
#include "node/pod/status.h"
#include "node/pod/words.h"

namespace maqueta::node {
namespace {

// `subscript` is empty for the whole map, or "['name']" (pkg/fieldpath/fieldpath.go).
std::string entriesText(const api::StringMap& map, std::string_view subscript) {
    constexpr std::size_t brackets = 4;
    if (subscript.size() >= brackets) {
        const Text* value = map.find(subscript.substr(2, subscript.size() - brackets));
        return value ? value->str() : std::string();
    }
    std::string lines;
    for (const auto& [name, value] : map)
        lines.append(lines.empty() ? "" : "\n").append(name + "=").append(goQuoted(value.str()));
    return lines;
}

std::string podField(const Sources& from, std::string_view path) {
    constexpr std::string_view labels = "metadata.labels", annotations = "metadata.annotations";
    const api::ObjectMeta& meta = from.pod.meta;
    if (path.starts_with(labels)) return entriesText(meta.labels, path.substr(labels.size()));
    if (path.starts_with(annotations))
        return entriesText(meta.annotations, path.substr(annotations.size()));
    if (path == "metadata.name") return meta.name.str();
    if (path == "metadata.namespace") return meta.ns.str();
    if (path == "metadata.uid") return meta.uid.str();
    if (path == "spec.nodeName") return from.node.name.str();
    if (path == "spec.serviceAccountName")
        return api::authentication::accountNameOf(from.pod).str();
    if (path.starts_with("status.hostIP")) return from.node.ip.text();
    return path.starts_with("status.podIP") ? from.address : std::string();
}

} // namespace

const api::Object* Sources::find(api::Kind kind, const Text& name, Age age) const {
    if (const api::Object* old = age == Age::AtStart ? needs.find(kind, name) : nullptr) return old;
    const auto* entry =
        objects.find(api::keyOf(kind, api::info(kind).namespaced ? pod.meta.ns : Text(), name));
    return entry ? static_cast<const api::Object*>(entry->value.get()) : nullptr;
}

std::optional<Sources::Data> Sources::dataOf(api::Kind kind, const Text& name, Age age) const {
    const api::Object* object = find(kind, name, age);
    if (!object) return std::nullopt;
    Data data;
    const auto add = [&](const char* part, bool encoded) {
        for (const auto& [key, value] :
             api::codec::stringMapAt(api::codec::valueOf(object->rest), part))
            data[key.str()] = encoded ? base::decodeBase64(value).value_or("") : value.str();
    };
    add("data", kind == api::Kind::Secret);
    add("binaryData", true);
    add("stringData", false);
    return data;
}

// A limit that is not set is what the node can give (pkg/kubelet/kubelet_resources.go).
std::string Sources::valueOf(const api::DownwardSource& source, const api::Container* own) const {
    if (source.resource.empty()) return podField(*this, source.fieldPath);
    if (const auto index = indexOfContainer(*pod.spec, source.containerName))
        own = &containerAt(*pod.spec, *index);
    if (!own) return {};
    const std::string_view path = source.resource, name = path.substr(path.find('.') + 1);
    const bool limit = path.starts_with("limits.");
    const api::ResourceList amounts = limit ? api::limitsOf(*pod.spec, *own) : own->requests;
    const base::Quantity* amount = amounts.find(name);
    if (limit && (!amount || amount->isZero())) amount = allocatable.find(name);
    if (!amount) return "0";
    const auto number = [&](base::Quantity q) {
        return name == "cpu" ? q.milliValue() : q.value();
    };
    const std::int64_t divisor =
        number(source.divisor.sign() > 0 ? source.divisor : base::Quantity::fromBytes(1));
    return std::to_string(number(*amount) / divisor + (number(*amount) % divisor > 0 ? 1 : 0));
}

} // namespace maqueta::node
