#include "diagram/control_plane/control_plane_layout.h"

#include "base/strings.h"
#include "diagram/layout/frame_builder.h"
#include "diagram/machine/tray.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

// Sizes in scene units.
constexpr double topRow = 6;
constexpr double wideCard = 340;
constexpr double narrowCard = 320;  // Leaves room for the chips' shortest names.
constexpr double cardPad = 9;       // from a card's edge to its chips
constexpr double widestPlane = 450; // above five or six workers: its name has more room
constexpr double chipsAt = 38;      // from a slim card's top edge to its chips
constexpr double betweenChips = 6;
constexpr double slimPlane = 300; // Fits the name beside the API's status.
constexpr double slimStore = 260;
constexpr double leastPlaneBesidePods = 340;
// A card of external etcd is this high: it has one chip on one line.
constexpr double storeHeight = 46;
constexpr double storeNameShare = 0.4; // The name takes this part of such a card's width.
constexpr double badgeGap = 48;        // between rows: for waits below a card and faults above one
constexpr double besideGap = 26;       // from the middle of a cut to what stands on the network
// The state of etcd grows by this much for each member beyond three.
constexpr double lampRoom = 18;
constexpr double usualRecordCards = 6; // The band is made for so many, if the room allows.

class ControlPlaneBuilder {
public:
    explicit ControlPlaneBuilder(FrameBuilder& frame)
        : frame_(frame), out_(frame.layout.subject.emplace<ControlPlaneLayout>()) {}

    void build() {
        sort();
        frame_.sizeWorkers({.kubelet = true});
        besideCards_ = side_ = 11 * frame_.words + cardGap;
        chooseGrids();
        makeRoomForPods();
        const double top = records();
        const double bottom = controlPlanes(stores(top));
        shelf(top, bottom);
        network(bottom);
        frame_.placeWorkers();
        roads();
        frame_.finish();
        takeSides();
    }

private:
    void sort() {
        for (std::uint32_t i = 0; i < frame_.picture.machines.size(); ++i) {
            if (!frame_.picture.machines[i].exists) continue;
            members_ += hostsMember(i);
            switch (frame_.picture.machines[i].spec.role) {
            case cluster::Role::ControlPlane: controlPlanes_.push_back(i); break;
            case cluster::Role::Etcd: stores_.push_back(i); break;
            case cluster::Role::Worker: break;
            case cluster::Role::LoadBalancer:
                if (out_.loadBalancerMachine < 0)
                    out_.loadBalancerMachine = static_cast<std::int32_t>(i);
                break;
            case cluster::Role::Client:
                if (out_.clientMachine < 0) out_.clientMachine = static_cast<std::int32_t>(i);
                break;
            }
        }
    }

    bool folded() const { return frame_.layout.fit.band != Fold::None; }
    // Paper has no buttons, and who has asked for larger text needs the words more.
    bool namesFirst() const {
        return frame_.options.onPaper || frame_.options.room.lettering.letters > 1;
    }
    double oneLine() const { return std::max(26.0, 1.2 * frame_.words + 4); }
    double twoLines() const {
        return folded() ? oneLine() : std::max(45.0, 2.4 * frame_.words + 12);
    }
    // On one line fewer records have room, so the workers' plain facts give way first.
    double recordHeight() const {
        if (frame_.layout.fit.band >= Fold::Line) return std::max(30.0, oneLine());
        return folded() ? 2.4 * frame_.words + 8 : twoLines();
    }
    // What the snapshot's column leaves for the cards.
    double width() const { return frame_.width() - side_; }

    // Returns rows of about the same length, in which a card has from `least` to `most` units.
    CardGrid rowsOf(std::size_t n, double least, double most, std::size_t usualColumns) {
        CardGrid grid{.columns = std::clamp<std::size_t>(n, 1, usualColumns), .cellW = least};
        frame_.widenTo(side_ + grid.width(grid.columns));
        grid = gridAcross(width(), n, least);
        grid.cellW = std::min(grid.cellW, most);
        return grid;
    }

