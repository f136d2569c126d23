// Many repositories offer one application in several ways: for development and for production, or
// as plain files and as a chart. Merged, they describe an application that none of them is.
#pragma once

#include "manifest/manifest.h"

#include <filesystem>
#include <set>
#include <vector>

namespace maqueta::app {

struct ManifestSource {
    std::filesystem::path folder; // That of a file, or the one that was built.
    std::vector<manifest::ManifestObject> objects;
    bool isBuilt = false;
    std::filesystem::path path;        // The file, or the folder that was built.
    std::set<std::string> images = {}; // Their names. chooseVariants() fills them in.
};

inline constexpr std::size_t leastInApplication = 3; // Workloads.

// Returns that of its first workload, or else of its first object that has one.
std::string namespaceOf(const ManifestSource& source);
bool hasWorkload(const ManifestSource& source);

// Folders side by side that define the same workload, or put different ones behind one Service. Or
// files side by side that define two of the same workloads.
struct Variants {
    std::filesystem::path chosen;
    std::vector<std::filesystem::path> others;
    bool areApplications = false; // The others are no variants, but have nothing to do with it.
};

// Removes the sources of the variants that are not chosen, and returns each such choice. A folder
// whose name is `wanted` is chosen first. Then come whole ones, plain files, those above
// subfolders, built ones with a store, a base, and the most workloads. Of several large
// applications that never call one another, only one stays. The add-ons of a cluster go.
std::vector<Variants> chooseVariants(const std::filesystem::path& root, const std::string& wanted,
                                     std::vector<ManifestSource>& sources);

// Returns the name of a file or a folder, also for "." and "shop/". It names a variant.
std::string lastNameOf(const std::filesystem::path& path);

} // namespace maqueta::app
