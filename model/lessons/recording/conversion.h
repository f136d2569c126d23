// Converts a draft and its run into a lesson, and back.
//
// lessonOf() escapes braces and replaces generated pods by {fields}. A pod that no field can find
// is written "web-…", and no sentence points at it. Actions are timed from the last marked beat
// before them, never from a message. A second marker at one beat is shown at the next message.
// Lease renewals and preconditions are dropped, so a run with a real controller can differ from its
// lesson.
//
// An opened lesson keeps its starting state, patterns, timings and {fields}; each is regenerated
// only when what it depends on changes. It keeps its id too, unless it is a built-in lesson with a
// new title.
#pragma once

#include "lessons/recording/take.h"

namespace maqueta::lessons {

// A draft without an id gets none of `builtIn`, unless it changes that one under its own title.
// The error says what the draft lacks.
base::Result<Lesson> lessonOf(const Draft& draft, const Take& take,
                              const std::vector<std::string>& builtIn = {});

// The key of an answer's part in Pin::written. It needs its own key, because `eye` and an answer
// may show the same part while the file spells them differently.
inline std::string keyOfAnswerPart(const std::string& part) {
    return "answer " + part;
}

struct Recording {
    document::Document run; // Includes the solution's actions.
    Draft draft;
    sim::Time end; // No marker or action comes later.
};
base::Result<Recording> draftOf(const Lesson& lesson, Stop stop = nullptr);

} // namespace maqueta::lessons
