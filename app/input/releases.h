// Finds the releases that a repository makes of its charts. Some have one chart for all their
// programs, and install it once for each, with a file of values.
#pragma once

#include "manifest/manifest.h"

#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace maqueta::app {

struct Release {
    std::string name = {};
    std::filesystem::path values = {}; // Empty for the chart's defaults.
};

// Returns the releases of each chart that several files give different images. `files` lie outside
// the charts, and hold no manifests.
std::map<std::filesystem::path, std::vector<Release>>
releasesOf(const std::vector<std::filesystem::path>& charts,
           std::vector<std::filesystem::path> files);

// Returns the release that addresses expect of a chart that was rendered as "release-name", or
// nothing. `missing` has the names of the Services that the manifests ask for in vain.
std::string releaseAskedFor(const std::vector<manifest::ManifestObject>& chart,
                            const std::set<std::string>& missing);

} // namespace maqueta::app
