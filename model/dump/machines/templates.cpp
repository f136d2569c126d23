#include "dump/machines/templates.h"

#include "api/codec/parts.h"
#include "api/kinds/deployment.h"
#include "api/kinds/replica_set.h"
#include "api/kinds/workloads/reader.h"
#include "node/pod/needs.h"
#include "node/pod/status.h"

namespace maqueta::dump {
namespace {

// It is empty for an object that makes no pods.
sim::Cow<api::PodSpec> podSpecIn(const api::Object& object) {
    const auto parsed = [&](std::string_view path) {
        const base::Json& json = api::codec::follow(api::codec::valueOf(object.rest), path);
        return api::UnparsedTemplate{{&json}}.parse()->spec;
    };
    switch (object.kind) {
    case api::Kind::Pod: return api::objectAs<api::Pod>(object).spec;
    case api::Kind::Deployment: return api::objectAs<api::Deployment>(object).podTemplate->spec;
    case api::Kind::ReplicaSet: return api::objectAs<api::ReplicaSet>(object).podTemplate->spec;
    case api::Kind::StatefulSet:
    case api::Kind::DaemonSet:
    case api::Kind::ReplicationController:
    case api::Kind::Job: return parsed("spec.template");
    case api::Kind::CronJob: return parsed("spec.jobTemplate.spec.template");
    default: return {};
    }
}

} // namespace

void readTemplates(const std::vector<api::ObjectRef>& objects, node::Imported& imported) {
    std::map<api::Text, const api::Object*> configs;
    for (const api::ObjectRef& object : objects)
        if (object->kind == api::Kind::ConfigMap || object->kind == api::Kind::Secret)
            configs.emplace(object->key(), object.get());
    // Pods that share a spec need the same. The specs are kept, so that no address comes twice.
    std::map<std::pair<const void*, api::Text>, sim::Cow<api::PodSpec>> seen;
    for (const api::ObjectRef& object : objects) {
        const sim::Cow<api::PodSpec> spec = podSpecIn(*object);
        if (!spec.identity() || !seen.try_emplace({spec.identity(), object->meta.ns}, spec).second)
            continue;
        for (std::size_t i = 0; i < node::countWithEphemeral(*spec); ++i)
            imported.images.insert(node::containerAt(*spec, i).image);
        for (const node::Need& need : node::needsOf(*spec, true)) {
            const api::Text key = api::keyOf(need.kind, object->meta.ns, need.name);
            const auto found = configs.find(key);
            if (found == configs.end() || !node::lackOf(need, found->second).empty())
                imported.assumedThere.insert(key);
        }
    }
}

} // namespace maqueta::dump