    // A second row would leave the workers no room, so the cards take the column while it is empty.
    void takeColumnOfSnapshot(double least) {
        const std::size_t count = controlPlanes_.size();
        const CardGrid across = gridAcross(frame_.width(), count, least);
        if (cpGrid_.columns >= count || across.columns < count || !frame_.picture.snapshots.empty())
            return;

        cpGrid_ = across;
        besideCards_ = 0;
    }

    void chooseGrids() {
        const std::size_t n = controlPlanes_.size(), s = stores_.size();
        const double widest = std::max(widestPlane, 26 * frame_.words);
        const bool free = frame_.options.room.empty();
        const CardGrid wide{.cellW =
                                free ? wideCard : std::max(narrowCard, 17 * frame_.words + 60)};
        slim_ = free ? n > 3 : n > 0 && wide.width(n) > width();
        if (slim_) {
            // A smaller scale may have room for the wide cards, whose chips say more.
            if (n <= 3) frame_.giveUp(Fitting::CutsNames);
            cpGrid_ = rowsOf(n, free ? slimPlane : 12 * frame_.words + 36, widest, 4);
            takeColumnOfSnapshot(12 * frame_.words + 36);
            cpGrid_.cellH = chipsAt + 4 + (members_ == stores_.size() ? 3 : 4) * (oneLine() + 1);
        } else {
            cpGrid_ = rowsOf(n, wide.cellW, widest, 3);
            cpGrid_.cellH = 2 * (twoLines() + betweenChips) + oneLine() + 2 * cardPad;
        }
        cpGrid_.rowGap = badgeGap;
        storeGrid_ = rowsOf(s, std::max(slimStore + innerRoadRoom, 17 * frame_.words), widest, 4);
        storeGrid_.cellH = storeHeight;
        storeGrid_.rowGap = 1.5 * cardGap;
    }

    // The pods of a single control plane stand beside its chips, and those of several below them.
    void makeRoomForPods() {
        planeSize_ = {cpGrid_.cellW, cpGrid_.cellH};
        if (frame_.heightOfCardsInside(cpGrid_.cellW) == 0) return;

        if (controlPlanes_.size() > 1) {
            cpGrid_.cellH += frame_.heightOfCardsInside(cpGrid_.cellW - innerRoadRoom);
            return;
        }

        planeSize_.x = std::min(
            planeSize_.x, std::max({leastPlaneBesidePods, 16 * frame_.words + 60, 0.42 * width()}));
        cpGrid_.cellW = width();
        cpGrid_.cellH = std::max(planeSize_.y, frame_.heightOfCardsInside(width() - planeSize_.x));
    }

    Box roomForPodsIn(const ControlPlaneCard& card) const {
        const Box &all = card.box, &plane = card.plane;
        if (plane.w < all.w) return {plane.right(), all.y, all.w - plane.w, all.h};
        return {all.x, plane.bottom(), all.w - innerRoadRoom, all.h - plane.h};
    }

    double etcdStateWidth() const {
        return 17.5 * frame_.words +
               lampRoom * static_cast<double>(std::clamp<std::size_t>(members_, 3, 7) - 3);
    }

