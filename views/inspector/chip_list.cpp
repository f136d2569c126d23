#include "views/inspector/chip_list.h"

#include "views/style/as_is.h"

#include <QLabel>

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr int chipGap = 4;
constexpr int chipIndent = 8; // The text of the page above begins here.
constexpr int chipPadding = 24;

// A long label breaks behind its prefix or its key, and else where the line is full.
QString chipLines(const QString& text) {
    constexpr qsizetype longest = 32;
    if (text.size() <= longest) return text;
    const QString line = text.left(longest);
    const qsizetype mark = std::max(line.lastIndexOf('/'), line.lastIndexOf('='));
    const qsizetype end = mark > 0 ? mark + 1 : longest;
    return text.left(end) + '\n' + chipLines(text.mid(end));
}

QStringList chipTexts(const std::vector<ChipRow>& rows) {
    QStringList texts;
    for (const ChipRow& row : rows) {
        texts << row.name;
        for (const Chip& chip : row.chips) texts << chip.text;
    }
    return texts;
}

} // namespace

ChipList::ChipList(QWidget* parent) : QWidget(parent) {
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

void ChipList::show(const Facts& facts) {
    const bool same = facts.part == part_ && chipTexts(facts.chips) == chipTexts(rows_);
    part_ = facts.part;
    rows_ = facts.chips;
    if (!same) makeWidgets();
    tellLit();
}

void ChipList::makeWidgets() {
    qDeleteAll(std::exchange(widgets_, {}));
    chips_.clear();
    for (const ChipRow& row : rows_) {
        auto* name = new QLabel(row.name, this);
        name->setObjectName(QStringLiteral("soft"));
        widgets_ << name;
        for (const Chip& chip : row.chips) {
            auto* button = new QToolButton(this);
            button->setObjectName(QStringLiteral("chip"));
            button->setCheckable(true);
            button->setText(menuAsIs(chipLines(chip.text)));
            button->setAccessibleName(row.name + QStringLiteral(": ") + chip.text);
            button->setToolTip(shownAsIs(tr("A click lights what carries %1.").arg(chip.text)));
            connect(button, &QToolButton::clicked, this, [this, button] { press(button); });
            widgets_ << button;
            chips_ << button;
        }
    }
    for (QWidget* widget : std::as_const(widgets_)) widget->show();
    flow(width(), true);
    updateGeometry();
}

void ChipList::press(const QToolButton* chip) {
    for (QToolButton* other : std::as_const(chips_))
        if (other != chip) other->setChecked(false);
    tellLit();
}

void ChipList::tellLit() {
    QVector<Part> parts;
    qsizetype at = 0;
    for (const ChipRow& row : rows_)
        for (const Chip& chip : row.chips)
            if (chips_[at++]->isChecked()) parts = chip.parts + QVector<Part>{part_};
    if (std::exchange(lit_, parts) != parts) Q_EMIT lit(lit_);
}

void ChipList::resizeEvent(QResizeEvent*) {
    flow(width(), true);
}

int ChipList::flow(int width, bool place) const {
    const int room = std::max(chipPadding, width - chipIndent);
    QPoint at(chipIndent, 0);
    int bottom = 0;
    for (QWidget* widget : widgets_) {
        const bool name = qobject_cast<QLabel*>(widget);
        const QSize size(name ? room : std::min(room, widget->sizeHint().width()),
                         widget->sizeHint().height());
        if (at.x() + size.width() > chipIndent + room || name)
            at = {chipIndent, bottom + (name ? 2 : 1) * chipGap};
        if (place) widget->setGeometry({at, size});
        at.rx() += size.width() + chipGap;
        bottom = std::max(bottom, at.y() + size.height());
    }
    return bottom;
}

} // namespace maqueta::views
