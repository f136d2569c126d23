#include "views/canvas/machine/taint_signs.h"

#include "diagram/machine/card_content.h"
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

// Shorter spellings leave out the key's domain, then the value too, and then the effect.
QStringList spellingsOf(const std::string& taint) {
    if (taint == controlPlaneTaint)
        return QStringList{CanvasText::tr("reserved for the control plane")} +
               QStringList(taintSpellings - 1, CanvasText::tr("reserved"));
    const QString whole = toQString(taint), brief = whole.section('/', -1);
    const QString key = brief.section(':', 0, 0).section('=', 0, 0);
    return {whole, brief, key + ':' + brief.section(':', -1), key};
}

Tone toneOfTaint(std::optional<bool> tolerated) {
    if (!tolerated) return Tone::Partitioned;
    return *tolerated ? Tone::Running : Tone::InkFaint;
}

// Arranges chips on the lines of a box, and draws them.
class TaintLines {
public:
    TaintLines(Drawing& d, const QRectF& box) : d_(d), box_(box) {}

    bool tooSmall() const { return box_.height() < px_ || box_.width() < signWidth_; }

    void draw(QVector<TaintChip> chips) {
        int spelling = 0;
        int shown = place(chips, spelling, 2 * box_.width(), 0);
        while (shown < chips.size() && spelling + 1 < taintSpellings) {
            ++spelling;
            shown = place(chips, spelling, 2 * box_.width(), 0);
        }

        if (shown < chips.size()) {
            // The taints that keep the selected pod away get room first.
            std::stable_partition(chips.begin(), chips.end(),
                                  [](const TaintChip& chip) { return chip.tolerated == false; });
            const double countWidth = chips.size() > 1 ? 1.8 * px_ : 0;
            shown = place(chips, spelling, box_.width() - countWidth, countWidth);
        }

        for (const TaintChip& chip : chips.first(shown)) drawChip(chip, chip.spellings[spelling]);
        if (shown > 0 && shown < chips.size())
            d_.label({box_.right(), box_.bottom() - pitch_ / 2},
                     QStringLiteral("+%1").arg(chips.size() - shown),
                     boldWords(d_, Qt::AlignRight));
    }

private:
    // Sets the boxes of the chips that fit, and returns their number. The width `reserved` stays
    // free at the end of the last line.
    int place(QVector<TaintChip>& chips, int spelling, double widest, double reserved) const {
        QPointF at(box_.x(), box_.y() + (pitch_ - height_) / 2);
        int line = 1;
        int placed = 0;
        for (TaintChip& chip : chips) {
            const double width = std::min(
                widest, signWidth_ + d_.width(chip.spellings[spelling], words_) + padding_);
            const bool wraps = placed > 0 && line < lines_ && at.x() + width > box_.right();
            if (wraps) {
                ++line;
                at = {box_.x(), at.y() + pitch_};
            }
            if (at.x() + width > box_.right() - (line == lines_ ? reserved : 0) + 0.01) break;

            chip.box = {at, QSizeF(width, height_)};
            at.rx() += width + betweenTaints;
            ++placed;
        }
        return placed;
    }

    void drawChip(const TaintChip& chip, const QString& text) {
        const Tone tone = toneOfTaint(chip.tolerated);
        const double y = chip.box.center().y();
        d_.box(chip.box, height_ / 2, d_(tone, 0.1), d_(tone), d_.look().stroke(1.1),
               chip.soft ? Qt::DashLine : Qt::SolidLine);
        drawTaintSign(d_, {chip.box.x() + 0.75 * px_, y}, 0.42 * px_, chip.tolerated);

        const double room = chip.box.width() - signWidth_ - padding_ + 1;
        d_.label({chip.box.x() + signWidth_, y}, d_.shortened(text, words_, room), words_);
    }

    Drawing& d_;
    const QRectF box_;
    const Words words_{.px = 12, .weight = medium, .ink = d_(Tone::Ink)};
    const double px_ = d_.look().px(12);
    const double signWidth_ = 1.5 * px_;
    const double padding_ = 0.45 * px_; // After a chip's text.
    const int lines_ =
        std::max(1, static_cast<int>(box_.height() / (diagram::linePitch * px_ + 5)));
    const double pitch_ = box_.height() / lines_;
    const double height_ = std::min(pitch_ - 3, 1.3 * px_ + 4); // Of a chip.
};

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
    if (taints.empty()) return;
    TaintLines lines(d, box);
    if (lines.tooSmall()) return;

    QVector<TaintChip> chips;
    for (const std::string& taint : taints)
        chips.append({spellingsOf(taint), pod ? std::optional(pod->tolerates(taint)) : std::nullopt,
                      taint.ends_with(":PreferNoSchedule")});
    lines.draw(std::move(chips));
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
