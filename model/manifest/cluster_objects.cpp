#include "manifest/cluster_objects.h"

#include "api/authentication/namespace_objects.h"
#include "api/codec/codec.h"
#include "api/codec/parts.h"
#include "api/patching/patch.h"
#include "api/system_objects.h"
#include "api/view/cluster_view.h"
#include "api/view/references.h"
#include "base/bytes/base64.h"
#include "base/strings.h"
#include "manifest/as_manifest.h"
#include "manifest/secret_placeholder.h"
#include "yaml/edit_yaml.h"
#include "yaml/write_yaml.h"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <string_view>

namespace maqueta::manifest {
namespace {

using api::Kind;
using base::Json;

// clang-format off
// What others name, or what judges them, comes before them. Other kinds come last.
constexpr Kind orderOfKinds[] = {
    Kind::Namespace, Kind::CustomResourceDefinition, Kind::PriorityClass, Kind::RuntimeClass,
    Kind::StorageClass, Kind::PersistentVolume, Kind::ServiceAccount, Kind::ConfigMap, Kind::Secret,
    Kind::PersistentVolumeClaim, Kind::LimitRange, Kind::ResourceQuota, Kind::ClusterRole,
    Kind::ClusterRoleBinding, Kind::Role, Kind::RoleBinding, Kind::Service, Kind::Deployment,
    Kind::StatefulSet, Kind::DaemonSet, Kind::ReplicaSet, Kind::ReplicationController, Kind::Job,
    Kind::CronJob, Kind::Pod, Kind::HorizontalPodAutoscaler, Kind::PodDisruptionBudget,
    Kind::NetworkPolicy, Kind::IngressClass, Kind::Ingress};
// clang-format on

std::size_t rankOf(Kind kind) {
    return std::size_t(std::ranges::find(orderOfKinds, kind) - std::begin(orderOfKinds));
}

bool isProvisioned(const api::Object& object) {
    return object.kind == Kind::PersistentVolume &&
           object.meta.annotations.contains("pv.kubernetes.io/provisioned-by");
}

// What a new cluster has, unless somebody applied one of the same name.
bool isTheClustersOwn(const api::Object& object) {
    const bool brought = api::isSystemObject(object) ||
                         (object.kind == Kind::StorageClass && object.meta.name == "standard");
    return brought && !object.meta.annotations.contains(api::lastAppliedAnnotation);
}

// Where a StatefulSet makes its claims, and what they are called up to the pod's number.
void addClaimNames(const api::Object& set, std::set<std::string>& names) {
    for (const api::Located& claim :
         api::Located{api::codec::valueOf(set.rest)}.all("spec.volumeClaimTemplates"))
        names.insert(set.meta.ns + "/" + claim.text("metadata.name") + "-" + set.meta.name + "-");
}

bool isMadeBySet(const api::Object& claim, const std::set<std::string>& names) {
    const std::string name = claim.meta.ns.str() + '/' + claim.meta.name.str();
    const std::size_t number = name.find_last_not_of("0123456789") + 1;
    return number < name.size() && names.contains(name.substr(0, number));
}

// Applied to a real cluster, it would replace a value with the placeholder.
bool hasPlaceholder(const Json& json) {
    if (json.is_structured()) return std::any_of(json.begin(), json.end(), hasPlaceholder);
    if (!json.is_string()) return false;
    const auto& text = json.get_ref<const std::string&>();
    return callsInPlaceholder(text) || callsInPlaceholder(base::decodeBase64(text).value_or(""));
}

// Gives the fields that an autoscaler, admission or a controller fills their applied values.
void forgetFilledFields(Json& manifest, const api::Object& object, bool autoscaled,
                        const std::set<Json>& defaultClasses) {
    std::vector<std::string> fields;
    if (defaultClasses.contains(api::codec::at(manifest, "spec", "ingressClassName")))
        fields = {"/spec/ingressClassName"};
    if (autoscaled) fields = {"/spec/replicas"};
    if (manifest.contains("aggregationRule")) fields = {"/rules"};
    if (api::codec::at(manifest, "type") == "kubernetes.io/service-account-token")
        fields = {"/data", "/metadata/annotations/kubernetes.io~1service-account.uid"};
    if (object.meta.annotations.contains("kubernetes.io/limit-ranger"))
        for (const std::string list : {"containers", "initContainers"})
            for (std::size_t i = 0; i < api::codec::at(manifest, "spec", list).size(); ++i)
                fields.push_back("/spec/" + list + '/' + std::to_string(i) + "/resources");
    for (const std::string& field : fields) {
        const Json written = api::lastAppliedOf(api::encode(object, 0));
        const Json::json_pointer path(field);
        if (written.contains(path) && !written[path].is_null())
            manifest[path] = written[path];
        else if (!written.is_null() && manifest.contains(path))
            manifest[path.parent_pointer()].erase(path.back());
    }
}

// A namespace or a definition that was made by hand may be needed by the objects of a file.
void sortAsInFiles(std::vector<Json>& objects, const Originals& originals) {
    std::vector<std::pair<std::size_t, Json>> placed;
    for (Json& object : objects) {
        const Original* original = originals.find(object);
        const bool first =
            object["kind"] == "Namespace" || object["kind"] == "CustomResourceDefinition";
        placed.emplace_back(first      ? 0
                            : original ? original->place + 1
                                       : SIZE_MAX,
                            std::move(object));
    }
    std::ranges::stable_sort(placed, {}, [](const auto& one) { return one.first; });
    for (std::size_t i = 0; i < placed.size(); ++i) objects[i] = std::move(placed[i].second);
}

std::string textToApply(Json object, const Originals& originals, const store::Root& root) {
    const Original* original = originals.find(object);
    if (original) {
        object = original->changedTo(object, root);
        std::string whole(original->text);
        if (!whole.ends_with('\n')) whole += withLineBreaksOf(whole, "\n");
        if (const auto text = editedYaml(whole, object)) return *text;
    } else if (const Original* made = originals.about(object)) {
        object = made->asAsked(std::move(object));
    }
    const bool omits = original
                           ? !api::codec::at(*original->object, "metadata").contains("namespace")
                           : originals.omitNamespace();
    if (omits && api::codec::at(object["metadata"], "namespace") == "default")
        object["metadata"].erase("namespace");
    return writeManifest(object);
}

// A stand-in has made-up values until a person changes it. A namespace and an account have none.
bool hasMadeUpValues(const Json& object, const Originals& originals, const store::Root& root) {
    if (object["kind"] == "Secret" && originals.isUnasked(object)) return true;

    const Original* original = originals.find(object);
    return original && original->isStandIn && object["kind"] != "Namespace" &&
           object["kind"] != "ServiceAccount" &&
           original->changedTo(object, root) == *original->object;
}

void appendDocument(std::string& out, const std::string& text) {
    // kubectl reads a file that begins with a brace as JSON, where no separator may stand.
    const bool likeJson = text[text.find_first_not_of(" \t\r\n")] == '{';
    if (!text.starts_with("---") && (!out.empty() || likeJson))
        out += out.ends_with("\r\n") ? "---\r\n" : "---\n";
    out += text;
}

} // namespace

bool isAskedFor(const api::Object& object) {
    if (api::authentication::isUntouched(object)) return false;
    const std::string_view name = object.meta.name.view();
    switch (object.kind) {
    case Kind::Node:
    case Kind::Lease:
    case Kind::Event:
    case Kind::VolumeAttachment:
    case Kind::EndpointSlice:
    case Kind::Endpoints: return false;
    case Kind::Namespace:
        if (base::isAmong(name, api::systemNamespaces)) return false;
        break;
    case Kind::PriorityClass:
        if (name.starts_with("system-")) return false;
        break;
    // The provisioner made it for a claim.
    case Kind::PersistentVolume:
        if (isProvisioned(object)) return false;
        break;
    default: break;
    }
    return !isTheClustersOwn(object) && !object.meta.controller() && !object.meta.terminating();
}

std::vector<Json> objectsToApply(const store::Root& root) {
    std::vector<const api::Object*> found;
    std::set<std::string> claimNames, provisioned;
    std::set<api::ObjectId> scaled;
    std::set<Json> defaultClasses;
    for (const api::Object* object : api::ClusterView(root).everything()) {
        if (api::info(object->kind).workload) addClaimNames(*object, claimNames);
        if (object->kind == Kind::HorizontalPodAutoscaler)
            for (const Json json = api::encode(*object, 0);
                 const api::Reference& each : api::referencesOf(json))
                scaled.insert(each.target);
        if (isProvisioned(*object)) provisioned.insert(object->meta.name.str());
        if (object->meta.annotations.contains("ingressclass.kubernetes.io/is-default-class"))
            defaultClasses.emplace(object->meta.name.str());
        if (isAskedFor(*object)) found.push_back(object);
    }
    std::erase_if(found, [&](const api::Object* object) {
        return object->kind == Kind::PersistentVolumeClaim && isMadeBySet(*object, claimNames);
    });
    std::stable_sort(found.begin(), found.end(), [](const api::Object* a, const api::Object* b) {
        return rankOf(a->kind) < rankOf(b->kind);
    });
    std::vector<Json> out;
    for (const api::Object* object : found) {
        out.push_back(asManifest(*object));
        forgetFilledFields(out.back(), *object, scaled.contains(api::idOf(*object)),
                           defaultClasses);
        // No pod can be created with the containers of `kubectl debug`.
        if (object->kind == Kind::Pod) out.back()["spec"].erase("ephemeralContainers");
        // Where it is applied, the provisioner makes another volume.
        const Json& spec = api::codec::at(out.back(), "spec");
        if (object->kind == Kind::PersistentVolumeClaim &&
            provisioned.contains(api::codec::textAt(spec, "volumeName").str()))
            out.back()["spec"].erase("volumeName");
    }
    return out;
}

ClusterYaml yamlToApply(const store::Root& root, const Originals& originals) {
    ClusterYaml out;
    std::string documents;
    std::vector<Json> objects = objectsToApply(root);
    sortAsInFiles(objects, originals);
    for (Json& object : objects) {
        // Applied elsewhere, made-up values would replace the real ones.
        if (hasMadeUpValues(object, originals, root)) continue;
        if (!hasPlaceholder(object)) {
            appendDocument(documents, textToApply(std::move(object), originals, root));
            continue;
        }
        const Json& meta = api::codec::at(object, "metadata");
        std::string name = api::codec::textAt(object, "kind").str();
        name.append(" ").append(api::codec::textAt(meta, "namespace").view());
        name.append("/").append(api::codec::textAt(meta, "name").view());
        out.text.append("# Left out, because a picture did not hold its values: ").append(name);
        out.text += '\n';
        out.leftOut.push_back(std::move(name));
    }
    out.text += documents;
    return out;
}

} // namespace maqueta::manifest
