// An outline is the diagram as plain boxes and lines with names, and text formats are written from
// it. It has what the layout shows. Where workers are too many for single pods, it counts them.
//
// At most 300 workloads, claims and problems are added to a view that shows machines.
#pragma once

#include "diagram/application/board.h"
#include "diagram/layout/layout.h"

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::diagram {

enum class ShapeKind : std::uint8_t {
    Zone,
    Network,
    Tray,
    Machine,
    Pill,
    Plate, // the record of a workload or a Service
    Process,
    Pod,
    Note,
    // The Application view.
    Frame,
    Unit,
    Ingress,
    Sign,
    Card,
    Sheet,
    Claim,
    Volume,
    Fence,
    Problem,
    Words,
    Glyph,
    Rule,
    // Figures.
    Entry,
    Store,
    Queue,
    // The user's notes.
    NoteSheet,
    NoteFrame
};

enum class LineKind : std::uint8_t {
    Road,
    Asks, // A call between two boxes of the Traffic band.
    Arrow,
    Tie, // Joins a pod to its workload.
    NoteArrow,
    NoteLeader
};

// draw.io keeps the places of the layout. Mermaid and DOT lay out by themselves, so they have no
// use for ornaments, and need lines for what nearness and colour say.
enum class Shown : std::uint8_t { Always, WherePlaced, WhereUnplaced };

// The state of a shape, as far as it decides its look.
enum class ShapeState : std::uint8_t { Good, Leads, Waiting, Trouble, Off };

struct Shape {
    // Unique in the outline, and the same in every outline of the same cluster: "machine/worker-1",
    // "process/worker-1/kubelet", "pod/default/web-5d9c7-x2x4k".
    std::string id;
    ShapeKind kind = ShapeKind::Note;
    ShapeState state = ShapeState::Good;
    std::string name;
    std::string detail = {}; // a second line; may be empty
    Box box = {};
    std::optional<std::size_t> parent = {}; // index of the shape that it is on; it comes before
    std::string workload = {};              // of a pod
    PodName label = PodName::None;          // where a pod's label stands in the layout
    std::string shortName = {};             // what that label says
    std::vector<std::string> rows = {};     // Further lines after `detail`.
    // If set, draw.io writes this label instead of name and detail.
    std::optional<Label> words = {};
    std::string glyph = {}; // SVG path data.
    std::optional<int> hue = {};
    Shown shown = Shown::Always;
    bool dark = false; // Its words are white.
    bool pale = false;
};

struct Line {
    std::string id = {};  // unique, too: "cable/worker-1"
    std::size_t from = 0; // indices of shapes
    std::size_t to = 0;
    Road road = {};      // From edge to edge, where the diagram draws a line.
    bool broken = false; // nothing gets through
    std::string says = {};
    LineKind kind = LineKind::Road;
    bool quiet = false; // There is no room to show `says`.
    Shown shown = Shown::Always;
    bool dashed = false;             // A guess.
    bool leads = false;              // It comes from etcd's leader.
    std::optional<Label> words = {}; // draw.io writes these, measured from the arrowhead.
};

struct Outline {
    Box bounds;
    std::vector<Shape> shapes; // in painting order
    std::vector<Line> lines;
    bool directed = false; // Every line is an arrow, as in the Application view.
};

struct OutlineOptions {
    // Names of machines, and NAMESPACE/NAME of pods: only these, machines with all that is on
    // them; empty = everything.
    std::vector<std::string> only;
    LocalPattern local; // none = English
    // The options of the layout, for the user's notes and the language of problems.
    LayoutOptions layout = {};
    // If set, views that show machines also show how the application is built.
    std::shared_ptr<const application::Graph> graph = {};
    // Returns the glyph of a kind as the data of an SVG path, within 20 x 20 around the origin.
    std::function<std::string(const std::string&)> glyph = {};
};

Outline outlineOf(const cluster::Picture& picture, const Layout& layout,
                  const OutlineOptions& options = {});

// Makes a text safe for a file: invalid UTF-8 and unprintable characters become U+FFFD, line breaks
// become spaces.
std::string plainText(std::string_view text);

} // namespace maqueta::diagram
