#include "app/input/folder_sources.h"

#include "api/codec/parts.h"
#include "app/input/links.h"
#include "app/platform/files.h"
#include "base/strings.h"
#include "manifest/folder.h"
#include "manifest/read_file.h"
#include "yaml/yaml.h"

#include <re2/re2.h>

namespace maqueta::app {
namespace {

// kustomize tries an entry as a URL or a Git repository first, even where such a file exists.
bool isRemoteAddress(const std::string& entry) {
    static const RE2 remote(R"((?i)^(git::|github\.com[/:]|[a-z][a-z0-9+.-]*://|[\w.-]+@))");
    return RE2::PartialMatch(entry, remote);
}

class SourceSearch {
public:
    base::Result<std::set<std::string>> run(const std::filesystem::path& folder) && {
        if (manifest::folderKind(folder) == manifest::FolderKind::HelmChart)
            inChart(folder);
        else
            inFolder(folder);

        if (failure_) return *failure_;
        return std::move(addresses_);
    }

    std::set<std::filesystem::path> pathsOf(const std::filesystem::path& kustomization) && {
        inFolder(kustomization);
        return std::move(visited_);
    }

private:
    // helm fetches what the schema of a chart's values refers to.
    void inChart(const std::filesystem::path& chart) {
        static const RE2 reference(R"x("\$ref"\s*:\s*"(https?:[^"]*)")x");
        std::error_code ignored;
        for (const std::filesystem::path& file : filesOfChart(chart, ignored)) {
            if (file.filename() != "values.schema.json") continue;
            const auto schema = platform::readPlainFile(file.string(), largestFile);
            if (!schema) continue;

            re2::StringPiece rest(*schema);
            for (std::string address; RE2::FindAndConsume(&rest, reference, &address);)
                addresses_.insert(address);
        }
    }

    void inFolder(const std::filesystem::path& folder) {
        // As kustomize does, this follows links before it reads "..".
        const std::filesystem::path real = platform::realPath(folder);
        if (real.empty() || !visited_.insert(real).second) return;

        for (const char* name : {"kustomization.yaml", "kustomization.yml", "Kustomization"})
            if (std::error_code ignored; std::filesystem::exists(real / name, ignored))
                inKustomization(real / name);
    }

    void inKustomization(const std::filesystem::path& file) {
        const auto text = manifest::readFile(file);
        const auto documents =
            text ? manifest::parseYaml(*text, file.string(), manifest::YamlRoot::Map)
                 : text.error();
        if (!documents) {
            failure_ = documents.error();
            return;
        }
        for (const manifest::YamlDocument& document : *documents)
            inValue(document.json, {}, file.parent_path());
    }

    // The configuration of a plugin may name files, too. Other manifests cannot.
    void inPlugins(const std::string& text, const std::filesystem::path& folder) {
        if (!base::contains(text, "builtin")) return;
        const auto documents = manifest::parseYaml(text, {}, manifest::YamlRoot::Map);
        if (!documents) return;

        for (const manifest::YamlDocument& document : *documents)
            if (api::codec::textAt(document.json, "apiVersion") == "builtin")
                inValue(document.json, {}, folder);
    }

    void inValue(const base::Json& value, const std::string& member,
                 const std::filesystem::path& folder) {
        if (value.is_structured())
            for (const auto& inner : value.items())
                inValue(inner.value(), value.is_array() ? member : base::lowerCase(inner.key()),
                        folder);
        if (!value.is_string() || !base::isListed(member, kustomizePathMembers)) return;

        // An entry of `files` may be KEY=PATH.
        const std::string text = value;
        inEntry(member == "files" ? text.substr(text.find('=') + 1) : text, folder);
    }

    void inEntry(const std::string& entry, const std::filesystem::path& folder) {
        if (base::contains(base::trimmed(entry), '\n')) return inPlugins(entry, folder);
        if (isRemoteAddress(entry)) {
            addresses_.insert(entry);
            return;
        }

        const std::filesystem::path path = folder / entry;
        if (std::error_code ignored; std::filesystem::is_directory(path, ignored))
            return inFolder(path);
        if (!visited_.insert(platform::realPath(path)).second) return;
        if (const auto text = platform::readPlainFile(path.string(), largestFile))
            inPlugins(*text, folder);
    }

    static constexpr std::size_t largestFile = 64 << 20; // bytes

    std::set<std::filesystem::path> visited_;
    std::set<std::string> addresses_;
    std::optional<base::Error> failure_;
};

} // namespace

base::Result<std::set<std::string>> remoteAddressesOf(const std::filesystem::path& folder) {
    return SourceSearch().run(folder);
}

std::vector<std::string> pathsBehind(const std::filesystem::path& input) {
    namespace fs = std::filesystem;
    // A link that leaves a chart is never read.
    if (manifest::folderKind(input) == manifest::FolderKind::HelmChart) return {};

    std::vector<std::string> paths;
    const auto addKustomization = [&](const fs::path& file) {
        if (manifest::kindBeginningWith(file) != manifest::FolderKind::Kustomization) return;
        for (const fs::path& path : SourceSearch().pathsOf(fs::absolute(file).parent_path()))
            paths.push_back(path.string());
    };

    addKustomization(input);
    std::error_code failed;
    for (fs::recursive_directory_iterator
             entry(input, fs::directory_options::skip_permission_denied, failed),
         end;
         !failed && entry != end; entry.increment(failed)) {
        if (std::error_code ignored; entry->is_symlink(ignored))
            paths.push_back(entry->path().string());
        addKustomization(entry->path());
    }
    return paths;
}

} // namespace maqueta::app
