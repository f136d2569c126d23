// Mermaid and DOT: boxes in boxes, and lines between the outer ones. Both lay out by themselves,
// and put everything that no line orders side by side. So invisible lines arrange it in rows, or a
// picture would be many times wider than a page.
#include "diagram/export/write_text.h"

#include <algorithm>
#include <cmath>

namespace maqueta::diagram {
namespace {

// Of each shape what is on it, and which of them stand alone.
struct Family {
    explicit Family(const Outline& outline) : children(outline.shapes.size()) {
        for (std::size_t i = 0; i < outline.shapes.size(); ++i) {
            if (outline.shapes[i].kind == ShapeKind::Zone)
                continue; // an area without anything of its own
            if (const auto parent = outline.shapes[i].parent)
                children[*parent].push_back(i);
            else
                roots.push_back(i);
        }
    }
    std::vector<std::vector<std::size_t>> children;
    std::vector<std::size_t> roots;
};

bool isGroup(const Shape& shape) {
    return shape.kind == ShapeKind::Machine || shape.kind == ShapeKind::Tray;
}

// Pairs of shapes of which the second has to stand below the first.
using Below = std::vector<std::pair<std::size_t, std::size_t>>;

void inRows(const std::vector<std::size_t>& shapes, double columns, Below& out) {
    const auto step = static_cast<std::size_t>(std::ceil(columns));
    for (std::size_t i = step; i < shapes.size(); ++i)
        out.emplace_back(shapes[i - step], shapes[i]);
}

// Of what stands in a machine: one up to ten, because a pod's box is much wider than high.
double columnsWithin(const std::vector<std::size_t>& children) {
    return std::ceil(std::max(1.0, std::sqrt(static_cast<double>(children.size()) / 10)));
}
Below rowsWithin(const std::vector<std::size_t>& children) {
    Below out;
    inRows(children, columnsWithin(children), out);
    return out;
}

// How many of these machines stand side by side on a page, where letters can still be read. Of very
// many the picture is about as wide as high.
double machinesInRow(const Outline& outline, const Family& family,
                     const std::vector<std::size_t>& machines) {
    constexpr double lettersOnPage = 150;
    constexpr double aroundText = 10;   // letters
    constexpr double ofAHexagon = 1.25; // its corners
    double widest = 1;
    for (const std::size_t machine : machines)
        for (const std::size_t child : family.children[machine]) {
            const Shape& shape = outline.shapes[child];
            const auto letters =
                static_cast<double>(std::max(shape.name.size(), shape.detail.size()));
            widest = std::max(widest, (letters * ofAHexagon + aroundText) *
                                          columnsWithin(family.children[machine]));
        }
    return std::max(
        {2.0, std::floor(lettersOnPage / widest), std::sqrt(static_cast<double>(machines.size()))});
}

// The machines above and below the network in rows; and what a machine's line leads to stands below
// all that is in the machine.
Below rowsOfMachines(const Outline& outline, const Family& family) {
    const auto isFull = [&](std::size_t shape) {
        return isGroup(outline.shapes[shape]) && !family.children[shape].empty();
    };
    const auto topOf = [&](std::size_t s) { return isFull(s) ? family.children[s].front() : s; };
    const auto bottomOf = [&](std::size_t s) { return isFull(s) ? family.children[s].back() : s; };
    std::vector<std::size_t> above, below; // the network
    Below out;
    for (const Line& line : outline.lines) {
        if (isFull(line.from)) out.emplace_back(bottomOf(line.from), topOf(line.to));
        const bool fromNetwork = outline.shapes[line.from].kind == ShapeKind::Network;
        const bool toNetwork = outline.shapes[line.to].kind == ShapeKind::Network;
        if (fromNetwork && isGroup(outline.shapes[line.to])) below.push_back(line.to);
        if (toNetwork && isGroup(outline.shapes[line.from])) above.push_back(line.from);
    }
    Below machines;
    for (const auto& row : {above, below})
        inRows(row, machinesInRow(outline, family, row), machines);
    for (const auto& [upper, lower] : machines) out.emplace_back(bottomOf(upper), topOf(lower));
    // Plates follow in rows of their own; those that are asked stand below whoever asks them.
    constexpr std::size_t platesInRow = 5;
    std::vector<std::size_t> plates;
    for (const std::size_t root : family.roots) {
        const auto leadsHere = [&](const Line& line) { return line.to == root; };
        if (outline.shapes[root].id.starts_with("plate/") &&
            std::none_of(outline.lines.begin(), outline.lines.end(), leadsHere))
            plates.push_back(root);
    }
    for (std::size_t i = 0; !below.empty() && i < std::min(platesInRow, plates.size()); ++i)
        out.emplace_back(bottomOf(below.back()), plates[i]);
    inRows(plates, platesInRow, out);
    return out;
}

std::string numbered(std::size_t index) {
    return "n" + std::to_string(index);
}

const char* classOf(const Shape& shape) {
    switch (shape.state) {
    case ShapeState::Good: return "";
    case ShapeState::Leads: return "leads";
    case ShapeState::Waiting: return "waiting";
    case ShapeState::Trouble: return "trouble";
    case ShapeState::Off: return "off";
    }
    return "";
}

// --- Mermaid

// Letters, digits, spaces and what takes several bytes stand as they are; every other sign as its
// number, so that none of them can be taken for a part of the language.
std::string mermaidText(std::string_view text) {
    std::string out;
    for (const char c : text) {
        const auto byte = static_cast<unsigned char>(c);
        const bool plain = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') ||
                           (c >= 'A' && c <= 'Z') || byte >= 0x80 ||
                           std::string_view(" -_./:,+()").find(c) != std::string_view::npos;
        if (plain)
            out += c;
        else
            out += "#" + std::to_string(byte) + ";";
    }
    return out;
}

// `between`: the second line of a group's title would lie under what stands in the group.
std::string mermaidLabel(const Shape& shape, const char* between = "<br/>") {
    std::string label = mermaidText(shape.name);
    if (!shape.detail.empty()) label += between + mermaidText(shape.detail);
    return "\"" + (label.empty() ? " " : label) + "\"";
}

std::string mermaidNode(const Shape& shape, std::size_t index) {
    const std::string label = mermaidLabel(shape);
    const char* open = "[";
    const char* close = "]";
    switch (shape.kind) {
    case ShapeKind::Pod: open = "{{", close = "}}"; break;
    case ShapeKind::Network:
    case ShapeKind::Pill: open = "([", close = "])"; break;
    case ShapeKind::Process: open = "(", close = ")"; break;
    default: break;
    }
    std::string out = numbered(index) + open + label + close;
    if (const std::string name = classOf(shape); !name.empty()) out += ":::" + name;
    return out;
}

// --- DOT

std::string dotString(std::string_view text) {
    std::string out = "\"";
    for (const char c : text) {
        if (c == '"' || c == '\\') out += '\\';
        out += c;
    }
    return out + "\"";
}

// In labels Graphviz also reads entities: "&amp;".
std::string dotLabel(const Shape& shape) {
    const auto line = [](std::string_view text) {
        std::string out;
        for (const char c : text) {
            if (c == '&') {
                out += "&amp;";
                continue;
            }
            if (c == '"' || c == '\\') out += '\\';
            out += c;
        }
        return out;
    };
    return "\"" + line(shape.name) + (shape.detail.empty() ? "" : "\\n" + line(shape.detail)) +
           "\"";
}

std::string dotNode(const Shape& shape) {
    std::string out = dotString(shape.id) + " [label=" + dotLabel(shape);
    switch (shape.kind) {
    case ShapeKind::Pod: out += ", shape=hexagon, style=solid"; break;
    case ShapeKind::Network:
        out += ", style=\"rounded,filled\", fillcolor=\"#E6ECF6\", width=8";
        break;
    case ShapeKind::Note: out += ", shape=plaintext"; break;
    default: break;
    }
    if (shape.state != ShapeState::Good)
        out += std::string(", color=\"") + colourOf(shape.state) + "\"";
    if (shape.state == ShapeState::Off)
        out += shape.kind == ShapeKind::Pod ? ", style=dashed" : ", style=\"rounded,dashed\"";
    return out + "];\n";
}

} // namespace

const char* colourOf(ShapeState state) {
    switch (state) {
    case ShapeState::Good: return "#7A8699";
    case ShapeState::Leads: return "#1D8FE8";
    case ShapeState::Waiting: return "#B06A00";
    case ShapeState::Trouble: return "#C0223B";
    case ShapeState::Off: return "#9AA3AF";
    }
    return "";
}

std::string writeMermaid(const Outline& outline) {
    const Family family(outline);
    std::string out = "flowchart TB\n";
    for (const std::size_t root : family.roots) {
        const Shape& shape = outline.shapes[root];
        if (!isGroup(shape) || family.children[root].empty()) {
            out += "    " + mermaidNode(shape, root) + "\n";
            continue;
        }
        out += "    subgraph " + numbered(root) + "[" + mermaidLabel(shape, " · ") + "]\n" +
               "        direction TB\n"; // a group without lines of its own would lie on its side
        for (const std::size_t child : family.children[root])
            out += "        " + mermaidNode(outline.shapes[child], child) + "\n";
        for (const auto& [upper, lower] : rowsWithin(family.children[root]))
            out += "        " + numbered(upper) + " ~~~ " + numbered(lower) + "\n";
        out += "    end\n";
        if (const std::string name = classOf(shape); !name.empty())
            out += "    class " + numbered(root) + " " + name + "\n";
    }
    for (const Line& line : outline.lines) {
        const std::string way = !line.says.empty() ? " -- \"" + mermaidText(line.says) + "\" --> "
                                : line.broken      ? " -. \"x\" .- "
                                                   : " --- ";
        out += "    " + numbered(line.from) + way + numbered(line.to) + "\n";
    }
    for (const auto& [upper, lower] : rowsOfMachines(outline, family))
        out += "    " + numbered(upper) + " ~~~ " + numbered(lower) + "\n";
    const auto look = [&](const char* name, ShapeState state, const char* more) {
        out += std::string("    classDef ") + name + " stroke:" + colourOf(state) + more + "\n";
    };
    look("leads", ShapeState::Leads, ",stroke-width:2px");
    look("waiting", ShapeState::Waiting, "");
    look("trouble", ShapeState::Trouble, ",stroke-width:2px");
    look("off", ShapeState::Off, ",stroke-dasharray:4 3");
    return out;
}

std::string writeDot(const Outline& outline) {
    const Family family(outline);
    std::string out =
        "graph cluster {\n"
        "    graph [compound=true, rankdir=TB, ranksep=0.3, fontname=\"Inter,sans-serif\"];\n"
        "    node [shape=box, style=rounded, fontname=\"Inter,sans-serif\", "
        "fontsize=11, color=\"#7A8699\"];\n"
        "    edge [color=\"#7A8AA0\", penwidth=3];\n";
    const auto unseen = [&](std::size_t upper, std::size_t lower) {
        return dotString(outline.shapes[upper].id) + " -- " + dotString(outline.shapes[lower].id) +
               " [style=invis];\n";
    };
    // A line ends at a node; where that is in a cluster, it is cut at the cluster's edge.
    const auto isCluster = [&](std::size_t shape) {
        return isGroup(outline.shapes[shape]) && !family.children[shape].empty();
    };
    for (const std::size_t root : family.roots) {
        const Shape& shape = outline.shapes[root];
        if (!isCluster(root)) {
            out += "    " + dotNode(shape);
            continue;
        }
        out += "    subgraph " + dotString("cluster_" + std::to_string(root)) + " {\n" +
               "        label=" + dotLabel(shape) +
               "; style=" + (shape.state == ShapeState::Off ? "\"rounded,dashed\"" : "rounded") +
               "; color=\"" + colourOf(shape.state) + "\";\n";
        for (const std::size_t child : family.children[root])
            out += "        " + dotNode(outline.shapes[child]);
        for (const auto& [upper, lower] : rowsWithin(family.children[root]))
            out += "        " + unseen(upper, lower);
        out += "    }\n";
    }
    for (const auto& [upper, lower] : rowsOfMachines(outline, family))
        out += "    " + unseen(upper, lower);
    for (const Line& line : outline.lines) {
        const auto end = [&](std::size_t shape, bool lowest) {
            if (!isCluster(shape)) return dotString(outline.shapes[shape].id);
            const std::vector<std::size_t>& in = family.children[shape];
            return dotString(outline.shapes[lowest ? in.back() : in.front()].id);
        };
        std::string how;
        const auto add = [&](const std::string& what) { how += (how.empty() ? "" : ", ") + what; };
        if (isCluster(line.from)) add("ltail=" + dotString("cluster_" + std::to_string(line.from)));
        if (isCluster(line.to)) add("lhead=" + dotString("cluster_" + std::to_string(line.to)));
        if (line.broken) add("style=dashed, color=\"#C0223B\"");
        if (!line.says.empty())
            add("dir=forward, penwidth=1, fontsize=10, label=" + dotString(line.says));
        out += "    " + end(line.from, true) + " -- " + end(line.to, false) +
               (how.empty() ? "" : " [" + how + "]") + ";\n";
    }
    return out + "}\n";
}

} // namespace maqueta::diagram
