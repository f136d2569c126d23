#include "app/input/variants.h"

#include "api/view/manifests.h"
#include "app/input/adapted_manifests.h"
#include "app/input/side_folders.h"
#include "app/platform/paths.h"
#include "application/figure/other_kinds.h"
#include "application/figure/tiers.h"
#include "application/graph_maker.h"
#include "base/strings.h"
#include "base/utf8.h"

#include <algorithm>
#include <map>
#include <set>

namespace maqueta::app {
namespace {

using Folder = std::filesystem::path;

bool isStore(const base::Json& workload) {
    const auto graph = application::graphOf(std::vector<base::Json>{workload});
    return std::ranges::any_of(graph->nodes, application::isKnownStore);
}

bool hasEntry(const ManifestSource* source) {
    return std::ranges::any_of(source->objects, [](const manifest::ManifestObject& object) {
        const api::Located manifest{object.json};
        return base::isListed(manifest.text("kind"), "HTTPRoute Ingress IngressRoute") ||
               base::isListed(manifest.text("spec.type"), "LoadBalancer NodePort");
    });
}

// The files of a folder, or one of its subfolders with all that is chosen within it.
struct Candidate {
    Folder folder;
    std::vector<const ManifestSource*> sources = {};
    std::map<std::pair<std::string, std::string>, base::Json> workloads = {}; // By namespace, name.
    std::map<api::ObjectId, base::Json> services = {}; // What each one selects.
    std::set<std::string> images = {};
    bool isBuilt = false;
    bool isWanted = false;

    bool isFragment = false; // It needs a Service that only its variants have.
    std::pair<std::ptrdiff_t, bool> completeness =
        {}; // storesAndEntry(), which is slow to work out.

    void add(const ManifestSource& source) {
        sources.push_back(&source);
        for (const manifest::ManifestObject& object : source.objects)
            if (const api::ObjectId id = api::idOf(object.json); api::info(id.kind).hasPods())
                workloads[{id.ns, id.name}] = object.json;
            else if (id.kind == "Service")
                services[id] = api::Located{object.json}.at("spec.selector").value;
        images.insert(source.images.begin(), source.images.end());
        isBuilt = isBuilt || source.isBuilt;
    }

    // Two applications may each bring the same definition of a cache or a database.
    std::ptrdiff_t workloadsInCommonWith(const Candidate& other) const {
        return std::ranges::count_if(workloads, [&](const auto& workload) {
            const auto same = other.workloads.find(workload.first);
            if (same == other.workloads.end()) return false;
            return same->second != workload.second || !isStore(workload.second);
        });
    }

    // They are the usual kinds, where variants differ in nothing else.
    std::ptrdiff_t scalingWorkloads() const {
        return std::ranges::count_if(workloads, [](const auto& workload) {
            return api::info(api::idOf(workload.second).kind).workload.scales();
        });
    }

    bool hasPodsFor(const std::pair<const api::ObjectId, base::Json>& service) const {
        const application::Labels selector = application::labelsAt({service.second});
        return !selector.empty() && std::ranges::any_of(workloads, [&](const auto& workload) {
            const api::Located labels = api::templateOf(workload.second).at("metadata.labels");
            return workload.first.first == service.first.ns &&
                   std::ranges::includes(application::labelsAt(labels), selector);
        });
    }

    // Environments have the same workloads in namespaces of their own.
    bool sharesMostNamesWith(const Candidate& other) const {
        const auto common = std::ranges::count_if(workloads, [&](const auto& own) {
            const auto isNamesake = [&](const auto& its) {
                return its.first.first != own.first.first && its.first.second == own.first.second;
            };
            return std::ranges::any_of(other.workloads, isNamesake) && !isStore(own.second);
        });
        return common > 1 &&
               2 * common >= std::min(std::ssize(workloads), std::ssize(other.workloads));
    }

    // Applied together, one of its Services would lead to the pods of both.
    bool takesPodsOf(const Candidate& other) const {
        return std::ranges::any_of(services, [&](const auto& service) {
            // A store that both bring has one name, and counts among the workloads in common.
            return !other.services.contains(service.first) && hasPodsFor(service) &&
                   other.hasPodsFor(service);
        });
    }

