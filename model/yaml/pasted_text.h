// Manifests are often copied from a web page or a chat, and bring things along that a parser can
// only describe by their effect: the fence of a Markdown code block, no-break spaces.
#pragma once

#include "base/result.h"
#include "base/utf8.h"

#include <functional>
#include <string>
#include <string_view>

namespace maqueta::manifest {

inline constexpr std::string_view noBreakSpace = "\xc2\xa0";

base::Error noBreakSpaceAt(const std::string& file, base::TextPlace place);

// Names the cause of `error` where it is one of those, and else returns `error`. `read` reads a
// corrected text: a no-break space is blamed only when the error goes with it.
base::Error causeInPastedText(std::string_view text, const base::Error& error,
                              const std::function<base::Status(std::string)>& read);

} // namespace maqueta::manifest
