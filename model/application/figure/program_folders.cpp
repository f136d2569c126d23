#include "application/figure/program_folders.h"

#include "api/view/manifests.h"
#include "application/figure/source_lines.h"
#include "base/strings.h"
#include "yaml/yaml.h"

namespace maqueta::application {
namespace {

// Returns the folder of a file, without "." and "..".
std::vector<std::string_view> foldersOf(std::string_view file) {
    std::vector<std::string_view> folders;
    for (const std::string_view name : base::wordsOf(file.substr(0, file.rfind('/')), "/"))
        if (name == ".." && !folders.empty())
            folders.pop_back();
        else if (name != ".")
            folders.push_back(name);
    return folders;
}

// A context is often the whole repository, and the Dockerfile then lies with the program.
std::string folderBuiltBy(const api::Located& service, const std::string& compose) {
    const api::Located build = service.at("build");
    const std::string context = build.value.is_string() ? build.text() : build.text("context");
    const std::string file = compose + "/../" + context + '/' + build.text("dockerfile");
    return base::joined(foldersOf(file), "/");
}

std::string folderAroundManifest(const std::string& path) {
    std::vector<std::string_view> folders = foldersOf(path);
    if (!folders.empty() && base::isListed(folders.back(), "deploy k8s kubernetes manifests"))
        folders.pop_back();
    return base::joined(folders, "/");
}

} // namespace

void ProgramFolders::read(const std::string& path, std::string_view yaml) {
    if (yaml.contains("apiVersion:") && yaml.contains("containers:")) {
        const std::size_t metadata = yaml.rfind("\nmetadata:", yaml.find("containers:"));
        const std::string_view own = yaml.substr(std::min(metadata, yaml.size()));
        return add(folderAroundManifest(path), names_.named(valueAfter(own, "  name:")));
    }
    if (!isComposeFile(yaml)) return;

    base::Warnings unheard;
    const auto documents = manifest::parseYaml(yaml, path, manifest::YamlRoot::Map, &unheard);
    if (!documents || documents->empty()) return;

    const base::Json& services = api::Located{documents->front().json}.at("services").value;
    for (const auto& service : services.items())
        if (services.is_object() && service.value().contains("build"))
            add(folderBuiltBy({service.value()}, path), names_.named(service.key()));
}

// A program that is no workload counts too: its folder is then not that of one alone.
void ProgramFolders::add(const std::string& folder, const ObjectId& workload) {
    const bool isBelowTop = folder.contains('/');
    if (isBelowTop) workloads_[folder].insert(workload);
}

ObjectId ProgramFolders::ownerOf(std::string_view path) const {
    while (path.contains('/')) {
        path = path.substr(0, path.rfind('/'));
        if (const auto found = workloads_.find(path); found != workloads_.end())
            return names_.onlyOf(found->second, true);
    }
    return {};
}

} // namespace maqueta::application
