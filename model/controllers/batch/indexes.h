// The indexes of an Indexed Job that are done, as its status writes them: "0,2,4-7"
// (pkg/controller/job/indexed_job_utils.go).
#pragma once

#include "api/kinds/pod.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::controllers {

// A set of indexes, kept as ranges: "0-2000000000" is as small as "0".
class Indexes {
public:
    Indexes() = default;
    // Takes what is below `completions`; what cannot be read is left out.
    Indexes(std::string_view text, std::int64_t completions);
    std::string text() const;

    void insert(std::int64_t index) { insert(index, index); }
    std::int64_t size() const;
    // How many indexes are in both.
    std::int64_t countShared(const Indexes& other) const;
    // The lowest indexes below `completions` that are not in it, `most` of them at most.
    std::vector<std::int32_t> firstMissing(std::size_t most, std::int64_t completions) const;

private:
    void insert(std::int64_t first, std::int64_t last);

    std::map<std::int64_t, std::int64_t> ranges_; // the last index by the first; no two touch
};

inline constexpr std::string_view indexAnnotation = "batch.kubernetes.io/job-completion-index";
// Absent when the pod has none that counts.
std::optional<std::int32_t> indexOf(const api::Pod& pod, std::int64_t completions);

} // namespace maqueta::controllers
