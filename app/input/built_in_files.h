// Files of the source tree that are compiled into the program.
// The build defines these functions: see maqueta_embed() in CMakeLists.txt.
#pragma once

#include <map>
#include <string_view>

namespace maqueta::app {

// Each returns the contents of its files by their names, such as "shop.yaml".
const std::map<std::string_view, std::string_view>& exampleFiles();
const std::map<std::string_view, std::string_view>& lessonFiles();
const std::map<std::string_view, std::string_view>& desktopFiles();

} // namespace maqueta::app
