// A machine with its pods: a card, a column or a strip.
#include "base/strings.h"
#include "diagram/machine/machine_forms.h"
#include "picture/machine_marks.h"
#include "picture/words/workload_trouble.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/legend/machine_signs.h"
#include "views/canvas/legend/message_signs.h"
#include "views/canvas/machine/choice_signs.h"
#include "views/canvas/machine/load_signs.h"
#include "views/canvas/machine/machine_item.h"
#include "views/canvas/machine/why_words.h"
#include "views/canvas/view_items.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace {

using diagram::MachineForm;

Part kubeletOf(const Item& item) {
    return {.kind = Part::Kind::Process, .machine = item.part.machine};
}

void drawActingKubelet(Drawing& d, const QRectF& box) {
    d.box(box, 6, d(Tone::Ink));
    d.label(box.center(), QStringLiteral("kubelet"),
            {.px = box.height() > d.look().px(14) ? 14.0 : 12.0,
             .weight = semiBold,
             .ink = d(Tone::Panel),
             .align = Qt::AlignHCenter});
}

// The word gives way to the facts in its line.
void drawKubelet(Drawing& d, const Item& item, const QRectF& box, const QList<QRectF>& facts) {
    if (d.look().px(12) > box.height()) return;
    if (item.scene().spotlight().actor == kubeletOf(item))
        return drawActingKubelet(d, box.adjusted(0, -1, 0, 1));

    const auto* kubelet = item.picture().processOn(&machineOf(item), cluster::ProcessKind::Kubelet);
    drawEar(d, {box.x() + 6, box.center().y()}, kubelet && kubelet->running);

    const QString name = QStringLiteral("kubelet");
    const Words words{.px = 12, .weight = medium, .ink = d(Tone::Ink)};
    const QRectF word(box.x() + diagram::kubeletSign, box.center().y() - 1, d.width(name, words),
                      2);
    if (std::ranges::none_of(facts, [&](const QRectF& fact) { return fact.intersects(word); }))
        d.label({word.x(), box.center().y()}, name, words);
}

// The time until the controllers give the node or its pods up. Returns whether there is one.
bool drawCountdown(Drawing& d, const Item& item, const diagram::WorkerCard& card) {
    const diagram::Ring* ring =
        base::findBy(item.pose().rings, &diagram::Ring::machine, card.machine);
    if (!ring) return false;

    const QRectF box = toQt(card.load);
    const double em = d.look().px(12);
    const bool isInColumn = card.form == MachineForm::Column;
    const QString time = ringTime(*ring);
    const QPointF at(box.center().x() + 0.6 * em,
                     isInColumn ? box.bottom() - 0.45 * em : box.center().y());
    Words words = boldWords(d, Qt::AlignHCenter);
    words.above = !isInColumn;
    if (isInColumn)
        d.label({box.center().x(), at.y() - 1.2 * em},
                d.firstThatFits({ringText(*ring).remove(time).trimmed()}, words, box.width()),
                words);

    const double width = d.label(at, time, words);
    drawEmptyingRing(d, at - QPointF(width / 2 + 0.8 * em, 0), 0.4 * em, ring->left,
                     d(Tone::NotReady));
    return true;
}

// In Traffic, the Scheduler's reason takes their lane, unless the node is not Ready.
bool drawsNotes(const Item& item, const diagram::WorkerCard& card) {
    return item.units.lookOf(item.scene().look()).podNamesFit() &&
           (card.proxy.empty() || !card.why.empty() || !shownChoice(item.scene()));
}

void drawNotes(Drawing& d, const Item& item, const diagram::WorkerCard& card) {
    const cluster::Picture& picture = item.picture();
    const auto draw = [&](const diagram::Box& where, const std::string& who,
                          const cluster::Trouble& trouble, Tone tone) {
        if (where.empty() || (trouble.empty() && trouble.plain.empty())) return;
        const QRectF b = toQt(where);
        // The tint is mixed here, because the window keeps only boxes that are opaque.
        const QColor ground = d(machineOf(item).on ? Tone::Panel : Tone::DarkMachine);
        d.box(b.adjusted(-4, 1, 4, -1), 4, mixed(ground, d(tone), 0.12));
        drawWhy(d, b, toQString(who), trouble);
    };
    const bool joins = !machineOf(item).registered;
    draw(card.why, {},
         {joins ? "" : "NotReady", picture.why(machineOf(item), cluster::Wording::Plain)},
         isStarting(machineOf(item)) ? Tone::Pending : Tone::Failed);
    for (const diagram::TroubleNote& note : card.notes) {
        const cluster::PodPicture& pod = picture.pods[note.pod];
        const cluster::Trouble trouble = picture.troubleOf(pod);
        draw(note.box, note.who, trouble,
             pod.phase == "Pending" || isOfResize(trouble) ? Tone::Pending : Tone::Failed);
    }
}

