#include "views/canvas/items/workloads/sign_face.h"

#include "views/canvas/items/workloads/plate_signs.h"
#include "views/canvas/items/workloads/pod_signs.h"
#include "views/style/glyphs.h"
#include "views/style/kind_glyphs.h"

namespace maqueta::views {
namespace {

using SignKind = diagram::Sign::Kind;

// The lines of a box stand around its middle. A person who zooms out gets fewer of them.
class SignLines {
public:
    SignLines(const Look& look, const QRectF& box, int wanted)
        : first_(1.2 * look.px(diagram::signNamePx(wanted))), small_(1.25 * look.px(12)) {
        const double free = box.height() - first_;
        count = free < 0 ? 0 : std::min(wanted, 1 + static_cast<int>(free / small_));
        top_ = box.center().y() - (first_ + std::max(0, count - 1) * small_) / 2;
    }
    double middle(int line) const {
        return line == 0 ? top_ + first_ / 2 : top_ + first_ + (line - 0.5) * small_;
    }
    double baseline(int line) const { return middle(line) + 0.295 * (line == 0 ? first_ : small_); }

    int count = 0;

private:
    double first_, small_, top_ = 0;
};

void drawSignMark(Drawing& d, QPointF at, const SignFace& face, double unit) {
    const double radius = (face.lines > 1 ? 0.72 : 0.62) * unit;
    if (face.kind == SignKind::Router) {
        d.strokeAt(at, kindGlyph(face.glyph), d(Tone::Ink), d.look().stroke(kindGlyphPen),
                   2 * radius / kindGlyphSide);
    } else if (face.hue) {
        paintPlainPod(d, at, radius, {.hue = *face.hue});
    } else {
        d.strokeAt(at, hexagon({}, 0.9 * radius), d(Tone::InkFaint), d.look().stroke(1.2));
    }
    if (face.troubled && !face.passable)
        drawNoEntry(d, at + QPointF(0.65, -0.5) * radius, 0.62 * radius);
}

void drawPillWords(Drawing& d, const QRectF& box, const SignFace& face, double unit) {
    const SignLines lines(d.look(), box, std::min(face.lines, 2));
    const double room = box.width() - 1.2 * unit, x = box.center().x();
    const Words title{.px = diagram::signNamePx(face.lines) - 1,
                      .weight = semiBold,
                      .ink = d(Tone::Ink),
                      .align = Qt::AlignHCenter,
                      .widest = room};
    const Words line = softWords(d, Qt::AlignHCenter);
    if (lines.count == 0) return;
    const QString both = face.second.isEmpty() ? face.title : face.title + " · " + face.second[0];
    d.text({x, lines.baseline(0)},
           lines.count == 1 && d.fits(both, title, room) ? both : face.title, title);
    if (lines.count > 1)
        d.text({x, lines.baseline(1)}, d.firstThatFits(face.second, line, room), line);
}

} // namespace

QPainterPath signShape(SignKind kind, const QRectF& box, double unit) {
    QPainterPath path;
    if (kind == SignKind::Visitors) {
        const double radius = std::min(box.height() / 2, 1.7 * unit);
        path.addRoundedRect(box, radius, radius);
        return path;
    }
    const double shoulder = box.right() - std::min(diagram::signTip * unit, 0.4 * box.height());
    path.addPolygon(QPolygonF({box.topLeft(),
                               {shoulder, box.top()},
                               {box.right(), box.center().y()},
                               {shoulder, box.bottom()},
                               box.bottomLeft()}));
    path.closeSubpath();
    return path;
}

void drawSignFace(Drawing& d, const QRectF& box, const SignFace& face, double unit) {
    const Look& look = d.look();
    const QPainterPath shape = signShape(face.kind, box, unit);
    d.fill(shape, look(Tone::Panel));
    d.stroke(shape,
             face.troubled           ? look(Tone::Failed)
             : face.border.isValid() ? face.border
                                     : look(Tone::Border),
             look.stroke(face.bold || face.troubled ? 2 : 1));
    if (face.kind == SignKind::Visitors) return drawPillWords(d, box, face, unit);

    const SignLines lines(look, box, face.lines);
    drawSignMark(d, {box.x() + 1.1 * unit, lines.middle(0)}, face, unit);
    if (lines.count == 0) return;
    const double left = box.x() + diagram::signLead * unit, gap = 0.45 * unit;
    const double edge = box.right() - diagram::signTip * unit;
    Words name{.px = diagram::signNamePx(face.lines), .weight = semiBold, .ink = look(Tone::Ink)};
    const Words count{.px = 12, .weight = medium, .ink = look(Tone::Ink), .align = Qt::AlignRight};
    Words small{.px = 12, .ink = look(face.troubled ? Tone::Ink : Tone::InkSoft)};
    // The count goes to the last line when the name needs the whole first one.
    const double forCount = face.count.isEmpty() ? 0 : d.width(face.count, count) + gap;
    const int countLine =
        lines.count > 2 && !d.fits(face.title, name, edge - left - forCount) ? 2 : 0;
    const bool counts = forCount > 0 && forCount < (edge - left) * 0.6;
    if (counts) d.text({edge, lines.baseline(countLine)}, face.count, count);
    const auto end = [&](int line) { return edge - (counts && line == countLine ? forCount : 0); };
    name.widest = end(0) - left;
    const double named = d.text({left, lines.baseline(0)}, face.title, name);
    if (face.lines == 1) {
        small.align = Qt::AlignRight;
        d.text({end(0) - (counts ? gap / 2 : 0), lines.baseline(0)},
               d.firstThatFits(face.second, small, name.widest - named - 1.5 * gap), small);
    }
    const double x = box.x() + 0.5 * unit;
    for (int line = 1; line < lines.count; ++line) {
        const QStringList& ways = line == 1 ? face.second : face.third;
        if (ways.isEmpty()) continue;
        small.widest = end(line) + (line == countLine ? 0 : 0.25 * unit) - x;
        const QString fits = d.firstThatFits(ways, small, small.widest);
        d.text({x, lines.baseline(line)}, fits.isEmpty() ? ways.last() : fits, small);
    }
}

void drawPolicyFace(Drawing& d, const QRectF& box, const QString& title, const QString& says,
                    int wanted, double unit) {
    const Look& look = d.look();
    const double inner = 0.14 * unit;
    d.box(box, 0.55 * unit, look(Tone::Panel), look(Tone::InkSoft), look.stroke(1));
    d.box(box.adjusted(inner, inner, -inner, -inner), 0.55 * unit - inner, Qt::transparent,
          look(Tone::Border), look.stroke(1));
    const SignLines lines(look, box, wanted);
    d.strokeAt({box.x() + 1.15 * unit, lines.middle(0)}, kindGlyph("NetworkPolicy"),
               look(Tone::Ink), look.stroke(kindGlyphPen), 1.1 * unit / kindGlyphSide);
    if (lines.count == 0) return;
    double x = box.x() + diagram::signLead * unit;
    const double edge = box.right() - 0.6 * unit, gap = 0.6 * unit;
    const double y = lines.middle(0) + 0.36 * look.px(12);
    const Words name{.px = diagram::signNamePx(1),
                     .weight = semiBold,
                     .ink = look(Tone::Ink),
                     .widest = edge - x};
    Words rule{.px = 12, .ink = look(Tone::Ink)};
    const Words soft = softWords(d);
    const QString kind = QStringLiteral("NetworkPolicy");
    const double behindKind = d.width(title, name) + (wanted == 1 ? gap + d.width(says, rule) : 0);
    if (d.fits(kind, soft, edge - x - gap - behindKind)) x += d.text({x, y}, kind, soft) + gap;
    x += d.text({x, y}, title, name) + gap;
    if (wanted > 1) x = box.x() + 0.65 * unit;
    rule.widest = edge - x;
    if (lines.count == wanted && rule.widest > 4 * look.px(12))
        d.text({x, wanted > 1 ? lines.baseline(1) : y}, says, rule);
}

void drawCallArrow(Drawing& d, const diagram::Road& road, const QColor& ink, bool refused,
                   double unit) {
    const double length = road.length();
    if (length <= 0) return;
    const QPointF tip = toQt(road.at(1));
    const double shaft = std::max(0.0, 1 - 0.52 * unit / length);
    const QPointF back = toQt(road.at(shaft));
    const QPointF aside = QPointF(back.y() - tip.y(), tip.x() - back.x()) * 0.55;
    d.stroke(toQt(road.upTo(shaft), 0.3 * unit), ink, d.look().stroke(0.11 * unit),
             refused ? QVector<double>{0.3 * unit, 0.25 * unit} : QVector<double>{});
    d.fill(polyline({tip, back + aside, back - aside}), ink);
    if (refused) drawNoEntry(d, toQt(road.at(std::max(0.3, 1 - 1.3 * unit / length))), 0.42 * unit);
}

} // namespace maqueta::views
