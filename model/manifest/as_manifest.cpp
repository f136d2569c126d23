#include "manifest/as_manifest.h"

#include "api/admission/options.h"
#include "api/codec/codec.h"
#include "api/codec/parts.h"
#include "api/defaulting/without_defaults.h"
#include "api/names.h"
#include "api/patching/patch.h"
#include "base/strings.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

namespace maqueta::manifest {
namespace {

using api::Kind;
using base::Json;

constexpr const char* lastAppliedNote = api::lastAppliedAnnotation.data();
// Annotations that controllers write.
constexpr std::string_view controllersNotes[] = {
    "deployment.kubernetes.io/",  "pv.kubernetes.io/",
    "maqueta.dev/injected",       "volume.kubernetes.io/",
    "volume.beta.kubernetes.io/", "deprecated.daemonset.template.generation",
    "kubernetes.io/limit-ranger"};
// Of a Job: the labels by which it finds its pods. Another Job gets others.
constexpr const char* jobsLabels[] = {"batch.kubernetes.io/controller-uid",
                                      "batch.kubernetes.io/job-name", "controller-uid", "job-name"};
// Of metadata: what only an object that lives has.
constexpr const char* marksOfLife[] = {"uid",
                                       "resourceVersion",
                                       "creationTimestamp",
                                       "generation",
                                       "managedFields",
                                       "selfLink",
                                       "generateName",
                                       "deletionTimestamp",
                                       "ownerReferences",
                                       "deletionGracePeriodSeconds"};

void eraseIfEmpty(Json& parent, const char* member) {
    if (const auto it = parent.find(member); it != parent.end() && it->empty()) parent.erase(it);
}

// `asked` is the spec that the person applied. Nobody knows it of an object that was not applied.
void forgetUnasked(Json& spec, const std::optional<Json>& asked,
                   std::initializer_list<const char*> fields) {
    for (const char* field : fields)
        if (!asked || !asked->contains(field)) spec.erase(field);
}

// Admission names the account, copies its imagePullSecrets, and mounts its token in every
// container.
void forgetAccount(Json& spec, const std::optional<Json>& asked) {
    if (api::codec::at(spec, "serviceAccountName") == "default")
        forgetUnasked(spec, asked, {"serviceAccountName"});
    if (asked) forgetUnasked(spec, asked, {"imagePullSecrets"});
    const auto forgetToken = [](Json& owner, const char* member) {
        if (!api::codec::at(owner, member).is_array()) return;
        std::erase_if(owner[member].get_ref<Json::array_t&>(), [](const Json& one) {
            return api::codec::textAt(one, "name").view().starts_with("kube-api-access-");
        });
        eraseIfEmpty(owner, member);
    };
    forgetToken(spec, "volumes");
    for (const char* list : {"initContainers", "containers"})
        if (spec.contains(list))
            for (Json& container : spec[list]) forgetToken(container, "volumeMounts");
}

// Without what the Scheduler and admission (api/admission/) wrote into a pod's spec and
// nobody had asked for. Without the applied manifest, values that look injected are removed.
void forgetAdmission(Json& spec, const std::optional<Json>& asked) {
    const auto wanted = [&](const char* field) { return asked && asked->contains(field); };
    if (!wanted("nodeName")) spec.erase("nodeName");
    if (asked && !wanted("priorityClassName")) spec.erase("priorityClassName"); // a default one
    // Computed from the class that holds where it is applied, which refuses any other number. Of
    // a pod without one the policy can be a wish.
    spec.erase("priority");
    const bool hasClass = spec.contains("priorityClassName");
    if (hasClass || (!wanted("preemptionPolicy") &&
                     spec.value("preemptionPolicy", Json()) == "PreemptLowerPriority"))
        spec.erase("preemptionPolicy");
    const auto tolerations = spec.find("tolerations");
    if (tolerations == spec.end() || !tolerations->is_array()) return;
    const api::admission::Options config;
    const std::pair<std::string_view, std::int64_t> added[] = {
        {api::names::taintNotReady, config.notReadyTolerationSeconds},
        {api::names::taintUnreachable, config.unreachableTolerationSeconds}};
    for (const auto& [taint, seconds] : added) {
        const Json theirs = {{"key", taint},
                             {"operator", "Exists"},
                             {"effect", "NoExecute"},
                             {"tolerationSeconds", seconds}};
        const auto isTheirs = [&](const Json& one) { return one == theirs; };
        const bool wished =
            wanted("tolerations") &&
            std::any_of((*asked)["tolerations"].begin(), (*asked)["tolerations"].end(), isTheirs);
        if (!wished)
            tolerations->erase(std::remove_if(tolerations->begin(), tolerations->end(), isTheirs),
                               tolerations->end());
    }
    if (tolerations->empty()) spec.erase("tolerations");
}

void forgetNotes(Json& meta) {
    const auto notes = meta.find("annotations");
    if (notes == meta.end() || !notes->is_object()) return;
    notes->erase(lastAppliedNote);
    std::vector<std::string> gone;
    for (const auto& [name, value] : notes->items())
        for (const std::string_view own : controllersNotes)
            if (name.starts_with(own)) gone.push_back(name);
    for (const std::string& name : gone) notes->erase(name);
    eraseIfEmpty(meta, "annotations");
}

// Admission keeps volumes and claims that are in use with these.
void forgetProtection(Json& meta) {
    const auto list = meta.find("finalizers");
    if (list == meta.end() || !list->is_array()) return;
    list->erase(std::remove_if(list->begin(), list->end(),
                               [](const Json& one) {
                                   return one == "kubernetes.io/pv-protection" ||
                                          one == "kubernetes.io/pvc-protection";
                               }),
                list->end());
    eraseIfEmpty(meta, "finalizers");
}

// The API server gives a Job its selector, and refuses one that it did not make.
void forgetJobsSelector(Json& job) {
    Json& spec = job["spec"];
    if (api::codec::at(spec, "manualSelector") == true) return;
    spec.erase("selector");
    const auto clean = [](Json& owner) {
        const auto meta = owner.find("metadata");
        if (meta == owner.end() || !api::codec::at(*meta, "labels").is_object()) return;
        for (const char* label : jobsLabels) (*meta)["labels"].erase(label);
        eraseIfEmpty(*meta, "labels");
        eraseIfEmpty(owner, "metadata");
    };
    clean(job);
    if (spec.contains("template")) clean(spec["template"]);
}

// Without the addresses and ports that the API server chose; None is a wish.
void forgetAddresses(Json& spec, std::optional<Json> asked) {
    // Charts write an empty value to leave the choice to the server.
    if (asked && asked->is_object())
        std::erase_if(asked->get_ref<Json::object_t&>(), [](const auto& field) {
            return field.second.empty() || field.second == "" || field.second == 0;
        });
    if (api::codec::at(spec, "clusterIP") != "None") forgetUnasked(spec, asked, {"clusterIP"});
    forgetUnasked(spec, asked,
                  {"clusterIPs", "ipFamilies", "ipFamilyPolicy", "healthCheckNodePort"});
    if (!asked || !spec.contains("ports")) return;
    const std::string wishes = asked->value("ports", Json::array()).dump();
    for (Json& port : spec["ports"])
        if (port.contains("nodePort") && !base::contains(wishes, port["nodePort"].dump()))
            port.erase("nodePort");
}

// Where the binding stays, the volume finds its claim again by name.
void forgetClaim(Json& spec, const std::optional<Json>& asked) {
    if (asked) forgetUnasked(spec, asked, {"claimRef"});
    if (api::codec::at(spec, "claimRef").is_object())
        for (const char* mark : {"uid", "resourceVersion"}) spec["claimRef"].erase(mark);
}

} // namespace

Json asManifest(const api::Object& object) {
    Json out = api::encode(object, 0);
    out.erase("status");
    const Json written = api::lastAppliedOf(out);
    out = api::withoutDefaults(object.kind, out, written);
    if (api::codec::at(out, "spec").is_object()) {
        Json& spec = out["spec"];
        std::optional<Json> asked;
        if (!written.is_null()) asked.emplace(api::codec::at(written, "spec"));
        if (object.kind == Kind::Pod) forgetAdmission(spec, asked), forgetAccount(spec, asked);
        if (object.kind == Kind::Job) forgetJobsSelector(out);
        if (object.kind == Kind::Service) forgetAddresses(spec, asked);
        if (object.kind == Kind::PersistentVolume) forgetClaim(spec, asked);
        if (object.kind == Kind::PersistentVolumeClaim && asked)
            forgetUnasked(spec, asked, {"volumeName", "storageClassName"});
        if (object.kind == Kind::Namespace)
            out.erase("spec"); // The spec holds only the server's finalizer.
    }
    Json& meta = out["metadata"];
    if (!meta.is_object()) return out;
    for (const char* mark : marksOfLife) meta.erase(mark);
    forgetNotes(meta);
    forgetProtection(meta);
    return out;
}

} // namespace maqueta::manifest
