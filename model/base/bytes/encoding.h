// Texts as programs save them, made into the UTF-8 that every reader of this program expects.
#pragma once

#include <string>
#include <string_view>

namespace maqueta::base {

// Reads UTF-8, and UTF-16 with a byte-order mark, which `kubectl get ... > FILE` writes in Windows
// PowerShell 5. The result has no mark. It is a part of `bytes`, or else `storage` holds it. Other
// bytes stay as they are, so that checkText() refuses them.
std::string_view asUtf8(std::string_view bytes, std::string& storage);

// The same for a text that the caller owns.
std::string toUtf8(std::string bytes);

// A name in a zip is UTF-8, or else in code page 850, which Windows uses in western Europe.
// libarchive cannot do this: it needs iconv, which the program for Windows lacks, and it would also
// convert the UTF-8 of macOS, which leaves the flag out.
std::string fileNameAsUtf8(std::string_view name);

} // namespace maqueta::base
