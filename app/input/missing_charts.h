// A repository seldom has the charts that its own chart depends on. For a drawing, each gets a
// stand-in: a chart with nothing but a Service, which the figure draws as a dashed box.
#pragma once

#include "manifest/manifest.h"

#include <filesystem>

namespace maqueta::app {

struct Dependency {
    std::string name;
    std::string version;          // A range, as in "~12.1" or "1.x.x".
    std::filesystem::path folder; // If its repository is "file://…".
};

std::vector<Dependency> missingDependenciesOf(const std::filesystem::path& chart);
// Copies the dependencies that lie within `root` into the copy of a chart, and returns the others.
std::vector<Dependency> addNeighbours(std::vector<Dependency> missing,
                                      const std::filesystem::path& root,
                                      const std::filesystem::path& copy);
// `chart` must be a copy. Returns false when a file cannot be written.
bool addStandIns(const std::vector<Dependency>& missing, const std::filesystem::path& chart);
// A dependency that is called under a longer name, such as redis-master, has its box already.
std::vector<manifest::ManifestObject>
withoutIdleStandIns(std::vector<manifest::ManifestObject> objects);
// Whether a chart has nothing to run but one dependency, which is no store.
bool onlyWrapsTool(const std::vector<manifest::ManifestObject>& objects);

} // namespace maqueta::app
