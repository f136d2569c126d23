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

namespace maqueta::cluster {
struct Picture;
}

namespace maqueta::diagram {

struct Layout;
struct LayoutOptions;
struct Arrangement;

// A unit moves as a whole: a workload with its Services and what it uses, a router, visitors, or
// something that nobody uses.
struct Unit {
    std::string key; // It is the id of its main object. Its place is saved under it.
    std::string group = {};
    Box box = {};
};

// Labels, icons and rules are measured from the top left corner of their element, before
// Board::larger enlarges them.
struct Label {
    struct Style {
        double px = 12;
        int weight = 400;
        bool soft = false; // It has the ink of a second text.
        bool mono = false;
    };
    enum class Align : std::uint8_t { Left, Middle, Right };

    Point at; // This point lies on the baseline.
    std::string text;
    Style style = {};
    Align align = Align::Left;
};

struct Icon {
    std::string sign; // It is a kind, "Visitors", "Problem" or "Refused".
    Point at;         // This is its middle.
    double size = 16;
};

struct Element {
    enum class Form : std::uint8_t {
        Frame,    // This is a namespace, or the units with one value of a label.
        Visitors, // Its id has the kind "Visitors".
        Ingress,  // A Gateway and an HTTPRoute have this form, too.
        Sign,     // This is a Service.
        Card,     // This is a workload, a whole group, or a rule that applies to nothing.
        Line,     // This object is a line or a mark inside another element, or is folded into it.
        Sheet,    // This is a ConfigMap or a Secret.
        Claim,
        Volume,
        Fence,    // This policy stands around a card.
        Gate,     // This is the opening in that fence.
        Dangling, // This is a problem with its reason. Its id is the object that points.
        Button,   // This is the remedy of that problem.
        Pod,      // On paper it has no id.
        Remark    // These words belong to no object.
    };

    Form form = Form::Card;
    application::ObjectId id = {}; // A shared object may have several elements.
    Box box = {};
    std::string name = {};
    std::string detail = {};                 // Text formats show it as a second line.
    std::optional<std::size_t> unit = {};    // This is an index into Board::units.
    std::optional<std::size_t> problem = {}; // This is an index into Graph::problems.

    std::vector<Label> labels = {};
    std::vector<Icon> icons = {};
    std::vector<double> rules = {};        // Thin lines cross it at these heights.
    std::optional<double> share = {};      // The bar at the right end of a quota is so full.
    std::optional<std::uint32_t> pod = {}; // This is an index into Picture::pods.
    int hue = 0;                           // The manifests alone decide the hue of a pod.
    bool broken = false;                   // It has the outline of a failure.
    bool hollow = false;                   // It is wanted, and is not there or not ready.
    bool joined = false; // This sign lies on this card, or this fence is open at the top.
    bool folded = false; // It has given way, and shares the box of the element that stands for it.
};

inline constexpr double quotaBarWidth = 56;

struct Connector {
    std::size_t from = 0; // These are indices into Board::elements.
    std::size_t to = 0;
    std::optional<std::size_t> edge = {};    // This is an index into Graph::edges.
    std::optional<std::size_t> problem = {}; // It dangles, or is refused.
    Road road = {};
    std::vector<Point> gaps = {};
    std::string says = {};
    std::optional<Label> label = {}; // It is measured from the first point of the road.
    std::optional<int> hue = {};     // On paper a call has the hue of its caller.
};

struct Board {
    std::shared_ptr<const application::Graph> graph;
    Box bounds;
    std::vector<Unit> units;
    std::vector<Element> elements; // What lies below comes first.
    std::vector<Connector> connectors;
    // With these as LayoutOptions::positions nothing moves. A unit's corner is its place with the x
    // times LayoutOptions::wider.
    std::map<std::string, Point> places;
    bool onPaper = false;
    double larger = 1; // Words and shapes are drawn this much larger than they are measured.
    Box whole;         // The board has these bounds when nothing has to give way.
    std::shared_ptr<const Arrangement> arrangement;
};

// Without a picture the board has no state, and without a graph it is empty. Where the board
// `before` had the same boxes and lines to arrange, nothing is placed or routed again. On a page,
// LayoutOptions::larger above 1 asks for an overview, in which each group is one card.
Board boardOf(const cluster::Picture* picture, const LayoutOptions& options,
              std::shared_ptr<const application::Graph> graph, const Board* before = nullptr);
// Returns the layout that holds this board and the notes on it.
Layout layoutAround(Board board, const cluster::Picture& picture, const LayoutOptions& options);

} // namespace maqueta::diagram
