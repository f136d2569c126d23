// A cluster that is given as plain API objects (a case, a dump of a real cluster, a test), made
// into what a decision looks at.
//
// Objects are taken as an API server that keeps them already: types are checked and what was left
// out gets its default, but nothing is admitted or reset. Pods that have ended hold nothing; pods
// without a node count only where preemption made room for them.
#pragma once

#include "base/json.h"
#include "base/result.h"
#include "scheduler/framework/explain.h"
#include "scheduler/framework/measurements.h"

#include <vector>

namespace maqueta::scheduler {

// The pod as the API would keep it, or what Kubernetes says to it: `Pod "web" is invalid: ...`.
base::Result<base::Ref<const api::Pod>> readIncomingPod(const base::Json& json,
                                                        api::Version version = api::oldestVersion);

class ClusterInput {
public:
    // Admission reads these, and namespaces.
    static constexpr api::Kind admissionKinds[] = {api::Kind::PriorityClass,
                                                   api::Kind::RuntimeClass,
                                                   api::Kind::LimitRange,
                                                   api::Kind::ResourceQuota,
                                                   api::Kind::MutatingWebhookConfiguration,
                                                   api::Kind::ValidatingWebhookConfiguration,
                                                   api::Kind::MutatingAdmissionPolicy,
                                                   api::Kind::ValidatingAdmissionPolicy};

    explicit ClusterInput(api::Version version = api::oldestVersion) { listers_.version = version; }
    api::Version version() const { return listers_.version; }

    // Kinds that no decision looks at are left out silently; two objects of one name are refused.
    base::Status add(const base::Json& object);
    base::Status keep(const api::ObjectRef& object);
    void measure(const api::NodeUsage& usage) { measured_.set(usage); }
    // Leaves the pod that the question is about out of the cluster, so that it does not take its
    // own place.
    void leaveOut(const api::Pod& pod);

    const Cache& cache() const { return cache_; }
    const Listers& listers() const { return listers_; }
    std::size_t pods() const { return pods_.size(); }
    // The pod as this cluster's API server would keep it: with its priority, its default requests,
    // what its RuntimeClass adds and the tolerations that every pod gets.
    base::Result<base::Ref<const api::Pod>> admit(const base::Json& pod) const;
    // What the pod names that this cluster lacks, and what else admission may do to it.
    std::vector<std::string> remarks(const api::Pod& pod) const;
    // What this cluster's scheduler decides about a pod, all nodes looked at.
    Explanation decide(const api::Pod& pod, Scoring scoring = Scoring::LeastAllocated) const;

private:
    base::Status addNode(const api::ObjectRef& object);
    base::Status addPod(const api::ObjectRef& object);
    base::Status addOther(const api::ObjectRef& object);

    Cache cache_;
    Listers listers_;
    std::vector<NominatedPod> nominated_;
    Measurements measured_;
    store::Table admissionObjects_;
    sim::PersistentMap<Text, base::Ref<const api::Pod>> pods_; // by key
};

} // namespace maqueta::scheduler
