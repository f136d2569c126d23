#include "views/canvas/items/machines.h"

#include "base/strings.h"
#include "diagram/machine/card_content.h"
#include "diagram/machine/worker_grid.h"
#include "picture/machine_marks.h"
#include "picture/machine_state.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/ground.h"
#include "views/canvas/items/motion.h"
#include "views/canvas/legend/machine_signs.h"
#include "views/canvas/machine/taint_signs.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::views {
namespace {

// Since its last renewal, as the API knows it; nothing when it never was.
std::optional<sim::Duration> silenceOf(const cluster::Picture& picture,
                                       const cluster::MachinePicture& machine) {
    if (!machine.health.heard) return {};
    return picture.now - *machine.health.heard;
}

} // namespace

const cluster::MachinePicture& MachineItem::machine() const {
    return canvas().picture().machines[machine_];
}

const cluster::ProcessPicture* MachineItem::findKubelet() const {
    for (const cluster::ProcessPicture& p : canvas().picture().processes)
        if (p.machine == machine_ && p.kind == cluster::ProcessKind::Kubelet) return &p;
    return nullptr;
}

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

} // namespace

QString MachineItem::spoken() const {
    const cluster::MachinePicture& m = machine();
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
                  : m.ready     ? saysReady()
                                : CanvasText::tr("the API says NotReady"));
    if (const base::Sentence why = canvas().picture().why(m, cluster::Wording::Plain);
        !why.empty() && m.on && m.plugged)
        facts << sentenceText(why);
    if (m.on && m.spec.isNode() && canvas().layout().as<diagram::TrafficLayout>())
        facts << spokenTrafficOf(m);
    if (m.unschedulable) facts << CanvasText::tr("cordoned");
    if (m.leaving) facts << CanvasText::tr("its etcd member leaves first");
    for (const diagram::Ring& ring : canvas().pose().rings)
        if (&canvas().picture().machines[ring.machine] == &m) facts << ringText(ring);
    return facts.join(", ");
}

bool MachineItem::inFocus() const {
    const cluster::MachinePicture& m = machine();
    const Spotlight& spotlight = canvas().spotlight();
    if (spotlight.lit.isEmpty()) return PartItem::inFocus();
    return PartItem::inFocus() || isOutOfReach(m) || (m.registered && !m.ready) ||
           std::ranges::any_of(spotlight.lit,
                               [&](const Part& each) { return each.machine == part().machine; });
}

QString MachineItem::saysReady() const {
    const auto silence = silenceOf(canvas().picture(), machine());
    if (!silence || *silence < cluster::heartbeatLate) return CanvasText::tr("the API says Ready");
    return CanvasText::tr("the API still says Ready, %1 s after its last heartbeat")
        .arg(silence->wholeSeconds());
}

std::optional<Tone> MachineItem::sideOfCut() const {
    for (const diagram::Gap& gap : canvas().layout().gaps) {
        const cluster::FaultPicture& cut = canvas().picture().faults[gap.fault];
        for (const bool a : {true, false}) {
            const auto& side = a ? cut.machines : cut.others;
            if (std::find(side.begin(), side.end(), index()) != side.end()) return sideTone(a);
        }
    }
    return {};
}

void MachineItem::drawGround(Drawing& d) {
    const Look& look = d.look();
    const diagram::MachinePose* pose = canvas().pose().ofMachine(index());
    if (pose && pose->appear < 1) d.painter().setOpacity(pose->appear);
    const bool known = machine().exists && !machine().spec.managed;
    const auto side = sideOfCut();
    const Part kubelet{.kind = Part::Kind::Process, .machine = part().machine};
    const QVector<Part>& lit = canvas().spotlight().lit;
    // In Traffic, a dark border would look like a part of the way.
    const bool told = (lit.contains(part()) || lit.contains(kubelet)) &&
                      !canvas().layout().as<diagram::TrafficLayout>();
    d.box(box(), corner(), look(machine().on ? Tone::Panel : Tone::DarkMachine),
          border(look, !machine().on && machine().exists ? Tone::Failed
                       : told                            ? Tone::Ink
                                                         : side.value_or(Tone::Border)),
          look.stroke(told                    ? 2.4
                      : side || !machine().on ? 1.8
                                              : 1.2),
          known ? Qt::SolidLine : Qt::DashLine);
    if (side) d.box(box(), corner(), look(*side, 0.09));
    if (pose && pose->flash > 0) d.box(box(), corner(), look(Tone::NotReady, 0.28 * pose->flash));
}

