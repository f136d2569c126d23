// Keeps the values of Secrets out of the code that a class sees.
#pragma once

#include "api/view/cluster_view.h"
#include "base/json.h"

namespace maqueta::code {

inline constexpr const char* mask = "••••••";

bool isSecret(const base::Json& manifest);
// Returns any other manifest as it is.
base::Json withMaskedValues(base::Json manifest);
// Masks each value of the cluster's Secrets, plain or in base64, that has at least three bytes.
std::string withMaskedValues(std::string text, const api::ClusterView& cluster);
// Masks what a command line gives to a Secret, which the cluster may never get.
std::string withoutNewSecret(std::string_view line);

} // namespace maqueta::code
