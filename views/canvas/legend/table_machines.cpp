#include "views/canvas/fleet/tile_painter.h"
#include "views/canvas/items/fault_items.h"
#include "views/canvas/items/shape_painter.h"
#include "views/canvas/items/small_signs.h"
#include "views/canvas/legend/machine_signs.h"
#include "views/canvas/legend/message_signs.h"
#include "views/canvas/legend/sign_table.h"
#include "views/canvas/machine/choice_signs.h"
#include "views/canvas/machine/taint_signs.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace samples {
namespace {

// Glyphs are made for a row of the legend, and grow a little on the sheet.
double sizeOfGlyph(double half) {
    return std::min(half / 10, 1.2);
}

SignPainter power(bool on) {
    return [=](Drawing& d, QPointF at, double) { drawPowerSwitch(d, at, on); };
}

SignPainter ear(bool hears) {
    return [=](Drawing& d, QPointF at, double) { drawEar(d, at - QPointF(5, 0), hears); };
}

SignPainter load(double requested, std::optional<double> used) {
    return [=](Drawing& d, QPointF at, double half) {
        drawLoadBar(d, boxAround(at, 3.6 * half, 10), requested, used, true);
    };
}

SignPainter taint(std::optional<bool> tolerated) {
    return [=](Drawing& d, QPointF at, double half) {
        drawTaintSign(d, at, 7 * sizeOfGlyph(half), tolerated);
    };
}

SignPainter badge(const QString& text, Tone tone) {
    return [=](Drawing& d, QPointF at, double) {
        const double px = d.look().px(12);
        drawNews(d, boxAround(at, d.width(text, boldWords(d)) + px, px + 10), text, boldWords(d),
                 tone);
    };
}

SignPainter verdict(bool fits) {
    return [=](Drawing& d, QPointF at, double) {
        using enum cluster::NodeChoice::Rank;
        const base::Sentence says{fits ? MAQUETA_TEXT("Choice", "picked")
                                       : MAQUETA_TEXT("Choice", "ruled out")};
        drawNodeChoice(d, {at.x() - 42, at.y() - 12, 84, 24},
                       {.node = {}, .rank = fits ? Best : RuledOut, .reason = says});
    };
}

SignPainter head(bool crown, Tone tone) {
    return [=](Drawing& d, QPointF at, double half) {
        drawCrownOrKey(d, at, crown, d(tone), sizeOfGlyph(half));
    };
}

SignPainter process(bool running, bool healthy, bool leads) {
    cluster::ProcessPicture one;
    one.kind = cluster::ProcessKind::Scheduler;
    one.running = running;
    one.healthy = healthy;
    one.leads = one.believes = leads;
    return [=](Drawing& d, QPointF at, double) { drawProcessDot(d, at, &one); };
}

SignPainter lamps(const std::vector<MemberLamp>& three) {
    return [=](Drawing& d, QPointF at, double) {
        for (const MemberLamp lamp : three) {
            drawMemberLamp(d, at - QPointF(20, 0), lamp);
            at.rx() += 20;
        }
    };
}

SignPainter ring(Tone tone) {
    return [=](Drawing& d, QPointF at, double half) {
        drawEmptyingRing(d, at, 7 * sizeOfGlyph(half), 0.7, d(tone));
    };
}

SignPainter message(const MessageSign& sign) {
    return [=](Drawing& d, QPointF at, double half) {
        drawMessage(d, at, {sign.kind, 0.9 * sizeOfGlyph(half), sign.several, sign.dashed});
    };
}

QString capitalised(const QString& text) {
    return text.left(1).toUpper() + text.mid(1);
}

// Power, cables, cuts and stopped processes have no kind, and are told apart by what heals them.
void addFaultBadges(std::vector<CanvasSign>& signs) {
    std::vector<cluster::FaultPicture> faults(4);
    faults[0].heal = cluster::PowerOn{};
    faults[1].heal = cluster::PlugCable{};
    faults[2].others = {0};
    faults[3].heal = cluster::StartProcess{};
    for (const cluster::FaultInfo& info : cluster::allFaults())
        faults.emplace_back().kind = info.kind;
    for (const cluster::FaultPicture& fault : faults) {
        const QString name = faultName(fault);
        const auto paint = [name, tone = FaultBadge::tone(fault)](Drawing& d, QPointF at, double) {
            const QRectF box =
                boxAround(at, FaultBadge::width(d.look(), name), FaultBadge::height(d.look()));
            FaultBadge::drawBadge(d, box, {name}, tone, false);
        };
        signs.push_back({capitalised(name), faultMeaning(fault), paint});
    }
}

SignGroup tileGroup() {
    SignGroup group{SignText::tr("Nodes of a large cluster"), {}};
    for (const TileSign& tile : tileSigns()) group.signs.push_back(tile.row());
    group.signs.front().meaning = SignText::tr(
        "Each box is a node, filled as far as its pods have reserved it. Zoom in to see its pods.");
    return group;
}

SignPainter dashedEntry(diagram::DrawnShape::Look look) {
    return [look](Drawing& d, QPointF at, double half) {
        const diagram::Box box{at.x() - 1.2 * half, at.y() - 0.8 * half, 2.4 * half, 1.6 * half};
        drawListedShape(
            d,
            {.form = diagram::DrawnShape::Form::Record, .box = box, .look = look, .dashed = true},
            {}, diagram::smallWords);
    };
}

} // namespace
} // namespace samples

