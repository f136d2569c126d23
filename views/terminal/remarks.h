// A run is the same in every language, so the model's remarks in a terminal or a log are English
// (base::remark()). They are recognised by their patterns, and translated only for display.
#pragma once

#include <string>
#include <string_view>

namespace maqueta::views {

// Changes only what stands between "[model] " and the end of a line.
std::string withRemarksTranslated(std::string_view printed);

} // namespace maqueta::views
