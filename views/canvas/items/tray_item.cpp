#include "views/canvas/items/tray_item.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/words.h"

#include <algorithm>

namespace maqueta::views {

QString TrayItem::spoken() const {
    const diagram::Tray& tray = *canvas().layout().tray();
    return CanvasText::tr("Waiting for a node: %1 pods").arg(tray.waiting.size() + tray.unseen);
}

void TrayItem::draw(Drawing& d) {
    constexpr double firstWaiting = 134; // The name has so much room before the first pod.
    const Look& look = d.look();
    const QRectF b = box();
    if (b.isEmpty()) return;
    d.box(b, 16, look(Tone::Canvas), look(Tone::Border), look.stroke(1.4), Qt::CustomDashLine);
    const Words name{.px = 13, .weight = medium, .ink = look(Tone::InkSoft)};
    // A pod that is leaving begins beside the name, too.
    const auto& flights = canvas().pose().pods;
    const bool empty =
        canvas().layout().tray()->waiting.empty() &&
        std::none_of(flights.begin(), flights.end(),
                     [&](const diagram::PodFlight& flight) { return b.contains(toQt(flight.at)); });
    const double room = empty ? b.width() - 32 : firstWaiting;
    d.text({b.x() + 16, b.center().y() + look.px(13) * 0.36},
           d.firstThatFits({CanvasText::tr("Waiting for a node"), CanvasText::tr("Waiting")}, name,
                           room),
           name);
    if (const std::size_t more = canvas().layout().tray()->unseen; more > 0)
        d.text({b.right() - 12, b.center().y() + look.px(12) * 0.36},
               QStringLiteral("+%1").arg(more),
               {.px = 12, .weight = semiBold, .ink = look(Tone::Ink), .align = Qt::AlignRight});
}

} // namespace maqueta::views
