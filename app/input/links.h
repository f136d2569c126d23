// A link in a stranger's files could copy a file of this computer into the document.
#pragma once

#include "base/result.h"

#include <filesystem>
#include <vector>

namespace maqueta::app {

// Also true for a link that leads nowhere.
bool leavesFolder(const std::filesystem::path& path, const std::filesystem::path& folder);
base::Error linkRefusal(const std::filesystem::path& link);
// The files, folders and links that helm may read: all but those that .helmignore names.
std::vector<std::filesystem::path> filesOfChart(const std::filesystem::path& chart,
                                                std::error_code& failed);
// Refuses a link that leaves a chart's folder or archive, or one of its packed subcharts.
base::Status checkChartLinks(const std::filesystem::path& chart);

} // namespace maqueta::app
