#include "scheduler/framework/listers.h"

#include "api/kinds/kept.h"
#include "api/kinds/network/service.h"
#include "api/kinds/workloads/apps.h"
#include "base/check.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::scheduler {

using api::Text;

namespace {

std::size_t indexOf(api::Kind kind) {
    const auto at = std::find(Listers::kinds.begin(), Listers::kinds.end(), kind);
    MAQUETA_CHECK(at != Listers::kinds.end());
    return static_cast<std::size_t>(at - Listers::kinds.begin());
}

// Adds what a workload's selector demands to what the selector already demands.
void demand(api::LabelSelector& selector, const api::LabelSelector& more) {
    for (const auto& [name, value] : more.matchLabels) {
        const Text* before = selector.matchLabels.find(name);
        if (!before)
            selector.matchLabels.set(name, value);
        else if (*before != value)
            selector.matchExpressions.push_back({name, api::SelectorOperator::In, {value}});
    }
    for (const api::Requirement& requirement : more.matchExpressions)
        selector.matchExpressions.push_back(requirement);
}

} // namespace

void Listers::set(api::Kind kind, store::Table table) {
    tables_[indexOf(kind)] = std::move(table);
    last_.reset();
}

const store::Table& Listers::table(api::Kind kind) const {
    return tables_[indexOf(kind)];
}

const api::Object* Listers::get(api::Kind kind, std::string_view ns, std::string_view name) const {
    const store::KeyValue* found = table(kind).find(api::keyOf(kind, ns, name));
    return found ? static_cast<const api::Object*>(found->value.get()) : nullptr;
}

api::StringMap Listers::namespaceLabels(std::string_view ns) const {
    const api::Object* object = get(api::Kind::Namespace, {}, ns);
    return object ? object->meta.labels : api::StringMap();
}

api::LabelSelector Listers::defaultSelector(const api::Object& pod) const {
    const api::ObjectMeta& meta = pod.meta;
    if (!last_ || last_->ns != meta.ns || !last_->labels.shares(meta.labels) ||
        !last_->owners.shares(meta.owners))
        last_ = {meta.ns, meta.labels, meta.owners, findDefaultSelector(pod)};
    return last_->selector;
}

api::LabelSelector Listers::findDefaultSelector(const api::Object& pod) const {
    api::LabelSelector selector;
    forEach(api::Kind::Service, pod.meta.ns, [&](const api::Object& object) {
        const api::Service& service = api::readService(object);
        if (!service.selects(pod.meta.labels)) return;
        for (const auto& [name, value] : service.selector) selector.matchLabels.set(name, value);
    });
    const api::OwnerReference* owner = pod.meta.controller();
    if (!owner) return selector;
    const api::Kind kind = api::findKind(owner->apiVersion, owner->kind);
    if (kind != api::Kind::ReplicaSet && kind != api::Kind::StatefulSet &&
        kind != api::Kind::ReplicationController)
        return selector;
    const api::Object* workload = get(kind, pod.meta.ns, owner->name);
    if (!workload) return selector;
    const api::LabelSelector own = api::readWorkload(*workload).selector;
    if (kind != api::Kind::ReplicationController)
        demand(selector, own);
    else
        for (const auto& [name, value] : own.matchLabels) selector.matchLabels.set(name, value);
    return selector;
}

std::string notFound(api::Kind kind, std::string_view name) {
    const std::string what = base::lowerCase(api::info(kind).qualifiedName());
    return (what + " \"").append(name).append("\" not found");
}

} // namespace maqueta::scheduler
