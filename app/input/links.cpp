#include "app/input/links.h"

#include "app/input/helm.h"
#include "app/platform/files.h"
#include "base/bytes/archive.h"
#include "base/strings.h"
#include "base/utf8.h"

#include <algorithm>

namespace maqueta::app {
namespace {

namespace fs = std::filesystem;

bool liesBelow(const fs::path& path, const fs::path& folder) {
    return std::mismatch(folder.begin(), folder.end(), path.begin(), path.end()).first ==
           folder.end();
}

// helm reads such a link as an empty file, so nothing leaks from what lies beyond the limits.
base::Status checkPackedLinks(const std::string& name, const std::string& bytes,
                              std::uint64_t& unpacked, int depth = 0) {
    std::uint64_t counted = 0;
    base::ArchiveReader archive(bytes, [&](std::uint64_t size) {
        unpacked += size - std::exchange(counted, size);
        return unpacked < largestChart && depth < 8;
    });
    while (const auto file = archive.nextFile()) {
        if (!file->path.ends_with(".tgz")) continue;
        base::Status inner = checkPackedLinks(name + '/' + file->path,
                                              archive.readUpTo(largestChart), unpacked, depth + 1);
        if (!inner) return inner;
    }
    for (const auto& [path, target] : archive.links()) {
        const fs::path link = fs::path(base::validUtf8(path)).lexically_normal();
        if (!liesBelow((link.parent_path() / base::validUtf8(target)).lexically_normal(),
                       base::cut(link.generic_string(), '/').first))
            return linkRefusal(base::validUtf8(name) + '/' + link.string());
    }
    return {};
}

} // namespace

bool leavesFolder(const fs::path& path, const fs::path& folder) {
    const fs::path real = platform::realPath(folder);
    return real.empty() || !liesBelow(platform::realPath(path), real);
}

base::Error linkRefusal(const fs::path& link) {
    return base::refusal(
        {MAQUETA_TEXT("Refusals", "this link leaves the chart, and could copy a file of your "
                                  "computer: remove it, or put a copy in its place")},
        link.string());
}

base::Status checkChartLinks(const fs::path& chart) {
    std::uint64_t unpacked = 0;
    const auto checkPacked = [&](const fs::path& file) {
        const auto bytes = platform::readPlainFile(file.string(), largestChart);
        return bytes ? checkPackedLinks(file.string(), *bytes, unpacked) : base::Status();
    };
    std::error_code failed;
    if (!fs::is_directory(chart, failed)) return checkPacked(chart);
    // A linked folder that stays inside is visited under its own name.
    for (fs::recursive_directory_iterator at(chart, failed), end; !failed && at != end;
         at.increment(failed)) {
        if (leavesFolder(at->path(), chart)) return linkRefusal(at->path());
        if (at->path().extension() != ".tgz") continue;
        if (base::Status packed = checkPacked(at->path()); !packed) return packed;
    }
    if (!failed) return {};
    return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot read the folder")}, failed.value(),
                             chart.string());
}

} // namespace maqueta::app
