#include "app/input/repository.h"

#include "api/view/manifests.h"
#include "app/input/adapted_manifests.h"
#include "app/input/folder_sources.h"
#include "app/input/missing_charts.h"
#include "app/input/side_folders.h"
#include "app/input/variants.h"
#include "app/platform/files.h"
#include "app/platform/paths.h"
#include "base/bytes/encoding.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "manifest/read_file.h"

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr std::size_t largestTriedFile = 64 << 20; // bytes
constexpr std::size_t mostBuiltFolders = 40;

std::set<std::filesystem::path> plainFilesIn(const std::filesystem::path& kustomization) {
    const std::vector<std::string> listed = pathsBehind(kustomization);
    std::set<std::filesystem::path> files;
    std::error_code failed;
    for (std::filesystem::recursive_directory_iterator entry(kustomization, failed), end;
         !failed && entry != end; entry.increment(failed)) {
        const std::filesystem::path& file = entry->path();
        if (file.filename() == "overlays") entry.disable_recursion_pending();

        const bool isPlain = !entry->is_symlink(failed) &&
                             manifest::kindBeginningWith(file) == manifest::FolderKind::Plain;
        const bool isListed =
            listed.size() <= 1 || base::isAmong(platform::realPath(file).string(), listed);
        if (isPlain && isListed && manifest::endsIn(file, {".yaml", ".yml"}) &&
            mayHoldManifests(file))
            files.insert(file);
    }
    return files;
}

std::set<std::string> workloadNamesIn(std::span<const ManifestSource> sources) {
    std::set<std::string> names;
    for (const ManifestSource& source : sources)
        for (const manifest::ManifestObject& object : source.objects)
            if (const api::ObjectId id = api::idOf(object.json); api::info(id.kind).hasPods())
                names.insert(id.name);
    return names;
}

std::set<std::string> missingServicesIn(std::span<const ManifestSource> sources) {
    std::vector<manifest::ManifestObject> objects;
    for (const ManifestSource& source : sources)
        objects.insert(objects.end(), source.objects.begin(), source.objects.end());

    std::set<std::string> names;
    const auto graph = graphOfObjects(objects);
    for (const application::Problem& problem : graph->problems)
        if (problem.kind == application::Problem::Kind::Service) names.insert(problem.target.name);

    for (const application::Node& node : graph->nodes)
        if (node.id.kind == "Service") names.erase(node.id.name); // It is in another namespace.
    return names;
}

// A Component only changes the kustomization that lists it.
bool isComponent(const std::filesystem::path& folder) {
    const auto text =
        platform::readPlainFile((folder / "kustomization.yaml").string(), largestTriedFile);
    return text && ('\n' + *text).contains("\nkind: Component");
}

// Those are drawn as parts of the charts that depend on them.
void eraseDependencies(std::vector<std::filesystem::path>& folders) {
    std::set<std::filesystem::path> dependencies;
    for (const std::filesystem::path& folder : folders)
        for (const Dependency& each : missingDependenciesOf(folder))
            if (!each.folder.empty()) dependencies.insert(platform::realPath(each.folder));
    std::erase_if(folders, [&](const auto& folder) {
        return dependencies.contains(platform::realPath(folder));
    });
}

class RepositoryReader {
public:
    RepositoryReader(const ReadPath& read, const InputOptions& options, ManifestInput& input)
        : read_(read), hasValues_(!options.values.empty()), input_(input) {}

    void readAll(const manifest::FolderFiles& files) {
        std::vector<std::filesystem::path> skipped, charts;
        for (const std::filesystem::path& file : files.manifests)
            mayHoldManifests(file) ? add(file, file.parent_path()) : skipped.push_back(file);
        for (const std::filesystem::path& folder : files.passedOver)
            if (manifest::folderKind(folder) == manifest::FolderKind::HelmChart)
                charts.push_back(folder);

        if (!hasValues_) releases_.merge(releasesOf(charts, skipped));
        for (const auto& [chart, releases] : releases_)
            for (const Release& release : releases) std::erase(skipped, release.values);
        warnOfSkipped(skipped);
        buildFolders(files.passedOver);
    }

