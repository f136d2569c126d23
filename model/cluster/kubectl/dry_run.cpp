#include "cluster/kubectl/dry_run.h"

#include "api/codec/codec.h"
#include "api/custom/writes.h"
#include "api/discovery.h"
#include "cluster/kubectl/kubectl_apply.h"

#include <algorithm>
#include <array>

namespace maqueta::cluster {
namespace {

using api::Kind;
using api::Versioned;
using base::Json;

constexpr std::array<std::string_view, 4> everyClustersNamespaces = {
    "default", "kube-system", "kube-public", "kube-node-lease"};

// The field that the first cause of a refusal names.
std::string fieldOf(const api::Failure& failure) {
    if (!failure.details) return {};
    const auto causes = failure.details->value.find("causes");
    if (causes == failure.details->value.end() || causes->empty()) return {};
    return causes->front().value("field", "");
}

} // namespace

DryRun::DryRun(const store::Root* cluster) : runs_(cluster != nullptr) {
    if (cluster) table_ = cluster->table;
}

void DryRun::keep(const api::ObjectRef& object) {
    store::KeyValue entry;
    entry.value = object;
    entry.modRevision = 1;
    table_.set(object->key(), std::move(entry));
}

Versioned DryRun::find(Kind kind, std::string_view ns, std::string_view name) const {
    const store::KeyValue* found = table_.find(api::keyOf(kind, ns, name));
    if (!found) return {};
    const auto* object = static_cast<const api::Object*>(found->value.get());
    if (object->kind != kind) return {};
    return {api::ObjectRef(object), found->modRevision};
}

std::optional<Refusal> DryRun::apply(const Errand& errand) {
    const Json& body = errand.json->value;
    std::optional<api::CustomKind> custom;
    if (errand.kind == Kind::Other) {
        custom = api::findCustomKind(table_, errand.apiVersion, errand.kindName);
        if (!custom)
            return Refusal{
                "kind", api::unknownKind(errand.apiVersion, errand.kindName).message.str(), true};
    }
    // Kubernetes says only in Go's words which field of a body it cannot read.
    std::vector<std::string> unknown;
    std::string wrong;
    const auto read = api::decode(
        body, {.expected = errand.kind, .unknownFields = &unknown, .wrongField = &wrong});
    if (!read) return Refusal{wrong, (wrong.empty() ? "" : wrong + ": ") + read.error().message};

    const bool namespaced = custom ? custom->namespaced : api::info(errand.kind).namespaced;
    const base::Text ns = namespaced ? errand.ns : base::Text();
    const bool ownsNamespaces =
        std::find(everyClustersNamespaces.begin(), everyClustersNamespaces.end(), ns.view()) !=
        everyClustersNamespaces.end();
    if (runs_ && !ns.empty() && !ownsNamespaces && !find(Kind::Namespace, {}, ns))
        return Refusal{"metadata.namespace", "namespaces \"" + ns.str() + "\" not found"};

    sim::Rng rng(1);
    api::RequestContext context;
    context.rng = &rng;
    context.ns = ns;
    context.fieldValidation = errand.validation;
    if (custom) context.plural = custom->plural;
    if (custom) api::custom::describeKind(context, table_, errand.apiVersion, errand.kindName);
    if (runs_) context.source = this;
    const Versioned before = custom ? Versioned{} : find(errand.kind, ns, errand.name);
    if (before) context.name = errand.name;
    const api::Outcome outcome =
        before ? api::preparePatch(context, before, api::PatchType::Merge,
                                   patchFor(errand, api::encode(before)), api::Subresource::None)
               : api::prepareCreate(context, errand.kind, body);
    if (!outcome)
        return Refusal{unknown.empty() ? fieldOf(outcome.failure()) : unknown.front(),
                       outcome.failure().message.str()};
    keep(outcome.object());
    return std::nullopt;
}

} // namespace maqueta::cluster
