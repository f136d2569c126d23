// The board is the picture of an application as numbers and words: every box, label and line, in
// its place. The window, the drawn exports and the text formats all read it.
#pragma once

#include "application/graph.h"
#include "diagram/layout/geometry.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::diagram {

// A unit moves as a whole: a workload with its Services and what it uses, an Ingress, visitors, or
// something that nobody uses.
struct Unit {
    std::string key; // It is the id of its main object. Its place is saved under it.
    std::string group = {};
    Box box = {};
};

struct Element {
    enum class Form : std::uint8_t {
        Frame,    // a namespace, or the units with one value of a label
        Visitors, // Its id has the kind "Visitors".
        Ingress,
        Sign,  // a Service
        Card,  // a workload
        Line,  // an object that is a line or a mark inside a card
        Sheet, // a ConfigMap or a Secret
        Claim,
        Volume,
        Fence,    // a policy, around a card
        Gate,     // the opening in that fence
        Dangling, // a problem with its reason
        Button,   // the remedy of that problem
        Worker    // a machine in the line at the bottom
    };

    Form form = Form::Card;
    application::ObjectId id = {}; // A shared object may have several elements.
    Box box = {};
    std::string name = {};
    std::string detail = {};                 // Text formats show it as a second line.
    std::optional<std::size_t> unit = {};    // This is an index into Board::units.
    std::optional<std::size_t> problem = {}; // This is an index into Graph::problems.
};

struct Connector {
    std::size_t from = 0; // These are indices into Board::elements.
    std::size_t to = 0;
    std::optional<std::size_t> edge = {};    // This is an index into Graph::edges.
    std::optional<std::size_t> problem = {}; // It dangles, or is refused.
    Road road = {};
    std::vector<Point> gaps = {};
    std::string says = {};
};

struct Board {
    std::shared_ptr<const application::Graph> graph;
    Box bounds;
    std::vector<Unit> units;
    std::vector<Element> elements; // What lies below comes first.
    std::vector<Connector> connectors;
    std::map<std::string, Point> places; // With these as LayoutOptions::positions nothing moves.
};

} // namespace maqueta::diagram
