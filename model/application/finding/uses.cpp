// Finds the ConfigMaps, Secrets and claims that something uses, and the claims' volumes.
#include "api/kinds/volumes.h"
#include "application/finding/remedies.h"
#include "base/bytes/base64.h"

#include <algorithm>

namespace maqueta::application::finding {
namespace {

using api::Reference;
using base::Json;

// The new object has the keys that its user needs. An empty value is valid base64, too.
void addKeys(Json& made, const Entry& user, const Reference& wanted) {
    Json data;
    for (const Reference& reference : user.references)
        if (reference.target == wanted.target)
            for (const api::Located& key : reference.keys) data[key.text()] = "";
    if (wanted.use == Reference::Use::Tls) {
        made["type"] = "kubernetes.io/tls";
        data = {{"tls.crt", ""}, {"tls.key", ""}};
    } else if (wanted.use == Reference::Use::PullSecret) {
        made["type"] = "kubernetes.io/dockerconfigjson";
        data[".dockerconfigjson"] = base::encodeBase64(R"({"auths": {}})");
    }
    if (data.is_null()) return;
    made.erase("stringData");
    made["data"] = std::move(data);
}

void addMissingObject(Findings& findings, const Entry& user, const Reference& wanted) {
    const ObjectId& target = wanted.target;
    const bool claim = target.kind == "PersistentVolumeClaim";
    Problem problem =
        missing(claim ? Problem::Kind::Claim : Problem::Kind::Data, user.node.id, target);
    std::vector<std::string> names = findings.namesOf(target.kind, target.ns);
    // What it uses already is not what it meant here.
    for (const Reference& reference : user.references)
        if (reference.target.kind == target.kind) std::erase(names, reference.target.name);
    const std::string meant = nearestName(target.name, names);
    problem.certain = isMisspelling(target.name, meant);
    if (meant.empty())
        return findings.add(std::move(problem), creating(target, [&user, &wanted](Json& made) {
                                addKeys(made, user, wanted);
                            }));
    findings.add(std::move(problem),
                 editing(pointItAt(meant), user, [&user, &wanted, meant](Json& tree) {
                     for (const Reference& reference : user.references)
                         if (reference.target == wanted.target)
                             tree[Json::json_pointer(reference.name.pointer)] = meant;
                 }));
}

void addMissingKey(Findings& findings, const Entry& user, const Entry& data,
                   const api::Located& key) {
    const ObjectId& id = data.node.id;
    const std::string meant = nearestName(key.text(), data.node.as<Data>()->keys);
    const base::SentenceFields fields{{"ownKind", user.node.id.kind},
                                      {"own", user.node.id.name},
                                      {"kind", id.kind},
                                      {"name", id.name},
                                      {"key", key.text()},
                                      {"meant", meant}};
    Problem problem{Problem::Kind::Data, user.node.id, id};
    problem.certain = !data.node.as<Data>()->keys.empty(); // An empty one is filled later.
    problem.title = {MAQUETA_TEXT("Application", "No key {key}"), fields};
    problem.details = {{MAQUETA_TEXT("Application", "{name} does not have it."), fields}};
    problem.message = {MAQUETA_TEXT("Application", "{ownKind} {own} reads the key {key}, which "
                                                   "{kind} {name} does not have."),
                       fields};
    findings.add(std::move(problem),
                 meant.empty()
                     ? editing({MAQUETA_TEXT("Application", "Add the key")}, data,
                               [&key](Json& tree) { tree["data"][key.text()] = ""; })
                     : writing({MAQUETA_TEXT("Application", "Use the key {meant}"), fields}, user,
                               key.pointer, meant));
}

// A StatefulSet calls a claim TEMPLATE-SET-NUMBER. An ephemeral volume's claim belongs to its pod,
// and is called POD-VOLUME.
void findMadeClaims(Findings& findings, const Entry& workload) {
    const ObjectId& id = workload.node.id;
    const Entries& entries = findings.entries();
    const auto collect = [&](const std::string& prefix, const auto& fits) {
        const ObjectId first{"PersistentVolumeClaim", id.ns, prefix};
        for (auto it = entries.lower_bound(first);
             it != entries.end() && it->first.kind == first.kind && it->first.ns == id.ns &&
             it->first.name.starts_with(prefix);
             ++it) {
            if (!fits(it->second, std::string_view(it->first.name).substr(prefix.size()))) continue;
            findings.factsOf<Workload>(workload).madeClaims.push_back(it->first);
            findings.nodeOf(it->second).generated = true;
        }
    };
    for (const ClaimTemplate& claim : workload.node.as<Workload>()->claimTemplates) {
        if (api::info(id.kind).workload.pods == api::Pods::Ordinals)
            collect(claim.name + '-' + id.name + '-', [](const Entry&, std::string_view rest) {
                return !rest.empty() && rest.find_first_not_of("0123456789") == rest.npos;
            });
        collect(id.name + '-', [&](const Entry& made, std::string_view rest) {
            return made.node.generated && rest.ends_with(claim.name);
        });
    }
}

} // namespace

void findUsed(Findings& findings, const Entry& user) {
    // In the order of Reference::Use.
    constexpr EdgeOrigin origins[] = {EdgeOrigin::Spec, EdgeOrigin::Environment, EdgeOrigin::Files,
                                      EdgeOrigin::PullSecret, EdgeOrigin::Tls};
    for (const Reference& reference : user.references) {
        if (reference.use == Reference::Use::Other || reference.target.ns != user.node.id.ns)
            continue;
        const Entry* used = findings.find(reference.target);
        if (used)
            findings.add(Edge{EdgeType::Uses, user.node.id, used->node.id, 0,
                              origins[static_cast<std::size_t>(reference.use)]});
        if (reference.optional) continue;
        if (!used) {
            addMissingObject(findings, user, reference);
        } else if (const auto* data = used->node.as<Data>()) {
            for (const api::Located& key : reference.keys)
                if (!std::ranges::binary_search(data->keys, key.text()))
                    addMissingKey(findings, user, *used, key);
        }
    }
    if (user.pod) findMadeClaims(findings, user);
}

void findVolumes(Findings& findings) {
    // A volume may be kept for a claim, and a claim may name its volume.
    for (const auto& [id, entry] : findings.entries()) {
        if (!entry.node.as<Volume>()) continue;
        if (const auto& kept = api::claimOfVolume(*entry.object))
            if (const Entry* claim =
                    findings.find({"PersistentVolumeClaim", kept->ns.str(), kept->name.str()}))
                findings.factsOf<Claim>(*claim).volume = id;
    }
    for (const auto& [id, entry] : findings.entries()) {
        if (!entry.node.as<Claim>()) continue;
        const ObjectId named{"PersistentVolume", "",
                             api::readClaim(*entry.object).volumeName.str()};
        if (findings.find(named)) findings.factsOf<Claim>(entry).volume = named;
    }
}

} // namespace maqueta::application::finding
