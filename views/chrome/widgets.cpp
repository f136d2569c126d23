#include "views/chrome/widgets.h"

namespace maqueta::views {
namespace {

template <class Box>
Box* filledBox(Box* box, QMargins margins, int spacing, BoxItems items) {
    box->setContentsMargins(margins);
    box->setSpacing(spacing);
    addItems(box, items);
    return box;
}

} // namespace

void setPanelName(QWidget* widget, const char* name) {
    widget->setObjectName(name);
    widget->setAttribute(Qt::WA_StyledBackground);
}

void setClickable(QWidget* widget) {
    widget->setFocusPolicy(Qt::TabFocus);
    widget->setCursor(Qt::PointingHandCursor);
}

void scrollVertically(QScrollArea* area) {
    area->setWidgetResizable(true);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
}

QLabel* plainLabel(const char* name, QWidget* parent, bool wraps) {
    auto* label = newNamed<QLabel>(name, parent);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(wraps);
    return label;
}

QLabel* wrappingLabel(const char* name, const QString& text, QWidget* parent) {
    QLabel* label = plainLabel(name, parent, true);
    label->setText(text);
    label->setMinimumWidth(1);
    return label;
}

void addItems(QBoxLayout* box, BoxItems items) {
    for (const BoxItem& item : items) {
        if (item.widget)
            box->addWidget(item.widget, item.stretch, item.alignment);
        else if (item.layout)
            box->addLayout(item.layout, item.stretch);
        else
            box->addStretch(item.stretch);
    }
}

QHBoxLayout* newRow(QWidget* owner, QMargins margins, int spacing, BoxItems items) {
    return filledBox(new QHBoxLayout(owner), margins, spacing, items);
}

QVBoxLayout* newColumn(QWidget* owner, QMargins margins, int spacing, BoxItems items) {
    return filledBox(new QVBoxLayout(owner), margins, spacing, items);
}

QHBoxLayout* newRow(BoxItems items, int spacing) {
    return newRow(nullptr, {}, spacing, items);
}

QVBoxLayout* newColumn(BoxItems items, int spacing) {
    return newColumn(nullptr, {}, spacing, items);
}

} // namespace maqueta::views
