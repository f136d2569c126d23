// How the scene's items follow its layout.
#pragma once

#include "diagram/layout/route.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/application/board_items.h"
#include "views/canvas/items/fault_item.h"
#include "views/canvas/items/fleet_item.h"
#include "views/canvas/items/gauge_item.h"
#include "views/canvas/items/ground.h"
#include "views/canvas/items/invitation_item.h"
#include "views/canvas/items/legend_item.h"
#include "views/canvas/items/machines.h"
#include "views/canvas/items/motion.h"
#include "views/canvas/items/request_item.h"
#include "views/canvas/items/shelf_item.h"
#include "views/canvas/items/workloads/plate_item.h"
#include "views/canvas/items/workloads/pod_item.h"
#include "views/canvas/items/workloads/sign_item.h"
#include "views/canvas/notes/note_item.h"
#include "views/canvas/words.h"

#include <algorithm>
#include <map>

namespace maqueta::views {

// Brings the items in line with the layout: places those that stay, makes the new, drops the rest.
class CanvasScene::Sync {
public:
    explicit Sync(CanvasScene& scene) : s_(scene), old_(std::move(scene.items_)) {
        s_.items_.clear();
    }

    void run() {
        s_.workerLine_ = {};
        std::visit([this](const auto& subject) { add(subject); }, s_.layout_.subject);
        const diagram::SignBand* band = s_.layout_.signs();
        if (band || !s_.layout_.more.empty()) single<AsksItem>("asks", s_.layout_.bounds);
        if (band) signs(*band);
        controlPlanes();
        workers();
        if (const diagram::Tray* tray = s_.layout_.tray())
            for (const diagram::PodSlot& slot : tray->waiting) pod(slot, true);
        if (!s_.board()) faults();
        notes();
        single<LegendItem>("legend", s_.layout_.legend);
        qDeleteAll(old_);
        s_.placeLegend(); // it tells of the badges that are there
    }

    // The gauge that is there shows what its Deployment has come to.
    static void showGauge(CanvasScene& scene) {
        if (auto* item = static_cast<GaugeItem*>(scene.items_.value(gaugeKey(scene))))
            item->setGauge(*scene.gauge_);
    }

    static QString keyOf(const Part& part) {
        const QChar apart = '/';
        return QChar('a' + int(part.kind)) + part.object.kind + apart + part.object.ns + apart +
               part.object.name + apart + part.to.kind + apart + part.to.ns + apart + part.to.name +
               part.visitors;
    }

private:
    static QString gaugeKey(const CanvasScene& scene) {
        const auto& d = scene.picture().deployments[scene.gauge_->deployment];
        return QStringLiteral("gauge:%1/%2").arg(toQString(d.ns), toQString(d.name));
    }
    static cluster::ProcessKind kindOf(diagram::Chip chip) {
        switch (chip) {
        case diagram::Chip::ApiServer: return cluster::ProcessKind::ApiServer;
        case diagram::Chip::Etcd: return cluster::ProcessKind::Etcd;
        case diagram::Chip::Scheduler: return cluster::ProcessKind::Scheduler;
        case diagram::Chip::ControllerManager: return cluster::ProcessKind::ControllerManager;
        }
        return cluster::ProcessKind::ApiServer;
    }
    template <class Item, class Make>
    Item* keep(const QString& key, Make make) {
        PartItem* item = old_.take(key);
        if (!item) {
            item = make();
            s_.addItem(item);
        }
        s_.items_.insert(key, item);
        return static_cast<Item*>(item);
    }
    template <class Item>
    void single(const char* key, const diagram::Box& box) {
        keep<Item>(QString::fromLatin1(key), [&] { return new Item(s_); })->place(box);
    }
    QString nameOf(std::uint32_t machine) const {
        return toQString(s_.picture().machines[machine].spec.name);
    }
    Part machinePart(std::uint32_t machine) const {
        return {.kind = Part::Kind::Machine, .machine = nameOf(machine)};
    }
    template <class Item>
    Item* machine(std::uint32_t index, const diagram::Box& box) {
        const Part part = machinePart(index);
        Item* item = keep<Item>(QStringLiteral("machine:") + part.machine,
                                [&] { return new Item(s_, part); });
        item->setMachine(index);
        item->place(box);
        stack(item, Level::Card, index);
        return item;
    }
    // Cards that a person has put somewhere lie above those that stand in their rows.
    void stack(PartItem* item, Level level, std::uint32_t machine) const {
        const auto& all = s_.picture().machines;
        const bool moved =
            s_.frame_.layout && s_.frame_.layout->positions.count(all[machine].spec.name) > 0;
        item->stack(level, machine + (moved ? all.size() : 0), 2 * all.size());
    }

