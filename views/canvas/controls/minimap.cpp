#include "views/canvas/controls/minimap.h"

#include "diagram/application/board.h"
#include "diagram/application/worker_line.h"
#include "views/canvas/canvas_scene.h"
#include "views/chrome/chrome.h"
#include "views/style/drawing.h"

#include <QMouseEvent>

namespace maqueta::views {
namespace {

constexpr QSize wholeSize{176, 108};
constexpr double mapMargin = 6;
constexpr double allOfIt = 0.97; // of the picture; then there is nothing to find

// Empty in the other views.
std::vector<diagram::Box> zonesAndRecordsOfGrid(const diagram::Layout& layout) {
    if (!layout.grid()) return {};

    std::vector<diagram::Box> boxes;
    for (const diagram::FleetZone& zone : layout.grid()->zones.zones) boxes.push_back(zone.box);
    for (const diagram::DrawnShape& shape : layout.shapes.shapes)
        if (shape.form == diagram::DrawnShape::Form::Record) boxes.push_back(shape.box);
    return boxes;
}

} // namespace

Minimap::Minimap(const CanvasScene& scene, QWidget* parent) : QWidget(parent), scene_(scene) {
    setObjectName("minimap");
    resize(wholeSize);
    setCursor(Qt::PointingHandCursor);
    hide();

    const auto retranslate = [this] {
        setToolTip(tr("Click to look there; Ctrl+0 shows everything"));
        setAccessibleName(tr("Map of the diagram"));
    };
    retranslate();
    onLanguageChange(this, retranslate);
}

void Minimap::setSeen(const QRectF& seen) {
    seen_ = seen;
    const QRectF all = scene_.extent();
    const QRectF common = all & seen;
    const double share =
        all.isEmpty() ? 1 : common.width() * common.height() / (all.width() * all.height());
    // The map covers a corner. That is too high a price for showing an empty margin, or the end of
    // a grid, which the wheel reaches.
    const bool isLongGrid = !scene_.board() && scene_.layout().list.isVertical &&
                            common.width() >= allOfIt * all.width();
    setVisible(share < allOfIt && !isLongGrid && scene_.hasControls() &&
               scene_.hasPartsBeyond(seen));

    const QWidget* home = parentWidget();
    const int foot = (scene_.board() ? scaled(int(diagram::WorkerLine::height)) : 0) +
                     (scene_.hasButtons() ? 34 : 12);
    move(home->width() - width() - 12, home->height() - height() - foot);
    update();
}

QTransform Minimap::toMap() const {
    const QRectF all = scene_.extent();
    const double scale = std::min((width() - 2 * mapMargin) / std::max(1.0, all.width()),
                                  (height() - 2 * mapMargin) / std::max(1.0, all.height()));
    QTransform map;
    map.translate(width() / 2.0, height() / 2.0);
    map.scale(scale, scale);
    map.translate(-all.center().x(), -all.center().y());
    return map;
}

void Minimap::paintEvent(QPaintEvent*) {
    SmoothPainter p(this);
    Look look = scene_.look();
    look.words = nullptr;
    Drawing d(p, look);
    d.box(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 8, d(Tone::Panel), d(Tone::Border));
    if (scene_.empty()) return;
    const QTransform map = toMap();
    const diagram::Layout& layout = scene_.layout();
    const auto plain = [&](const diagram::Box& box) {
        d.box(map.mapRect(toQt(box)), 1.5, d(Tone::Canvas), d(Tone::Border), 0.8);
    };
    if (const diagram::Board* board = scene_.board())
        for (const diagram::Unit& unit : board->units) plain(unit.box);
    else if (!layout.fleetAlone())
        d.box(map.mapRect(toQt(layout.network)), 3, d(Tone::Road), d(Tone::RoadLine), 0.8);
    const auto card = [&](std::uint32_t machine, const diagram::Box& box) {
        const cluster::MachinePicture& m = scene_.picture().machines[machine];
        const bool bad = !m.on || (m.registered && !m.ready);
        if (!bad) return plain(box);
        d.box(map.mapRect(toQt(box)), 1.5, d(Tone::DarkMachine), d(Tone::NotReady), 1.4);
    };
    for (const auto& c : layout.controlPlanes()) card(c.machine, c.box);
    constexpr std::size_t mostTiles = 500; // More would be smaller than a pixel here.
    if (layout.fleet && layout.workers.size() > mostTiles)
        for (const diagram::FleetZone& zone : layout.fleet->zones) plain(zone.box);
    else
        for (const auto& c : layout.workers) card(c.machine, c.box);
    for (const diagram::Box& box : zonesAndRecordsOfGrid(layout)) plain(box);
    d.box(map.mapRect(seen_) & QRectF(rect()).adjusted(1, 1, -1, -1), 2, look(Tone::Leader, 0.10),
          d(Tone::Leader), 1.8);
}

void Minimap::mousePressEvent(QMouseEvent* event) {
    Q_EMIT wanted(toMap().inverted().map(event->position()));
}

void Minimap::mouseMoveEvent(QMouseEvent* event) {
    if (event->buttons() & Qt::LeftButton) mousePressEvent(event);
}

} // namespace maqueta::views
