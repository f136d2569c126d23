// A sheet is one page of an export, laid out and ready to be drawn on any device.
#pragma once

#include "views/canvas/progress.h"

#include <QSizeF>

class QPainter;

namespace maqueta::views {

class Sheet {
public:
    virtual ~Sheet() = default;
    // It is empty when nothing of what was asked for is there.
    virtual QSizeF size() const = 0;
    // Draws from the origin on. Returns false when `progress` cancelled it.
    virtual bool draw(QPainter& painter, const Progress& progress) = 0;
};

} // namespace maqueta::views
