// Questions about traffic in a small cluster that does not run: who answers a connection, what a
// name resolves to, which endpoints a Service has, which Service gets an HTTP request.
//
// Each line has the cluster's `objects`, and `asks`, each with its `answer`. `source` says where
// the answers come from.
#pragma once

#include "base/json.h"
#include "conformance/case_result.h"

namespace maqueta::tests {

// Passes when all of its asks do. Throws when the case cannot be read.
CaseResult runNetworkCase(const base::Json& json);

} // namespace maqueta::tests
