#include "views/canvas/items/fault_items.h"

#include "base/strings.h"
#include "diagram/layout/route.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/fault_items.h"
#include "views/canvas/view_items.h"
#include "views/canvas/words.h"
#include "views/gauge/amount_slider.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

namespace maqueta::views {
namespace {

// "API: ": which process of its machine it hits; empty when it hits all of it.
QString sufferer(const cluster::FaultPicture& fault, const cluster::Picture& picture) {
    for (const cluster::ProcessPicture& process : picture.processes)
        if (fault.process.valid() && process.id == fault.process)
            return processShort(process.kind) + ": ";
    return {};
}

// The x that heals the fault stands behind the words, but not on paper.
double besideWordsIn(const Look& look) {
    return !look.controls ? 12 + 10 : 12 + 28;
}

bool hasAmount(const cluster::FaultPicture& fault) {
    return fault.kind && !cluster::info(*fault.kind).unit.empty();
}

double widthOfSlider(const Look& look) {
    return 8.5 * look.px(12);
}

// The badge names its process where that has room. The tip always does.
QStringList wordsOfBadge(const cluster::FaultPicture& fault, const cluster::Picture& picture) {
    const QString name = faultName(fault),
                  amount = hasAmount(fault) ? amountText(*fault.kind, fault.amount) : QString();
    const QString both = (name + ' ' + amount).trimmed();
    return {sufferer(fault, picture) + both, both, name};
}

// A slider leaves room for a longer amount, so that the badge need not change under the pointer.
double widthOfBadge(const Look& look, const cluster::FaultPicture& fault,
                    const cluster::Picture& picture) {
    const bool hasSlider = hasAmount(fault) && look.controls;
    return FaultBadge::width(look, wordsOfBadge(fault, picture).first()) +
           (hasSlider ? widthOfSlider(look) + look.px(12) : 0);
}

void addFault(SceneItems& items, std::size_t index, const diagram::Box& box) {
    const cluster::FaultPicture& fault = items.scene.picture().faults[index];
    const auto draw = [fault](Drawing& d, const Item& item) {
        drawLabelOfFault(d, item.box, fault, item.picture(), item.isHovered() && !hasAmount(fault));
    };
    const auto spoken = [](const Item& item) {
        return CanvasText::tr("%1; Delete repairs it")
            .arg(sentenceText(item.picture().faults[item.part.fault].says));
    };
    items.add({.key = "fault " + toQString(fault.says.text()),
               .part = {.kind = Part::Kind::Fault, .fault = quint32(index)},
               .box = toQt(box),
               .level = level::glyph,
               .draw = draw,
               .spoken = spoken,
               .corner = box.h / 2});
}

// Takes the first of the places that has no badge yet, or else one above the first.
diagram::Box takeOrStack(Placer& badges, const QList<QRectF>& places) {
    QRectF box = badges.bestOf(places);
    if (!badges.isFree(box)) box = places.first();
    while (!badges.isFree(box)) box.translate(0, -box.height() - 2);

    badges.take(box);
    return fromQt(box);
}

// On the way between its two machines, where no other badge is yet.
void faultOfWay(SceneItems& items, std::size_t index, Placer& badges) {
    if (items.scene.layout().network.empty()) return; // A close-up has no roads.
    const cluster::FaultPicture& fault = items.scene.picture().faults[index];
    const diagram::Road road = diagram::Router(items.scene.picture(), items.scene.layout())
                                   .between(fault.machines[0], fault.others[0]);
    if (road.points.size() < 2) return;
    const double height = FaultBadge::height(items.scene.look());
    const double width = widthOfBadge(items.scene.look(), fault, items.scene.picture());
    const auto boxAt = [&](double part) {
        const diagram::Point at = road.at(part);
        return diagram::Box{at.x - width / 2, at.y - height / 2, width, height};
    };

    QList<QRectF> places;
    for (const double part : {0.5, 0.38, 0.62, 0.28, 0.72, 0.2, 0.8}) places << toQt(boxAt(part));
    addFault(items, index, takeOrStack(badges, places));
}

// A cut has its badge on the network, and another fault on its machine. Empty for no badge.
diagram::Box homeOfBadge(const CanvasScene& scene, std::size_t index) {
    const cluster::FaultPicture& fault = scene.picture().faults[index];
    const diagram::Layout& layout = scene.layout();
    if (const auto* store = layout.as<diagram::StoreLayout>()) {
        if (fault.isCut()) return store->cuts;
        if (std::holds_alternative<cluster::PowerOn>(fault.heal)) return {}; // Its row says so.
        if (const diagram::WorkerCard* card = layout.worker(fault.machines[0])) return card->badges;
    }

    if (fault.isCut()) return layout.network;

    // A tile has a sign instead.
    const std::uint32_t machine = fault.machines[0];
    const bool isTile = layout.fleet && !layout.controlPlane(machine) && layout.worker(machine);
    return isTile ? diagram::Box{} : layout.boxOf(machine);
}

// A column may be narrower than its badge, which then stands above those of its neighbours.
diagram::Box badgeAboveColumn(const CanvasScene& scene, std::size_t index,
                              const diagram::Box& column, Placer& others) {
    const Look& look = scene.look();
    const double width = widthOfBadge(look, scene.picture().faults[index], scene.picture());
    const double x =
        std::min(column.centre().x - width / 2, scene.layout().bounds.right() - width - 1);

    return takeOrStack(
        others, {QRectF(x, FaultBadge::top(toQt(column), look), width, FaultBadge::height(look))});
}

// At the end of the network, a badge would name the cable of a machine that is not cut off.
std::optional<double> middleOfSmallerSide(const CanvasScene& scene,
                                          const cluster::FaultPicture& cut) {
    const auto& side =
        cut.others.empty() || cut.machines.size() <= cut.others.size() ? cut.machines : cut.others;
    if (side.empty() || !scene.layout().as<diagram::ControlPlaneLayout>()) return std::nullopt;

    const diagram::Box machine = scene.layout().boxOf(side.front());
    return machine.empty() ? std::nullopt : std::optional(machine.centre().x);
}

struct BadgeRows {
    double taken = 0; // The width that is used in the last row.
    int full = 0;
};

// Badges stand side by side, and begin a new row above when one is full.
diagram::Box nextBadge(const CanvasScene& scene, const Look& look, std::size_t index,
                       const diagram::Box& home, BadgeRows& rows) {
    constexpr double apart = 6;
    const cluster::FaultPicture& fault = scene.picture().faults[index];
    const bool cut = fault.isCut();
    const bool inStore = scene.layout().as<diagram::StoreLayout>() != nullptr;
    const double inset = inStore ? -2 : FaultBadge::inset(toQt(home));
    const double edge = cut ? 46 : inset;
    const double height =
        inStore && !cut ? std::min(home.h + 1, FaultBadge::height(look)) : FaultBadge::height(look);
    // A member's row has no room for an amount, or for a second row of badges.
    const double wanted =
        inStore ? FaultBadge::width(look, sufferer(fault, scene.picture()) + faultName(fault))
                : widthOfBadge(look, fault, scene.picture());
    const double width = std::min(wanted, home.w - 2 * edge);

    if (rows.taken > 0 && edge + rows.taken + width > home.w - edge)
        rows = {.taken = 0, .full = rows.full + 1};
    const double along = edge + rows.taken;
    rows.taken += width + apart;

    double x = cut ? home.right() - along - width : home.x + along;
    if (const auto at = cut && !inStore ? middleOfSmallerSide(scene, fault) : std::nullopt)
        x = std::clamp(*at - width / 2 + along - edge, home.x, home.right() - width);
    double y = cut ? home.y : FaultBadge::top(toQt(home), look) + height / 2;
    if (inStore && !cut) y = home.centre().y;
    // Where the road is broken, the badge stands below the gap.
    for (const diagram::Gap& gap : scene.layout().gaps)
        if (gap.fault == index && gap.x) {
            x = *gap.x - width / 2;
            y = home.bottom() + apart;
        }
    return {x, y - height / 2 - (height + 2) * rows.full, width, height};
}

} // namespace

double FaultBadge::width(const Look& look, const QString& words) {
    return textWidth(look, words, {.px = 12, .weight = semiBold}) + besideWordsIn(look) + 2;
}

void FaultBadge::drawBadge(Drawing& d, const QRectF& b, const QStringList& ways, Tone tone,
                           bool lit, double keptFree) {
    const Look& look = d.look();
    d.pill(b, look(Tone::Panel), look(tone), look.stroke(1.8));
    if (look.controls) {
        const QPointF cross(b.right() - 14, b.center().y());
        d.dot(cross, 8, lit ? look(tone) : QColor());
        d.strokeAt(cross, crossGlyph(3.6), look(lit ? Tone::Panel : Tone::Ink), look.stroke(1.8));
    }
    Words words{.px = 12, .weight = semiBold, .ink = look(Tone::Ink), .above = true};
    const double room = b.width() - besideWordsIn(look) - keptFree;
    const QString fitting = d.firstThatFits(ways, words, room);
    if (fitting.isEmpty()) words.widest = std::max(1.0, room + 8);
    d.label({b.x() + (fitting.isEmpty() ? 7 : 12), b.center().y()},
            fitting.isEmpty() ? ways.last() : fitting, words);
}

QRectF FaultBadge::trackOf(const cluster::FaultPicture& fault, const QRectF& box,
                           const Look& look) {
    const double em = look.px(12), room = box.width() - width(look, faultName(fault) + " 10 %");
    const double whole = std::min(widthOfSlider(look), room);
    if (!hasAmount(fault) || !look.controls || whole < 3.5 * em) return {};
    return {box.right() - 26 - whole + em, box.center().y() - em / 2, whole - 1.5 * em, em};
}

bool FaultBadge::healsAt(const cluster::FaultPicture& fault, const QRectF& box, QPointF at) {
    return !hasAmount(fault) || at.x() > box.right() - 26;
}

AmountScale scaleOf(cluster::FaultKind kind) {
    // A short slider could not be set finely over the whole range.
    const cluster::FaultInfo& info = cluster::info(kind);
    return {std::max(info.least, info.usual / 10), std::min(info.most, info.usual * 100)};
}

QString amountText(cluster::FaultKind kind, std::int64_t amount) {
    const std::string_view unit = cluster::info(kind).unit;
    if (unit == "ms" && amount >= 1000 && amount % 1000 == 0)
        return QStringLiteral("%1 s").arg(amount / 1000);
    return QStringLiteral("%1 %2").arg(amount).arg(unit == "percent" ? QStringLiteral("%")
                                                                     : toQString(unit));
}

void drawLabelOfFault(Drawing& d, const QRectF& box, const cluster::FaultPicture& fault,
                      const cluster::Picture& picture, bool lit) {
    const QRectF track = FaultBadge::trackOf(fault, box, d.look());
    QStringList ways = wordsOfBadge(fault, picture);
    if (!track.isEmpty()) ways.last() = amountText(*fault.kind, fault.amount);

    FaultBadge::drawBadge(d, box, ways, FaultBadge::tone(fault), lit,
                          track.isEmpty() ? 0 : track.width() + track.height());
    if (!track.isEmpty())
        drawSlider(d, track, scaleOf(*fault.kind).partOf(fault.amount), Tone::Failed);
}

void addFaults(SceneItems& items, const std::function<diagram::Box(std::uint32_t)>& homeOf) {
    constexpr std::int64_t ofNetwork = -1;
    const auto& all = items.scene.picture().faults;
    std::map<std::int64_t, BadgeRows> rows; // By machine.
    Placer badges;

    for (std::size_t i = 0; i < all.size(); ++i) {
        if (all[i].isWay() || (homeOf && all[i].isCut())) continue;
        const diagram::Box home = homeOf ? homeOf(all[i].machines[0]) : homeOfBadge(items.scene, i);
        if (home.empty()) continue;

        BadgeRows& its = rows[all[i].isCut() ? ofNetwork : std::int64_t{all[i].machines[0]}];
        const bool isOfColumn = items.scene.layout().grid() && !all[i].isCut();
        const diagram::Box badge = isOfColumn ? badgeAboveColumn(items.scene, i, home, badges)
                                              : nextBadge(items.scene, items.look(), i, home, its);
        badges.take(toQt(badge));
        addFault(items, i, badge);
    }

    for (std::size_t i = 0; i < all.size(); ++i)
        if (all[i].isWay() && !homeOf) faultOfWay(items, i, badges);
}

} // namespace maqueta::views
