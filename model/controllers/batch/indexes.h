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
    void insert(const Indexes& other);
    bool contains(std::int64_t index) const;
    std::int64_t size() const;
    // How many indexes are in both.
    std::int64_t countShared(const Indexes& other) const;
    // The lowest indexes below `completions` that are not in it, `most` of them at most.
    std::vector<std::int32_t> firstMissing(std::size_t most, std::int64_t completions) const;

private:
    void insert(std::int64_t first, std::int64_t last);

    std::map<std::int64_t, std::int64_t> ranges_; // the last index by the first; no two touch
};

// Returns nothing when the pod has no index below `completions`.
std::optional<std::int32_t> indexOf(const api::Pod& pod, std::int64_t completions);
// Tells the pod its index: in its name, its host name, a label, an annotation and a variable.
void addCompletionIndex(api::Pod& pod, const api::Text& job, std::int32_t index);

// With backoffLimitPerIndex each pod says in annotations how often its index has failed before it.
struct IndexFailures {
    std::int64_t counted = 0;
    std::int64_t ignored = 0; // by the podFailurePolicy
    std::int64_t all() const { return counted + ignored; }
};
IndexFailures indexFailuresOf(const api::Pod& pod);
void addIndexFailures(api::Pod& pod, const IndexFailures& failures);

} // namespace maqueta::controllers
