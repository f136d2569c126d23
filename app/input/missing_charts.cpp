#include "app/input/missing_charts.h"

#include "api/validation/name_rules.h"
#include "api/view/manifests.h"
#include "app/input/adapted_manifests.h"
#include "app/input/helm.h"
#include "app/input/links.h"
#include "app/platform/files.h"
#include "app/platform/paths.h"
#include "application/figure/side_file.h"
#include "application/figure/tiers.h"
#include "base/strings.h"
#include "yaml/yaml.h"

namespace maqueta::app {
namespace {

std::set<std::string> fetchedChartsOf(const std::filesystem::path& chart) {
    std::set<std::string> names;
    std::error_code failed;
    for (std::filesystem::directory_iterator at(chart / "charts", failed); !failed && at != end(at);
         at.increment(failed))
        names.insert(chartName(at->path()));
    return names;
}

// Returns the lowest version in a range, which Helm compares with the chart's.
std::string versionWithin(std::string_view range) {
    std::vector<std::string> numbers;
    for (const std::string_view word : base::wordsOf(range, "^~<>=v., -|"))
        numbers.emplace_back(base::wholeNumber<int>(word) ? word : "0");
    numbers.resize(3, "0");
    return base::joined(numbers, ".");
}

// It is headless, so no port is a wrong one. Its name follows the rule of Helm's sample chart.
std::string serviceTemplate() {
    constexpr const char* name =
        "{{ .Values.fullnameOverride | default (printf `%s-%s` .Release.Name "
        "(.Values.nameOverride | default .Chart.Name)) | lower | replace `_` `-` }}";
    const base::Json labels{{application::missingChartLabel, "{{ .Chart.Name }}"}};
    return base::Json{{"apiVersion", "v1"},
                      {"kind", "Service"},
                      {"metadata", {{"name", name}, {"labels", labels}}},
                      {"spec", {{"clusterIP", "None"}, {"selector", labels}}}}
        .dump();
}

std::filesystem::path folderAt(std::string_view repository, const std::filesystem::path& chart) {
    constexpr std::string_view scheme = "file://";
    return repository.starts_with(scheme) ? chart / repository.substr(scheme.size())
                                          : std::filesystem::path();
}

bool isStandInService(const manifest::ManifestObject& object) {
    return api::Located{object.json}
        .at("metadata.labels")
        .value.contains(application::missingChartLabel);
}

} // namespace

std::vector<Dependency> missingDependenciesOf(const std::filesystem::path& chart) {
    const std::set<std::string> fetched = fetchedChartsOf(chart);
    std::vector<Dependency> missing;
    for (const char* file : {"Chart.yaml", "requirements.yaml"}) {
        const auto text = platform::readPlainFile((chart / file).string(), largestChart);
        base::Warnings unheard;
        const auto read =
            manifest::parseYaml(text ? *text : "", {}, manifest::YamlRoot::Map, &unheard);
        if (!read || read->empty()) continue;

        for (const api::Located& each : api::Located{read->front().json}.all("dependencies")) {
            const std::string name = each.text("name");
            // The name becomes that of a folder.
            const bool isPlain = api::dns1123LabelErrors(base::lowerCase(name)).empty();
            if (isPlain && !fetched.contains(name) &&
                !base::findBy(missing, &Dependency::name, name))
                missing.push_back(
                    {name, each.text("version"), folderAt(each.text("repository"), chart)});
        }
    }
    return missing;
}

std::vector<Dependency> addNeighbours(std::vector<Dependency> missing,
                                      const std::filesystem::path& root,
                                      const std::filesystem::path& copy) {
    std::erase_if(missing, [&](const Dependency& each) {
        const bool isNeighbour = !each.folder.empty() && !leavesFolder(each.folder, root) &&
                                 chartName(each.folder) == each.name &&
                                 checkChartLinks(platform::realPath(each.folder));
        return isNeighbour && copyAsServed(platform::realPath(each.folder), copy, each.name);
    });
    return missing;
}

bool addStandIns(const std::vector<Dependency>& missing, const std::filesystem::path& chart) {
    return std::ranges::all_of(missing, [&](const Dependency& each) {
        const std::filesystem::path folder = chart / "charts" / each.name;
        const auto write = [&](const char* file, const std::string& text) {
            return platform::replaceFile((folder / file).string(), text, {.sync = false}).ok();
        };
        std::error_code failed;
        std::filesystem::create_directories(folder / "templates", failed);

        const base::Json about{
            {"apiVersion", "v2"}, {"name", each.name}, {"version", versionWithin(each.version)}};
        const bool isLibrary = base::isListed(each.name, "common library");
        return write("Chart.yaml", about.dump()) &&
               (isLibrary || write("templates/service.yaml", serviceTemplate()));
    });
}

std::vector<manifest::ManifestObject>
withoutIdleStandIns(std::vector<manifest::ManifestObject> objects) {
    if (std::ranges::none_of(objects, isStandInService)) return objects;

    const auto graph = graphOfObjects(objects);
    std::erase_if(objects, [&](const manifest::ManifestObject& object) {
        const auto hasLongerName = [&](const application::Problem& problem) {
            return problem.kind == application::Problem::Kind::Service &&
                   problem.target.name.starts_with(api::idOf(object.json).name + '-');
        };
        return isStandInService(object) && std::ranges::any_of(graph->problems, hasLongerName);
    });
    return objects;
}

bool onlyWrapsTool(const std::vector<manifest::ManifestObject>& objects) {
    const auto isPart = [](const manifest::ManifestObject& object) {
        const api::ObjectId id = api::idOf(object.json);
        return isStandInService(object) ? !application::productIn(id.name).empty()
                                        : api::info(id.kind).hasPods();
    };
    return std::ranges::count_if(objects, isStandInService) == 1 &&
           std::ranges::none_of(objects, isPart);
}

} // namespace maqueta::app
