// A submission is a document whose `handIn` names the student and the exercise. A student's saved
// work has it too, so that it reopens in the exercise. It contains no result.
#pragma once

#include "lessons/performance.h"

#include <map>

namespace maqueta::lessons {

inline constexpr int handInFormat = 2;
inline constexpr std::size_t longestName = 100; // In characters.

struct HandIn {
    std::string name;
    Lesson lesson;  // The class's copy. Grading uses only its id and its version.
    sim::Time turn; // The student's actions start here.
    std::map<std::string, std::size_t> answers = {}; // First answer, by the beat's id.
    std::vector<sim::Time> hints = {};               // When each hint was opened, in order.
    std::map<std::string, std::string> pods = {};    // From PodReferences::known().
};

base::Json toJson(const HandIn& handIn);
// The error says that the document is no hand-in, or what is wrong with it.
base::Result<HandIn> handInOf(const document::Document& document);

// A submitted file is sealed: work that continues from it is saved elsewhere.
void seal(document::Document& handIn);
bool isSealed(const document::Document& document);

// Two exercises have the same version when they differ only in their words and their solutions.
bool sameVersion(const Lesson& one, const Lesson& other);

} // namespace maqueta::lessons
