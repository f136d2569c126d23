#include "controllers/autoscaling/node_groups.h"

#include "api/kinds/pod_rest.h"

#include <algorithm>
#include <charconv>

namespace maqueta::controllers {
namespace {

template <class T>
bool readNumber(std::string_view& text, T& out) {
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
    if (error != std::errc{}) return false;
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    return true;
}

// "10m", "1h30m", "90s", as Go writes durations.
std::optional<sim::Duration> readDuration(std::string_view text) {
    sim::Duration sum;
    if (text.empty()) return std::nullopt;
    while (!text.empty()) {
        std::int32_t number = 0;
        if (!readNumber(text, number) || number < 0 || text.empty()) return std::nullopt;
        const char unit = text.front();
        text.remove_prefix(1);
        if (unit != 's' && unit != 'm' && unit != 'h') return std::nullopt;
        sum = sim::seconds(sum.wholeSeconds() + std::int64_t{number} * (unit == 's'   ? 1
                                                                        : unit == 'm' ? 60
                                                                                      : 3600));
    }
    return sum;
}

// "1:10:workers"
std::optional<NodeGroup> readGroup(std::string_view text) {
    NodeGroup group;
    const auto colon = [&] {
        if (!text.starts_with(':')) return false;
        text.remove_prefix(1);
        return true;
    };
    const bool read = readNumber(text, group.least) && colon() && readNumber(text, group.most) &&
                      colon() && !text.empty();
    if (!read || group.least < 0 || group.most < group.least) return std::nullopt;
    group.name = text;
    return group;
}

// "registry.k8s.io/autoscaling/cluster-autoscaler:v1.32.0"
bool isAutoscaler(std::string_view image) {
    image = image.substr(0, image.find('@'));
    image.remove_prefix(image.rfind('/') + 1);
    return image.substr(0, image.find(':')) == "cluster-autoscaler";
}

void readFlag(std::string_view flag, ScalingFlags& flags) {
    flag.remove_prefix(std::min(flag.find_first_not_of('-'), flag.size()));
    const std::size_t equals = flag.find('=');
    if (equals == std::string_view::npos) return;
    const std::string_view name = flag.substr(0, equals);
    const std::string_view value = flag.substr(equals + 1);
    if (name == "nodes") {
        if (auto group = readGroup(value)) flags.groups.push_back(*std::move(group));
        return;
    }
    const std::optional<sim::Duration> time = readDuration(value);
    if (!time) return;
    if (name == "scan-interval") flags.scanInterval = std::max(*time, sim::seconds(1));
    if (name == "scale-down-unneeded-time") flags.unneededTime = *time;
    if (name == "scale-down-delay-after-add") flags.delayAfterAdd = *time;
}

} // namespace

bool NodeGroup::has(std::string_view node) const {
    if (!node.starts_with(name.view())) return false;
    node.remove_prefix(name.size());
    return node.size() > 1 && node.front() == '-' &&
           node.find_first_not_of("0123456789", 1) == std::string_view::npos;
}

const NodeGroup* ScalingFlags::groupOf(std::string_view node) const {
    const auto found = std::find_if(groups.begin(), groups.end(),
                                    [&](const NodeGroup& group) { return group.has(node); });
    return found == groups.end() ? nullptr : &*found;
}

std::optional<ScalingFlags> scalingFlagsOf(const api::Deployment& deployment) {
    for (const api::Container& container : deployment.podTemplate->spec->containers) {
        if (!isAutoscaler(container.image)) continue;
        ScalingFlags flags;
        const api::ContainerRest& its = api::readRest(container);
        for (const std::vector<api::Text>* words : {&its.command, &its.args})
            for (const api::Text& word : *words) readFlag(word.str(), flags);
        return flags;
    }
    return std::nullopt;
}

} // namespace maqueta::controllers
