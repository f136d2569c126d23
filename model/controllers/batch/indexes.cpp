#include "controllers/batch/indexes.h"

#include <algorithm>
#include <charconv>

namespace maqueta::controllers {
namespace {

std::optional<std::int32_t> wholeNumber(std::string_view text) {
    std::int32_t value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (error != std::errc() || end != text.data() + text.size() || value < 0) return std::nullopt;
    return value;
}

} // namespace

Indexes::Indexes(std::string_view text, std::int64_t completions) {
    while (!text.empty()) {
        const std::string_view part = text.substr(0, text.find(','));
        text.remove_prefix(std::min(text.size(), part.size() + 1));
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

std::int64_t Indexes::size() const {
    std::int64_t count = 0;
    for (const auto& [first, last] : ranges_) count += last - first + 1;
    return count;
}

std::int64_t Indexes::countShared(const Indexes& other) const {
    Indexes either = *this;
    for (const auto& [first, last] : other.ranges_) either.insert(first, last);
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
    const api::Text* text = pod.meta.annotations.find(indexAnnotation);
    const auto index = text ? wholeNumber(text->view()) : std::nullopt;
    return index && *index < completions ? index : std::nullopt;
}

} // namespace maqueta::controllers
