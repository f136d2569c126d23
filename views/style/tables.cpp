#include "views/style/tables.h"

#include <QHeaderView>
#include <QTableView>

namespace maqueta::views {

void fitToLetters(QTableView& table, std::initializer_list<double> widths) {
    const int letters = table.fontMetrics().height();
    table.verticalHeader()->setDefaultSectionSize(letters + 9);
    int column = 0;
    for (const double width : widths) table.setColumnWidth(column++, int(width * letters));
}

} // namespace maqueta::views
