#include "app/input/manifests.h"

#include "app/console/output.h"
#include "app/input/built_in_files.h"
#include "app/input/programs.h"
#include "app/platform/paths.h"
#include "manifest/chart_hooks.h"
#include "manifest/folder.h"

#include <cstdio>
#include <iterator>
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

Builder builderFor(FolderKind kind) {
    if (kind == FolderKind::HelmChart)
        // As `helm install` would apply it to a cluster of this version, its tests left out.
        return {
            {"helm", "template", "--include-crds", "--skip-tests", "--kube-version", "1.32.0"},
            {MAQUETA_TEXT("Refusals", "this is a Helm chart, and helm is not installed: install "
                                      "it (helm.sh/docs/intro/install), or apply what "
                                      "\"helm template\" prints elsewhere")}};
    return {{"kubectl", "kustomize"},
            {MAQUETA_TEXT("Refusals", "this is a kustomization, and kubectl is not installed: "
                                      "install it (kubernetes.io/docs/tasks/tools), or apply what "
                                      "\"kubectl kustomize\" prints elsewhere")}};
}

base::Result<std::string> build(const fs::path& folder, FolderKind kind, std::stop_token stop,
                                std::chrono::milliseconds longest) {
    Builder builder = builderFor(kind);
    const std::string program = builder.words[0] + " " + builder.words[1];
    const auto refused = [&](Sentence why) {
        return base::refusal(std::move(why), folder.string());
    };
    // The whole path: a name that begins with "-" is no option then, and none is an address.
    builder.words.push_back(platform::wholePath(folder.string()));
    if (!platform::isWholePath(builder.words.back()))
        return refused({MAQUETA_TEXT("Refusals", "no such file or folder")});
    base::Result<platform::ChildOutput> child =
        platform::runChild(builder.words, longest, std::move(stop));
    if (!child) return child.error();
    if (auto failure = failureOf(*child, program, builder.missing, longest))
        return refused(*std::move(failure));
    return std::move(child->out);
}

// The folder that a path means, when another program has to build it: the folder itself, or the
// file that it begins with.
std::pair<fs::path, FolderKind> toBuild(const fs::path& path) {
    std::error_code ignored;
    if (fs::is_directory(path, ignored)) return {path, manifest::folderKind(path)};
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

} // namespace

base::Result<Objects> readInput(const std::vector<fs::path>& paths, base::Warnings& warnings,
                                std::stop_token stop, std::chrono::milliseconds longest) {
    Objects all;
    for (const fs::path& path : paths) {
        const auto [folder, kind] = toBuild(path);
        base::Result<Objects> objects = Objects();
        if (namesExample(path)) {
            objects = readExample(path.string(), warnings);
        } else if (kind == FolderKind::Plain) {
            objects = manifest::readManifests(path, &warnings);
        } else {
            const base::Result<std::string> text = build(folder, kind, stop, longest);
            if (!text) return text.error();
            // Line numbers refer to the program's output, which the user can reproduce.
            const auto& words = builderFor(kind).words;
            const std::string name = folder.string() + " (" + words[0] + " " + words[1] + ")";
            objects = manifest::readManifestText(*text, name, &warnings);
            if (objects && kind == FolderKind::HelmChart)
                objects = manifest::asInstalled(std::move(*objects));
            if (objects && objects->empty())
                return base::refusal({MAQUETA_TEXT("Refusals", "no manifest found")},
                                     folder.string());
        }
        if (!objects) return objects;
        std::move(objects->begin(), objects->end(), std::back_inserter(all));
    }
    return manifest::withoutReplaced(std::move(all));
}

void printWarnings(const base::Warnings& warnings) {
    for (base::Error warning : warnings) {
        warning.message = "warning: " + warning.message;
        print(stderr, "%s\n", warning.text().c_str());
    }
}

} // namespace maqueta::app
