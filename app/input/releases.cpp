#include "app/input/releases.h"

#include "api/validation/name_rules.h"
#include "api/view/manifests.h"
#include "app/input/links.h"
#include "app/input/side_folders.h"
#include "app/platform/files.h"
#include "application/figure/tiers.h"
#include "base/strings.h"
#include "manifest/read_file.h"
#include "yaml/yaml.h"

#include <algorithm>
#include <set>

namespace maqueta::app {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t largestValues = 256 << 10; // bytes
constexpr std::size_t mostReleases = 40;

// Returns null unless the file is a map with an image.
base::Json valuesIn(const fs::path& file) {
    std::error_code ignored;
    if (!manifest::endsIn(file, {".yaml", ".yml"}) || fs::is_symlink(file, ignored)) return {};

    const auto text = platform::readPlainFile(file.string(), largestValues);
    if (!text || !text->contains("image")) return {};

    base::Warnings unheard;
    const auto read = manifest::parseYaml(*text, {}, manifest::YamlRoot::Map, &unheard);
    return read && read->size() == 1 ? read->front().json : base::Json();
}

std::string programIn(const base::Json& values) {
    for (const char* path : {"image.repository", "image.name", "image", "deployment.image"})
        if (const std::string image = api::Located{values}.text(path); !image.empty())
            return application::imageNameOf(image);
    return {};
}

// Returns the share of the keys that the chart knows.
double fitOf(const base::Json& values, const base::Json& defaults) {
    std::size_t known = 0;
    for (const auto& item : values.items()) known += defaults.contains(item.key()) ? 1U : 0U;
    return double(known) / double(values.size());
}

// "values-orders.yaml" and "orders/values-prod.yaml" both give "orders".
std::string releaseNameOf(const fs::path& file) {
    for (const fs::path& name : {file.stem(), file.parent_path().filename()}) {
        const std::string lower = base::lowerCase(name.string());
        std::vector<std::string_view> words = base::wordsOf(lower, "-_.");
        std::erase_if(words, [](std::string_view word) {
            return base::isListed(
                word, "dev helm local prod production qa stage staging test uat value values");
        });

        std::string release = base::joined(words, "-");
        if (api::dns1123LabelErrors(release).empty()) return release;
    }
    return {};
}

} // namespace

std::map<fs::path, std::vector<Release>> releasesOf(const std::vector<fs::path>& charts,
                                                    std::vector<fs::path> files) {
    constexpr double leastFit = 0.7;
    std::map<fs::path, base::Json> defaults;
    for (const fs::path& chart : charts) {
        defaults[chart] = valuesIn(chart / "values.yaml");

        std::error_code ignored;
        for (const fs::path& file : filesOfChart(chart, ignored))
            if (const fs::path first = *file.lexically_relative(chart).begin();
                !base::isListed(first.string(), "charts crds templates values.yaml"))
                files.push_back(file);
    }
    if (defaults.empty()) return {};
    std::ranges::sort(files);

    std::map<fs::path, std::vector<Release>> releases;
    std::map<fs::path, std::set<std::string>> programs;
    for (const fs::path& file : files) {
        if (namesExamples(file.parent_path().filename().string())) continue;
        const base::Json values = valuesIn(file);
        const std::string program = programIn(values), name = releaseNameOf(file);
        if (program.empty() || name.empty()) continue;

        // A file in a chart's folder belongs to that chart, whatever its keys are.
        const auto fitTo = [&](const auto& chart) {
            const bool isInside = *file.lexically_relative(chart.first).begin() != "..";
            return isInside ? 2 : fitOf(values, chart.second);
        };
        const auto& chart = *std::ranges::max_element(defaults, {}, fitTo);
        if (fitTo(chart) < leastFit) continue;

        // The environments of a program give the same name, or have the same image.
        if (!base::findBy(releases[chart.first], &Release::name, name) &&
            programs[chart.first].insert(program).second)
            releases[chart.first].push_back({name, file});
    }

    std::erase_if(releases, [](const auto& chart) {
        return chart.second.size() < 2 || chart.second.size() > mostReleases;
    });
    return releases;
}

std::string releaseAskedFor(const std::vector<manifest::ManifestObject>& chart,
                            const std::set<std::string>& missing) {
    constexpr std::string_view usual = "release-name";
    std::set<std::string> releases;
    for (const manifest::ManifestObject& object : chart) {
        const api::ObjectId id = api::idOf(object.json);
        if (id.kind != "Service" || !id.name.starts_with(usual)) continue;

        // A store is often installed apart, and many programs have names with the other endings.
        const std::string end = id.name.substr(usual.size());
        if (!application::productIn(end).empty() || end.empty() ||
            base::isListed(end, "-api -server -service"))
            continue;

        for (const std::string& name : missing)
            if (name.ends_with(end)) releases.insert(name.substr(0, name.size() - end.size()));
    }
    return releases.size() == 1 && api::dns1123LabelErrors(*releases.begin()).empty()
               ? *releases.begin()
               : std::string();
}

} // namespace maqueta::app
