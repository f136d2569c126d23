// A placed note is a note in one layout: its boxes, lines and words as numbers. The window, the
// drawn exports and draw.io all read it.
#pragma once

#include "diagram/layout/layout.h"
#include "diagram/notes/things.h"

#include <string>
#include <vector>

namespace maqueta::diagram {

inline constexpr double noteWords = 13;  // The words of a note have this size at 100 %.
inline constexpr double noteLine = 1.35; // A line is so many times as high as its words.
inline constexpr double notePadding = 8; // The words keep this distance from their sheet's edge.
inline constexpr double usualSheetWidth = 210; // A text wraps here, unless it has a width.

struct PlacedNote {
    Note note;
    // A page cuts a frame into pieces where one box would take in other things, too.
    std::size_t piece = 0;
    Point from = {}; // The anchors stand here.
    Point to = {};
    Box frame = {}; // Only a frame has it.
    Road line = {}; // An arrow runs from tail to head, and stops at the edges of its things.
    Box sheet = {}; // The words stand on it. An arrow or a frame without words has none.
    std::vector<std::string> lines = {}; // They are the text, wrapped, and then the remark.
    std::size_t remarkFrom = 0;          // The remark begins at this line.
    std::string remark = {};             // It says which thing is away.
    Road leader = {}; // It leads from a sheet that stands apart to what the words are about.
    // Where the leader would be long or cross something, its two ends wear this number instead.
    int number = 0;

    Box bounds() const;
};

// A sheet is so much wider than at 100 % when its words have the size `px`.
inline double sheetGrowth(double px) {
    return std::max(std::clamp(px / noteWords, 1.0, 1.5), 0.75 * px / noteWords);
}
// Returns the name under which an arrow holds on to a text.
std::string thingOf(const Note& note);
std::vector<std::string> thingsHeldBy(const Note& note);

// Places the notes of the layout's subject, for words of the size `px`. On paper
// a sheet moves to the nearest place where it covers nothing.
std::vector<PlacedNote> placeNotes(Things things, const LayoutOptions& options,
                                   double px = noteWords);
// It does the same, and costs nothing where the subject has no notes.
std::vector<PlacedNote> placeNotes(const cluster::Picture& picture, const Layout& layout,
                                   const LayoutOptions& options, double px = noteWords);

// Widens the layout's bounds until they hold the notes, and moves a legend below them.
void makeRoomForNotes(const cluster::Picture& picture, const LayoutOptions& options,
                      Layout& layout);

} // namespace maqueta::diagram