    // A base often leaves its databases and its entry to an overlay.
    std::pair<std::ptrdiff_t, bool> storesAndEntry() const {
        if (!isBuilt) return {};
        const auto stores = std::ranges::count_if(
            workloads, [](const auto& workload) { return isStore(workload.second); });
        return {stores, std::ranges::any_of(sources, hasEntry)};
    }

    bool isEnvironment() const {
        const std::string name = folder.filename().string();
        return !sources.empty() &&
               base::isListed(name.substr(name.find_last_of("-_") + 1),
                              "dev development prod production qa stage staging uat");
    }

    bool isVariantOf(const Candidate& other) const {
        return workloadsInCommonWith(other) > 0 || sharesMostNamesWith(other) ||
               (isEnvironment() && other.isEnvironment()) || takesPodsOf(other) ||
               other.takesPodsOf(*this);
    }

    // A variant may put another workload behind a Service. A chart or an overlay gives the same
    // workloads other names, so its images tell.
    bool repeats(const Candidate& other) const {
        const auto leadsElsewhere = [&](const auto& service) {
            const auto same = other.services.find(service.first);
            return same != other.services.end() && same->second != service.second;
        };
        if (isVariantOf(other) || std::ranges::any_of(services, leadsElsewhere)) return true;

        const auto repeatsImages = [](const Candidate& built, const Candidate& known) {
            const auto isKnown = [&](const std::string& name) {
                return known.images.contains(name);
            };
            return built.isBuilt &&
                   2 * std::ranges::count_if(built.images, isKnown) > std::ssize(built.images);
        };
        return repeatsImages(*this, other) || (other.isWanted && repeatsImages(other, *this));
    }
};

// A variant may have folders for its stores and its gateway, in a namespace of its own.
bool isPartOfVariant(const Candidate& part, const Candidate& chosen,
                     const std::vector<Candidate>& all) {
    const auto isRepeated = [&](const auto& workload) {
        const auto& [ns, name] = workload.first;
        const auto isThere = [&](const auto& other) { return other.first.first == ns; };
        const auto isNamesake = [&](const auto& other) { return other.first.second == name; };
        const auto isVariantThere = [&](const Candidate& other) {
            return std::ranges::any_of(other.workloads, isThere) &&
                   other.sharesMostNamesWith(chosen);
        };
        return std::ranges::any_of(chosen.workloads, isNamesake) &&
               std::ranges::none_of(chosen.workloads, isThere) &&
               std::ranges::any_of(all, isVariantThere);
    };
    return !part.workloads.empty() && std::ranges::all_of(part.workloads, isRepeated);
}

void markFragment(Candidate& candidate, const std::vector<Candidate>& all) {
    std::set<std::string> ofVariants;
    bool hasLargerVariant = false;
    for (const Candidate& other : all) {
        if (&other == &candidate) continue;

        if (candidate.isVariantOf(other))
            for (const auto& [id, selector] : other.services) ofVariants.insert(id.name);
        hasLargerVariant |=
            other.workloads.size() > candidate.workloads.size() && other.repeats(candidate);
    }
    for (const auto& [id, selector] : candidate.services) ofVariants.erase(id.name);
    if (ofVariants.empty() && !hasLargerVariant) return;

    std::vector<manifest::ManifestObject> objects;
    for (const ManifestSource* source : candidate.sources)
        objects.insert(objects.end(), source->objects.begin(), source->objects.end());
    const auto graph = graphOfObjects(objects);
    const auto lacksIt = [&](const application::Problem& problem) {
        return problem.kind == application::Problem::Kind::Service &&
               ofVariants.contains(problem.target.name);
    };
    const auto routesNowhere = [&](const application::Problem& problem) {
        return problem.kind == application::Problem::Kind::Service &&
               graph->find(problem.object)->as<application::Router>();
    };
    // One missing Service may be an option, such as a tracer.
    candidate.isFragment =
        std::ranges::count_if(graph->problems, lacksIt) > 1 ||
        (hasLargerVariant && std::ranges::any_of(graph->problems, routesNowhere));
}

// What a folder would add to the figure.
struct Share {
    const Candidate* candidate = nullptr;
    std::size_t programs = 0; // Workloads that are no stores, monitors or Jobs.
    std::size_t monitors = 0;
    std::size_t stores = 0;
    std::set<std::size_t> neighbours =
        {}; // The shares that it calls or routes to, or that call it.

