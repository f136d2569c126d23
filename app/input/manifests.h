// Manifests as people name them: files, folders, and folders that another program has to build.
//
// May take as long as that program does; safe on any thread.
#pragma once

#include "manifest/manifest.h"

#include <chrono>
#include <filesystem>
#include <stop_token>
#include <vector>

namespace maqueta::app {

// Only a program that waits for something, such as an unreachable network, takes longer.
constexpr std::chrono::seconds longestBuild{60};

// manifest::readManifests(), and a folder with a kustomization is built by `kubectl kustomize`, one
// with a Helm chart by `helm template`. Both are asked for when they are not installed.
// "example:shop" names resources/examples/shop.yaml, which is compiled into the program.
base::Result<std::vector<manifest::ManifestObject>>
readInput(const std::vector<std::filesystem::path>& paths, base::Warnings& warnings,
          std::stop_token stop = {}, std::chrono::milliseconds longest = longestBuild);

// Prints each warning to standard error: "FILE:LINE:COLUMN: warning: ...".
void printWarnings(const base::Warnings& warnings);

} // namespace maqueta::app
