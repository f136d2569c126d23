#include "api/validation/checks.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

// apimachinery/pkg/api/validation/objectmeta.go
constexpr std::size_t annotationBytes = 256 * 1024;

// What a name may look like differs from kind to kind (pkg/apis/*/validation, NameIs...).
enum class NameRule : std::uint8_t { Subdomain, Label, Label1035, PathSegment };

NameRule ruleOf(Kind kind) {
    switch (kind) {
    case Kind::Namespace:
    case Kind::StatefulSet: return NameRule::Label;
    case Kind::Service: return NameRule::Label1035;
    case Kind::Role:
    case Kind::RoleBinding:
    case Kind::ClusterRole:
    case Kind::ClusterRoleBinding:
    case Kind::APIService:
    case Kind::CertificateSigningRequest:
    case Kind::Event:
    case Kind::PodDisruptionBudget:
    case Kind::Other: return NameRule::PathSegment;
    default: return NameRule::Subdomain;
    }
}

Complaints nameErrors(NameRule rule, std::string_view name) {
    switch (rule) {
    case NameRule::Subdomain: return dns1123SubdomainErrors(name);
    case NameRule::Label: return dns1123LabelErrors(name);
    case NameRule::Label1035: return dns1035LabelErrors(name);
    case NameRule::PathSegment: break;
    }
    return pathSegmentErrors(name);
}

void checkNames(Checks& checks, NameRule rule, const ObjectMeta& meta) {
    if (!meta.generateName.empty()) {
        const std::string_view prefix = meta.generateName;
        // The dash at the end will stand before the suffix.
        std::string masked(prefix);
        if (rule == NameRule::PathSegment)
            masked += 'a';
        else if (masked.size() > 1 && masked.back() == '-')
            masked.replace(masked.size() - 2, 2, "a");
        checks.invalidText("metadata.generateName", prefix, nameErrors(rule, masked));
    }
    if (meta.name.empty())
        checks.required("metadata.name", "name or generateName is required");
    else if (const Complaints wrong = nameErrors(rule, meta.name); !wrong.empty())
        checks.invalidText("metadata.name", meta.name, wrong);
}

void checkNamespace(Checks& checks, Kind kind, const ObjectMeta& meta) {
    if (kind == Kind::Other) return;
    if (!info(kind).namespaced) {
        if (!meta.ns.empty()) checks.forbidden("metadata.namespace", "not allowed on this type");
    } else if (meta.ns.empty()) {
        checks.required("metadata.namespace");
    } else if (const Complaints wrong = dns1123LabelErrors(meta.ns); !wrong.empty()) {
        checks.invalidText("metadata.namespace", meta.ns, wrong);
    }
}

void checkOwners(Checks& checks, const std::vector<OwnerReference>& owners) {
    const Path path("metadata.ownerReferences");
    const OwnerReference* controller = nullptr;
    for (const OwnerReference& owner : owners) {
        const auto parts = splitAt(owner.apiVersion, '/');
        if (parts.size() > 2 || parts.back().empty())
            checks.invalidText(path.child("apiVersion"), owner.apiVersion,
                               "version must not be empty");
        for (const auto& [field, value] :
             {std::pair("kind", &owner.kind), std::pair("name", &owner.name),
              std::pair("uid", &owner.uid)})
            if (value->empty())
                checks.invalidText(path.child(field), "",
                                   field + std::string(" must not be empty"));
        if (owner.apiVersion == "v1" && owner.kind == "Event")
            checks.invalid(path, "v1.OwnerReference{}",
                           "/v1, Kind=Event is disallowed from being an owner");
        if (!owner.controller) continue;
        if (controller)
            checks.invalid(path, "[]v1.OwnerReference{}",
                           "Only one reference can have Controller set to true. Found \"true\" in "
                           "references for " +
                               controller->kind + "/" + controller->name + " and " + owner.kind +
                               "/" + owner.name);
        else
            controller = &owner;
    }
}

void checkFinalizers(Checks& checks, const ObjectMeta& meta) {
    Complaints shown;
    for (const Text& name : *meta.finalizers) {
        checks.invalidText("metadata.finalizers", name, qualifiedNameErrors(name));
        shown.push_back(goQuoted(name));
    }
    if (meta.hasFinalizer("orphan") && meta.hasFinalizer("foregroundDeletion"))
        checks.invalid("metadata.finalizers", "[]string{" + joined(shown, ", ") + "}",
                       "finalizer orphan and foregroundDeletion cannot be both set");
}

void checkFinalizerDomain(Checks& checks, const Path& path, std::string_view name) {
    const bool standard = name == "kubernetes" || name == "orphan" || name == "foregroundDeletion";
    if (name.find('/') == std::string_view::npos && !standard)
        checks.invalidText(path, name,
                           "name is neither a standard finalizer name nor is it fully qualified");
}

