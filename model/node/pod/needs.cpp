#include "node/pod/needs.h"

#include "api/codec/parts.h"
#include "api/view/references.h"

#include <algorithm>

namespace maqueta::node {

using api::Kind;

std::vector<Need> needsOf(const api::PodSpec& spec) {
    std::vector<Need> needs;
    for (const api::Reference& reference : api::referencesOf(spec, {})) {
        if (!reference.blocksStart()) continue;
        const Need need{api::info(reference.target.kind).kind,
                        reference.target.name,
                        {},
                        reference.volume,
                        reference.container};
        if (reference.keys.empty())
            needs.push_back(need);
        else
            for (const api::Located& key : reference.keys)
                needs.emplace_back(need).key = key.text();
    }
    return needs;
}

const api::Object* Needs::want(Kind kind, const Text& name) {
    for (const Found& each : found)
        if (each.kind == kind && each.name == name) return each.object.get();
    found.push_back({kind, name, {}});
    return nullptr;
}

const api::Object* Needs::find(Kind kind, const Text& name) const {
    for (const Found& each : found)
        if (each.kind == kind && each.name == name) return each.object.get();
    return nullptr;
}

std::string lackOf(const Need& need, const api::Object* object) {
    const bool secret = need.kind == Kind::Secret;
    if (!object) return (secret ? "secret \"" : "configmap \"") + need.name + "\" not found";
    if (need.key.empty()) return {};
    const base::Json& content = api::codec::valueOf(object->rest);
    for (const char* part : {"data", "stringData", "binaryData"})
        if (api::codec::at(content, part).contains(need.key.view())) return {};
    if (!need.volume.empty())
        return (secret ? "references non-existent secret key: "
                       : "configmap references non-existent config key: ") +
               need.key.str();
    return "couldn't find key " + need.key + " in " + (secret ? "Secret " : "ConfigMap ") +
           object->meta.ns + "/" + need.name;
}

} // namespace maqueta::node
