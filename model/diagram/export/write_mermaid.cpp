#include "diagram/export/graph_rows.h"
#include "diagram/export/write_text.h"

namespace maqueta::diagram {
namespace {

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

} // namespace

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

} // namespace maqueta::diagram