std::vector<SignGroup> MachineSigns::groups() {
    using namespace samples;
    using enum cluster::TransitKind;
    using enum MemberLamp;
    std::vector<SignGroup> groups;

    groups.push_back({tr("Machines"), {}});
    groups.back().signs = {
        {tr("Power switch"), tr("The machine has power. Click the switch to cut it."), power(true),
         "Switch", tr("click to switch off"), 2.2},
        {tr("No power"), tr("The machine is off, whatever the API server still says of it."),
         power(false)},
        {tr("kubelet"), tr("The ear is the kubelet, which listens for its node's pods."),
         ear(true)},
        {tr("Stopped kubelet"), tr("Nobody starts pods on this node, or reports on them."),
         ear(false)},
        {tr("Requests"),
         tr("The bar is the CPU or memory that pods have reserved. The Scheduler counts this."),
         load(0.6, {}), "Requested", tr("requested"), 1.8},
        {tr("Use"), tr("The needle is what the pods really use."), load(0, 0.4), "Used",
         tr("in use"), 1.8},

        {tr("Taint"),
         tr("It keeps away pods that do not tolerate it. A dashed chip only prefers that."),
         taint({}), "Taint", tr("taint")},
        {tr("Toleration"), tr("The selected pod tolerates this taint."), taint(true)},
        {tr("No toleration"), tr("This taint keeps the selected pod away."), taint(false)},
        {tr("Cordon"), tr("The node gets no new pods. Those on it keep running."),
         [](Drawing& d, QPointF at, double half) { drawCordonTape(d, boxAround(at, 4 * half, 5)); },
         "Cordon", tr("cordoned"), 2},

        {tr("Still called Ready"),
         tr("The node is silent, but Kubernetes has not given up on it yet."),
         badge(CanvasText::tr("silent"), Tone::InkSoft)},
        {tr("No answer from the API"),
         tr("The node and its pods run, but no API server accepts its heartbeat."),
         badge(CanvasText::tr("no API"), Tone::InkSoft)},
        {tr("NotReady"),
         tr("The status shows what the API server says. This node gets no pods and no traffic."),
         badge(CanvasText::tr("NotReady"), Tone::NotReady)},
        {tr("No Node, or leaving"), tr("The machine has no Node record, or is being removed."),
         badge(CanvasText::tr("no Node"), Tone::Pending)},

        {tr("Score"), tr("The Scheduler compares the nodes that fit. Each says what counted most."),
         verdict(true)},
        {tr("Filtered out"), tr("The pod cannot go to this node."), verdict(false)},
    };

    groups.push_back({tr("The control plane"), {}});
    groups.back().signs = {
        {tr("Crown"), tr("This member is the leader of etcd."), head(true, Tone::Leader), "Crown",
         tr("etcd's leader"), 1.2},
        {tr("Grey crown"), tr("This member thinks that it leads, but it does not."),
         head(true, Tone::InkFaint)},
        {tr("Confirmed copy"), tr("This member has the write on its disk, and a majority has."),
         drawConfirmation, "Confirmed", tr("has it on disk")},
        {tr("Unconfirmed entry"), tr("It is in a log, but counts only once a majority has it."),
         dashedEntry(diagram::DrawnShape::Look::Warning), "Unconfirmed", tr("does not count yet"),
         1.3},
        {tr("Lost entry"), tr("A majority has other entries, so the leader will overwrite it."),
         dashedEntry(diagram::DrawnShape::Look::Failed), "Conflicting", tr("will be overwritten"),
         1.3},

        {tr("Key (Lease)"),
         tr("This Scheduler or Controller Manager does the work. The others are spares."),
         head(false, Tone::Leader), "Key", tr("holds the Lease"), 1.1},
        {tr("Working process"), tr("It runs and does its work."), process(true, true, true)},
        {tr("Spare process"), tr("It runs, and waits until the Lease is free."),
         process(true, true, false), "Spare", tr("stands by")},
        {tr("Process that is not ready"), tr("It runs, but cannot do its work at the moment."),
         process(true, false, false)},
        {tr("Stopped process"), tr("It does not run."), process(false, false, false), "Stopped",
         tr("does not run")},

        {tr("Members of etcd"),
         tr("Each light is a member: it counts, it waits, or it is off. A line marks the majority "
            "(quorum)."),
         lamps({Lit, Waiting, Dark})},
        {tr("Votes"), tr("During an election, each blue light is a vote."),
         lamps({Voted, Voted, Dark})},
        {tr("Blue ring"), tr("When it is empty, an election begins or a Lease runs out."),
         ring(Tone::Leader), "Timer", tr("time left")},
        {tr("Countdown"),
         tr("When it is empty, the node is marked NotReady, or its pods are replaced."),
         ring(Tone::NotReady), "Countdown", tr("time left")},
        {tr("Hourglass"), tr("A request waits for etcd to answer."),
         [](Drawing& d, QPointF at, double half) { drawHourglass(d, at, 0.5, sizeOfGlyph(half)); },
         "Hourglass", tr("waits for etcd"), 0.7},
        {tr("Snapshot"),
         tr("“Take a snapshot” saves etcd, and “Restore…” brings the cluster back to it."),
         [](Drawing& d, QPointF at, double) {
             d.strokeAt(at, cameraGlyph(), d(Tone::InkSoft), 1.8);
         }},
    };

    groups.push_back({tr("Messages"), {}});
    groups.back().signs = {
        {tr("Request"), tr("It goes to an API server or to etcd."), message({Request}), "Request",
         tr("request")},
        {tr("Reply"), tr("It answers a request."), message({Reply}), "Reply", tr("reply")},
        {tr("Heartbeat or health check"),
         tr("A kubelet renews its Lease, etcd's leader calls its members, or the load "
            "balancer checks."),
         message({Heartbeat}), "Heartbeat", tr("heartbeat")},
        {tr("Missing heartbeat"), tr("A heartbeat was due, and did not come."),
         [](Drawing& d, QPointF at, double half) { drawMissedHeartbeat(d, at, sizeOfGlyph(half)); },
         "Missed", tr("missing heartbeat")},
        {tr("Replication"), tr("etcd's leader copies a change to another member."),
         message({Replication}), "Replication", tr("etcd copies a change")},
        {tr("Watch event"), tr("The API server tells somebody of a change."), message({Watch}),
         "Watch", tr("news of a change")},
        {tr("Pre-vote"), tr("A member of etcd asks whether it would be elected."),
         message({.kind = Vote, .dashed = true}), "PreVote", tr("only asks")},
        {tr("Vote"), tr("The members of etcd elect a leader."), message({Vote}), "Vote",
         tr("vote")},
        {tr("Connection reset"), tr("The machine answers that no program listens there."),
         message({Reset})},
        {tr("Several messages"), tr("One symbol stands for several. A number says how many."),
         message({.kind = Request, .several = true})},
        {tr("Lost message"), tr("It bursts where it is lost."),
         [](Drawing& d, QPointF at, double) { drawLostMessage(d, at, 0.25); }},
    };

    groups.push_back({tr("Faults: click the × to repair one"), {}});
    groups.back().signs = {
        {tr("Broken link"), tr("A cable is out, or the network is cut here (a partition)."),
         [](Drawing& d, QPointF at, double half) {
             drawCable(d, roadThrough(at, 4 * half), 6, true);
         }},
        {tr("Faulty link"),
         tr("Messages between two machines are slow or lost, in the direction of the arrow."),
         [](Drawing& d, QPointF at, double half) {
             drawFaultyWay(d, roadThrough(at, 4 * half), false);
         }},
    };
    addFaultBadges(groups.back().signs);

    groups.push_back(tileGroup());
    return groups;
}

} // namespace maqueta::views
