// These functions keep the program's shortcut in one person's Start menu, and its file types in
// that person's part of the registry. They need no administrator. Only Windows has them.
#pragma once

#include "base/result.h"

#include <string>
#include <vector>

namespace maqueta::platform {

struct FileType {
    std::string ending; // It begins with a dot.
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
