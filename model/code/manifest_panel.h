// A manifest as a panel. A JSON pointer names a line, so that a mark follows its field when the
// object changes. A pointer that ends in "/*" names the line and the block below it.
#pragma once

#include "base/json.h"
#include "base/result.h"
#include "code/code.h"

namespace maqueta::code {

// Returns "web.yaml" for a workload or a pod, and "web-service.yaml" for another kind.
std::string fileNameOf(const base::Json& manifest);

// Masks the values of a Secret. Fails if the manifest lacks a marked field.
base::Result<Panel> manifestPanel(const base::Json& manifest,
                                  const std::vector<std::string>& marks);

// Returns the pointer of each of the lines from `first` to `last` that begins a field of the
// manifest. They count from 0.
std::vector<std::string> pointersOfLines(std::string_view yaml, int first, int last);

} // namespace maqueta::code
