// Makes the labels, buttons and layouts that all panels consist of. The style sheet in chrome.cpp
// knows a widget by its `name`.
#pragma once

#include <QBoxLayout>
#include <QLabel>
#include <QScrollArea>
#include <QToolButton>

namespace maqueta::views {

// Also makes the style sheet paint the background of a plain widget.
void setPanelName(QWidget* widget, const char* name);
// Sets the hand cursor. A click leaves the focus on the canvas.
void setClickable(QWidget* widget);
// What the area holds is as wide as the area.
void scrollVertically(QScrollArea* area);

template <class Widget>
Widget* newNamed(const char* name, auto... arguments) {
    auto* widget = new Widget(arguments...);
    widget->setObjectName(name);
    return widget;
}

// A click leaves the focus on the canvas.
template <class Button = QToolButton>
Button* newButton(const char* name, auto... arguments) {
    auto* button = newNamed<Button>(name, arguments...);
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

// Like newButton(), with the hand cursor.
template <class Button = QToolButton>
Button* namedButton(const char* name, QWidget* parent = nullptr) {
    auto* button = newNamed<Button>(name, parent);
    setClickable(button);
    return button;
}

// Never interprets its text as HTML.
QLabel* plainLabel(const char* name, QWidget* parent, bool wraps = false);
// Plain text that wraps. A long word does not widen the panel.
QLabel* wrappingLabel(const char* name, const QString& text = {}, QWidget* parent = nullptr);

struct Stretch {
    int factor = 0;
};

// The arguments of QBoxLayout::addWidget(), addLayout() or addStretch().
struct BoxItem {
    BoxItem(QWidget* item, int factor = 0, Qt::Alignment place = {})
        : widget(item), stretch(factor), alignment(place) {}
    BoxItem(QLayout* item, int factor = 0) : layout(item), stretch(factor) {}
    BoxItem(Stretch room) : stretch(room.factor) {}

    QWidget* widget = nullptr;
    QLayout* layout = nullptr;
    int stretch;
    Qt::Alignment alignment;
};
using BoxItems = std::initializer_list<BoxItem>;

inline constexpr int usualSpacing = -1; // That of the layout around it, or else of the style.

void addItems(QBoxLayout* box, BoxItems items);
// Without an owner, the layout is for another layout.
QHBoxLayout* newRow(QWidget* owner, QMargins margins, int spacing, BoxItems items = {});
QVBoxLayout* newColumn(QWidget* owner, QMargins margins, int spacing, BoxItems items = {});
// For use inside another layout, without margins.
QHBoxLayout* newRow(BoxItems items, int spacing = usualSpacing);
QVBoxLayout* newColumn(BoxItems items, int spacing = usualSpacing);

} // namespace maqueta::views
