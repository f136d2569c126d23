#include "api/http/accept.h"

#include "base/strings.h"

#include <algorithm>
#include <vector>

namespace maqueta::api::http {
namespace {

std::vector<std::string_view> splitAt(std::string_view text, char separator) {
    std::vector<std::string_view> parts;
    for (const std::string_view part : base::split(text, separator))
        parts.push_back(base::trimmed(part, " "));
    std::erase(parts, "");
    return parts;
}

std::string_view parameter(const std::vector<std::string_view>& parts, std::string_view name) {
    for (const std::string_view part : parts)
        if (part.starts_with(name) && part.substr(name.size()).starts_with('='))
            return part.substr(name.size() + 1);
    return {};
}

// Qualities lie between 0 and 1, so their texts sort as their numbers do.
std::string_view qualityOf(std::string_view range) {
    const std::string_view quality = parameter(splitAt(range, ';'), "q");
    return quality.empty() || quality.starts_with('1') ? "1" : quality;
}

std::optional<Accepted> readRange(std::string_view range) {
    const std::vector<std::string_view> parts = splitAt(range, ';');
    if (parts.empty()) return std::nullopt;
    const std::string_view type = parts.front();
    Accepted accepted;
    accepted.yaml = type == "application/yaml";
    const bool known = accepted.yaml || type == "application/json" || type == "*/*" ||
                       type == "application/*" || type == "application/vnd.kubernetes.protobuf" ||
                       type.starts_with("application/com.github.proto-openapi.");
    if (!known) return std::nullopt;
    const std::string_view as = parameter(parts, "as");
    const std::string_view version = parameter(parts, "v");
    if (as.empty()) return accepted;
    if (as != "APIGroupDiscoveryList" && parameter(parts, "g") != "meta.k8s.io")
        return std::nullopt;
    if (as == "Table")
        accepted.form = Accepted::Form::Table;
    else if (as.starts_with("PartialObjectMetadata"))
        accepted.form = Accepted::Form::Metadata;
    else if (as == "APIGroupDiscoveryList" && version == "v2")
        accepted.form = Accepted::Form::Discovery;
    else
        return std::nullopt;
    if (accepted.form != Accepted::Form::Discovery && version != "v1") return std::nullopt;
    return accepted;
}

} // namespace

std::optional<Accepted> acceptedBy(std::string_view header) {
    std::vector<std::string_view> ranges = splitAt(header, ',');
    if (ranges.empty()) return Accepted{};
    std::stable_sort(ranges.begin(), ranges.end(), [](std::string_view a, std::string_view b) {
        return qualityOf(a) > qualityOf(b);
    });
    for (const std::string_view range : ranges)
        if (auto accepted = readRange(range)) return accepted;
    return std::nullopt;
}

} // namespace maqueta::api::http
