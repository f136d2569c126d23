#include "views/editor/form/controls.h"

#include "views/editor/fields/field.h"
#include "views/style/as_is.h"
#include "views/style/colours.h"
#include "views/style/fonts.h"
#include "views/style/kind_glyphs.h"

#include <QMenu>
#include <QPainter>
#include <QStyle>
#include <QToolButton>

namespace maqueta::views::form {

QString formStyleSheet(Theme theme) {
    QString sheet = QStringLiteral(R"(
QLabel { color: @soft; }
QLabel[look="name"] { color: @ink; font-weight: 600; }
QLabel[look="plain"] { color: @ink; }
QLabel[look="wrong"] { color: @fail; }
QFrame[look="box"], QComboBox, QToolButton[look="toYaml"] { background: @panel;
    border: 1px solid @border; border-radius: 7px; min-height: @linepx; }
QComboBox { padding: 0 0 0 8px; }
QLineEdit, QPlainTextEdit { background: transparent; border: 0; border-radius: 0;
    min-height: @linepx; padding: 0 6px; font-family: "JetBrains Mono";
    selection-background-color: @lead; selection-color: @panel; }
QPlainTextEdit { padding: 0 4px; }
QFrame[look="box"][previewed="true"], QComboBox[previewed="true"] { background: @tint;
    border: 1px dashed @lead; }
QFrame[look="box"][wrong="true"], QComboBox[wrong="true"] { border: 1px solid @fail; }
QToolButton { padding: 0 3px; border-radius: 6px; min-height: @linepx; }
QToolButton[look="toYaml"] { border-style: dashed; }
QToolButton[look="more"] { image: url(:/icons/down-@theme.svg); padding: 0 5px; width: 6px; }
QToolButton[look="name"] { color: @ink; font-weight: 600; }
QToolButton[look="link"] { color: @ink; text-decoration: underline; padding: 0; min-height: 0; }
QFrame[look="chip"] { background: @hover; border-radius: 5px; }
QFrame[look="chip"] QToolButton { min-height: 0; padding: 0; }
QToolButton[look="term"] { color: @ink; font-family: "JetBrains Mono"; }
QToolButton[look="add"] { min-height: 0; }
QFrame[look="rule"] { border: 0; border-left: 2px solid @border; padding-left: 8px; }
QFrame[look="foot"] { border-top: 1px solid @hover; }
QFrame[look="notice"] { background: @hover; }
QCheckBox { min-height: @linepx; padding: 1px 2px; }
)");
    QColor tint = colour(Tone::Leader, theme);
    tint.setAlpha(36);
    sheet.replace(QLatin1String("@tint"), tint.name(QColor::HexArgb));
    sheet.replace(QLatin1String("@line"), QString::number(scaled(24)));
    sheet.replace(QLatin1String("@theme"),
                  theme == Theme::Light ? QLatin1String("light") : QLatin1String("dark"));
    const std::pair<const char*, Tone> tones[] = {
        {"@soft", Tone::InkSoft},  {"@ink", Tone::Ink},     {"@fail", Tone::Failed},
        {"@border", Tone::Border}, {"@panel", Tone::Panel}, {"@lead", Tone::Leader},
        {"@hover", Tone::Hover}};
    for (const auto& [word, tone] : tones)
        sheet.replace(QLatin1String(word), colour(tone, theme).name());
    return sheet;
}

ElidedLabel::ElidedLabel(const QString& words, QWidget* parent) : QLabel(parent) {
    setTextFormat(Qt::PlainText);
    setText(words);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

void ElidedLabel::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const QRect room = contentsRect();
    painter.drawText(room, int(alignment()),
                     fontMetrics().elidedText(text(), Qt::ElideRight, room.width() + 1));
}

QLabel* wrappedLabel(const QString& words, const char* look, QWidget* parent) {
    auto* label = new QLabel(parent);
    label->setProperty("look", look);
    label->setTextFormat(Qt::PlainText);
    label->setText(words);
    label->setWordWrap(true);
    label->setMinimumWidth(1); // A long word must not widen the column.
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    return label;
}

QToolButton* formButton(const QString& words, const char* look, QWidget* parent) {
    auto* button = new QToolButton(parent);
    button->setProperty("look", look);
    button->setText(menuAsIs(words));
    button->setFocusPolicy(Qt::TabFocus);
    button->setMaximumHeight(scaled(24));
    return button;
}

void mark(QWidget* widget, const char* property, bool on) {
    if (widget->property(property).toBool() == on) return;
    widget->setProperty(property, on);
    widget->style()->polish(widget);
    widget->update();
}

QPixmap kindPixmap(std::string_view kind, int side, Theme theme) {
    constexpr int sharpness = 2;
    QPixmap pixmap(sharpness * side, sharpness * side);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(pixmap.width() / 2.0, pixmap.height() / 2.0);
    painter.scale(pixmap.width() / kindGlyphSide, pixmap.height() / kindGlyphSide);
    painter.strokePath(kindGlyph(kind), QPen(colour(Tone::Ink, theme), kindGlyphPen, Qt::SolidLine,
                                             Qt::RoundCap, Qt::RoundJoin));
    painter.end();
    pixmap.setDevicePixelRatio(sharpness);
    return pixmap;
}

QMenu* menuBelow(QWidget* widget) {
    auto* menu = new QMenu(widget);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    return menu;
}

void popUp(QMenu* menu) {
    if (menu->isEmpty())
        menu->addAction(FormText::tr("There is nothing to choose yet"))->setEnabled(false);
    const QWidget* above = menu->parentWidget();
    menu->popup(above->mapToGlobal(above->rect().bottomLeft()));
}

void retire(QWidget* widget) {
    widget->hide();
    widget->setParent(nullptr);
    widget->deleteLater();
}

} // namespace maqueta::views::form
