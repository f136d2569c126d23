#include "views/lessons/recording/pin_signs.h"

#include "views/lessons/lesson_words.h"
#include "views/style/drawing.h"
#include "views/style/fonts.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <QPainter>

namespace maqueta::views {
namespace {

// Each is 18 units wide and centred, and is stroked.
QPainterPath pinGlyph(PinSign sign) {
    QPainterPath path;
    switch (sign) {
    case PinSign::Begin:
        path.addPolygon(QPolygonF({{-4.5, 7}, {-4.5, -6.5}, {6, -2.5}, {-4.5, 1.5}}));
        break;
    case PinSign::Sentence:
        path.addPolygon(QPolygonF(
            {{-6.5, -5.5}, {6.5, -5.5}, {6.5, 3.5}, {0, 3.5}, {-3, 6.5}, {-3, 3.5}, {-6.5, 3.5}}));
        path.closeSubpath();
        break;
    case PinSign::Question:
        path.addEllipse(QPointF(), 7.5, 7.5);
        path.moveTo(-2.3, -1.8);
        path.cubicTo(-2.3, -4.8, 2.3, -4.8, 2.3, -1.8);
        path.cubicTo(2.3, -0.3, 0, -0.3, 0, 1.3);
        path.addEllipse(QPointF(0, 3.9), 0.2, 0.2);
        break;
    case PinSign::Turn:
        path.addEllipse(QPointF(0, -3.5), 3, 3);
        path.moveTo(-6, 7);
        path.cubicTo(-6, 0, 6, 0, 6, 7);
        break;
    case PinSign::Acts: return promptGlyph();
    case PinSign::Goals:
        path.addEllipse(QPointF(), 7.5, 7.5);
        path.addEllipse(QPointF(), 3.2, 3.2);
        break;
    case PinSign::Hint:
        path.moveTo(-2.2, 4);
        path.cubicTo(-2.2, 1, -5, 1, -5, -2.5);
        path.cubicTo(-5, -9, 5, -9, 5, -2.5);
        path.cubicTo(5, 1, 2.2, 1, 2.2, 4);
        path.closeSubpath();
        path.moveTo(-1.8, 7);
        path.lineTo(1.8, 7);
        break;
    }
    return path;
}

} // namespace

lessons::Language windowLanguage() {
    return inLanguage({"en", "es"}) == "es" ? lessons::Language::Spanish
                                            : lessons::Language::English;
}

QString pinSignName(PinSign sign) {
    switch (sign) {
    case PinSign::Begin: return LessonText::tr("Beginning");
    case PinSign::Sentence: return LessonText::tr("Sentence");
    case PinSign::Question: return LessonText::tr("Question");
    case PinSign::Turn: return LessonText::tr("Exercise start");
    case PinSign::Acts: return LessonText::tr("Your actions");
    case PinSign::Goals: return LessonText::tr("Goal");
    case PinSign::Hint: return LessonText::tr("Hint");
    }
    return {};
}

Qt::Key pinSignKey(PinSign sign) {
    switch (sign) {
    case PinSign::Sentence: return Qt::Key_N;
    case PinSign::Question: return Qt::Key_Q;
    case PinSign::Turn: return Qt::Key_T;
    case PinSign::Goals: return Qt::Key_G;
    case PinSign::Hint: return Qt::Key_H;
    case PinSign::Begin:
    case PinSign::Acts: break;
    }
    return Qt::Key_unknown;
}

void paintPinSign(QPainter& p, PinSign sign, QPointF centre, double size, const QColor& ink) {
    p.save();
    p.translate(centre);
    p.scale(size / 18, size / 18);
    p.strokePath(pinGlyph(sign), roundPen(ink, 1.5));
    p.restore();
}

SignBox::SignBox(int size, Paint paint, QWidget* parent)
    : QWidget(parent), size_(size), paint_(std::move(paint)) {
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
}

QSize SignBox::sizeHint() const {
    return {scaled(size_), scaled(size_)};
}

void SignBox::paintEvent(QPaintEvent*) {
    SmoothPainter p(this);
    paint_(p, rect());
}

AddPinButton::AddPinButton(PinSign sign, QWidget* parent) : QToolButton(parent), sign_(sign) {
    setClickable(this);
    setSizePolicy(QSizePolicy::Minimum, QSizePolicy::Preferred);
}

void AddPinButton::setShort(bool brief) {
    brief_ = brief;
    updateGeometry();
}

QSize AddPinButton::sizeHint() const {
    const int name = brief_ ? 0 : QFontMetrics(panelFont(13)).horizontalAdvance(text()) + 8;
    return {scaled(50) + name, scaled(26)};
}

void AddPinButton::paintEvent(QPaintEvent*) {
    SmoothPainter p(this);
    if (underMouse()) {
        fillRounded(p, rect(), 6, panelColour(Tone::Hover));
    }
    const QColor ink = panelColour(Tone::Ink);
    paintPinSign(p, sign_, QPointF(scaled(13), height() / 2.0), scaled(17), ink);
    p.setPen(ink);
    p.setFont(panelFont(13));
    if (!brief_) p.drawText(rect().adjusted(scaled(27), 0, 0, 0), Qt::AlignVCenter, text());
    const double side = scaled(17);
    const QRectF key(width() - side - 3.5, (height() - side) / 2, side, side);
    p.setBrush(Qt::NoBrush);
    p.setPen(panelColour(Tone::Border));
    p.drawRoundedRect(key, 4, 4);
    p.setPen(panelColour(Tone::InkSoft));
    p.setFont(panelMono(12));
    p.drawText(key, Qt::AlignCenter, QKeySequence(pinSignKey(sign_)).toString());
}

SegmentSwitch::SegmentSwitch(int count, QWidget* parent) : QFrame(parent) {
    setObjectName("segments");
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    auto* row = newRow(this, {}, 0);
    for (int i = 0; i < count; ++i) {
        QToolButton* button = namedButton("segment", this);
        button->setCheckable(true);
        button->setChecked(i == 0);
        group_.addButton(button, i);
        row->addWidget(button);
    }
    connect(&group_, &QButtonGroup::idClicked, this, &SegmentSwitch::chosen);
}

RecordingSign::RecordingSign(QWidget* parent) : QToolButton(parent) {
    setObjectName("recordingSign");
    setFocusPolicy(Qt::TabFocus);
}

void RecordingSign::paintEvent(QPaintEvent* event) {
    QToolButton::paintEvent(event);
    SmoothPainter p(this);
    p.setPen(Qt::NoPen);
    p.setBrush(panelColour(Tone::Failed));
    p.drawEllipse(QPointF(17, height() / 2.0), 5, 5);
}

} // namespace maqueta::views
