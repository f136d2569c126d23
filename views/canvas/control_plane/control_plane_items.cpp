// The machines of the Control plane view, their processes, and the state of etcd above them.
#include "diagram/machine/machine_forms.h"
#include "picture/quorum_picture.h"
#include "views/canvas/control_plane/band_items.h"
#include "views/canvas/legend/machine_signs.h"
#include "views/canvas/legend/message_signs.h"
#include "views/canvas/machine/machine_item.h"
#include "views/canvas/machine/taint_signs.h"
#include "views/canvas/view_items.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace {

bool isVotingMemberUp(const cluster::Picture& picture, const cluster::ProcessPicture& process) {
    if (process.kind != cluster::ProcessKind::Etcd) return false;
    if (process.membership == cluster::Membership::Learner) return false;
    return picture.etcdLeader < 0 ? process.running : cluster::leaderReaches(picture, process);
}

std::size_t votingMembersUp(const cluster::Picture& picture) {
    return std::size_t(std::ranges::count_if(picture.processes, [&](const auto& process) {
        return isVotingMemberUp(picture, process);
    }));
}

bool isEtcdStateInFocus(const Item& item) {
    const QVector<Part>& focus = item.frame().focus;
    return focus.isEmpty() || std::ranges::any_of(focus, [](const Part& part) {
               return part.kind == Part::Kind::Process &&
                      part.process == cluster::ProcessKind::Etcd;
           });
}

// Returns the most votes that a candidate has while etcd has no leader.
int votesOfElection(const cluster::Picture& picture) {
    int votes = 0;
    for (const auto& p : picture.processes)
        if (p.running && (p.state == "StateCandidate" || p.state == "StatePreCandidate"))
            votes = std::max(votes, p.votes);
    return picture.etcdLeader < 0 ? votes : 0;
}

// What counts comes first, up to the line that it has to reach: the quorum.
QVector<MemberLamp> lampsOfMembers(const cluster::Picture& picture) {
    const int votes = votesOfElection(picture);
    using Lamp = MemberLamp;
    QVector<Lamp> lamps;
    for (const auto& p : picture.processes) {
        if (p.kind != cluster::ProcessKind::Etcd) continue;
        const bool lit = p.healthy && !p.mistaken() && isVotingMemberUp(picture, p);
        lamps.append(!p.running ? Lamp::Dark : lit ? Lamp::Lit : Lamp::Waiting);
    }
    std::sort(lamps.begin(), lamps.end());
    for (int i = 0; i < std::min(votes, static_cast<int>(lamps.size())); ++i)
        lamps[i] = Lamp::Voted;
    return lamps;
}