    // A folder of stores, or of one service with its stores, is a part of something larger.
    bool isApplication() const {
        const bool hasEnough = (programs >= 2 && 2 * programs >= stores) ||
                               programs + monitors > std::max(stores, 1UZ);
        return candidate->workloads.size() >= leastInApplication && hasEnough;
    }
};

std::vector<Share> sharesOf(const std::vector<const Candidate*>& candidates) {
    std::vector<Share> shares;
    std::vector<base::Json> manifests;
    std::map<api::ObjectId, std::size_t> homes;
    for (const Candidate* candidate : candidates) {
        for (const ManifestSource* source : candidate->sources)
            for (const manifest::ManifestObject& object : source->objects) {
                homes.emplace(api::idOf(object.json), shares.size());
                manifests.push_back(object.json);
            }
        shares.push_back({candidate});
    }

    const auto graph = application::graphOf(manifests);
    const auto isMonitor = [&](const api::ObjectId& id) {
        return application::isMonitor(*graph->find(id));
    };
    for (const application::Node& node : graph->nodes) {
        if (!node.as<application::Workload>() || node.id.kind == "Job") continue;

        Share& share = shares[homes[node.id]];
        ++(application::isKnownStore(node) ? share.stores
           : isMonitor(node.id)            ? share.monitors
                                           : share.programs);
    }
    for (const application::Edge& edge : graph->edges) {
        if (isMonitor(edge.from) || edge.type == application::EdgeType::Uses) continue;

        shares[homes[edge.from]].neighbours.insert(homes[edge.to]);
        shares[homes[edge.to]].neighbours.insert(homes[edge.from]);
    }
    return shares;
}

// Puts the main application first, and returns the folders that are apart from it. It returns none
// while all fit one figure, unless the person has chosen.
std::vector<const Candidate*> otherApplicationsAmong(std::vector<const Candidate*>& candidates) {
    constexpr std::size_t mostInOneFigure = 12, manyApplications = 3;
    std::size_t workloads = 0, large = 0;
    for (const Candidate* each : candidates) {
        workloads += each->workloads.size();
        large += each->workloads.size() >= leastInApplication ? 1 : 0;
    }
    if (large < 2 || (workloads <= mostInOneFigure && !candidates.front()->isWanted)) return {};

    const std::vector<Share> shares = sharesOf(candidates);
    const auto main = std::ranges::max_element(shares, {}, [](const Share& share) {
        return std::pair(share.candidate->isWanted, share.programs);
    });
    std::vector<std::size_t> joined{std::size_t(main - shares.begin())};
    for (std::size_t i = 0; i < joined.size(); ++i)
        for (const std::size_t next : shares[joined[i]].neighbours)
            if (!base::isAmong(next, joined)) joined.push_back(next);

    // In a collection of examples, the small ones are applications, too.
    const bool isCollection =
        std::size_t(std::ranges::count_if(shares, &Share::isApplication)) > manyApplications;
    std::vector<const Candidate*> others;
    for (std::size_t i = 0; i < shares.size(); ++i)
        if (!base::isAmong(i, joined) &&
            (shares[i].isApplication() || (isCollection && !candidates[i]->workloads.empty())))
            others.push_back(candidates[i]);

    const auto first = candidates.begin() + (main - shares.begin());
    std::rotate(candidates.begin(), first, first + 1);
    return others;
}

class VariantChooser {
public:
    explicit VariantChooser(std::string wanted) : wanted_(std::move(wanted)) {}

