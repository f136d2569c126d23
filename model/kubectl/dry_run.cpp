#include "kubectl/dry_run.h"

#include "api/codec/codec.h"
#include "api/codec/parts.h"
#include "api/custom/writes.h"
#include "api/discovery.h"
#include "api/later_remarks.h"
#include "api/system_objects.h"
#include "api/treatment.h"
#include "api/view/cluster_view.h"
#include "base/strings.h"
#include "kubectl/kubectl_apply.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

using api::Kind;
using api::Versioned;
using base::Json;

// The field that the first cause of a refusal names.
std::string fieldOf(const api::Failure& failure) {
    if (!failure.details) return {};
    const auto causes = failure.details->value.find("causes");
    if (causes == failure.details->value.end() || causes->empty()) return {};
    return causes->front().value("field", "");
}

} // namespace

DryRun::DryRun(const store::Root* cluster, api::Version version)
    : runs_(cluster != nullptr), version_(version) {
    if (cluster) table_ = cluster->table;
}

void DryRun::keep(const api::ObjectRef& object) {
    store::KeyValue entry;
    entry.value = object;
    entry.modRevision = 1;
    table_.set(object->key(), std::move(entry));
}

Versioned DryRun::find(Kind kind, std::string_view ns, std::string_view name) const {
    return api::ClusterView(table_).find(kind, ns, name);
}

std::optional<Refusal> DryRun::apply(const KubectlRequest& request) {
    std::optional<Refusal> refusal = applyOnce(request);
    if (!refusal) return refusal;
    const Json& sent = api::codec::valueOf(request.json);
    refusal->acceptedBy = api::laterVersionThatKeeps(sent, version_, [&](api::Version version) {
        DryRun trial = *this;
        trial.version_ = version;
        return !trial.applyOnce(request);
    });
    return refusal;
}

std::optional<Refusal> DryRun::applyOnce(const KubectlRequest& request) {
    if (!api::info(request.kind).isServedBy(version_))
        return Refusal{"kind", "no matches for kind \"" + request.kindName + "\" in version \"" +
                                   request.apiVersion + '"'};
    const Json& body = request.json->value;
    std::optional<api::CustomKind> custom;
    if (request.kind == Kind::Other) {
        custom = api::findCustomKind(table_, request.apiVersion, request.kindName);
        if (!custom)
            return Refusal{
                "kind", api::unknownKind(request.apiVersion, request.kindName).message.str(), true};
    }
    // Kubernetes says only in Go's words which field of a body it cannot read.
    std::vector<std::string> unknown;
    std::string wrong;
    const auto read = api::decode(
        body, {.expected = request.kind, .unknownFields = &unknown, .wrongField = &wrong});
    if (!read) return Refusal{wrong, (wrong.empty() ? "" : wrong + ": ") + read.error().message};

    const bool namespaced = custom ? custom->namespaced : api::info(request.kind).namespaced;
    const base::Text ns = namespaced ? request.ns : base::Text();
    const bool ownsNamespaces = base::isAmong(ns.view(), api::systemNamespaces);
    if (runs_ && !ns.empty() && !ownsNamespaces && !find(Kind::Namespace, {}, ns))
        return Refusal{"metadata.namespace", "namespaces \"" + ns.str() + "\" not found"};

    sim::Rng rng(1);
    api::RequestContext context;
    context.rng = &rng;
    context.ns = ns;
    context.version = version_;
    context.fieldValidation = api::FieldValidation::Strict;
    if (custom) context.plural = custom->plural;
    if (custom) api::custom::describeKind(context, table_, request.apiVersion, request.kindName);
    if (runs_) context.source = this;
    const Versioned before = custom ? Versioned{} : find(request.kind, ns, request.name);
    if (before) context.name = request.name;
    const api::Outcome outcome =
        before ? api::preparePatch(context, before, api::PatchType::Merge,
                                   patchFor(request, api::encode(before)), api::Subresource::None)
               : api::prepareCreate(context, request.kind, body);
    if (!outcome)
        return Refusal{unknown.empty() ? fieldOf(outcome.failure()) : unknown.front(),
                       outcome.failure().message.str()};
    keep(outcome.object());
    return std::nullopt;
}

} // namespace maqueta::cluster
