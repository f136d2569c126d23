// The content of a file that the person named.
#pragma once

#include "base/result.h"

#include <filesystem>
#include <initializer_list>
#include <string>
#include <string_view>

namespace maqueta::manifest {

// Files, pipes and devices alike, as UTF-8 without a byte-order mark (base/bytes/encoding.h); one
// whose name ends in .gz is unpacked. Refuses what is larger than 256 MiB.
base::Result<std::string> readFile(const std::filesystem::path& path);
base::Result<std::string> readStandardInput();

// Whether a file's name has one of these endings, such as ".yaml". Windows programs write them in
// capitals, too.
bool endsIn(const std::filesystem::path& file, std::initializer_list<std::string_view> endings);

} // namespace maqueta::manifest
