#include "views/canvas/items/worker_item.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/request_item.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace {

double share(std::int64_t part, std::int64_t whole) {
    return whole <= 0 ? 0 : static_cast<double>(part) / static_cast<double>(whole);
}

const cluster::ProcessPicture* kubeletOf(const cluster::Picture& picture, std::uint32_t machine) {
    for (const cluster::ProcessPicture& p : picture.processes)
        if (p.machine == machine && p.kind == cluster::ProcessKind::Kubelet) return &p;
    return nullptr;
}

} // namespace

void WorkerItem::drawHeader(Drawing& d) {
    const Look& look = d.look();
    const cluster::MachinePicture& m = machine();
    const QRectF b = box();
    const bool full = look.detail() == Detail::Full;
    if (m.exists) drawSwitch(d, {b.x() + 22, b.y() + 24});
    // Where the control plane is not the subject, only a kubelet that is ill is.
    const bool aside = !canvas().layout().as<diagram::ControlPlaneLayout>();
    Tone tone = Tone::Running;
    const double nameX = b.x() + (m.exists ? 52 : 14);
    Words name{.px = 16, .weight = semiBold, .ink = look(Tone::Ink)};
    double right = b.right() - 12;
    const QString says =
        badgeBeside(d, right - nameX - d.width(toQString(m.spec.name), name), tone);
    if (!says.isEmpty()) {
        drawBadge(d, {right, b.y() + 23.5}, says, tone);
        right -= d.width(says, {.px = 12, .weight = semiBold, .ink = {}}) + 32;
    } else if (const auto* kubelet = kubeletOf(canvas().picture(), index());
               !aside || (m.on && (!kubelet || !kubelet->running))) {
        const bool hears = kubelet && kubelet->running;
        const Words words{.px = 12, .weight = medium, .ink = look(Tone::Ink)};
        const QString kubeletName = QStringLiteral("kubelet");
        const auto* card = canvas().layout().worker(index());
        const double x = card ? card->ear.x : right;
        d.strokeAt({x, b.y() + 22}, earGlyph(), look(hears ? Tone::Running : Tone::InkFaint),
                   look.stroke(1.9));
        if (!hears) d.strokeAt({x + 5, b.y() + 22}, crossGlyph(6), look(Tone::NotReady), 1.8);
        if (full && d.fits(kubeletName, words, right + 2 - (x + 15)))
            d.text({x + 15, b.y() + 28}, kubeletName, words);
        right = x - 6;
    }
    // A little smaller rather than shortened.
    const Words usual = name;
    const QString whole = withWideDigits(toQString(m.spec.name));
    while (name.px > 12 && !d.fits(whole, name, right - nameX)) name.px -= 0.5;
    if (!d.fits(whole, name, right - nameX)) name = usual;
    const QString called = nameThatFits(d, toQString(m.spec.name), name, right - nameX);
    const double w = d.text({nameX, b.y() + 29}, called, name);
    if (!full || (m.exists && m.spec.zone.empty())) return;
    const Words zone{.px = 12, .ink = look(Tone::InkSoft)};
    const auto textOf = [](const QString& one) { return CanvasText::tr("zone %1").arg(one); };
    // Beside a card that has room for "zone a" one without "zone b" would seem to be in none. So
    // all zones have to fit, beside the widest name of as many letters.
    const double wide = std::max(w, d.width(withWideDigits(called), name));
    const double zoneX = std::max(nameX + 76, nameX + wide + 6);
    const double room = right - zoneX - (says.isEmpty() ? 0 : 6);
    if (!m.exists) {
        const QString none = CanvasText::tr("no machine");
        if (d.fits(none, zone, room)) d.text({zoneX, b.y() + 28}, none, zone);
        return;
    }
    const QStringList& zones = canvas().zones();
    if (aside) { // at the right, beside the road that leads into the card
        const auto* card = canvas().layout().worker(index());
        const double from = std::max(nameX + w + 10, card->proxy.empty() ? 0 : card->entry.x + 10);
        Words last = zone;
        last.align = Qt::AlignRight;
        const QString text = textOf(toQString(m.spec.zone));
        if (d.fits(text, zone, right - from)) d.text({right, b.y() + 28}, text, last);
        return;
    }
    if (std::all_of(zones.begin(), zones.end(),
                    [&](const QString& one) { return d.fits(textOf(one), zone, room); }))
        d.text({zoneX, b.y() + 28}, textOf(toQString(m.spec.zone)), zone);
}

