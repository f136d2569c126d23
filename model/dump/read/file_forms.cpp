#include "dump/read/file_forms.h"

#include "base/bytes/archive.h"
#include "base/bytes/encoding.h"
#include "base/strings.h"
#include "dump/read/dump_reader.h"
#include "dump/read/etcd_file.h"

#include <algorithm>

namespace maqueta::dump::reading {
namespace {

bool startsWithAny(std::string_view text, std::initializer_list<std::string_view> starts) {
    return std::ranges::any_of(starts, [&](auto start) { return text.starts_with(start); });
}

// Only the first line with content counts, because prose may quote a manifest.
bool beginsAsDump(std::string_view text) {
    for (const std::string_view padded : base::wordsOf(text.substr(0, 8192), "\r\n")) {
        const std::string_view line = base::trimmed(padded);
        if (line.empty() || startsWithAny(line, {"#", "---", "$ ", "Warning: "})) continue;
        if (line == "[" || startsWithAny(line, {"{", "[{"}))
            return base::contains(text, "\"metadata\"") || base::contains(text, "\"apiVersion\"");
        return isErrorOfKubectl(line) ||
               startsWithAny(line.substr(line.starts_with("- ") ? 2 : 0),
                             {"apiVersion:", "kind:", "items:", "metadata:"});
    }
    return false;
}

} // namespace

std::string_view lastNameIn(std::string_view path) {
    return path.substr(path.find_last_of("/\\") + 1);
}

std::string extensionOf(std::string_view path) {
    const std::string name = base::lowerCase(lastNameIn(path));
    std::vector<std::string_view> parts = base::split(name, '.');
    if (base::isListed(parts.back(), "gz xz zst zstd")) parts.pop_back();
    return std::string(parts.size() < 2 || parts.front().empty() ? "" : parts.back());
}

bool isNamedAsText(std::string_view path) {
    return base::isAmong(extensionOf(path), {"json", "yaml", "yml"});
}

bool isArchive(std::string_view bytes) {
    // Zeros would pass for an empty tar.
    return !base::Decompressor(bytes, base::compressionOf(bytes)).next().starts_with('\0') &&
           base::ArchiveReader(bytes, {}).isArchive();
}

bool isOtherArchive(std::string_view bytes) {
    return startsWithAny(bytes, {"BZh", "7z\xbc\xaf", "Rar!", "PK\3\4"});
}

bool isErrorOfKubectl(std::string_view line) {
    return startsWithAny(line, {"Error from server", "error: ", "Unable to connect to the server",
                                "The connection to the server "});
}

bool mayHoldObjects(std::string_view path, std::string_view sample) {
    if (isNamedAsText(path) || isNamedAsDump(path)) return true;
    const std::string_view name = lastNameIn(path);
    if (name.starts_with('.') || name == "logs.txt" || base::contains(path, "podlogs"))
        return false;
    base::Decompressor content(sample, base::compressionOf(sample));
    const std::string_view bytes = content.next();
    std::string storage;
    const std::string_view text = base::asUtf8(bytes, storage);
    // Somebody may save a list as "dump.log". Programs log single objects.
    if (name.ends_with(".log") || base::contains(name, ".log."))
        return beginsAsDump(text) && (base::contains(text, "\nitems:") ||
                                      base::contains(text.substr(0, 200), "\"items\":"));
    return isEtcdFile(bytes) || isOtherArchive(bytes) || beginsAsDump(text) || isArchive(bytes) ||
           (bytes.empty() && content.isDamaged());
}

} // namespace maqueta::dump::reading
