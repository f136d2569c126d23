// A saved file has its stories in Spanish too, whichever language the program speaks.
#pragma once

#include <string>

namespace maqueta::app {

// A base::Translate. Any thread may call it.
std::string spanishPattern(const char* pattern);

} // namespace maqueta::app
