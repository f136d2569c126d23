// Gives a scene the board of the Application view that suits its zoom and its room.
//
// In a window, a large board is laid out on another thread. The scene shows the board before it
// until then, so the board may be older than the scene's picture.
#pragma once

#include "diagram/application/zoomed_board.h"

#include <QRectF>

#include <future>

namespace maqueta::views {

class CanvasScene;

class BoardZoom {
public:
    explicit BoardZoom(CanvasScene& scene) : scene_(scene) {}

    // Replaces the scene's layout, now or later.
    void layOut();
    // Adapts the text size to the zoom. Call it after the scene's look has changed.
    void follow();
    // Sets the scene's scale so that the board fits into `room`, which is in pixels. Returns the
    // rectangle of the scene that the view should show.
    QRectF fit(QSizeF room, double largest);
    // Call it when the scene begins or ceases to show a board.
    void reset();
    bool isArranging() const;
    bool isTooLargeToWaitFor() const;

    double wider() const { return wider_; }
    double leastWords() const; // The smallest text size, as a multiple of the usual one.

private:
    double wantedWords() const;

    diagram::ZoomedBoard current() const;
    void take(diagram::ZoomedBoard board);

    void fitBoard(const diagram::BoardRoom& room);
    QRectF fitLiveFigure(QSizeF room);

    void order();
    void dropOrders();
    void startNext();
    void arrive(const std::optional<diagram::BoardRoom>& room);

    CanvasScene& scene_;
    double larger_ = 1;
    double wider_ = 1;

    // The rest concerns large boards.
    struct Fitted {
        diagram::BoardRoom room;
        diagram::Box bounds;
        double scale = 1;
    };
    std::optional<Fitted> fitted_;
    bool isOutdated_ = false; // Since the work on `coming_` began.
    std::optional<diagram::BoardRoom> roomToFit_;
    bool isComingUnwanted_ = false;
    std::future<diagram::ZoomedBoard> coming_; // Its destructor waits for the thread.
};

} // namespace maqueta::views
