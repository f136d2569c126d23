#include "views/editor/form/controls.h"

#include "views/chrome/widgets.h"
#include "views/editor/fields/field.h"
#include "views/style/as_is.h"
#include "views/style/colours.h"
#include "views/style/drawing.h"
#include "views/style/fonts.h"
#include "views/style/kind_glyphs.h"

#include <QMenu>
#include <QToolButton>

namespace maqueta::views::form {

QLabel* wrappedLabel(const QString& words, const char* look, QWidget* parent) {
    QLabel* label = wrappingLabel("", words, parent);
    label->setProperty("look", look);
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

QPixmap kindPixmap(std::string_view kind, int side) {
    constexpr int sharpness = 2;
    QPixmap pixmap(sharpness * side, sharpness * side);
    pixmap.fill(Qt::transparent);
    SmoothPainter painter(&pixmap);
    painter.translate(pixmap.width() / 2.0, pixmap.height() / 2.0);
    painter.scale(pixmap.width() / kindGlyphSide, pixmap.height() / kindGlyphSide);
    painter.strokePath(kindGlyph(kind), roundPen(panelColour(Tone::Ink), kindGlyphPen));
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
