#include "diagram/layout/subjects/control_plane_layout.h"

#include "diagram/layout/frame_builder.h"
#include "diagram/layout/word_width.h"
#include "diagram/motion/gauge.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using cluster::Role;

// Sizes in scene units.
constexpr double cardsTop = 70;
constexpr double busY = 58;
constexpr double wideCard = 352;
constexpr double narrowCard = 320; // Leaves room for the chips' shortest names.
constexpr double innerRoad = 24;   // between the chips of a wide card: a token's width and some
constexpr double cardPad = 10;     // from a wide card's edge to its chips
constexpr double widestCard = 450; // above five or six workers: its name has more room
constexpr double chipsAt = 38;     // from a card's top edge to its chips
constexpr double betweenChips = 6;
constexpr double slimPlane = 300; // Fits the name beside the API's status.
constexpr double slimStore = 260;
// A card of external etcd is this high: it has one chip on one line.
constexpr double storeHeight = 46;
constexpr double storeNameShare = 0.4; // The name takes this part of such a card's width.
constexpr double highwayHeight = 72;
constexpr double oneLane = 30;       // A page and a folded picture have no lane for pods.
constexpr double machineLaneAt = 34; // below the highway's edge: the lane's name lies between
constexpr double podLaneAt = 58;
constexpr double badgeGap = 48; // between rows: for waits below a card and faults above one
// The rail grows by this much for each member beyond three.
constexpr double lampRoom = 30;

class ControlPlaneBuilder {
public:
    explicit ControlPlaneBuilder(FrameBuilder& frame)
        : frame_(frame), out_(frame.layout.subject.emplace<ControlPlaneLayout>()) {}

    void build() {
        sort();
        if (frame_.onPage()) frame_.narrowBy(FrameBuilder::highwayEnd);
        frame_.sizeWorkers({.kubelet = true});
        frame_.onPage() ? chooseGridsOfPage() : chooseGrids();
        top();
        controlPlanes();
        frame_.onPage() ? middleOfPage() : middle();
        frame_.placeWorkers();
        roads();
        frame_.finish();
    }

private:
    void sort() {
        for (std::uint32_t i = 0; i < frame_.picture.machines.size(); ++i) {
            if (!frame_.picture.machines[i].exists) continue;
            members_ += hostsMember(i);
            switch (frame_.picture.machines[i].spec.role) {
            case Role::ControlPlane: controlPlanes_.push_back(i); break;
            case Role::Etcd: stores_.push_back(i); break;
            case Role::Worker: break;
            case Role::LoadBalancer:
                if (out_.loadBalancerMachine < 0)
                    out_.loadBalancerMachine = static_cast<std::int32_t>(i);
                break;
            case Role::Client:
                if (out_.clientMachine < 0) out_.clientMachine = static_cast<std::int32_t>(i);
                break;
            }
        }
    }

    bool folded() const { return frame_.layout.fit.band != Fold::None; }
    double lowChip() const { return std::max(24.0, 1.2 * frame_.words); }
    // A low, wide picture has its rail and its tray beside the load balancer.
    bool oneTopRow() const {
        const double wordsAcross = frame_.picture.snapshots.empty() ? 84 : 104;
        return frame_.layout.fit.band >= Fold::Line && frame_.width() >= wordsAcross * frame_.words;
    }

    // Returns rows of about the same length, in which a card has from `least` to `most` units.
    CardGrid rowsOf(std::size_t n, double least, double most, std::size_t usualColumns) {
        CardGrid grid{.columns = std::clamp<std::size_t>(n, 1, usualColumns), .cellW = least};
        frame_.widenTo(grid.width(grid.columns));
        grid = gridAcross(frame_.width(), n, least);
        grid.cellW = std::min(grid.cellW, most);
        return grid;
    }

    void chooseGrids() {
        const std::size_t n = controlPlanes_.size(), s = stores_.size();
        const double widest = std::max(widestCard, 26 * frame_.words);
        // Chips stand in two columns where all cards then fit into one row.
        const bool free = frame_.options.room.empty();
        const CardGrid wide{.cellW = free ? wideCard : std::max(narrowCard, 15.5 * frame_.words)};
        slim_ = free ? n > 3 : n > 0 && wide.width(n) > frame_.width();
        if (slim_) {
            cpGrid_ =
                rowsOf(n, free ? slimPlane : std::max(slimStore, 13 * frame_.words), widest, 4);
            cpGrid_.cellH = members_ == stores_.size() ? 123 : 150;
        } else {
            cpGrid_ = rowsOf(n, wide.cellW, widest, 3);
            cpGrid_.cellH = folded() ? chipsAt + 2 * (lowChip() + betweenChips) : 156;
        }
        cpGrid_.rowGap = badgeGap;
        storeGrid_ = rowsOf(s, std::max(slimStore, 15 * frame_.words), widest, 4);
        storeGrid_.cellH = storeHeight;
        storeGrid_.rowGap = 1.5 * cardGap;
    }

