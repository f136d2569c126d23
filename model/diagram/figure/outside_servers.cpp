#include "diagram/figure/outside_servers.h"

#include "application/figure/side_file.h"
#include "application/figure/tiers.h"
#include "base/strings.h"

#include <algorithm>
#include <span>

namespace maqueta::diagram {

// A cloud puts an account and a region into the middle of a host's name, and often begins it with
// an ID. A brief name has the product in place of that, or only its first letters.
std::string shortHostOf(const std::string& host, bool isBrief) {
    constexpr std::size_t longest = 32, longestLabel = 12;
    const std::vector<std::string_view> labels = base::split(host, '.');
    if (host.size() <= longest || labels.size() < 4) return host;

    const std::string domain = base::joined(std::span(labels).last(2), ".");
    std::string_view first = labels.front();
    if (const std::string_view product = application::productIn(host);
        isBrief && first.size() > longestLabel)
        first = domain.contains(product) ? first.substr(0, longestLabel) : product;
    return std::string(first) + "…" + domain;
}

std::string nameOfBox(const application::Node& node, const application::Graph& graph) {
    constexpr std::string_view ofDotNet = "ConnectionStrings__";
    if (node.manifest) return node.id.name;
    if (const std::size_t at = node.id.name.find(ofDotNet); at != std::string::npos)
        return node.id.name.substr(at + ofDotNet.size());

    for (const bool isBrief : {true, false}) {
        std::string name = shortHostOf(node.id.name, isBrief);
        const auto looksAlike = [&](const application::Node& other) {
            return !other.manifest && other.id != node.id &&
                   shortHostOf(other.id.name, isBrief) == name;
        };
        if (std::ranges::none_of(graph.nodes, looksAlike)) return name;
    }
    return node.id.name;
}

application::Outside serverBehind(const application::Node& node) {
    const auto* service = node.as<application::Service>();
    if (node.labels.contains(application::missingChartLabel))
        return application::outsideServerAt({}, 0, application::productIn(node.id.name));
    if (!service || !service->selector.empty()) return application::Outside::No;
    if (service->ports.empty() && !service->externalName.empty())
        return application::outsideServerAt({}, 0, node.id.name);
    return application::outsideServerAt(
        {}, service->ports.empty() ? 0 : service->ports.front().port, {});
}

application::Outside serverMissedBy(const application::Problem& problem) {
    if (problem.certain) return application::Outside::No;
    return application::outsideServerAt({}, problem.port,
                                        application::productIn(problem.target.name));
}

} // namespace maqueta::diagram
