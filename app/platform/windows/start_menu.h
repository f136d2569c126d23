// The program's shortcut in one user's Start menu, and its file types in that user's part of the
// registry. No administrator is needed.
#pragma once

#include "base/result.h"

#include <string>
#include <vector>

namespace maqueta::platform {

struct FileType {
    std::string ending; // With the leading dot.
    std::string name;
    bool opens = false; // A double click starts the program with such a file.
};

bool windowsSpeaksSpanish();

// Returns whether the shortcut and the types lead to this copy of the program.
bool isInStartMenu(const std::vector<FileType>& types);
// An ending that another program has taken stays with it, and gets this one under "Open with".
base::Status addToStartMenu(const std::string& description, const std::vector<FileType>& types);
base::Status removeFromStartMenu(const std::vector<FileType>& types);

} // namespace maqueta::platform
