// These functions turn a draft and its run into a lesson, and a lesson back into the two.
#pragma once

#include "lessons/recording/take.h"

namespace maqueta::lessons {

// A draft without an id gets none of `builtIn`, unless it changes that one under its own title.
// The error says what the draft lacks.
base::Result<Lesson> lessonOf(const Draft& draft, const Take& take,
                              const std::vector<std::string>& builtIn = {});

// An eye and an answer may show one part that the file writes in two ways. So Pin::written has the
// part of an answer under this key.
inline std::string keyOfAnswerPart(const std::string& part) {
    return "answer " + part;
}

struct Recording {
    document::Document run; // It has the solution's acts, too.
    Draft draft;
    sim::Time end; // Every pin and every act has come by then.
};
base::Result<Recording> draftOf(const Lesson& lesson, Stop stop = nullptr);

} // namespace maqueta::lessons
