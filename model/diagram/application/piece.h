// A piece is one unit of a board with all its texts and inner arrows, before it has a position.
// Everything in it is measured from its own top left corner.
#pragma once

#include "diagram/application/board.h"

#include <deque>

namespace maqueta::diagram {

class Survey;
struct Plan;

// What is folded away when room is short. Each step includes those before it.
enum class UnitFold : std::uint8_t { Nothing, ArrowWords, Volumes, Uses, Arrow, Pods, Units };

struct Piece {
    // A line from another piece ends here.
    struct Entry {
        std::size_t element = 0;
        Point at = {};
        double room = 0; // Arrowheads may spread over this height.
    };
    // A line to another piece begins here.
    struct Exit {
        std::size_t element = 0;
        Point at = {};
        std::string to = {}; // The key of an entry.
        std::optional<std::size_t> edge = {};
        std::optional<std::size_t> problem = {};
        std::string says = {};
    };

    double width = 0;
    double height = 0;
    std::deque<Element> elements; // A deque, so that references stay valid while it grows.
    std::vector<Connector> connectors;
    // Objects that are folded away, each with the element that stands for it.
    std::vector<std::pair<application::ObjectId, std::size_t>> folded;
    std::map<std::string, Entry> entries; // The key is the text of an id, or the key of the unit.
    std::optional<Entry> fence;           // A refused call ends here.
    std::vector<Exit> exits;
};

// Returns the piece of a unit, at least `least` wide. It grows up to `most` to keep names on one
// line, and beyond that only for a word that cannot break.
Piece compose(const Survey& survey, const Plan& plan, UnitFold fold, double least, double most);

// Returns the head of a group's frame. Its first element is the frame itself.
Piece composeFrame(const Survey& survey, const std::string& group, UnitFold fold);
// Returns one card that stands for all units of a group. An empty name means the ungrouped units.
Piece composeGroup(const Survey& survey, const std::string& group);

} // namespace maqueta::diagram