    // The tray and the state of etcd stand at the right, whatever the workloads are. Returns the
    // y at which the machines begin.
    double records() {
        const double words = frame_.words;
        const double forRecords = 9.3 * words * usualRecordCards;
        const double right =
            std::clamp(width() - forRecords, etcdStateWidth() - 4.5 * words, etcdStateWidth());
        const double head = std::max(30.0, 1.2 * words + 12), inset = folded() ? 3 : 4;
        RecordBand& band = out_.records;
        band.box = {FrameBuilder::left, topRow + head + 2, frame_.width(),
                    2 * inset + recordHeight()};
        band.title = {band.box.x + 10, band.box.y, side_ - 14, band.box.h};
        const Box row{band.box.x + side_, band.box.y + inset, width() - right,
                      band.box.h - 2 * inset};
        const auto& cards = frame_.counted.once<std::vector<RecordCard>>([&] {
            return recordCardsOf(frame_.picture, frame_.options.told, frame_.options.order,
                                 frame_.layout.namePrefix, frame_.options.firstInList);
        });
        placeRecordCards(cards, frame_.picture, row, words, namesFirst(), band);
        frame_.layout.list = listOf(band, frame_.options.firstInList);
        if (row.w < 9 * words * std::min(usualRecordCards, double(cards.size())))
            frame_.giveUp(Fitting::CutsNames);
        // The tray also gets the room that the records leave.
        const auto& waiting = frame_.counted.once<WaitingPods>(
            [&] { return waitingPodsOf(frame_.picture, frame_.options.told.heldPod); });
        const double taken = band.cards.empty() ? row.x : band.cards.back().box.right() + cardGap;
        const double more =
            std::clamp(row.right() - taken, 0.0, (waiting.stuck.empty() ? 1 : 2) * right);
        out_.tray.box = {row.right() - more, row.y, right - inset + more, row.h};
        if (frame_.options.told.reports)
            openReportedState(right + std::min(more, right), taken, waiting.all > 0);
        out_.tray.held = frame_.options.told.heldPod;
        const double moreForState = std::min(more, etcdStateWidth() - right);
        out_.etcdState = {row.right() - moreForState, topRow, right + moreForState, head};
        if (frame_.options.onPaper && !folded()) addUpperRecords(cards, row, head);

        const double gap = 1.3 * words + (folded() ? 16 : 24);
        band.lane = band.box.bottom() + gap / 2 + 3;
        return band.box.bottom() + gap;
    }

    // Paper cannot scroll the band. So the records that have no room get a row above the others,
    // which stay next to the arrows. Each row has its counts above it, in `head`.
    void addUpperRecords(std::vector<RecordCard> rest, const Box& lower, double head) {
        RecordBand& band = out_.records;
        std::erase_if(rest, [&](const RecordCard& card) {
            return base::findBy(band.cards, &RecordCard::workload, card.workload);
        });
        if (rest.empty()) return;

        RecordBand upper{
            .box = band.box.movedBy({0, head}), .title = {}, .reported = {}, .cards = {}};
        const Box row{lower.x, lower.y + head, band.box.right() - lower.x, lower.h};
        placeRecordCards(std::move(rest), frame_.picture, row, frame_.words, namesFirst(), upper);

        const Point down{0, 2 * head + band.box.h};
        for (RecordCard& card : band.cards)
            for (Box* box : {&card.box, &card.count, &card.fewer, &card.more})
                *box = box->movedBy(down);
        for (Box* box : {&band.reported, &out_.tray.box}) *box = box->movedBy(down);

        band.title = band.title.movedBy({0, head});
        band.box = united(upper.box, band.box.movedBy(down));
        band.others -= std::min(band.others, upper.cards.size());
        band.cards.insert(band.cards.begin(), upper.cards.begin(), upper.cards.end());
    }

    // It has the place of an empty tray. Pods that wait move up to the cards, which end at `taken`.
    void openReportedState(double widest, double taken, bool podsWait) {
        const Box& band = out_.records.box;
        Box& tray = out_.tray.box;
        const double left = std::min(taken, tray.x);
        const double wide = podsWait ? std::min(widest, 0.6 * (band.right() - left)) : widest;

        out_.records.reported = {band.right() - wide, band.y, wide, band.h};
        if (podsWait) tray = {left, tray.y, out_.records.reported.x - 4 - left, tray.h};
    }

    // The snapshot stands beside the machines. The camera stays above it, so that a second click
    // meets it again.
    void shelf(double top, double bottom) {
        const auto& all = frame_.picture.snapshots;
        const double words = frame_.words, wide = side_ - cardGap, line = 1.2 * words + 10;
        out_.shelf =
            out_.camera = {FrameBuilder::left, topRow, wide + cardGap / 2, out_.etcdState.h - 2};
        out_.snapshotPlace = {FrameBuilder::left, top, wide,
                              std::clamp(bottom - top, 3 * line, 8 * line)};
        if (all.empty()) return;

        const auto told =
            std::ranges::find(all, frame_.options.told.snapshot, &cluster::SnapshotPicture::number);
        out_.snapshot =
            told == all.end() ? all.size() - 1 : static_cast<std::size_t>(told - all.begin());
        out_.snapshotCard = out_.snapshotPlace;
        if (frame_.options.room.buttons)
            out_.restore = {out_.snapshotCard.x + 5, out_.snapshotCard.bottom() - line - 1,
                            wide - 10, line - 3};
        if (all.size() > 1)
            out_.shelf = {out_.snapshotCard.x, out_.snapshotCard.bottom(), wide, line - 4};
    }

