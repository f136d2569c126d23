// The columns that a definition gives to the tables of its kind (additionalPrinterColumns,
// apiextensions-apiserver/pkg/registry/customresource/tableconvertor).
#pragma once

#include "base/json.h"
#include "sim/time.h"

#include <optional>
#include <string>
#include <vector>

namespace maqueta::api::http {

base::Json columnDefinition(std::string_view name, std::string_view type, std::string_view format,
                            std::int64_t priority);

// `columns` is the list of the definition; without one an object has its name and its age.
base::Json customColumnDefinitions(const base::Json& columns);
std::vector<base::Json> customCells(const base::Json& object, const base::Json& columns,
                                    sim::Time now);

// Returns all values that a JSONPath leads to, or nothing when it is malformed: ".spec.size",
// "{.spec.ports[*].port}", `.status.conditions[?(@.type=="Ready")].status`.
std::optional<std::vector<const base::Json*>> valuesAtPath(const base::Json& tree,
                                                           std::string_view path);

} // namespace maqueta::api::http
