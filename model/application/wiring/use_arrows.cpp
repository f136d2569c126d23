// These arrows give an object what it uses: settings, secrets, claims and volumes.
#include "application/wiring/arrows.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::application::wiring {
namespace {

// The first container is the program, and the others help it.
Json& mainContainer(Draft& draft, const Node& workload) {
    return listAt(draft.change(workload), podPath(workload, "spec.containers"))[0];
}

// The name of a volume is a DNS label, and no other volume or claim template of the pod has it.
std::string freeVolumeName(const Node& workload, std::string wanted) {
    wanted.resize(std::min<std::size_t>(wanted.size(), 56));
    std::replace(wanted.begin(), wanted.end(), '.', '-');
    while (wanted.ends_with('-')) wanted.pop_back();
    const Json& volumes = itemsAt(*workload.manifest, podPath(workload, "spec.volumes"));
    const Json& templates = itemsAt(*workload.manifest, "spec.volumeClaimTemplates");
    std::string name = wanted;
    for (int n = 2; hasItem(volumes, "name", name) || hasItem(templates, "metadata.name", name);
         ++n)
        name = wanted + '-' + std::to_string(n);
    return name;
}

// Returns the path, which no other mount of the container has.
std::string mountVolume(Draft& draft, const Node& workload, const std::string& volume,
                        const std::string& wanted) {
    Json& mounts = listAt(mainContainer(draft, workload), "volumeMounts");
    std::string path = wanted;
    for (int n = 2; hasItem(mounts, "mountPath", path); ++n)
        path = wanted + '-' + std::to_string(n);
    mounts.push_back({{"name", volume}, {"mountPath", path}});
    return path;
}

Wire addClaimTemplate(Draft& draft, const Node& set, const Node& claim) {
    const bool exists = draft.graph().find(claim.id) != nullptr;
    if (exists && hasItem(itemsAt(*set.manifest, "spec.volumeClaimTemplates"), "metadata.name",
                          claim.id.name))
        return draft.refuse(MAQUETA_TEXT("Refusals", "{from} is wired to {to} already"));
    const std::string name = freeVolumeName(set, exists ? claim.id.name : "data");
    Json spec = treeAt(*claim.manifest, "spec");
    eraseAt(spec, "volumeName");
    listAt(draft.change(set), "spec.volumeClaimTemplates")
        .push_back({{"metadata", {{"name", name}}}, {"spec", std::move(spec)}});
    if (exists)
        draft.tell(
            MAQUETA_TEXT("Interventions", "{to} is the pattern, and is not mounted itself."));
    return draft.finish(
        MAQUETA_TEXT("Interventions", "Each pod of {from} gets a claim of its own, at {path}"),
        {{"path", mountVolume(draft, set, name, "/data")}});
}

bool isReadWriteOnce(const Node& claim) {
    const Json& modes = itemsAt(*claim.manifest, "spec.accessModes");
    return modes.size() == 1 && modes[0] == "ReadWriteOnce";
}

} // namespace

Wire readData(Draft& draft, const Node& workload, const Node& data, Use use) {
    const bool secret = data.id.kind == "Secret";
    const std::string& name = data.id.name;
    if (use == Use::Environment) {
        const std::string ref = secret ? "secretRef" : "configMapRef";
        Json& sources = listAt(mainContainer(draft, workload), "envFrom");
        if (!hasItem(sources, ref + ".name", name)) sources.push_back({{ref, {{"name", name}}}});
        Wire wire = draft.finish(MAQUETA_TEXT("Interventions", "{from} reads {to} as environment"));
        wire.withFiles = {MAQUETA_TEXT("Interventions", "as files")};
        return wire;
    }
    const char* source = secret ? "secret.secretName" : "configMap.name";
    Json& volumes = listAt(draft.change(workload), podPath(workload, "spec.volumes"));
    if (hasItem(volumes, source, name))
        return draft.refuse(MAQUETA_TEXT("Refusals", "{from} is wired to {to} already"));
    const std::string volume = freeVolumeName(workload, name);
    volumes.push_back({{"name", volume}});
    fieldAt(volumes.back(), source) = name;
    return draft.finish(MAQUETA_TEXT("Interventions", "{from} reads {to} as files in {path}"),
                        {{"path", mountVolume(draft, workload, volume,
                                              (secret ? "/secrets/" : "/config/") + volume)}});
}