// Returns the ways to say it, the longest first.
QStringList stateOfEtcd(const cluster::Picture& picture) {
    int learners = 0;
    std::uint64_t staleTerm = 0; // of one that still believes that it leads
    for (const auto& p : picture.processes) {
        if (p.kind != cluster::ProcessKind::Etcd) continue;
        learners += p.membership == cluster::Membership::Learner ? 1 : 0;
        if (p.mistaken()) staleTerm = std::max(staleTerm, p.term);
    }

    const std::size_t running = votingMembersUp(picture);
    const int votes = votesOfElection(picture);
    const bool electing = votes > 0;
    const int quorum = static_cast<int>(picture.etcdQuorum);
    const int members = static_cast<int>(picture.etcdMembers);
    // Where words are large for the picture, only what is new.
    const QString up = CanvasText::tr("%1 of %2 up").arg(running).arg(members);
    QStringList ways{CanvasText::tr("%1 · %2 must agree").arg(up).arg(quorum),
                     CanvasText::tr("%1 of %2 · %3 needed").arg(running).arg(members).arg(quorum),
                     CanvasText::tr("%1 · %2 must agree").arg(running).arg(quorum), up};
    if (static_cast<int>(running) == members) ways = {up};
    if (static_cast<int>(running) == members && learners > 0)
        ways = {CanvasText::tr("%1 vote, %2 learning · %3 must agree")
                    .arg(members)
                    .arg(learners)
                    .arg(quorum),
                CanvasText::tr("%1 vote, %2 learning").arg(members).arg(learners),
                CanvasText::tr("%1 + %2 · %3 must agree").arg(members).arg(learners).arg(quorum),
                CanvasText::tr("%1 + %2").arg(members).arg(learners)};
    if (electing)
        ways = {CanvasText::tr("%1 of %2 votes · %3 needed").arg(votes).arg(members).arg(quorum),
                CanvasText::tr("%1 of %2 · %3 needed").arg(votes).arg(members).arg(quorum),
                CanvasText::tr("%1 of %2 votes").arg(votes).arg(members)};
    else if (running == 0)
        ways = {CanvasText::tr("%1 of %2 · %3 needed").arg(running).arg(members).arg(quorum)};
    else if (running < picture.etcdQuorum)
        ways = {CanvasText::tr("only %1 of %2 · %3 needed").arg(running).arg(members).arg(quorum),
                CanvasText::tr("%1 of %2 · %3 needed").arg(running).arg(members).arg(quorum),
                CanvasText::tr("only %1 of %2").arg(running).arg(members)};
    else if (picture.etcdLeader < 0)
        ways = {CanvasText::tr("no leader · %1 must agree").arg(quorum),
                CanvasText::tr("no leader")};
    else if (staleTerm > 0)
        ways = {CanvasText::tr("two believe they lead · term %1 does").arg(picture.etcdTerm),
                CanvasText::tr("two crowns · term %1 leads").arg(picture.etcdTerm),
                CanvasText::tr("two crowns")};
    ways << CanvasText::tr("%1 of %2").arg(electing ? votes : int(running)).arg(members);
    return ways;
}

void drawEtcdState(Drawing& d, const Item& item) {
    const Look& look = d.look();
    const cluster::Picture& picture = item.picture();
    const QRectF b = item.box;
    const QVector<MemberLamp> lamps = lampsOfMembers(picture);
    QStringList ways = stateOfEtcd(picture);
    if (item.frame().asks)
        ways = {picture.etcdMembers == 1 ? CanvasText::tr("1 member")
                                         : CanvasText::tr("%1 members").arg(picture.etcdMembers)};

    constexpr double apart = 18;
    const double x = b.x() + 20, textX = x + apart * static_cast<double>(lamps.size()) - 2;
    const Words words{.px = 12, .weight = medium, .ink = look(Tone::Ink)};
    const QString name = QStringLiteral("etcd: ");
    const QString text =
        name + d.firstThatFits(ways, words, b.right() - 10 - textX - d.width(name, words));
    d.pill({b.topLeft(), QPointF(textX + d.width(text, words) + 10, b.bottom())},
           look(Tone::Canvas));
    d.label({textX, b.center().y()}, text, words);
    for (qsizetype i = 0; i < lamps.size(); ++i)
        drawMemberLamp(d, {x + apart * static_cast<double>(i), b.center().y()}, lamps[i]);
    if (picture.etcdQuorum > 0 && static_cast<qsizetype>(picture.etcdQuorum) <= lamps.size()) {
        const double line = x + apart * (static_cast<double>(picture.etcdQuorum) - 0.5);
        d.stroke(polyline({{line, b.y() + 8}, {line, b.bottom() - 8}}), look(Tone::InkSoft),
                 look.stroke(1.4));
    }
}

