#include "api/view/references.h"

#include "api/authentication/namespace_objects.h"
#include "api/codec/parts.h"
#include "base/strings.h"

namespace maqueta::api {
namespace {

using Use = Reference::Use;

struct ReferenceField {
    std::string_view from; // A kind, or a struct of the schema.
    std::string_view path; // To the map that holds the name.
    std::string_view kind; // Unless that map has a `kind`.
    Use use = Use::Other;
    std::string_view name = "name";
};

constexpr ReferenceField referenceFields[] = {
    {"EnvFromSource", "configMapRef", "ConfigMap", Use::Environment},
    {"EnvFromSource", "secretRef", "Secret", Use::Environment},
    {"EnvVarSource", "configMapKeyRef", "ConfigMap", Use::Environment},
    {"EnvVarSource", "secretKeyRef", "Secret", Use::Environment},
    {"Volume", "configMap", "ConfigMap", Use::Files},
    {"Volume", "secret", "Secret", Use::Files, "secretName"},
    {"Volume", "persistentVolumeClaim", "PersistentVolumeClaim", Use::Files, "claimName"},
    {"Volume", "csi.nodePublishSecretRef", "Secret"},
    {"Volume", "azureFile", "Secret", Use::Other, "secretName"},
    {"VolumeSource", "secretRef", "Secret"},
    {"VolumeProjection", "configMap", "ConfigMap", Use::Files},
    {"VolumeProjection", "secret", "Secret", Use::Files},
    {"PodSpec", "imagePullSecrets", "Secret", Use::PullSecret},
    {"StatefulSet", "spec", "Service", Use::Other, "serviceName"},
    {"PersistentVolumeClaim", "spec", "PersistentVolume", Use::Other, "volumeName"},
    {"HorizontalPodAutoscaler", "spec.scaleTargetRef", ""},
    {"Ingress", "spec.defaultBackend.service", "Service"},
    {"Ingress", "spec.rules.http.paths.backend.service", "Service"},
    {"Ingress", "spec.tls", "Secret", Use::Tls, "secretName"},
    {"Gateway", "spec.listeners.tls.certificateRefs", "Secret", Use::Tls},
    {"HTTPRoute", "spec.parentRefs", "Gateway"},
    {"HTTPRoute", "spec.rules.backendRefs", "Service"},
    {"HTTPRoute", "spec.rules.filters.requestMirror.backendRef", "Service"}};

class ReferenceReader {
public:
    explicit ReferenceReader(std::string_view ns) : ns_(ns) {}

    void read(std::string_view from, const Located& part, const std::string& volume = {}) {
        for (const ReferenceField& field : referenceFields)
            if (field.from == from)
                for (const Located& source : part.all(field.path)) add(field, source, volume);
    }

    void readContainer(const Located& container) {
        for (const Located& source : container.all("envFrom")) read("EnvFromSource", source);
        for (const Located& source : container.all("env.valueFrom")) read("EnvVarSource", source);
        ++container_;
    }

    // A claim template takes the place of a volume of its name.
    void readSpec(const Located& spec, const std::vector<Located>& claimTemplates = {}) {
        for (const Located& volume : spec.all("volumes")) {
            const std::string name = volume.text("name");
            if (base::findBy(
                    claimTemplates, [](const Located& one) { return one.text(); }, name))
                continue;
            read("Volume", volume, name);
            for (const auto& source : volume.value.items())
                read("VolumeSource", volume.at(source.key()));
            for (const Located& source : volume.all("projected.sources"))
                read("VolumeProjection", source, name);
        }
        read("PodSpec", spec);
    }

    std::vector<Reference> found;

private:
    void add(const ReferenceField& field, const Located& source, const std::string& volume) {
        ObjectId target{source.text("kind"), source.text("namespace"), source.text(field.name)};
        if (target.name.empty() || target.name == authentication::rootCertificateMap) return;
        if (target.kind.empty()) target.kind = field.kind;
        if (target.ns.empty() && info(target.kind).namespaced) target.ns = ns_;
        found.push_back({std::move(target), source, source.at(field.name), field.use,
                         codec::flagAt(source.value, "optional"),
                         source.all(field.use == Use::Files ? "items.key" : "key"), volume,
                         container_});
    }

    std::string_view ns_;
    std::size_t container_ = 0;
};

} // namespace

std::vector<Reference> referencesOf(const base::Json& manifest) {
    const Located root{manifest};
    const ObjectId id = idOf(manifest);
    ReferenceReader reader(id.ns);
    for (const Located& container : containersOf(manifest)) reader.readContainer(container);
    reader.readSpec(templateOf(manifest).at("spec"),
                    root.all("spec.volumeClaimTemplates.metadata.name"));
    reader.read(id.kind, root);
    return std::move(reader.found);
}

std::vector<Reference> referencesOf(const PodSpec& spec, std::string_view ns) {
    ReferenceReader reader(ns);
    reader.readSpec({codec::valueOf(spec.rest)});
    for (const auto* list : {&spec.initContainers, &spec.containers})
        for (const Container& container : *list)
            reader.readContainer({codec::valueOf(container.rest)});
    return std::move(reader.found);
}

} // namespace maqueta::api
