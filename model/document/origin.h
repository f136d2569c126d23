// A document that was imported keeps where it comes from, and what the import had to assume. This
// is plain data, which never changes and may cross threads.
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
    std::string source = {};  // It names the file or the context: "production.json".
    std::string date = {};    // The import was made then: "2026-12-27".
    std::string version = {}; // The cluster had this Kubernetes: "v1.31.2". It may be empty.
    // The dump had so many. A workload is a controller of pods that no other workload owns.
    std::int64_t nodes = 0;
    std::int64_t pods = 0;
    std::int64_t workloads = 0;
    // Each list has the weightiest sentence first.
    std::vector<base::Sentence> assumed = {};
    std::vector<base::Sentence> notModelled = {};
    std::vector<base::Sentence> skipped = {}; // The dump had this, and the document lacks it.
    // It says that the dump was not whole, and stands beside every answer. It is mostly empty.
    base::Sentence gap = {};
    // The sentences of an opened document point into these patterns. So a copy of a sentence must
    // not outlive every copy of its Origin.
    std::shared_ptr<const std::set<std::string>> patterns = {};
};

base::Json originToJson(const Origin& origin);
// Returns nothing when the JSON is damaged.
std::optional<Origin> originFromJson(const base::Json& json);

} // namespace maqueta::document
