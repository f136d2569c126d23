#include "views/whatif/figures.h"

#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/drawing.h"
#include "views/style/fonts.h"
#include "views/style/glyphs.h"

#include <QPainter>

#include <algorithm>
#include <numeric>

namespace maqueta::views {
namespace {

constexpr int figureInset = 6; // The ground under the pointer reaches so far beyond the words.
constexpr int figureBarHeight = 8;
constexpr int figureWraps = Qt::TextWordWrap | Qt::AlignLeft | Qt::AlignTop;
constexpr int figureOneLine = Qt::TextSingleLine | Qt::AlignLeft | Qt::AlignVCenter;

// Returns the width that the words took.
int drawElided(QPainter& p, const QRect& room, const QString& text, const QFont& font,
               const QColor& ink) {
    const QFontMetrics metrics(font);
    const QString shown = metrics.elidedText(text, Qt::ElideRight, room.width());
    p.setFont(font);
    p.setPen(ink);
    p.drawText(room, figureOneLine, shown);
    return metrics.horizontalAdvance(shown);
}

} // namespace

void drawBoldAndSoft(QPainter& p, QRect room, const QString& bold, const QString& soft,
                     const QFont& font) {
    QFont heavy = font;
    heavy.setWeight(QFont::DemiBold);
    room.setLeft(room.left() + drawElided(p, room, bold, heavy, panelColour(Tone::Ink)) + 6);
    if (room.width() > 24) drawElided(p, room, soft, font, panelColour(Tone::InkSoft));
}

FigureButton::FigureButton(Content content) : content_(std::move(content)) {
    setObjectName("figure");
    setClickable(this);
    setAttribute(Qt::WA_Hover);
    QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    setAccessibleName(content_.shape == Shape::Fate ? content_.value + ' ' + content_.name
                                                    : content_.name + ": " + content_.value);
    setAccessibleDescription(content_.note);
}

int FigureButton::lineHeight() const {
    return QFontMetrics(panelFont(13)).height() + 2;
}

int FigureButton::wrappedHeight(const QString& text, double px, int width) const {
    if (text.isEmpty()) return 0;
    return QFontMetrics(panelFont(px))
        .boundingRect(0, 0, std::max(width, 1), 0, figureWraps, text)
        .height();
}

int FigureButton::fateIndent() const {
    return scaled(18) + content_.column + 8;
}

int FigureButton::heightForWidth(int width) const {
    const int inner = width - 2 * figureInset;
    switch (content_.shape) {
    case Shape::Outage:
        return lineHeight() + (content_.share < 0 ? 0 : scaled(figureBarHeight) + 3) +
               wrappedHeight(content_.note, 12, inner) + 6;
    case Shape::Fate: return wrappedHeight(content_.name, 13, inner - fateIndent()) + 4;
    case Shape::Fit: break;
    }
    return lineHeight() + 2;
}

void FigureButton::paintEvent(QPaintEvent*) {
    SmoothPainter p(this);
    if (underMouse()) fillRounded(p, rect(), 6, panelColour(Tone::Hover));
    const QRect room = rect().adjusted(figureInset, 2, -figureInset, 0);
    switch (content_.shape) {
    case Shape::Outage: return paintOutage(p, room);
    case Shape::Fate: return paintFate(p, room);
    case Shape::Fit: return paintFit(p, room);
    }
}

void FigureButton::paintOutage(QPainter& p, const QRect& room) const {
    const QFont bold = panelFont(13, semiBold);
    const QFontMetrics metrics(bold);
    const QColor ink = panelColour(Tone::Ink), tone = panelColour(content_.tone);
    // The name keeps a third of the line at least.
    const int kept = std::min(metrics.horizontalAdvance(content_.name) + 12, room.width() / 3);
    const int value = std::min(metrics.horizontalAdvance(content_.value) + 2, room.width() - kept);
    const QRect line(room.topLeft(), QSize(room.width(), lineHeight()));
    drawElided(p, line.adjusted(0, 0, -value - 8, 0), content_.name, bold, ink);
    drawElided(p, line.adjusted(room.width() - value, 0, 0, 0), content_.value, bold, ink);
    int y = line.bottom() + 1;
    if (content_.share >= 0) {
        const double high = scaled(figureBarHeight);
        QRectF bar(room.left(), y, room.width(), high);
        if (content_.endless) {
            const QPointF tip(bar.right(), bar.center().y());
            const QPointF head[] = {tip, tip + QPointF(-high * 1.2, -high * 0.8),
                                    tip + QPointF(-high * 1.2, high * 0.8)};
            bar.setRight(tip.x() - high * 0.6);
            fillRounded(p, bar, high / 2, tone);
            p.drawPolygon(head, 3);
        } else {
            fillRounded(p, bar, high / 2, panelColour(Tone::Line));
            bar.setWidth(std::max(high, bar.width() * std::min(content_.share, 1.0)));
            fillRounded(p, bar, high / 2, tone);
        }
        y += int(high) + 3;
    }
    p.setFont(panelFont(12));
    p.setPen(panelColour(Tone::InkSoft));
    p.drawText(QRect(room.left(), y, room.width(), height() - y), figureWraps, content_.note);
}

void FigureButton::paintFate(QPainter& p, const QRect& room) const {
    const double side = scaled(10);
    const int line = lineHeight() - 2;
    fillRounded(p, QRectF(room.left(), room.top() + (line - side) / 2, side, side), 2.5,
                panelColour(content_.tone));
    p.setPen(panelColour(Tone::Ink));
    p.setFont(panelFont(13, semiBold));
    p.drawText(QRect(room.left(), room.top(), fateIndent() - 8, line), Qt::AlignRight,
               content_.value);
    p.setFont(panelFont(13));
    p.drawText(room.adjusted(fateIndent(), 0, 0, 0), figureWraps, content_.name);
}

void FigureButton::paintFit(QPainter& p, const QRect& room) const {
    const QRect line(room.topLeft(), QSize(room.width(), lineHeight() - 2));
    const int names = std::min(content_.column, room.width() * 2 / 5);
    drawElided(p, QRect(line.topLeft(), QSize(names, line.height())), content_.name, panelFont(12),
               panelColour(Tone::InkSoft));
    const double high = scaled(11), longest = room.width() - names - 8 - scaled(58);
    const QRectF bar(line.left() + names + 8, line.top() + (line.height() - high) / 2,
                     content_.share > 0 ? std::max(3.0, longest * content_.share) : 0, high);
    if (!bar.isEmpty()) fillRounded(p, bar, 3, panelColour(content_.tone));
    drawElided(p, line.adjusted(int(bar.right()) + (bar.isEmpty() ? 0 : 7) - line.left(), 0, 0, 0),
               content_.value, panelFont(13, semiBold), panelColour(Tone::Ink));
}

ShareBar::ShareBar(std::vector<std::pair<Tone, std::size_t>> parts) : parts_(std::move(parts)) {
    setFixedHeight(scaled(12) + 6);
}

void ShareBar::paintEvent(QPaintEvent*) {
    constexpr double gap = 2, least = 5;
    SmoothPainter p(this);
    const double all =
        std::accumulate(parts_.begin(), parts_.end(), 0.0,
                        [](double sum, auto part) { return sum + double(part.second); });
    const double shared = width() - 2 * figureInset + gap - double(parts_.size()) * (gap + least);
    double x = figureInset;
    for (const auto& [tone, count] : parts_) {
        const double wide = least + shared * double(count) / std::max(all, 1.0);
        fillRounded(p, QRectF(x, 2, wide, height() - 6), 3, panelColour(tone));
        x += wide + gap;
    }
}

ChoiceButton::ChoiceButton(Sign sign) : sign_(sign) {
    setClickable(this);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

void ChoiceButton::setWords(const QString& bold, const QString& soft) {
    bold_ = bold;
    soft_ = soft;
    const QString whole = (bold + ' ' + soft).trimmed();
    setText(menuAsIs(whole));
    setToolTip(shownAsIs(whole));
    update();
}

QSize ChoiceButton::sizeHint() const {
    return {1, scaled(sign_ == Sign::Remove ? 26 : 32)};
}

void ChoiceButton::paintEvent(QPaintEvent*) {
    SmoothPainter p(this);
    p.setPen(panelColour(Tone::Border));
    p.setBrush(panelColour(underMouse() ? Tone::Hover : Tone::Panel));
    p.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 7, 7);
    const int side = scaled(30), before = sign_ == Sign::Remove ? 10 : side;
    drawBoldAndSoft(p, rect().adjusted(before, 0, -side, 0), bold_, soft_, panelFont(13));
    const QPointF first(side * 0.55, height() / 2.0), last(width() - side * 0.55, height() / 2.0);
    QPen pen = roundPen(panelColour(Tone::InkSoft), 1.5);
    if (sign_ == Sign::Remove) return p.strokePath(crossGlyph(3.5).translated(last), pen);
    p.setPen(pen);
    const QPointF chevron[] = {last + QPointF(-4, -2), last + QPointF(0, 2), last + QPointF(4, -2)};
    p.drawPolyline(chevron, 3);
    if (sign_ == Sign::Workload) return p.fillPath(hexagon(first, 7), panelColour(Tone::InkSoft));
    pen.setColor(panelColour(Tone::Failed));
    p.strokePath(boltGlyph().translated(first - QPointF(0, 8.5)), pen);
}

} // namespace maqueta::views
