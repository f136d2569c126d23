// Tables that scale with the text size, as when presenting.
#pragma once

#include <initializer_list>

class QTableView;

namespace maqueta::views {

// A list of rows without a grid, of which one can be chosen.
void showAsRows(QTableView& view);
// Widths of the first columns, as multiples of a letter's height.
void fitToLetters(QTableView& view, std::initializer_list<double> widths);

} // namespace maqueta::views
