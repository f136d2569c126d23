#include "app/import/dump_files.h"

#include "app/platform/paths.h"
#include "dump/read/file_forms.h"
#include "dump/read/members.h"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>

namespace maqueta::app {
namespace {

namespace fs = std::filesystem;

struct DumpFile {
    std::string path;
    std::uintmax_t size = 0; // 0 for a pipe.
};

DumpFile dumpFileAt(const fs::path& path) {
    std::error_code unknown;
    const std::uintmax_t size = fs::file_size(path, unknown);
    return {path.string(), unknown ? 0 : size};
}

base::Result<std::string> bytesOfDump(const DumpFile& file, const std::function<bool()>& goesOn,
                                      std::size_t enough = SIZE_MAX) {
    const auto close = [](std::FILE* open) {
        if (open != stdin) std::fclose(open);
    };
    const std::unique_ptr<std::FILE, decltype(close)> open(
        file.path == "-" ? stdin : std::fopen(file.path.c_str(), "rb"), close);
    if (!open)
        return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot open")}, errno, file.path);
    std::string bytes;
    bytes.reserve(static_cast<std::size_t>(file.size));
    std::vector<char> chunk(std::size_t{64} << 10);
    while (const std::size_t size = std::fread(chunk.data(), 1, chunk.size(), open.get())) {
        if (bytes.size() + size > dump::mostDumpBytes) return dump::dumpTooLarge(file.path);
        if (!goesOn()) return dump::readingCancelled();
        bytes.append(chunk.data(), size);
        if (bytes.size() >= enough) break;
    }
    if (std::ferror(open.get()))
        return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot read")}, errno, file.path);
    return bytes;
}

base::Status listDumpFiles(const std::string& path, std::vector<DumpFile>& files,
                           dump::DumpReader& reader, const std::function<bool()>& goesOn) {
    std::error_code failed;
    if (path != "-" && fs::status(path, failed).type() == fs::file_type::not_found)
        return base::refusal({MAQUETA_TEXT("Refusals", "no such file or folder")}, path);
    if (path == "-" || !fs::is_directory(path, failed)) {
        files.push_back(dumpFileAt(path));
        return {};
    }
    const auto before = std::ssize(files);
    for (fs::recursive_directory_iterator at(path, fs::directory_options::skip_permission_denied,
                                             failed);
         !failed && at != fs::recursive_directory_iterator(); at.increment(failed)) {
        if (!goesOn()) return dump::readingCancelled();
        const std::string name = at->path().filename().string();
        const std::string whole = at->path().string();
        std::error_code why;
        if (platform::isHiddenName(name)) {
            at.disable_recursion_pending();
            reader.passOver(name);
        } else if (at->is_regular_file(why)) {
            const auto sample = bytesOfDump({whole}, goesOn, dump::reading::formSampleBytes);
            if (dump::reading::mayHoldObjects(whole, sample ? *sample : ""))
                files.push_back(dumpFileAt(at->path()));
            else if (sample)
                reader.passOver(name);
            else
                reader.addFlaw(sample.error());
        } else if (at->is_symlink(why) || !at->is_directory(why)) {
            reader.passOver(name);
        } else if (const fs::directory_iterator inside(at->path(), why); why) {
            reader.addFlaw(
                base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot read")}, why.value(), whole));
        }
    }
    if (failed)
        return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot read")}, failed.value(), path);
    std::stable_sort(files.begin() + before, files.end(),
                     [](const DumpFile& a, const DumpFile& b) { return a.path < b.path; });
    return {};
}

} // namespace

base::Result<dump::Reading> readDumpFiles(const std::vector<std::string>& paths,
                                          const dump::DumpReader::Progress& progress) {
    std::uintmax_t all = 0;
    std::uintmax_t done = 0;
    std::uintmax_t present = 0;
    const auto tell = [&](double part) {
        const double bytes = static_cast<double>(done) + part * static_cast<double>(present);
        return !progress || progress(all == 0 ? part : bytes / static_cast<double>(all));
    };
    const auto goesOn = [&] { return tell(0); };
    dump::DumpReader reader(tell);
    std::vector<DumpFile> files;
    for (const std::string& path : paths)
        if (const base::Status listed = listDumpFiles(path, files, reader, goesOn); !listed)
            return listed.error();
    for (const DumpFile& file : files)
        if ((all += file.size) > dump::mostDumpBytes) return dump::dumpTooLarge(file.path);
    for (const DumpFile& file : files) {
        done += std::exchange(present, file.size);
        const auto bytes = bytesOfDump(file, goesOn);
        if (!bytes) return bytes.error();
        if (const base::Status added = reader.add(file.path, *bytes); !added) return added.error();
    }
    return std::move(reader).finish();
}

bool isNode(const base::Json& object) {
    return object["kind"] == "Node" && object["apiVersion"] == "v1";
}

bool holdsCluster(const dump::Dump& dump) {
    return std::any_of(dump.objects.begin(), dump.objects.end(), [](const base::Json& object) {
        const base::Json* status = dump::reading::memberAt(object, {"status"});
        return isNode(object) && status && !status->empty();
    });
}

} // namespace maqueta::app
