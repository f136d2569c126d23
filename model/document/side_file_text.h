// Reads and writes side files. What is written reads back as the same SideFile.
#pragma once

#include "application/figure/side_file.h"
#include "base/json.h"
#include "base/result.h"

namespace maqueta::document {

inline constexpr std::size_t largestSideFile = 256 << 10; // bytes

base::Result<application::SideFile> readSideFile(std::string_view yaml, const std::string& path);
base::Result<application::SideFile> sideFileFromJson(const base::Json& json);
base::Json sideFileToJson(const application::SideFile& file);
// `before` is the text that it replaces. If that is a side file, its comments and its order stay.
std::string sideFileText(const application::SideFile& file, const std::string& before = {});

} // namespace maqueta::document
