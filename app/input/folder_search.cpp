#include "app/input/folder_search.h"

#include "app/input/side_folders.h"
#include "app/platform/files.h"
#include "application/figure/call_search.h"
#include "base/strings.h"
#include "manifest/read_file.h"

#include <algorithm>

namespace maqueta::app {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t mostSearchedEntries = 50'000, largestSearchedFile = 1 << 20,
                      mostSearchedBytes = 200 << 20;

bool isPassedOver(const fs::path& path, bool isFolder) {
    const std::string name = base::lowerCase(path.filename().string());
    if (isFolder)
        return name.starts_with('.') || namesTests(name) ||
               base::isListed(name, "alerting bench benchmarks dashboards dist doc docs "
                                    "node_modules obj target vendor venv");
    return base::isListed(base::lowerCase(path.extension().string()),
                          ".adoc .css .lock .log .map .md .rst .sum .svg") ||
           std::ranges::any_of(
               base::wordsOf("_test. .test. .spec. launchsettings. postman proxy.conf.js"),
               [&](std::string_view part) { return name.contains(part); });
}

std::vector<fs::path> filesToSearch(const fs::path& folder, const std::stop_token& stop,
                                    bool& isWhole) {
    std::vector<fs::path> files;
    std::error_code error, ignored;
    fs::recursive_directory_iterator at(folder, fs::directory_options::skip_permission_denied,
                                        error);
    for (std::size_t seen = 0;
         at != end(at) && seen < mostSearchedEntries && !stop.stop_requested();
         ++seen, at.increment(error)) {
        if (at->is_symlink(ignored) || isPassedOver(at->path(), at->is_directory(ignored)))
            at.disable_recursion_pending();
        else if (at->is_regular_file(ignored))
            files.push_back(at->path());
    }

    isWhole = !error && at == end(at);
    std::ranges::sort(files);
    return files;
}

} // namespace

FolderFinds searchForCalls(const fs::path& folder, const application::Graph& graph,
                           const std::stop_token& stop) {
    FolderFinds found;
    application::CallSearch search(graph);
    const std::vector<fs::path> files = filesToSearch(folder, stop, found.isWhole);

    std::size_t bytes = 0;
    const auto readEach = [&](bool onlyYaml, const auto& read) {
        bytes = found.files = 0;
        for (const fs::path& file : files) {
            if (stop.stop_requested() || bytes > mostSearchedBytes) break;
            if (onlyYaml && !manifest::endsIn(file, {".yaml", ".yml"})) continue;

            const auto text = platform::readPlainFile(file.string(), largestSearchedFile);
            bytes += text ? text->size() : 0;
            if (!text || base::contains(*text, '\0')) continue;

            ++found.files;
            const fs::path path = folder.filename() / file.lexically_relative(folder);
            std::invoke(read, search, base::validUtf8(path.generic_string()), *text);
        }
    };
    readEach(true, &application::CallSearch::readFirst);
    readEach(false, &application::CallSearch::read);

    found.calls = search.finds();
    found.denials = search.denials();
    found.isWhole = found.isWhole && bytes <= mostSearchedBytes &&
                    found.calls.size() < application::CallSearch::mostFinds;
    return found;
}

} // namespace maqueta::app
