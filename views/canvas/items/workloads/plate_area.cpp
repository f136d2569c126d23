#include "views/canvas/items/workloads/plate_area.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/workloads/plate_line.h"
#include "views/canvas/items/workloads/plate_signs.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/texts.h"

namespace maqueta::views {
namespace {

// Wordings of the same fact, longest first.
QStringList quotaWays(const cluster::QuotaPicture& quota) {
    const QString amount =
        CanvasText::tr("%1 of %2").arg(toQString(quota.used), toQString(quota.hard));
    const QString resource = toQString(quota.resource);
    const QString named = resource + ' ' + amount;
    const QString brief = resource.section('.', -1).section('/', -1) + ' ' + amount;
    const QString says =
        quota.share >= 1 ? CanvasText::tr("quota full: %1") : CanvasText::tr("quota: %1");
    return {says.arg(named), says.arg(brief), brief, amount};
}

} // namespace

const diagram::NamespaceArea& NamespaceItem::area() const {
    return std::get<diagram::WorkloadsLayout>(canvas().layout().subject).namespaces[area_];
}

const cluster::QuotaPicture* NamespaceItem::quota() const {
    return area().quota < 0 ? nullptr : &canvas().picture().quotas[std::size_t(area().quota)];
}

QString NamespaceItem::spoken() const {
    const QString name = CanvasText::tr("namespace %1").arg(toQString(area().name));
    return quota() ? name + ", " + quotaWays(*quota()).first() : name;
}

void NamespaceItem::draw(Drawing& d) {
    const Look& look = d.look();
    const double em = look.px(12);
    const QRectF heading = toQt(area().heading);
    d.box(box(), corner(), look(Tone::Road), look(Tone::Line), look.stroke(1.2));
    if (heading.height() < 1.2 * em) return;
    PlateLine line(d, heading.left() + 0.3 * em, heading.right() - 0.3 * em, heading.center().y());
    const Words named{.px = 12, .weight = semiBold, .ink = look(Tone::InkSoft)};
    const QString name = toQString(area().name);
    if (const cluster::QuotaPicture* its = quota()) {
        const Words words{
            .px = 12, .weight = its->share >= 1 ? semiBold : regular, .ink = look(Tone::Ink)};
        const double free = line.room() - std::min(line.takes(name, named), 9 * em);
        const QString says = d.firstThatFits(quotaWays(*its), words, free - 3.6 * em);
        const double rest = line.room() - line.takes(says, words) - line.takes(name, named);
        if (const double bar = std::clamp(rest - 8 * em, 3 * em, 9 * em); bar < free) {
            drawQuotaBar(d, {line.right - bar, line.middle - 0.33 * em, bar, 0.66 * em},
                         its->share);
            line.right -= bar + 0.55 * em;
        }
        line.putRight({says}, words);
    }
    if (!line.put({CanvasText::tr("namespace %1").arg(name)}, named)) line.putCut(name, named);
    const auto& plates = canvas().layout().as<diagram::WorkloadsLayout>()->plates;
    if (box().height() >= heading.height() + 1.6 * em &&
        std::ranges::none_of(plates, [&](const auto& plate) { return plate.ns == area().name; }))
        PlateLine(d, heading.left() + 0.3 * em, heading.right(), heading.bottom() + 0.8 * em)
            .put({CanvasText::tr("no workloads")}, softWords(d));
}

} // namespace maqueta::views
