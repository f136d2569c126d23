// Hands the text files of a folder to a CallSearch. It is safe on any thread.
#pragma once

#include "application/graph.h"

#include <filesystem>
#include <stop_token>

namespace maqueta::app {

struct FolderFinds {
    std::vector<application::FoundCall> calls;
    std::vector<application::FoundCall> denials = {}; // See CallSearch::denials().
    std::size_t files = 0;                            // That were read.
    bool isWhole = true;                              // It has met no limit.
};

// Follows no link, and passes over documentation, tests, libraries and what a build has made.
FolderFinds searchForCalls(const std::filesystem::path& folder, const application::Graph& graph,
                           const std::stop_token& stop = {});

} // namespace maqueta::app
