#include "application/figure/workload_names.h"

#include "application/figure/tiers.h"
#include "base/strings.h"

namespace maqueta::application {
namespace {

// Workloads with such an image get their programs from elsewhere.
bool hasReadyMadeImage(const Node& workload) {
    return isKnownStore(workload) || isMonitor(workload) || tierOf(workload) == Tier::FrontEnd ||
           isBaseImage(imageNameOf(*workload.as<Workload>()));
}

// It keeps the records of a business's clients.
bool isAboutClients(std::string_view name) {
    return name.contains("client-service") || name.contains("client-api");
}

// Returns "sample-web" of "sample-web.env", and all of ".env.web". Other files give nothing.
std::string_view nameOfEnvFile(std::string_view file) {
    if (file.starts_with(".env.")) return file;
    return file.ends_with(".env") ? base::cut(file, '.').first : std::string_view();
}

// "a-b-c" adds "b-c" and "c".
void addEndsOf(std::string_view name, std::vector<std::string_view>& names) {
    while (name.find_first_of("-_.") != name.npos) {
        name.remove_prefix(name.find_first_of("-_.") + 1);
        names.push_back(name);
    }
}

} // namespace

std::string lettersOfName(std::string_view name) {
    std::string letters = base::lowerCase(name);
    std::erase_if(letters, [](char c) { return !base::isLetter(c) && !base::isDigit(c); });
    return letters;
}

std::string stemOfName(std::string_view name) {
    std::string stem = lettersOfName(name);
    for (const std::string_view end :
         {"dev", "prod", "v1", "deployment", "deploy", "depl", "dep", "app", "microservice",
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

bool runsInBrowser(const Node& workload) {
    const auto saysSo = [](std::string_view name) {
        return std::ranges::any_of(base::wordsOf(name, "-"), [](std::string_view word) {
            return base::isListed(word, "client fe front frontend ui");
        });
    };
    if (isAboutClients(workload.id.name)) return false;

    return saysSo(workload.id.name) ||
           (workload.podLabels() &&
            std::ranges::any_of(*workload.podLabels(),
                                [&](const auto& label) { return saysSo(label.second); }));
}

bool mayHavePages(std::string_view name) {
    return !isAboutClients(name) &&
           std::ranges::any_of(base::wordsOf("admin client dashboard front portal site ui web"),
                               [&](std::string_view word) { return name.contains(word); });
}

bool isGateway(std::string_view name) {
    return std::ranges::any_of(base::wordsOf("gateway kong krakend"),
                               [&](std::string_view word) { return name.contains(word); });
}

bool isBaseImage(std::string_view name) {
    return base::isListed(name, "alpine busybox curl debian golang image kubectl node openjdk php "
                                "python ruby ubuntu unknown");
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
        addNamesOfRole(node);
        if (!isKnownStore(node) && !isImageOfStore(node.as<Workload>()->mainImage))
            tables_[1][stemOfName(imageNameOf(*node.as<Workload>()))].insert(node.id);
    }

    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Selects && hasName(*graph.find(edge.to)))
            add(edge.from.name, edge.to);
    addShortNames(workloads);
    addPrograms(workloads);
}

void WorkloadNames::addNamesOfRole(const Node& node) {
    if (node.id.name.contains("nginx")) add("nginx", node.id, 2);
    if (base::isListed(stemOfName(node.id.name), "apigateway gateway"))
        for (const char* name : {"gateway", "api-gateway"}) add(name, node.id, 2);
    for (const std::string_view word : base::wordsOf(node.id.name, "-"))
        if (word == "be" || word == "fe") add(word == "be" ? "backend" : "frontend", node.id, 2);
}

void WorkloadNames::addPrograms(const std::vector<const Node*>& workloads) {
    std::map<std::string, ObjectId> servers;
    for (const Node* node : workloads) {
        if (hasReadyMadeImage(*node)) continue;

        const std::string& image = images_[node->id] = node->as<Workload>()->mainImage;
        programs_[image].push_back(node->id);
        if (!node->id.kind.ends_with("Job") && !runsInBrowser(*node))
            servers.emplace(image, node->id);
    }
    if (servers.size() == 1) onlyProgram_ = servers.begin()->second;
}

std::vector<ObjectId> WorkloadNames::twinsOf(const ObjectId& workload) const {
    if (!images_.contains(workload)) return {};

    std::vector<ObjectId> twins = programs_.at(images_.at(workload));
    std::erase(twins, workload);
    return twins;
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

    for (const auto& [prefix, nodes] : byPrefix) {
        if (2 * nodes.size() < workloads.size()) continue;

        for (const Node* node : nodes)
            for (const std::string& name : {node->id.name, imageNameOf(*node->as<Workload>())})
                if (name.starts_with(prefix)) add(name.substr(prefix.size()), node->id, 2);
    }
}

ObjectId WorkloadNames::named(std::string_view name) const {
    return lookUp(name, false);
}

// A Job is the least typical of those that run one image.
ObjectId WorkloadNames::onlyOf(std::set<ObjectId> workloads, bool takesTwins) const {
    if (workloads.empty()) return {};

    const ObjectId first = *std::ranges::min_element(
        workloads, {}, [](const ObjectId& each) { return each.kind.ends_with("Job"); });
    if (takesTwins)
        for (const ObjectId& twin : twinsOf(first)) workloads.erase(twin);
    return workloads.size() == 1 ? first : ObjectId();
}

ObjectId WorkloadNames::lookUp(std::string_view name, bool takesTwins) const {
    const std::array keys{lettersOfName(name), stemOfName(name)};
    for (std::size_t i = 0; i < tables_.size(); ++i) {
        const auto found = tables_.at(i).find(keys.at(i % 2));
        if (found == tables_.at(i).end() || found->first.empty()) continue;
        if (ObjectId only = onlyOf(found->second, takesTwins); !only.empty()) return only;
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
    return onlyOf(std::move(alike), true);
}

ObjectId WorkloadNames::ownerOf(std::string_view path) const {
    const auto [top, below] = base::cut(path, '/');
    std::vector<std::string_view> names = base::split(below, '/');

    // Below a Java module's sources, folders are packages, whatever they are called.
    constexpr std::array<std::string_view, 2> ofJava{"src", "main"};
    if (const auto sources = std::ranges::search(names, ofJava);
        sources && sources.end() != names.end())
        names.erase(sources.begin(), names.end() - 1);
    const std::size_t folders = names.size() - 1;
    names.push_back(base::cut(names.back(), '.').first);

    // A configuration server has a file for each of the others.
    const bool mayBeServed =
        below.contains("config") && (below.ends_with(".yml") || below.ends_with(".properties"));
    if (ObjectId ofFile = named(names.back());
        mayBeServed && (!ofFile.empty() || names.back().ends_with("-service")))
        return ofFile;

    // "Shop" is no program's folder if it holds "Shop.Billing", although "shop-api" has that stem.
    for (std::size_t i = 0; i + 1 < folders; ++i)
        if (names[i + 1].starts_with(names[i]) && !lookUp(names[i + 1], true).empty())
            names[i] = names[i + 1];

    // Folders may begin with the application's name, as "shop-app-billing" and "Shop.Billing" do.
    for (std::size_t i = 0; i < folders; ++i) addEndsOf(names[i], names);
    addEndsOf(nameOfEnvFile(names[folders]), names);

    for (const std::string_view name : names)
        if (ObjectId owner = lookUp(name, true); !owner.empty()) {
            // The file "outbox_worker.py" of a program is that of the workload "outbox-worker".
            const ObjectId ofFile = named(names[folders + 1]);
            return base::isAmong(ofFile, twinsOf(owner)) ? ofFile : owner;
        }
    for (std::size_t i = 0; i < std::min<std::size_t>(folders, 2); ++i)
        if (ObjectId owner = resembling(names[i]); !owner.empty()) return owner;

    // The variables at the top are those of all programs.
    if (below.starts_with(".env") && onlyProgram_.empty()) return {};

    // A repository may be called after the whole application, and only resemble one of its parts.
    const ObjectId ofTop = named(top);
    return lettersOfName(ofTop.name) == lettersOfName(top) ? ofTop : ObjectId();
}

} // namespace maqueta::application
