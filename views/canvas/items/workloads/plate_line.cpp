#include "views/canvas/items/workloads/plate_line.h"

namespace maqueta::views {

double PlateLine::takes(const QString& text, const Words& words) const {
    return text.isEmpty() ? 0 : d_.width(text, words) + space_;
}

double PlateLine::write(double x, const QString& text, const Words& words) {
    return d_.label({x, middle}, text, words) + space_;
}

bool PlateLine::put(const QStringList& ways, const Words& words) {
    const QString text = d_.firstThatFits(ways, words, room());
    if (!text.isEmpty()) left += write(left, text, words);
    return !text.isEmpty();
}

bool PlateLine::putRight(const QStringList& ways, const Words& words) {
    const QString text = d_.firstThatFits(ways, words, room());
    if (!text.isEmpty()) right -= write(right - d_.width(text, words), text, words);
    return !text.isEmpty();
}

void PlateLine::putCut(const QString& text, const Words& words, double spared) {
    Words cut = words;
    cut.widest = room() - spared;
    if (text.isEmpty() || cut.widest < std::min(d_.width(text, words), 3 * d_.look().px(words.px)))
        return;
    left += write(left, text, cut);
}

QString PlateLine::putWords(const QString& sentence, const Words& words) {
    qsizetype end = sentence.size();
    while (end > 0 && !d_.fits(sentence.left(end), words, room()))
        end = sentence.lastIndexOf(' ', end - 1);
    if (end <= 0) return sentence;
    put({sentence.left(end)}, words);
    return sentence.mid(end + 1);
}

} // namespace maqueta::views
