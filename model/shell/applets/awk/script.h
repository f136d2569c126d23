// A parsed script of the small awk, which has no user-defined functions, no getline and no
// redirection.
#pragma once

#include "shell/applets/pattern.h"

namespace maqueta::shell::tools {

struct AwkNode {
    // An operator, a keyword or a function as the script spells it. "0" is a number, "\"" a text,
    // "//" an expression, "name" a variable or an element, " " a concatenation, and "++" an
    // assignment that gives the old value.
    std::string kind;
    std::vector<AwkNode> parts = {};
    std::string text = {};
    Pattern pattern = {};
};

struct AwkScript {
    AwkNode first{"{"}, eachLine{"{"}, last{"{"};
    bool readsInput = false;
};

// Returns nothing when the script is wrong or beyond this awk.
std::optional<AwkScript> readAwk(System& system, std::string_view source);

} // namespace maqueta::shell::tools
