#include "views/style/tables.h"

#include <QHeaderView>
#include <QTableView>

namespace maqueta::views {

void showAsRows(QTableView& view) {
    view.setShowGrid(false);
    view.setSelectionBehavior(QAbstractItemView::SelectRows);
    view.setSelectionMode(QAbstractItemView::SingleSelection);
    view.verticalHeader()->hide();
    view.horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
}

void fitToLetters(QTableView& view, std::initializer_list<double> widths) {
    const int letters = view.fontMetrics().height();
    view.verticalHeader()->setDefaultSectionSize(letters + 9);
    int column = 0;
    for (const double width : widths) view.setColumnWidth(column++, int(width * letters));
}

} // namespace maqueta::views
