#include "diagram/layout/traffic/sign_columns.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace maqueta::diagram {
namespace {

SignColumns inSignColumns(const std::vector<SignColumns::Need>& needs, double width, double gap,
                          double count) {
    const double pitch = (width + gap) / count;
    SignColumns out;
    double above = count, last = count; // So many columns of the last two rows are taken.
    for (const SignColumns::Need& need : needs) {
        const double span = std::clamp(std::ceil((need.width + gap) / pitch - 1e-9), 1.0, count);
        if (need.begins == SignColumns::Begins::Row) last = count;
        const bool movesUp = need.begins == SignColumns::Begins::Nothing && above + span <= count;
        // The box that begins a group does not end a row, away from the rest of its group.
        const bool leads = need.begins == SignColumns::Begins::Group && &need != &needs.back();
        if (!movesUp && last + span + (leads ? 1 : 0) > count) {
            ++out.rows;
            above = std::exchange(last, 0);
        }
        if (need.begins != SignColumns::Begins::Nothing) above = count;
        double& column = movesUp ? above : last;
        out.cells.push_back({out.rows - (movesUp ? 2 : 1), column * pitch, span * pitch - gap});
        column += span;
    }
    return out;
}

} // namespace

SignColumns signColumnsFor(const std::vector<SignColumns::Need>& needs, double width, double gap,
                           int oneLongIn) {
    if (needs.empty()) return {};
    std::vector<double> widths;
    for (const SignColumns::Need& need : needs) widths.push_back(need.width);
    const auto usual = widths.end() - 1 - (std::ssize(widths) - 1 + oneLongIn / 2) / oneLongIn;
    std::nth_element(widths.begin(), usual, widths.end());
    const int most = std::max(1, static_cast<int>((width + gap) / (*usual + gap)));
    // A few short boxes are not stretched to more than twice their need.
    SignColumns best = inSignColumns(needs, width, gap, most);
    for (int count = most - 1; 2 * count >= most && count > 0; --count)
        if (SignColumns tried = inSignColumns(needs, width, gap, count); tried.rows <= best.rows)
            best = std::move(tried);
    return best;
}

} // namespace maqueta::diagram
