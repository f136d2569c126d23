#include "lessons/results/student.h"

#include "base/strings.h"

#include <re2/re2.h>

#include <algorithm>

namespace maqueta::lessons {

bool Student::answersTo(const PlainWords& typed) const {
    return std::ranges::all_of(typed, [&](const std::string& word) {
        // Canvas writes a name as one word.
        return std::ranges::any_of(words, [&](const std::string& own) {
            return platform == Platform::Canvas ? base::contains(own, word) : own == word;
        });
    });
}

bool Student::isConfirmedBy(PlainWords typed) const {
    if (typed.empty() || !answersTo(typed)) return false;

    // A Moodle group may be named after its members.
    if (platform == Platform::Moodle) return typed.size() >= words.size();
    if (platform != Platform::Canvas) return true;

    // "danielmartin" is also a part of other names, so the words must leave nothing over.
    std::string rest = base::joined(words, "");
    std::ranges::sort(typed, std::greater(), &std::string::size);
    for (const std::string& word : typed) rest = base::replaced(rest, word, " ");
    return base::trimmed(rest).empty();
}

Student studentOfFolders(const std::string& path) {
    // The first match counts, because a student chooses all that follows it.
    static const RE2 moodle(R"((?:^|/)([^/]+?)_(\d{1,18})_assignsubmission_)");
    static const RE2 teams(R"((?:^|/)([^/]+)/[^/]+/Versi(?:o|ó)n (\d{1,9})/)");

    Student out;
    if (RE2::PartialMatch(path, moodle, &out.name, &out.id))
        out.platform = Student::Platform::Moodle;
    else if (RE2::PartialMatch(path, teams, &out.name, &out.upload))
        out.platform = Student::Platform::Teams;
    return out;
}

Student studentOfCanvasFile(const std::string& path) {
    static const RE2 canvas(
        R"((?:^|/)([^/_A-Z ]+)(?i:_late)?_([1-9]\d{0,17})_([1-9]\d{2,17})_[^/]*$)");

    Student out;
    if (RE2::PartialMatch(path, canvas, &out.name, &out.id, &out.upload))
        out.platform = Student::Platform::Canvas;
    return out;
}

} // namespace maqueta::lessons
