#include "views/canvas/machine/machine_item.h"

#include "base/strings.h"
#include "diagram/shapes/shape_sketch.h"
#include "picture/machine_state.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/motion.h"
#include "views/canvas/legend/machine_signs.h"
#include "views/canvas/machine/taint_signs.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::views {
namespace {

QStringList spokenTrafficOf(const cluster::MachinePicture& node) {
    using enum cluster::MachinePicture::Rules;
    QStringList facts;
    switch (node.rules) {
    case Current: facts << CanvasText::tr("has kube-proxy's rules"); break;
    case Frozen: facts << CanvasText::tr("kube-proxy's rules are frozen"); break;
    case None: facts << CanvasText::tr("has no rules of kube-proxy"); break;
    }
    if (node.dnsPods > 0)
        facts << (node.readyDnsPods > 0 ? CanvasText::tr("runs CoreDNS")
                                        : CanvasText::tr("its CoreDNS is not Ready"));
    return facts;
}

QString spokenReady(const cluster::Picture& picture, const cluster::MachinePicture& machine) {
    const sim::Duration silence = picture.now - machine.health.heard.value_or(picture.now);
    if (silence < cluster::heartbeatLate) return CanvasText::tr("the API says Ready");
    return CanvasText::tr("the API still says Ready, %1 s after its last heartbeat")
        .arg(silence.wholeSeconds());
}

// The colour of its side, while the network is cut and it is on one.
std::optional<Tone> sideOfCut(const Item& item) {
    for (const diagram::Gap& gap : item.layout().gaps) {
        const cluster::FaultPicture& cut = item.picture().faults[gap.fault];
        for (const bool a : {true, false}) {
            const auto& side = a ? cut.machines : cut.others;
            if (std::find(side.begin(), side.end(), item.index) != side.end()) return sideTone(a);
        }
    }
    return {};
}

// It stands beside the badges of faults, or else on the lower edge.
QRectF placeOnEdge(const Item& item, const QRectF& wanted) {
    QList<QRectF> places;
    for (const double y : {wanted.y(), item.box.bottom() - 3})
        for (const double x : {item.box.x() + 8, item.box.right() - wanted.width(), item.box.x()})
            places << item.units.toScene({{x, y}, wanted.size()});

    const QRectF best = item.scene().placer().bestOf(places);
    item.scene().placer().take(best);
    return item.units.fromScene(best);
}

void drawTaintFact(Drawing& d, const Item& item, const diagram::PlacedFact& placed) {
    const std::string& taint = placed.fact->ways.front();
    const cluster::PodPicture* pod = selectedPodOf(item.scene());
    const double height = std::min(placed.box.h - 3, 1.3 * d.look().px(12) + 4);
    drawTaint(d, toQt(diagram::inset(placed.box, 0, (placed.box.h - height) / 2)),
              toQString(placed.text), pod ? std::optional(pod->tolerates(taint)) : std::nullopt,
              taint.ends_with(":PreferNoSchedule"));
}

void drawFact(Drawing& d, const Item& item, const diagram::PlacedFact& placed) {
    using Kind = diagram::MachineFact::Kind;
    if (placed.is(Kind::Taint)) return drawTaintFact(d, item, placed);

    QRectF box = toQt(placed.box);
    Words words = placed.is(Kind::Plain) ? softWords(d) : boldWords(d);
    words.px = placed.size;
    words.widest = box.width() + 1;
    words.above = item.units.followsView || placed.line == diagram::FactLine::Kind::Edge;
    const auto severity =
        placed.fact ? placed.fact->severity : diagram::MachineFact::Severity::Note;
    if (!placed.hasOutline()) {
        if (severity == diagram::MachineFact::Severity::Failure) words.ink = d(Tone::Failed);
        d.label({box.x(), box.center().y()}, toQString(placed.text), words);
        return;
    }

    constexpr std::array toneOfSeverity{Tone::InkSoft, Tone::Pending, Tone::NotReady};
    const bool floats = placed.line == diagram::FactLine::Kind::Edge;
    const double spare = std::max(-2.0, box.height() - d.look().px(12) - 10) / 2;
    box = floats ? placeOnEdge(item, box) : box.adjusted(0, spare, 0, -spare);
    drawNews(d, box, toQString(placed.text), words, toneOfSeverity.at(std::size_t(severity)),
             floats ? d(Tone::Panel) : QColor());
}

// In etcd's view, what stands on a machine tells of its member and its pods.
QStringList textsOnMachine(const Item& item) {
    QStringList texts;
    for (const diagram::DrawnShape& shape : item.layout().shapes.shapes)
        if (!shape.texts.empty() && item.box.contains(toQt(shape.box)))
            texts << toQString(base::joined(shape.texts, " ", &diagram::DrawnText::text));
    return texts;
}

} // namespace

Item machineItem(const SceneItems& items, std::uint32_t machine, const diagram::Box& box) {
    const QString name = toQString(items.scene.picture().machines[machine].spec.name);
    return {.key = name,
            .part = machinePart(name),
            .box = toQt(box),
            .level = level::card,
            .index = machine,
            .spoken = spokenMachine,
            .inFocus = isMachineInFocus};
}

