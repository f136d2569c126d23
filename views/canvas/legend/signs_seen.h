// This tells which signs of the table (sign_table.h) are on a picture.
#pragma once

#include <string>
#include <vector>

namespace maqueta::views {

class CanvasScene;

// Returns their keys. What is wrong comes first, then what is changing, then what is always there.
std::vector<std::string> signsSeen(const CanvasScene& scene);

} // namespace maqueta::views