    // Each subject has one of these. Items of one level are drawn in the order in which they come.
    void add(const diagram::ControlPlaneLayout& plane) {
        network();
        single<RailItem>("rail", plane.rail);
        single<TrayItem>("tray", plane.tray.box);
        single<ShelfItem>("shelf", plane.shelf);
        single<InvitationItem>("invitation", s_.layout_.bounds);
        if (plane.clientMachine >= 0)
            machine<PillItem>(static_cast<std::uint32_t>(plane.clientMachine), plane.client);
        if (plane.loadBalancerMachine >= 0)
            machine<PillItem>(static_cast<std::uint32_t>(plane.loadBalancerMachine),
                              plane.loadBalancer);
        gauge(plane.gauge);
        photos(plane);
    }
    void add(const diagram::WorkloadsLayout& workloads) {
        network();
        single<TrayItem>("tray", workloads.tray.box);
        for (std::size_t i = 0; i < workloads.plates.size(); ++i) {
            const diagram::WorkloadPlate& plate = workloads.plates[i];
            // A pod that nobody owns is selected on its worker's card.
            const Part part =
                plate.kind == "Pod" ? Part{} : objectPart(plate.kind, plate.ns, plate.name);
            placeNth<PlateItem>("plate:" + plate.kind + ":" + plate.ns + "/" + plate.name, part, i,
                                plate.box);
        }
    }
    void add(const diagram::ApplicationLayout& application) {
        const diagram::Board& board = *application.board;
        onBoard<ElementItem>(board, board.elements, u'e');
        onBoard<ConnectorItem>(board, board.connectors, u'c');
        if (board.onPaper || s_.seen_.isEmpty()) return;
        s_.workerLine_ = workerLineOf(s_, s_.wantedWords() / s_.look_.scale);
        single<WorkerRoadItem>("workers' road", s_.workerLine_.road);
        for (const WorkerLine::Pill& pill : s_.workerLine_.pills) {
            const Part part = machinePart(pill.machine);
            auto* item = keep<WorkerPillItem>(QStringLiteral("pill:") + part.machine,
                                              [&] { return new WorkerPillItem(s_, part); });
            item->setMachine(pill.machine);
            item->place(pill.box);
            item->setZValue(static_cast<double>(Level::OnBridge));
        }
    }
    void add(const diagram::TrafficLayout&) {
        network();
        single<RequestItem>("request", s_.layout_.bounds);
    }

