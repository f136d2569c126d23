// A hand-in is a document whose `handIn` says whose work it is, and on which exercise. A student's
// saved work has the same, so that it opens in the exercise again. It claims no result.
#pragma once

#include "lessons/performance.h"

#include <map>

namespace maqueta::lessons {

inline constexpr int handInFormat = 1;
inline constexpr std::size_t longestName = 100; // It counts characters.

struct HandIn {
    std::string name;
    Lesson lesson;  // It is the class's copy. Grading takes only its id and its version from here.
    sim::Time turn; // The acts of the journal from this moment on are the student's.
    std::map<std::string, std::size_t> answers = {}; // The first answer counts, by the beat's id.
    std::vector<sim::Time> hints = {};               // Each was opened at this moment, in order.
    std::map<std::string, std::string> pods = {};    // It is PodReferences::known().
};

base::Json toJson(const HandIn& handIn);
// The error says that the document is no hand-in, or what is wrong with it.
base::Result<HandIn> handInOf(const document::Document& document);

// The file that was handed in is sealed. Work that goes on from it is saved elsewhere.
void seal(document::Document& handIn);
bool isSealed(const document::Document& document);

// Two exercises have the same version when they differ only in their words and their solutions.
bool sameVersion(const Lesson& one, const Lesson& other);

} // namespace maqueta::lessons
