// Reads and replaces whole files. Everything that leaves the program as a file goes through
// replaceFile(): documents, pictures, films, manifests, snapshots, copies for a crash.
#pragma once

#include "base/result.h"

#include <filesystem>
#include <string>
#include <string_view>

namespace maqueta::platform {

base::Result<std::string> readFile(const std::string& path, std::size_t most = std::string::npos);
// Refuses a file with more than `most` bytes, and all that is no file on a disk: a pipe may not
// end.
base::Result<std::string> readPlainFile(const std::string& path, std::size_t most);

struct Replacing {
    bool evenReadOnly = false; // the person was asked
    bool sync = true;          // so that it outlives a power cut, too
    bool secret = false;       // nobody else may read the new file, whoever could read the old one
};

// Completes a new file in the same folder, which then takes the place of the old one: whoever reads
// the file sees the old content or the new one, whatever happens meanwhile, and a failure leaves
// the old one as it was. A link stays a link: the file that it leads to is replaced. Permissions
// stay, and the owner where the system allows it. What is no file on a disk, such as a pipe, is
// written to directly. On Windows the new file keeps the access list, attributes and creation date.
// The rename is retried for a second, because virus scanners hold files open. ReplaceFileW() is
// avoided: it can fail with the old file gone. On macOS, which has no O_TMPFILE, a killed program
// leaves a hidden .maqueta-N.part.
base::Status replaceFile(const std::string& path, std::string_view content, const Replacing& how);
// An overload instead of a default argument, so that it can be passed as a function.
inline base::Status replaceFile(const std::string& path, std::string_view content) {
    return replaceFile(path, content, {});
}
// There is a file, and it is protected from writing: ask before it is replaced. Its folder may
// allow that all the same, and an administrator may always.
bool isReadOnly(const std::string& path);
// For comparing: resolves all links, which MinGW's std::filesystem does not see. Empty if there is
// no such file.
std::filesystem::path realPath(const std::filesystem::path& path);

} // namespace maqueta::platform