void MachineItem::drawSwitch(Drawing& d, QPointF at) {
    if (d.look().controls) drawPowerSwitch(d, at, machine().on);
}

void drawPowerSwitch(Drawing& d, QPointF at, bool on) {
    const QColor ink = d(on ? Tone::Panel : Tone::NotReady);
    const QPointF toKnob(on ? 9 : -9, 0);
    const Tone lit = d.look().theme == Theme::Dark ? Tone::Bar : Tone::Running; // not to glare
    d.pill({at - QPointF(19, 10), QSizeF(38, 20)}, d(on ? lit : Tone::Panel),
           d(on ? lit : Tone::NotReady), 1.4);
    d.dot(at + toKnob, 7, ink);
    d.strokeAt(at - 0.9 * toKnob, powerGlyph(), ink, 2, 0.66);
}

QList<MachineItem::Badge> MachineItem::markBadges() const {
    constexpr std::array toneOfSeverity{Tone::InkSoft, Tone::Pending, Tone::NotReady};
    QList<Badge> badges;
    for (const cluster::MachineMark& mark : marksOf(machine()))
        badges.append({sentenceText({mark.says}), toneOfSeverity.at(std::size_t(mark.severity))});
    return badges;
}

// It stands beside the badges of faults, or else on the lower edge.
void MachineItem::drawBadgeOnEdge(Drawing& d, const Badge& badge) {
    const double width = d.width(badge.says, boldWords(d)) + nodeBadgeRoom;
    const double height = std::max(23.0, d.look().px(12) + 10);
    const QRectF edge = canvas().upperEdgeOf(index());
    const QRectF above(std::max(edge.x(), box().x() + corner()), box().y() + 3 - height, width,
                       height);
    const QRectF below(box().x() + corner(), box().bottom() - 3, width, height);

    Placer& placer = canvas().placer();
    const QRectF pill =
        placer.bestOf(above.right() <= box().right() + 6 ? QList{above, below} : QList{below});
    placer.take(pill);

    Words words = boldWords(d, Qt::AlignHCenter);
    words.above = true;
    d.pill(pill, d(Tone::Panel), d(badge.tone), d.look().stroke(1.8));
    d.label(pill.center(), badge.says, words);
}

QRectF MachineItem::boundingRect() const {
    return PartItem::boundingRect().adjusted(0, -2 * canvas().look().px(12), 0,
                                             2 * canvas().look().px(12));
}

QString MachineItem::badge(Tone& tone, bool brief) const {
    const cluster::MachinePicture& m = machine();
    if (const QList<Badge> all = markBadges(); !all.isEmpty()) {
        tone = all.first().tone;
        return all.first().says;
    }
    if (m.spec.role == cluster::Role::Etcd || !m.registered) return {};

    tone = Tone::InkSoft;
    if (!m.exists) return CanvasText::tr("no machine");

    const std::optional<sim::Duration> silence = silenceOf(canvas().picture(), m);
    // What the API still says, and how old that is.
    if (m.on && m.plugged && silence.value_or(sim::Duration{}) < cluster::heartbeatLate) return {};
    if (waitStandsForBadge(canvas(), index())) return {};
    // An API server answers while etcd is full, but stores no heartbeat.
    const bool refused = canvas().picture().health.writes == cluster::Writes::Full;
    const bool unanswered = m.health.heartbeats != cluster::Heartbeats::Stopped && !refused;
    if (unanswered && (canvas().picture().restoring || silence < cluster::heartbeatMissing))
        return {};
    const bool mayBeRestored = std::ranges::any_of(
        canvas().picture().snapshots, [&](const auto& one) { return m.lastRenewal <= one.taken; });
    if (!silence || brief || mayBeRestored || *silence < cluster::heartbeatLate)
        return unanswered ? CanvasText::tr("no API") : CanvasText::tr("silent");
    return (unanswered ? CanvasText::tr("no API for %1 s") : CanvasText::tr("silent for %1 s"))
        .arg(silence->wholeSeconds());
}

