// Known holds all that the API says about traffic. Little of it changes from one moment to the
// next, so a caller hands in what it has, and only the changes are read.
#pragma once

#include "traffic/http/proxies.h"
#include "traffic/policies.h"
#include "traffic/rules.h"

namespace maqueta::traffic {

struct Known : base::RefCounted {
    store::Table from; // The source of the other members.
    Rules rules;
    Policies policies{from};
    std::shared_ptr<const Proxies> proxies;
};

// Returns `before` itself when none of its objects has changed.
base::Ref<const Known> known(const store::Table& objects, const base::Ref<const Known>& before);

} // namespace maqueta::traffic
