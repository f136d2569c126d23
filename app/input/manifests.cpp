#include "app/input/manifests.h"

#include "api/discovery.h"
#include "api/validation/name_rules.h"
#include "api/view/manifests.h"
#include "app/console/output.h"
#include "app/console/own_inputs.h"
#include "app/input/adapted_manifests.h"
#include "app/input/built_in_files.h"
#include "app/input/folder_search.h"
#include "app/input/folder_sources.h"
#include "app/input/helm.h"
#include "app/input/links.h"
#include "app/input/missing_charts.h"
#include "app/input/repository.h"
#include "app/input/variants.h"
#include "app/platform/files.h"
#include "app/platform/folders.h"
#include "app/platform/paths.h"
#include "app/platform/process.h"
#include "application/figure/found_calls.h"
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

using base::Sentence;
using manifest::FolderKind;
using Objects = std::vector<manifest::ManifestObject>;

// An external program (helm, kubectl) that builds manifests from a folder.
struct Builder {
    std::vector<std::string> words; // the folder follows
    Sentence missing;               // what to install
};

Builder builderFor(FolderKind kind, const InputOptions& options) {
    if (kind == FolderKind::HelmChart)
        return {
            helmTemplate(options),
            {MAQUETA_TEXT("Refusals", "this is a Helm chart, and helm is not installed: install "
                                      "it (helm.sh/docs/intro/install), or apply what "
                                      "\"helm template\" prints elsewhere")}};
    std::vector<std::string> words{"kubectl", "kustomize"};
    if (options.enableHelm) {
        words.insert(words.end(),
                     {"--enable-helm", "--helm-command=" + platform::ownProgram().string()});
        for (const std::string& version : options.apiVersions)
            words.push_back("--helm-api-versions=" + version);
    }
    return {words,
            {MAQUETA_TEXT("Refusals", "this is a kustomization, and kubectl is not installed: "
                                      "install it (kubernetes.io/docs/tasks/tools), or apply what "
                                      "\"kubectl kustomize\" prints elsewhere")}};
}

base::Result<std::string> build(const fs::path& folder, Builder builder, std::stop_token stop,
                                const platform::HearErrors& hear, ManifestInput& input) {
    const std::string program = builder.words[0] + " " + builder.words[1];
    const auto refused = [&](Sentence why) {
        return base::refusal(std::move(why), folder.string());
    };
    // The whole path: a name that begins with "-" is no option then, and none is an address.
    builder.words.push_back(platform::wholePath(folder.string()));
    if (!platform::isWholePath(builder.words.back()))
        return refused({MAQUETA_TEXT("Refusals", "no such file or folder")});
    base::Result<platform::ChildOutput> child =
        platform::runChild(builder.words, longestBuild, std::move(stop), {hear});
    if (!child) return child.error();
    if (child->status != 0 && base::contains(child->errors, "must specify --enable-helm")) {
        input.needsEnableHelm = true;
        return refused(
            {MAQUETA_TEXT("Refusals", "this kustomization uses Helm charts, which it may download: "
                                      "allow it to run helm (--enable-helm)")});
    }
    if (auto failure = failureOf(*child, program, builder.missing, longestBuild))
        return refused(*std::move(failure));
    return std::move(child->out);
}

// `helm template` knows less of the cluster than `helm install`. Where that shows, it runs again.
base::Result<std::string> renderChart(const fs::path& chart, const InputOptions& given,
                                      const std::stop_token& stop, const platform::HearErrors& hear,
                                      ManifestInput& input) {
    InputOptions options = given;
    base::Result<std::string> text =
        build(chart, builderFor(FolderKind::HelmChart, options), stop, hear, input);
    if (!text) return text;
    const std::vector<std::string> defined = apiVersionsOfCrds(*text);
    const bool removed = hasRemovedVersion(*text);
    if (defined.empty() && !removed) return text;
    if (!defined.empty()) options.apiVersions.push_back(base::joined(defined, ","));
    const platform::TemporaryFolder folder;
    const auto copy =
        removed && folder.isValid() ? copyAsServed(chart, folder.filePath("copy")) : std::nullopt;
    text =
        build(copy.value_or(chart), builderFor(FolderKind::HelmChart, options), stop, hear, input);
    if (text) return text;
    base::Error error = text.error();
    error.file = chart.string();
    return error;
}

