#include "diagram/text/picture_names.h"

#include "diagram/text/label_width.h"
#include "diagram/text/short_names.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

constexpr std::size_t mostNamesOfKind = 64;

} // namespace

std::vector<std::string> workloadNamesOf(const cluster::Picture& picture) {
    std::vector<std::string> names;
    for (std::size_t i = 0; i < std::min(mostNamesOfKind, picture.workloads.size()); ++i)
        names.push_back(picture.workloads[i].name);
    return names;
}

std::vector<std::string> machineAndWorkloadNamesOf(const cluster::Picture& picture) {
    std::vector<std::string> names = workloadNamesOf(picture);
    for (std::size_t i = 0; i < std::min(mostNamesOfKind, picture.machines.size()); ++i) {
        const std::string& name = picture.machines[i].spec.name;
        names.push_back(name.substr(0, name.find('.')));
    }
    return names;
}

std::string namePrefixOf(const cluster::Picture& picture) {
    return namePrefixOf(workloadNamesOf(picture));
}

std::string namePrefixOf(std::span<const std::string> names) {
    constexpr double usualName = 9; // In font sizes.
    const auto isLong = [](const std::string& name) {
        return labelWidth(name, 1, Typeface::Bold) > usualName;
    };

    return std::ranges::any_of(names, isLong) ? sharedPrefixOf(names) : "";
}

std::string titleOfGroup(std::string_view label, const std::string& value,
                         const LocalPattern& local) {
    const std::string key(label.substr(label.rfind('/') + 1));
    if (!key.empty() && !value.empty()) return key + ": " + value;
    if (!key.empty())
        return localText({MAQUETA_TEXT("Board", "without {label}"), {{"label", key}}}, local);
    if (value.empty()) return localText({MAQUETA_TEXT("Board", "no zone")}, local);
    if (value.contains("zone")) return value;
    return localText({MAQUETA_TEXT("Board", "zone {zone}"), {{"zone", value}}}, local);
}

std::string tellingEndOf(const std::string& zone, std::span<const std::string> zones) {
    const std::string end = zone.substr(zone.rfind('-') + 1);
    const auto endsAlike = [&](const std::string& other) { return other.ends_with('-' + end); };
    return end != zone && std::ranges::count_if(zones, endsAlike) == 1 ? "…" + end : zone;
}

std::string withoutPrefix(const std::string& name, std::string_view prefix) {
    return !prefix.empty() && name.starts_with(prefix) ? "…" + name.substr(prefix.size()) : name;
}

} // namespace maqueta::diagram
