#include "views/canvas/items/request_item.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/workloads/plate_signs.h"
#include "views/canvas/legend/message_signs.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>
#include <cmath>

namespace maqueta::views {
namespace {

void drawStruck(Drawing& d, QPointF baseline, const QString& text, const Words& words) {
    const double w = d.text(baseline, text, words);
    d.stroke(polyline({baseline + QPointF(0, -d.look().px(words.px) * 0.3),
                       baseline + QPointF(w, -d.look().px(words.px) * 0.3)}),
             words.ink, 1.4);
}

} // namespace

void drawProxy(Drawing& d, const CanvasScene& scene, std::uint32_t machine, const QRectF& whole) {
    const Look& look = d.look();
    const cluster::RequestLeg* leg = scene.followed();
    const diagram::RequestPath* path = scene.requestPath();
    const auto index = static_cast<std::int32_t>(machine);
    const double base = whole.center().y() + look.px(12) * 0.36;
    QRectF row = whole;
    if (scene.picture().machines[machine].dns) {
        row.setRight(whole.right() - diagram::dnsRoom);
        const double x = row.right() + 14;
        d.fill(hexagon({x, whole.center().y()}, 6.5), look(Tone::InkFaint));
        const QString dns = CanvasText::tr("dns");
        const Words words{.px = 12, .weight = medium, .ink = look(Tone::Ink)};
        if (d.fits(dns, words, 28)) d.text({x + 10, base}, dns, words);
    }
    const bool decides = leg && path && path->deciding == index;
    const bool decided = decides && (*leg)[cluster::Question::Which].given(scene.picture().now);
    if (!decides) {
        if (path && path->towards == index) return; // the request passes there
        const cluster::MachinePicture& m = scene.picture().machines[machine];
        const Words soft = softWords(d);
        const QString knows = m.services == 1 ? CanvasText::tr("knows 1 Service")
                                              : CanvasText::tr("knows %1 Services").arg(m.services);
        const QString brief = m.services == 1 ? CanvasText::tr("1 Service")
                                              : CanvasText::tr("%1 Services").arg(m.services);
        const QString fits = d.firstThatFits({knows, brief}, soft, row.width() - 30);
        if (fits.isEmpty() || !m.exists) return;
        d.strokeAt({row.x() + 14, row.center().y()}, proxyGlyph(), look(Tone::InkSoft), 1.4);
        d.text({row.x() + 28, base}, fits, soft);
        return;
    }
    d.box(row, 7, look(Tone::Hover), look(Tone::Ink), look.stroke(2));
    d.strokeAt({row.x() + 14, row.center().y()}, proxyGlyph(), look(Tone::Ink), 1.7);
    const double x = row.x() + 28;
    const double room = row.right() - 12 - x;
    Words asked{.px = 12, .ink = look(Tone::InkSoft), .mono = true};
    Words gets{.px = 12, .weight = semiBold, .ink = look(Tone::Ink), .mono = true};
    const QString address = toQString(leg->address);
    if (!decided || leg->toAddress == leg->address) { // Nothing is rewritten between pods.
        // Alone, it would look like the address of the pod below it.
        const QString goes = address.isEmpty() ? address : CanvasText::tr("to %1").arg(address);
        d.text({x, base}, d.firstThatFits({goes, address}, asked, room), asked);
        return;
    }
    const bool none = leg->toAddress.empty();
    const QString to = none ? CanvasText::tr("no pod") : toQString(leg->toAddress);
    constexpr double arrowRoom = 24;
    double at = x;
    if (d.width(address, asked) + arrowRoom + d.width(to, gets) > room)
        for (Words* words : {&asked, &gets}) { // as narrow as words may be
            words->px = 9;
            words->mono = false;
        }
    const QString struck = d.firstThatFits({address, toQString(leg->service)}, asked,
                                           room - arrowRoom - d.width(to, gets));
    if (!struck.isEmpty()) {
        drawStruck(d, {at, base}, struck, asked);
        at += d.width(struck, asked) + 5;
    }
    d.stroke(polylines({{{at, row.center().y()}, {at + 14, row.center().y()}},
                        {{at + 9, row.center().y() - 4},
                         {at + 14, row.center().y()},
                         {at + 9, row.center().y() + 4}}}),
             look(Tone::Ink), look.stroke(1.6));
    Words cut = gets;
    cut.widest = row.right() - 8 - (at + 19);
    d.text({at + 19, base}, to, cut);
}

// Beside where the request is: whom it goes to, or that nobody answers.
void RequestItem::drawLabel(Drawing& d, const diagram::RequestPath& path,
                            const cluster::RequestLeg& leg) {
    const Look& look = d.look();
    const cluster::Picture& now = canvas().picture();
    const cluster::RequestAnswer& back = leg[cluster::Question::Back];
    QString says;
    if (path.lost && back.given(now.now))
        says = CanvasText::tr("no answer");
    else if (path.lost)
        says = CanvasText::tr("no answer yet, gives up in %1 s").arg(leg.secondsLeft(now.now));
    else if (!leg.toPod.empty() && path.towards != path.deciding &&
             !leg[cluster::Question::Allowed].given(now.now))
        says = CanvasText::tr("to %1").arg(toQString(leg.toWorkload));
    if (says.isEmpty()) return;
    const Words words{.px = 12,
                      .weight = semiBold,
                      .ink = look(Tone::Ink),
                      .align = Qt::AlignHCenter,
                      .above = true};
    const double w = d.width(says, words) + 18, h = look.px(12) + 9;
    const double lane = canvas().layout().machineLane;
    const QRectF road = toQt(canvas().layout().highway);
    const double end = path.dns ? path.dns->x - 3 * look.px(12) : road.right();
    // In the road, where there is most room beside its middle.
    const double x = std::clamp(path.now.x + (path.lost ? -w / 2 - 16 : w / 2 + 16),
                                road.left() + w / 2 + 4, end - w / 2 - 4);
    const QRectF pill(x - w / 2, lane - h / 2, w, h);
    d.pill(pill, look(Tone::Panel), look(path.lost ? Tone::Failed : Tone::Border), 1.6);
    d.label(pill.center(), says, words);
}

void RequestItem::draw(Drawing& d) {
    const cluster::RequestLeg* leg = canvas().followed();
    const diagram::RequestPath* path = canvas().requestPath();
    if (!leg || !path) return;
    const Look& look = d.look();
    const std::string& whom = leg->toWorkload.empty() ? leg->service : leg->toWorkload;
    const QColor hue = workloadHue(canvas().hueOf(leg->serviceNs, whom), look.theme);
    const double width = look.stroke(3.2);
    if (!path->lost)
        for (const diagram::Road& road : path->ahead)
            d.stroke(toQt(road, 5), hue, width, {width, 1.3 * width});
    for (const diagram::Road& road : path->gone) d.stroke(toQt(road, 5), hue, width);
    drawLabel(d, *path, *leg);
    if (path->lost) {
        drawNoEntry(d, toQt(path->now) + QPointF(0, 14), 7);
    } else {
        d.dot(toQt(path->now), 7, hue, look(Tone::Panel), 1.5);
    }
    if (path->dns) {
        const QPointF at = toQt(*path->dns) - QPointF(look.px(12) + 4, 0);
        const Words words{
            .px = 12, .weight = medium, .ink = look(Tone::Ink), .align = Qt::AlignRight};
        d.label(at + QPointF(4, 0), CanvasText::tr("dns"), words);
    }
    for (const diagram::RequestPath::Mark& mark : path->marks)
        drawQuestionMark(d, toQt(mark.at), int(mark.question) + 1, mark.answered, mark.good);
}

} // namespace maqueta::views
