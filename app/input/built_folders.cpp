#include "app/input/built_folders.h"

#include "api/validation/name_rules.h"
#include "api/view/manifests.h"
#include "app/input/helm.h"
#include "app/input/links.h"
#include "app/input/missing_charts.h"
#include "app/input/programs.h"
#include "app/platform/folders.h"
#include "app/platform/paths.h"
#include "app/platform/process.h"
#include "base/strings.h"
#include "manifest/chart_hooks.h"

namespace maqueta::app {
namespace {

namespace fs = std::filesystem;

using base::Sentence;
using manifest::FolderKind;
using Objects = std::vector<manifest::ManifestObject>;

void ignoreErrors(const std::string&) {}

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
    auto text = renderChart(*copy, options, stop, ignoreErrors, input);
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
base::Result<std::string> renderLeniently(const fs::path& chart, const InputOptions& options,
                                          const std::stop_token& stop,
                                          const platform::HearErrors& hear, ManifestInput& input) {
    auto text = renderWithStandIns(chart, chart, options, stop, hear, input);
    if (InputOptions named = options;
        text && options.release.empty() && options.root != chart.string()) {
        named.release = chartName(chart);
        if (api::dns1123LabelErrors(named.release).empty() && needsRelease(*text, named.release))
            return renderLeniently(chart, named, stop, ignoreErrors, input);
    }

    const platform::TemporaryFolder folder;
    const bool hasStopped = !text && base::contains(text.error().message, "execution error");
    const auto copy = hasStopped && folder.isValid() ? copyAsServed(chart, folder.filePath("copy"))
                                                     : std::nullopt;
    if (!copy || !fillRequiredValues(*copy)) return text;

    auto filled = renderWithStandIns(*copy, chart, options, stop, ignoreErrors, input);
    if (!filled) return text;

    base::warn(
        input.warnings,
        base::refusal({MAQUETA_TEXT("Refusals", "this chart requires values, which are read as "
                                                "“unknown”. Give them with --values or --set")},
                      chart.string()));
    return filled;
}

// Some charts work only with the values of an environment.
base::Result<std::string> renderForDrawing(const fs::path& chart, const InputOptions& options,
                                           const std::stop_token& stop,
                                           const platform::HearErrors& hear, ManifestInput& input) {
    std::string said;
    const auto keep = [&](const std::string& piece) { said += piece; };
    auto text = renderLeniently(chart, options, stop, keep, input);
    if (text && !said.contains("execution error")) hear(said);
    if (text) return text;

    for (const fs::path& values :
         options.values.empty() ? valuesOfEnvironments(chart) : std::vector<fs::path>()) {
        InputOptions completed = options;
        completed.values = {values.string()};
        auto whole = renderLeniently(chart, completed, stop, ignoreErrors, input);
        if (!whole) continue;

        base::warn(
            input.warnings,
            base::refusal({MAQUETA_TEXT("Refusals", "its chart cannot be rendered with the default "
                                                    "values, so it is rendered with these")},
                          values.string()));
        return whole;
    }

    hear(said);
    return text;
}

// A link that leaves a chart is never followed. It must not cost a repository its figure.
base::Result<std::string> renderSafely(const fs::path& chart, const InputOptions& options,
                                       const std::stop_token& stop,
                                       const platform::HearErrors& hear, ManifestInput& input) {
    const base::Status links = checkChartLinks(platform::wholePath(chart.string()));
    if (links)
        return (options.adapts ? renderForDrawing : renderChart)(chart, options, stop, hear, input);
    if (!options.adapts || options.root == chart.string()) return links.error();

    const platform::TemporaryFolder folder;
    const auto copy =
        folder.isValid() ? copyAsServed(chart, folder.filePath("copy")) : std::nullopt;
    if (!copy || !checkChartLinks(*copy)) return links.error();

    auto text = renderForDrawing(*copy, options, stop, ignoreErrors, input);
    base::warn(input.warnings, links.error());
    if (text) return text;

    base::Error error = text.error();
    error.file = chart.string();
    return error;
}

bool isOneOfSeveral(const fs::path& chart, const InputOptions& options) {
    return options.adapts && options.targetNamespace.empty() && options.root != chart.string();
}

// A chart gets its namespace when it is installed, so helm's own says nothing of it.
void forgetDefaultNamespace(Objects& objects) {
    for (manifest::ManifestObject& object : objects)
        if (api::Located{object.json}.text("metadata.namespace") == "default") {
            object.json["metadata"].erase("namespace");
            object.text.clear();
        }
}

} // namespace

base::Result<Objects> buildFolder(const fs::path& folder, FolderKind kind,
                                  const InputOptions& options, const std::stop_token& stop,
                                  const platform::HearErrors& hear, ManifestInput& input) {
    const bool isChart = kind == FolderKind::HelmChart;
    const Builder builder = builderFor(kind, options);
    const base::Result<std::string> text = isChart
                                               ? renderSafely(folder, options, stop, hear, input)
                                               : build(folder, builder, stop, hear, input);
    if (!text) return text.error();

    // Line numbers refer to the program's output, which the user can reproduce.
    const std::string name =
        folder.string() + " (" + builder.words[0] + " " + builder.words[1] + ")";
    base::Result<Objects> objects = manifest::readManifestText(
        *text, name, &input.warnings,
        options.targetNamespace.empty() ? "default" : options.targetNamespace);
    if (!objects || !isChart) return objects;

    Objects installed = withoutIdleStandIns(manifest::asInstalled(std::move(*objects)));
    if (isOneOfSeveral(folder, options)) forgetDefaultNamespace(installed);
    return installed;
}

} // namespace maqueta::app