void drawControlPlane(Drawing& d, const Item& item, const diagram::ControlPlaneCard& card) {
    drawMachineGround(d, item);
    drawMachineFrame(d, item);

    std::vector<diagram::FactLine> lines = card.lines;
    const diagram::WorkerCard* worker = item.layout().worker(card.machine);
    const bool hasPods = worker && worker->isInside;
    for (diagram::FactLine line : hasPods ? worker->lines : std::vector<diagram::FactLine>()) {
        const double kubelet = std::exchange(line.spared, 0);
        line.box = {line.box.x + kubelet, line.box.y, line.box.w - kubelet, line.box.h};
        lines.push_back(line);
    }
    lines.push_back(diagram::lineAbove(card.box, d.look().px(12)));

    // Every control plane has the usual taint, so it shows only to explain a pod.
    diagram::MachineFacts facts = shownFactsOf(item, false);
    if (!hasPods && !selectedPodOf(item.scene()))
        std::erase_if(facts, [](const auto& fact) {
            return fact.ways.front() == diagram::controlPlaneTaint;
        });
    drawFacts(d, item, facts, lines);
}

// Returns null if the machine has no such process.
const cluster::ProcessPicture* processOfChip(const Item& item) {
    const auto& all = item.picture().processes;
    return item.index < all.size() ? &all[item.index] : nullptr;
}

bool requestWaits(const Item& item) {
    const auto& glasses = item.pose().hourglasses;
    return std::ranges::any_of(glasses,
                               [&](const auto& glass) { return glass.process == item.index; });
}

double headRoom(const Item& item, bool keyed) {
    if (requestWaits(item)) return 52;
    return keyed ? 28 : 6;
}

// A process that has stopped keeps its key, in grey, until its Lease runs out.
bool hasCrownOrKey(const cluster::ProcessPicture& process, const cluster::Picture& now) {
    using enum cluster::ProcessKind;
    const std::string& machine = now.machines[process.machine].spec.name;
    const bool holdsLease =
        (process.kind == Scheduler && now.schedulerHolder == machine) ||
        (process.kind == ControllerManager && now.controllerManagerHolder == machine);
    return process.leads || process.believes || holdsLease;
}

void drawGroundOfChip(Drawing& d, const Item& item) {
    const Look& look = d.look();
    const cluster::ProcessKind kind = item.part.process;
    const cluster::ProcessPicture* process = processOfChip(item);
    const bool leads = process && process->leads;
    const QVector<Part>& focus = item.frame().focus;
    const bool named = focus.contains(item.part) || focus.contains(processPart(kind));
    const bool stores = kind == cluster::ProcessKind::Etcd, runs = process && process->running;
    d.box(item.box, item.corner,
          look(item.acts()      ? Tone::Ink
               : stores && runs ? Tone::Record
                                : Tone::Canvas),
          item.border(look, named    ? Tone::Ink
                            : leads  ? Tone::Leader
                            : stores ? Tone::RecordLine
                                     : Tone::Line),
          look.stroke(named   ? 2.4
                      : leads ? 2
                              : 1));
}

QRectF roomForWordsOfChip(const Item& item) {
    using cluster::ProcessKind;
    const cluster::ProcessKind kind = item.part.process;
    const cluster::ProcessPicture* process = processOfChip(item);
    QRectF b = item.box;
    if (kind == ProcessKind::Etcd || kind == ProcessKind::ApiServer)
        b.setRight(b.right() - diagram::innerRoadRoom + 6);
    // The controllers' way into the API server leads through the rest of its chip.
    if (kind == ProcessKind::ApiServer && process && process->running &&
        !item.layout().controlPlane(process->machine)->slim)
        b.setRight(item.layout()
                       .controlPlane(process->machine)
                       ->chip(diagram::Chip::ControllerManager)
                       .right() -
                   diagram::innerRoadRoom + 6);
    return b;
}

