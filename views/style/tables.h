// Tables that grow with their letters: a class sees larger ones.
#pragma once

#include <initializer_list>

class QTableView;

namespace maqueta::views {

// Widths of the first columns, as multiples of a letter's height.
void fitToLetters(QTableView& view, std::initializer_list<double> widths);

} // namespace maqueta::views
