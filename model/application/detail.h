#pragma once

#include <cstdint>

namespace maqueta::application {

// How much a print layout shows of an application.
enum class Detail : std::uint8_t { Overview, Normal, Full };

} // namespace maqueta::application
