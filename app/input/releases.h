// Some repositories have one chart for all their programs, and install it once for each, with a
// file of values.
#pragma once

#include <filesystem>
#include <map>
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

} // namespace maqueta::app
