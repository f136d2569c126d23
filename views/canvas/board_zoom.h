// The words of an application's board keep their size on screen, so a scene that zooms lays its
// board out with larger words. This class finds their size, and the width of the units.
#pragma once

#include <QRectF>

namespace maqueta::views {

class CanvasScene;

class BoardZoom {
public:
    explicit BoardZoom(CanvasScene& scene) : scene_(scene) {}

    // Call it after the scene's look has changed.
    void follow();
    // Sets the scene's scale, and returns what is to be in sight.
    QRectF fit(QSizeF room, double largest);
    void resetWidth() { wider_ = 1; }

    // Words are so much larger than the zoom would make them, and units so much wider than usual.
    double larger() const { return larger_; }
    double wider() const { return wider_; }
    double leastWords() const; // They never have less than this multiple of their usual size.

private:
    double wantedWords() const;

    CanvasScene& scene_;
    double larger_ = 1;
    double wider_ = 1;
};

} // namespace maqueta::views
