// How manifests are read. Every command that reads them takes the same options, as does the window.
#pragma once

#include "api/version.h"
#include "app/console/arguments.h"

#include <optional>

namespace maqueta::app {

struct InputOptions {
    std::string targetNamespace = {};
    std::vector<std::string> values = {};      // files
    std::vector<std::string> set = {};         // as helm's --set
    std::vector<std::string> apiVersions = {}; // beside those that the model serves
    bool enableHelm = false;
    bool skipTests = false;                   // Also in YAML that helm rendered earlier.
    std::optional<api::Version> version = {}; // of Kubernetes
    bool adapts = false;      // For a drawing: see adapted_manifests.h and repository.h.
    bool searches = false;    // A folder is searched for calls: see folder_search.h.
    std::string variant = {}; // The folder to draw, of several that define the same workloads.
    std::string root = {};    // The named folder. A chart may depend on the others within it.
    std::string release = {}; // Empty for helm's own "release-name".
    std::vector<std::string> outputs = {}; // The command writes these, so they must not be read.
};

inline constexpr Option inputFlags[] = {
    {"--target-namespace"}, inputOption("--values"),  {"--set"},
    {"--api-versions"},     {"--enable-helm", false}, {"--kubernetes-version"}};

base::Result<InputOptions> inputOptions(const Arguments& arguments);
// Prints a command's help, and then that of `inputFlags`. Returns the exit status.
int printHelpWithInput(const char* help);

} // namespace maqueta::app
