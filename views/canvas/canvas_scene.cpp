#include "views/canvas/canvas_scene.h"

#include "diagram/layout/workers/card_words.h"
#include "views/canvas/fleet/fleet_item.h"
#include "views/canvas/items/gauge_item.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/sync/scene_sync.h"
#include "views/canvas/words.h"
#include "views/style/trace_words.h"

#include <QPainter>

#include <algorithm>
#include <cmath>
#include <utility>

namespace maqueta::views {

using cluster::ProcessKind;

namespace {

constexpr double smallestTarget = 32; // of what is clicked, in units

std::pair<std::string_view, std::string_view> nameOf(const cluster::Picture& picture,
                                                     const diagram::Gauge& gauge) {
    const cluster::DeploymentPicture& d = picture.deployments[gauge.deployment];
    return {d.ns, d.name};
}

} // namespace

CanvasScene::CanvasScene(QObject* parent) : QGraphicsScene(parent) {
    setItemIndexMethod(QGraphicsScene::NoIndex);
}

void CanvasScene::setFrame(const Frame& frame) {
    const std::shared_ptr<const cluster::Picture> before = frame_.picture;
    const bool arranged = frame.layout != frame_.layout || frame.whatIf != frame_.whatIf ||
                          frame.machines != frame_.machines ||
                          ((board() || layout_.signs()) && frame.application != frame_.application);
    frame_ = frame;
    if (empty()) return;
    if (arranged || frame_.picture != before) {
        follow(arranged ? nullptr : before.get());
        followRequest();
    }
    followSelection();
    takePose();
}

void CanvasScene::followRequest() {
    requestPath_.reset();
    if (!layout_.as<diagram::TrafficLayout>()) return;
    const auto leg = diagram::legNow(picture());
    if (!leg) return;
    followed_ = *leg;
    requestPath_ = diagram::pathOf(picture(), layout_, picture().request[*leg]);
}

void CanvasScene::follow(const cluster::Picture* before) {
    const auto gaugeBefore = gauge_;
    gauge_ = diagram::gaugeOf(picture());
    using diagram::LayoutReuse;
    // The gauge takes room from the tray. Finding it walks over all pods, so that is done once.
    const bool sameRoom = gauge_.has_value() == gaugeBefore.has_value();
    const LayoutReuse reuse = before && sameRoom && isNothing(marks_.dragged)
                                  ? diagram::reuseOf(layout_, *before, picture())
                                  : LayoutReuse::None;
    if (reuse == LayoutReuse::None) return relayout();
    if (reuse == LayoutReuse::AllButPods) placePods();
    const bool sameGauge = !gauge_ || nameOf(*before, *gaugeBefore) == nameOf(picture(), *gauge_);
    if (reuse == LayoutReuse::All && sameGauge) {
        // Items read from the picture what they show. Only the gauge keeps something of it.
        if (auto* item = gauge_ ? items_.value(gaugeKey(*this)) : nullptr)
            static_cast<GaugeItem*>(item)->setGauge(*gauge_);
        return;
    }
    bringIntoLine();
}

void CanvasScene::takePose() {
    static const diagram::MovieMap still;
    static const std::vector<cluster::Beat> noBeats;
    static const std::vector<cluster::Transit> noTransits;
    pose_ = diagram::poseAt(
        {.picture = picture(),
         .layout = layout_,
         .beats = frame_.beats ? *frame_.beats : noBeats,
         .transits = frame_.transits ? *frame_.transits : noTransits,
         .film = frame_.film ? *frame_.film : still,
         .movie = frame_.movieMs,
         .straight = frame_.speed > 4,
         // An answer must not freeze a pod on its way over words.
         .stillLife = frame_.speed > 8 || frame_.reducedMotion || (frame_.whatIf && frame_.settled),
         .fades = frame_.reducedMotion,
         .settled = frame_.settled,
         .oneMover = !frame_.focus.isEmpty(),
         .verdicts = frame_.verdicts});
    update();
}

diagram::Room CanvasScene::room() const {
    diagram::Room room = room_;
    room.buttons = hasButtons_;
    room.addWorker = hasButtons_ && frame_.machines && !look_.presenting;
    return room;
}

diagram::LayoutOptions CanvasScene::layoutOptions() const {
    diagram::LayoutOptions options = frame_.options();
    options.whatIf = frame_.whatIf;
    options.wider *= wider_;
    if (!room_.empty()) options.room = room();
    if (!options.local) options.local = modelText;
    if (options.subject != cluster::Subject::Application || options.pageWidth > 0) return options;
    options.larger = larger_;
    if (marks_.selected.isEmpty()) return options;
    const ObjectReference& selected = marks_.selected.first().object;
    const cluster::PodPicture* pod =
        selected.is(api::Kind::Pod)
            ? picture().pod(selected.ns.toStdString(), selected.name.toStdString())
            : nullptr;
    if (!selected.kind.isEmpty())
        options.selected = (pod ? application::ObjectId{pod->workloadKind, pod->ns, pod->workload}
                                : idOf(selected))
                               .text();
    return options;
}

void CanvasScene::relayout() {
    newcomer_ = {};
    const bool ofApplication = frame_.options().subject == cluster::Subject::Application;
    if (ofApplication != (board() != nullptr)) wider_ = 1;
    if (ofApplication)
        layOutBoard();
    else if (const auto role = arriving(marks_.dragged))
        makeRoomFor(*role);
    else
        layout_ = diagram::layoutOf(picture(), layoutOptions(), frame_.application);
    if (!ofApplication && look_.px(diagram::smallWords) != layout_.fit.words) placePods();
    zones_.clear();
    for (const cluster::MachinePicture& m : picture().machines)
        if (const QString zone = toQString(m.spec.zone); !zone.isEmpty() && !zones_.contains(zone))
            zones_ << zone;
    setSceneRect(toQt(layout_.bounds).adjusted(-400, -300, 400, 300));
    bringIntoLine();
}

void CanvasScene::placePods() {
    const double words = look_.px(diagram::smallWords);
    diagram::placeCardsFor(
        picture(), words <= diagram::largestPodWords ? words : diagram::smallWords, layout_);
}

void CanvasScene::bringIntoLine() {
    syncItems();
    const auto gone = [&](const Part& part) {
        // A pod may have given way to a number, or to a tile.
        if ((board() || layout_.fleet) && part.kind == Part::Kind::Pod &&
            picture().pod(part.object.ns.toStdString(), part.object.name.toStdString()))
            return false;
        // A workload has no plate there, and lights the tiles of its pods.
        if (part.kind == Part::Kind::Object && layout_.fleetAlone()) return false;
        return boxOf(part).isNull();
    };
    marks_.selected.removeIf(gone);
    if (marks_.focused && gone(marks_.focused)) marks_.focused = {};
}

void CanvasScene::fitWords() {
    if (!empty()) board() ? relayout() : bringIntoLine();
}

std::optional<cluster::Role> CanvasScene::arriving(const DragItem& item) const {
    const auto role = newMachineOf(item);
    return role && judgeDrop(item, {}, picture()).accepted ? role : std::nullopt;
}

void CanvasScene::makeRoomFor(cluster::Role role) {
    cluster::Picture then = picture();
    const auto index = static_cast<std::uint32_t>(then.machines.size());
    cluster::MachinePicture machine;
    machine.spec = then.another(role);
    machine.on = true;
    then.machines.push_back(machine);
    layout_ = diagram::layoutOf(then, layoutOptions(), frame_.application);
    newcomer_ = toQt(layout_.boxOf(index));
    // It has a place, but is not there yet.
    if (auto* plane = std::get_if<diagram::ControlPlaneLayout>(&layout_.subject))
        std::erase_if(plane->cards, [&](const auto& card) { return card.machine == index; });
    std::erase_if(layout_.workers, [&](const auto& card) { return card.machine == index; });
    for (diagram::ZoneArea& zone : layout_.zones) std::erase(zone.machines, index);
}

void CanvasScene::drag(const DragItem& item) {
    const bool moves = !empty() && arriving(item) != arriving(marks_.dragged);
    marks_.dragged = item;
    if (isNothing(item)) {
        marks_.dropTarget = {};
        marks_.context = {};
    }
    if (moves) {
        relayout();
        followRequest();
        takePose(); // it follows the places
    }
    update();
}

// By its place in the run's cast; of one that nobody saw come, such as a pod that was restored from
// another cluster's snapshot, by its name.
int CanvasScene::hueOf(const std::string& ns, const std::string& workload) const {
    constexpr auto looks = static_cast<std::size_t>(workloadLooks);
    // The cast has not seen the pods of a dump come, and would recolour a workload at its next pod.
    // Only a few machines stand before the first Node.
    const auto& machines = picture().machines;
    const bool imported = std::any_of(
        machines.begin(), machines.begin() + std::min<std::ptrdiff_t>(8, std::ssize(machines)),
        [](const auto& m) { return !m.spec.like.empty(); });
    const auto place = frame_.cast && !imported ? frame_.cast->placeOf(ns, workload) : std::nullopt;
    if (place) return static_cast<int>(static_cast<std::size_t>(*place) % looks);
    std::size_t sum = 0;
    for (const char c : workload) sum = sum * 31 + static_cast<unsigned char>(c);
    return static_cast<int>(sum % looks);
}

void CanvasScene::setLook(const Look& look) {
    const bool larger = look.px(12) != look_.px(12);
    look_ = look;
    if (!empty() && board()) {
        zoomBoard();
    } else if (larger && !empty()) { // Cards and badges make room for their words.
        placePods();
        followRequest();
        takePose(); // Pods on their way have other places to go to.
        syncItems();
    }
    update();
}

bool CanvasScene::shows(const Part& part) const {
    if (showsAll()) return true;
    const auto nameOf = [&](std::uint32_t machine) {
        return toQString(picture().machines[machine].spec.name);
    };
    // The machine that it is on, or sits on.
    QString home = part.machine;
    if (part.kind == Part::Kind::Pod) {
        const std::string ns = part.object.ns.toStdString(), name = part.object.name.toStdString();
        for (const cluster::PodPicture& pod : picture().pods)
            if (pod.machine >= 0 && pod.ns == ns && pod.name == name)
                home = nameOf(static_cast<std::uint32_t>(pod.machine));
    } else if (part.kind == Part::Kind::Fault && part.fault < picture().faults.size()) {
        const cluster::FaultPicture& fault = picture().faults[part.fault];
        if (!fault.machines.empty() && fault.others.empty()) home = nameOf(fault.machines[0]);
    }
    return std::any_of(only_.cbegin(), only_.cend(), [&](const Part& shown) {
        return shown == part || (shown.kind == Part::Kind::Machine && shown.machine == home);
    });
}

bool CanvasScene::paintInto(QPainter& painter, const QRectF& source, bool ground,
                            const Progress& progress) {
    wordBoxes_.clear();
    if (ground) drawGround(painter, source);
    QList<QGraphicsItem*> all = items();
    std::stable_sort(all.begin(), all.end(), [](const QGraphicsItem* a, const QGraphicsItem* b) {
        return a->zValue() < b->zValue(); // which a scene without an index does not do
    });
    for (qsizetype i = 0; i < all.size(); ++i) {
        if (progress && !progress(double(i) / double(all.size()))) return false;
        if (all[i]->boundingRect().intersects(source)) all[i]->paint(&painter, nullptr, nullptr);
    }
    return true;
}

DropVerdict CanvasScene::verdictFor(const Part& part) const {
    if (empty() || isNothing(marks_.dragged)) return {};
    return judgeDrop(marks_.dragged, part, picture(), marks_.context);
}

Part CanvasScene::partAt(QPointF at) const {
    const PartItem* best = nullptr;
    for (const PartItem* item : items_) {
        if (!item->part() || !item->hits(at)) continue;
        if (!best || item->zValue() > best->zValue()) best = item;
    }
    if (!best) return {};
    // The ear on a worker's card is its kubelet.
    if (best->part().kind == Part::Kind::Machine)
        for (const diagram::WorkerCard& card : layout_.workers) {
            if (card.look != diagram::WorkerLook::Cards ||
                picture().machines[card.machine].spec.name != best->part().machine.toStdString())
                continue;
            const double end = card.power.empty() ? card.box.right() - 10 : card.power.x;
            const QRectF ear(card.ear.x - 10, card.box.y + 6, end - card.ear.x + 10, 32);
            if (ear.contains(at) && picture().machines[card.machine].ready)
                return {.kind = Part::Kind::Process,
                        .machine = best->part().machine,
                        .process = ProcessKind::Kubelet};
        }
    return best->part();
}

Part CanvasScene::dropPartAt(QPointF at, double least) const {
    const Part here = partAt(at);
    if (here && verdictFor(here).accepted) return here;
    // A little beside something that takes it is meant for that.
    const PartItem* nearest = nullptr;
    double best = 0;
    for (const PartItem* item : items_) {
        if (!item->part() || (board() && !item->walkable())) continue;
        const QRectF box = item->target();
        const double growX = std::max(0.0, least - box.width()) / 2;
        const double growY = std::max(0.0, least - box.height()) / 2;
        if (growX + growY == 0 || !box.adjusted(-growX, -growY, growX, growY).contains(at))
            continue;
        if (!verdictFor(item->part()).accepted) continue;
        const double distance = QLineF(box.center(), at).length();
        if (nearest && distance >= best) continue;
        nearest = item;
        best = distance;
    }
    if (nearest) return nearest->part();
    // What lies on a card does not hide it: a crash is not for a pod, but for its node.
    for (const PartItem* item : items_) {
        const QRectF box = item->target();
        if (!item->part() || !item->hits(at) || !verdictFor(item->part()).accepted) continue;
        const double area = box.width() * box.height();
        if (nearest && area >= best) continue;
        nearest = item;
        best = area;
    }
    return nearest ? nearest->part() : here;
}

QString CanvasScene::powerSwitchAt(QPointF at) const {
    if (empty()) return {};
    const auto hit = [&](const diagram::Box& box) {
        const double growX = std::max(0.0, smallestTarget - box.w) / 2;
        const double growY = std::max(0.0, smallestTarget - box.h) / 2;
        return toQt(box).adjusted(-growX, -growY, growX, growY).contains(at);
    };
    if (const auto* tile =
            layout_.fleet ? dynamic_cast<const TileItem*>(itemOf(partAt(at))) : nullptr;
        tile && tile->target().contains(at))
        return tile->power().contains(at) ? tile->part().machine : QString();
    for (const WorkerLine::Pill& pill : workerLine_.pills)
        if (hit({pill.box.x, pill.box.y, pill.box.h + 18 * workerLine_.larger, pill.box.h}))
            return toQString(picture().machines[pill.machine].spec.name);
    for (const auto& card : layout_.controlPlanes())
        if (hit(card.power)) return toQString(picture().machines[card.machine].spec.name);
    for (const auto& card : layout_.workers)
        if (!card.power.empty() && hit(card.power))
            return toQString(picture().machines[card.machine].spec.name);
    return {};
}

bool CanvasScene::cameraAt(QPointF at) const {
    const auto* plane = layout_.as<diagram::ControlPlaneLayout>();
    return !empty() && plane && toQt(plane->camera).contains(at);
}

QVector<Part> CanvasScene::zoneAt(QPointF at) const {
    QVector<Part> machines;
    for (const diagram::ZoneArea& zone : layout_.zones) {
        if (!toQt(zone.box).contains(at)) continue;
        for (const std::uint32_t machine : zone.machines)
            machines.append({.kind = Part::Kind::Machine,
                             .machine = toQString(picture().machines[machine].spec.name)});
    }
    return machines;
}

QVector<Part> CanvasScene::partsIn(const QRectF& area) const {
    QVector<Part> parts;
    for (const Part& part : walk())
        if ((part.kind == Part::Kind::Machine || part.kind == Part::Kind::Pod) &&
            area.intersects(boxOf(part)))
            parts.append(part);
    // Inside one card: its pods; around cards: the cards.
    const auto pod = [](const Part& p) { return p.kind == Part::Kind::Pod; };
    for (const Part& part : parts)
        if (part.kind == Part::Kind::Machine && boxOf(part).contains(area)) {
            parts.removeIf([&](const Part& p) { return !pod(p); });
            return parts;
        }
    parts.removeIf(pod);
    return parts;
}

QVector<Part> CanvasScene::walk() const {
    if (board()) return walkBoard();
    struct Stop {
        QRectF box;
        Part part;
    };
    QVector<Stop> stops;
    for (const PartItem* item : items_)
        if (item->walkable()) stops.append({item->target(), item->part()});
    // By rows, a card before what is on it.
    std::sort(stops.begin(), stops.end(), [](const Stop& a, const Stop& b) {
        if (a.box.y() != b.box.y()) return a.box.y() < b.box.y();
        return a.box.x() != b.box.x() ? a.box.x() < b.box.x() : a.box.width() > b.box.width();
    });
    // Chips and pods follow their machine.
    QVector<Part> out;
    const auto inside = [](const Stop& inner, const Stop& outer) {
        return outer.part.kind == Part::Kind::Machine && inner.part.kind != Part::Kind::Machine &&
               outer.box.contains(inner.box.center());
    };
    const auto isMachine = [](const Stop& s) { return s.part.kind == Part::Kind::Machine; };
    QVector<Stop> others = stops; // There may be thousands of machines.
    others.removeIf(isMachine);
    for (const Stop& stop : stops) {
        const auto owns = [&](const Stop& s) { return inside(stop, s); };
        if (!isMachine(stop) && std::any_of(stops.cbegin(), stops.cend(), owns)) continue;
        // A control plane that takes workloads has two cards, and is one stop.
        if (!isMachine(stop) || layout_.controlPlanes().empty() || boxOf(stop.part) == stop.box)
            out.append(stop.part);
        for (const Stop& s : others)
            if (inside(s, stop) && !out.contains(s.part)) out.append(s.part);
    }
    return out;
}

// A part of a board may have several items. The smallest one that Tab stops at stands for it.
const PartItem* CanvasScene::itemOf(const Part& part) const {
    if (part.kind == Part::Kind::Machine)
        for (const QString& key :
             {TileItem::keyOf(part.machine), QStringLiteral("machine:") + part.machine})
            if (const PartItem* item = items_.value(key)) return item;
    const auto rank = [](const PartItem* item) {
        const QRectF box = item->target();
        return std::tuple(!item->walkable(), box.height(), box.y(), box.x());
    };
    const PartItem* best = nullptr;
    for (const PartItem* item : items_) {
        if (!(item->part() == part)) continue;
        if (!board()) return item;
        if (!best || rank(item) < rank(best)) best = item;
    }
    return best;
}

QRectF CanvasScene::boxOf(const Part& part) const {
    const PartItem* item = itemOf(part);
    return item ? item->target() : QRectF();
}

QString CanvasScene::spoken(const Part& part) const {
    const PartItem* item = itemOf(part);
    return item ? item->spoken() : QString();
}

const diagram::PodFlight* CanvasScene::flightOf(std::uint32_t pod) const {
    for (const auto& flight : pose_.pods)
        if (flight.pod == pod) return &flight;
    return nullptr;
}

bool CanvasScene::heardOf(std::uint32_t pod) const {
    return std::binary_search(pose_.heard.begin(), pose_.heard.end(), pod);
}

double CanvasScene::appearOf(std::uint32_t pod) const {
    for (const auto& p : pose_.podPoses)
        if (p.pod == pod) return std::clamp(p.appear, 0.0, 1.0);
    return 1;
}

QRectF CanvasScene::upperEdgeOf(std::uint32_t machine) const {
    QRectF edge = toQt(layout_.boxOf(machine));
    for (const PartItem* item : items_)
        if (const QRectF badge = item->target();
            item->part().kind == Part::Kind::Fault && badge.top() < edge.top() &&
            badge.bottom() > edge.top() && badge.left() >= edge.left() &&
            badge.left() < edge.right())
            edge.setLeft(std::min(edge.right(), badge.right() + 6));
    return edge;
}

const diagram::MachinePose* CanvasScene::poseOf(std::uint32_t machine) const {
    for (const auto& m : pose_.machines)
        if (m.machine == machine) return &m;
    return nullptr;
}

} // namespace maqueta::views