void drawJobOfChip(Drawing& d, const Item& item, QPointF at, double room) {
    // The places of the votes have the second line.
    if (item.pose().leadIn.ballot && item.acts()) return;

    const Look& look = d.look();
    const cluster::ProcessKind kind = item.part.process;
    const cluster::ProcessPicture* process = processOfChip(item);
    const bool leads = process && process->leads;
    const QString trouble = process ? processState(*process) : QString();
    // Who leads is no news where there is only one.
    const bool alone =
        std::ranges::count(item.picture().processes, kind, &cluster::ProcessPicture::kind) == 1;
    QStringList says{trouble};
    if (trouble.isEmpty())
        says =
            process && !alone ? QStringList{processRole(*process)} : QStringList{processJob(kind)};
    if (process && alone && trouble.isEmpty()) says << processRole(*process);
    const Words job{.px = 13,
                    .weight = leads && !alone ? semiBold : regular,
                    .ink = look(item.acts()       ? Tone::Panel
                                : leads && !alone ? Tone::Ink
                                                  : Tone::InkSoft)};
    d.label(at, d.firstThatFits(says, job, room), job);
}

void drawChip(Drawing& d, const Item& item) {
    drawGroundOfChip(d, item);

    const Look& look = d.look();
    const cluster::ProcessKind kind = item.part.process;
    const cluster::ProcessPicture* process = processOfChip(item);
    const QRectF b = roomForWordsOfChip(item);
    const bool twoLines = b.height() > 2 * look.px(12) + 12;
    const double nameY = b.y() + (twoLines ? 0.3 : 0.5) * b.height();
    // A process that is well needs no dot where its second line says what it does.
    const QString trouble = process ? processState(*process) : QString();
    // Nor where its name needs the room.
    const double head = headRoom(item, process && hasCrownOrKey(*process, item.picture()));
    const bool isTight =
        !d.fits(processShort(kind), boldWords(d), b.width() - 22 - (twoLines ? 4 : head));
    const bool dotted = !item.acts() && !isTight &&
                        (!twoLines || !trouble.isEmpty() || !process || !process->healthy);
    if (dotted) drawProcessDot(d, {b.x() + 12, nameY}, process);
    if (look.px(13) > b.height()) return;
    const double x = b.x() + (dotted ? 22 : isTight ? 5 : 9);
    Words name{.px = 15, .weight = semiBold, .ink = look(item.acts() ? Tone::Panel : Tone::Ink)};
    const double room = b.right() - (twoLines ? 4 : head) - x;
    name = d.shrunk(processName(kind), name, room);
    const double w = d.label({x, nameY}, d.firstThatFits(processNames(kind), name, room), name);
    const QPointF at =
        twoLines ? QPointF(b.x() + 9, b.y() + 0.7 * b.height()) : QPointF(x + w + 8, nameY);
    drawJobOfChip(d, item, at, b.right() - head - at.x());
}

QString spokenChip(const Item& item) {
    const auto* process = processOfChip(item);
    QString text =
        CanvasText::tr("%1 on %2").arg(processName(item.part.process), item.part.machine);
    const QString state = process ? processState(*process) : QString();
    text += ", " + (state.isEmpty() ? processJob(item.part.process) : state);
    if (process && process->leads) text += ", " + CanvasText::tr("leads");
    if (requestWaits(item)) text += ", " + CanvasText::tr("a request waits here");
    if (process && process->kind == cluster::ProcessKind::Etcd)
        text += ", " + CanvasText::tr("%1 of %2 up")
                           .arg(votingMembersUp(item.picture()))
                           .arg(item.picture().etcdMembers);
    return text;
}

void drawOnNetwork(Drawing& d, const Item& item) {
    drawMachineGround(d, item);
    const Look& look = d.look();
    const QRectF b = item.box;
    const bool client = machineOf(item).spec.role == cluster::Role::Client;
    const QStringList ways =
        client ? QStringList{CanvasText::tr("You · kubectl"), CanvasText::tr("You")}
               : QStringList{CanvasText::tr("Load balancer"), QStringLiteral(":6443")};
    if (item.acts()) d.pill(b, look(Tone::Ink));
    const Words words{.px = 15,
                      .weight = semiBold,
                      .ink = look(item.acts() ? Tone::Panel : Tone::Ink),
                      .align = Qt::AlignHCenter};
    const double taken = machineOf(item).on ? 0 : 44; // by the switch
    const QString text = d.firstThatFits(ways, words, b.width() - 20 - taken);
    d.label({b.center().x() - taken / 2, b.center().y()}, text, words);
    if (!machineOf(item).on && look.controls)
        drawPowerSwitch(d, {b.right() - 30, b.center().y()}, false);
}