    // `sources` all lie in the folder or below it.
    Candidate chooseIn(const Folder& folder, const std::vector<const ManifestSource*>& sources) {
        std::vector<Candidate> candidates = candidatesIn(folder, sources);
        rank(candidates, folder);

        std::vector<const Candidate*> taken;
        for (const Candidate& candidate : candidates) {
            const auto same = std::ranges::find_if(taken, [&](const Candidate* other) {
                return candidate.repeats(*other) || isPartOfVariant(candidate, *other, candidates);
            });
            same == taken.end() ? taken.push_back(&candidate)
                                : leaveOut(candidate.folder, (*same)->folder);
        }
        keepOneApplication(taken);

        Candidate whole{folder};
        for (const Candidate* candidate : taken) {
            for (const ManifestSource* source : candidate->sources) whole.add(*source);
            whole.isWanted = whole.isWanted || candidate->isWanted;
        }
        whole.isWanted = whole.isWanted || lastNameOf(folder) == wanted_;

        // A folder that only holds variants, such as "overlays", goes by the one that is chosen.
        std::erase_if(taken, [](const Candidate* each) { return each->sources.empty(); });
        if (taken.size() == 1 && base::findBy(choices_, &Variants::chosen, taken.front()->folder))
            whole.folder = taken.front()->folder;
        return whole;
    }

    const std::vector<Variants>& choices() const { return choices_; }

private:
    std::vector<Candidate> candidatesIn(const Folder& folder,
                                        const std::vector<const ManifestSource*>& sources) {
        std::vector<const ManifestSource*> files;
        std::map<Folder, std::vector<const ManifestSource*>> bySubfolder;
        for (const ManifestSource* source : sources)
            if (const Folder below = source->folder.lexically_relative(folder);
                below.empty() || below == ".")
                files.push_back(source);
            else
                bySubfolder[folder / *below.begin()].push_back(source);

        std::vector<Candidate> candidates;
        for (const auto& [group, inside] : byNamespace(folder, files))
            candidates.push_back(chooseAmongFiles(group, inside));
        for (const auto& [subfolder, inside] : bySubfolder)
            candidates.push_back(chooseIn(subfolder, inside));
        return candidates;
    }

    // Files for several namespaces count as subfolders of those names.
    static std::map<Folder, std::vector<const ManifestSource*>>
    byNamespace(const Folder& folder, const std::vector<const ManifestSource*>& files) {
        std::set<std::string> namespaces;
        for (const ManifestSource* file : files)
            if (hasWorkload(*file)) namespaces.insert(namespaceOf(*file));
        if (namespaces.size() < 2) namespaces.clear();
        namespaces.erase("default");

        std::map<Folder, std::vector<const ManifestSource*>> groups{{folder, {}}};
        for (const ManifestSource* file : files) {
            const std::string ns = namespaceOf(*file);
            groups[namespaces.contains(ns) ? folder / ns : folder].push_back(file);
        }
        return groups;
    }

    // A file that repeats one workload may well be a correction, and is applied with the others.
    Candidate chooseAmongFiles(const Folder& folder,
                               const std::vector<const ManifestSource*>& sources) {
        std::vector<Candidate> files;
        for (const ManifestSource* source : sources)
            files
                .emplace_back(Candidate{.folder = source->path,
                                        .isWanted = lastNameOf(source->path) == wanted_})
                .add(*source);
        std::ranges::stable_sort(files, std::greater(), [](const Candidate& each) {
            return std::pair(each.isWanted, each.workloads.size());
        });

        Candidate own{.folder = folder, .isWanted = lastNameOf(folder) == wanted_};
        std::vector<const Candidate*> large;
        for (const Candidate& file : files) {
            const auto same = std::ranges::find_if(large, [&](const Candidate* other) {
                return file.workloads.size() > 1 && file.workloadsInCommonWith(*other) > 1;
            });
            if (same != large.end()) {
                leaveOut(file.folder, (*same)->folder);
                continue;
            }

            if (file.workloads.size() > 1) large.push_back(&file);
            own.add(*file.sources.front());
            own.isWanted = own.isWanted || file.isWanted;
        }
        return own;
    }