void WorkerItem::drawHeaderOnPage(Drawing& d, const diagram::WorkerCard& card) {
    const double line = box().y() + 28, edge = box().right() - 12;
    double right = edge;
    const double nameEnd = drawPageHead(d, line, right);
    const auto* kubelet = kubeletOf(canvas().picture(), index());
    if (right == edge && kubelet && canvas().layout().as<diagram::ControlPlaneLayout>()) {
        const double x = card.ear.x + 4;
        d.strokeAt({x, line - 6}, earGlyph(), d(kubelet->running ? Tone::Running : Tone::NotReady),
                   1.9);
        d.text({x + 15, line}, QStringLiteral("kubelet"), {.weight = medium, .ink = d(Tone::Ink)});
        right = x - 4;
    }
    const Words soft{.ink = d(Tone::InkSoft)};
    const QString zone = toQString(machine().spec.zone);
    if (!zone.isEmpty())
        d.text(
            {nameEnd + 8, line},
            d.firstThatFits({CanvasText::tr("zone %1").arg(zone), zone}, soft, right - nameEnd - 8),
            soft);
}

// The solid bar is what was promised, the needle what is used.
void WorkerItem::drawBar(Drawing& d, const QRectF& trough, const QString& name, double requested,
                         double used) {
    const Look& look = d.look();
    QRectF bar = trough;
    if (!look.smallWordsFit()) {
        bar.setLeft(box().x() + 14);
        bar.setRight(box().right() - 14);
    } else {
        const double baseline = trough.y() + 9 + 0.36 * (look.px(12) - 12);
        const Words label{.px = 12, .ink = look(Tone::InkSoft)};
        d.text({box().x() + 14, baseline}, name, label);
        // Both bars begin where the longer name leaves room, also when words have grown.
        const double longer = std::max(d.width(CanvasText::tr("CPU"), label),
                                       d.width(CanvasText::tr("Memory"), label));
        bar.setLeft(std::max(bar.left(), box().x() + 14 + longer + 7));
        const Words number{
            .px = 12, .weight = medium, .ink = look(Tone::Ink), .align = Qt::AlignRight};
        const QString percent = QStringLiteral("%1 %");
        const double right = box().right() - 12;
        bar.setRight(std::min(bar.right(), right - 6 - d.width(percent.arg(100), number)));
        d.text({right, baseline}, percent.arg(qRound(requested * 100)), number);
    }
    const double r = bar.height() / 2;
    d.box(bar, r, look(Tone::Line));
    QRectF filled = bar;
    filled.setWidth(bar.width() * std::clamp(requested, 0.0, 1.0));
    const bool live = machine().on && machine().ready;
    if (filled.width() > 1) d.box(filled, r, look(live ? Tone::Bar : Tone::InkFaint));
    if (!machine().on) return;
    const double x = bar.x() + bar.width() * std::clamp(used, 0.0, 1.0);
    QPainterPath needle(QPointF(x, bar.y() - 2));
    needle.lineTo(x, bar.bottom() + 2);
    d.stroke(needle, look(Tone::Ink), look.stroke(2));
}

void WorkerItem::drawRequests(Drawing& d, const diagram::WorkerCard& card) {
    const cluster::MachinePicture& m = machine();
    const double cpu = share(m.requestedCpuMilli, m.allocatableCpuMilli);
    const double memory = share(m.requestedMemory, m.allocatableMemory);
    if (!d.look().smallWordsFit() && d.look().podNamesFit()) {
        const QString line = CanvasText::tr("CPU %1 % · Memory %2 %");
        const Words words{.px = 12, .ink = d(Tone::InkSoft)};
        if (d.fits(line.arg(100).arg(100), words, card.box.w - 20)) {
            d.text({card.box.x + 14, card.memory.centre().y},
                   line.arg(qRound(cpu * 100)).arg(qRound(memory * 100)), words);
            return;
        }
    }
    drawBar(d, toQt(card.cpu), CanvasText::tr("CPU"), cpu,
            share(m.usedCpuMilli, m.allocatableCpuMilli));
    drawBar(d, toQt(card.memory), CanvasText::tr("Memory"), memory,
            share(m.usedMemory, m.allocatableMemory));
}

// Where the pods stand that every node has.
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
    QPainterPath edge(b.topLeft());
    edge.lineTo(b.topRight());
    d.stroke(edge, d(Tone::InkFaint), 1.2);
}

void WorkerItem::draw(Drawing& d) {
    drawGround(d);
    const diagram::WorkerCard* card = canvas().layout().worker(index());
    if (!card) return;
    if (!card->floor.empty()) drawFloor(d, toQt(card->floor));
    d.look().paper ? drawHeaderOnPage(d, *card) : drawHeader(d);
    if (!card->proxy.empty()) drawProxy(d, canvas(), index(), toQt(card->proxy));
    drawRequests(d, *card);
    if (card->podsUnseen > 0)
        d.text({box().right() - 12, box().bottom() - 10 - card->floor.h},
               QStringLiteral("+%1").arg(card->podsUnseen),
               {.px = 13, .weight = semiBold, .ink = d(Tone::Ink), .align = Qt::AlignRight});
}

} // namespace maqueta::views
