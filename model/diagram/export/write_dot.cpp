#include "diagram/export/graph_rows.h"
#include "diagram/export/write_text.h"

namespace maqueta::diagram {
namespace {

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
