// The outline as text in formats that other programs read and people edit. Pure functions: the same
// outline gives the same bytes. Whatever a name holds, the text stays well-formed.
#pragma once

#include "diagram/export/outline.h"

#include <string>

namespace maqueta::diagram {

// An mxfile (https://www.drawio.com/doc/faq/drawio-xml). Each box is a cell in its parent's group,
// at its place in the layout. Each line is a connector.
std::string writeDrawIo(const Outline& outline);

// A Mermaid flowchart (https://mermaid.js.org/syntax/flowchart.html): one subgraph per machine.
std::string writeMermaid(const Outline& outline);

// The language of Graphviz (https://graphviz.org/doc/info/lang.html): one cluster per machine.
std::string writeDot(const Outline& outline);

// Returns the objects of a board with their boxes, its edges, its problems and what is left out.
// Namespaces and policies have no box, because they surround others.
std::string writeJson(const Board& board, const LocalPattern& local = {},
                      const std::vector<Note>& notes = {});

// All formats draw the line around a shape in this colour.
constexpr const char* colourOf(ShapeState state) {
    switch (state) {
    case ShapeState::Good: return "#7A8699";
    case ShapeState::Leads: return "#1D8FE8";
    case ShapeState::Waiting: return "#B06A00";
    case ShapeState::Trouble: return "#C0223B";
    case ShapeState::Off: return "#9AA3AF";
    }
    return "";
}

// Pods have the hue of their workload. From the ninth on, hues come again.
constexpr const char* colourOfHue(int hue) {
    constexpr const char* colours[] = {"#3B6FB6", "#B5651D", "#7257AE", "#2E8B57",
                                       "#B23A6B", "#5E7D8A", "#8C7A1E", "#0A8F8F"};
    return colours[static_cast<std::size_t>(hue) % std::size(colours)];
}

} // namespace maqueta::diagram
