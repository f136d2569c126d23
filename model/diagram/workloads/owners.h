// An owner is what has a row of pods in the grid: a workload, a custom object, or a bare pod.
#pragma once

#include "api/view/object_id.h"
#include "picture/picture.h"

namespace maqueta::diagram {

// The pointers refer to the picture, which must outlive the owner.
struct PodOwner {
    api::ObjectId id; // A pod that nobody owns has the kind "Pod".
    const cluster::WorkloadPicture* workload = nullptr; // Null if known only from its pods.
    std::vector<std::uint32_t> pods = {};               // Indices into Picture::pods.
    std::int32_t ready = 0, wanted = 0;                 // A Job counts completions.
    std::vector<const cluster::ClaimPicture*> claims = {};

    cluster::Trouble trouble(const cluster::Picture& picture) const;
};

// Returns the picture's workloads in order, then the other owners. Each pod has exactly one owner.
std::vector<PodOwner> ownersOf(const cluster::Picture& picture);
// Assigns each claim to the first owner whose pod uses it, or else to the StatefulSet that it is
// named after. Returns the unassigned claims.
std::vector<const cluster::ClaimPicture*> assignClaims(const cluster::Picture& picture,
                                                       std::vector<PodOwner>& owners);

// Returns the 2 of "data-db-2", or -1.
int ordinalIn(std::string_view name);
// Returns "nginx:1.27" for "registry.example.org/library/nginx:1.27".
std::string shortImage(const std::string& image);

} // namespace maqueta::diagram
