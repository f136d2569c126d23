// Fits a panel into its room. Code never wraps or shrinks, so what does not fit is left out, and
// the marked lines go last.
#pragma once

#include "code/code.h"

namespace maqueta::code {

struct ShownLine {
    std::size_t number = 0; // From 1.
    std::string text;
    bool isMarked = false;
    bool hidesMore = false; // Its block has lines that are not shown.
};

struct Excerpt {
    std::vector<ShownLine> lines = {};
    std::size_t linesLeftOut = 0; // Those that a folded block stands for do not count.
    std::size_t columnsLeftOut = 0;
    bool onlyEmptyColumns = false; // All of those had nothing but <none>.
};

// Returns the index behind the last line of YAML that belongs to the line `first`.
std::size_t endOfBlock(const std::vector<std::string>& lines, std::size_t first);

Excerpt foldedManifest(const Panel& manifest, std::size_t mostLines);
// A table loses its empty columns first, and then those at its right.
Excerpt fittedOutput(const Panel& command, std::size_t mostLines, std::size_t mostCharacters);

} // namespace maqueta::code
