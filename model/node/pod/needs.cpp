#include "node/pod/needs.h"

#include "api/selectors/selector_json.h"
#include "node/pod/status.h"

#include <algorithm>

namespace maqueta::node {
namespace {

using api::Kind;
using api::member;
using api::textMember;
using base::Json;

// Every namespace gets it, and pods mount it with the token of their account.
constexpr std::string_view rootCertificates = "kube-root-ca.crt";

class Collector {
public:
    std::vector<Need> take() { return std::move(needs_); }

    void readVolume(const Json& volume) {
        volume_ = textMember(&volume, "name");
        add(Kind::ConfigMap, member(&volume, "configMap"), "name");
        add(Kind::Secret, member(&volume, "secret"), "secretName");
        forEach(member(member(&volume, "projected"), "sources"), [&](const Json& source) {
            add(Kind::ConfigMap, member(&source, "configMap"), "name");
            add(Kind::Secret, member(&source, "secret"), "name");
        });
    }

    void readContainer(const api::Container& container, std::size_t index) {
        volume_ = {};
        container_ = index;
        if (!container.rest) return;
        const Json& json = container.rest->value;
        forEach(member(&json, "envFrom"), [&](const Json& source) {
            add(Kind::ConfigMap, member(&source, "configMapRef"), "name");
            add(Kind::Secret, member(&source, "secretRef"), "name");
        });
        forEach(member(&json, "env"), [&](const Json& variable) {
            const Json* from = member(&variable, "valueFrom");
            add(Kind::ConfigMap, member(from, "configMapKeyRef"), "name");
            add(Kind::Secret, member(from, "secretKeyRef"), "name");
        });
    }

    template <class F>
    static void forEach(const Json* list, F&& f) {
        if (list && list->is_array())
            for (const Json& each : *list) f(each);
    }

private:
    void add(Kind kind, const Json* source, const char* nameField) {
        const Text name = textMember(source, nameField);
        const Json* optional = member(source, "optional");
        if (name.empty() || name == rootCertificates || (optional && *optional == true)) return;
        needs_.push_back({kind, name, volume_.empty() ? textMember(source, "key") : Text(), volume_,
                          container_});
    }

    std::vector<Need> needs_;
    Text volume_;
    std::size_t container_ = 0;
};

} // namespace

std::vector<Need> needsOf(const api::PodSpec& spec) {
    Collector collector;
    if (spec.rest)
        Collector::forEach(member(&spec.rest->value, "volumes"),
                           [&](const Json& volume) { collector.readVolume(volume); });
    for (std::size_t i = 0; i < containerCount(spec); ++i)
        collector.readContainer(containerAt(spec, i), i);
    return collector.take();
}

const api::Object* Needs::want(Kind kind, const Text& name) {
    for (const Found& each : found)
        if (each.kind == kind && each.name == name) return each.object.get();
    found.push_back({kind, name, {}});
    return nullptr;
}

std::string Needs::lackOf(const Need& need) const {
    const auto at = std::find_if(found.begin(), found.end(), [&](const Found& f) {
        return f.kind == need.kind && f.name == need.name;
    });
    const bool secret = need.kind == Kind::Secret;
    if (at == found.end() || !at->object)
        return (secret ? "secret \"" : "configmap \"") + need.name + "\" not found";
    if (need.key.empty()) return {};
    const Json* content = at->object->rest ? &at->object->rest->value : nullptr;
    for (const char* part : {"data", "stringData", "binaryData"})
        if (member(member(content, part), need.key.str().c_str())) return {};
    return "couldn't find key " + need.key + " in " + (secret ? "Secret " : "ConfigMap ") +
           at->object->meta.ns + "/" + need.name;
}

} // namespace maqueta::node
