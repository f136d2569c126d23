// A sheet is one page of an export, laid out and ready to be drawn on any device.
#pragma once

#include "views/canvas/progress.h"

#include <QRectF>
#include <QString>
#include <QTransform>

#include <vector>

class QPainter;

namespace maqueta::views {

class CanvasScene;

// The scene that a sheet draws, and where it stands on the sheet.
struct PlacedScene {
    const CanvasScene* scene = nullptr;
    QTransform toSheet = {};
};

// A part of the cluster on a sheet, with its text for screen readers.
struct SpokenPart {
    QString words;
    QRectF box;
    bool focused = false; // The frame asks to look at it.
};

class Sheet {
public:
    virtual ~Sheet() = default;
    // Empty when nothing of what was asked for is there.
    virtual QSizeF size() const = 0;
    // In its own units. Only a slide may have to go below its limit.
    virtual double smallestText() const { return 0; }
    // Draws from the origin on. Returns false when `progress` cancelled it.
    virtual bool draw(QPainter& painter, const Progress& progress) = 0;
    virtual PlacedScene placedScene() const { return {}; }
    // Returns the parts in the order in which one reads them. Only a sheet of the screen has any.
    virtual std::vector<SpokenPart> spoken() const { return {}; }
};

} // namespace maqueta::views
