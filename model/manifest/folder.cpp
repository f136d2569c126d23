#include "manifest/folder.h"

#include "manifest/read_file.h"

#include <algorithm>
#include <string>
#include <system_error>

namespace maqueta::manifest {

namespace fs = std::filesystem;

namespace {

base::Status walk(const fs::path& folder, FolderFiles& found) {
    std::error_code failed;
    std::vector<fs::path> entries;
    for (fs::directory_iterator at(folder, failed), end; !failed && at != end; at.increment(failed))
        entries.push_back(at->path());
    if (failed)
        return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot read the folder")},
                                 failed.value(), folder.string());
    // Windows would compare paths in UTF-16, which has another order.
    std::ranges::sort(entries, {}, [](const fs::path& entry) { return entry.string(); });
    for (const fs::path& entry : entries) {
        if (entry.filename().string().starts_with('.')) continue;
        std::error_code ignored;
        // A link to a folder could lead in a circle.
        if (fs::is_directory(fs::symlink_status(entry, ignored))) {
            if (folderKind(entry) != FolderKind::Plain)
                found.passedOver.push_back(entry);
            else if (const base::Status walked = walk(entry, found); !walked)
                return walked;
        } else if (endsIn(entry, {".yaml", ".yml", ".json"}) && !fs::is_directory(entry, ignored)) {
            found.manifests.push_back(entry);
        }
    }
    return {};
}

} // namespace

FolderKind kindBeginningWith(const fs::path& file) {
    const std::string name = file.filename().string();
    if (name == "kustomization.yaml" || name == "kustomization.yml" || name == "Kustomization")
        return FolderKind::Kustomization;
    return name == "Chart.yaml" ? FolderKind::HelmChart : FolderKind::Plain;
}

FolderKind folderKind(const fs::path& folder) {
    std::error_code ignored;
    for (const char* name :
         {"kustomization.yaml", "kustomization.yml", "Kustomization", "Chart.yaml"})
        if (fs::is_regular_file(folder / name, ignored)) return kindBeginningWith(name);
    return FolderKind::Plain;
}

base::Result<FolderFiles> findManifests(const fs::path& folder) {
    if (folderKind(folder) != FolderKind::Plain)
        return FolderFiles{.manifests = {}, .passedOver = {folder}};
    return findManifestsBelow(folder);
}

base::Result<FolderFiles> findManifestsBelow(const fs::path& folder) {
    FolderFiles found;
    if (const base::Status walked = walk(folder, found); !walked) return walked.error();
    return found;
}

base::Error skippedFile(const std::string& file) {
    return base::refusal({MAQUETA_TEXT("Refusals", "skipped, because it holds no manifest")}, file);
}

base::Sentence mustBeBuilt(FolderKind kind) {
    if (kind == FolderKind::HelmChart)
        return {MAQUETA_TEXT("Refusals", "a Helm chart below the folder is passed over: name it "
                                         "itself, and helm template builds it")};
    return {MAQUETA_TEXT("Refusals", "a kustomization below the folder is passed over: name it "
                                     "itself, and kubectl kustomize builds it")};
}

} // namespace maqueta::manifest
