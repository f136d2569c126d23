// EndpointSlices as they are written: which ones there are, and how to come from them to those that
// are wanted with few writes (endpointslice/reconciler.go).
#pragma once

#include "controllers/loop/sync.h"

#include <functional>
#include <vector>

namespace maqueta::controllers {

// Values of a slice's managed-by label.
inline constexpr std::string_view keptByController = "endpointslice-controller.k8s.io";
inline constexpr std::string_view mirroredBy = "endpointslicemirroring-controller.k8s.io";

struct SliceContent {
    base::Json ports = base::Json::array();
    std::vector<base::Json> endpoints;
};

// For a Service with these pods behind it: an entry for each set of ports.
std::vector<SliceContent>
wantedSlices(const api::Object& service, const std::vector<const api::Pod*>& pods,
             const std::function<api::Text(const api::Text& node)>& zoneOf);

// Returns the slices of a Service that has none yet. They have no names.
std::vector<base::Ref<api::Object>> newSlices(const api::Object& service,
                                              const std::vector<SliceContent>& wanted);

std::vector<api::Versioned> slicesOf(const Seen& seen, const Key& service, std::string_view keeper);
// Endpoints stay in the slice where they are.
Outcome writeSlices(Sync& sync, const api::Object& owner, std::string_view keeper,
                    const std::vector<api::Versioned>& there,
                    const std::vector<SliceContent>& wanted);

} // namespace maqueta::controllers