QString MachineItem::badgeBeside(Drawing& d, double room, Tone& tone) const {
    const QString says = badge(tone);
    const Words words{.px = 12, .weight = semiBold, .ink = {}};
    return d.fits(withWideDigits(says), words, room - nodeBadgeRoom) ? says : badge(tone, true);
}

// --- control plane

void ControlPlaneItem::draw(Drawing& d) {
    drawGround(d);
    const Look& look = d.look();
    const cluster::MachinePicture& m = machine();
    const auto* card = canvas().layout().controlPlane(index());
    const QRectF b = card ? toQt(card->plane) : box();
    if (card && card->store) return drawStore(d, *card);
    if (!card) return;
    const QPointF power = toQt(card->power).center();
    const double nameX = b.x() + 12;
    const diagram::Box& store = card->chip(diagram::Chip::Etcd);
    // The switch stands beside the name, or below it. What the API says follows the first of them.
    const bool oneLine = card->slim || card->low;
    const double end = oneLine ? power.x() - 24 : (store.empty() ? b.right() - 10 : store.x) - 6;
    Words name{.px = 16, .weight = semiBold, .ink = look(Tone::Ink)};
    while (name.px > 12 && !d.fits(withWideDigits(toQString(m.spec.name)), name, end - nameX))
        name.px -= 0.5;
    const double line = oneLine ? power.y() : (b.y() + 6 + power.y() - 10) / 2;
    name.widest = end - nameX;
    const double w = d.label({nameX, line}, toQString(diagram::hostOf(m.spec.name)), name);
    const double from = oneLine ? nameX + w + 6 : power.x() + 24;
    double right = end + 4;
    Tone tone = Tone::Running;
    if (const QString says = badgeBeside(d, right - from, tone); !says.isEmpty()) {
        const double wide = d.width(says, {.px = 12, .weight = semiBold}) + nodeBadgeRoom;
        if (wide <= right - from && look.smallWordsFit()) {
            drawNodeBadge(d, {right, power.y()}, says, tone);
            right -= wide;
        } else {
            if (m.on) d.box(box(), corner(), {}, look(tone), look.stroke(2.4));
            if (!markBadges().isEmpty() && look.smallWordsFit()) drawBadgeOnEdge(d, {says, tone});
        }
    }
    const cluster::PodPicture* pod = selectedPodOf(canvas());
    const double high = 1.5 * look.px(12);
    const bool named = pod && right - from >= 4 * high; // Half of its key would tell nothing.
    // Every control plane has the usual taint, so it shows only to explain a selected pod.
    std::vector<std::string> taints = diagram::ownTaintsOf(m);
    if (!named) std::erase(taints, controlPlaneTaint);
    if (right - from >= high)
        drawTaints(d,
                   QRectF(QPointF(named ? from : right - high, power.y() - high / 2),
                          QPointF(right, power.y() + high / 2)),
                   taints, pod);
    drawSwitch(d, power);
    if (m.unschedulable)
        drawCordonTape(d, {b.x() + corner(), b.y() + 1, box().width() - 2 * corner(), 5});
}

