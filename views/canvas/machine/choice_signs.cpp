#include "views/canvas/machine/choice_signs.h"

#include "picture/machine_marks.h"
#include "picture/words/brief_choice.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr double choiceReasonPx = 17;

double twoChoiceLines(const Look& look) {
    return 1.2 * (look.px(12) + look.px(choiceReasonPx)) + 6;
}

// What the pods leave of the lowest strip of their area.
QRectF freeStripOf(const diagram::WorkerCard& card, double height) {
    constexpr double gap = 6;
    const diagram::Box& area = card.podArea;
    double bottom = area.bottom();
    for (const diagram::TroubleNote& note : card.notes) bottom = std::min(bottom, note.box.y);
    if (bottom - height < std::max(area.y, card.more.bottom())) return {};

    QRectF strip(area.x, bottom - height, area.w, height);
    for (const diagram::PodSlot& slot : card.pods) {
        const QRectF taken =
            squareAround(toQt(slot.at), slot.radius) | toQt(slot.nameBox) | toQt(slot.figure);
        if (taken.bottom() > strip.top() && taken.top() < bottom)
            strip.setLeft(std::max(strip.left(), taken.right() + gap));
    }
    return strip;
}

QString reasonThatFits(const Drawing& d, const cluster::NodeChoice& choice, double room) {
    QStringList ways;
    for (const base::Sentence& way : cluster::waysToSay(choice)) ways << sentenceText(way);
    return d.firstThatFits(ways, boldWords(d), room);
}

// A low column has only the line of its state, where a mark is the reason.
QRectF placeInColumn(const diagram::WorkerCard& card, const cluster::MachinePicture& machine) {
    if (card.load.empty() && !marksOf(machine).empty()) return {};
    return toQt(card.load.empty() ? card.lines[1].box : card.load).adjusted(-3, 0, 3, 0);
}

// Behind the pods if there is room, and else on the card's upper edge. In Traffic it has the lane
// of the ways.
QRectF placeOfChoice(const Drawing& d, const CanvasScene& scene, const diagram::WorkerCard& card,
                     const cluster::NodeChoice& choice) {
    const double needed = 10 + std::max(d.width(sentenceText(choice.lead), softWords(d)),
                                        d.width(sentenceText(choice.reason), boldWords(d)));
    const double oneLine = d.look().px(12) + 10;
    if (scene.layout().grid()) return placeInColumn(card, scene.picture().machines[card.machine]);
    if (!card.proxy.empty() && !card.why.empty()) return {}; // That says why it is ruled out.
    if (!card.proxy.empty()) {
        const double lane = card.podArea.y - card.proxy.bottom() - 3;
        return {card.podArea.x, card.proxy.bottom() + 1, card.podArea.w, std::min(oneLine, lane)};
    }

    for (const double height : {twoChoiceLines(d.look()), oneLine})
        if (const QRectF strip = freeStripOf(card, height); strip.width() >= needed) return strip;

    if (card.isInside) {
        const double left = card.kubelet.right() + oneLine;
        return {left, card.kubelet.centre().y - oneLine / 2, card.podArea.right() - left, oneLine};
    }

    // There the badge of a machine without power is the reason.
    if (!scene.picture().machines[card.machine].on) return {};

    const QRectF edge = scene.upperEdgeOf(card.machine);
    const double low = d.look().px(12) + 5;
    return {edge.x() + 4, edge.y() + 3 - low, edge.width() - 8, low};
}

} // namespace

const cluster::SchedulerChoice* shownChoice(const CanvasScene& scene) {
    // Tiles have no room for it. The label at the pointer tells of the one below it.
    if (scene.layout().fleet) return nullptr;

    const DropContext& dragged = scene.marks().context;
    // The grid has a told decision in the row of its pod.
    if (dragged.choice.nodes.empty())
        return scene.layout().grid() ? nullptr : scene.frame().choice.get();
    return dragged.pinned ? nullptr : &dragged.choice;
}

