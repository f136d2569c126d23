#include "diagram/layout/traffic/sign_columns.h"

#include <algorithm>
#include <cmath>

namespace maqueta::diagram {
namespace {

SignColumns inSignColumns(const std::vector<SignColumns::Need>& needs, double width, double gap,
                          double count) {
    const double pitch = (width + gap) / count;
    SignColumns out;
    std::size_t row = 0;
    double column = 0;
    for (const SignColumns::Need& need : needs) {
        const double span = std::clamp(std::ceil((need.width + gap) / pitch - 1e-9), 1.0, count);
        if (column > 0 && (need.beginsRow || column + span > count)) {
            ++row;
            column = 0;
        }
        out.cells.push_back({row, column * pitch, span * pitch - gap});
        column += span;
    }
    return out;
}

} // namespace

SignColumns signColumnsFor(const std::vector<SignColumns::Need>& needs, double width, double gap) {
    if (needs.empty()) return {};
    // Seven boxes of eight fit into one column.
    std::vector<double> widths;
    for (const SignColumns::Need& need : needs) widths.push_back(need.width);
    const auto usual = widths.end() - 1 - (std::ssize(widths) + 4) / 8;
    std::nth_element(widths.begin(), usual, widths.end());
    const int most = std::max(1, static_cast<int>((width + gap) / (*usual + gap)));
    // A few short boxes are not stretched to more than twice their need.
    SignColumns best = inSignColumns(needs, width, gap, most);
    for (int count = most - 1; 2 * count >= most && count > 0; --count)
        if (SignColumns tried = inSignColumns(needs, width, gap, count);
            tried.rows() <= best.rows())
            best = std::move(tried);
    return best;
}

} // namespace maqueta::diagram