// A machine of external etcd: its name, its one chip and its switch on one line.
void ControlPlaneItem::drawStore(Drawing& d, const diagram::ControlPlaneCard& card) {
    const QRectF b = box();
    const double x = b.x() + 14;
    const double room = card.power.x + 4 - x;
    const double line = b.center().y() + 5;
    const double w = d.text({x, line}, toQString(machine().spec.name),
                            {.px = 16, .weight = semiBold, .ink = d(Tone::Ink), .widest = room});
    Tone tone = Tone::Running;
    const Words state{.px = 12, .weight = semiBold, .ink = d(Tone::Pending)};
    const QString says = badge(tone);
    if (!says.isEmpty() && d.fits(says, state, room - w - 8))
        d.text({x + w + 8, line}, says, state);
    drawSwitch(d, toQt(card.power).center());
}

void drawProcessDot(Drawing& d, QPointF at, const cluster::ProcessPicture* process) {
    const double r = 4.5;
    if (!process || !process->running) {
        d.dot(at, r, {}, d(Tone::NotReady), 1.8);
        d.strokeAt(at, crossGlyph(2), d(Tone::NotReady), 1.4);
        return;
    }
    using cluster::ProcessKind;
    const bool standby = (process->kind == ProcessKind::Scheduler ||
                          process->kind == ProcessKind::ControllerManager) &&
                         !process->believes;
    if (!process->healthy || process->mistaken())
        d.stroke(
            [&] {
                QPainterPath ring;
                ring.addEllipse(at, r, r);
                return ring;
            }(),
            d(Tone::Pending), 1.8, {2, 2});
    else if (standby)
        d.dot(at, r, {}, d(Tone::InkFaint), 1.8);
    else
        d.dot(at, r, d(Tone::Running), d(Tone::Running), 1.8);
}

bool ChipItem::timerRuns() const {
    const auto& timers = canvas().pose().timers;
    return std::ranges::any_of(timers, [this](const auto& timer) {
        return static_cast<std::int32_t>(timer.process) == process_;
    });
}

bool ChipItem::requestWaits() const {
    const auto& glasses = canvas().pose().hourglasses;
    return std::ranges::any_of(glasses, [this](const auto& glass) {
        return static_cast<std::int32_t>(glass.process) == process_;
    });
}

double ChipItem::headRoom(bool keyed) const {
    if (requestWaits()) return 52;
    return keyed || timerRuns() ? 28 : 6;
}

// A process that has stopped keeps its key, in grey, until its Lease runs out.
static bool hasCrownOrKey(const cluster::ProcessPicture& process, const cluster::Picture& now) {
    using enum cluster::ProcessKind;
    const std::string& machine = now.machines[process.machine].spec.name;
    const bool holdsLease =
        (process.kind == Scheduler && now.schedulerHolder == machine) ||
        (process.kind == ControllerManager && now.controllerManagerHolder == machine);
    return process.leads || process.believes || holdsLease;
}