    // A kustomization may need a file that is kept out of the repository. Its plain files are
    // better than a picture without its workloads. An overlay only patches those of its base.
    void readUnbuilt() {
        for (const std::filesystem::path& folder : std::exchange(unbuilt_, {})) {
            if (manifest::folderKind(folder) != manifest::FolderKind::Kustomization) continue;

            const std::set<std::string> known = workloadNamesIn(sources_);
            const std::size_t before = sources_.size();
            for (const std::filesystem::path& file : plainFilesIn(folder))
                add(file, file.parent_path());

            const std::set<std::string> own = workloadNamesIn(std::span(sources_).subspan(before));
            if (own.empty() || std::ranges::any_of(own, [&](const std::string& name) {
                    return known.contains(name);
                }))
                sources_.resize(before);
            else
                warn({MAQUETA_TEXT(
                         "Refusals",
                         "this kustomization cannot be built, so its files are read as they are")},
                     folder);
        }
    }

    void renderAsAskedFor() {
        const auto isUnnamed = [&](const ManifestSource& source) {
            return source.isBuilt && !releases_.contains(source.path) &&
                   manifest::folderKind(source.path) == manifest::FolderKind::HelmChart;
        };
        if (std::ranges::none_of(sources_, isUnnamed)) return;

        const std::set<std::string> missing = missingServicesIn(sources_);
        for (ManifestSource& source : sources_) {
            const std::string name =
                isUnnamed(source) ? releaseAskedFor(source.objects, missing) : "";
            if (name.empty()) continue;

            // The chart has given its warnings already.
            const base::Warnings warnings = input_.warnings;
            if (auto named = read_(source.path, {name})) source.objects = *std::move(named);
            input_.warnings = warnings;
        }
    }

    std::vector<manifest::ManifestObject> choose(const std::filesystem::path& root,
                                                 const std::string& wanted) {
        for (const Variants& choice : chooseVariants(root, wanted, sources_)) tell(choice);

        std::vector<manifest::ManifestObject> objects;
        std::set<std::filesystem::path> built;
        for (ManifestSource& source : sources_) {
            if (source.isBuilt && built.insert(source.folder).second)
                warn({MAQUETA_TEXT("Refusals", "this folder was built and included")},
                     source.folder);
            std::ranges::move(source.objects, std::back_inserter(objects));
        }
        return objects;
    }

private:
    void warn(base::Sentence says, const std::filesystem::path& path) {
        base::warn(input_.warnings, base::refusal(std::move(says), path.string()));
    }

    void warnOfSkipped(const std::vector<std::filesystem::path>& skipped) {
        if (skipped.size() == 1)
            base::warn(input_.warnings, manifest::skippedFile(skipped.front().string()));
        if (skipped.size() > 1)
            warn({skipped.size() == 2
                      ? MAQUETA_TEXT("Refusals",
                                     "skipped with one more file, because they hold no manifest")
                      : MAQUETA_TEXT(
                            "Refusals",
                            "skipped with {count} more files, because they hold no manifest"),
                  {{"count", std::to_string(skipped.size() - 1)}}},
                 skipped.front());
    }

    void buildFolders(std::vector<std::filesystem::path> folders) {
        eraseDependencies(folders);
        std::erase_if(folders, isComponent);

        // Overlays repeat their base, so that one must not fall beyond the limit.
        std::ranges::stable_sort(folders, {},
                                 [](const auto& folder) { return folder.filename() != "base"; });
        for (const std::filesystem::path& folder : folders)
            if (builtFolders_++ < mostBuiltFolders)
                build(folder);
            else
                warn(manifest::mustBeBuilt(manifest::folderKind(folder)), folder);
    }

