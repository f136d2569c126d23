// Texts as programs save them, made into the UTF-8 that every reader of this program expects.
//
// Read are UTF-8 with or without a byte-order mark and UTF-16 of both byte orders, which is what
// `kubectl get ... > FILE` writes in Windows PowerShell 5. UTF-16 without a mark is known by its
// first character (YAML 1.2, section 5.2).
#pragma once

#include <string>
#include <string_view>

namespace maqueta::base {

// The text as UTF-8, without the mark: a part of `bytes` when that is UTF-8 already, else
// `storage`, which then holds it. What is no well-formed UTF-16 becomes no well-formed UTF-8, so
// that checkText() refuses it with its place.
std::string_view asUtf8(std::string_view bytes, std::string& storage);

// The same for a text that the caller owns.
std::string toUtf8(std::string bytes);

// Windows writes the names in a zip in its old code page, and does not say which. Of 850, 1252 and
// 866, this takes the first in which the name reads as words. UTF-8 stays as it is.
std::string fileNameAsUtf8(std::string_view name);

} // namespace maqueta::base
