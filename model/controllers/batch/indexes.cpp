#include "controllers/batch/indexes.h"

#include "api/codec/parts.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

constexpr std::string_view indexAnnotation = "batch.kubernetes.io/job-completion-index";
constexpr std::string_view failureCountAnnotation = "batch.kubernetes.io/job-index-failure-count";
constexpr std::string_view ignoredCountAnnotation =
    "batch.kubernetes.io/job-index-ignored-failure-count";
// The API server cuts a longer generateName (names.MaxGeneratedNameLength).
constexpr std::size_t longestGenerateName = 58;

std::optional<std::int32_t> wholeNumber(std::string_view text) {
    const auto value = base::wholeNumber<std::int32_t>(text);
    return value >= 0 ? value : std::nullopt;
}

std::optional<std::int32_t> annotatedNumber(const api::Pod& pod, std::string_view annotation) {
    return wholeNumber(pod.meta.annotations.value(annotation));
}

void addIndexVariable(api::Container& container) {
    constexpr std::string_view name = "JOB_COMPLETION_INDEX";
    base::Json rest = container.rest ? container.rest->value : base::Json::object();
    base::Json& variables = rest["env"];
    for (const base::Json& variable : variables)
        if (api::codec::textAt(variable, "name") == name) return;
    const std::string path = "metadata.labels['" + std::string(indexAnnotation) + "']";
    variables.push_back(
        {{"name", name},
         {"valueFrom", {{"fieldRef", {{"apiVersion", "v1"}, {"fieldPath", path}}}}}});
    container.rest = base::shareJson(std::move(rest));
}

} // namespace

Indexes::Indexes(std::string_view text, std::int64_t completions) {
    for (const std::string_view part : base::split(text, ',')) {
        const std::size_t dash = part.find('-');
        const auto first = wholeNumber(part.substr(0, dash));
        const auto last =
            dash == std::string_view::npos ? first : wholeNumber(part.substr(dash + 1));
        if (first && last) insert(*first, std::min<std::int64_t>(*last, completions - 1));
    }
}

std::string Indexes::text() const {
    std::string out;
    for (const auto& [first, last] : ranges_) {
        if (!out.empty()) out += ',';
        out += std::to_string(first);
        if (last != first) out += (last == first + 1 ? ',' : '-') + std::to_string(last);
    }
    return out;
}

void Indexes::insert(std::int64_t first, std::int64_t last) {
    if (last < first) return;
    auto range = ranges_.upper_bound(first);
    if (range != ranges_.begin() && std::prev(range)->second + 1 >= first) --range;
    for (; range != ranges_.end() && range->first <= last + 1; range = ranges_.erase(range)) {
        first = std::min(first, range->first);
        last = std::max(last, range->second);
    }
    ranges_.emplace_hint(range, first, last);
}

void Indexes::insert(const Indexes& other) {
    for (const auto& [first, last] : other.ranges_) insert(first, last);
}

bool Indexes::contains(std::int64_t index) const {
    const auto after = ranges_.upper_bound(index);
    return after != ranges_.begin() && std::prev(after)->second >= index;
}

std::int64_t Indexes::size() const {
    std::int64_t count = 0;
    for (const auto& [first, last] : ranges_) count += last - first + 1;
    return count;
}

std::int64_t Indexes::countShared(const Indexes& other) const {
    Indexes either = *this;
    either.insert(other);
    return size() + other.size() - either.size();
}

std::vector<std::int32_t> Indexes::firstMissing(std::size_t most, std::int64_t completions) const {
    std::vector<std::int32_t> missing;
    auto range = ranges_.begin();
    for (std::int64_t index = 0; index < completions && missing.size() < most; ++index) {
        if (range != ranges_.end() && range->first == index)
            index = (range++)->second;
        else
            missing.push_back(static_cast<std::int32_t>(index));
    }
    return missing;
}

std::optional<std::int32_t> indexOf(const api::Pod& pod, std::int64_t completions) {
    const auto index = annotatedNumber(pod, indexAnnotation);
    return index && *index < completions ? index : std::nullopt;
}

void addCompletionIndex(api::Pod& pod, const api::Text& job, std::int32_t index) {
    const std::string number = std::to_string(index);
    const std::string suffix = "-" + number + "-";
    pod.meta.generateName = job.str().substr(0, longestGenerateName - suffix.size()) + suffix;
    pod.meta.labels.set(indexAnnotation, number);
    pod.meta.annotations.set(indexAnnotation, number);
    api::PodSpec spec = *pod.spec;
    base::Json rest = spec.rest ? spec.rest->value : base::Json::object();
    rest["hostname"] = job + "-" + number;
    spec.rest = base::shareJson(std::move(rest));
    for (auto* list : {&spec.initContainers, &spec.containers})
        for (api::Container& container : *list) addIndexVariable(container);
    pod.spec = sim::Cow<api::PodSpec>(std::move(spec));
}

IndexFailures indexFailuresOf(const api::Pod& pod) {
    return {annotatedNumber(pod, failureCountAnnotation).value_or(0),
            annotatedNumber(pod, ignoredCountAnnotation).value_or(0)};
}

void addIndexFailures(api::Pod& pod, const IndexFailures& failures) {
    pod.meta.annotations.set(failureCountAnnotation, std::to_string(failures.counted));
    if (failures.ignored > 0)
        pod.meta.annotations.set(ignoredCountAnnotation, std::to_string(failures.ignored));
}

} // namespace maqueta::controllers
