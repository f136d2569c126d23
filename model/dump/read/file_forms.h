// Tells which files of a folder or an archive belong to a dump.
#pragma once

#include <string>
#include <string_view>

namespace maqueta::dump::reading {

// Enough of a file's beginning to tell its form. zstd unpacks only whole blocks, of up to 128 KiB.
inline constexpr std::size_t formSampleBytes = 160 << 10;

std::string_view lastNameIn(std::string_view path);
// In small letters, and not counting that of a compression. Empty for a hidden file.
std::string extensionOf(std::string_view path);
bool isNamedAsText(std::string_view path);
// A zip, or a tar that may be compressed.
bool isArchive(std::string_view bytes);
// bzip2, 7z, rar, or a zip.
bool isOtherArchive(std::string_view bytes);
bool isErrorOfKubectl(std::string_view line);

// The content decides, with two exceptions. A file that is named as JSON, YAML or an archive is
// read, so that damage shows. A log is not, because programs log what looks like objects.
bool mayHoldObjects(std::string_view path, std::string_view sample);

} // namespace maqueta::dump::reading
