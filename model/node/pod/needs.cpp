#include "node/pod/needs.h"

#include "api/codec/parts.h"
#include "api/kinds/pod_rest.h"
#include "node/pod/status.h"

#include <algorithm>

namespace maqueta::node {
namespace {

using api::Kind;

// Every namespace gets it, and pods mount it with the token of their account.
constexpr std::string_view rootCertificates = "kube-root-ca.crt";

} // namespace

std::vector<Need> needsOf(const api::PodSpec& spec, bool withFiles) {
    std::vector<Need> needs;
    const auto add = [&](const api::ConfigReference& configMap, const api::ConfigReference& secret,
                         const Text& volume, std::size_t container) {
        for (const api::ConfigReference* each : {&configMap, &secret}) {
            if (each->name.empty() || each->name == rootCertificates || each->optional) continue;
            const Kind kind = each == &secret ? Kind::Secret : Kind::ConfigMap;
            if (withFiles && !each->items.empty())
                for (const api::KeyToPath& item : each->items)
                    needs.push_back({kind, each->name, item.key, volume, container});
            else
                needs.push_back({kind, each->name, each->key, volume, container});
        }
    };
    for (const api::Volume& volume : api::readRest(spec).volumes) {
        add(volume.configMap, volume.secret, volume.name, 0);
        for (const api::VolumeProjection& source : volume.projected)
            add(source.configMap, source.secret, volume.name, 0);
    }
    for (std::size_t i = 0; i < containerCount(spec); ++i) {
        const api::ContainerRest& container = api::readRest(containerAt(spec, i));
        for (const api::EnvFromSource& source : container.envFrom)
            add(source.configMapRef, source.secretRef, {}, i);
        for (const api::EnvVar& variable : container.env)
            add(variable.configMapKeyRef, variable.secretKeyRef, {}, i);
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