Wire mountClaim(Draft& draft, const Node& workload, const Node& claim, Use use) {
    const Workload& facts = *workload.as<Workload>();
    const std::string volumes = podPath(workload, "spec.volumes");
    const char* source = "persistentVolumeClaim.claimName";
    if (hasItem(itemsAt(*workload.manifest, volumes), source, claim.id.name) ||
        std::count(facts.madeClaims.begin(), facts.madeClaims.end(), claim.id) > 0)
        return draft.refuse(MAQUETA_TEXT("Refusals", "{from} is wired to {to} already"));
    if (api::info(workload.id.kind).workload.pods == api::Pods::Ordinals && use != Use::Files) {
        Wire wire = addClaimTemplate(draft, workload, claim);
        wire.withFiles = {MAQUETA_TEXT("Interventions", "one claim for all pods")};
        return wire;
    }
    const std::string volume = freeVolumeName(workload, claim.id.name);
    Json& list = listAt(draft.change(workload), volumes);
    list.push_back({{"name", volume}});
    fieldAt(list.back(), source) = claim.id.name;
    if (isReadWriteOnce(claim) &&
        (facts.replicas > 1 || api::info(workload.id.kind).workload.pods == api::Pods::OnePerNode))
        draft.tell(MAQUETA_TEXT("Interventions", "Only pods of one node can share this claim."));
    return draft.finish(MAQUETA_TEXT("Interventions", "{from} mounts {to} at {path}"),
                        {{"path", mountVolume(draft, workload, volume, "/data")}});
}

Wire bindVolume(Draft& draft, const Node& claim, const Node& volume) {
    const Json& wanted = treeAt(*claim.manifest, "spec");
    if (!claim.as<Claim>()->volume.empty())
        return draft.refuse(
            MAQUETA_TEXT("Refusals", "{from} has the volume {name}, and keeps it for life"),
            {{"name", claim.as<Claim>()->volume.name}});
    const auto hasIt = [&](const Node& other) {
        return other.as<Claim>() && other.as<Claim>()->volume == volume.id;
    };
    if (std::any_of(draft.graph().nodes.begin(), draft.graph().nodes.end(), hasIt) ||
        !treeAt(*volume.manifest, "spec.claimRef").is_null())
        return draft.refuse(MAQUETA_TEXT("Refusals", "{to} belongs to another claim"));
    if (volume.as<Volume>()->bytes < claim.as<Claim>()->bytes)
        return draft.refuse(MAQUETA_TEXT("Refusals", "{to} is smaller than what {from} asks for"));
    // A claim that names no class has the default one, and so must be told the volume's.
    Json& offered = fieldAt(draft.change(volume), "spec");
    if (!wanted.contains("storageClassName"))
        fieldAt(draft.change(claim), "spec.storageClassName") = textAt(offered, "storageClassName");
    else if (textAt(wanted, "storageClassName") != textAt(offered, "storageClassName"))
        fieldAt(offered, "storageClassName") = textAt(wanted, "storageClassName");
    Json& modes = listAt(offered, "accessModes");
    for (const Json& mode : itemsAt(wanted, "accessModes"))
        if (!base::isAmong(mode, modes)) modes = itemsAt(wanted, "accessModes");
    if (draft.graph().find(volume.id) && offered != treeAt(*volume.manifest, "spec"))
        draft.tell(MAQUETA_TEXT("Interventions", "{to} gets the class and the modes of {from}."));
    fieldAt(draft.change(claim), "spec.volumeName") = volume.id.name;
    draft.tell(MAQUETA_TEXT("Interventions", "A claim keeps its volume for life."));
    return draft.finish(MAQUETA_TEXT("Interventions", "{from} is bound to the volume {to}"));
}

Wire serveTls(Draft& draft, const Node& ingress, const Node& secret) {
    Json& entries = listAt(draft.change(ingress), "spec.tls");
    if (!hasItem(entries, "secretName", secret.id.name)) {
        entries.push_back({{"secretName", secret.id.name}});
        for (const std::string& host : ingress.as<Router>()->hosts)
            if (!host.empty()) listAt(entries.back(), "hosts").push_back(host);
    }
    const std::vector<std::string>& keys = secret.as<Data>()->keys;
    if (std::count(keys.begin(), keys.end(), "tls.crt") == 0)
        draft.tell(MAQUETA_TEXT("Interventions", "{to} still needs the keys tls.crt and tls.key."));
    return draft.finish(
        MAQUETA_TEXT("Interventions", "{from} serves TLS with the certificate in {to}"));
}

} // namespace maqueta::application::wiring
