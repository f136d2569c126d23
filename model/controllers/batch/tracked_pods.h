// The finalizer by which a Job's pods stay until they are counted.
#pragma once

#include "api/kinds/pod.h"
#include "controllers/loop/requests.h"

namespace maqueta::controllers {

// Under which key the watch is awaited that shows pods without it.
Key letGoKey(const Key& job);
RequestDraft letGo(const api::Object& pod);
// The pod has succeeded, its Job has counted it, and it has the label by which the Job selects. So
// the Job has nothing more to do with it.
bool isCountedSuccess(const api::Pod& pod);

} // namespace maqueta::controllers
