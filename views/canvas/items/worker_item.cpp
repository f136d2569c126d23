#include "views/canvas/items/worker_item.h"

#include "diagram/machine/card_content.h"
#include "diagram/machine/card_plan.h"
#include "picture/machine_marks.h"
#include "picture/words/workload_trouble.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/workloads/column_item.h"
#include "views/canvas/legend/machine_signs.h"
#include "views/canvas/machine/choice_signs.h"
#include "views/canvas/machine/taint_signs.h"
#include "views/canvas/machine/why_words.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::views {
namespace {

double share(std::int64_t part, std::int64_t whole) {
    return whole <= 0 ? 0 : static_cast<double>(part) / static_cast<double>(whole);
}

// The end of "europe-west1-b" tells the zones of a region apart.
QString briefZoneText(const QString& zone, const QStringList& all) {
    const QString end = zone.section('-', -1);
    const auto endsAlike = [&](const QString& other) { return other.section('-', -1) == end; };
    const bool tells = end != zone && std::ranges::count_if(all, endsAlike) == 1;
    return CanvasText::tr("zone %1").arg(tells ? QStringLiteral("…") + end : zone);
}

// Returns whether a word of that width finds room above the numbers of a card's bars.
bool hasRoomAboveBars(const diagram::WorkerCard& card, double width) {
    if (card.load.empty()) return true;

    const diagram::Box word{card.load.right() - width, card.load.y - card.words, width, card.words};
    const auto isInTheWay = [&](const diagram::PodSlot& slot) {
        return slot.nameBox.intersects(word) || slot.figure.intersects(word);
    };
    const bool hasFoot = !card.notes.empty() || !card.taints.empty() || card.podsUnseen > 0;
    return !hasFoot && std::ranges::none_of(card.pods, isInTheWay);
}

} // namespace

// Marks that the head has no room for stand at the right, and may take the place of the word.
// Returns those that have no room here either.
QList<MachineItem::Badge> WorkerItem::drawKubeletLine(Drawing& d, const diagram::WorkerCard& card,
                                                      QList<Badge> marks) {
    constexpr double ear = 21, aroundMark = 12;
    const QRectF line = toQt(card.kubelet);
    if (d.look().px(12) > line.height()) return marks;

    const Part kubelet{.kind = Part::Kind::Process, .machine = part().machine};
    const bool acts = canvas().spotlight().actor == kubelet;
    double right = card.podArea.right();
    for (; !marks.isEmpty(); marks.removeFirst()) {
        const double width = d.width(marks.first().says, boldWords(d)) + aroundMark;
        if (right - width < (acts ? line.right() : line.x() + ear)) break;

        const QRectF pill(right - width, line.y() - 1, width, line.height() + 2);
        d.pill(pill, {}, d(marks.first().tone), 1.6);
        d.label(pill.center(), marks.first().says, boldWords(d, Qt::AlignHCenter));
        right = pill.left() - 3;
    }

    const QString name = QStringLiteral("kubelet");
    if (acts) {
        d.box(line.adjusted(0, -1, 0, 1), 6, d(Tone::Ink));
        d.label(line.center(), name,
                {.px = 14, .weight = semiBold, .ink = d(Tone::Panel), .align = Qt::AlignHCenter});
        return marks;
    }

    const Words words{.px = 12, .weight = medium, .ink = d(Tone::Ink)};
    drawEar(d, {line.x() + 6, line.center().y()}, findKubelet() && findKubelet()->running);
    d.label({line.x() + ear, line.center().y()},
            d.firstThatFits({name}, words, right - line.x() - ear), words);
    return marks;
}

void WorkerItem::drawKubelet(Drawing& d, const diagram::WorkerCard& card, bool hears) {
    const QPointF at(card.ear.x, card.head.centre().y);
    const QString name = QStringLiteral("kubelet");
    drawEar(d, at, hears);
    const Words words{.px = 12, .weight = medium, .ink = d(Tone::Ink)};
    if (d.fits(name, words, box().right() - diagram::switchRoom - 8 - (at.x() + 15)))
        d.label(at + QPointF(15, 0), name, words);
}

