#include "views/canvas/items/workers/why_words.h"

#include "diagram/layout/workers/pod_slot.h"
#include "views/canvas/words.h"
#include "views/style/trace_words.h"

#include <algorithm>
#include <cmath>

namespace maqueta::views {
namespace {

// Words of one weight in one line.
struct WhyRun {
    QString text;
    int weight = regular;
    double widest = 0;
    double x = 0;
    int line = 0;
};

// The last line takes all that is left, and `cut` tells whether that is too much.
QVector<WhyRun> wrapWhy(const Drawing& d, const QVector<WhyRun>& parts, double room, int lines,
                        bool& cut) {
    const double space = 0.3 * d.look().px(12);
    QVector<WhyRun> runs;
    double x = 0;
    int line = 0;
    cut = false;
    for (const WhyRun& part : parts) {
        const Words words{.px = 12, .weight = part.weight};
        const auto widthOf = [&](const QString& text) {
            return std::min(d.width(text, words), part.widest > 0 ? part.widest : room + 1);
        };
        QStringList rest = part.widest > 0 ? QStringList{part.text} : part.text.split(' ');
        while (!part.text.isEmpty() && !rest.isEmpty()) {
            if (x > 0 && x + widthOf(rest.first()) > room && line + 1 < lines) ++line, x = 0;
            QString text = rest.takeFirst();
            while (!rest.isEmpty() &&
                   (line + 1 == lines || x + widthOf(text + ' ' + rest.first()) <= room))
                text += ' ' + rest.takeFirst();
            const double width = widthOf(text);
            cut = cut || x + width > room;
            if (room - x >= std::min(width, 8 * space))
                runs.append({text, part.weight, std::min(width + 1, room - x + 1), x, line});
            x += width + space;
        }
    }
    return runs;
}

} // namespace

void drawWhy(Drawing& d, const QRectF& box, const QString& who, const cluster::Trouble& trouble) {
    const double px = d.look().px(12), pitch = diagram::linePitch * px;
    const int lines = static_cast<int>(box.height() / pitch + 0.05);
    if (lines == 0) return;
    const QString plain = trouble.plain.empty() ? QString() : sentenceText(trouble.plain);
    QString word = toQString(trouble.word);
    if (!word.isEmpty() && !plain.isEmpty()) word += ':';
    QVector<WhyRun> runs;
    bool cut = true;
    for (const double name : {box.width(), 12 * px, 8 * px, 5 * px}) {
        if (!cut) break;
        runs = wrapWhy(d,
                       {{who, medium, std::min(name, box.width())},
                        {who.isEmpty() ? QString() : QStringLiteral("·")},
                        {word, semiBold},
                        {plain}},
                       box.width(), lines, cut);
    }
    if (runs.isEmpty()) return;
    const double top = box.center().y() - pitch * (runs.last().line + 1) / 2;
    for (const WhyRun& run : runs)
        d.label({box.x() + run.x, top + pitch * (run.line + 0.5)}, run.text,
                {.px = 12, .weight = run.weight, .ink = d(Tone::Ink), .widest = run.widest});
}

} // namespace maqueta::views
