// The Spanish of the model's sentences, for files. The window asks Qt, but commands that save a
// file have no Qt. Both read resources/translations/maqueta_es.ts.
#pragma once

#include <string>

namespace maqueta::story {

// Returns the pattern itself if it has no translation.
std::string spanishPattern(const char* pattern);

} // namespace maqueta::story