    // Each card has room for its whole name, and for a badge where the API has something to say.
    void chooseGridsOfPage() {
        constexpr double leastCard = 224, besideName = 26, badge = 92;
        double plane = leastCard, store = leastCard;
        for (const std::uint32_t index : controlPlanes_) {
            const cluster::MachinePicture& m = frame_.picture.machines[index];
            const bool calm = m.ready && m.on && !m.unschedulable;
            plane =
                std::max(plane, wordWidth(m.spec.name, 15, 1.04) + besideName + (calm ? 0 : badge));
        }
        for (const std::uint32_t index : stores_)
            store = std::max(store, (wordWidth(frame_.picture.machines[index].spec.name, 16, 1.06) +
                                     besideName) /
                                        storeNameShare);
        cpGrid_ = gridAcross(frame_.width(), controlPlanes_.size(), plane);
        cpGrid_.cellH = members_ == stores_.size() ? 123 : 150;
        cpGrid_.rowGap = 2 * cardGap;
        storeGrid_ = gridAcross(frame_.width(), stores_.size(), store);
        storeGrid_.cellH = storeHeight;
    }

    // A page has no client. The load balancer steps aside for a long shelf.
    void top() {
        const double balancer = std::max(140.0, 11 * frame_.words);
        double x = FrameBuilder::left;
        if (frame_.onPage()) {
            out_.clientMachine = -1;
        } else {
            out_.client = {x, 10, std::max(128.0, 9 * frame_.words), 36};
            x = out_.client.right() + 1.5 * cardGap;
        }
        const double shelfX = shelf(x + balancer + cardGap);
        if (!oneTopRow())
            x = std::max(x, std::min(frame_.centre() - balancer / 2, shelfX - cardGap - balancer));
        out_.loadBalancer = {x, 10, balancer, 36};
        if (!frame_.onPage()) out_.clientRoad.points = {{out_.client.right(), 28}, {x, 28}};
    }

    // From the right: the camera, the newest snapshots that fit behind `least`, and the number of
    // the others. Returns the x at which the shelf begins.
    double shelf(double least) {
        constexpr double apart = 8;
        const double words = frame_.words, end = FrameBuilder::left + frame_.width();
        const double camera = frame_.onPage() ? 0 : 50 + 10 * words, more = 5 * words;
        const double restore = frame_.options.room.buttons ? 6.2 * words : 0;
        const double photo = 10.4 * words + restore;
        const std::size_t all = frame_.picture.snapshots.size();
        const auto leftOf = [&](std::size_t n) {
            return end - camera - static_cast<double>(n) * (photo + apart);
        };
        std::size_t n = std::min(all, oneTopRow() ? 1 : mostPhotos);
        while (n > 1 && leftOf(n) - (n < all ? more : 0) < least) --n;
        out_.firstPhoto = all - n;
        out_.camera = {end - camera, 10, camera, 36};
        for (std::size_t i = n; i > 0; --i) {
            out_.photos.push_back({leftOf(i), 10, photo, 36});
            out_.restores.push_back({leftOf(i) + photo - restore - 4, 14, restore, 28});
        }
        const double x = leftOf(n) - (n < all ? more : 0);
        out_.shelf = {x, 10, end - x, 36};
        return x;
    }

    void controlPlanes() {
        const auto boxes = frame_.block(cpGrid_, controlPlanes_.size(), cardsTop);
        for (std::size_t i = 0; i < boxes.size(); ++i) {
            ControlPlaneCard card;
            card.machine = controlPlanes_[i];
            card.box = frame_.placed(boxes[i], card.machine);
            card.slim = slim_ || frame_.onPage();
            card.low = folded() && !card.slim;
            const Box& b = card.box;
            card.power = {b.right() - 56, b.y + 4, 52, 32};
            placeChips(card);
            card.entry = {b.centre().x, b.y};
            card.exit = {b.centre().x, b.bottom()};
            out_.cards.push_back(card);
        }
        double y = cardsTop + cpGrid_.height(controlPlanes_.size());
        if (!stores_.empty()) y = stores(y + badgeGap);
        middleTop_ = y + (slim_ && !external() ? 26 : 18);
    }

    // The machines of external etcd; the y below them.
    double stores(double y) {
        const auto boxes = frame_.block(storeGrid_, stores_.size(), y);
        for (std::size_t i = 0; i < boxes.size(); ++i) {
            ControlPlaneCard card;
            card.machine = stores_[i];
            card.box = frame_.placed(boxes[i], card.machine);
            card.slim = card.store = true;
            const Box& b = card.box;
            card.power = {b.right() - 56, b.y + 7, 52, 32};
            const double chipX = b.x + storeNameShare * b.w;
            const Box chip{chipX, b.y + 11, b.right() - (frame_.onPage() ? 10 : 62) - chipX, 24};
            card.chips[static_cast<std::size_t>(Chip::Etcd)] = chip;
            card.entry = {chip.centre().x, b.y};
            card.exit = {chip.centre().x, b.bottom()};
            out_.cards.push_back(card);
        }
        return y + storeGrid_.height(stores_.size());
    }

