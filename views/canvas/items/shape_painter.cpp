#include "views/canvas/items/shape_painter.h"

#include "diagram/layered/layered.h"
#include "views/canvas/control_plane/band_items.h"
#include "views/canvas/items/small_signs.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>
#include <cmath>

namespace maqueta::views {
namespace {

using ShapeForm = diagram::DrawnShape::Form;
using ShapeLook = diagram::DrawnShape::Look;

Tone borderOfShape(const diagram::DrawnShape& shape) {
    switch (shape.look) {
    case ShapeLook::Strong:
    case ShapeLook::Actor: return Tone::Ink;
    case ShapeLook::Warning: return Tone::Pending;
    case ShapeLook::Failed: return Tone::Failed;
    case ShapeLook::Good: return Tone::Running;
    case ShapeLook::Pale:
    case ShapeLook::Plain: break;
    }
    return shape.form == ShapeForm::Record ? Tone::RecordLine : Tone::Border;
}

double borderWidthOf(const diagram::DrawnShape& shape, double words) {
    return (shape.look >= ShapeLook::Strong ? 0.16 : 0.08) * words;
}

void drawRoundShape(Drawing& d, const diagram::DrawnShape& shape, double words) {
    const QRectF box = toQt(shape.box);
    const double radius = shape.form == ShapeForm::Pill ? box.height() / 2 : 0.55 * words,
                 width = borderWidthOf(shape, words);
    const QColor border = d(borderOfShape(shape));
    QColor fill = d(shape.look == ShapeLook::Actor ? Tone::Ink : Tone::Panel);
    if (shape.dashed) return d.box(box, radius, {}, border, width, Qt::CustomDashLine);
    if (shape.look == ShapeLook::Warning) {
        if (shape.aboveLines) d.box(box, radius, fill);
        fill = d(Tone::Pending, 0.16);
    }
    d.box(box, radius, fill, border, width);
    if (!shape.tail) return;

    const QPointF tip = toQt(*shape.tail), left(tip.x() - 0.6 * words, box.bottom()),
                  right(tip.x() + 0.6 * words, box.bottom()), inward(0, -width);
    d.fill(polygon({left + inward, left, tip, right, right + inward}), fill);
    d.stroke(polyline({left, tip, right}), border, width);
}

void drawDashedRecord(Drawing& d, const diagram::DrawnShape& shape, double words) {
    const Tone tone = borderOfShape(shape);
    d.box(toQt(shape.box), 1, d(Tone::Panel));
    d.box(toQt(shape.box), 1, d(tone, 0.16));
    d.box(toQt(shape.box), 1, {}, d(tone), borderWidthOf(shape, words), Qt::CustomDashLine);
}

// The notch is open at the left, where it covers the band's border.
void drawNotch(Drawing& d, const QRectF& box, double words) {
    const double left = box.left() - 0.1 * words;
    const QPainterPath edge = toQt(diagram::Road{{{left, box.top()},
                                                  {box.right(), box.top()},
                                                  {box.right(), box.bottom()},
                                                  {left, box.bottom()}}},
                                   0.6 * words);
    d.fill(edge, d(Tone::Canvas));
    d.stroke(edge, d(Tone::RecordLine), 0.1 * words);
}

void drawUse(Drawing& d, const diagram::DrawnShape& shape) {
    const QRectF bar = toQt(shape.box);
    const double high = bar.height();
    const auto upTo = [&](double share, double height) {
        return QRectF(bar.x(), bar.center().y() - height / 2, std::min(share, 1.0) * bar.width(),
                      height);
    };
    const QColor ink = d(shape.look > ShapeLook::Actor ? borderOfShape(shape) : Tone::Ink);

    d.box(bar, 2, d(Tone::Line));
    d.box(upTo(shape.reserved, high), 2, d(Tone::Bar, 0.55));
    d.box(upTo(shape.share, 0.4 * high), 1, ink);
    if (!shape.dashed)
        d.box({bar.right() - 0.3 * high, bar.y() - 0.25 * high, 0.3 * high, 1.5 * high}, 1, ink);
}

void drawShapeGround(Drawing& d, const diagram::DrawnShape& shape, const QColor& hue,
                     double words) {
    const QRectF box = toQt(shape.box);
    const double radius = box.width() / 2;
    switch (shape.form) {
    case ShapeForm::Words: return;
    case ShapeForm::Band:
        return d.box(box, 0.7 * words, d(Tone::Record), d(Tone::RecordLine), 0.1 * words);
    case ShapeForm::Record:
        if (shape.look == ShapeLook::Actor) return drawRoundShape(d, shape, words);
        if (shape.dashed) return drawDashedRecord(d, shape, words);
        return drawRecord(d, box, d(borderOfShape(shape)), borderWidthOf(shape, words));
    case ShapeForm::Box:
    case ShapeForm::PodBox:
    case ShapeForm::Pill: return drawRoundShape(d, shape, words);

    case ShapeForm::Pod: d.fillAt(box.center(), hexagon({}, 0.62 * radius), hue); [[fallthrough]];
    case ShapeForm::Endpoint:
        return d.strokeAt(box.center(), hexagon({}, 0.92 * radius), hue, 0.13 * words);
    case ShapeForm::Container: return d.fillAt(box.center(), hexagon({}, radius), hue);

    case ShapeForm::Tick: return drawConfirmation(d, box.center(), radius);
    case ShapeForm::Crown: return d.fillAt(box.center(), crownGlyph(), d(Tone::Panel), radius / 10);
    case ShapeForm::Camera:
        return d.strokeAt(box.center(), cameraGlyph(), d(Tone::Panel), 1.8, radius / 15);
    case ShapeForm::Ring: return d.dot(box.center(), radius, {}, d(Tone::Ink), 0.19 * words);
    case ShapeForm::NoEntry: return drawNoEntry(d, box.center(), radius);

    case ShapeForm::Stripe:
        return d.box(
            box, 0,
            QColor(hue.red(), hue.green(), hue.blue(), shape.look == ShapeLook::Pale ? 12 : 26));
    case ShapeForm::Column:
        return d.box(box, 0.7 * words, {}, d(Tone::Border), 0.07 * words, Qt::CustomDashLine);
    case ShapeForm::Notch: return drawNotch(d, box, words);

    case ShapeForm::Disk: return drawVolume(d, box, hue);
    case ShapeForm::Bar: return drawQuotaBar(d, box, shape.share);
    case ShapeForm::Use: return drawUse(d, shape);
    case ShapeForm::Dot:
        return d.dot(box.center(), radius,
                     d(shape.look == ShapeLook::Good ? Tone::Running : Tone::RecordLine));

    case ShapeForm::Minus:
    case ShapeForm::Plus:
        return drawScaleButton(d, box.center(), radius, shape.form == ShapeForm::Plus);
    case ShapeForm::Closed:
    case ShapeForm::Open:
        return drawHandle(d, box.center(), box.width(), shape.form == ShapeForm::Open);

    case ShapeForm::Cross:
        d.dot(box.center(), radius, d(Tone::Failed), d(Tone::Panel));
        return d.strokeAt(box.center(), crossGlyph(0.38 * radius), d(Tone::Panel), 0.24 * radius);
    }
}

QColor inkOfText(const Drawing& d, const diagram::DrawnText& text, ShapeLook ground) {
    using enum diagram::DrawnText::Ink;
    if (ground == ShapeLook::Actor) return d(Tone::Panel);
    if (text.style.ink == Failed) return d(Tone::Failed);
    if (text.style.ink == Good) return d(Tone::Running);
    // The amber of shapes is too light for text on white.
    if (text.style.ink == Warning)
        return d(Tone::Pending).darker(d.look().theme == Theme::Light ? 150 : 100);
    return d(text.style.ink == Soft ? Tone::InkSoft : Tone::Ink);
}

QColor inkOfLine(const Drawing& d, const diagram::DrawnLine& line, const QColor& hue) {
    switch (line.kind) {
    case diagram::DrawnLine::Kind::Owns: return d(Tone::RecordLine);
    case diagram::DrawnLine::Kind::Thin:
    case diagram::DrawnLine::Kind::Link:
        if (line.look == ShapeLook::Pale) return d(Tone::Border);
        return d(borderOfShape({.box = {}, .look = std::max(line.look, ShapeLook::Strong)}));
    case diagram::DrawnLine::Kind::Packet: return d(Tone::Ink);
    case diagram::DrawnLine::Kind::Stream: return hue;
    case diagram::DrawnLine::Kind::Loss: return d(Tone::Failed);
    case diagram::DrawnLine::Kind::Choice:
    case diagram::DrawnLine::Kind::Chosen: break;
    }
    return d(Tone::Panel);
}

void drawStressedText(Drawing& d, const diagram::DrawnText& text, Words style) {
    QPointF at(text.box.x, text.box.centre().y);
    std::size_t begin = 0;
    for (std::size_t i = 0; i <= text.stresses.size(); ++i) {
        const std::size_t end = i < text.stresses.size() ? text.stresses[i] : text.text.size();
        style.weight = i % 2 == 1 ? semiBold : regular;
        style.ink = d(i % 2 == 1 ? Tone::Ink : Tone::InkSoft);
        at.rx() += d.label(at, toQString(text.text.substr(begin, end - begin)), style);
        begin = end;
    }
}

} // namespace

void drawListedShape(Drawing& d, const diagram::DrawnShape& shape, const QColor& hue,
                     double words) {
    drawShapeGround(d, shape, hue, words);
    for (const std::string& text : shape.dropped) d.drop(toQString(text));

    // Text keeps its size on screen, so it is left out when the user has zoomed far out.
    for (const diagram::DrawnText& text : shape.texts) {
        const Words style{.px = std::floor(diagram::smallWords * text.style.size),
                          .weight = text.style.bold ? semiBold : regular,
                          .ink = inkOfText(d, text, shape.look),
                          .align = text.centred ? Qt::AlignHCenter : Qt::AlignLeft,
                          .widest = text.box.w,
                          .above = shape.aboveLines && shape.form == ShapeForm::Pill};
        if (d.look().px(style.px) > text.box.h)
            d.drop(toQString(text.text));
        else if (!text.stresses.empty() && d.fits(toQString(text.text), style, text.box.w))
            drawStressedText(d, text, style);
        else
            d.label({text.centred ? text.box.centre().x : text.box.x, text.box.centre().y},
                    toQString(text.text), style);
    }
}

void drawListedLine(Drawing& d, const diagram::DrawnLine& line, const QColor& hue, double words) {
    constexpr std::array widthOfKind{0.3, 0.24, 0.18, 0.06, 0.2, 0.13, 0.24, 0.16};
    const double length = line.road.length(), head = line.head ? std::min(0.85 * words, length) : 0;
    if (length < 1) return;

    const QColor ink = inkOfLine(d, line, hue);
    const QPainterPath shaft = toQt(line.road.upTo(1 - 0.8 * head / length), 0.6 * words);
    d.stroke(shaft, ink, widthOfKind.at(std::size_t(line.kind)) * words);
    d.record(PaintedShape::Kind::Arrow, shaft);
    if (!line.head) return;

    const QPointF tip = toQt(line.road.at(1));
    d.arrowhead(tip, tip - toQt(line.road.at(1 - 1 / length)), {head, 1.24 * head}, ink);
}

void drawStreamDots(Drawing& d, const diagram::DrawnLine& line, const QColor& hue, double words,
                    double ms) {
    constexpr double wordsASecond = 7;
    if (line.perSecond <= 0) return;

    // The spacing changes in steps, so that the dots do not jump when the rate varies a little.
    const double apart =
        words * std::max(1.2, 12 / std::pow(2, std::round(std::log10(1 + line.perSecond) - 0.3)));
    const double length = line.road.length(),
                 first = std::fmod(ms / 1000 * wordsASecond * words, apart);
    for (int i = 0; first + i * apart < length - words; ++i)
        d.dot(toQt(line.road.at((first + i * apart) / length)), 0.3 * words,
              inkOfLine(d, line, hue), d(Tone::Panel));
}

} // namespace maqueta::views
