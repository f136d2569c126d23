#include "views/canvas/items/legend_item.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/fault_item.h"
#include "views/canvas/legend/signs_seen.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {

// Each kind of badge is told once, without its x. That comes last.
std::vector<CanvasSign> LegendItem::faultEntries(const Look& look, double half) const {
    std::vector<CanvasSign> entries;
    const Words bold{
        .px = 12, .weight = semiBold, .ink = look(Tone::Ink), .align = Qt::AlignHCenter};
    const auto& faults = canvas().picture().faults;
    for (std::size_t i = 0; i < faults.size(); ++i) {
        const Part badge{.kind = Part::Kind::Fault, .fault = static_cast<quint32>(i)};
        const QString name = faultName(faults[i]);
        if (std::ranges::count(entries, name, &CanvasSign::name) > 0 ||
            canvas().boxOf(badge).isNull())
            continue;
        const double width = textWidth(look, name, bold) + 16;
        const auto paint = [=, tone = FaultItem::tone(faults[i])](Drawing& d, QPointF at, double) {
            d.pill(boxAround(at, width, 2 * half - 2), d(Tone::Panel), d(tone),
                   d.look().stroke(1.4));
            d.text(at + QPointF(0, d.look().px(12) * 0.36), name, bold);
        };
        entries.push_back({name, {}, paint, {}, faultMeaning(faults[i]), width / (2 * half)});
    }
    const auto cross = [](Drawing& d, QPointF at, double) {
        d.strokeAt(at, crossGlyph(3.6), d(Tone::Ink), d.look().stroke(1.8));
    };
    if (!entries.empty()) entries.push_back({{}, {}, cross, {}, CanvasText::tr("heals it"), 0.6});
    return entries;
}

void LegendItem::draw(Drawing& d) {
    constexpr double between = 14, besideSign = 5;
    const Look& look = d.look();
    const QRectF b = box();
    const double px = look.px(12), half = px / 2 + 3;
    const int rows = std::min(2, static_cast<int>(b.height() / (2 * half)));
    if (rows == 0) return; // A person has zoomed out, and the words have outgrown the box.
    const QString help = CanvasText::tr("Help › All signs");
    if (std::exchange(help_, help) != help)
        for (SignGroup& group : allSigns())
            for (CanvasSign& sign : group.signs) table_[sign.key] = std::move(sign);

    const Words words{.px = 12, .ink = look(Tone::InkSoft)};
    // A picture that leaves the window has no menu.
    const double helpWidth = look.stock ? d.width(help, words) : 0;
    const auto middleOf = [&](int row) { return b.y() + b.height() * (row + 0.5) / rows; };
    std::vector<double> taken(static_cast<std::size_t>(rows), 0); // So much of each row is.
    QStringList told;
    const auto place = [&](const CanvasSign& sign) {
        if (told.contains(sign.brief)) return;
        const double lead = 2 * half * sign.wide + besideSign;
        const double width = lead + d.width(sign.brief, words);
        for (int row = 0; row < rows; ++row) {
            double& x = taken[static_cast<std::size_t>(row)];
            if (x + width > b.width() - (row + 1 == rows ? helpWidth + between : 0)) continue;
            sign.paint(d, {b.x() + x + half * sign.wide, middleOf(row)}, half);
            d.text({b.x() + x + lead, middleOf(row) + px * 0.36}, sign.brief, words);
            x += width + between;
            return told.append(sign.brief);
        }
    };
    for (const CanvasSign& badge : faultEntries(look, half)) place(badge);
    for (const std::string& key : signsSeen(canvas())) place(table_.at(key));
    if (!look.stock || helpWidth > b.width()) return;
    const int row = taken.back() == 0 && taken.front() + helpWidth <= b.width() ? 0 : rows - 1;
    d.text({b.right() - helpWidth, middleOf(row) + px * 0.36}, help, words);
}

} // namespace maqueta::views
