#include "views/canvas/items/workers/taint_signs.h"

#include "diagram/layout/workers/card_content.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr int taintSpellings = 4;
constexpr double betweenTaints = 4;

struct TaintChip {
    QStringList spellings; // The longest comes first.
    std::optional<bool> tolerated;
    bool soft = false; // PreferNoSchedule.
    QRectF box = {};
};

// The domain of the key goes first, then the value, and then the effect.
QStringList spellingsOf(const std::string& taint) {
    if (taint == diagram::cordonTaint)
        return QStringList(taintSpellings, CanvasText::tr("Cordoned"));
    if (taint == controlPlaneTaint)
        return QStringList{CanvasText::tr("reserved for the control plane")} +
               QStringList(taintSpellings - 1, CanvasText::tr("reserved"));
    const QString whole = toQString(taint), brief = whole.section('/', -1);
    const QString key = brief.section(':', 0, 0).section('=', 0, 0);
    return {whole, brief, key + ':' + brief.section(':', -1), key};
}

} // namespace

const cluster::PodPicture* selectedPodOf(const CanvasScene& scene) {
    const QVector<Part>& selected = scene.marks().selected;
    if (selected.size() != 1 || !selected.first().object.is(api::Kind::Pod)) return nullptr;
    const ObjectReference& pod = selected.first().object;
    return scene.picture().pod(pod.ns.toStdString(), pod.name.toStdString());
}

void drawTaintSign(Drawing& d, QPointF at, double radius, std::optional<bool> tolerated) {
    const double r = radius;
    if (tolerated) {
        d.dot(at, 1.15 * r, d(*tolerated ? Tone::Running : Tone::InkFaint));
        const QPainterPath bar = polyline({{-0.55 * r, 0}, {0.55 * r, 0}});
        d.strokeAt(at, *tolerated ? tickGlyph(0.62 * r) : bar, d(Tone::Panel), 0.32 * r);
        return;
    }
    QPainterPath drop(QPointF(0, -r));
    drop.arcTo(QRectF(-0.7 * r, -0.4 * r, 1.4 * r, 1.4 * r), 30, -240);
    drop.closeSubpath();
    d.fillAt(at, drop, d(Tone::Partitioned));
}

void drawTaints(Drawing& d, const QRectF& box, std::span<const std::string> taints,
                const cluster::PodPicture* pod) {
    const double px = d.look().px(12), sign = 1.5 * px, end = 0.45 * px;
    if (taints.empty() || box.height() < px || box.width() < sign) return;
    const int lines = std::max(1, static_cast<int>(box.height() / (diagram::linePitch * px + 5)));
    const double pitch = box.height() / lines, height = std::min(pitch - 3, 1.3 * px + 4);
    QVector<TaintChip> chips;
    for (const std::string& taint : taints)
        chips.append({spellingsOf(taint), pod ? std::optional(pod->tolerates(taint)) : std::nullopt,
                      taint.ends_with(":PreferNoSchedule")});
    Words words{.px = 12, .weight = medium, .ink = d(Tone::Ink)};
    // Returns how many find room.
    const auto place = [&](int spelling, double widest, double kept) {
        QPointF at(box.x(), box.y() + (pitch - height) / 2);
        int line = 1, placed = 0;
        for (TaintChip& chip : chips) {
            const double w =
                std::min(widest, sign + d.width(chip.spellings[spelling], words) + end);
            if (placed > 0 && line < lines && at.x() + w > box.right())
                ++line, at = {box.x(), at.y() + pitch};
            if (at.x() + w > box.right() - (line == lines ? kept : 0) + 0.01) break;
            chip.box = {at, QSizeF(w, height)};
            at.rx() += w + betweenTaints;
            ++placed;
        }
        return placed;
    };
    int spelling = 0, seen = 0;
    while ((seen = place(spelling, 2 * box.width(), 0)) < chips.size() &&
           spelling + 1 < taintSpellings)
        ++spelling;
    if (seen < chips.size()) {
        // What keeps the selected pod away stays in sight.
        std::stable_partition(chips.begin(), chips.end(),
                              [](const TaintChip& chip) { return chip.tolerated == false; });
        const double count = chips.size() > 1 ? 1.8 * px : 0;
        seen = place(spelling, box.width() - count, count);
    }
    for (const TaintChip& chip : chips.first(seen)) {
        const Tone tone = !chip.tolerated   ? Tone::Partitioned
                          : *chip.tolerated ? Tone::Running
                                            : Tone::InkFaint;
        const double y = chip.box.center().y();
        d.box(chip.box, height / 2, d.look()(tone, 0.1), d(tone), d.look().stroke(1.1),
              chip.soft ? Qt::DashLine : Qt::SolidLine);
        drawTaintSign(d, {chip.box.x() + 0.75 * px, y}, 0.42 * px, chip.tolerated);
        words.widest = chip.box.width() - sign - end + 1;
        if (words.widest > 2 * px || d.fits(chip.spellings[spelling], words, words.widest))
            d.label({chip.box.x() + sign, y}, chip.spellings[spelling], words);
    }
    if (seen > 0 && seen < chips.size())
        d.label({box.right(), box.bottom() - pitch / 2},
                QStringLiteral("+%1").arg(chips.size() - seen), boldWords(d, Qt::AlignRight));
}

void drawCordonTape(Drawing& d, const QRectF& edge) {
    const double h = edge.height();
    QPainterPath stripes;
    for (double x = edge.x(); x + 3 * h <= edge.right(); x += 3.5 * h)
        stripes.addPolygon(QPolygonF({{x, edge.bottom()},
                                      {x + h, edge.top()},
                                      {x + 3 * h, edge.top()},
                                      {x + 2 * h, edge.bottom()}}));
    d.fill(stripes, d(Tone::Pending));
}

} // namespace maqueta::views
