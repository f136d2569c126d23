// Who handed a file in, as the path in a learning platform's download says. A student cannot
// choose that path, unlike the name in the file.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace maqueta::lessons {

// The words of a name, in small letters and without accents.
using PlainWords = std::vector<std::string>;

struct Student {
    enum class Platform : std::uint8_t { None, Moodle, Canvas, Teams };
    Platform platform = Platform::None;
    std::string name = {};
    std::string id = {};      // Teams has none.
    std::uint64_t upload = 0; // It grows with each upload. Moodle has none.
    PlainWords words = {};

    explicit operator bool() const { return platform != Platform::None; }
    // Nobody is the same as a student whom no platform names.
    bool is(const Student& other) const {
        return *this && platform == other.platform && id == other.id && name == other.name;
    }
    // Each word that was typed is in the name. Their order does not count.
    bool answersTo(const PlainWords& typed) const;
    // A path may only look like a platform's, and Moodle names a group as it names a student. So
    // the student is a guess until the name that was typed agrees.
    bool isConfirmedBy(PlainWords typed) const;
};

Student studentOfFolders(const std::string& path); // Moodle and Teams
// Canvas names files, never folders, so only the last part of the path counts.
Student studentOfCanvasFile(const std::string& path);

} // namespace maqueta::lessons