// The pods that every node has stand here.
void drawFloor(Drawing& d, const Item& item, const QRectF& floor) {
    const double inside = 1, r = item.corner - inside;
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

// A column has one line for its kubelet while that acts, or for the Scheduler's reason.
QList<QRectF> drawFactsOfCard(Drawing& d, const Item& item, const diagram::WorkerCard& card) {
    const bool acts = item.scene().spotlight().actor == kubeletOf(item);
    const bool isColumn = card.form == MachineForm::Column;
    const bool lendsLine = isColumn && (acts || (card.load.empty() && shownChoice(item.scene())));
    const bool saysWhy =
        !card.why.empty() && drawsNotes(item, card); // That begins with "NotReady".

    diagram::MachineFacts facts = shownFactsOf(item, card.saysFault);
    std::erase_if(facts, [&](const diagram::MachineFact& fact) {
        const bool givesWay = !fact.isRequired && fact.kind != diagram::MachineFact::Kind::Taint;
        return (lendsLine && givesWay) || (saysWhy && fact.ways.front() == "NotReady");
    });

    std::vector<diagram::FactLine> lines = card.lines;
    if (acts && !card.kubelet.empty()) {
        diagram::Box& line = lines[1].box;
        line = {card.kubelet.right() + 3, line.y, line.right() - card.kubelet.right() - 3, line.h};
    }
    return drawFacts(d, item, facts, lines);
}

void drawFoot(Drawing& d, const Item& item, const diagram::WorkerCard& card, bool hasHeading) {
    const CanvasScene& scene = item.scene();
    if (card.form == MachineForm::Card) {
        Drawing undimmed = d.dimmedTo(1);
        if (!card.load.empty() && (shownChoice(scene) || !d.look().film))
            drawLoad(shownChoice(scene) ? undimmed : d, item, card, hasHeading);
        return;
    }

    const bool isColumn = card.form == MachineForm::Column;
    if (isColumn && (shownChoice(scene) || d.look().px(12) > card.lines[1].box.h)) return;
    if (isColumn && scene.spotlight().actor == kubeletOf(item)) {
        const bool hasNews = !marksOf(machineOf(item)).empty();
        const diagram::Box& line = hasNews ? card.load : card.lines[1].box;
        if (!line.empty())
            drawActingKubelet(d, {item.box.x() + 3, line.y, item.box.width() - 6, line.h});
        if (hasNews) return;
    }
    if (!card.load.empty() && !drawCountdown(d, item, card) && isColumn)
        drawLoad(d, item, card, false);
}

// In etcd's view, a lesson or a story points at a member by its machine.
bool isPointedAtInStore(const Item& item) {
    const Frame& frame = item.frame();
    const bool isMeantAsMember = frame.teaches &&
                                 machineOf(item).spec.role == frame.picture->etcdRole &&
                                 frame.focus.contains(processPart(cluster::ProcessKind::Etcd));
    return item.layout().as<diagram::StoreLayout>() &&
           (isMeantAsMember || base::findBy(frame.focus, &Part::machine, item.part.machine));
}

void drawWorker(Drawing& d, const Item& item, const diagram::WorkerCard& card, bool hasHeading) {
    if (!card.isInside) drawMachineGround(d, item);
    if (isPointedAtInStore(item))
        d.box(item.box, item.corner, {}, d(Tone::Ink), d.look().stroke(2));
    if (!card.floor.empty()) drawFloor(d, item, toQt(card.floor));

    // The card of its control plane has the facts of a card inside.
    QList<QRectF> facts;
    if (!card.isInside) {
        drawMachineFrame(d, item);
        facts = drawFactsOfCard(d, item, card);
    }
    if (!card.kubelet.empty() && machineOf(item).exists)
        drawKubelet(d, item, toQt(card.kubelet), facts);
    drawFoot(d, item, card, hasHeading);
    if (drawsNotes(item, card)) drawNotes(d, item, card);

    Words count = card.form == MachineForm::Card ? boldWords(d) : softWords(d);
    count.above = item.units.followsView;
    if (d.look().px(12) <= card.more.h)
        d.label({card.more.x + 2, card.more.centre().y}, QStringLiteral("+%1").arg(card.podsUnseen),
                count);
}

// A story dims the rows of the grid, and never its columns.
bool isWorkerInFocus(const Item& item, MachineForm form) {
    const bool staysLit =
        form == MachineForm::Strip || (form == MachineForm::Column && !item.frame().teaches);
    return staysLit || isMachineInFocus(item);
}

Item workerItem(const SceneItems& items, const diagram::WorkerCard& card, bool hasHeading) {
    Item item = machineItem(items, card.machine, card.box);
    item.key.prepend("worker ");
    item.draw = [&card, hasHeading](Drawing& d, const Item& own) {
        drawWorker(d, own, card, hasHeading);
    };
    item.inFocus = [form = card.form](const Item& own) { return isWorkerInFocus(own, form); };
    item.power = toQt(card.power);
    item.corner = card.form == MachineForm::Card ? 12
                  : items.units.followsView      ? card.box.h / 2
                                                 : 9;
    for (const diagram::FactLine& line : card.lines) item.beyond |= toQt(line.box);

    // The stripes of the grid's rows lie between all columns and all pods.
    if (card.form != MachineForm::Column)
        item.level = items.levelOn(card.machine, card.isInside ? level::chip : level::card);
    if (items.units.followsView) item.level = level::onBridge;

    // Inside a control plane's card, that card is what people select.
    if (card.isInside) {
        item.isStop = false;
        item.hits = [](const Item&, QPointF) { return false; };
        item.outline = [](const Item&, const QRectF&, double) { return QPainterPath(); };
    }
    return item;
}

} // namespace

void addMachines(SceneItems& items, std::span<const diagram::WorkerCard> cards) {
    const bool hasHeading = haveRoomAboveBars(cards, items.look());
    for (const diagram::WorkerCard& card : cards) {
        const Item item = workerItem(items, card, hasHeading);
        items.add(item);
        if (!card.kubelet.empty() && items.scene.picture().machines[card.machine].ready)
            items.add({.part = kubeletOf(item),
                       .box = toQt(card.kubelet),
                       .level = item.level,
                       .isStop = false});
        if (!items.units.followsView)
            for (const diagram::PodSlot& slot : card.pods) addPod(items, slot);
    }
}

} // namespace maqueta::views
