// Finds objects in a file that no API server would have stored.
#pragma once

#include "api/kinds/pod.h"
#include "api/validation/field_error.h"

#include <string>

namespace maqueta::scheduler {

// Kubernetes accepts no negative amounts, and sums with them would make no sense.
void findNegative(const api::ResourceList& amounts, const std::string& path,
                  api::FieldErrors& errors);
void findNegative(const std::vector<api::Container>& containers, const std::string& path,
                  api::FieldErrors& errors);
// In the selectors over pods: of affinity terms and of spread constraints.
void findUnknownOperators(const api::PodSpec& spec, api::FieldErrors& errors);

} // namespace maqueta::scheduler
