#include "application/figure/workload_names.h"

#include "application/figure/tiers.h"
#include "base/strings.h"

namespace maqueta::application {
namespace {

// "Order.API" and "order-api" give "orderapi".
std::string lettersOfName(std::string_view name) {
    std::string letters = base::lowerCase(name);
    std::erase_if(letters, [](char c) { return !base::isLetter(c) && !base::isDigit(c); });
    return letters;
}

} // namespace

std::string stemOfName(std::string_view name) {
    std::string stem = lettersOfName(name);
    for (const std::string_view end : {"v1", "deployment", "deploy", "depl", "app", "microservice",
                                       "service", "svc", "srv", "server", "api", "s"})
        if (stem.size() > end.size() + 1 && stem.ends_with(end))
            stem.erase(stem.size() - end.size());
    return stem;
}

std::string stemOfStore(std::string_view name) {
    std::string rest;
    for (const std::string_view word : base::wordsOf(name, "-"))
        if (productIn(word).empty() &&
            !base::isListed(word, "cache database set sql stateful statefulset"))
            rest += word.substr(0, word.size() - (word.ends_with("db") ? 2 : 0));
    return stemOfName(rest);
}

WorkloadNames::WorkloadNames(const Graph& graph, Stores stores) {
    const auto hasName = [&](const Node& node) {
        return stores == Stores::With || !isKnownStore(node);
    };

    std::vector<const Node*> workloads;
    for (const Node& node : graph.nodes) {
        if (!node.as<Workload>() || !hasName(node)) continue;

        workloads.push_back(&node);
        add(node.id.name, node.id);
        if (!isKnownStore(node))
            tables_[1][stemOfName(imageNameOf(*node.as<Workload>()))].insert(node.id);
    }

    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Selects && hasName(*graph.find(edge.to)))
            add(edge.from.name, edge.to);
    addShortNames(workloads);
}

void WorkloadNames::add(std::string_view name, const ObjectId& workload, std::size_t firstTable) {
    tables_.at(firstTable)[lettersOfName(name)].insert(workload);
    tables_.at(firstTable + 1)[stemOfName(name)].insert(workload);
}

void WorkloadNames::addShortNames(const std::vector<const Node*>& workloads) {
    std::map<std::string, std::vector<const Node*>> byPrefix;
    for (const Node* node : workloads)
        for (std::size_t dash = node->id.name.find('-'); dash != std::string::npos;
             dash = node->id.name.find('-', dash + 1))
            byPrefix[node->id.name.substr(0, dash + 1)].push_back(node);

    for (const auto& [prefix, nodes] : byPrefix)
        if (2 * nodes.size() >= workloads.size())
            for (const Node* node : nodes) add(node->id.name.substr(prefix.size()), node->id, 2);
}

ObjectId WorkloadNames::named(std::string_view name) const {
    const std::array keys{lettersOfName(name), stemOfName(name)};
    for (std::size_t i = 0; i < tables_.size(); ++i) {
        const auto found = tables_.at(i).find(keys.at(i % 2));
        if (found != tables_.at(i).end() && found->second.size() == 1 && !found->first.empty())
            return *found->second.begin();
    }
    return {};
}

// "Gateway" is the folder of "rentalgateway", and "alert_notifier_system" that of "alert-notifier".
ObjectId WorkloadNames::resembling(std::string_view folder) const {
    constexpr std::size_t leastLetters = 6;
    const std::string own = stemOfName(folder);
    std::set<ObjectId> alike;
    for (const auto& [stem, workloads] : tables_[1])
        if (std::min(stem.size(), own.size()) >= leastLetters &&
            (own.starts_with(stem) || stem.ends_with(own)))
            alike.insert(workloads.begin(), workloads.end());
    return alike.size() == 1 ? *alike.begin() : ObjectId();
}

ObjectId WorkloadNames::ownerOf(std::string_view path) const {
    const auto [top, below] = base::cut(path, '/');
    std::vector<std::string_view> names = base::split(below, '/');
    const std::size_t folders = names.size() - 1;
    names.push_back(base::cut(names.back(), '.').first);

    // A configuration server has a file for each of the others.
    if (ObjectId ofFile = named(names.back());
        !ofFile.empty() && below.contains("config") &&
        (below.ends_with(".yml") || below.ends_with(".properties")))
        return ofFile;

    // Folders may begin with the application's name, as "shop-app-billing" and "Shop.Billing" do.
    for (std::size_t i = 0; i < folders; ++i)
        for (std::string_view rest = names[i]; rest.find_first_of("-_.") != rest.npos;) {
            rest.remove_prefix(rest.find_first_of("-_.") + 1);
            names.push_back(rest);
        }
    for (const std::string_view name : names)
        if (ObjectId owner = named(name); !owner.empty()) return owner;
    for (std::size_t i = 0; i < std::min<std::size_t>(folders, 2); ++i)
        if (ObjectId owner = resembling(names[i]); !owner.empty()) return owner;

    // A repository may be called after the whole application, and only resemble one of its parts.
    const ObjectId ofTop = named(top);
    return lettersOfName(ofTop.name) == lettersOfName(top) ? ofTop : ObjectId();
}

} // namespace maqueta::application
