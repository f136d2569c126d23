// Helm charts, and how helm is called.
#pragma once

#include "app/input/input_options.h"

#include <filesystem>
#include <optional>
#include <string_view>

namespace maqueta::app {

inline constexpr std::size_t largestChart = std::size_t{100} << 20;

// The name in Chart.yaml, for a chart's folder, that file or a packed chart. Otherwise empty.
std::string chartName(const std::filesystem::path& path);

// Renders as `helm install` would for the model's cluster. The chart has to follow.
std::vector<std::string> helmTemplate(const InputOptions& options);

// Whether a chart that was rendered as "release-name" only works with a release of this name. Its
// workload is then called just so, or its addresses begin with the name.
bool needsRelease(std::string_view rendered, const std::string& name);

// `helm install` applies a chart's folder crds/ first, so its templates see those versions.
std::vector<std::string> apiVersionsOfCrds(std::string_view rendered);
bool hasRemovedVersion(std::string_view rendered);
// Copies a chart into the folder, so that its questions for a removed API version get the answer
// no. Links that leave the chart are left out. Returns the copy's path, or nothing when that fails.
std::optional<std::filesystem::path> copyAsServed(const std::filesystem::path& chart,
                                                  const std::filesystem::path& into,
                                                  const std::string& name = "chart");

// Returns the first few files such as values-prod.yaml in a chart's folder, the likeliest first.
std::vector<std::filesystem::path> valuesOfEnvironments(const std::filesystem::path& chart);

// Gives each value that a chart's templates require the default "unknown", and lets none of their
// checks fail. It changes the files.
bool fillRequiredValues(const std::filesystem::path& copy);

// The kustomize of older kubectls refuses Helm 4, which renders its charts just as well. So it gets
// this program as its helm, which answers for the version and passes on the rest.
bool isCalledAsHelm(const std::vector<std::string>& words);
int answerAsHelm(const std::vector<std::string>& words);

} // namespace maqueta::app