    // Nobody has named this folder, so it must not use the network.
    void build(const std::filesystem::path& folder) {
        const auto remote = remoteAddressesOf(folder);
        if (!remote) return base::warn(input_.warnings, remote.error());
        if (!remote->empty())
            return warn(
                {MAQUETA_TEXT("Refusals", "this folder is left out, because it would fetch "
                                          "{addresses}. To allow that, name the folder itself"),
                 {{"addresses", base::joined(*remote, ", ")}}},
                folder);
        if (releases_.contains(folder)) return addReleases(folder);

        const std::size_t before = sources_.size();
        add(folder, folder);
        if (manifest::folderKind(folder) != manifest::FolderKind::Kustomization) return;

        // It may be out of date, or install a tool such as Flux, which then applies the rest.
        if (sources_.size() == before)
            buildBelow(folder / "overlays");
        else if (hasWorkload(sources_.back()) && !hasOwnWorkload(sources_.back()))
            buildBelow(folder);
    }

    void buildBelow(const std::filesystem::path& folder) {
        std::error_code ignored;
        if (std::filesystem::is_symlink(folder, ignored)) return;
        const auto files = manifest::findManifestsBelow(folder);
        if (!files) return;

        const std::size_t before = sources_.size();
        readAll({.manifests = {}, .passedOver = files->passedOver});
        if (std::ranges::none_of(std::span(sources_).subspan(before), hasOwnWorkload))
            sources_.resize(before);
    }

    void addReleases(const std::filesystem::path& chart) {
        const std::vector<Release>& releases = releases_.at(chart);
        const std::string names =
            base::joined(releases, ", ", [](const Release& release) { return release.name; });
        warn({MAQUETA_TEXT("Refusals", "this chart is rendered once for each file of values that "
                                       "has an image of its own: {names}"),
              {{"names", names}}},
             chart);

        builtFolders_ += releases.size() - 1;
        for (const Release& release : releases) add(chart, chart, release);
    }

    void add(const std::filesystem::path& path, const std::filesystem::path& folder,
             const Release& release = {}) {
        auto objects = read_(path, release);
        if (!objects && path == folder) unbuilt_.push_back(folder);
        if (!objects) return base::warn(input_.warnings, objects.error());

        sources_.push_back({folder, *std::move(objects), path == folder, path});
    }

    void tell(const Variants& choice) {
        input_.variants.insert(lastNameOf(choice.chosen));
        std::vector<std::string> others;
        for (const std::filesystem::path& other : choice.others)
            if (!base::isAmong(lastNameOf(other), others)) others.push_back(lastNameOf(other));
        input_.variants.insert(others.begin(), others.end());
        if (input_.chosenVariant.empty()) input_.chosenVariant = lastNameOf(choice.chosen);

        warn(
            {choice.areApplications
                 ? MAQUETA_TEXT("Refusals",
                                "this application is drawn. These folders hold others, and are "
                                "left out: {others} (--variant NAME takes one of them)")
                 : MAQUETA_TEXT("Refusals", "this variant is drawn. These define its workloads "
                                            "too, and are left out: {others} (--variant NAME takes "
                                            "one of them)"),
             {{"others", base::joined(others, ", ")}}},
            choice.chosen);
    }

    const ReadPath& read_;
    const bool hasValues_; // The person has then chosen a release.
    ManifestInput& input_;
    std::vector<ManifestSource> sources_;
    std::vector<std::filesystem::path> unbuilt_;
    std::map<std::filesystem::path, std::vector<Release>> releases_; // By chart.
    std::size_t builtFolders_ = 0;
};

} // namespace

bool mayHoldManifests(const std::filesystem::path& file) {
    const auto text = platform::readPlainFile(file.string(), largestTriedFile);
    if (!text) return true;

    // The settings of Skaffold, kind and Grafana have an API version too.
    const std::string plain = base::toUtf8(*text);
    return plain.contains("apiVersion") && plain.contains("metadata");
}

std::vector<manifest::ManifestObject> readRepository(const std::filesystem::path& root,
                                                     const manifest::FolderFiles& files,
                                                     const InputOptions& options,
                                                     const ReadPath& read, ManifestInput& input) {
    RepositoryReader reader(read, options, input);
    reader.readAll(files);
    reader.readUnbuilt();
    reader.renderAsAskedFor();
    return reader.choose(root, options.variant);
}

} // namespace maqueta::app
