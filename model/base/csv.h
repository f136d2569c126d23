// Text for CSV files that people open in a spreadsheet.
#pragma once

#include <string>

namespace maqueta::base {

// Without it, some spreadsheets do not read a file as UTF-8.
inline constexpr const char* csvByteOrderMark = "\xEF\xBB\xBF";

// Quotes the text so that it cannot become a formula.
std::string csvCell(const std::string& text);

} // namespace maqueta::base