void ChipItem::draw(Drawing& d) {
    using cluster::ProcessKind;
    const Look& look = d.look();
    const ProcessKind kind = part().process;
    const cluster::ProcessPicture* process =
        process_ < 0 ? nullptr : &canvas().picture().processes[static_cast<std::size_t>(process_)];
    const bool leads = process && process->leads;
    const QVector<Part>& focus = canvas().frame().focus;
    const bool named = focus.contains(part()) ||
                       focus.contains(Part{.kind = Part::Kind::Process, .process = kind});
    const bool stores = kind == ProcessKind::Etcd, runs = process && process->running;
    d.box(box(), corner(),
          look(acts()           ? Tone::Ink
               : stores && runs ? Tone::Record
                                : Tone::Canvas),
          border(look, named    ? Tone::Ink
                       : leads  ? Tone::Leader
                       : stores ? Tone::RecordLine
                                : Tone::Line),
          look.stroke(named   ? 2.4
                      : leads ? 2
                              : 1));
    QRectF b = box();
    if (stores || kind == ProcessKind::ApiServer)
        b.setRight(b.right() - diagram::innerRoadRoom + 6);
    // The controllers' way into the API server leads through the rest of its chip.
    if (kind == ProcessKind::ApiServer && runs && !slim_)
        b.setRight(canvas()
                       .layout()
                       .controlPlane(process->machine)
                       ->chip(diagram::Chip::ControllerManager)
                       .right() -
                   diagram::innerRoadRoom + 6);
    const bool twoLines = b.height() > 2 * look.px(12) + 12;
    const double nameY = b.y() + (twoLines ? 0.3 : 0.5) * b.height();
    // A process that is well needs no dot where its second line says what it does.
    const QString trouble = process ? processState(*process) : QString();
    // Nor where its name needs the room.
    const double head = headRoom(process && hasCrownOrKey(*process, canvas().picture()));
    const bool isTight =
        !d.fits(processShort(kind), boldWords(d), b.width() - 22 - (twoLines ? 4 : head));
    const bool dotted =
        !acts() && !isTight && (!twoLines || !trouble.isEmpty() || !process || !process->healthy);
    if (dotted) drawProcessDot(d, {b.x() + 12, nameY}, process);
    if (look.px(13) > b.height()) return;
    const double x = b.x() + (dotted ? 22 : isTight ? 5 : 9);
    Words name{.px = 15, .weight = semiBold, .ink = look(acts() ? Tone::Panel : Tone::Ink)};
    const double room = b.right() - (twoLines ? 4 : head) - x;
    while (name.px > 12 && !d.fits(processName(kind), name, room)) name.px -= 0.5;
    const double w = d.label({x, nameY}, d.firstThatFits(processNames(kind), name, room), name);
    // Who leads is no news where there is only one.
    const bool alone =
        std::ranges::count(canvas().picture().processes, kind, &cluster::ProcessPicture::kind) == 1;
    QStringList says{trouble};
    if (trouble.isEmpty())
        says =
            process && !alone ? QStringList{processRole(*process)} : QStringList{processJob(kind)};
    if (process && alone && trouble.isEmpty()) says << processRole(*process);
    const Words job{.px = 13,
                    .weight = leads && !alone ? semiBold : regular,
                    .ink = look(acts()            ? Tone::Panel
                                : leads && !alone ? Tone::Ink
                                                  : Tone::InkSoft)};
    const QPointF at =
        twoLines ? QPointF(b.x() + 9, b.y() + 0.7 * b.height()) : QPointF(x + w + 8, nameY);
    d.label(at, d.firstThatFits(says, job, b.right() - head - at.x()), job);
}

QString ChipItem::spoken() const {
    const auto* process =
        process_ < 0 ? nullptr : &canvas().picture().processes[static_cast<std::size_t>(process_)];
    QString text = CanvasText::tr("%1 on %2").arg(processName(part().process), part().machine);
    const QString state = process ? processState(*process) : QString();
    text += ", " + (state.isEmpty() ? processJob(part().process) : state);
    if (process && process->leads) text += ", " + CanvasText::tr("leads");
    if (requestWaits()) text += ", " + CanvasText::tr("a request waits here");
    if (process && process->kind == cluster::ProcessKind::Etcd)
        text += ", " + CanvasText::tr("%1 of %2 up")
                           .arg(votingMembersUp(canvas().picture()))
                           .arg(canvas().picture().etcdMembers);
    return text;
}

// --- pills

void PillItem::draw(Drawing& d) {
    drawGround(d);
    const Look& look = d.look();
    const QRectF b = box();
    const bool client = machine().spec.role == cluster::Role::Client;
    const QStringList ways =
        client ? QStringList{CanvasText::tr("You · kubectl"), CanvasText::tr("You")}
               : QStringList{CanvasText::tr("Load balancer"), QStringLiteral(":6443")};
    if (acts()) d.pill(b, look(Tone::Ink));
    const Words words{.px = 15,
                      .weight = semiBold,
                      .ink = look(acts() ? Tone::Panel : Tone::Ink),
                      .align = Qt::AlignHCenter};
    const double taken = machine().on ? 0 : 44; // by the switch
    const QString text = d.firstThatFits(ways, words, b.width() - 20 - taken);
    d.label({b.center().x() - taken / 2, b.center().y()}, text, words);
    if (!machine().on) drawSwitch(d, {b.right() - 30, b.center().y()});
}

} // namespace maqueta::views
