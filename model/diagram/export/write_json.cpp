#include "base/strings.h"
#include "diagram/export/write_text.h"
#include "diagram/notes/placed_note.h"

#include <cmath>
#include <set>

namespace maqueta::diagram {
namespace {

using OrderedJson = nlohmann::ordered_json;

const char* jsonNameOf(application::EdgeType type) {
    switch (type) {
    case application::EdgeType::Routes: return "routes";
    case application::EdgeType::Selects: return "selects";
    case application::EdgeType::Calls: return "calls";
    case application::EdgeType::Uses: return "uses";
    case application::EdgeType::Scales: return "scales";
    case application::EdgeType::Protects: return "protects";
    case application::EdgeType::Binds: return "binds";
    case application::EdgeType::Owns: return "owns";
    case application::EdgeType::Refers: return "refers";
    }
    return "";
}

// Quarters are exact in binary, so boxes that touch do not overlap when a reader adds them up.
OrderedJson jsonBoxOf(const Box& box) {
    const auto quarter = [](double value) { return std::round(value * 4) / 4; };
    const double x = quarter(box.x), y = quarter(box.y);
    return {x, y, quarter(box.right()) - x, quarter(box.bottom()) - y};
}

// Frames and fences surround other boxes, so they have none of their own.
bool hasOwnBox(const Element& element) {
    using Form = Element::Form;
    return !element.folded &&
           base::isAmong(element.form,
                         std::array{Form::Ingress, Form::Sign, Form::Card, Form::Sheet, Form::Claim,
                                    Form::Volume, Form::Store, Form::Queue});
}

// A figure draws a workload and its Services as one box. Each Service has a strip at its top.
std::map<application::ObjectId, Box> boxesOn(const Board& board) {
    constexpr double strip = 4;
    std::map<application::ObjectId, Box> boxes;
    std::vector<Box*> ofUnit(board.units.size());
    for (const Element& element : board.elements) {
        if (hasOwnBox(element)) {
            Box& box = boxes.emplace(element.id, element.box).first->second;
            if (element.unit && !element.id.empty()) ofUnit[*element.unit] = &box;
        } else if (board.isFigure && element.folded && element.unit && ofUnit[*element.unit]) {
            Box& rest = *ofUnit[*element.unit];
            const double height = std::min(strip, rest.h / 4);
            if (boxes.emplace(element.id, Box{rest.x, rest.y, rest.w, height}).second)
                rest = {rest.x, rest.y + height, rest.w, rest.h - height};
        }
    }
    return boxes;
}

// Each item has a line of its own, so that two files can be compared line by line.
std::string jsonListOf(const char* name, const std::vector<OrderedJson>& items) {
    std::string text = std::string("  \"") + name + "\": [";
    for (const OrderedJson& item : items)
        text.append(&item == items.data() ? "\n    " : ",\n    ")
            .append(item.dump(-1, ' ', false, OrderedJson::error_handler_t::replace));
    return text + (items.empty() ? "]" : "\n  ]");
}

// A further member, or nothing.
std::string jsonNotesOf(const std::vector<Note>& notes) {
    std::vector<OrderedJson> items;
    for (const Note& note : notes)
        if (note.subject == cluster::Subject::Application && !note.text.empty())
            items.push_back({{"text", note.text}, {"about", thingsHeldBy(note)}});
    return items.empty() ? "" : ",\n" + jsonListOf("notes", items);
}

} // namespace

std::string writeJson(const Board& board, const LocalPattern& local,
                      const std::vector<Note>& notes) {
    const application::Graph& graph = *board.graph;
    const std::map<application::ObjectId, Box> boxes = boxesOn(board);
    std::vector<OrderedJson> nodes, edges, problems, leftOut;
    std::set<application::ObjectId> joined;
    for (const application::Edge& edge : graph.edges) {
        edges.push_back(
            {{"from", edge.from.text()},
             {"to", edge.to.text()},
             {"type",
              edge.origin == application::EdgeOrigin::Guess ? "may-call" : jsonNameOf(edge.type)}});
        if (edge.port != 0) edges.back()["port"] = edge.port;
        if (edge.guessed) edges.back()["guessed"] = true;
        if (!edge.label.empty()) edges.back()["label"] = edge.label;
        if (!edge.file.empty()) edges.back().update({{"file", edge.file}, {"line", edge.line}});
        joined.insert({edge.from, edge.to});
    }
    for (const application::Node& node : graph.nodes) {
        const auto box = boxes.find(node.id);
        // A claim that a template made, and its volume, are the line of that template.
        if (node.generated && box == boxes.end() && !joined.contains(node.id)) continue;
        nodes.push_back({{"id", node.id.text()},
                         {"box", box == boxes.end() ? OrderedJson() : jsonBoxOf(box->second)}});
    }
    for (const application::Problem& problem : graph.problems)
        problems.push_back({{"object", problem.object.text()},
                            {"message", localText(problem.message, local)},
                            {"severity", problem.certain ? "error" : "hint"}});
    leftOut.reserve(graph.leftOut.size());
    for (const application::ObjectId& id : graph.leftOut) leftOut.emplace_back(id.text());
    return "{\n" + jsonListOf("nodes", nodes) + ",\n" + jsonListOf("edges", edges) + ",\n" +
           jsonListOf("problems", problems) + ",\n" + jsonListOf("left_out", leftOut) +
           jsonNotesOf(notes) + "\n}\n";
}

} // namespace maqueta::diagram