// Nothing is downloaded for a drawing, so empty charts take the place of missing dependencies.
// `chart` is `original` or a copy of it.
base::Result<std::string> renderWithStandIns(const fs::path& chart, const fs::path& original,
                                             const InputOptions& options,
                                             const std::stop_token& stop,
                                             const platform::HearErrors& hear,
                                             ManifestInput& input) {
    std::vector<Dependency> missing = missingDependenciesOf(original);
    if (missing.empty()) return renderChart(chart, options, stop, hear, input);

    const platform::TemporaryFolder folder;
    const auto copy =
        folder.isValid() ? copyAsServed(chart, folder.filePath("copy")) : std::nullopt;
    if (copy) missing = addNeighbours(std::move(missing), options.root, *copy);
    if (!copy || !addStandIns(missing, *copy))
        return renderChart(chart, options, stop, hear, input);
    if (missing.empty()) return renderChart(*copy, options, stop, hear, input);

    const base::SentenceFields names{
        {"names", base::joined(missing, ", ", [](const Dependency& each) { return each.name; })}};
    auto text = renderChart(
        *copy, options, stop, [](const std::string&) {}, input);
    if (!text)
        return base::refusal(
            {MAQUETA_TEXT(
                 "Refusals",
                 "this chart cannot be rendered without {names}: run helm dependency build. {why}"),
             names,
             {{"why", base::sentenceOf(text.error())}}},
            original.string());

    base::warn(
        input.warnings,
        base::refusal(
            {MAQUETA_TEXT(
                 "Refusals",
                 "these dependencies are not fetched, and are drawn as dashed boxes: {names}"),
             names},
            original.string()));
    return text;
}

// A drawing needs no tag or password, for which a chart may stop.
base::Result<std::string> renderForDrawing(const fs::path& chart, const InputOptions& options,
                                           const std::stop_token& stop,
                                           const platform::HearErrors& hear, ManifestInput& input) {
    std::string said;
    const auto keep = [&](const std::string& piece) { said += piece; };
    auto text = renderWithStandIns(chart, chart, options, stop, keep, input);

    if (InputOptions named = options;
        text && options.release.empty() && options.root != chart.string()) {
        named.release = chartName(chart);
        if (api::dns1123LabelErrors(named.release).empty() && needsRelease(*text, named.release))
            return renderForDrawing(chart, named, stop, hear, input);
    }

    const platform::TemporaryFolder folder;
    const bool hasStopped = !text && base::contains(text.error().message, "execution error");
    const auto copy = hasStopped && folder.isValid() ? copyAsServed(chart, folder.filePath("copy"))
                                                     : std::nullopt;
    if (copy && fillRequiredValues(*copy))
        if (auto filled = renderWithStandIns(*copy, chart, options, stop, keep, input)) {
            base::warn(input.warnings,
                       base::refusal({MAQUETA_TEXT("Refusals",
                                                   "this chart requires values, which are read as "
                                                   "“unknown”. Give them with --values or --set")},
                                     chart.string()));
            return filled;
        }

    hear(said);
    return text;
}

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
        if (kind == FolderKind::HelmChart)
            if (const base::Status links = checkChartLinks(platform::wholePath(folder.string()));
                !links)
                return links.error();
        const Builder builder = builderFor(kind, options);
        const auto render = options.adapts ? renderForDrawing : renderChart;
        const base::Result<std::string> text = kind == FolderKind::HelmChart
                                                   ? render(folder, options, stop, hear, input)
                                                   : build(folder, builder, stop, hear, input);
        if (!text) return text.error();
        // Line numbers refer to the program's output, which the user can reproduce.
        const std::string name =
            folder.string() + " (" + builder.words[0] + " " + builder.words[1] + ")";
        objects = manifest::readManifestText(*text, name, &input.warnings, usual);
        if (objects && kind == FolderKind::HelmChart)
            objects = withoutIdleStandIns(manifest::asInstalled(std::move(*objects)));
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
    Objects objects = readRepository(path, *files, options.variant, read, input);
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
    if (objects && objects->empty()) objects = read(path);

    // The file of a secretGenerator is mostly kept out of the repository.
    if (options.adapts && isFolder && !objects &&
        objects.error().message.contains("loading KV pairs"))
        if (Objects plain = readRepository(path, {.manifests = {}, .passedOver = {path}},
                                           options.variant, read, input);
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
    std::shared_ptr<const application::Graph> graph;
    for (const fs::path& path : paths) {
        if (std::error_code ignored; !fs::is_directory(path, ignored)) continue;

        if (!graph) graph = graphOfObjects(objects);

        const FolderFinds found = searchForCalls(platform::realPath(path), *graph, stop);
        for (application::FoundCall call : found.calls) {
            call.file.erase(0, call.file.find('/') + 1); // Without the folder's own name.
            if (!call.from.empty()) input.foundCalls.push_back(application::toJson(call));
        }
        for (const application::FoundCall& key : found.decidedKeys)
            input.foundCalls.push_back(application::toJson(key));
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

        InputOptions within = options;
        within.root = path.string();
        const auto read = [&](const fs::path& part) {
            // What a folder that nobody has named fails with, becomes a warning.
            const platform::HearErrors deaf = [](const std::string&) {};
            return readPath(part, within, stop, part == path ? hear : deaf, input);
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