// A crown or a key is a part of its own, so that it grows where it is won, and falls where it is
// lost.
void drawCrownOrKeyOfChip(Drawing& d, const Item& item) {
    for (const diagram::HeadGlyph& glyph : item.pose().glyphs)
        if (glyph.process == item.index)
            drawCrownOrKey(d, toQt(glyph.at), glyph.kind == diagram::HeadGlyph::Kind::Crown,
                           d(glyph.grey ? Tone::InkFaint : Tone::Leader),
                           d.look().presenting ? 1.25 : 1);
}

void addControlPlane(SceneItems& items, const diagram::ControlPlaneCard& card) {
    Item plane = machineItem(items, card.machine, card.box);
    plane.level = items.levelOn(card.machine, level::card);
    plane.power = toQt(card.power);
    plane.draw = [&card](Drawing& d, const Item& item) { drawControlPlane(d, item, card); };
    items.add(plane);

    const cluster::Picture& picture = items.scene.picture();
    for (std::size_t i = 0; i < diagram::chipCount; ++i) {
        if (card.chips[i].empty()) continue;

        const cluster::ProcessKind kind = diagram::processOfChip[i];
        const cluster::ProcessPicture* process =
            picture.processOn(&picture.machines[card.machine], kind);
        items.add({.key = plane.key + " chip " + QString::number(i),
                   .part = processPart(kind, plane.part.machine),
                   .box = toQt(card.chips[i]),
                   .level = items.levelOn(card.machine, level::chip),
                   .index = process ? std::size_t(process - picture.processes.data()) : SIZE_MAX,
                   .draw = drawChip,
                   .spoken = spokenChip,
                   .corner = card.slim ? 7.0 : 9.0});

        const Item& chip = items.all().back();
        items.add(
            {.key = chip.key + " crown",
             .box = chip.box.adjusted(chip.box.width() - 60, 0, 0, 0),
             .level = level::glyph,
             .index = chip.index,
             .draw = drawCrownOrKeyOfChip,
             .isShown = [part = chip.part](const Item& item) { return item.scene().shows(part); },
             .change = Change::Falls});
    }
}

// What travels on the network passes under the client and the load balancer.
void addOnNetwork(SceneItems& items, std::int32_t machine, const diagram::Box& box) {
    if (machine < 0) return;

    Item item = machineItem(items, std::uint32_t(machine), box);
    item.level = level::bridge;
    item.corner = box.h / 2;
    item.draw = drawOnNetwork;
    items.add(std::move(item));
}

} // namespace

void addView(SceneItems& items, const diagram::ControlPlaneLayout& plane) {
    addNetwork(items);
    items.add({.key = "rail",
               .box = toQt(plane.etcdState),
               .level = level::bridge,
               .draw = drawEtcdState,
               .inFocus = isEtcdStateInFocus});
    addSnapshots(items, plane);
    addOnNetwork(items, plane.clientMachine, plane.client);
    addOnNetwork(items, plane.loadBalancerMachine, plane.loadBalancer);
    addRecordBand(items, plane.records);
    addArrow(items);

    const diagram::Layout& layout = items.scene.layout();
    if (layout.fleet) addFleet(items);
    for (const diagram::ControlPlaneCard& card : plane.cards) addControlPlane(items, card);
    if (!layout.fleet) addMachines(items, layout.workers);
    addTray(items, plane.tray);
    addVisits(items);
}

} // namespace maqueta::views
