#include "application/figure/program_folders.h"

#include "api/view/manifests.h"
#include "application/figure/source_lines.h"
#include "application/figure/tiers.h"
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

bool isBelowTop(std::string_view folder) {
    return folder.contains('/');
}

} // namespace

void ProgramFolders::read(const std::string& path, std::string_view yaml) {
    const std::string around = folderAroundManifest(path);
    const bool hasWorkloads = yaml.contains("containers") && isBelowTop(around);
    if (!hasWorkloads && !isComposeFile(yaml)) return;

    base::Warnings unheard;
    const auto documents = manifest::parseYaml(yaml, path, manifest::YamlRoot::Map, &unheard);
    if (!documents) return;

    for (const manifest::YamlDocument& document : *documents) {
        const api::Located top{document.json};
        const ObjectId program = names_.named(top.text("metadata.name"));
        if (!api::containersOf(document.json).empty() && !program.empty()) add(around, program);

        const base::Json& services = top.at("services").value;
        if (!services.is_object()) continue;

        for (const auto& service : services.items())
            if (service.value().contains("build"))
                add(folderBuiltBy({service.value()}, path), names_.named(service.key()));
            else if (const std::string image = api::Located{service.value()}.text("image");
                     isImageOfStore(image))
                products_.emplace(service.key(), productIn(image));
    }
}

// `workload` is empty for a service of Compose that the manifests lack. Its folder then has no
// single owner.
void ProgramFolders::add(const std::string& folder, const ObjectId& workload) {
    if (isBelowTop(folder)) workloads_[folder].insert(workload);
}

ObjectId ProgramFolders::ownerOf(std::string_view path) const {
    ObjectId named = names_.ownerOf(path);
    while (path.contains('/')) {
        path = path.substr(0, path.rfind('/'));
        const auto found = workloads_.find(path);
        if (found == workloads_.end()) continue;

        const ObjectId built = names_.onlyOf(found->second, true);
        const bool isOnlyAlike = !built.empty() && !base::isAmong(built, names_.twinsOf(named)) &&
                                 names_.ownerOf(std::string(path) + '/') == named;
        return named.empty() || isOnlyAlike ? built : named;
    }
    return named;
}

std::string_view ProgramFolders::productOfService(std::string_view name) const {
    const auto found = products_.find(name);
    return found == products_.end() ? std::string_view() : found->second;
}

} // namespace maqueta::application
