#include "diagram/fleet/group_members.h"

#include <algorithm>
#include <map>

namespace maqueta::diagram {
namespace {

// "zone-2" comes before "zone-10", "8 CPU" before "16 CPU", and those without a name come last.
bool beforeByName(std::string_view a, std::string_view b) {
    const auto key = [](std::string_view name) {
        const std::size_t digits = name.find_last_not_of("0123456789") + 1;
        const std::size_t leading = std::min(name.find_first_not_of("0123456789"), name.size());
        return std::tuple(name.empty(), leading, name.substr(0, digits), name.size(), name);
    };
    return key(a) < key(b);
}

} // namespace

FleetAxis axisOf(const std::vector<GroupMember>& members, bool largestFirst) {
    std::map<std::string_view, FleetGroup> byName;
    for (const GroupMember& member : members) {
        FleetGroup& group = byName[member.group];
        if (group.nodes++ == 0)
            group = {std::string(member.group), std::string(member.size), 1, true};
        if (group.size != member.size) group.size.clear();
        group.urgent = group.urgent && member.urgent;
        group.added += member.added;
    }
    FleetAxis axis;
    for (auto& [name, group] : byName) axis.groups.push_back(std::move(group));
    std::sort(axis.groups.begin(), axis.groups.end(), [&](const auto& a, const auto& b) {
        const std::size_t first = a.nodes - a.added, second = b.nodes - b.added;
        return largestFirst && first != second ? first > second : beforeByName(a.name, b.name);
    });
    std::map<std::string_view, std::uint32_t> places;
    for (std::uint32_t i = 0; i < axis.groups.size(); ++i) places[axis.groups[i].name] = i;
    for (const GroupMember& member : members) axis.groupOf.push_back(places[member.group]);
    return axis;
}

} // namespace maqueta::diagram
