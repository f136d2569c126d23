// All output of the command line goes through here. Names, images and messages come from people's
// files, and a terminal would obey an escape sequence in them.
#pragma once

#include "base/json.h"

#include <cstdio>
#include <string>
#include <string_view>

// To MinGW, "printf" names the formats of an old runtime, which lacks %zu.
#ifdef __MINGW32__
#define MAQUETA_PRINTF gnu_printf
#else
#define MAQUETA_PRINTF printf
#endif

namespace maqueta::app {

// Like fprintf, but control characters other than line break and tab are made visible.
[[gnu::format(MAQUETA_PRINTF, 2, 3)]] void print(std::FILE* to, const char* format, ...);
// On standard output, with a line break. An indent of -1 makes one line.
void printJson(const base::Json& json, int indent = 2);

// For a text that must stay on one line: line breaks and tabs are made visible too.
std::string oneLine(std::string_view text);

} // namespace maqueta::app
