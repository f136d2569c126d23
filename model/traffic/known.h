// What the API says about traffic, read together. Most moments change little of it: who reads it
// again and again hands in what it has, and only what has changed is read.
#pragma once

#include "traffic/ingress.h"
#include "traffic/policies.h"
#include "traffic/rules.h"

namespace maqueta::traffic {

struct Known : base::RefCounted {
    store::Table from; // that the rest was made from
    Rules rules;
    Policies policies{from};
    IngressController ingress; // of Ingresses
};

// `before` itself when none of its objects has changed.
base::Ref<const Known> known(const store::Table& objects, const base::Ref<const Known>& before);

} // namespace maqueta::traffic
