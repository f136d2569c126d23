#include "views/gauge/ways_table.h"

#include "views/chrome/widgets.h"

#include <QGridLayout>
#include <QLabel>

namespace maqueta::views {

WaysTable::WaysTable(QWidget* parent) : QWidget(parent) {
    setPanelName(this, "waysTable");
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(22, 4, 22, 4);
    grid->setHorizontalSpacing(32);
    grid->setVerticalSpacing(1);
    grid->setColumnStretch(0, 1);

    for (std::size_t row = 0; row < cells_.size(); ++row)
        for (std::size_t column = 0; column < cells_[row].size(); ++column) {
            QLabel* cell = plainLabel(row == 0 ? "soft" : column > 0 ? "heading" : "way", this);
            cell->setAlignment(Qt::AlignVCenter | (column > 0 ? Qt::AlignRight : Qt::AlignLeft));
            if (column == 0) cell->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
            grid->addWidget(cells_[row][column] = cell, int(row), int(column));
        }
}

void WaysTable::setRows(const std::array<WayRow, 2>& rows, bool hasVisitors) {
    const WayRow headings{tr("What you did"), tr("Visits lost"), tr("Visits recovered after"),
                          tr("Pods recovered after")};
    for (std::size_t row = 0; row < cells_.size(); ++row)
        for (std::size_t column = 0; column < headings.size(); ++column) {
            const bool isOfVisits = column == 1 || column == 2;
            cells_[row][column]->setText((row == 0 ? headings : rows[row - 1])[column]);
            cells_[row][column]->setVisible(hasVisitors || !isOfVisits);
        }
}

} // namespace maqueta::views
