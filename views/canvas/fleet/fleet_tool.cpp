#include "views/canvas/fleet/fleet_tool.h"

#include "api/names.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/fleet/fleet_item.h"
#include "views/canvas/fleet/fleet_painter.h"
#include "views/canvas/fleet/fleet_words.h"
#include "views/style/texts.h"

#include <QMenu>
#include <QMouseEvent>
#include <QToolButton>

namespace maqueta::views {

FleetTool::FleetTool(CanvasView& canvas)
    : CanvasTool(canvas), button_(new QToolButton(canvas.viewport())) {
    button_->setObjectName("fleetLabels");
    button_->setCursor(Qt::ArrowCursor);
    button_->setAttribute(Qt::WA_NoMousePropagation);
    button_->setPopupMode(QToolButton::InstantPopup);
    auto* menu = new QMenu(button_);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fillLabels(*menu); });
    button_->setMenu(menu);
    button_->hide();
}

const diagram::Fleet* FleetTool::fleet() const {
    const diagram::Layout& layout = scene().layout();
    if (layout.grid() && !layout.grid()->tiles.empty()) return &layout.grid()->zones;
    return layout.fleet ? &*layout.fleet : nullptr;
}

const std::vector<diagram::WorkerCard>& FleetTool::tiles() const {
    const diagram::Layout& layout = scene().layout();
    return layout.grid() ? layout.grid()->tiles : layout.workers;
}

diagram::FleetCensus FleetTool::census() const {
    return diagram::censusOf(scene().picture(), *fleet(), tiles(), scene().frame().whatIf.get());
}

void FleetTool::follow() {
    if (!fleet() || scene().look().presenting) return button_->hide();
    const QString text = tr("Group by") + " ▾";
    if (button_->text() != text) {
        button_->setText(text);
        button_->setAccessibleName(tr("Group by"));
        button_->setToolTip(tr("Choose the labels that sort the nodes into columns and rows"));
    }
    const QRect corner = view().mapFromScene(toQt(fleet()->corner)).boundingRect();
    const QSize size = button_->sizeHint();
    button_->setGeometry({{corner.x() - 4, corner.center().y() - size.height() / 2}, size});
    button_->setVisible(size.width() <= corner.width() + 10 && size.height() <= corner.height());
}

void FleetTool::fillLabels(QMenu& menu) {
    menu.clear();
    if (!fleet()) return;
    const diagram::FleetLabels now = fleet()->labels;
    const auto offer = [&](const QString& title, const QString& usual,
                           std::string diagram::FleetLabels::*axis, QStringList keys) {
        const QString chosen = toQString(now.*axis);
        if (!chosen.isEmpty() && !keys.contains(chosen)) keys << chosen;
        keys.prepend({});
        menu.addAction(title)->setEnabled(false);
        for (const QString& key : std::as_const(keys)) {
            diagram::FleetLabels then = now;
            then.*axis = key.toStdString();
            QAction* action = menu.addAction(key.isEmpty() ? usual : key, this,
                                             [this, then] { Q_EMIT labelsChosen(then); });
            action->setCheckable(true);
            action->setChecked(key == chosen);
        }
    };
    const QStringList keys = view().labelKeys();
    offer(tr("Columns"), tr("zone"), &diagram::FleetLabels::columns, keys);
    if (scene().layout().grid()) return;

    menu.addSeparator();
    offer(tr("Rows"), tr("pool"), &diagram::FleetLabels::rows,
          keys + QStringList{toQString(api::names::labelZone)});
}

std::optional<std::size_t> FleetTool::switchAt(QPoint at) const {
    const QPointF point = view().mapToScene(at);
    // The badge of a fault may lie above a switch.
    for (std::size_t zone = 0; fleet() && zone < fleet()->zones.size(); ++zone)
        if (toQt(fleet()->zones[zone].power).contains(point) && !view().partAt(at)) return zone;
    return {};
}

std::optional<std::pair<std::size_t, std::size_t>> FleetTool::barAt(QPoint at) const {
    const QPointF point = view().mapToScene(at);
    for (std::size_t pool = 0; scene().layout().fleet && pool < fleet()->pools.size(); ++pool)
        for (std::size_t zone = 0; zone < fleet()->zones.size(); ++zone)
            if (showsBars(fleet()->pools[pool], view().zoom()) &&
                toQt(fleet()->bodyOf(zone, pool)).contains(point))
                return std::pair(zone, pool);
    return {};
}

