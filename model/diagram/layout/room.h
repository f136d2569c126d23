// Fits a layout into a Room, the space available on screen. Text has a minimum size, so a diagram
// cannot simply shrink. Instead its parts fold, that is, drop detail step by step until it fits.
#pragma once

#include "diagram/layout/geometry.h"

#include <algorithm>
#include <cstdint>
#include <functional>

namespace maqueta::diagram {

// Size of small text, in scene units.
inline constexpr double smallWords = 12;

// A layout without a Room leaves space for text of this size, as used on a projector.
inline constexpr double unfoldedWords = 17;

// Least enlargement of text on a projector.
inline constexpr double projectorWords = 1.34;

// How large text is drawn. Layouts and painters both use it, so they agree.
struct Lettering {
    double smallest = 12; // Least text size, in pixels.
    double factor = 1;    // Enlargement for a projector.
    double letters = 1;   // The user's text size setting, as a factor.

    // Returns the size, in scene units, at which to draw text of the nominal size `wanted`. `scale`
    // is in pixels per scene unit.
    double px(double wanted, double scale) const {
        return std::max(usual(wanted, scale) * lettersThatFit(scale), smallest / scale);
    }
    // Returns `letters`, limited so that names still fit on cards. Zooming in raises the limit.
    double lettersThatFit(double scale) const {
        constexpr double largest = 23;
        return std::min(letters, std::max(1.0, largest / usual(smallWords, scale)));
    }
    double usual(double wanted, double scale) const {
        return std::max(wanted * factor, smallest / scale);
    }
    friend bool operator==(const Lettering&, const Lettering&) = default;
};

// The space available to a diagram. An empty Room sets no limit, so nothing is folded.
struct Room {
    double w = 0, h = 0; // In pixels.
    double largestScale = 1;
    Lettering lettering = {};
    bool buttons = false;   // A window lays its buttons over the picture.
    bool addWorker = false; // The row of workers ends with a button.

    bool empty() const { return w <= 0 || h <= 0; }
    double readableWords() const { return 15 * lettering.letters; }   // Pixels, for a class.
    double largestWords() const { return largestScale * smallWords; } // In pixels.
    friend bool operator==(const Room&, const Room&) = default;
};

// Each step makes a part of the diagram lower. Names, ready counts and problems stay until the last
// one.
enum class Fold : std::uint8_t {
    None,
    Low,  // Graphics and bars become words.
    Line, // Each workload, Service and workload on a worker has one line.
    Least // Items that do not fit are only counted, and workers become tiles.
};

// The scale and folds that fitFor() chose.
struct Fit {
    double scale = 1;
    double words = smallWords; // Size of small text at that scale, in scene units.
    Fold band = Fold::None;    // For what stands above the network.
    Fold workers = Fold::None;
    bool legend = true;
    bool isCrowded = false; // No fold was enough, so fewer workers than usual become tiles.
    friend bool operator==(const Fit&, const Fit&) = default;
};

// Converts a card's position between the simulation file (`kept`), which assumes cards of the usual
// size, and the current layout (`shown`). Positions scale with the cards, so separate cards stay
// separate. A card that the user has not moved takes its cell, and may end up under a moved card.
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

// How well a layout fits, from worst to best.
enum class Fitting : std::uint8_t { TooHigh, CutsNames, SmallPods, Whole };

// Returns the least folding that fits, at the largest scale that keeps names whole and pods large.
// If nothing fits, returns the lowest layout with legible text, and the view scrolls.
Fit fitFor(const Room& room, const std::function<Fitting(const Fit&)>& tryOut);

// Returns an unfolded Fit in which small text is `pixels` high.
Fit fitOfText(const Lettering& lettering, double pixels);

} // namespace maqueta::diagram