// Each mark takes the first place that has room: the head, the kubelet's line, or the upper edge.
// Returns where the room that is left in the head ends.
double WorkerItem::drawStatus(Drawing& d, const diagram::WorkerCard& card, double nameEnd) {
    const Look& look = d.look();
    const cluster::MachinePicture& m = machine();
    double right = card.head.right() - 10 - (m.exists ? diagram::switchRoom : 0);
    QList<Badge> marks = markBadges();

    Tone tone = Tone::Running;
    const QString says = badgeBeside(d, right - nameEnd - 6, tone);
    const double width = d.width(says, boldWords(d)) + 28;
    const bool fitsHead = look.px(12) + 10 <= card.head.h && nameEnd + width <= right;
    const bool isSilent = marks.isEmpty() && !says.isEmpty();
    const bool hears = findKubelet() && findKubelet()->running;

    // Where the head is too narrow, a silence takes the place of the load, which is old news.
    loadCovered_ =
        isSilent && look.px(12) + 10 <= card.load.h && (!fitsHead || says != badge(tone));
    if (loadCovered_) {
        drawNodeBadge(d, {card.load.right(), card.load.centre().y},
                      badgeBeside(d, card.load.w, tone), tone);
    } else if (!says.isEmpty() && fitsHead) {
        drawNodeBadge(d, {right, card.head.centre().y}, says, tone);
        right -= width;
        marks = marks.mid(1);
    } else if (!says.isEmpty()) {
        d.box(box(), corner(), {}, look(tone), look.stroke(2.4));
    } else if (card.kubelet.empty() && m.on && !hears) {
        // In other views only a kubelet that is ill is shown.
        drawKubelet(d, card, hears);
        right = card.ear.x - 8;
    }

    if (!card.mark.empty() && !marks.isEmpty()) {
        const Badge first = marks.takeFirst();
        drawNodeBadge(d, {card.mark.right(), card.mark.centre().y}, first.says, first.tone);
    }

    // The reason why a node is not Ready begins with that word.
    if (!card.why.empty() && drawsNotes(card))
        marks.removeIf([](const Badge& mark) { return mark.tone == Tone::NotReady; });
    if (m.exists && !card.kubelet.empty()) marks = drawKubeletLine(d, card, marks);
    if (look.smallWordsFit())
        for (const Badge& mark : std::as_const(marks)) drawBadgeOnEdge(d, mark);
    return right;
}

// The name comes first, then the status, and the zone gets what is left.
void WorkerItem::drawHeader(Drawing& d, const diagram::WorkerCard& card) {
    const Look& look = d.look();
    const cluster::MachinePicture& m = machine();
    const double middle = card.head.centre().y;
    if (m.exists) drawSwitch(d, toQt(card.power).center());

    const double nameX = box().x() + diagram::nameAt;
    const QString host = toQString(diagram::hostOf(m.spec.name)), wide = withWideDigits(host);
    Words name = boldWords(d);
    const double leastName = std::min(d.width(wide, name), 7 * look.px(12));
    double right =
        drawStatus(d, card, nameX + (card.kubelet.empty() ? leastName : d.width(wide, name)));
    if (look.px(12) > card.head.h) return;
    const Words soft = softWords(d, Qt::AlignRight);
    const QStringList& zones = canvas().zones();
    // The names of real nodes would leave no room for their zones, which a what-if is about.
    const bool zoneFirst = !m.spec.like.empty() && !m.spec.zone.empty() && zones.size() > 1;
    if (zoneFirst) {
        const QString zone = d.firstThatFits({briefZoneText(toQString(m.spec.zone), zones)}, soft,
                                             right - nameX - leastName - 10);
        if (!zone.isEmpty()) right -= d.label({right - 4, middle}, zone, soft) + 10;
    }
    // A name becomes smaller before it is shortened.
    name.px = 16;
    while (name.px > 12 &&
           (!d.fits(wide, name, right - nameX) || look.px(name.px) > card.head.h - 8))
        name.px -= 1;
    const QString whole = toQString(m.spec.name);
    name.widest = right - nameX;
    const double nameEnd =
        nameX + d.label({nameX, middle},
                        d.fits(withWideDigits(whole), name, name.widest) ? whole : host, name);
    if (zoneFirst) return;
    const auto textOf = [](const QString& zone) { return CanvasText::tr("zone %1").arg(zone); };
    // Beside a card that says "zone a", one without "zone b" would seem to be in none, so all zones
    // have to fit.
    const double from = std::max(nameEnd, nameX + d.width(wide, name));
    const auto fits = [&](const QString& text) {
        return d.fits(text, soft, right - 4 - from - 10);
    };
    const QPointF at(right - 4, middle + 0.36 * look.px(12));
    if (const QString none = CanvasText::tr("no machine");
        !m.exists && !markBadges().isEmpty() && fits(none))
        d.text(at, none, soft);
    else if (!m.spec.zone.empty() &&
             std::ranges::all_of(zones, [&](const QString& one) { return fits(textOf(one)); }))
        d.text(at, textOf(toQString(m.spec.zone)), soft);
}

