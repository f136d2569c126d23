#include "views/canvas/items/visits_item.h"

#include "diagram/application/board.h"
#include "diagram/visits/visit_dots.h"
#include "diagram/visits/visit_ways.h"
#include "story/wording/visits.h"
#include "views/canvas/items/item.h"
#include "views/canvas/items/network_items.h"
#include "views/canvas/view_items.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <algorithm>
#include <cmath>

namespace maqueta::views {
namespace {

using cluster::FlowEnd;

// Dots and signs grow with the words, so they keep their size on screen.
double visitDotRadius(const Look& look) {
    return 0.36 * look.px(12);
}

double lostVisitRadius(const Look& look) {
    return 0.56 * look.px(12);
}

const QPainterPath& lostVisitCross() {
    static const QPainterPath cross = [] { return crossGlyph(4); }();
    return cross;
}

QString visitRateText(double perSecond) {
    const long long whole = std::llround(perSecond);
    const QString number = whole == 0 && perSecond > 0 ? QStringLiteral("<1")
                           : whole < 10'000            ? QString::number(whole)
                                                       : QString::number(whole / 1000) + 'k';
    return CanvasText::tr("%1/s").arg(number);
}

QString visitorsText(const cluster::Picture& picture) {
    return CanvasText::tr("Visitors") + ' ' + visitRateText(double(picture.visits().perSecond));
}

// In the Control plane view, the client stands where visitors enter the network.
bool isEntranceTaken(const diagram::Layout& layout) {
    const auto* plane = layout.as<diagram::ControlPlaneLayout>();
    return plane && plane->clientMachine >= 0;
}

// Writes what a pod, or a row of pods, gets. A loss takes the place of that. Returns whether there
// was room for the word "loses".
bool drawVisitFigure(Drawing& d, const diagram::PodSlot& slot, double gets, double loses) {
    const Look& look = d.look();
    const QRectF room = toQt(slot.figure);
    const double px = look.px(12);
    const bool lost = loses > 0;
    const Words words{.px = 12,
                      .weight = gets > 0 || lost ? semiBold : regular,
                      .ink = look(lost       ? Tone::Panel
                                  : gets > 0 ? Tone::Ink
                                             : Tone::InkSoft)};
    const double pad = lost ? 0.25 * px : 0;
    const QString rate = visitRateText(lost ? loses : gets);
    const QString inWords = CanvasText::tr("loses %1").arg(rate);
    const QString text =
        lost ? d.firstThatFits({inWords, QChar(0x2212) + rate}, words, room.width() - pad)
             : d.firstThatFits({rate}, words, room.width());
    if (text.isEmpty()) return false;
    const double w = d.width(text, words) + 2 * pad;
    const double x = room.x();
    if (lost) d.box({x, room.y(), w, room.height()}, pad, look(Tone::Failed));
    d.label({x + pad, room.center().y()}, text, words);
    return text == inWords;
}

// Returns 1 far from all words, and 0 where a dot of that radius would touch one.
double clearOfWords(QPointF at, double radius, const QVector<QRectF>& words) {
    constexpr double fading = 3;
    double nearest = radius + fading;
    for (const QRectF& box : words)
        nearest = std::min(nearest, std::max({box.left() - at.x(), at.x() - box.right(),
                                              box.top() - at.y(), at.y() - box.bottom()}));
    return std::max(0.0, (nearest - radius) / fading);
}

QVector<QRectF> boxesOfPods(const diagram::Layout& layout) {
    QVector<QRectF> boxes;
    for (const diagram::WorkerCard& card : layout.workers)
        for (const diagram::PodSlot& slot : card.pods)
            boxes << toQt(diagram::squareAround(slot.at, slot.radius));
    return boxes;
}

// Visits per second of the pods that share one label.
struct VisitSum {
    double gets = 0;
    double loses = 0;
    std::vector<std::int32_t> losers;
};

// Returns the slot whose label includes the pod's visits, or null if the card has none.
const diagram::PodSlot* visitLabelSlot(const cluster::Picture& picture,
                                       const diagram::WorkerCard& card, std::uint32_t pod) {
    if (picture.pods[pod].machine != std::int32_t(card.machine)) return nullptr;
    const diagram::PodSlot* slot = diagram::slotFor(picture, card, pod);
    if (!slot) return nullptr;

    // The last pod of a row carries the label of the whole row.
    while (slot->name == diagram::PodName::None && slot != &card.pods.back()) ++slot;
    return slot->figure.empty() ? nullptr : slot;
}

std::map<const diagram::PodSlot*, VisitSum> visitSumsOf(const cluster::Picture& picture,
                                                        const diagram::WorkerCard& card,
                                                        const diagram::VisitRates& rates) {
    std::map<const diagram::PodSlot*, VisitSum> sums;
    for (const diagram::PodSlot& slot : card.pods)
        if (!slot.figure.empty() && rates.concern(picture.pods[slot.pod])) sums.try_emplace(&slot);

    for (const auto& [pod, gets] : rates.gets)
        if (const diagram::PodSlot* slot = visitLabelSlot(picture, card, pod))
            sums[slot].gets += gets;

    for (const diagram::VisitLoss& loss : rates.losses) {
        if (loss.pod < 0) continue;
        if (const diagram::PodSlot* slot = visitLabelSlot(picture, card, std::uint32_t(loss.pod))) {
            VisitSum& sum = sums[slot];
            sum.loses += loss.perSecond;
            sum.losers.push_back(loss.pod);
        }
    }
    return sums;
}

// Returns the pods whose label mentions lost visits.
std::vector<std::int32_t> drawVisitFigures(Drawing& d, const Item& item,
                                           const diagram::VisitRates& rates) {
    std::vector<std::int32_t> said;
    if (d.look().px(12) > item.layout().fit.words + 0.5) return said;

    const cluster::Picture& picture = item.picture();
    for (const diagram::WorkerCard& card : item.layout().workers) {
        if (card.isTile()) continue;
        for (const auto& [slot, sum] : visitSumsOf(picture, card, rates))
            if (drawVisitFigure(d, *slot, sum.gets, sum.loses))
                said.insert(said.end(), sum.losers.begin(), sum.losers.end());
    }
    return said;
}

void drawEntrance(Drawing& d, const Item& item) {
    const diagram::Layout& layout = item.layout();
    const Words words = boldWords(d);
    const QString text = visitorsText(item.picture());
    const double px = d.look().px(12), h = 1.5 * px;
    const QRectF pill(layout.network.x, layout.network.centre().y - h / 2, d.width(text, words) + h,
                      h);
    d.pill(pill, d(Tone::Panel), d(Tone::InkSoft), 1.2);
    d.label({pill.x() + h / 2, layout.network.centre().y}, text, words);
    item.scene().placer().take(pill);
}

// The road's right end tells how many visits are lost in all, and the largest of these losses. Or
// else it tells what a dot stands for.
void drawRoadNote(Drawing& d, const Item& item, const std::vector<diagram::VisitLoss>& losses) {
    const cluster::Picture& picture = item.picture();
    const diagram::Layout& layout = item.layout();
    const double px = d.look().px(12), h = 1.5 * px, y = layout.network.centre().y;
    const NetworkSign sign = networkSign(item.scene(), d.look());
    const bool signHere = !sign.text.isEmpty() && sign.box.x() > layout.network.centre().x;
    const double right = signHere ? sign.box.x() - px / 2 : layout.network.right() - px;
    const auto* plane = layout.as<diagram::ControlPlaneLayout>();
    const bool hasBalancer = plane && plane->loadBalancerMachine >= 0;
    const double entrance = layout.network.x + 12 * px;
    const double room = right - (hasBalancer ? plane->loadBalancer.right() : entrance) - 3 * px;
    const cluster::VisitSummary lately = picture.visits().lately;
    if (lately.failed == 0) {
        if (!item.pose().arrow.roads.empty()) return; // It would strike the words through.

        const std::int64_t perDot = diagram::visitsPerDot(picture);
        QStringList parts;
        if (isEntranceTaken(layout)) parts << visitorsText(picture);
        if (perDot > 1 && !item.frame().reducedMotion)
            parts << CanvasText::tr("1 dot = %1 visits").arg(perDot);

        const Words words = softWords(d, Qt::AlignRight);
        const double besideBalancer = right - layout.network.centre().x - 6 * px;
        const QString key =
            d.firstThatFits({parts.join(" · "), parts.value(0)}, words, besideBalancer);
        if (!key.isEmpty()) d.label({right, y}, key, words);
        return;
    }

    const QString lost = CanvasText::tr("%1 of %2 lost").arg(lately.failed).arg(lately.total());
    const QString total = CanvasText::tr("%1 in %2 s").arg(lost).arg(lately.period.wholeSeconds());
    QStringList ways{total, lost};
    if (!losses.empty()) {
        const QString reason = " · " + sentenceText(story::causeOf(losses.front().step, picture));
        ways = QStringList{total + reason, lost + reason} + ways;
    }

    const Words words = boldWords(d);
    const QString text = d.firstThatFits(ways, words, room);
    if (text.isEmpty()) return;
    const double w = d.width(text, words) + h + 0.7 * px;
    const QRectF pill(right - w, y - h / 2, w, h);
    d.pill(pill, d(Tone::Panel), d(Tone::Failed), 1.4);
    drawLostVisit(d, {pill.x() + h / 2, y});
    d.label({pill.x() + h + 0.2 * px, y}, text, words);
    item.scene().placer().take(pill);
}

void drawVisitDots(Drawing& d, const Item& item) {
    const Frame& frame = item.frame();
    const cluster::Picture& picture = item.picture();
    const Look& look = d.look();
    // Dots pass below words, and below whatever else is read.
    QVector<QRectF> covered;
    for (const diagram::Box& words : item.scene().placer().words()) covered << toQt(words);
    for (const diagram::WorkerCard& card : item.layout().workers)
        if (!card.isTile() && card.bars) covered << toQt(card.load).adjusted(0, 4, 0, -4);
    if (const diagram::Board* board = item.scene().board())
        for (const diagram::Element& element : board->elements)
            if (element.form == diagram::Element::Form::Ingress ||
                element.form == diagram::Element::Form::Sign)
                covered << toQt(element.box);
    // Only the sign of a lost visit lies on a pod.
    const QVector<QRectF> withPods = covered + boxesOfPods(item.layout());

    for (const diagram::VisitDot& dot :
         diagram::visitDotsAt(picture, item.layout(), *frame.film, frame.movieMs, frame.speed)) {
        const QPointF at = toQt(dot.at);
        // A ring spreads from a lost dot. It grows in steps, so the stock has each of them.
        const double spread = dot.lost ? 1 + std::round(*dot.lost * 8) / 10 : 1;
        const double radius = dot.lost ? lostVisitRadius(look) : visitDotRadius(look);
        const double opacity = clearOfWords(at, radius * spread, dot.lost ? covered : withPods);
        if (opacity <= 0) continue;
        if (dot.lost) {
            d.setOpacity(opacity * (1 - *dot.lost));
            d.dot(at, radius * spread, {}, look(Tone::Failed), 1.6);
            d.setOpacity(opacity * std::min(1.0, 2 - 2 * *dot.lost));
            drawLostVisit(d, at);
            continue;
        }
        d.setOpacity(opacity);
        QColor hue = look(Tone::InkSoft);
        if (dot.pod >= 0) {
            const cluster::PodPicture& pod = picture.pods[static_cast<std::size_t>(dot.pod)];
            hue = workloadHue(item.scene().hueOf(pod.ns, pod.workload), look.theme);
        }
        if (dot.call)
            d.dot(at, 0.72 * radius, hue, look(Tone::Panel), 0.6);
        else
            drawVisitDot(d, at, hue);
    }
    d.setOpacity(1);
}

void drawVisits(Drawing& d, const Item& item) {
    const cluster::Picture& picture = item.picture();
    const diagram::Layout& layout = item.layout();
    if (picture.visitors.empty()) return;
    const diagram::VisitRates rates = diagram::visitRatesOf(picture);
    const std::vector<std::int32_t> said = drawVisitFigures(d, item, rates);
    if (!item.scene().board() && 1.2 * d.look().px(12) <= layout.network.h) {
        if (!isEntranceTaken(layout)) drawEntrance(d, item);
        std::vector<diagram::VisitLoss> unsaid = rates.losses;
        std::erase_if(unsaid, [&](const diagram::VisitLoss& loss) {
            return (loss.step.end == FlowEnd::Lost || loss.step.end == FlowEnd::AnswerLost) &&
                   std::ranges::count(said, loss.pod) > 0;
        });
        drawRoadNote(d, item, unsaid);
    }
    if (item.frame().film && !item.frame().reducedMotion) drawVisitDots(d, item);
    for (const diagram::VisitLoss& loss : rates.losses)
        if (const auto at = diagram::placeOfLoss(picture, layout, loss.step))
            drawLostVisit(d, toQt(*at));
}

} // namespace

void drawVisitDot(Drawing& d, QPointF at, const QColor& hue) {
    d.dot(at, visitDotRadius(d.look()), hue, d(Tone::Panel));
}

void drawLostVisit(Drawing& d, QPointF at) {
    const double r = lostVisitRadius(d.look());
    d.dot(at, r, d(Tone::Failed), d(Tone::Panel));
    d.strokeAt(at, lostVisitCross(), d(Tone::Panel), 2.6, r / 10);
}

// A figure on a page tells how things are joined, and nothing moves in it. Labels of messages keep
// clear of the words that lie below their level.
void addVisits(SceneItems& items) {
    const diagram::Board* board = items.scene.board();
    if (items.scene.frame().options().pageWidth == 0 && !(board && board->isLive))
        items.addMotion("visits", level::dots, drawVisits);
}

} // namespace maqueta::views
