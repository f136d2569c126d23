// A layout is made for the room in which it is shown. Words keep their size on screen, so a picture
// that has little room cannot just shrink: its parts fold, step by step, until it fits.
#pragma once

#include "diagram/layout/geometry.h"

#include <algorithm>
#include <cstdint>
#include <functional>

namespace maqueta::diagram {

// Size of small text, in scene units.
inline constexpr double smallWords = 12;

// A picture without a room keeps space for words of this size, which a projector shows.
inline constexpr double unfoldedWords = 17;

// How large text is drawn. Layouts and painters both use it, so they agree.
struct Lettering {
    double smallest = 12; // Least text size, in pixels.
    double factor = 1;    // Enlargement for a projector.
    double letters = 1;   // The user's text size setting, as a factor.

    // Returns scene units for words that were made `wanted` large, at `scale` pixels a unit.
    double px(double wanted, double scale) const {
        return std::max(usual(wanted, scale) * lettersThatFit(scale), smallest / scale);
    }
    // Letters grow only as far as cards keep their names. Zooming in makes room for more.
    double lettersThatFit(double scale) const {
        constexpr double largest = 23;
        return std::min(letters, std::max(1.0, largest / usual(smallWords, scale)));
    }
    double usual(double wanted, double scale) const {
        return std::max(wanted * factor, smallest / scale);
    }
    friend bool operator==(const Lettering&, const Lettering&) = default;
};

// A room without a size lets the picture take what it needs, unfolded.
struct Room {
    double w = 0, h = 0; // In pixels.
    double largestScale = 1;
    Lettering lettering = {};
    bool buttons = false;   // A window lays its buttons over the picture.
    bool addWorker = false; // The row of workers ends with a button.

    bool empty() const { return w <= 0 || h <= 0; }
    friend bool operator==(const Room&, const Room&) = default;
};

// Each step makes a part of the diagram lower. Names, ready counts and problems stay until the last
// one.
enum class Fold : std::uint8_t {
    None,
    Low,  // Graphics and bars become words.
    Line, // Each workload, Service and workload on a worker has one line.
    Least // What finds no room is counted, and workers become tiles.
};

// The scale and folds that fitFor() chose.
struct Fit {
    double scale = 1;
    double words = smallWords; // Size of small text at that scale, in scene units.
    Fold band = Fold::None;    // For what stands above the network.
    Fold workers = Fold::None;
    bool legend = true;
    friend bool operator==(const Fit&, const Fit&) = default;
};

// A simulation file stores a card's position as it is among cards of the usual size. In a room
// cards have other sizes and their positions stretch with them, so cards that stood apart stay
// apart. Cards that the user has not moved take their cells, and may end up under a moved one.
struct Stretch {
    struct Rows {
        double width = 1;
        double top = 1;           // The y of the first workers.
        Point pitch = {276, 182}; // Distance to the next column and row.
        friend bool operator==(const Rows&, const Rows&) = default;
    };
    Rows usual = {}, now = {};

    Point shown(Point kept, bool ofWorker) const;
    Point kept(Point shown, bool ofWorker) const {
        return Stretch{now, usual}.shown(shown, ofWorker);
    }
};

enum class Fitting : std::uint8_t { TooHigh, CutsNames, SmallPods, Whole };

// Returns the least folded picture that fits, at the largest scale that keeps its names whole and
// its pods large. Where none fits, it returns the lowest one whose words can still be read, and the
// view scrolls.
Fit fitFor(const Room& room, const std::function<Fitting(const Fit&)>& tryOut);

// Returns the scale at which small text gets so many pixels.
Fit fitOfText(const Lettering& lettering, double pixels);

} // namespace maqueta::diagram