// The solid bar is what was promised, the needle what is used.
void WorkerItem::drawBar(Drawing& d, const QRectF& line, const QString& name, const Load& load,
                         const QString& percent) {
    const Look& look = d.look();
    QRectF bar(line.x(), line.center().y() - 5, line.width(), 10);
    if (look.px(12) <= line.height()) {
        const double baseline = line.center().y() + 0.36 * look.px(12);
        const Words label = softWords(d);
        d.text({line.x(), baseline}, name, label);
        // Both bars begin where the longer name leaves room, also when words have grown.
        const double longer = std::max(d.width(CanvasText::tr("CPU"), label),
                                       d.width(CanvasText::tr("Memory"), label));
        bar.setLeft(line.x() + longer + 7);
        const Words number{
            .px = 12, .weight = medium, .ink = look(Tone::Ink), .align = Qt::AlignRight};
        bar.setRight(line.right() - 6 - d.width(percent.arg(100), number));
        d.text({line.right(), baseline}, percent.arg(qRound(load.requested * 100)), number);
    }
    if (bar.width() < bar.height()) return;
    drawLoadBar(d, bar, load.requested, load.used, machine().ready);
    drawNewRequest(d, bar, load.requested, load.added);
}

std::pair<WorkerItem::Load, WorkerItem::Load> WorkerItem::cpuAndMemory() const {
    const cluster::MachinePicture& m = machine();
    const auto ofCpu = [&](std::int64_t milli) { return share(milli, m.allocatableCpuMilli); };
    const auto ofMemory = [&](std::int64_t bytes) { return share(bytes, m.allocatableMemory); };

    const cluster::SchedulerChoice* choice = shownChoice(canvas());
    if (const cluster::NodeChoice* seen = choice ? choice->of(m.spec.name) : nullptr)
        return {{ofCpu(seen->requestedCpuMilli), {}, ofCpu(choice->cpuMilli)},
                {ofMemory(seen->requestedMemory), {}, ofMemory(choice->memory)}};
    return {{ofCpu(m.requestedCpuMilli), ofCpu(m.usedCpuMilli)},
            {ofMemory(m.requestedMemory), ofMemory(m.usedMemory)}};
}

// The numbers would be read as use. All cards say in the same way that they are requests, so that
// their bars are equally long.
void WorkerItem::drawBars(Drawing& d, const diagram::WorkerCard& card) {
    const QString heading = CanvasText::tr("requested");
    const Words soft = softWords(d, Qt::AlignRight);
    const double width = d.width(heading, soft);
    const bool hasHeading = std::ranges::all_of(
        canvas().layout().workers, [&](const auto& each) { return hasRoomAboveBars(each, width); });

    QRectF line = toQt(card.load);
    line.setHeight(line.height() / 2);
    // While the Scheduler decides, its reason has that place, and the key explains the bars.
    if (hasHeading && !shownChoice(canvas()) && d.look().px(12) <= line.height())
        d.label({line.right(), line.y() - card.words / 2}, heading, soft);

    const auto [cpu, memory] = cpuAndMemory();
    const QString percent = hasHeading ? QStringLiteral("%1 %") : CanvasText::tr("%1 % req.");
    drawBar(d, line, CanvasText::tr("CPU"), cpu, percent);
    drawBar(d, line.translated(0, line.height()), CanvasText::tr("Memory"), memory, percent);
}

void WorkerItem::drawRequests(Drawing& d, const diagram::WorkerCard& card) {
    // Its pods' requests are still on record, but a class would read them as use.
    if (!machine().on) return;

    if (card.bars) return drawBars(d, card);

    const auto [cpu, memory] = cpuAndMemory();
    const QRectF line = toQt(card.load);
    const Words words = softWords(d);
    if (d.look().px(12) > line.height()) return;

    // A countdown may need the room.
    if (std::ranges::count(canvas().pose().rings, index(), &diagram::Ring::machine) > 0) return;

    // All cards say it in the same way, whatever their numbers are.
    const QString both = CanvasText::tr("Requested: CPU %1 % · Memory %2 %");
    const bool isOfCpu = scarcerResourceOf(canvas().picture()) == diagram::NodeResource::Cpu;
    const QString scarcer =
        isOfCpu ? CanvasText::tr("Requested: CPU %1 %") : CanvasText::tr("Requested: Memory %1 %");
    const int cpuPercent = qRound(cpu.requested * 100),
              memoryPercent = qRound(memory.requested * 100);

    const QPointF at(line.x(), line.center().y());
    if (d.fits(both.arg(88).arg(88), words, line.width()))
        d.label(at, both.arg(cpuPercent).arg(memoryPercent), words);
    else if (d.fits(scarcer.arg(88), words, line.width()))
        d.label(at, scarcer.arg(isOfCpu ? cpuPercent : memoryPercent), words);
}

