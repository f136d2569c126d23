#pragma once

#include <QString>

#include <array>

namespace maqueta::views {

// What was done, the visits that were lost, and when visits and pods had recovered.
using WayRow = std::array<QString, 4>;

} // namespace maqueta::views
