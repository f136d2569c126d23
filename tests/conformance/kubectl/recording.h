// Recorded kubectl commands, typed again with the kubectl of this machine before a model of the
// cluster in which they were recorded.
#pragma once

#include "base/json.h"
#include "conformance/case_result.h"

#include <functional>
#include <map>

namespace maqueta::tests {

// Rows by their number: what several files say of the same one is put together.
using KubectlRows = std::map<int, base::Json>;

// Types them in their order. `tell` hears of each that has a recorded answer. An error when there
// is no kubectl, or when the server does not open.
std::string replayKubectl(const KubectlRows& rows,
                          const std::function<void(const CaseResult&)>& tell);

} // namespace maqueta::tests
