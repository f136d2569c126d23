// The small table below a comparison: what was done on each side, and what it has cost.
#pragma once

#include "views/gauge/way_row.h"

#include <QWidget>

class QLabel;

namespace maqueta::views {

class WaysTable final : public QWidget {
    Q_OBJECT

public:
    explicit WaysTable(QWidget* parent = nullptr);

    void setRows(const std::array<WayRow, 2>& rows, bool hasVisitors);

private:
    std::array<std::array<QLabel*, 4>, 3> cells_{}; // The first row has the headings.
};

} // namespace maqueta::views
