// Fits the board of the Application view into its window. Labels keep their size on screen, so
// zooming out lays the board out again with larger text. This class chooses that text size, and the
// width of the cards.
#pragma once

#include <QRectF>

namespace maqueta::views {

class CanvasScene;

class BoardZoom {
public:
    explicit BoardZoom(CanvasScene& scene) : scene_(scene) {}

    // Adapts the text size to the zoom. Call it after the scene's look has changed.
    void follow();
    // Sets the scene's scale so that the board fits into `room`, which is in pixels. Returns the
    // rectangle of the scene that the view should show.
    QRectF fit(QSizeF room, double largest);
    void resetWidth() { wider_ = 1; }

    // The factor by which text is enlarged beyond the zoom, and the one by which units are widened.
    double larger() const { return larger_; }
    double wider() const { return wider_; }
    double leastWords() const; // The smallest text size, as a multiple of the usual one.

private:
    double wantedWords() const;
    void layOutToFit(QSizeF free, double words);
    void unfoldAroundProblems(double width);
    void keepTextReadable();
    QRectF fitLiveFigure(QSizeF room);

    CanvasScene& scene_;
    double larger_ = 1;
    double wider_ = 1;
};

} // namespace maqueta::views
