// A fitting makes one more pod of a workload after the other. Each passes admission, pays its
// quotas and gets a node from the scheduler, until one is refused.
#pragma once

#include "api/admission/options.h"
#include "whatif/placer.h"

namespace maqueta::whatif {

class Fitting {
public:
    Fitting(const cluster::World& world, const Workload& workload);

    // It tries one more pod. It returns false when that is refused, and then room() is complete.
    bool placeOne();
    const Room& room() const { return room_; }
    const Load& each() const { return each_; }
    std::int64_t replicas() const;

private:
    // These two return null or false when the API server refuses, and note why.
    api::ObjectRef admit(const api::ObjectRef& pod, const base::Json& claim = nullptr);
    bool payQuotas(const api::ObjectRef& object);
    bool makeClaim(const api::Pod& pod, const std::string& name, base::Json claim);
    bool makeClaims(api::Pod& pod, std::int64_t ordinal);
    void stop(std::string limit, std::string message, const std::string& pool = {});

    store::Table table_;
    api::admission::Options admission_;
    Placer placer_;
    api::ObjectRef owner_;
    api::ObjectRef model_; // It is a pod that has passed admission.
    std::int64_t firstOrdinal_ = 0;
    Load each_;
    Room room_;
};

} // namespace maqueta::whatif
