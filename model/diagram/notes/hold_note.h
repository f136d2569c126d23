// A person puts a note at a place. These functions say what it holds on to there.
#pragma once

#include "diagram/notes/things.h"

namespace maqueta::diagram {

// The text holds on to the named thing with the corner that faces it, so it grows away from it.
Note holdText(Note note, const Box& sheet, const std::string& thing, const Things& things);

// An end holds on to the thing that it lies on. On the ground it goes with the other end's thing,
// or else with the nearest.
Note holdArrow(Note note, Point tail, Point head, const Things& things);

// The frame keeps what lies in it. An empty one goes with the nearest thing.
Note holdFrame(Note note, const Box& box, const Things& things);

// Gives a new note its first place: beside the named things, from the first to the last of them, or
// around them. Where none of them is there, it stands at the point.
Note holdNewNote(Note note, const std::vector<std::string>& about, Point at, const Things& things);

} // namespace maqueta::diagram