// The switch cuts the power while any machine of the zone has some.
void FleetTool::toggle(std::size_t zone) {
    if (!fleet() || zone >= fleet()->zones.size()) return;
    const bool on = census().zones[zone].dark();
    QStringList machines;
    for (std::size_t i = 0; i < tiles().size(); ++i)
        if (const cluster::MachinePicture& m = scene().picture().machines[tiles()[i].machine];
            fleet()->zoneOf[i] == zone && m.exists && m.on != on)
            machines << toQString(m.spec.name);
    if (machines.isEmpty()) return;
    if (on || !asksWhatIf_) {
        Q_EMIT powerWanted(machines, on);
        return;
    }
    const auto [label, value] = diagram::columnLabelOf(
        *scene().picture().machine(machines.first().toStdString()), fleet()->labels);
    // A column that stands for several zones has no one value.
    Q_EMIT lossWanted(toQString(label),
                      fleet()->zones[zone].group.merged > 0 ? QString() : toQString(value),
                      machines);
}

bool FleetTool::press(const QMouseEvent& event) {
    pressed_ = switchAt(event.position().toPoint());
    return pressed_.has_value();
}

bool FleetTool::release(const QMouseEvent& event) {
    const std::optional<std::size_t> zone = std::exchange(pressed_, {});
    if (zone && zone == switchAt(event.position().toPoint())) toggle(*zone);
    return zone.has_value();
}

bool FleetTool::doubleClick(const QMouseEvent& event) {
    if (press(event)) return true; // Two quick clicks on a switch are two clicks.
    const QPoint at = event.position().toPoint();
    const auto bar = barAt(at);
    if (!bar) return false;
    const double scale = 2 * diagram::smallestTile / fleet()->pools[bar->second].tileW;
    view().pan(view().viewport()->rect().center() - at);
    view().zoomBy(scale / view().zoom());
    return true;
}

QString FleetTool::tipAt(QPoint at) const {
    if (!fleet()) return {};
    if (const auto zone = switchAt(at))
        return (census().zones[*zone].dark() ? tr("A click switches %1 on.")
                : asksWhatIf_                ? tr("A click shows what happens without %1.")
                                             : tr("A click cuts the power of %1."))
            .arg(namesOfZone(*fleet(), *zone).first());
    if (const auto bar = barAt(at))
        return countText(census().cell(bar->first, bar->second)) + '\n' +
               tr("A double click shows its nodes.");
    if (const Part part = view().partAt(at)) {
        const bool onSwitch = !scene().powerSwitchAt(view().mapToScene(at)).isEmpty();
        return (tileOf(scene(), part) ||
                (scene().layout().grid() && part.kind == Part::Kind::Machine)) &&
                       !onSwitch
                   ? view().spoken(part)
                   : QString();
    }
    const QPointF point = view().mapToScene(at);
    for (std::size_t zone = 0; zone < fleet()->zones.size(); ++zone)
        if (toQt(fleet()->zones[zone].title).contains(point))
            return namesOfZone(*fleet(), zone).first() + '\n' + countText(census().zones[zone]);
    for (std::size_t pool = 0; pool < fleet()->pools.size(); ++pool)
        if (toQt(fleet()->pools[pool].side).contains(point))
            return nameOfPool(*fleet(), pool) + '\n' + countText(census().pools[pool]);
    return {};
}

std::optional<Qt::CursorShape> FleetTool::cursorAt(QPoint at) const {
    return switchAt(at) ? std::optional(Qt::PointingHandCursor) : std::nullopt;
}

// The keyboard reaches the switch of a zone through the menu of any of its tiles.
void FleetTool::fillMenu(QMenu& menu, const Part& part) {
    if (!fleet() || part.kind != Part::Kind::Machine) return;
    const auto machine = std::uint32_t(scene().picture().machineIndex(part.machine.toStdString()));
    const auto tile = std::ranges::find(tiles(), machine, &diagram::WorkerCard::machine);
    if (tile == tiles().end()) return;

    const std::size_t zone = fleet()->zoneOf[std::size_t(tile - tiles().begin())];
    if (fleet()->zones[zone].power.empty()) return;
    const QString text = census().zones[zone].dark() ? tr("Switch %1 on")
                         : asksWhatIf_               ? tr("What if %1 is lost?")
                                                     : tr("Cut the power of %1");
    menu.addAction(text.arg(namesOfZone(*fleet(), zone).first()), this,
                   [this, zone] { toggle(zone); });
}

} // namespace maqueta::views