// In Traffic, the Scheduler's reason takes their lane, unless the node is not Ready.
bool WorkerItem::drawsNotes(const diagram::WorkerCard& card) const {
    return canvas().look().podNamesFit() &&
           (card.proxy.empty() || !card.why.empty() || !shownChoice(canvas()));
}

void WorkerItem::drawNotes(Drawing& d, const diagram::WorkerCard& card) {
    const cluster::Picture& picture = canvas().picture();
    const auto draw = [&](const diagram::Box& where, const std::string& who,
                          const cluster::Trouble& trouble, Tone tone) {
        if (where.empty() || (trouble.empty() && trouble.plain.empty())) return;
        const QRectF b = toQt(where);
        // The tint is mixed here, because the window keeps only boxes that are opaque.
        const QColor ground = d(machine().on ? Tone::Panel : Tone::DarkMachine), tint = d(tone);
        const auto mix = [](int from, int to) { return from + (to - from) * 12 / 100; };
        d.box(b.adjusted(-4, 1, 4, -1), 4,
              {mix(ground.red(), tint.red()), mix(ground.green(), tint.green()),
               mix(ground.blue(), tint.blue())});
        drawWhy(d, b, toQString(who), trouble);
    };
    const bool joins = !machine().registered;
    draw(card.why, {}, {joins ? "" : "NotReady", picture.why(machine(), cluster::Wording::Plain)},
         isStarting(machine()) ? Tone::Pending : Tone::Failed);
    for (const diagram::TroubleNote& note : card.notes) {
        const cluster::PodPicture& pod = picture.pods[note.pod];
        const cluster::Trouble trouble = picture.troubleOf(pod);
        draw(note.box, note.who, trouble,
             pod.phase == "Pending" || isOfResize(trouble) ? Tone::Pending : Tone::Failed);
    }
}

// The pods that every node has stand here.
void WorkerItem::drawFloor(Drawing& d, const QRectF& floor) {
    const double inside = 1, r = corner() - inside;
    const QRectF b = floor.adjusted(inside, 0, -inside, -inside);
    QPainterPath ground(b.topLeft());
    ground.lineTo(b.topRight());
    ground.lineTo(b.right(), b.bottom() - r);
    ground.arcTo(QRectF(b.right() - 2 * r, b.bottom() - 2 * r, 2 * r, 2 * r), 0, -90);
    ground.lineTo(b.x() + r, b.bottom());
    ground.arcTo(QRectF(b.x(), b.bottom() - 2 * r, 2 * r, 2 * r), -90, -90);
    ground.closeSubpath();
    d.fill(ground, d.look()(Tone::Line, 0.55));
    d.stroke(polyline({b.topLeft(), b.topRight()}), d(Tone::InkFaint), 1.2);
}

bool WorkerItem::isInside() const {
    const diagram::WorkerCard* card = canvas().layout().worker(index());
    return card && card->isInside;
}

QPainterPath WorkerItem::outline(const QRectF& box, double round) const {
    return isInside() ? QPainterPath() : MachineItem::outline(box, round);
}

void WorkerItem::drawFrame(Drawing& d, const diagram::WorkerCard& card) {
    if (!card.isInside) drawGround(d);
    if (!card.floor.empty()) drawFloor(d, toQt(card.floor));
    if (card.isInside) {
        loadCovered_ = false;
        drawKubeletLine(d, card, markBadges().mid(1)); // The control plane's card has the first.
        return;
    }

    if (machine().unschedulable)
        drawCordonTape(d, {box().x() + corner(), box().y() + 1, box().width() - 2 * corner(), 5});
    drawHeader(d, card);
}

void WorkerItem::draw(Drawing& d) {
    const diagram::WorkerCard* card = canvas().layout().worker(index());
    if (!card) return drawGround(d);

    drawFrame(d, *card);
    const double px = d.look().px(12);
    if (!card->load.empty() && !loadCovered_) {
        Drawing undimmed(d.painter(), d.look());
        if (shownChoice(canvas()))
            drawRequests(undimmed, *card);
        else if (!d.look().film)
            drawRequests(d, *card);
    }
    if (drawsNotes(*card)) drawNotes(d, *card);
    drawTaints(d, toQt(card->taintBox), card->taints, selectedPodOf(canvas()));
    if (px <= card->more.h)
        d.label({card->more.x + 2, card->more.centre().y},
                QStringLiteral("+%1").arg(card->podsUnseen), boldWords(d));
}

} // namespace maqueta::views
