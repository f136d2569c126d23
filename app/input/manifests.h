// Manifests as people name them: files, folders, and folders that another program has to build.
//
// May take as long as that program does; safe on any thread.
#pragma once

#include "app/input/input_options.h"
#include "app/input/programs.h"
#include "manifest/manifest.h"

#include <chrono>
#include <filesystem>
#include <set>
#include <stop_token>
#include <vector>

namespace maqueta::app {

// Only a program that waits for something, such as an unreachable network, takes longer.
constexpr std::chrono::seconds longestBuild{60};

struct ManifestInput {
    base::Result<std::vector<manifest::ManifestObject>> objects = base::Error{};
    base::Warnings warnings = {};
    std::vector<base::Json> foundCalls = {}; // See ApplyObjects::foundCalls.
    // Which options apply, as far as the reading came.
    bool hasChart = false;
    bool lacksNamespace = false;
    bool gainsByAdapting = false;
    bool needsEnableHelm = false;
    std::set<std::string> variants = {}; // The names of the folders among which one was chosen.
    std::string chosenVariant = {};
    std::optional<api::Version> needsVersion = {}; // A chart refuses that of the options.
};

// manifest::readManifests(), and a folder with a kustomization is built by `kubectl kustomize`, one
// with a Helm chart by `helm template`. Both are asked for when they are not installed.
// "example:shop" names resources/examples/shop.yaml, which is compiled into the program.
// "-" is standard input. The target namespace goes into an object's `json`, and not its `text`.
ManifestInput readInput(const std::vector<std::filesystem::path>& paths,
                        const InputOptions& options, const std::stop_token& stop = {},
                        const platform::HearErrors& hear = printChildErrors);

// For titles: the name of the chart, or else that of the file or folder.
std::string inputName(const std::filesystem::path& path);

// Prints each warning to standard error: "FILE:LINE:COLUMN: warning: ...".
void printWarnings(const base::Warnings& warnings);

} // namespace maqueta::app
