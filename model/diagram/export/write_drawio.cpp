#include "base/bytes/base64.h"
#include "base/strings.h"
#include "diagram/export/graph_rows.h"
#include "diagram/export/write_text.h"

#include <array>
#include <charconv>
#include <cmath>
#include <map>

namespace maqueta::diagram {
namespace {

constexpr int nameSize = 13;
constexpr int detailSize = 11;

std::string xml(std::string_view text) {
    std::string out;
    for (const char c : text) {
        switch (c) {
        case '&': out += "&amp;"; break;
        case '<': out += "&lt;"; break;
        case '>': out += "&gt;"; break;
        case '"': out += "&quot;"; break;
        case '\n': out += "&#10;"; break;
        default: out += c;
        }
    }
    return out;
}

// Without needless zeros, in every locale alike: a length to a hundredth, a part to a
// ten-thousandth.
std::string number(double value, double steps = 100) {
    std::array<char, 32> buffer;
    const double rounded = std::round(value * steps) / steps;
    const auto end =
        std::to_chars(buffer.data(), buffer.data() + buffer.size(), rounded == 0 ? 0.0 : rounded);
    return std::string(buffer.data(), end.ptr);
}

std::string geometry(const Box& box) {
    return "<mxGeometry x=\"" + number(box.x) + "\" y=\"" + number(box.y) + "\" width=\"" +
           number(box.w) + "\" height=\"" + number(box.h) + "\" as=\"geometry\"/>";
}

// Workloads are told apart by their fill; from the ninth on hues come again.
constexpr const char* hues[] = {"#DCE8FA", "#FBE6D3", "#E6DFF7", "#DDF1E2",
                                "#FADDE6", "#D9F0F2", "#F4EDCB", "#E8E2DC"};

// draw.io sets words in the middle of what the spacings leave of their box.
std::string wordsStyleOf(const Label& words, const Box& box) {
    if (words.text.empty()) return "noLabel=1;";
    const double down = 2 * (words.at.y - 0.35 * words.style.px) - box.h;
    std::string style = "verticalAlign=middle;spacing=0;spacingTop=" + number(std::max(down, 0.0)) +
                        ";spacingBottom=" + number(std::max(-down, 0.0)) +
                        ";fontSize=" + number(words.style.px) + ";";
    switch (words.align) {
    case Label::Align::Left: style += "align=left;spacingLeft=" + number(words.at.x); break;
    case Label::Align::Middle: {
        const double aside = 2 * words.at.x - box.w;
        style += "align=center;spacingLeft=" + number(std::max(aside, 0.0)) +
                 ";spacingRight=" + number(std::max(-aside, 0.0));
        break;
    }
    case Label::Align::Right: style += "align=right;spacingRight=" + number(box.w - words.at.x);
    }
    style += words.style.weight >= 600 ? ";fontStyle=1;" : ";";
    if (words.style.soft) style += "fontColor=#4A5565;";
    if (words.style.tint == Tint::Inverse) style += "fontColor=#FFFFFF;";
    if (words.style.tint == Tint::Lead) style += "fontColor=#0B62B0;";
    if (words.style.tint == Tint::Failed) style += "fontColor=#C0223B;";
    if (words.style.mono) style += "fontFamily=JetBrains Mono,monospace;";
    return style;
}

std::string glyphStyleOf(const Shape& shape) {
    if (shape.glyph.empty()) return "shape=sumEllipse;strokeWidth=2;fillColor=#FFFFFF;";
    // A semicolon would end the style, so draw.io leaves out the word "base64".
    return "shape=image;strokeColor=none;image=data:image/svg+xml," +
           base::encodeBase64("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"-10 -10 20 20\">"
                              "<path fill=\"none\" stroke=\"#10151C\" stroke-width=\"1.5\" "
                              "stroke-linejoin=\"round\" stroke-linecap=\"round\" d=\"" +
                              xml(shape.glyph) + "\"/></svg>") +
           ";";
}

// Returns the style of what a board or a person has drawn.
std::string drawnStyleOf(const Shape& shape) {
    const std::string round = "rounded=1;absoluteArcSize=1;";
    switch (shape.kind) {
    case ShapeKind::Frame: return round + "arcSize=24;fillColor=#EEF2F8;container=1;collapsible=0;";
    case ShapeKind::Unit: return "group;strokeColor=none;fillColor=none;connectable=0;";
    case ShapeKind::Ingress: return round + "arcSize=36;fillColor=#FFFFFF;";
    case ShapeKind::Entry: return round + "arcSize=24;";
    case ShapeKind::Store: return "shape=cylinder3;size=6;boundedLbl=0;fillColor=#E6ECF6;";
    case ShapeKind::Queue:
        return "shape=cylinder3;direction=south;size=7;boundedLbl=0;fillColor=#E6ECF6;";
    case ShapeKind::Sign:
        return "shape=singleArrow;arrowWidth=1;arrowSize=" +
               number(8 / std::max(8.0, shape.box.w), 10'000) + ";fillColor=#E6ECF6;";
    case ShapeKind::Card: return round + "arcSize=16;fillColor=#FFFFFF;";
    case ShapeKind::Sheet: return "shape=note;size=8;fillColor=#FFFFFF;strokeColor=#1D8FE8;";
    case ShapeKind::Claim:
    case ShapeKind::Volume: return "shape=cylinder3;size=4;boundedLbl=0;fillColor=#FFFFFF;";
    case ShapeKind::Fence:
        return round + "arcSize=26;shape=ext;double=1;fillColor=none;strokeColor=#10151C;";
    case ShapeKind::Problem:
        return shape.words ? "fillColor=none;strokeColor=none;"
                           : round + "arcSize=12;dashed=1;fillColor=#FFFFFF;whiteSpace=wrap;";
    case ShapeKind::Glyph: return glyphStyleOf(shape) + "connectable=0;";
    case ShapeKind::Rule: return "shape=line;strokeColor=#D5DBE5;connectable=0;";
    case ShapeKind::NoteSheet:
        return round + "arcSize=8;fillColor=#FFF6D6;strokeColor=#B8952E;align=left;"
                       "verticalAlign=middle;spacingLeft=6;";
    case ShapeKind::NoteFrame:
        return round + "arcSize=20;dashed=1;fillColor=none;strokeColor=#8A6A00;pointerEvents=0;";
    default: return "fillColor=none;strokeColor=none;";
    }
}

bool hasOneLine(const Shape& shape) {
    constexpr double twoLines = 32;
    return shape.kind == ShapeKind::Process && !shape.detail.empty() && shape.box.h < twoLines;
}

// Of two values for one key, draw.io takes the later one.
std::string styleOf(const Shape& shape, std::size_t hue) {
    std::string style = "fontFamily=Inter,Helvetica,Arial,sans-serif;fontColor=#10151C;fontSize=" +
                        std::to_string(nameSize);
    style += ";strokeColor=" + std::string(colourOf(shape.state)) + ";";
    if (shape.state == ShapeState::Leads) style += "strokeWidth=2;";
    if (shape.state == ShapeState::Off) style += "dashed=1;";
    switch (shape.kind) {
    case ShapeKind::Zone:
        style += "rounded=1;arcSize=6;fillColor=#EEF2F8;strokeColor=#C5CDD9;verticalAlign=top;"
                 "align=left;spacingLeft=10;container=1;collapsible=0;";
        break;
    case ShapeKind::Network:
        style += "rounded=1;arcSize=50;fillColor=#E6ECF6;strokeColor=#7A8AA0;align=right;"
                 "spacingRight=20;verticalAlign=bottom;spacingBottom=-2;fontStyle=1;";
        break;
    case ShapeKind::Tray:
        style += "rounded=1;arcSize=50;fillColor=none;dashed=1;align=left;spacingLeft=14;"
                 "container=1;collapsible=0;";
        break;
    case ShapeKind::Machine:
        style += "rounded=1;absoluteArcSize=1;arcSize=24;fillColor=#FFFFFF;verticalAlign=top;"
                 "align=left;spacingLeft=10;spacingTop=-1;fontStyle=1;container=1;collapsible=0;";
        break;
    case ShapeKind::Pill: style += "rounded=1;arcSize=50;fillColor=#FFFFFF;"; break;
    case ShapeKind::Plate:
        style += "rounded=1;absoluteArcSize=1;arcSize=12;fillColor=#FFFFFF;whiteSpace=wrap;";
        break;
    case ShapeKind::Process:
        style += "rounded=1;absoluteArcSize=1;arcSize=16;fillColor=#F8FAFD;";
        if (hasOneLine(shape)) style += "fontSize=" + std::to_string(detailSize) + ";";
        break;
    case ShapeKind::Pod:
        style += "shape=hexagon;perimeter=hexagonPerimeter2;direction=south;size=0.25;fillColor=" +
                 std::string(!shape.hue                       ? hues[hue % std::size(hues)]
                             : shape.state == ShapeState::Off ? "none"
                                                              : colourOfHue(*shape.hue)) +
                 (shape.label == PodName::Behind
                      ? ";labelPosition=right;align=left;spacingLeft=4;"
                        "verticalLabelPosition=middle;verticalAlign=middle;fontSize="
                      : ";labelPosition=center;align=center;"
                        "verticalLabelPosition=bottom;verticalAlign=top;fontSize=") +
                 std::to_string(detailSize) + ";";
        break;
    case ShapeKind::Note:
        style += "text;fillColor=none;strokeColor=none;align=left;verticalAlign=middle;"
                 "whiteSpace=wrap;overflow=hidden;fontSize=" +
                 std::to_string(detailSize) + ";";
        break;
    default: style += drawnStyleOf(shape);
    }
    if (shape.hue && shape.state == ShapeState::Off)
        style +=
            "dashed=0;strokeWidth=1.5;strokeColor=" + std::string(colourOfHue(*shape.hue)) + ";";
    if (shape.pale) style += "opacity=45;";
    if (shape.dark) style += "fillColor=#4A5565;strokeColor=#4A5565;";
    // The visitors of a page are a glyph and a word without an edge.
    if (shape.kind == ShapeKind::Pill && shape.words) style += "strokeColor=none;fillColor=none;";
    return shape.words ? style + wordsStyleOf(*shape.words, shape.box) : style;
}

// A pod is called by its workload, where the canvas has the name, too; its own name is in its id.
std::string labelOf(const Shape& shape) {
    if (shape.kind == ShapeKind::Pod)
        return shape.label == PodName::None ? std::string() : shape.shortName;
    if (shape.words) return shape.words->text.empty() ? shape.name : shape.words->text;
    constexpr double forState = 100; // The dashes of a narrower box have to say it.
    if (hasOneLine(shape) && shape.box.w < forState) return shape.name;
    return base::joined(linesOf(shape), hasOneLine(shape) ? ": " : "\n");
}

// Guesses may share a trunk, where long dashes would fill one another's gaps.
constexpr const char* sparseDashes = "dashed=1;dashPattern=2 5;strokeColor=#8490A2;";

std::string styleOf(const Line& line) {
    std::string style =
        "rounded=1;verticalAlign=bottom;fontSize=" + std::to_string(detailSize) + ";";
    switch (line.kind) {
    case LineKind::Road: style += "endArrow=none;strokeWidth=4;strokeColor=#7A8AA0;"; break;
    case LineKind::Asks: style += "endArrow=open;strokeColor=#10151C;"; break;
    case LineKind::Tie:
    case LineKind::Arrow:
        // A sign that lies on its card is joined to it by a line without a length.
        style += line.road.points.empty() || line.road.length() > 0 ? "endArrow=block;"
                                                                    : "endArrow=none;";
        style.append("endSize=5;strokeWidth=1.5;jumpStyle=gap;strokeColor=")
            .append(line.leads ? colourOf(ShapeState::Leads) : "#4A5565")
            .append(";");
        if (line.road.points.size() > 2) style += "edgeStyle=orthogonalEdgeStyle;";
        break;
    case LineKind::NoteArrow: style += "endArrow=block;strokeWidth=2;strokeColor=#8A6A00;"; break;
    case LineKind::NoteLeader: style += "endArrow=none;dashed=1;strokeColor=#8A6A00;"; break;
    }
    return line.broken   ? style + "dashed=1;strokeColor=#C0223B;"
           : line.dashed ? style + sparseDashes
                         : style;
}

// Where on the edge of a box a road meets it, as parts of its width and height.
std::string meets(const char* which, const Shape& shape, Point at) {
    const Box& box = shape.box;
    const auto part = [](double x, double from, double length) {
        return number(std::clamp(length > 0 ? (x - from) / length : 0.5, 0.0, 1.0), 10'000);
    };
    const std::string name = which;
    // A pipe is a cylinder that is turned, and its points turn with it.
    const bool turned = shape.kind == ShapeKind::Queue;
    return name + "X=" + (turned ? part(at.y, box.y, box.h) : part(at.x, box.x, box.w)) + ";" +
           name + "Y=" + (turned ? part(box.right() - at.x, 0, box.w) : part(at.y, box.y, box.h)) +
           ";" + name + "Perimeter=0;";
}

class DrawIoWriter {
public:
    explicit DrawIoWriter(const Outline& outline) : outline_(outline) {}

    std::string write() {
        out_ = "<mxfile host=\"Maqueta\">\n"
               "  <diagram id=\"cluster\" name=\"cluster\">\n"
               "    <mxGraphModel grid=\"1\" gridSize=\"10\" page=\"0\" math=\"0\" shadow=\"0\">\n"
               "      <root>\n"
               "        <mxCell id=\"0\"/>\n"
               "        <mxCell id=\"1\" parent=\"0\"/>\n";
        // Roads end below what stands at their ends.
        std::size_t next = 0;
        const auto isGround = [](const Shape& s) {
            return s.kind == ShapeKind::Zone || s.kind == ShapeKind::Network;
        };
        while (next < outline_.shapes.size() && isGround(outline_.shapes[next])) vertex(next++);
        const auto liesBelow = [&](const Line& line) {
            return !outline_.directed && line.shown == Shown::Always;
        };
        for (const Line& line : outline_.lines)
            if (liesBelow(line)) edge(line);
        for (; next < outline_.shapes.size(); ++next) vertex(next);
        for (const Line& line : outline_.lines)
            if (!liesBelow(line) && line.shown != Shown::WhereUnplaced) edge(line);
        return out_ + "      </root>\n    </mxGraphModel>\n  </diagram>\n</mxfile>\n";
    }

private:
    void vertex(std::size_t index) {
        const Shape& shape = outline_.shapes[index];
        if (shape.shown == Shown::WhereUnplaced) return;
        Box box = shape.box;
        std::string parent = "1";
        if (shape.parent) {
            const Shape& on = outline_.shapes[*shape.parent];
            box = box.movedBy(Point{} - on.box.corner());
            parent = on.id;
        }
        std::size_t hue = 0;
        if (shape.kind == ShapeKind::Pod)
            hue = hues_.try_emplace(shape.workload, hues_.size()).first->second;
        out_ += "        <mxCell id=\"" + xml(shape.id) + "\" value=\"" + xml(labelOf(shape)) +
                "\" style=\"" + styleOf(shape, hue) + "\" vertex=\"1\" parent=\"" + xml(parent) +
                "\">" + geometry(box) + "</mxCell>\n";
    }

    void edge(const Line& line) {
        const Shape& from = outline_.shapes[line.from];
        const Shape& to = outline_.shapes[line.to];
        const auto& points = line.road.points;
        std::string style = styleOf(line);
        std::string way;
        if (points.size() >= 2) {
            // A road may be drawn from either end.
            const bool same =
                line.kind != LineKind::Road || distance(points.front(), from.box.centre()) <=
                                                   distance(points.front(), to.box.centre());
            const std::vector<Point> walk = same ? points : line.road.reversed().points;
            style += meets("exit", from, walk.front()) + meets("entry", to, walk.back());
            for (std::size_t i = 1; i + 1 < walk.size(); ++i)
                way += "<mxPoint x=\"" + number(walk[i].x) + "\" y=\"" + number(walk[i].y) + "\"/>";
        }
        if (!way.empty()) way = "<Array as=\"points\">" + way + "</Array>";
        std::string word = line.quiet ? "" : line.says, place;
        if (line.words) {
            word = line.words->text;
            place = " x=\"1\"";
            style += "align=left;labelBackgroundColor=none;fontColor=#4A5565;spacing=0;fontSize=" +
                     number(line.words->style.px) + ";";
            way += "<mxPoint x=\"" + number(line.words->at.x) + "\" y=\"" +
                   number(line.words->at.y + 3) + "\" as=\"offset\"/>";
        }
        if (!word.empty()) word = "\" value=\"" + xml(word);
        out_ += "        <mxCell id=\"" + xml(line.id) + word + "\" style=\"" + style +
                "\" edge=\"1\" parent=\"1\" source=\"" + xml(from.id) + "\" target=\"" +
                xml(to.id) + "\"><mxGeometry" + place + " relative=\"1\" as=\"geometry\">" + way +
                "</mxGeometry></mxCell>\n";
    }

    const Outline& outline_;
    std::map<std::string, std::size_t> hues_;
    std::string out_;
};

} // namespace

std::string writeDrawIo(const Outline& outline) {
    return DrawIoWriter(outline).write();
}

} // namespace maqueta::diagram
