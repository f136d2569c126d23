#include "expectations/objects.h"

#include "api/codec/parts.h"
#include "api/discovery.h"
#include "base/strings.h"
#include "images/reference.h"

namespace maqueta::expectations {
namespace {

std::vector<std::string> partsOfName(std::string_view text) {
    const auto parts = base::split(text, '/');
    return {parts.begin(), parts.end()};
}

// Returns "deployments.apps" for "Deployments.v1.apps".
std::string withoutVersion(std::string_view spelled) {
    std::string word = base::lowerCase(spelled);
    const std::size_t dot = word.find('.');
    if (dot != std::string::npos && dot + 2 < word.size() && word[dot + 1] == 'v' &&
        word[dot + 2] >= '0' && word[dot + 2] <= '9')
        word.erase(dot, word.find('.', dot + 1) - dot);
    return word;
}

bool answersTo(const api::Object& definition, const api::CustomKind& kind, std::string_view word) {
    const std::size_t dot = word.find('.');
    if (dot != std::string_view::npos && !kind.group.starts_with(word.substr(dot + 1)))
        return false;
    const std::string name(word.substr(0, dot));
    const base::Json& names = api::codec::at(definition.rest->value, "spec", "names");
    const base::Json& shortNames = api::codec::at(names, "shortNames");
    return name == kind.plural || name == base::lowerCase(kind.kind) ||
           api::codec::textAt(names, "singular") == name ||
           base::isAmong(base::Json(name), shortNames);
}

} // namespace

bool isOn(const cluster::World& world, std::string_view machine) {
    const network::MachineId id = world.findMachine(machine);
    return id.valid() && world.machine(id).on;
}

std::string_view phaseOf(const cluster::World& world, const store::Root& root,
                         const api::Pod& pod) {
    if (pod.status.phase != api::PodPhase::Running) return api::text(pod.status.phase);
    const api::Node* node = api::ClusterView(root).node(pod.nodeName.view());
    return isOn(world, pod.nodeName.view()) && node && node->ready() ? "Running" : "Unknown";
}

bool isReady(const cluster::World& world, const store::Root& root, const api::Pod& pod) {
    return pod.ready() && !pod.meta.terminating() && phaseOf(world, root, pod) == "Running";
}

cluster::PodPlace placeOf(const cluster::World& world, const api::Pod& pod) {
    const network::MachineId machine = world.findMachine(pod.nodeName.view());
    if (!machine.valid() || !world.machine(machine).on) return {};
    const node::PodRecord* record = world.runtime(machine).findFor(pod.meta);
    return {machine, record, record ? world.runtime(machine).sandboxOf(*record) : nullptr};
}

bool isImage(std::string_view image, std::string_view wanted) {
    const images::Reference own = images::splitReference(image),
                            asked = images::splitReference(wanted);
    return images::repositoryName(own) == images::repositoryName(asked) &&
           (!asked.tagged || own.tag == asked.tag) &&
           (asked.digest.empty() || own.digest == asked.digest);
}

base::Text Resource::key(std::string_view ns, std::string_view object) const {
    if (!namespaced) ns = {};
    if (kind == api::Kind::Other) return api::keyOfOther(group + "/v1", name, plural, ns, object);
    return object.empty() ? api::prefixOf(kind, ns) : api::keyOf(kind, ns, object);
}

KindName::KindName(std::string spelled)
    : word(std::move(spelled)), builtIn(api::findKindByWord(withoutVersion(word))) {}

std::optional<Resource> KindName::in(const store::Table& table) const {
    if (builtIn != api::Kind::Other) {
        const api::KindInfo& k = api::info(builtIn);
        return Resource{builtIn, std::string(k.name), std::string(k.group), std::string(k.plural),
                        k.namespaced};
    }
    std::optional<Resource> found;
    const std::string plain = withoutVersion(word);
    api::forEachObject(table, api::Kind::CustomResourceDefinition, {}, [&](const api::Object& d) {
        const auto custom = found ? std::nullopt : api::definedBy(d);
        if (custom && answersTo(d, *custom, plain))
            found = {builtIn, custom->kind, custom->group, custom->plural, custom->namespaced};
    });
    return found;
}

std::string KindName::shown() const {
    return builtIn == api::Kind::Other ? word : std::string(api::info(builtIn).name);
}

ObjectName ObjectName::read(base::Fields& f, const char* field) {
    const std::vector<std::string> parts = partsOfName(needWord(f, field));
    if (parts.size() < 2 || parts.size() > 3 || parts.front().empty() || parts.back().empty())
        f.fail(base::Fields::about(
            MAQUETA_TEXT("Refusals", "write {name} as KIND/NAMESPACE/NAME or KIND/NAME"), field));
    return {KindName(parts.front()), parts.size() == 3 && !parts[1].empty() ? parts[1] : "default",
            parts.back()};
}

ObjectName ObjectName::readWorkload(base::Fields& f, const char* field, std::string ns) {
    const std::vector<std::string> parts = partsOfName(needWord(f, field));
    if (parts.size() > 2 || parts.back().empty()) return read(f, field);
    if (parts.size() == 1) return {KindName(), std::move(ns), parts[0]};
    // A namespace has no capitals, and hardly the name of a kind that has pods.

    const KindName kind(parts[0]);
    if (const api::KindInfo& row = api::info(kind.builtIn); row.hasPods() && parts[0] != row.plural)
        return {kind, std::move(ns), parts[1]};
    return {KindName(), parts[0], parts[1]};
}

api::Versioned ObjectName::find(const store::Table& table) const {
    const auto resource = kind.in(table);
    const auto* kv = resource ? table.find(resource->key(ns, name)) : nullptr;
    if (!kv) return {};
    return {api::ObjectRef(static_cast<const api::Object*>(kv->value.get())), kv->modRevision};
}

std::string ObjectName::shortName() const {
    return ns.empty() || ns == "default" ? name : ns + "/" + name;
}

std::string ObjectName::shown() const {
    return kind.word.empty() ? shortName() : kind.shown() + " " + shortName();
}

} // namespace maqueta::expectations
