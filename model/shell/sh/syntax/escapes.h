// Backslashes mean nearly the same in $'...', in echo and in printf.
#pragma once

#include "shell/sh/syntax/tree.h"

namespace maqueta::shell::sh {

// In echo and in %b an octal number may have a 0 before its three digits, and \c ends the output.
enum class Escapes : std::uint8_t { Quote, Format, Echo };

// Appends what the escape at `at`, just behind a backslash, stands for, and moves beyond it.
// Returns false at a \c that ends the output.
bool appendEscape(std::string& to, std::string_view from, std::size_t& at, Escapes style,
                  Dialect dialect);
bool appendUnescaped(std::string& to, std::string_view from, Escapes style, Dialect dialect);

// Returns the text in single quotes, so that a shell reads it back.
std::string singleQuoted(std::string_view raw, Dialect dialect);
std::string quotedIfNeeded(std::string_view raw, Dialect dialect);

// Returns the value of a digit of any base up to 36, or more than that.
int digitValue(char digit);

} // namespace maqueta::shell::sh
