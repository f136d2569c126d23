// The background of the canvas, with the dots of its grid.
#pragma once

#include "views/style/drawing.h"

#include <QPixmap>

namespace maqueta::views {

class SceneBackground {
public:
    static void draw(QPainter& painter, const QRectF& rect, const Look& look);
    // In a window it keeps the pixels for as long as the view stands still.
    void drawCached(QPainter& painter, const QRectF& rect, const Look& look);

private:
    QPixmap pixels_;
    QRectF rect_;
    QTransform world_;
    Theme theme_ = Theme::Light;
};

} // namespace maqueta::views
