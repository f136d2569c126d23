#include "app/input/manifests.h"

#include "api/discovery.h"
#include "api/validation/name_rules.h"
#include "api/view/manifests.h"
#include "app/console/output.h"
#include "app/console/own_inputs.h"
#include "app/input/adapted_manifests.h"
#include "app/input/built_folders.h"
#include "app/input/built_in_files.h"
#include "app/input/folder_search.h"
#include "app/input/folder_sources.h"
#include "app/input/helm.h"
#include "app/input/links.h"
#include "app/input/repository.h"
#include "app/input/variants.h"
#include "app/platform/files.h"
#include "app/platform/paths.h"
#include "application/figure/found_calls.h"
#include "application/figure/other_kinds.h"
#include "base/bytes/encoding.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "manifest/chart_hooks.h"
#include "manifest/folder.h"
#include "manifest/read_file.h"

#include <cstdio>
#include <iterator>
#include <set>
#include <string>
#include <utility>

namespace maqueta::app {
namespace {

namespace fs = std::filesystem;

using manifest::FolderKind;
using Objects = std::vector<manifest::ManifestObject>;

// The folder that a path means, when another program has to build it: the folder itself, or the
// file that it begins with. A packed chart stands for its folder.
std::pair<fs::path, FolderKind> toBuild(const fs::path& path) {
    std::error_code ignored;
    if (fs::is_directory(path, ignored)) return {path, manifest::folderKind(path)};
    if (path.filename() != "Chart.yaml" && !chartName(path).empty())
        return {path, FolderKind::HelmChart};
    const fs::path folder = path.has_parent_path() ? path.parent_path() : fs::path(".");
    return {folder,
            fs::exists(path, ignored) ? manifest::kindBeginningWith(path) : FolderKind::Plain};
}

constexpr std::string_view examplePrefix = "example:";

// A file that really has such a name wins.
bool namesExample(const fs::path& path) {
    std::error_code ignored;
    return path.string().starts_with(examplePrefix) && !fs::exists(path, ignored);
}

base::Result<Objects> readExample(const std::string& word, base::Warnings& warnings) {
    std::string known;
    for (const auto& [file, text] : exampleFiles()) {
        const std::string name = std::string(examplePrefix).append(file.substr(0, file.rfind('.')));
        if (name == word) return manifest::readManifestText(text, word, &warnings);
        known.append(known.empty() ? "" : ", ").append(name);
    }
    return base::Error{.message = "no such example; there are " + known, .file = word};
}

// Unlike a chart's, such a link can bring only manifests, and people share those between folders.
void warnOfLinks(const fs::path& folder, base::Warnings& warnings) {
    const auto found = manifest::findManifests(folder);
    if (!found) return;
    for (const fs::path& file : found->manifests)
        if (leavesFolder(file, folder))
            base::warn(warnings,
                       base::refusal(
                           {MAQUETA_TEXT("Refusals", "this link leaves the folder: check what it "
                                                     "brings before you share the simulation")},
                           file.string()));
}

base::Result<Objects> readPath(const fs::path& path, const InputOptions& options,
                               const std::stop_token& stop, const platform::HearErrors& hear,
                               ManifestInput& input) {
    const std::string usual = options.targetNamespace.empty() ? "default" : options.targetNamespace;
    const auto [folder, kind] = toBuild(path);
    input.hasChart |= kind == FolderKind::HelmChart;
    base::Result<Objects> objects = Objects();
    if (namesExample(path)) {
        objects = readExample(path.string(), input.warnings);
    } else if (path == "-") {
        const base::Result<std::string> text = manifest::readStandardInput();
        if (!text) return text.error();
        objects = manifest::readManifestText(*text, inputName(path), &input.warnings, usual);
    } else if (kind == FolderKind::Plain) {
        warnOfLinks(path, input.warnings);
        return manifest::readManifests(std::vector{path}, &input.warnings, usual);
    } else {
        objects = buildFolder(folder, kind, options, stop, hear, input);
    }
    if (!objects) return objects;
    if (objects->empty())
        return base::refusal({MAQUETA_TEXT("Refusals", "no manifest found")}, path.string());
    for (manifest::ManifestObject& object : *objects) {
        object.rendered = true;
        object.isExample = namesExample(path);
    }
    return objects;
}

// Returns nothing where reading the path as it is gives the better message.
base::Result<Objects> readForDrawing(const fs::path& path, const InputOptions& options,
                                     const ReadPath& read, ManifestInput& input) {
    const auto files = manifest::findManifests(path);
    if (!files || manifest::folderKind(path) != FolderKind::Plain) return Objects();

    const base::Warnings before = input.warnings;
    warnOfLinks(path, input.warnings);
    Objects objects = readRepository(path, *files, options, read, input);
    if (!objects.empty()) return objects;

    // Only its failure tells why a chart or a kustomization gave nothing.
    const base::Warnings added(input.warnings.begin() + std::ssize(before), input.warnings.end());
    input.warnings = before;
    const bool areAllBuilt =
        !files->passedOver.empty() && std::ranges::none_of(files->manifests, mayHoldManifests);
    return areAllBuilt && !added.empty() ? base::Result<Objects>(added.back()) : Objects();
}

base::Result<Objects> readAdapted(const fs::path& path, const InputOptions& options,
                                  const ReadPath& read, ManifestInput& input) {
    std::error_code ignored;
    const bool isFolder = fs::is_directory(path, ignored);
    base::Result<Objects> objects =
        isFolder && options.adapts ? readForDrawing(path, options, read, input) : Objects();
    if (objects && objects->empty()) objects = read(path, {});

    // The file of a secretGenerator is mostly kept out of the repository.
    if (options.adapts && isFolder && !objects &&
        objects.error().message.contains("loading KV pairs"))
        if (Objects plain =
                readRepository(path, {.manifests = {}, .passedOver = {path}}, options, read, input);
            !plain.empty())
            objects = std::move(plain);

    input.gainsByAdapting |= isFolder || (objects && std::ranges::any_of(*objects, needsAdapting));
    if (objects && options.adapts) adaptForDrawing(*objects, input.warnings);
    return objects;
}

base::Status checkVariant(const std::string& wanted, ManifestInput& input) {
    if (wanted.empty()) return {};
    if (input.variants.contains(lastNameOf(wanted))) {
        input.chosenVariant = lastNameOf(wanted);
        return {};
    }

    return base::refusal(
        {input.variants.empty()
             ? MAQUETA_TEXT("Refusals", "there is no variant {name}: no two folders define the "
                                        "same workload")
             : MAQUETA_TEXT("Refusals", "there is no variant {name}; there are {known}"),
         {{"name", wanted}, {"known", base::joined(input.variants, ", ")}}});
}

// A custom kind whose definition is elsewhere counts as namespaced, as most are.
std::vector<base::Json*> lackingNamespace(Objects& objects) {
    std::set<std::pair<std::string, std::string>> clusterWide{
        {"gateway.networking.k8s.io", "GatewayClass"}};
    for (const manifest::ManifestObject& object : objects)
        if (api::kindOf(object.json) == api::Kind::CustomResourceDefinition)
            if (const auto custom = api::definedBy(object.json); custom && !custom->namespaced)
                clusterWide.emplace(custom->group, custom->kind);
    std::vector<base::Json*> found;
    for (manifest::ManifestObject& object : objects)
        if (const api::ObjectId id = api::idOf(object.json);
            !id.ns.empty() && !clusterWide.contains({id.group, id.kind}) &&
            api::Located{object.json}.text("metadata.namespace").empty())
            found.push_back(&object.json);
    return found;
}

void giveNamespace(Objects& objects, const InputOptions& options, ManifestInput& input) {
    const std::vector<base::Json*> lacking = lackingNamespace(objects);
    input.lacksNamespace = input.lacksNamespace || !lacking.empty();

    const auto hasOwnNamespace = [](const manifest::ManifestObject& object) {
        const std::string ns = api::idOf(object.json).ns;
        return !ns.empty() && ns != "default";
    };
    std::string target = options.targetNamespace;
    if (target.empty() && options.adapts && !lacking.empty() &&
        std::ranges::any_of(objects, hasOwnNamespace))
        target = namespaceMeantBy(*graphOfObjects(objects));
    if (target.empty()) return;

    for (base::Json* object : lacking) (*object)["metadata"]["namespace"] = target;
    if (options.targetNamespace.empty())
        base::warn(input.warnings,
                   base::refusal(
                       {MAQUETA_TEXT("Refusals", "the objects without a namespace are read as part "
                                                 "of {name}, because they are connected with it"),
                        {{"name", target}}}));
}

void searchFolders(const std::vector<fs::path>& paths, const Objects& objects,
                   const std::stop_token& stop, ManifestInput& input) {
    std::optional<application::Graph> graph;
    for (const fs::path& path : paths) {
        if (std::error_code ignored; !fs::is_directory(path, ignored)) continue;

        if (!graph) {
            graph = *graphOfObjects(objects);
            application::addOtherKinds(*graph, false); // An operator may run a store.
            application::resolveByOperators(*graph);
        }

        const FolderFinds found = searchForCalls(platform::realPath(path), *graph, stop);
        for (application::FoundCall call : found.calls) {
            call.file.erase(0, call.file.find('/') + 1); // Without the folder's own name.
            if (!call.from.empty()) input.foundCalls.push_back(application::toJson(call));
        }
        for (const application::FoundCall& denial : found.denials)
            input.foundCalls.push_back(application::toJson(denial));
        if (!found.isWhole)
            base::warn(
                input.warnings,
                base::refusal(
                    {MAQUETA_TEXT(
                        "Refusals",
                        "this folder is too large, so only a part of it was searched for calls")},
                    path.string()));
    }
}

InputOptions optionsWithin(const fs::path& root, const Release& release, InputOptions options) {
    options.root = root.string();
    if (!release.name.empty()) options.release = release.name;
    if (!release.values.empty()) options.values = {release.values.string()};
    return options;
}

base::Result<Objects> readPaths(const std::vector<fs::path>& paths, const InputOptions& options,
                                const std::stop_token& stop, const platform::HearErrors& hear,
                                ManifestInput& input) {
    const std::string& target = options.targetNamespace;
    if (!target.empty() && !api::dns1123LabelErrors(target).empty())
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "the name of a namespace has at most 63 lower-case letters "
                                      "and digits, with hyphens between them")});

    Objects all;
    for (const fs::path& path : paths) {
        if (!options.outputs.empty())
            if (base::Status kept = checkInputsStay(options.outputs, pathsBehind(path)); !kept)
                return kept.error();

        const auto read = [&](const fs::path& part, const Release& release) {
            // What a folder that nobody has named fails with, becomes a warning.
            const platform::HearErrors deaf = [](const std::string&) {};
            return readPath(part, optionsWithin(path, release, options), stop,
                            part == path ? hear : deaf, input);
        };
        base::Result<Objects> objects = readAdapted(path, options, read, input);
        // A pattern such as *.yaml also brings a chart's values.
        if (!objects && options.adapts && paths.size() > 1 && !mayHoldManifests(path)) {
            base::warn(input.warnings, manifest::skippedFile(path.string()));
            continue;
        }
        if (!objects) return objects;
        std::move(objects->begin(), objects->end(), std::back_inserter(all));
    }
    if (all.empty() && options.adapts)
        return base::refusal({MAQUETA_TEXT("Refusals", "no manifest found")},
                             paths.front().string());
    if (const base::Status known = checkVariant(options.variant, input); !known)
        return known.error();
    if (!input.hasChart && !(options.values.empty() && options.set.empty()))
        base::warn(
            input.warnings,
            base::refusal({MAQUETA_TEXT(
                "Refusals", "--values and --set are ignored, because no Helm chart is named")}));
    if (options.skipTests) manifest::leaveOutTests(all, input.warnings);
    giveNamespace(all, options, input);
    return manifest::withoutReplaced(std::move(all), "default", &input.warnings);
}

} // namespace

