#include "views/canvas/application/figure_painter.h"

#include "views/canvas/application/board_painter.h"
#include "views/canvas/items/small_signs.h"
#include "views/canvas/legend/message_signs.h"
#include "views/canvas/pods/pod_signs.h"
#include "views/style/glyphs.h"

namespace maqueta::views {
namespace {

using FigureForm = diagram::Element::Form;
using FigureMark = diagram::Element::Mark;

struct FigureInks {
    QColor ground, border;
    double width = 1.3;
};

// Each mark also differs in grey: by its ground, or by the width of its border.
FigureInks inksOf(const Drawing& d, const diagram::Element& element) {
    const QColor paper = d(Tone::Panel), grey = mixed(paper, d(Tone::Road), 0.65);
    const bool tinted = element.form == FigureForm::Store || element.form == FigureForm::Queue;
    FigureInks inks{tinted ? d(Tone::Road) : paper, d(tinted ? Tone::InkSoft : Tone::RoadLine)};
    switch (element.mark) {
    case FigureMark::None:
        if (element.form == FigureForm::Frame) inks = {grey, d(Tone::Line), 1};
        break;
    case FigureMark::Dark: inks = {d(Tone::InkSoft), d(Tone::InkSoft)}; break;
    case FigureMark::Lead:
        inks = {mixed(paper, d(Tone::Leader), 0.14), d(Tone::Leader), 2.1};
        break;
    case FigureMark::Failed:
        inks = {mixed(paper, d(Tone::Failed), 0.08), d(Tone::Failed), 2.1};
        break;
    case FigureMark::Off: inks = {d(Tone::Line), d(Tone::Border), 1}; break;
    case FigureMark::Pale: inks = {paper, d(Tone::Border), 1}; break;
    case FigureMark::Row: inks = {grey, d(Tone::RoadLine), 1}; break;
    }
    if (element.broken) inks = {inks.ground, d(Tone::Failed), 2.4};
    return inks;
}

// Returns the outline, and adds the lines inside to `marks`.
QPainterPath shapeOf(const diagram::Element& element, const QRectF& b, QPainterPath& marks) {
    QPainterPath path;
    if (element.form == FigureForm::Queue) {
        const double end = std::min(14.0, b.width() * 0.3);
        const QRectF right(b.right() - end, b.top(), end, b.height());
        path.arcMoveTo(right, -90);
        path.arcTo(right, -90, 180);
        path.arcTo(right.translated(end - b.width(), 0), 90, 180);
        for (const double back : {0.0, 0.4 * end}) {
            marks.arcMoveTo(right.translated(-back, 0), 90);
            marks.arcTo(right.translated(-back, 0), 90, 180);
        }
    } else if (element.form == FigureForm::Ingress) {
        return outlineOf(element, b);
    } else {
        const double radius =
            b.width() == b.height() ? b.height() / 2 : std::min(8.0, b.height() / 3);
        path.addRoundedRect(b, radius, radius);
    }
    path.closeSubpath();
    return path;
}

} // namespace

QColor inkOf(const Drawing& d, diagram::Tint tint, const QColor& usual) {
    switch (tint) {
    case diagram::Tint::Inverse: return d(Tone::Panel);
    case diagram::Tint::Lead: return mixed(d(Tone::Leader), d(Tone::Ink), 0.25);
    case diagram::Tint::Failed: return d(Tone::Failed);
    case diagram::Tint::Faint: return d(Tone::InkFaint);
    case diagram::Tint::None: break;
    }
    return usual;
}

void paintFigureShape(Drawing& d, const diagram::Element& element, const QRectF& box) {
    if (element.form == FigureForm::Pod) {
        Drawing pale = d.dimmedTo(element.mark == FigureMark::Pale ? 0.45 : 1);
        return paintPlainPod(pale, box.center(), box.height() / 2,
                             {.hue = element.hue, .hollow = element.hollow});
    }
    for (const double y : element.rules)
        d.stroke(polyline({{0, y}, {box.width(), y}}), d(Tone::Border), 0.6);
    if (element.form == FigureForm::Remark || element.form == FigureForm::Visitors) return;
    const FigureInks inks = inksOf(d, element);
    if (element.form == FigureForm::Store)
        return drawCylinder(d, box,
                            {std::min(12.0, box.height() * 0.3), inks.ground,
                             mixed(inks.ground, d(Tone::Panel), 0.7), inks.border, inks.width,
                             element.hollow});

    QPainterPath marks;
    const QPainterPath outline = shapeOf(element, box, marks);
    d.fill(outline, inks.ground);

    d.stroke(outline, inks.border, inks.width,
             element.hollow ? QVector<double>{3, 3} : QVector<double>());
    d.stroke(marks, inks.border, inks.width);
}

bool paintFigureSign(Drawing& d, std::string_view sign, QPointF at, diagram::Tint tint) {
    const auto shape = [&](FigureForm form, FigureMark mark, QSizeF size, bool hollow = false) {
        paintFigureShape(d, {.form = form, .hollow = hollow, .mark = mark},
                         {at - QPointF(size.width(), size.height()) / 2, size});
    };
    const QColor ink = inkOf(d, tint, d(Tone::InkSoft));
    if (sign == "Entry")
        shape(FigureForm::Ingress, FigureMark::Dark, {22, 14});
    else if (sign == "Store")
        shape(FigureForm::Store, FigureMark::None, {19, 16});
    else if (sign == "Queue")
        shape(FigureForm::Queue, FigureMark::None, {24, 13});
    else if (sign == "FigurePod")
        shape(FigureForm::Pod, FigureMark::None, {15, 15});
    else if (sign == "Lead" || sign == "Off")
        shape(FigureForm::Card, sign == "Lead" ? FigureMark::Lead : FigureMark::Off, {22, 13});
    else if (sign == "Missing")
        shape(FigureForm::Card, FigureMark::None, {22, 13}, true);
    else if (sign == "Crown" || sign == "Key")
        drawCrownOrKey(d, at, sign == "Crown", inkOf(d, tint, d(Tone::Leader)), 0.9);
    else if (sign == "Works")
        d.dot(at, 4, inkOf(d, tint, d(Tone::Running)));
    else if (sign == "Spare")
        d.dot(at, 3.5, {}, ink, 1.3);
    else if (sign == "Stopped")
        d.strokeAt(at, crossGlyph(3.6), inkOf(d, tint, d(Tone::Failed)), 1.7);
    else if (sign == "Trunk")
        for (const double y : {-6, 6}) {
            const diagram::Road way{{{-13, y}, {-6, y}, {-6, 0}, {6, 0}, {6, -y}, {13, -y}}};
            d.strokeAt(at, toQt(way, 3), ink, 1.4);
        }
    else
        return sign == "Remark"; // It has only its words.
    return true;
}

} // namespace maqueta::views