QString spokenMachine(const Item& item) {
    const cluster::MachinePicture& m = machineOf(item);
    QStringList facts{toQString(m.spec.name)};
    if (!m.exists)
        facts << CanvasText::tr("a Node object without a machine");
    else
        facts << (m.on ? CanvasText::tr("has power") : CanvasText::tr("has no power"));
    if (m.exists && !m.plugged) facts << CanvasText::tr("its cable is out");
    if (stateOf(m) == cluster::MachineState::CutOff) facts << sentenceText(wordsFor(stateOf(m)));
    if (m.spec.managed)
        facts << CanvasText::tr("a guess: the provider runs it, and the dump does not show it");
    if (m.spec.isNode())
        facts << (!m.registered ? CanvasText::tr("not a Node yet")
                  : m.ready     ? spokenReady(item.picture(), m)
                                : CanvasText::tr("the API says NotReady"));
    if (const base::Sentence why = item.picture().why(m, cluster::Wording::Plain);
        !why.empty() && m.on && m.plugged)
        facts << sentenceText(why);
    if (m.on && m.spec.isNode() && item.layout().as<diagram::TrafficLayout>())
        facts << spokenTrafficOf(m);
    if (m.unschedulable) facts << CanvasText::tr("cordoned");
    if (m.leaving) facts << CanvasText::tr("its etcd member leaves first");
    for (const diagram::Ring& ring : item.pose().rings)
        if (&item.picture().machines[ring.machine] == &m) facts << ringText(ring);

    if (item.layout().as<diagram::StoreLayout>()) facts << textsOnMachine(item);
    return facts.join(", ");
}

bool isMachineInFocus(const Item& item) {
    const cluster::MachinePicture& m = machineOf(item);
    const Spotlight& spotlight = item.scene().spotlight();
    if (spotlight.lit.isEmpty()) return item.isLookedAt();
    return item.isLookedAt() || isOutOfReach(m) || (m.registered && !m.ready) ||
           std::ranges::any_of(spotlight.lit,
                               [&](const Part& each) { return each.machine == item.part.machine; });
}

void drawMachineGround(Drawing& d, const Item& item) {
    const Look& look = d.look();
    const diagram::MachinePose* pose = item.pose().ofMachine(std::uint32_t(item.index));

    const bool known = machineOf(item).exists && !machineOf(item).spec.managed;
    const auto side = sideOfCut(item);
    const Part kubelet{.kind = Part::Kind::Process, .machine = item.part.machine};
    const QVector<Part>& lit = item.scene().spotlight().lit;
    // In Traffic, a dark border would look like a part of the way.
    const bool told = (lit.contains(item.part) || lit.contains(kubelet)) &&
                      !item.layout().as<diagram::TrafficLayout>();
    d.box(item.box, item.corner, look(machineOf(item).on ? Tone::Panel : Tone::DarkMachine),
          item.border(look, !machineOf(item).on && machineOf(item).exists ? Tone::Failed
                            : told                                        ? Tone::Ink
                                   : side.value_or(Tone::Border)),
          look.stroke(told                          ? 2.4
                      : side || !machineOf(item).on ? 1.8
                                                    : 1.2),
          known ? Qt::SolidLine : Qt::DashLine);
    if (side) d.box(item.box, item.corner, look(*side, 0.09));
    if (pose && pose->flash > 0)
        d.box(item.box, item.corner, look(Tone::NotReady, 0.28 * pose->flash));
}

void drawMachineFrame(Drawing& d, const Item& item) {
    const QRectF& box = item.box;
    if (machineOf(item).unschedulable && !item.units.followsView)
        drawCordonTape(d, {box.x() + item.corner, box.y() + 1, box.width() - 2 * item.corner, 4});
    if (!item.power.isEmpty() && d.look().controls)
        drawPowerSwitch(d, item.power.center(), machineOf(item).on);
}

diagram::MachineFacts shownFactsOf(const Item& item, bool saysFault) {
    using Kind = diagram::MachineFact::Kind;
    const CanvasScene& scene = item.scene();
    diagram::MachineFacts facts =
        diagram::factsOf(machineOf(item), {scene.picture(), modelText, saysFault, scene.zones()});

    if (!scene.layout().grid() && waitStandsForBadge(scene, std::uint32_t(item.index)))
        std::erase_if(facts, [](const auto& fact) { return fact.kind == Kind::Silence; });

    // The taints that keep the selected pod away get room first.
    if (const cluster::PodPicture* pod = selectedPodOf(scene))
        std::stable_partition(facts.begin(), facts.end(), [&](const auto& fact) {
            return fact.kind != Kind::Taint || !pod->tolerates(fact.ways.front());
        });
    return facts;
}

QList<QRectF> drawFacts(Drawing& d, const Item& item, const diagram::MachineFacts& facts,
                        std::span<const diagram::FactLine> lines) {
    // Names are a little smaller in the forms that have no head.
    const bool isInStrip = item.units.followsView || item.layout().as<diagram::StoreLayout>() ||
                           item.layout().as<diagram::WorkerLayout>();
    const double largestName = !isInStrip ? 16 : item.units.followsView ? 13 : diagram::smallWords;

    QList<QRectF> taken;
    for (const diagram::PlacedFact& placed :
         diagram::placeFacts(facts, lines, {d.look().lettering(), d.look().scale, largestName})) {
        drawFact(d, item, placed);
        taken << toQt(placed.box);
    }
    return taken;
}

} // namespace maqueta::views