ManifestInput readInput(const std::vector<fs::path>& paths, const InputOptions& options,
                        const std::stop_token& stop, const platform::HearErrors& hear) {
    ManifestInput input;
    std::string said;
    const auto listen = [&](const std::string& piece) {
        said = said.substr(said.size() - std::min<std::size_t>(said.size(), 1000)) + piece;
        hear(piece);
    };
    input.objects = readPaths(paths, options, stop, listen, input);
    if (input.objects && options.searches) searchFolders(paths, *input.objects, stop, input);
    if (input.objects ||
        !base::contains(said + input.objects.error().message, "requires kubeVersion"))
        return input;
    input.needsVersion = api::laterVersionThat(
        options.version.value_or(api::newestVersion), [&](api::Version version) {
            InputOptions later = options;
            later.version = version;
            ManifestInput trial;
            return readPaths(
                       paths, later, stop, [](const std::string&) {}, trial)
                .ok();
        });
    if (input.needsVersion)
        input.objects = base::refusal(
            api::withAdviceToChoose(*input.needsVersion, base::sentenceOf(input.objects.error())),
            input.objects.error().file);
    return input;
}

std::string inputName(const fs::path& path) {
    if (path == "-") return "standard input";
    if (std::string chart = chartName(path); !chart.empty()) return chart;
    return lastNameOf(path);
}

void printWarnings(const base::Warnings& warnings) {
    for (base::Error warning : warnings) {
        warning.message = "warning: " + warning.message;
        print(stderr, "%s\n", warning.text().c_str());
    }
}

} // namespace maqueta::app