    // A card that was put on the records, when those had no place, stands below them.
    ControlPlaneCard cardAt(Box box, std::uint32_t machine, Point size) const {
        ControlPlaneCard card;
        card.machine = machine;
        card.box = frame_.placed(box.movedBy({besideCards_ / 2, 0}), machine);
        if (const Box& band = out_.records.box; !band.empty() && card.box.intersects(band))
            card.box.y = band.bottom() + cardGap;
        card.plane = {card.box.x, card.box.y, size.x, size.y};
        card.innerRoad = card.plane.right() - cardPad - innerRoadRoom / 2;
        return card;
    }

    // Both return the y below their cards.
    double controlPlanes(double y) {
        const auto boxes = frame_.block(cpGrid_, controlPlanes_.size(), y);
        std::vector<ControlPlaneCard> cards;
        for (std::size_t i = 0; i < boxes.size(); ++i) {
            ControlPlaneCard card = cardAt(boxes[i], controlPlanes_[i], planeSize_);
            card.slim = slim_;
            card.low = folded() && !card.slim;
            card.slim ? placeInColumn(card) : placeInRows(card);
            placeLines(card);
            cards.push_back(card);
            if (frame_.hasCardInside(card.machine))
                frame_.addCardInside(card.machine, roomForPodsIn(card));
        }
        out_.cards.insert(out_.cards.begin(), cards.begin(), cards.end());
        return y + cpGrid_.height(controlPlanes_.size());
    }
    double stores(double y) {
        const auto boxes = frame_.block(storeGrid_, stores_.size(), y);
        for (std::size_t i = 0; i < boxes.size(); ++i) {
            ControlPlaneCard card = cardAt(boxes[i], stores_[i], {boxes[i].w, boxes[i].h});
            card.slim = card.store = true;
            const Box& b = card.box;
            const double nameEnd = b.x + storeNameShare * b.w;
            card.power = {nameEnd - 52, b.y + 7, 52, 32};
            chipOf(card, Chip::Etcd) = {nameEnd, b.y + 10, b.right() - cardPad - nameEnd, 26};
            placeLines(card);
            out_.cards.push_back(card);
        }
        return stores_.empty() ? y : y + storeGrid_.height(stores_.size()) + 0.8 * badgeGap;
    }

    static Box& chipOf(ControlPlaneCard& card, Chip which) {
        return card.chips.at(static_cast<std::size_t>(which));
    }

    // The switch stands beside the name, or below it. The other facts follow the first of the two.
    void placeLines(ControlPlaneCard& card) const {
        const Box &b = card.plane, &store = card.chip(Chip::Etcd);
        const Point power = card.power.centre();
        const double x = b.x + 12, high = std::max(24.0, frame_.words + 8);
        const auto line = [&](FactLine::Kind kind, double from, double to, double middle) {
            card.lines.push_back({kind, {from, middle - high / 2, to - from, high}});
        };

        if (card.slim || card.low) {
            line(FactLine::Kind::Right, x, power.x - 23, power.y);
        } else {
            const double end = (store.empty() ? b.right() - 10 : store.x) - 4;
            line(FactLine::Kind::Name, x, end, (b.y + power.y - 4) / 2);
            line(FactLine::Kind::Right, power.x + 23, end, power.y);
        }
    }

