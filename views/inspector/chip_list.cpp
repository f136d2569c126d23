#include "views/inspector/chip_list.h"

#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/texts.h"

#include <QLabel>

#include <algorithm>

namespace maqueta::views {
namespace {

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

void ChipList::show(const Facts& facts) {
    const bool same = facts.part == part_ && chipTexts(facts.chips) == chipTexts(rows_);
    part_ = facts.part;
    rows_ = facts.chips;
    if (!same) makeWidgets();
    tellLit();
}

void ChipList::makeWidgets() {
    QVector<QWidget*> widgets;
    chips_.clear();
    for (const ChipRow& row : rows_) {
        auto* name = newNamed<QLabel>("heading", row.name, this);
        widgets << name;
        for (const Chip& chip : row.chips) {
            auto* button = newNamed<QToolButton>("chip", this);
            button->setCheckable(true);
            button->setText(menuAsIs(chipLines(chip.text)));
            button->setAccessibleName(row.name + ": " + chip.text);
            button->setToolTip(
                shownAsIs(tr("Click to highlight everything with %1.").arg(chip.text)));
            connect(button, &QToolButton::clicked, this, [this, button] { press(button); });
            widgets << button;
            chips_ << button;
        }
    }
    setWidgets(widgets);
}

void ChipList::press(const QToolButton* chip) {
    for (QToolButton* other : std::as_const(chips_))
        if (other != chip) other->setChecked(false);
    tellLit();
}

QVector<Part> ChipList::partsOf(const Chip& chip) const {
    QVector<Part> parts = chip.parts;
    if (!chip.label || !picture_) return parts;
    for (const cluster::MachinePicture& machine : picture_->machines)
        if (std::ranges::count(machine.labels, *chip.label) > 0)
            parts.append(machinePart(machine.spec.name));
    return parts;
}

void ChipList::tellLit() {
    QVector<Part> parts;
    qsizetype at = 0;
    for (const ChipRow& row : rows_)
        for (const Chip& chip : row.chips)
            if (chips_[at++]->isChecked()) parts = partsOf(chip) << part_;
    if (std::exchange(lit_, parts) != parts) Q_EMIT lit(lit_);
}

} // namespace maqueta::views
