// The code that a step of a lesson shows beside its picture. It is plain data.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace maqueta::code {

// A manifest under the name of its file, or the output below its command.
struct Panel {
    std::string title = {};
    std::vector<std::string> lines = {};
    std::vector<std::size_t> marked = {}; // Indices into `lines`, ascending.

    bool empty() const { return title.empty(); }
    friend bool operator==(const Panel&, const Panel&) = default;
};

// What all steps in one view keep free, so that nothing moves between them. 0 means no panel.
struct Room {
    std::size_t manifestColumns = 0;
    std::size_t commandLines = 0; // The command's own line is one of them.

    friend bool operator==(const Room&, const Room&) = default;
};

struct Code {
    Panel manifest = {};
    Panel command = {};
    Room room = {};

    friend bool operator==(const Code&, const Code&) = default;
};

} // namespace maqueta::code
