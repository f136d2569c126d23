#include "app/import/cluster_import.h"

#include "app/import/context.h"
#include "app/import/dump_files.h"
#include "app/platform/paths.h"
#include "dump/import.h"

#include <algorithm>
#include <ctime>
#include <filesystem>

namespace maqueta::app {

std::string ClusterSource::name() const {
    if (paths.empty()) return base::validUtf8(context);
    if (paths.front() == "-") return "stdin";
    std::filesystem::path first = platform::wholePath(paths.front());
    if (!first.has_filename()) first = first.parent_path();
    const std::string more = paths.size() > 1 ? " +" + std::to_string(paths.size() - 1) : "";
    return base::validUtf8(first.filename().string()) + more;
}

base::Result<dump::Reading> readCluster(const ClusterSource& source,
                                        const dump::DumpReader::Progress& progress,
                                        const std::stop_token& stop,
                                        const platform::HearErrors& hear) {
    if (source.paths.empty()) return readContext(source.context, progress, stop, hear);
    return readDumpFiles(source.paths, progress);
}

base::Result<document::Document> documentOfCluster(dump::Reading reading,
                                                   const ClusterSource& source,
                                                   const dump::DumpReader::Progress& progress) {
    const std::vector<base::Json>& objects = reading.dump.objects;
    // kubectl's last error message says why a context gave no node.
    if (source.paths.empty() && !reading.warnings.empty())
        reading.flaws = {reading.warnings.back()};
    if (!reading.flaws.empty() && std::none_of(objects.begin(), objects.end(), isNode)) {
        const base::Sentence none{MAQUETA_TEXT("Import", "no node was found")};
        const base::Error& flaw = reading.flaws.front();
        return base::refusal({MAQUETA_TEXT("Refusals", "{what}; {hint}"),
                              {},
                              {{"what", flaw.sentence}, {"hint", none}}},
                             flaw.file, flaw.line, flaw.column);
    }
    const std::string now = sim::rfc3339(sim::fromUnixSeconds(std::time(nullptr)));
    return dump::importDump(std::move(reading.dump), {source.name(), now.substr(0, now.find('T')),
                                                      progress, source.version});
}

} // namespace maqueta::app
