#include "views/canvas/items/workloads/column_item.h"

#include "diagram/workloads/column_name.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/fleet/fleet_words.h"
#include "views/canvas/items/motion.h"
#include "views/canvas/legend/machine_signs.h"
#include "views/canvas/legend/message_signs.h"
#include "views/canvas/machine/choice_signs.h"
#include "views/canvas/machine/taint_signs.h"
#include "views/canvas/words.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {

diagram::NodeResource scarcerResourceOf(const cluster::Picture& picture) {
    using enum diagram::NodeResource;
    double cpu = 0, memory = 0;
    // Each frame asks, so a sample decides in a large cluster.
    constexpr std::size_t mostSampled = 250;
    const std::size_t stride = 1 + picture.machines.size() / mostSampled;
    for (std::size_t i = 0; i < picture.machines.size(); i += stride) {
        const cluster::MachinePicture& node = picture.machines[i];
        if (!node.spec.servesPods()) continue;
        cpu += requestedOf(node, Cpu);
        memory += requestedOf(node, Memory);
    }
    return memory > cpu ? Memory : Cpu;
}

void drawRequestedShare(Drawing& d, QRectF line, double share, bool ready,
                        std::optional<double> used) {
    const Words words = softWords(d, Qt::AlignRight);
    const double em = d.look().px(12);
    if (em > line.height()) return;

    d.label({line.right(), line.center().y()}, percentText(share), words);
    line.setRight(line.right() - d.width(percentText(1), words) - 0.2 * em);
    if (line.width() > em)
        drawLoadBar(d, {line.x(), line.center().y() - 0.3 * em, line.width(), 0.6 * em}, share,
                    used, ready);
}

// A story dims rows, and never columns.
bool ColumnItem::inFocus() const {
    return !canvas().frame().teaches || MachineItem::inFocus();
}

// The layout has fitted the name at the smallest size. It grows where there is room.
void ColumnItem::drawName(Drawing& d, const diagram::WorkerCard& card) {
    const QRectF line = toQt(card.head);
    const QString last = toQString(card.name);
    Words words{
        .px = card.nameAbove.empty() ? 15.0 : 12.0, .weight = semiBold, .ink = d(Tone::Ink)};
    while (words.px > 12 && !d.fits(withWideDigits(last), words, line.width())) words.px -= 1;

    words.widest = line.width();
    const QPointF start(line.x(), line.center().y());
    if (!card.nameAbove.empty())
        d.label(start - QPointF(0, diagram::upperNameLine * d.look().px(12)),
                toQString(card.nameAbove), words);
    d.label(start, last, words);
}

void ColumnItem::drawActingKubelet(Drawing& d, const QRectF& line) {
    const QRectF across(box().x() + 3, line.y(), box().width() - 6, line.height());
    d.box(across, 5, d(Tone::Ink));
    d.label(across.center(), QStringLiteral("kubelet"),
            {.px = 12, .weight = semiBold, .ink = d(Tone::Panel), .align = Qt::AlignHCenter});
}

// What the API says, or else its zone.
void ColumnItem::drawState(Drawing& d, const QRectF& line) {
    Tone tone = Tone::InkSoft;
    QStringList ways{badge(tone), badge(tone, true)};
    Words words = boldWords(d);
    if (tone == Tone::NotReady) words.ink = d(Tone::Failed);
    if (ways.first().isEmpty() && waitStandsForBadge(canvas(), index()))
        ways = {CanvasText::tr("silent")};
    if (ways.first().isEmpty() && !machine().spec.zone.empty()) {
        const QString zone = toQString(machine().spec.zone);
        words = softWords(d);
        ways = {CanvasText::tr("zone %1").arg(zone), d.shortened(zone, words, line.width() + 3)};
    }
    if (!machine().exists) ways.prepend(CanvasText::tr("no machine"));
    d.label({line.x(), line.center().y()}, d.firstThatFits(ways, words, line.width() + 3), words);
}

// The time until the controllers give the node or its pods up. Returns whether there is one.
bool ColumnItem::drawCountdown(Drawing& d, const QRectF& line) {
    const auto ring = std::ranges::find(canvas().pose().rings, index(), &diagram::Ring::machine);
    if (ring == canvas().pose().rings.end()) return false;

    const Words words = boldWords(d, Qt::AlignHCenter);
    const double em = d.look().px(12);
    const QString time = ringTime(*ring), what = ringText(*ring).remove(time).trimmed();
    const QPointF below(line.center().x() + 0.6 * em, line.bottom() - 0.45 * em);
    d.label({line.center().x(), below.y() - 1.2 * em}, d.firstThatFits({what}, words, line.width()),
            words);
    const double width = d.label(below, time, words);
    drawEmptyingRing(d, below - QPointF(width / 2 + 0.8 * em, 0), 0.4 * em, ring->left,
                     d(Tone::NotReady));
    return true;
}

// The needle of what is used shows only while a lesson speaks of this worker, and so explains it.
void ColumnItem::drawLoad(Drawing& d, const QRectF& line) {
    const cluster::MachinePicture& node = machine();
    const diagram::NodeResource resource = scarcerResourceOf(canvas().picture());
    const auto [used, all] = resource == diagram::NodeResource::Cpu
                                 ? std::pair(node.usedCpuMilli, node.allocatableCpuMilli)
                                 : std::pair(node.usedMemory, node.allocatableMemory);

    const bool hasNeedle = all > 0 && canvas().frame().spokenOf.contains(part());
    drawRequestedShare(d, line, requestedOf(node, resource), node.ready,
                       hasNeedle ? std::optional(double(used) / double(all)) : std::nullopt);
}

void ColumnItem::draw(Drawing& d) {
    drawGround(d);
    const diagram::WorkerCard* card = canvas().layout().worker(index());
    if (!card) return;

    if (machine().unschedulable)
        drawCordonTape(d, {box().x() + corner(), box().y() + 1, box().width() - 2 * corner(), 4});
    if (!card->power.empty()) drawSwitch(d, toQt(card->power).center());
    if (d.look().px(12) > card->why.h) return;

    // The kubelet that acts stands in the line of the state, unless that has news.
    const bool acts =
        canvas().spotlight().actor == Part{.kind = Part::Kind::Process, .machine = part().machine};
    const bool hasNews = !markBadges().isEmpty();
    drawName(d, *card);
    QRectF line = toQt(card->why);
    line.setHeight(std::min(line.height(), diagram::headLine * card->words));
    const bool hasReasonHere = card->load.empty() && !hasNews && shownChoice(canvas());
    if (!hasReasonHere) acts && !hasNews ? drawActingKubelet(d, line) : drawState(d, line);
    for (const Badge& mark : markBadges().mid(1)) {
        line.translate(0, line.height());
        d.label({line.x(), line.center().y()}, mark.says, boldWords(d));
    }
    drawTaints(d, toQt(card->taintBox), card->taints, selectedPodOf(canvas()));

    if (card->load.empty() || shownChoice(canvas())) return;
    if (acts && hasNews) return drawActingKubelet(d, toQt(card->load));
    if (drawCountdown(d, toQt(card->load)) || !machine().on) return;
    drawLoad(d, toQt(card->load));
}

} // namespace maqueta::views
