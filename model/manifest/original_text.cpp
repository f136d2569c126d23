#include "manifest/original_text.h"

#include "api/codec/parts.h"
#include "api/http/route.h"
#include "api/view/manifests.h"
#include "base/strings.h"
#include "manifest/merging.h"
#include "yaml/yaml.h"

namespace maqueta::manifest {
namespace {

using api::codec::at;
using base::Json;

// A patch of any type, a Scale or a whole object.
void noteReplicas(Original& original, const Json& body) {
    if (at(body, "spec").contains("replicas"))
        original.replicas.push_back(body["spec"]["replicas"]);
    if (!body.is_array()) return;
    for (const Json& operation : body)
        if (at(operation, "path") == "/spec/replicas")
            original.replicas.push_back(at(operation, "value"));
}

// Both can bring back any earlier state of any object.
bool mayRestore(const cluster::Intervention& act) {
    const auto* exec = std::get_if<cluster::ExecInContainer>(&act);
    // The Terminal begins on a machine without etcd.
    if (const auto* line = std::get_if<cluster::WriteToContainer>(&act))
        return cluster::isTerminalSession(line->session) && base::contains(line->bytes, "ssh");
    return std::holds_alternative<cluster::RestoreSnapshot>(act) ||
           (exec && exec->pod.starts_with("node/") && !cluster::continuesSession(act));
}

} // namespace

cluster::EditedObject keyOfOriginal(cluster::EditedObject object) {
    if (object.ns == "default") object.ns.clear();
    return object;
}

Json Original::Edit::appliedTo(Json written) const {
    if (before) return withChanges(written, *before, *after);
    if (const auto* scale = std::get_if<cluster::ScaleObject>(act)) {
        written["spec"]["replicas"] = scale->replicas;
        return written;
    }
    const auto& image = std::get<cluster::SetImage>(*act);
    for (const api::Located& container : api::containersOf(written))
        if (image.container.empty() || container.text("name") == image.container) {
            written[Json::json_pointer(container.pointer + "/image")] = image.image;
            break;
        }
    return written;
}

Json Original::asAsked(Json manifest) const {
    const Json& live = at(manifest, "spec", "replicas");
    const bool isDefault = live.is_null() && base::isAmong(Json(1), replicas);
    if (replicas.empty() || isDefault || base::isAmong(live, replicas) ||
        !at(manifest, "spec").is_object())
        return manifest;
    manifest["spec"]["replicas"] = replicas.back();
    if (replicas.back().is_null()) manifest["spec"].erase("replicas");
    return manifest;
}

Json Original::changedTo(const Json& manifest, const store::Root& cluster) const {
    if (edits.empty() && !requested) return *object;
    const Json before = storedForm(*object, cluster, version);
    return before.is_null() ? manifest : withChanges(*object, before, asAsked(manifest));
}

std::string Original::textOf(const Json& manifest, const store::Root& cluster) const {
    if (withChanges(*object, storedForm(*object, cluster, version), manifest) != *object) return {};
    // The line break may change a last block of text, and a document may have been tampered with.
    std::string whole(text);
    if (!whole.ends_with('\n')) whole += '\n';
    base::Warnings unheard;
    const auto read = parseYaml(whole, {}, YamlRoot::Map, &unheard);
    return read && read->size() == 1 && read->front().json == *object ? whole : std::string();
}

Original& Originals::entryOf(const cluster::EditedObject& object) {
    const cluster::EditedObject key = keyOfOriginal(object);
    return originals_
        .try_emplace(key, Original{.place = originals_.size(), .first = key, .version = version_})
        .first->second;
}

// An object that takes the name of a deleted one is the same again, unless that one was renamed.
Original& Originals::noteCreation(const Json& manifest) {
    Original& original = entryOf(cluster::objectOf(manifest));
    if (original.renamed) {
        original = {.place = originals_.size(), .first = original.first, .version = version_};
        original.first.name += '\'';
    }
    original.created = true;
    original.deleted = false;
    original.replicas.push_back(at(manifest, "spec", "replicas"));
    return original;
}

// `resource` is a kind or its plural: "NetworkPolicy", "networkpolicies".
std::vector<Original*> Originals::named(std::string_view resource, std::string_view ns,
                                        std::string_view name) {
    const api::Kind kind = api::findKindByWord(resource);
    if (kind != api::Kind::Other) {
        const api::KindInfo& info = api::info(kind);
        return {&entryOf(
            {std::string(info.name), std::string(info.namespaced ? ns : ""), std::string(name)})};
    }
    const std::string word = base::lowerCase(resource);
    std::vector<Original*> found;
    for (auto& [key, original] : originals_)
        if (key.name == name && (key.ns.empty() || key.ns == ns) &&
            word.starts_with(base::lowerCase(key.kind.substr(0, key.kind.size() - 1))))
            found.push_back(&original);
    return found;
}

void Originals::noteDeletion(std::string_view resource, std::string_view ns,
                             std::string_view name) {
    for (Original* original : named(resource, ns, name)) original->deleted = true;
    if (api::findKindByWord(resource) != api::Kind::Namespace) return;
    for (auto& [key, original] : originals_) original.deleted |= key.ns == name;
}

void Originals::addFiles(const cluster::ApplyObjects& apply) {
    for (std::size_t i = 0; i < apply.objects.size(); ++i) {
        const Json& object = apply.objects[i];
        Original& original = noteCreation(object);
        original.requested = i >= apply.texts.size();
        if (original.requested) continue;
        original.object = &object;
        original.text = apply.texts[i];
        original.edits.clear();
        original.isStandIn = base::isAmong(api::idOf(object).text(), apply.standIns);
        omitNamespace_ |= cluster::objectOf(object).ns == "default" &&
                          !at(object, "metadata").contains("namespace");
    }
}

void Originals::addEdits(const cluster::EditObjects& edits, Original::Edit edit) {
    const std::vector<cluster::Renamed> renames = cluster::renamedIn(edits);
    // Of an object that is renamed, or deleted and created again, the two sides are one edit.
    const auto predecessorOf = [&](cluster::EditedObject key) -> const cluster::ObjectEdit* {
        const auto renamed = std::ranges::find_if(renames, [&](const cluster::Renamed& one) {
            return one.to == key.name && one.from.kind == key.kind && one.from.ns == key.ns;
        });
        if (renamed != renames.end()) key = renamed->from;
        const auto found = std::ranges::find_if(edits.edits, [&](const cluster::ObjectEdit& one) {
            return one.after.is_null() && cluster::objectOf(one) == key;
        });
        return found == edits.edits.end() ? nullptr : &*found;
    };
    for (const cluster::ObjectEdit& one : edits.edits)
        if (const auto key = cluster::objectOf(one); one.after.is_null())
            noteDeletion(key.kind, key.ns, key.name);
    for (const cluster::ObjectEdit& one : edits.edits) {
        if (one.after.is_null()) continue;
        const cluster::EditedObject key = cluster::objectOf(one);
        const cluster::ObjectEdit* earlier = one.before.is_null() ? predecessorOf(key) : &one;
        if (!earlier) {
            Original& original = noteCreation(one.after);
            original.createdByEdit = true;
            original.requested = original.object != nullptr;
            continue;
        }
        Original& original = entryOf(key);
        if (Original& old = entryOf(cluster::objectOf(*earlier)); &old != &original) {
            original = old;
            old.renamed = true;
        }
        original.deleted = false;
        edit.before = &earlier->before;
        edit.after = &one.after;
        original.edits.push_back(edit);
        if (at(*edit.before, "spec", "replicas") != at(one.after, "spec", "replicas"))
            original.replicas.push_back(at(one.after, "spec", "replicas"));
    }
}

void Originals::addRequest(const cluster::ClientRequest& request) {
    const auto route = api::http::routeOf(api::http::parseUrl(request.path));
    if (!route) return;
    if (request.method == "DELETE") return noteDeletion(route->plural, route->ns, route->name);
    Json body = request.body ? *request.body : Json();
    if (route->name.empty() && at(body, "metadata").is_object()) {
        body["metadata"]["namespace"] = route->ns;
        if (!body["metadata"].contains("name")) return expectOthers(); // The server names it.
        Original& original = noteCreation(body);
        original.requested = true;
        original.createdByHelm = base::lowerCase(cluster::clientName(request)) == "helm";
        return;
    }
    // None of these changes what a manifest holds.
    if (base::isListed(route->sub, "status ephemeralcontainers eviction binding")) return;
    // A server-side apply may create a custom object, whose kind only the body names.
    if (at(body, "kind").is_string() && route->sub.empty()) {
        cluster::EditedObject key = cluster::objectOf(body);
        key.ns = route->ns;
        entryOf(key);
    }
    for (Original* original : named(route->plural, route->ns, route->name)) {
        original->requested = true;
        noteReplicas(*original, body);
    }
}

void Originals::add(const cluster::Intervention& act, std::uint64_t number) {
    const Original::Edit edit{number, &act};
    if (const auto* apply = std::get_if<cluster::ApplyObjects>(&act)) addFiles(*apply);
    if (const auto* edits = std::get_if<cluster::EditObjects>(&act)) addEdits(*edits, edit);
    if (const auto* request = std::get_if<cluster::ClientRequest>(&act)) addRequest(*request);
    if (const auto* one = std::get_if<cluster::DeleteObject>(&act))
        noteDeletion(one->kind, one->ns, one->name);
    if (const auto* one = std::get_if<cluster::UndoRollout>(&act))
        entryOf({"Deployment", one->ns, one->name}).requested = true;
    if (const auto* one = std::get_if<cluster::ResizePod>(&act))
        for (Original* original : named("pods", one->ns, one->name)) original->requested = true;
    if (const auto* one = std::get_if<cluster::SetImage>(&act))
        for (Original* original : named(one->kind, one->ns, one->name))
            original->edits.push_back(edit);
    if (const auto* one = std::get_if<cluster::ScaleObject>(&act))
        for (Original* original : named(one->kind, one->ns, one->name)) {
            original->edits.push_back(edit);
            original->replicas.emplace_back(one->replicas);
        }
    if (std::holds_alternative<cluster::LoadSnapshot>(act)) expectOthers();
    if (mayRestore(act))
        for (auto& [key, original] : originals_) original.requested = true;
}

const Original* Originals::about(const cluster::EditedObject& object) const {
    const auto found = originals_.find(keyOfOriginal(object));
    return found == originals_.end() ? nullptr : &found->second;
}

const Original* Originals::about(const Json& manifest) const {
    return about(cluster::objectOf(manifest));
}

const Original* Originals::find(const Json& manifest) const {
    const Original* original = about(manifest);
    return original && original->object ? original : nullptr;
}

bool Originals::isUnasked(const Json& manifest) const {
    return complete_ && !originals_.empty() && !about(manifest);
}

} // namespace maqueta::manifest
