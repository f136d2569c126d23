// Defaults of what pods and pod templates are made of, as JSON.
#pragma once

#include "api/kind.h"
#include "base/json.h"

#include <span>

namespace maqueta::api::defaulting {

using base::Json;

// Returns null when a part of the way is absent.
template <class J>
J* descend(J& tree, std::initializer_list<const char*> way) {
    J* place = &tree;
    for (const char* name : way) {
        const auto found = place->find(name);
        if (found == place->end()) return nullptr;
        place = &*found;
    }
    return place;
}

template <class J>
J* podSpecOf(Kind kind, J& tree) {
    switch (kind) {
    case Kind::Pod: return descend(tree, {"spec"});
    case Kind::PodTemplate: return descend(tree, {"template", "spec"});
    case Kind::CronJob: return descend(tree, {"spec", "jobTemplate", "spec", "template", "spec"});
    case Kind::ReplicationController:
    case Kind::ReplicaSet:
    case Kind::Deployment:
    case Kind::StatefulSet:
    case Kind::DaemonSet:
    case Kind::Job: return descend(tree, {"spec", "template", "spec"});
    default: return nullptr;
    }
}

// Puts the value there when the field is absent.
void setDefault(Json& tree, const char* field, Json value);
// Empty when the list is absent.
std::span<Json> itemsAt(Json& tree, std::string_view list);
void defaultPodSpec(Json& spec);
// What pods have and templates have not.
void defaultPod(Json& spec);
// Fills in a pod or a kind that holds a template, and leaves an object of another kind alone.
void defaultWorkload(Kind kind, Json& tree);

} // namespace maqueta::api::defaulting
