#include "application/finding/objects.h"

#include "api/codec/parts.h"
#include "api/codec/versions.h"
#include "api/defaulting/defaults.h"
#include "api/kinds/network/gateway.h"
#include "api/schema/tree.h"

namespace maqueta::application::finding {
namespace {

// Returns the group and the kind of each custom object that belongs to no namespace.
std::set<std::pair<std::string, std::string>>
clusterWideKindsOf(const std::vector<base::Json>& manifests) {
    std::set<std::pair<std::string, std::string>> kinds;
    for (const base::Json& json : manifests)
        if (const base::Json& spec = api::codec::at(json, "spec");
            api::codec::at(json, "kind") == "CustomResourceDefinition" &&
            api::codec::at(spec, "scope") == "Cluster")
            kinds.emplace(api::codec::textAt(spec, "group").str(),
                          api::codec::textAt(api::codec::at(spec, "names"), "kind").str());
    return kinds;
}

// Returns the object as the API would store it. Fields of a wrong type are left out.
api::ObjectRef asStored(base::Json json, api::Kind kind, const ObjectId& id) {
    if (id.name.empty() || (kind == api::Kind::Other && id.group != api::gateway::group)) return {};
    json["metadata"]["namespace"] = id.ns;
    const std::string version = api::codec::textAt(json, "apiVersion").str();
    auto body = api::codec::readBody(json, {});
    if (const auto* type = api::codec::schemaOf(kind, version); !body && type)
        body = api::codec::readBody(api::schema::readWhatFits(json, *type), {.expected = kind});
    if (!body) return {};
    api::applyDefaults(kind, body->tree);
    return api::codec::fromTree(kind, body->tree);
}

} // namespace

Objects objectsOf(const std::vector<base::Json>& manifests) {
    Objects objects;
    const auto clusterWide = clusterWideKindsOf(manifests);
    for (const base::Json& json : manifests) {
        const base::Json& meta = api::codec::at(json, "metadata");
        const std::string version = api::codec::textAt(json, "apiVersion").str();
        ObjectId id{api::codec::textAt(json, "kind").str(),
                    api::codec::textAt(meta, "namespace").str(),
                    api::codec::textAt(meta, "name").str()};
        if (id.empty()) continue;
        const api::Kind kind = api::findKind(version, id.kind);
        if (kind == api::Kind::Other) id.group = version.substr(0, version.find('/'));
        if (id.ns.empty()) id.ns = "default";
        if (kind == api::Kind::Other ? clusterWide.contains({id.group, id.kind})
                                     : !api::info(kind).namespaced)
            id.ns.clear();
        const api::ObjectRef object = asStored(json, kind, id);
        if (object && hasSign(*object))
            objects.entries.insert_or_assign(id, readEntry(object));
        else
            objects.leftOut.insert(id);
    }
    std::erase_if(objects.leftOut,
                  [&](const ObjectId& id) { return objects.entries.contains(id); });
    return objects;
}

} // namespace maqueta::application::finding
