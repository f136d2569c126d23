// The finalizer by which a Job's pods stay until they are counted.
//
// A sync waits until it sees that the finalizers removed by the previous one are gone. Kubernetes
// continues and skips those pods. The watch event that ends the wait queues the Job again, so both
// reach the same status.
#pragma once

#include "api/kinds/pod.h"
#include "controllers/loop/requests.h"

namespace maqueta::controllers {

// Under this key the controller expects to see the Job's pods without the finalizer.
Key finalizerExpectationsKey(const Key& job);
RequestDraft removeTrackingFinalizer(const api::Object& pod);
// The pod has succeeded, its Job has counted it, and it has the label by which the Job selects. So
// the Job has nothing more to do with it.
bool isCountedSuccess(const api::Pod& pod);

} // namespace maqueta::controllers