    // One part may be shown several times, so its items are numbered.
    template <class Item, class Things>
    void onBoard(const diagram::Board& board, const Things& things, QChar prefix) {
        QHash<QString, int> counts;
        for (std::size_t i = 0; i < things.size(); ++i) {
            const Part part = partOf(board, things[i]);
            const QString key = keyOf(part);
            keep<Item>(prefix + QString::number(counts[key]++) + key, [&] {
                return new Item(s_, part);
            })->setIndex(i);
        }
    }
    void notes() {
        if (s_.frame_.options().notes.empty()) return;
        const double px = s_.look_.px(diagram::noteWords);
        for (diagram::PlacedNote& note :
             diagram::placeNotes(s_.picture(), s_.layout_, s_.layoutOptions(), px)) {
            const quint32 id = note.note.id;
            const QString key = QStringLiteral("note:%1:%2").arg(id).arg(note.piece);
            keep<NoteItem>(key, [&] { return new NoteItem(s_, id); })->setNote(std::move(note));
        }
    }
    void network() {
        single<ZonesItem>("zones", s_.layout_.bounds);
        single<RoadsItem>("roads", s_.layout_.bounds);
        single<HighwayItem>("highway", s_.layout_.highway);
        single<NetworkSignItem>("sign", s_.layout_.highway);
        single<WaysItem>("ways", s_.layout_.bounds);
        single<FleetItem>("fleet", s_.layout_.bounds);
        single<TokensItem>("tokens", s_.layout_.bounds);
        single<GlyphsItem>("glyphs", s_.layout_.bounds);
    }
    void signs(const diagram::SignBand& band) {
        for (std::size_t i = 0; i < band.signs.size(); ++i) {
            const diagram::Sign& sign = band.signs[i];
            const Part part = sign.kind == diagram::Sign::Kind::Visitors
                                  ? visitorsPart(sign.name)
                                  : objectPart(sign.kindName(), sign.ns, sign.name);
            placeNth<SignItem>("sign:" + sign.kindName() + ":" + sign.ns + "/" + sign.name, part, i,
                               sign.box);
        }
    }
    template <class Item>
    void placeNth(const std::string& key, const Part& part, std::size_t index,
                  const diagram::Box& box) {
        auto* item = keep<Item>(toQString(key), [&] { return new Item(s_, part); });
        item->setIndex(index);
        item->place(box);
    }
    void faultItem(std::size_t index, const diagram::Box& box) {
        keep<FaultItem>(QStringLiteral("fault:%1").arg(index), [&] {
            return new FaultItem(s_,
                                 {.kind = Part::Kind::Fault, .fault = static_cast<quint32>(index)});
        })->place(box);
    }
    // On the way between its two machines, where no other badge is yet.
    void faultOfWay(std::size_t index) {
        const cluster::FaultPicture& fault = s_.picture().faults[index];
        const diagram::Road road =
            diagram::Router(s_.picture(), s_.layout_).between(fault.machines[0], fault.others[0]);
        if (road.points.size() < 2) return;
        const double height = FaultItem::height(s_.look_);
        const double width = FaultItem::width(s_.look_, FaultItem::words(fault, s_.picture()));
        const auto boxAt = [&](double part) {
            const diagram::Point at = road.at(part);
            return diagram::Box{at.x - width / 2, at.y - height / 2, width, height};
        };
        for (const double part : {0.5, 0.38, 0.62, 0.28, 0.72, 0.2, 0.8}) {
            const diagram::Box box = boxAt(part);
            const bool taken =
                std::any_of(badges_.begin(), badges_.end(),
                            [&](const diagram::Box& other) { return other.intersects(box); });
            if (taken) continue;
            badges_.push_back(box);
            return faultItem(index, box);
        }
        // Where all of them are taken: above what is there.
        diagram::Box box = boxAt(0.5);
        while (std::any_of(badges_.begin(), badges_.end(),
                           [&](const diagram::Box& other) { return other.intersects(box); }))
            box.y -= height + 2;
        badges_.push_back(box);
        faultItem(index, box);
    }
    // Above the name on the card that it sits on, one beside the other; of a cut on the highway.
    void faults() {
        constexpr double smallest = 40; // of a home: a tile shows its machine's state only
        constexpr double apart = 6;
        struct Row {
            double from = 0; // the home's end that is taken so far
            int above = 0;   // rows that are full
        };
        std::map<std::int64_t, Row> rows;
        const double height = FaultItem::height(s_.look_);
        const auto& all = s_.picture().faults;
        for (std::size_t i = 0; i < all.size(); ++i) {
            if (all[i].isWay()) continue;
            const bool cut = all[i].isCut();
            const diagram::Box home =
                cut ? s_.layout_.highway : s_.layout_.boxOf(all[i].machines[0]);
            if (home.empty() || home.w < smallest) continue;
            const double inset = cut ? 46 : FaultItem::inset(toQt(home));
            const double width =
                std::min(FaultItem::width(s_.look_, FaultItem::words(all[i], s_.picture())),
                         home.w - 2 * inset);
            Row& row = rows[cut ? -1 : std::int64_t{all[i].machines[0]}];
            if (row.from > 0 && inset + row.from + width > home.w - inset)
                row = {.from = 0, .above = row.above + 1};
            const double along = inset + row.from;
            row.from += width + apart;
            double x = cut ? home.right() - along - width : home.x + along;
            double y = cut ? home.y : FaultItem::top(toQt(home), s_.look_) + height / 2;
            for (const diagram::Gap& gap : s_.layout_.gaps) // where the road is broken, at its foot
                if (gap.fault == i && gap.x) {
                    x = *gap.x - width / 2;
                    y = home.bottom() + 6;
                }
            badges_.push_back({x, y - height / 2 - (height + 2) * row.above, width, height});
            faultItem(i, badges_.back());
        }
        for (std::size_t i = 0; i < all.size(); ++i)
            if (all[i].isWay()) faultOfWay(i);
    }
    void gauge(const diagram::Box& box) {
        if (!s_.gauge_) return;
        const cluster::DeploymentPicture& d = s_.picture().deployments[s_.gauge_->deployment];
        const Part part = objectPart("Deployment", d.ns, d.name);
        auto* item = keep<GaugeItem>(gaugeKey(s_), [&] { return new GaugeItem(s_, part); });
        item->setGauge(*s_.gauge_);
        item->place(box);
    }
    void photos(const diagram::ControlPlaneLayout& plane) {
        for (std::size_t i = 0; i < plane.photos.size(); ++i) {
            const quint32 number = s_.picture().snapshots[plane.firstPhoto + i].number;
            keep<PhotoItem>(QStringLiteral("photo:%1").arg(number), [&] {
                return new PhotoItem(s_, {.kind = Part::Kind::Snapshot, .snapshot = number});
            })->place(plane.photos[i]);
        }
    }
    void controlPlanes() {
        for (const diagram::ControlPlaneCard& card : s_.layout_.controlPlanes()) {
            machine<ControlPlaneItem>(card.machine, card.box);
            for (std::size_t k = 0; k < diagram::chipCount; ++k) {
                if (card.chips[k].empty()) continue;
                const cluster::ProcessKind kind = kindOf(static_cast<diagram::Chip>(k));
                const QString name = nameOf(card.machine);
                auto* chip = keep<ChipItem>(QStringLiteral("chip:%1:%2").arg(name).arg(k), [&] {
                    return new ChipItem(
                        s_, {.kind = Part::Kind::Process, .machine = name, .process = kind});
                });
                chip->setProcess(processOf(card.machine, kind), card.slim);
                chip->place(card.chips[k]);
                stack(chip, Level::Chip, card.machine);
            }
        }
    }
    std::int32_t processOf(std::uint32_t machine, cluster::ProcessKind kind) const {
        const auto& processes = s_.picture().processes;
        for (std::size_t i = 0; i < processes.size(); ++i)
            if (processes[i].machine == machine && processes[i].kind == kind)
                return static_cast<std::int32_t>(i);
        return -1;
    }
    void workers() {
        for (const diagram::WorkerCard& card : s_.layout_.workers) {
            if (card.look == diagram::WorkerLook::Tiles) continue;
            machine<WorkerItem>(card.machine, card.box);
            if (card.look == diagram::WorkerLook::Cards)
                for (const diagram::PodSlot& slot : card.pods) pod(slot, false);
        }
    }
    void pod(const diagram::PodSlot& slot, bool inTray) {
        const cluster::PodPicture& p = s_.picture().pods[slot.pod];
        // Another cluster, or another branch, gives the same uids to other pods.
        const QString key = (inTray ? QStringLiteral("tray:") : QStringLiteral("pod:")) +
                            toQString(p.ns + "/" + p.name + "/" + p.uid);
        auto* item =
            keep<PodItem>(key, [&] { return new PodItem(s_, objectPart("Pod", p.ns, p.name)); });
        item->setSlot(slot, inTray);
        if (inTray || p.machine < 0) return;
        stack(item, Level::Pod, static_cast<std::uint32_t>(p.machine));
        // Small pods touch. Which lies above must not depend on when its item was made.
        item->setZValue(item->zValue() + 1e-12 * slot.pod);
    }

    CanvasScene& s_;
    QHash<QString, PartItem*> old_;
    std::vector<diagram::Box> badges_; // of faults, as far as they have their places
};

} // namespace maqueta::views
