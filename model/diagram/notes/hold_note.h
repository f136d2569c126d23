// Turns the user's gestures into notes, and decides what each note is attached to.
#pragma once

#include "diagram/notes/placed_note.h"

namespace maqueta::diagram {

// A handle by which a note is dragged.
struct Grip {
    enum class Kind : std::uint8_t {
        Whole,
        Tail,
        Head,
        Corner, // A corner of a frame.
        Width,  // The right edge of a text.
        Hold    // Attaches a text to the thing that this grip is dropped on.
    };
    Kind kind = Kind::Whole;
    Point at = {};
};

// Returns the grips besides Whole. The first lies where the note begins, and the last at its end.
std::vector<Grip> gripsOf(const PlacedNote& note);

// Returns the note after a grip has moved by `by`. An arrow's end holds on to the thing that it
// lies on, and a frame keeps what lies in it. The note was placed for words of the size `px`.
Note pullGrip(const PlacedNote& note, const Grip& grip, Point by, const Things& things, double px);

// Gives a new note its first place: beside the named things, from the first to the last of them, or
// around them. Where none of them is there, it stands at the point.
Note holdNewNote(Note note, const std::vector<std::string>& about, Point at, const Things& things);
// Gives a new arrow or frame the place that a person draws from one point to another.
Note holdDrawnNote(Note note, Point from, Point to, const Things& things);

} // namespace maqueta::diagram
