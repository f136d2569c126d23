// A Board is the diagram of an application as plain data: every box, label and line, in its place.
// The window, the drawn exports and the text formats all read it, so the painter decides nothing.
#pragma once

#include "application/figure/side_file.h"
#include "application/graph.h"
#include "diagram/layout/geometry.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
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
    std::string key; // The id of its main object, under which its place is saved.
    std::string group = {};
    Box box = {};
    application::ObjectId id = {}; // What a side file calls this box of a figure.
};

// A special colour for a text, an icon or a line of a figure.
enum class Tint : std::uint8_t { None, Inverse, Lead, Failed, Faint };

// Labels, icons and rules are measured from the top left corner of their element, before
// Board::larger enlarges them.
struct Label {
    struct Style {
        double px = 12;
        int weight = 400;
        bool soft = false; // In the secondary text colour.
        bool mono = false;
        Tint tint = Tint::None;
    };
    enum class Align : std::uint8_t { Left, Middle, Right };

    Point at; // On the baseline.
    std::string text;
    Style style = {};
    Align align = Align::Left;
};

struct Icon {
    // A kind, "Visitors", "Problem", "Refused", "Hint" or "Badge". A figure also has "Crown",
    // "Key", "Works", "Spare" and "Stopped".
    std::string sign;
    Point at; // The centre.
    double size = 16;
    Tint tint = Tint::None;
};

// One shape with its texts and icons.
struct Element {
    enum class Form : std::uint8_t {
        Frame,    // A namespace, or the units with one value of a label.
        Visitors, // Its id has the kind "Visitors".
        Ingress,  // A Gateway and an HTTPRoute have this form, too.
        Sign,     // A Service.
        Card,     // A workload, a whole group, or a rule that applies to nothing.
        Line,     // A line or a mark inside another element, or an object folded into it.
        Sheet,    // A ConfigMap or a Secret.
        Claim,
        Volume,
        Fence,    // A NetworkPolicy, drawn around a card.
        Gate,     // The opening in that fence.
        Dangling, // A problem with its reason. Has the id of the object that holds the reference.
        Button,   // The fix of that problem.
        Pod,      // On paper it has no id.
        Remark,   // Text that belongs to no object.
        Store,    // A figure draws a database as a cylinder,
        Queue     // and a message broker as a pipe.
    };
    // The fill of an element in a figure.
    enum class Mark : std::uint8_t { None, Dark, Lead, Failed, Off, Pale, Row };

    Form form = Form::Card;
    application::ObjectId id = {}; // A shared object may have several elements.
    Box box = {};
    std::string name = {};
    std::string detail = {};                 // A second line in text formats.
    std::optional<std::size_t> unit = {};    // Index into Board::units.
    std::optional<std::size_t> problem = {}; // Index into Graph::problems.

    std::vector<Label> labels = {};
    std::vector<Icon> icons = {};
    std::vector<double> rules = {};        // The y of each horizontal separator.
    std::optional<double> share = {};      // How full a quota's bar is.
    std::optional<std::uint32_t> pod = {}; // Index into Picture::pods.
    int hue = 0;                           // The colour of a pod.
    bool broken = false;                   // Drawn with the outline of a failure.
    bool hollow = false;                   // Wanted, but absent or not ready.
    bool joined = false; // A Service's box lies on its workload's box; a fence is open at the top.
    bool folded = false; // Folded away; shares the box of the element that stands for it.
    Mark mark = Mark::None;
    // The name by which a note refers to an element without an id; see Anchor.
    std::string thing = {};
    bool isBadge = false;               // It says the state of the frame that was added last.
    bool isOnTop = false;               // It covers the lines.
    std::vector<std::string> pods = {}; // What its hexagons say, in words: "×3", "web ×2".
};

inline constexpr double quotaBarWidth = 56;

// An arrow between two elements.
struct Connector {
    std::size_t from = 0; // Indices into Board::elements.
    std::size_t to = 0;
    std::optional<std::size_t> edge = {};    // Index into Graph::edges.
    std::optional<std::size_t> problem = {}; // Set when the reference is broken or refused.
    Road road = {};
    std::vector<Point> gaps = {}; // Where the line is interrupted because another one crosses.
    std::string says = {};
    std::optional<Label> label = {}; // Measured from the first point of the road.
    bool dashed = false;             // The call is a guess, or the arrow leads to a hint.
    Tint tint = Tint::None;
    bool fails = false; // No pod of its target serves.
};

struct Board {
    std::shared_ptr<const application::Graph> graph;
    Box bounds;
    std::vector<Unit> units;
    std::vector<Element> elements; // In painting order.
    std::vector<Connector> connectors;
    // The position of each unit, by Unit::key. Passing them as LayoutOptions::positions keeps every
    // unit where it is. To get a unit's corner, multiply the x by LayoutOptions::wider.
    std::map<std::string, Point> places;
    bool onPaper = false;
    double larger = 1;                              // The scale at which text and shapes are drawn.
    Box whole;                                      // The bounds when nothing is folded.
    std::shared_ptr<const Arrangement> arrangement; // A figure has none.

    // An entry of a figure's legend.
    struct Sign {
        std::string key; // As Icon::sign, or the name of a shape or a line.
        std::string says;
    };
    bool isFigure = false;   // A simplified diagram for a document or a slide; see figure/.
    std::string common = {}; // A figure's sentences on what most of its boxes share.
    std::vector<Sign> signs = {};
    // The layout to save in the side file, so that the figure keeps its positions. May be null.
    std::shared_ptr<const application::SavedLayout> saved = {};
    bool losesArrangement = false; // LayoutOptions::arrangement does not fit the figure's page.
    bool isLive = false;           // It is a figure that shows a moment; see figure/live_figure.h.
    std::set<application::ObjectId> stateless = {}; // Workloads that the model cannot run.
};

// Lays the graph out. Without a picture the board shows no state, and without a graph it is empty.
// The positions and routes of `before` are reused if it had the same boxes and lines. On a page,
// every level of detail except the full one gives a figure, and LayoutOptions::larger above 1 gives
// an overview, in which each group is one card.
Board boardOf(const cluster::Picture* picture, const LayoutOptions& options,
              std::shared_ptr<const application::Graph> graph, const Board* before = nullptr);
// Returns what a window shows while its first board is laid out.
Board waitingBoard(const LayoutOptions& options);
// Returns the layout that holds this board and the notes on it.
Layout layoutAround(Board board, const cluster::Picture& picture, const LayoutOptions& options);

} // namespace maqueta::diagram
