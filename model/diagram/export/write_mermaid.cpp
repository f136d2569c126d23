#include "base/strings.h"
#include "diagram/export/graph_rows.h"
#include "diagram/export/write_text.h"

namespace maqueta::diagram {
namespace {

std::string numbered(std::size_t index) {
    return "n" + std::to_string(index);
}

const char* classOf(ShapeState state) {
    switch (state) {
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
        const bool plain = base::isDigit(c) || base::isLetter(c) || byte >= 0x80 ||
                           base::contains(" -_./:,+()", c);
        if (plain)
            out += c;
        else
            out += "#" + std::to_string(byte) + ";";
    }
    return out;
}

// `between`: the second line of a group's title would lie under what stands in the group.
std::string mermaidLabel(const Shape& shape, const char* between = "<br/>") {
    const std::string label = base::joined(linesOf(shape), between, mermaidText);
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
    case ShapeKind::Process:
    case ShapeKind::Card:
    case ShapeKind::Problem: open = "(", close = ")"; break;
    case ShapeKind::Sign: open = ">"; break;
    case ShapeKind::Queue: open = "[[", close = "]]"; break;
    case ShapeKind::Entry:
    case ShapeKind::Ingress: open = "[/", close = "\\]"; break;
    case ShapeKind::Store:
    case ShapeKind::Claim:
    case ShapeKind::Volume: open = "[(", close = ")]"; break;
    default: break;
    }
    std::string out = numbered(index) + open + label + close;
    if (const std::string name = classOf(shape.state); !name.empty()) out += ":::" + name;
    return out;
}

std::string mermaidShape(const ShapeTree& tree, std::size_t index, const std::string& indent) {
    const Shape& shape = tree.shapes[index];
    const std::vector<std::size_t>& children = tree.children[index];
    if (!tree.isFilledGroup(index)) return indent + mermaidNode(shape, index) + "\n";
    if (shape.kind == ShapeKind::Unit && children.size() == 1)
        return mermaidShape(tree, children.front(), indent);
    const std::string inner = indent + "    ";
    std::string out = indent + "subgraph " + numbered(index) + "[" + mermaidLabel(shape, " · ") +
                      "]\n" + inner + "direction TB\n"; // Without lines it would lie on its side.
    for (const std::size_t child : children) out += mermaidShape(tree, child, inner);
    for (const auto& [upper, lower] : rowsWithin(shape, children))
        out += inner + numbered(upper) + " ~~~ " + numbered(lower) + "\n";
    out += indent + "end\n";
    if (const std::string name = shape.kind == ShapeKind::Unit ? "unit" : classOf(shape.state);
        !name.empty())
        out += indent + "class " + numbered(index) + " " + name + "\n";
    return out;
}

std::string mermaidLink(const Line& line) {
    if (line.kind == LineKind::Tie) return " -.- ";
    if (line.kind == LineKind::Road) return line.broken ? " -. \"x\" .- " : " --- ";
    if (line.says.empty()) return line.broken ? " -.-x " : line.dashed ? " -.-> " : " --> ";
    const std::string says = '"' + mermaidText(line.says) + '"';
    return line.broken   ? " -. " + says + " .-x "
           : line.dashed ? " -. " + says + " .-> "
                         : " -- " + says + " --> ";
}

} // namespace

std::string writeMermaid(const Outline& outline) {
    const ShapeTree tree(outline);
    std::string out = "flowchart TB\n";
    for (const std::size_t root : tree.roots) out += mermaidShape(tree, root, "    ");
    for (const Line& line : outline.lines)
        if (line.shown != Shown::WherePlaced)
            out += "    " + numbered(line.from) + mermaidLink(line) + numbered(line.to) + "\n";
    for (const auto& [upper, lower] : rowsOf(outline, tree))
        out += "    " + numbered(upper) + " ~~~ " + numbered(lower) + "\n";
    if (outline.directed) out += "    classDef unit fill:none,stroke:none\n";
    const auto look = [&](ShapeState state, const char* more) {
        out += std::string("    classDef ") + classOf(state) + " stroke:" + colourOf(state) + more +
               "\n";
    };
    look(ShapeState::Leads, ",stroke-width:2px");
    look(ShapeState::Waiting, "");
    look(ShapeState::Trouble, ",stroke-width:2px");
    look(ShapeState::Off, ",stroke-dasharray:4 3");
    return out;
}

} // namespace maqueta::diagram
