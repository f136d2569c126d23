#include "controllers/autoscaling/node_groups.h"

#include "api/kinds/pod_rest.h"
#include "api/schedule.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

// "1:10:workers"
std::optional<NodeGroup> readGroup(std::string_view text) {
    const auto [first, rest] = base::cut(text, ':');
    const auto [second, name] = base::cut(rest, ':');
    const auto least = base::wholeNumber<std::int32_t>(first);
    const auto most = base::wholeNumber<std::int32_t>(second);
    if (!least || !most || *least < 0 || *most < *least || name.empty()) return std::nullopt;
    return NodeGroup{name, *least, *most};
}

// "registry.k8s.io/autoscaling/cluster-autoscaler:v1.32.0"
bool isAutoscaler(std::string_view image) {
    image = image.substr(0, image.find('@'));
    image.remove_prefix(image.rfind('/') + 1);
    return image.substr(0, image.find(':')) == "cluster-autoscaler";
}

void readFlag(std::string_view flag, ScalingFlags& flags) {
    flag.remove_prefix(std::min(flag.find_first_not_of('-'), flag.size()));
    const auto [name, value] = base::cut(flag, '=');
    if (name == "nodes") {
        if (auto group = readGroup(value)) flags.groups.push_back(*std::move(group));
        return;
    }
    const auto time = api::readGoDuration(value);
    if (!time || time->ns < 0) return;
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

api::ObjectRef csiNodeLike(const api::Object& csiNode, const api::Text& node) {
    const base::Ref<api::Object> copy = csiNode.copy();
    copy->meta = {};
    copy->meta.name = node;
    copy->meta.annotations = csiNode.meta.annotations;
    return copy;
}

} // namespace maqueta::controllers
