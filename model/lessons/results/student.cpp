#include "lessons/results/student.h"

#include "base/strings.h"
#include "base/utf8.h"

#include <re2/re2.h>

#include <algorithm>

namespace maqueta::lessons {
namespace {

// Returns the words in small letters, and Latin ones without their accents.
std::vector<std::string> plainWordsOf(std::string_view name) {
    constexpr std::string_view latin = // From U+00C0 on.
        "aaaaaaaceeeeiiiidnooooo ouuuuytsaaaaaaaceeeeiiiidnooooo ouuuuyty";
    std::vector<std::string> words(1);
    for (std::size_t at = 0; at < name.size(); ++at) {
        std::uint32_t letter = std::uint8_t(name[at]);
        if (letter >= 0xc2 && letter < 0xe0 && at + 1 < name.size()) {
            letter = (letter & 0x1fU) << 6U | (std::uint8_t(name[++at]) & 0x3fU);
            if (letter >= 0xc0 && letter <= 0xff) letter = std::uint8_t(latin[letter - 0xc0]);
            if (letter >= 0x410 && letter < 0x430) letter += 0x20; // Cyrillic capitals.
            if (letter >= 0x300 && letter < 0x370) continue;       // Accents that stand alone.
        }
        if (letter >= 'A' && letter <= 'Z') letter += 'a' - 'A';
        if (letter >= 0x80 || (letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9'))
            base::appendUtf8(words.back(), letter);
        else if (!words.back().empty())
            words.emplace_back();
    }
    std::erase(words, std::string());
    return words;
}

} // namespace

bool Student::answersTo(std::string_view typed) const {
    const std::vector<std::string> known = plainWordsOf(name);
    return std::ranges::all_of(plainWordsOf(typed), [&](const std::string& word) {
        // Canvas writes a name as one word.
        return std::ranges::any_of(known, [&](const std::string& own) {
            return platform == Platform::Canvas ? base::contains(own, word) : own == word;
        });
    });
}

bool Student::isConfirmedBy(std::string_view typed) const {
    std::vector<std::string> words = plainWordsOf(typed);
    if (words.empty() || !answersTo(typed)) return false;

    // A Moodle group may be named after its members.
    if (platform == Platform::Moodle) return words.size() >= plainWordsOf(name).size();
    if (platform != Platform::Canvas) return true;

    // "danielmartin" is also a part of other names, so the words must leave nothing over.
    std::string rest = base::joined(plainWordsOf(name), "");
    std::ranges::sort(words, std::greater(), &std::string::size);
    for (const std::string& word : words) rest = base::replaced(rest, word, " ");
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