    // Four in two rows, or in one column where the card is slim. Without etcd the API server takes
    // both rows of its side.
    void placeChips(ControlPlaneCard& card) const {
        const Box& b = card.box;
        if (card.slim) {
            double y = b.y + chipsAt;
            for (std::size_t k = 0; k < chipCount; ++k) {
                if (!hostsMember(card.machine) && static_cast<Chip>(k) == Chip::Etcd) continue;
                card.chips[k] = {b.x + 10, y, b.w - 20, 24};
                y += 27;
            }
            return;
        }
        const double wideChip = (b.w - 2 * cardPad - innerRoad) / 2;
        const double high = card.low ? lowChip() : 51, pitch = high + betweenChips;
        const auto at = [&](std::size_t column, std::size_t row, double h) {
            return Box{b.x + cardPad + (wideChip + innerRoad) * static_cast<double>(column),
                       b.y + chipsAt + pitch * static_cast<double>(row), wideChip, h};
        };
        if (hostsMember(card.machine)) {
            for (std::size_t k = 0; k < chipCount; ++k) card.chips[k] = at(k % 2, k / 2, high);
            return;
        }
        card.chips[static_cast<std::size_t>(Chip::ApiServer)] = at(0, 0, pitch + high);
        card.chips[static_cast<std::size_t>(Chip::Scheduler)] = at(1, 0, high);
        card.chips[static_cast<std::size_t>(Chip::ControllerManager)] = at(1, 1, high);
    }
    bool hostsMember(std::uint32_t machine) const {
        return frame_.picture.machines[machine].spec.hostsMember(frame_.picture.etcdRole);
    }
    bool external() const { return frame_.picture.etcdRole == Role::Etcd; }

    double moreLamps() const {
        return lampRoom * static_cast<double>(std::clamp<std::size_t>(members_, 3, 7) - 3);
    }

    // The tray has a row of its own while pods wait, and the network has one lane without
    // addresses.
    void middleOfPage() {
        double y = middleTop_;
        out_.rail = {FrameBuilder::left, y, 324 + moreLamps(), 32};
        out_.gauge = {out_.rail.right() + 10, y - 1, 240, 34};
        y = frame_.placeTray(out_.tray, out_.rail.bottom() + cardGap);
        frame_.placeHighway(frame_.across(y, oneLane));
    }

    // The tray takes what the rail and the gauge leave, because it tells why its pods wait.
    void middle() {
        const bool onTop = oneTopRow();
        const double y = onTop ? 12 : middleTop_ - (folded() ? 6 : 0);
        const double x = onTop ? out_.loadBalancer.right() + cardGap : FrameBuilder::left;
        const double end = onTop ? out_.shelf.x - cardGap : FrameBuilder::left + frame_.width();
        out_.rail = {x, y, std::max(324.0, 21 * frame_.words) + moreLamps(), 32};
        out_.gauge = {out_.rail.right() + 10, y - 1, std::max(222.0, 14 * frame_.words), 34};
        const double taken = gaugeOf(frame_.picture) ? out_.gauge.right() : out_.rail.right();
        const double trayX = std::max(taken + 10, onTop ? 0 : frame_.centre() + 30);
        out_.tray.box = {trayX, y, end - trayX, 32};
        if (folded())
            return frame_.placeHighway(frame_.across(onTop ? middleTop_ : y + 42, oneLane));
        const Box highway = frame_.across(y + 46, highwayHeight);
        frame_.placeHighway(highway);
        frame_.layout.machineLane = highway.y + machineLaneAt;
        frame_.layout.podLane = highway.y + podLaneAt;
    }

    void roads() {
        const Box& highway = frame_.layout.highway;
        const Point balancer{out_.loadBalancer.centre().x, out_.loadBalancer.bottom()};
        for (ControlPlaneCard& card : out_.cards) {
            if (!card.store) {
                const Road up = frame_.vertical(card.entry, busY, card.box);
                card.feeder.to(balancer);
                card.feeder.to({balancer.x, busY});
                card.feeder.to({up.points.back().x, busY});
                card.feeder.to(up.reversed());
            }
            const bool below = card.box.y >= highway.bottom();
            card.ramp = frame_.vertical(below ? card.entry : card.exit,
                                        below ? highway.bottom() : highway.y, card.box);
        }
        const double beside = FrameBuilder::left + frame_.width() + FrameBuilder::highwayEnd / 2;
        out_.bypass.points = {
            balancer, {balancer.x, busY}, {beside, busY}, {beside, frame_.layout.machineLane}};
    }

    FrameBuilder& frame_;
    ControlPlaneLayout& out_;
    std::vector<std::uint32_t> controlPlanes_;
    std::vector<std::uint32_t> stores_;
    std::size_t members_ = 0;
    CardGrid cpGrid_;
    CardGrid storeGrid_;
    bool slim_ = false;
    double middleTop_ = 0;
};

} // namespace

void layOutControlPlane(FrameBuilder& frame) {
    ControlPlaneBuilder(frame).build();
}

} // namespace maqueta::diagram
