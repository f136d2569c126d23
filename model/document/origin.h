// The source of an imported cluster, and what the import had to assume. Plain data, which never
// changes and may cross threads.
//
// Sentences are saved as their English pattern and their fields, so the window can translate them
// later. A pattern that a later version has reworded stays English.
#pragma once

#include "base/json.h"
#include "base/sentence.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace maqueta::document {

struct Origin {
    std::string source = {};  // the file or context: "production.json"
    std::string date = {};    // of the import: "2026-12-27"
    std::string version = {}; // of Kubernetes: "v1.31.2"; may be empty
    // Counts in the dump. A workload is a controller of pods that no other workload owns.
    std::int64_t nodes = 0;
    std::int64_t pods = 0;
    std::int64_t workloads = 0;
    // Each list has the most important sentence first.
    std::vector<base::Sentence> assumed = {};
    std::vector<base::Sentence> notModelled = {};
    std::vector<base::Sentence> skipped = {}; // in the dump, but not imported
    // A warning that the dump was incomplete, shown beside every answer. Usually empty.
    base::Sentence gap = {};
    // The sentences of an opened document point into these patterns. So a copy of a sentence must
    // not outlive every copy of its Origin.
    std::shared_ptr<const std::set<std::string>> patterns = {};
};

base::Json originToJson(const Origin& origin);
// Returns nothing when the JSON is damaged.
std::optional<Origin> originFromJson(const base::Json& json);

} // namespace maqueta::document
