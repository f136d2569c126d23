#include "app/console/own_inputs.h"

#include "app/platform/files.h"
#include "base/strings.h"
#include "manifest/folder.h"
#include "manifest/read_file.h"

#include <algorithm>

namespace maqueta::app {
namespace {

namespace fs = std::filesystem;

bool isSameFile(const fs::path& one, const fs::path& other) {
    std::error_code missing;
    return fs::equivalent(one, other, missing);
}

// A figure or a simulation that an earlier run wrote into the folder is none of its inputs.
bool isReadInFolders(const fs::path& file) {
    if (!manifest::endsIn(file, {".json"})) return manifest::endsIn(file, {".yaml", ".yml"});

    const auto text = manifest::readFile(file);
    return text && base::contains(*text, "\"apiVersion\"");
}

bool liesIn(const fs::path& file, const fs::path& folder) {
    const fs::path whole = platform::realPath(file);
    const fs::path root = platform::realPath(folder);
    return std::ranges::mismatch(root, whole).in1 == root.end();
}

bool replaces(const fs::path& output, const fs::path& input) {
    std::error_code missing;
    if (!fs::is_regular_file(output, missing)) return false;
    if (input == "-") return isSameFile(output, "/dev/stdin");
    // Chart.yaml and kustomization.yaml stand for their folders.
    if (manifest::kindBeginningWith(input) != manifest::FolderKind::Plain &&
        fs::exists(input, missing))
        return isSameFile(output, input) || replaces(output, fs::absolute(input).parent_path());
    if (!fs::is_directory(input, missing)) return isSameFile(output, input);

    return isReadInFolders(output) && liesIn(output, input);
}

} // namespace

base::Status checkInputsStay(const std::vector<std::string>& outputs,
                             std::span<const std::string> inputs) {
    for (const std::string& output : outputs)
        for (const std::string& input : inputs)
            if (replaces(output, input))
                return base::Error{.message = output + " is one of this command's inputs, and "
                                                       "would be replaced: choose another name"};
    return {};
}

} // namespace maqueta::app
