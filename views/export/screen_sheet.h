// A screen sheet shows the scene as the window does, or a part of it, with the caption below.
#pragma once

#include "views/canvas/frame.h"
#include "views/export/picture_options.h"
#include "views/export/sheet.h"

#include <memory>

namespace maqueta::views {

inline constexpr QSize presentedSize{1280, 720}; // 13⅓ × 7½ inches, as slides usually are.
inline constexpr double presentedPixelRatio = 3; // Of its PNG, which then has 288 dpi.

diagram::LayoutOptions screenLayout(const Frame& frame, const PictureOptions& options);
std::unique_ptr<Sheet> screenSheet(const Frame& frame, const PictureOptions& options);

} // namespace maqueta::views
