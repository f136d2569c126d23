#include "app/input/helm.h"

#include "api/discovery.h"
#include "api/view/manifests.h"
#include "app/input/links.h"
#include "app/input/manifests.h"
#include "app/input/programs.h"
#include "app/platform/files.h"
#include "app/platform/paths.h"
#include "base/bytes/archive.h"
#include "base/strings.h"
#include "manifest/folder.h"
#include "manifest/manifest.h"
#include "manifest/read_file.h"
#include "yaml/yaml.h"

#include <re2/re2.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <set>

namespace maqueta::app {
namespace {

namespace fs = std::filesystem;

std::string chartYamlOf(fs::path path) {
    if (manifest::folderKind(path) == manifest::FolderKind::HelmChart) path /= "Chart.yaml";
    const bool packed = manifest::endsIn(path, {".tgz", ".gz"});
    if (!packed && path.filename() != "Chart.yaml") return {};
    const auto bytes = platform::readPlainFile(path.string(), largestChart);
    if (!bytes) return {};
    if (!packed) return *bytes;
    base::ArchiveReader archive(*bytes, [](std::uint64_t size) { return size < largestChart; });
    if (!archive.isArchive()) return {};
    while (const auto file = archive.nextFile())
        if (base::cut(file->path, '/').second == "Chart.yaml")
            return archive.readUpTo(largestChart);
    return {};
}

// Helm believes in every version that Kubernetes ever had, and no flag takes one away.
std::string withoutRemovedVersions(std::string text) {
    for (const std::string_view version : api::removedApiVersions())
        for (const char quote : {'"', '`'}) {
            const std::string question = std::string(".Has ") + quote;
            text = base::replaced(text, std::string(question).append(version) + quote,
                                  std::string(question).append("not-served") + quote);
        }
    return text;
}

// Turns `required "why" VALUE` into `default "unknown" VALUE`, and `fail WHY` into an empty text.
std::string withoutRequired(const std::string& text) {
    static const RE2 call(R"(\brequired\s+("(\\.|[^"\\])*"|`[^`]*`|\(printf[^()]*\)))");
    std::string lenient = text;
    RE2::GlobalReplace(&lenient, call, R"(default "unknown")");

    static const RE2 failure(R"((\{\{-?\s*|\{\{[^}]*\|\s*)fail\b)");
    RE2::GlobalReplace(&lenient, failure, R"(\1and "")");
    return lenient;
}

// A packed chart becomes a folder beside it, which helm reads alike.
bool copyChartFile(const std::string& bytes, const fs::path& to, std::uint64_t& room) {
    if (bytes.size() > room) return false;
    room -= bytes.size();
    std::error_code failed;
    fs::create_directories(to.parent_path(), failed);
    if (to.extension() != ".tgz" || to.parent_path().filename() != "charts")
        return platform::replaceFile(to.string(), withoutRemovedVersions(bytes), {.sync = false})
            .ok();
    base::ArchiveReader archive(bytes, [](std::uint64_t size) { return size < largestChart; });
    while (const auto file = archive.nextFile()) {
        const fs::path inner = fs::path(base::cut(file->path, '/').second).lexically_normal();
        if (inner.empty() || inner.has_root_path() || *inner.begin() == ".." ||
            !copyChartFile(archive.readUpTo(largestChart), to.parent_path() / to.stem() / inner,
                           room))
            return false;
    }
    return archive.isArchive() && archive.flaw() == base::ArchiveReader::Flaw::None;
}

// kustomize checks only the files that it reads itself.
base::Status checkKustomizedChart(const fs::path& chart) {
    std::error_code unknown;
    if (!fs::exists(chart / "Chart.yaml", unknown)) return {};
    fs::path above = chart.parent_path();
    while (above.has_relative_path() &&
           manifest::folderKind(above) != manifest::FolderKind::Kustomization)
        above = above.parent_path();
    if (above.has_relative_path() && leavesFolder(chart, above)) return linkRefusal(chart);
    return checkChartLinks(chart);
}

} // namespace

std::string chartName(const fs::path& path) {
    base::Warnings unheard;
    const auto read = manifest::parseYaml(chartYamlOf(path), {}, manifest::YamlRoot::Map, &unheard);
    return read && !read->empty() ? api::Located{read->front().json}.text("name") : "";
}

std::vector<std::string> helmTemplate(const InputOptions& options) {
    // A chart asks for "policy/v1" or for "policy/v1/PodDisruptionBudget".
    const api::Version cluster = options.version.value_or(api::newestVersion);
    std::set<std::string> served;
    for (const api::KindInfo& kind : api::kindsServedBy(cluster))
        for (const std::string& version : api::servedVersions(kind.kind))
            served.insert({version, version + "/" + std::string(kind.name)});
    std::vector<std::string> words{"helm",
                                   "template",
                                   "--kube-version=" + std::string(cluster.release().kubernetes),
                                   "--api-versions=" + base::joined(served, ","),
                                   "--include-crds",
                                   "--skip-tests"};
    // Without the flag, helm takes the namespace from the person's kubeconfig or environment.
    words.push_back("--namespace=" +
                    (options.targetNamespace.empty() ? "default" : options.targetNamespace));
    // helm reads this option as CSV, and would download what looks like an address.
    for (const std::string& file : options.values)
        words.push_back("--values=\"" + base::replaced(platform::wholePath(file), "\"", "\"\"") +
                        '"');
    for (const std::string& value : options.set) words.push_back("--set=" + value);
    for (const std::string& version : options.apiVersions)
        words.push_back("--api-versions=" + version);
    if (!options.release.empty()) words.push_back(options.release);
    return words;
}

bool needsRelease(std::string_view rendered, const std::string& name) {
    const RE2 address("(//|@|[= \"])" + RE2::QuoteMeta(name) +
                      R"(-[a-z0-9-]+(:\d\d|\.[a-z0-9-]+\.svc))");
    return rendered.contains("\n  name: release-name\n") ||
           (rendered.contains("\n  name: release-name-") &&
            RE2::PartialMatch({rendered.data(), rendered.size()}, address));
}

std::vector<std::string> apiVersionsOfCrds(std::string_view rendered) {
    constexpr std::string_view mark = "---\n# Source: ";
    std::vector<std::string> versions;
    for (std::size_t at = rendered.find(mark); at != std::string_view::npos;) {
        const std::size_t end = rendered.find(mark, at + 1);
        const std::string_view part = rendered.substr(at, end - at);
        const std::string_view source = base::cut(part.substr(mark.size()), '\n').first;
        at = end;
        if (!base::contains(source, "crds/") || base::contains(source, "templates/")) continue;
        const auto objects = manifest::readManifestText(part, {});
        if (!objects) continue;
        for (const manifest::ManifestObject& object : *objects)
            if (const auto custom = api::definedBy(object.json))
                for (const std::string& version : custom->versions) {
                    versions.push_back(custom->group + "/" + version);
                    versions.push_back(versions.back() + "/" + custom->kind);
                }
    }
    return versions;
}

bool hasRemovedVersion(std::string_view rendered) {
    return std::ranges::any_of(api::removedApiVersions(), [&](std::string_view version) {
        return base::contains(rendered, version);
    });
}

std::optional<fs::path> copyAsServed(const fs::path& chart, const fs::path& into,
                                     const std::string& name) {
    const fs::path copy = into / "charts" / name;
    std::uint64_t room = largestChart;
    const auto copyFile = [&](const fs::path& from, const fs::path& to) {
        const auto bytes = platform::readPlainFile(from.string(), largestChart);
        return bytes && copyChartFile(*bytes, to, room);
    };
    std::error_code failed;
    if (!fs::is_directory(chart, failed))
        return copyFile(chart, copy.string() + ".tgz") ? std::optional(copy) : std::nullopt;
    for (const fs::path& file : filesOfChart(chart, failed))
        if (!leavesFolder(file, chart) && fs::is_regular_file(file, failed) &&
            !copyFile(file, copy / file.lexically_relative(chart)))
            return std::nullopt;
    return failed ? std::nullopt : std::optional(copy);
}

std::vector<fs::path> valuesOfEnvironments(const fs::path& chart) {
    constexpr std::size_t mostTried = 4;
    std::vector<fs::path> files;
    std::error_code failed;
    for (fs::directory_iterator at(chart, failed); !failed && at != end(at); at.increment(failed))
        if (const std::string name = at->path().stem().string();
            name.starts_with("values") && name != "values" &&
            manifest::endsIn(at->path(), {".yaml", ".yml"}))
            files.push_back(at->path());

    std::ranges::sort(files, {}, [](const fs::path& file) {
        const std::string name = file.stem().string();
        return std::tuple(!name.contains("prod"), !name.contains("dev"), name.size(), name);
    });
    files.resize(std::min(files.size(), mostTried));
    return files;
}

bool fillRequiredValues(const fs::path& copy) {
    std::error_code failed;
    for (const fs::path& file : filesOfChart(copy, failed)) {
        if (!manifest::endsIn(file, {".yaml", ".yml", ".tpl", ".txt"})) continue;

        const auto text = platform::readPlainFile(file.string(), largestChart);
        if (text && !platform::replaceFile(file.string(), withoutRequired(*text), {.sync = false}))
            return false;
    }
    return !failed;
}

bool isCalledAsHelm(const std::vector<std::string>& words) {
    const char* home = std::getenv("HELM_DATA_HOME"); // kustomize sets it so.
    return home && std::string_view(home).ends_with("/.data") && !words.empty() &&
           base::isListed(words[0], "version template pull");
}

int answerAsHelm(const std::vector<std::string>& words) {
    if (words[0] == "version") return std::puts("v3.0.0"), success;
    std::vector<std::string> call{"helm"};
    call.insert(call.end(), words.begin(), words.end());
    for (const std::string& word : words)
        if (const base::Status links = checkKustomizedChart(word); !links)
            return complain(links.error(), workFailed);
    const auto child = platform::runChild(call, longestBuild, {}, {.sharesGroup = true});
    if (!child) return complain(child.error(), workFailed);
    if (const auto why = failureOf(*child, "helm", {"helm is not installed"}, longestBuild))
        return complain(base::refusal(*why), workFailed);
    std::fwrite(child->out.data(), 1, child->out.size(), stdout);
    return success;
}

} // namespace maqueta::app