    // etcd faces the records, and the API server the network.
    void placeInColumn(ControlPlaneCard& card) const {
        const Box& b = card.plane;
        card.power = {b.right() - innerRoadRoom - 56, b.y + 4, 52, 32};
        const double high = oneLine() - 2;
        double y = b.y + chipsAt;
        for (const Chip each :
             {Chip::Etcd, Chip::ControllerManager, Chip::Scheduler, Chip::ApiServer}) {
            if (each == Chip::Etcd && !hostsMember(card.machine)) continue;
            const bool onRoad = each == Chip::Etcd || each == Chip::ApiServer;
            chipOf(card, each) = {b.x + cardPad, y,
                                  b.w - 2 * cardPad - (onRoad ? 0 : innerRoadRoom), high};
            y += high + 3;
        }
    }
    void placeInRows(ControlPlaneCard& card) const {
        constexpr double managersShare = 0.58;
        const Box inside = grown(card.plane, -cardPad);
        const double high = twoLines(), pitch = high + betweenChips;
        const double store = (card.low ? 0.38 : 0.52) * inside.w;
        if (hostsMember(card.machine))
            chipOf(card, Chip::Etcd) = {inside.right() - store, inside.y, store, high};
        card.power = card.low ? Box{inside.right() - store - 54, inside.y + high / 2 - 16, 52, 32}
                              : Box{inside.x - 3, inside.y + high - 27, 52, 32};
        const double both = inside.w - innerRoadRoom - betweenChips;
        const Box manager{inside.x, inside.y + pitch, managersShare * both, high};
        chipOf(card, Chip::ControllerManager) = manager;
        chipOf(card, Chip::Scheduler) = {manager.right() + betweenChips, manager.y,
                                         both - manager.w, high};
        chipOf(card, Chip::ApiServer) = {inside.x, inside.y + 2 * pitch, inside.w, oneLine()};
    }
    bool hostsMember(std::uint32_t machine) const {
        return frame_.picture.machines[machine].spec.hostsMember(frame_.picture.etcdRole);
    }

    void network(double bottom) {
        const double words = frame_.words, high = 1.2 * words + (folded() ? 14 : 24);
        const double y = bottom + words + 9;
        const Box road = frame_.across(y, high);
        frame_.placeNetwork(road);
        const double balancer = 10.5 * words;
        out_.loadBalancer = {road.centre().x - balancer / 2, y + 3, balancer, high - 6};
        out_.client = {road.x + 3, y + 3, 9.5 * words, high - 6};
    }

    void roads() {
        const Box& network = frame_.layout.network;
        for (ControlPlaneCard& card : out_.cards) {
            const Point top{card.innerRoad, card.box.y}, bottom{card.innerRoad, card.box.bottom()};
            const bool below = card.box.y >= network.bottom();
            card.cable = frame_.vertical(below ? top : bottom, below ? network.bottom() : network.y,
                                         card.box);
            if (!card.chip(Chip::Etcd).empty())
                card.riser = frame_.vertical(top, out_.records.box.bottom(), card.box);
        }
    }

    // The load balancer and the client stand on their side of a cut. One that is on neither side
    // is reached from both, so it bridges the gap.
    void takeSides() {
        const auto& gaps = frame_.layout.gaps;
        const auto gap =
            std::ranges::find_if(gaps, [](const Gap& each) { return each.x.has_value(); });
        if (gap == gaps.end()) return;
        const cluster::FaultPicture& cut = frame_.picture.faults[gap->fault];
        const auto isOn = [&](std::int32_t machine, bool left) {
            return base::isAmong(static_cast<std::uint32_t>(machine),
                                 left == gap->leftIsA ? cut.machines : cut.others);
        };
        Box& balancer = out_.loadBalancer;
        const double x = gap->x.value_or(0);
        if (isOn(out_.clientMachine, false)) out_.client.x = x + besideGap;
        if (isOn(out_.loadBalancerMachine, true))
            balancer.x = std::min(balancer.x, x - besideGap - balancer.w);
        else if (isOn(out_.loadBalancerMachine, false))
            balancer.x = std::max({balancer.x, x + besideGap, out_.client.right() + cardGap});
        else
            balancer.x = x - balancer.w / 2;
    }

    FrameBuilder& frame_;
    ControlPlaneLayout& out_;
    std::vector<std::uint32_t> controlPlanes_;
    std::vector<std::uint32_t> stores_;
    std::size_t members_ = 0;
    CardGrid cpGrid_;
    Point planeSize_; // Of ControlPlaneCard::plane.
    CardGrid storeGrid_;
    bool slim_ = false;
    double side_ = 0;        // The width of the snapshot's column.
    double besideCards_ = 0; // How much of it the cards leave free.
};

} // namespace

void layOutControlPlane(FrameBuilder& frame) {
    ControlPlaneBuilder(frame).build();
}

} // namespace maqueta::diagram