// These kinds do not ask the core group's check, so their finalizers need no domain.
void checkFinalizerDomains(Checks& checks, Kind kind, const ObjectMeta& meta) {
    for (const Kind free :
         {Kind::Other, Kind::CustomResourceDefinition, Kind::APIService, Kind::Lease, Kind::Event,
          Kind::PodDisruptionBudget, Kind::RuntimeClass, Kind::MutatingWebhookConfiguration,
          Kind::ValidatingWebhookConfiguration, Kind::ValidatingAdmissionPolicy,
          Kind::ValidatingAdmissionPolicyBinding})
        if (kind == free) return;
    for (std::size_t i = 0; i < meta.finalizers->size(); ++i)
        checkFinalizerDomain(checks, Path("metadata.finalizers").index(i), (*meta.finalizers)[i]);
}

// What an update leaves as it was has been checked before.
void checkMarks(Checks& checks, const ObjectMeta& meta, const ObjectMeta& checked = {}) {
    if (!meta.labels.empty() && !meta.labels.shares(checked.labels))
        checkLabels(checks, "metadata.labels", meta.labels);
    if (!meta.annotations.empty() && !meta.annotations.shares(checked.annotations))
        checkAnnotations(checks, "metadata.annotations", meta.annotations);
    if (!meta.owners->empty() && !meta.owners.shares(checked.owners))
        checkOwners(checks, *meta.owners);
}

std::string goTime(const std::optional<sim::Time>& time) {
    if (!time) return "null";
    // 2030-01-01T00:00:00Z -> 2030-01-01 00:00:00 +0000 UTC
    std::string text = sim::rfc3339(*time);
    text.replace(10, 1, " ");
    text.pop_back();
    return text + " +0000 UTC";
}

} // namespace

void checkFinalizerName(Checks& checks, const Path& path, std::string_view name) {
    checks.invalidText(path, name, qualifiedNameErrors(name));
    checkFinalizerDomain(checks, path, name);
}

void checkLabels(Checks& checks, const Path& path, const StringMap& labels) {
    for (const auto& [name, value] : labels) {
        if (const Complaints wrong = qualifiedNameErrors(name); !wrong.empty())
            checks.invalidText(path, name, wrong);
        if (const Complaints wrong = labelValueErrors(value); !wrong.empty())
            checks.invalidText(path, value, wrong);
    }
}

void checkAnnotations(Checks& checks, const Path& path, const StringMap& annotations) {
    std::size_t bytes = 0;
    for (const auto& [name, value] : annotations) {
        bytes += name.size() + value.size();
        if (const Complaints wrong = qualifiedNameErrors(lowerCase(name)); !wrong.empty())
            checks.invalidText(path, name, wrong);
    }
    if (bytes > annotationBytes) checks.tooLong(path, annotationBytes);
}

void checkMeta(Checks& checks, Kind kind, const ObjectMeta& meta) {
    checkNames(checks, ruleOf(kind), meta);
    checkNamespace(checks, kind, meta);
    if (meta.generation < 0) checks.notNegative("metadata.generation", meta.generation);
    checkMarks(checks, meta);
    if (meta.finalizers->empty()) return;
    checkFinalizers(checks, meta);
    checkFinalizerDomains(checks, kind, meta);
}

void checkMetaUpdate(Checks& checks, const ObjectMeta& before, const ObjectMeta& now) {
    if (before.terminating() && !now.finalizers->empty()) {
        std::string added;
        for (const Text& finalizer : *now.finalizers)
            if (!before.hasFinalizer(finalizer))
                added += (added.empty() ? "" : ", ") + goQuoted(finalizer);
        if (!added.empty())
            checks.forbidden("metadata.finalizers",
                             "no new finalizers can be added if the object is being deleted, "
                             "found new finalizers []string{" +
                                 added + "}");
    }
    if (now.generation < before.generation)
        checks.invalidNumber("metadata.generation", now.generation, "must not be decremented");
    if (now.name != before.name) checks.immutable("metadata.name", goQuoted(now.name));
    if (now.ns != before.ns) checks.immutable("metadata.namespace", goQuoted(now.ns));
    if (now.uid != before.uid) checks.immutable("metadata.uid", goQuoted(now.uid));
    if (now.deletionTime != before.deletionTime)
        checks.immutable("metadata.deletionTimestamp", goTime(now.deletionTime));
    if (now.deletionGraceSeconds != before.deletionGraceSeconds)
        checks.immutable("metadata.deletionGracePeriodSeconds",
                         now.deletionGraceSeconds ? std::to_string(*now.deletionGraceSeconds)
                                                  : "null");
    checkMarks(checks, now, before);
}

void checkCommonMeta(Checks& checks, const ObjectMeta& before, const ObjectMeta& now) {
    checkNames(checks, NameRule::PathSegment, now);
    checkMarks(checks, now);
    checkFinalizers(checks, now);
    checkMetaUpdate(checks, before, now);
}

void checkOwnMetaUpdate(Checks& checks, Kind kind, const ObjectMeta& before,
                        const ObjectMeta& now) {
    checkMetaUpdate(checks, before, now);
    if (!now.finalizers.shares(before.finalizers)) checkFinalizerDomains(checks, kind, now);
}

} // namespace maqueta::api::validation
