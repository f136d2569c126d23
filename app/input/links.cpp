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

std::vector<fs::path> filesOfChart(const fs::path& chart, std::error_code& failed) {
    const auto rules = platform::readPlainFile((chart / ".helmignore").string(), largestChart);
    // Only plain names count, and none beside a negation: helm must not read what is left out here.
    std::vector<std::string_view> ignored;
    if (rules && !base::contains(*rules, '!'))
        for (const std::string_view line : base::wordsOf(*rules, "\r\n"))
            if (line.find_first_of("#*?[\\") == std::string_view::npos)
                ignored.push_back(base::trimmed(line));
    std::vector<fs::path> files;
    constexpr std::size_t mostFiles = 100'000; // Links may lead in a circle.
    for (fs::recursive_directory_iterator
             at(chart, fs::directory_options::follow_directory_symlink, failed),
         end;
         !failed && at != end; at.increment(failed)) {
        const std::string name = at->path().filename().string();
        std::error_code unknown;
        const bool skips = base::isAmong(name, ignored) ||
                           (at->is_directory(unknown) && base::isAmong(name + '/', ignored));
        if (!skips) files.push_back(at->path());
        if (skips || leavesFolder(at->path(), chart)) at.disable_recursion_pending();
        if (files.size() < mostFiles) continue;
        failed = std::make_error_code(std::errc::too_many_symbolic_link_levels);
        break;
    }
    return files;
}

base::Status checkChartLinks(const fs::path& chart) {
    std::uint64_t unpacked = 0;
    const auto checkPacked = [&](const fs::path& file) {
        const auto bytes = platform::readPlainFile(file.string(), largestChart);
        return bytes ? checkPackedLinks(file.string(), *bytes, unpacked) : base::Status();
    };
    std::error_code failed;
    if (!fs::is_directory(chart, failed)) return checkPacked(chart);
    for (const fs::path& file : filesOfChart(chart, failed)) {
        if (leavesFolder(file, chart)) return linkRefusal(file);
        if (file.extension() != ".tgz") continue;
        if (base::Status packed = checkPacked(file); !packed) return packed;
    }
    if (!failed) return {};
    return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot read the folder")}, failed.value(),
                             chart.string());
}

} // namespace maqueta::app