double weighedOf(const CanvasScene& scene, const diagram::WorkerCard& card) {
    const std::vector<diagram::WorkerCard>& all = scene.layout().workers;
    const double weighed = scene.pose().leadIn.weighed * double(all.size());
    return std::clamp(
        weighed - double(std::ranges::count_if(
                      all, [&](const auto& other) { return other.machine < card.machine; })),
        0.0, 1.0);
}

void drawChoice(Drawing& d, const CanvasScene& scene) {
    constexpr double narrowest = 55;
    const cluster::SchedulerChoice* choice = shownChoice(scene);
    if (!choice) return;

    for (const diagram::WorkerCard& card : scene.layout().workers) {
        const auto* its = choice->of(scene.picture().machines[card.machine].spec.name);
        const QRectF box = its ? placeOfChoice(d, scene, card, *its) : QRectF();
        if (!its || box.width() < narrowest || weighedOf(scene, card) < 1) continue;

        const QString name = QStringLiteral("choice %1").arg(card.machine);
        const QRectF near = box | toQt(card.box).adjusted(0, -box.height(), 0, 0);
        // There is no winner until all have been weighed.
        if (its->rank != cluster::NodeChoice::Rank::Best || scene.pose().leadIn.weighed == 1)
            drawNodeChoice(d, scene.placer().takeNear(name, box, near), *its);
    }
}

void drawNodeChoice(Drawing& d, const QRectF& box, const cluster::NodeChoice& choice) {
    const bool isBest = choice.rank == cluster::NodeChoice::Rank::Best;
    const bool isOut = choice.rank == cluster::NodeChoice::Rank::RuledOut;
    d.box(box, 7, d(isBest ? Tone::Ink : Tone::Hover), d(isOut ? Tone::Pending : Tone::Border),
          d.look().stroke(isOut ? 2 : 1));

    const QString lead = sentenceText(choice.lead),
                  reason = reasonThatFits(d, choice, box.width() - 8);
    Words words{.px = 12,
                .weight = semiBold,
                .ink = d(isBest ? Tone::Panel : Tone::Ink),
                .align = Qt::AlignHCenter,
                .widest = box.width() - 8,
                .above = true};
    // The last way is a verdict without a reason, and needs no lead.
    if (reason == sentenceText(cluster::waysToSay(choice).back()))
        return void(d.label(box.center(), reason, words));
    if (box.height() + 1 < twoChoiceLines(d.look())) {
        const QString whole = lead + ' ' + reason;
        d.label(box.center(), d.fits(whole, words, words.widest) ? whole : reason, words);
        return;
    }

    Words plain = words;
    plain.weight = regular;
    d.label({box.center().x(), box.y() + 0.27 * box.height()}, lead, plain);

    words.px = choiceReasonPx;
    words = d.shrunk(reason, words, words.widest);
    d.label({box.center().x(), box.y() + 0.68 * box.height()}, reason, words);
}

void drawNewRequest(Drawing& d, const QRectF& bar, double before, double added) {
    constexpr double leastWidth = 4;
    if (added <= 0) return;

    const double from = std::min(bar.x() + bar.width() * before, bar.right() - leastWidth);
    const double width = std::min(std::max(leastWidth, bar.width() * added), bar.right() - from);
    d.box({from, bar.y() - 1, width, bar.height() + 2}, 2, d(Tone::Panel),
          d(before + added > 1 ? Tone::Failed : Tone::Leader), d.look().stroke(1.8));
}

void drawKeyOfBars(Drawing& d, const QRectF& row) {
    const Words words{.px = 13, .ink = d(Tone::InkSoft)};
    QRectF sign(row.x(), row.center().y() - 5, 24, 10);
    const auto explain = [&](const QString& text) {
        return d.label({sign.right() + 7, sign.center().y()}, text, words);
    };

    d.pill(sign, d(Tone::Bar));
    sign.translate(explain(CanvasText::tr("requested before this pod")) + 52, 0);
    drawNewRequest(d, sign, 0, 1);
    explain(CanvasText::tr("this pod's request"));
}

} // namespace maqueta::views