    // A sample with one workload must not take the place of a whole chart.
    static void rank(std::vector<Candidate>& candidates, const Folder& parent) {
        std::size_t most = 0;
        for (const Candidate& each : candidates) most = std::max(most, each.workloads.size());
        for (Candidate& each : candidates) {
            markFragment(each, candidates);
            if (candidates.size() > 1) each.completeness = each.storesAndEntry();
        }

        std::ranges::stable_sort(candidates, std::greater(), [&](const Candidate& each) {
            const std::size_t size = each.workloads.size();
            return std::tuple(each.isWanted, 2 * size >= most, !each.isFragment, !each.isBuilt,
                              each.folder == parent, each.completeness,
                              each.folder.filename() == "base",
                              each.isBuilt && lastNameOf(each.folder).starts_with("prod"), size,
                              each.scalingWorkloads());
        });
    }

    void keepOneApplication(std::vector<const Candidate*>& taken) {
        const std::vector<const Candidate*> others = otherApplicationsAmong(taken);
        if (others.empty()) return;

        Variants& choice = choices_.emplace_back(Variants{taken.front()->folder, {}, true});
        for (const Candidate* other : others) choice.others.push_back(other->folder);
        std::erase_if(taken, [&](const Candidate* each) { return base::isAmong(each, others); });
        std::erase_if(choices_, [&](const Variants& inner) {
            return base::findBy(
                       others, [](const Candidate* other) { return other->folder; },
                       inner.chosen) != nullptr;
        });
    }

    // The folders that it was chosen over go with it.
    void leaveOut(const Folder& folder, const Folder& chosen) {
        std::vector<Folder> others{folder};
        if (const auto inner = std::ranges::find(choices_, folder, &Variants::chosen);
            inner != choices_.end()) {
            others.insert(others.end(), inner->others.begin(), inner->others.end());
            choices_.erase(inner);
        }

        auto known = std::ranges::find(choices_, chosen, &Variants::chosen);
        if (known == choices_.end()) known = choices_.insert(known, {chosen, {}});
        known->others.insert(known->others.end(), others.begin(), others.end());
    }

    const std::string wanted_;
    std::vector<Variants> choices_;
};

} // namespace

std::string namespaceOf(const ManifestSource& source) {
    std::string first;
    for (const manifest::ManifestObject& object : source.objects) {
        const api::ObjectId id = api::idOf(object.json);
        if (api::info(id.kind).hasPods()) return id.ns;
        if (first.empty()) first = id.kind == "Namespace" ? id.name : id.ns;
    }
    return first;
}

bool hasWorkload(const ManifestSource& source) {
    return std::ranges::any_of(source.objects, [](const manifest::ManifestObject& object) {
        return api::info(api::idOf(object.json).kind).hasPods();
    });
}

std::string lastNameOf(const std::filesystem::path& path) {
    const Folder whole = Folder(platform::wholePath(path.string())).lexically_normal();
    return base::validUtf8(
        (whole.has_filename() ? whole : whole.parent_path()).filename().string());
}

std::vector<Variants> chooseVariants(const Folder& root, const std::string& wanted,
                                     std::vector<ManifestSource>& sources) {
    separateAddOns(sources);

    std::vector<const ManifestSource*> all;
    for (ManifestSource& source : sources) {
        source.images = imageNamesIn(source.objects);
        all.push_back(&source);
    }
    const Variants addOns = leaveOutAddOns(root, wanted, all);
    const Variants examples =
        leaveOutExamples(root, wanted.empty() ? wanted : lastNameOf(wanted), all);

    VariantChooser chooser(wanted.empty() ? wanted : lastNameOf(wanted));
    const Candidate chosen = chooser.chooseIn(root, all);

    // Of two objects with one name the later counts, so the order of the files stays.
    std::vector<ManifestSource> kept;
    std::vector<Folder> droppedFiles;
    for (ManifestSource& source : sources)
        if (base::isAmong(&source, chosen.sources))
            kept.push_back(std::move(source));
        else if (!source.isBuilt)
            droppedFiles.push_back(source.path);
    sources = std::move(kept);

    // The choice among the files of a folder that is left out is of no interest.
    std::vector<Variants> choices = chooser.choices();
    for (const Variants& aside : {addOns, examples})
        if (!aside.others.empty()) choices.push_back(aside);
    std::erase_if(choices, [&](const Variants& choice) {
        return base::isAmong(choice.chosen, droppedFiles);
    });
    return choices;
}

} // namespace maqueta::app
