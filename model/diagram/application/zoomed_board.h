// Labels of the Application view keep their size on screen, so zooming out lays the board out again
// with larger text. This chooses that text size and the width of the cards, and lays the board out.
// It owns all that it reads, so a copy may work on another thread.
#pragma once

#include "diagram/layout/layout.h"

namespace maqueta::diagram {

// Sizes of text are multiples of the usual one.
struct BoardRoom {
    Point size; // In pixels.
    double words = 1;
    double leastWords = 1;
    double largestScale = 1;
    bool isOfWindow = false;
    bool scrolls = true; // An exported slide does not.

    friend bool operator==(const BoardRoom&, const BoardRoom&) = default;
};

struct ZoomedBoard {
    std::shared_ptr<const cluster::Picture> picture;
    std::shared_ptr<const application::Graph> graph;
    LayoutOptions options;

    double larger = 1; // The factor by which text is enlarged beyond the zoom.
    double wider = 1;  // The factor by which units are widened.
    double scale = 1;  // It is set by fitInto().
    Layout layout;     // The next layout keeps its places where it can.

    void layOut();
    // Needs a layout.
    void fitInto(const BoardRoom& room);

private:
    const Board& board() const;
    void layOutToFit(const BoardRoom& room);
    void unfoldAroundProblems(const BoardRoom& room);
    void keepTextReadable(const BoardRoom& room);
};

// The size of text changes in steps, so that a zoom seldom needs a layout.
double upToBoardStep(double larger);
double scaleToFit(const Box& box, Point room);

} // namespace maqueta::diagram
