#include "diagram/layout/subjects/control_plane_layout.h"

#include "diagram/layout/frame_builder.h"
#include "diagram/layout/word_width.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using cluster::Role;

// These are the sizes of the target picture, in scene units.
constexpr double cardsTop = 70;
constexpr double busY = 58;
constexpr double wideCard = 352;
constexpr double innerRoad = 24;   // between the chips of a wide card: a token's width and some
constexpr double cardPad = 10;     // from a wide card's edge to its chips
constexpr double widestCard = 450; // above five or six workers: its name has more room
constexpr double slimPlane = 300;  // in rows of up to four: its name beside what the API says
constexpr double slimStore = 260;
// A card of external etcd is this high: it has one chip on one line.
constexpr double storeHeight = 46;
constexpr double storeNameShare = 0.4; // The name takes this part of such a card's width.
constexpr double highwayHeight = 64;
constexpr double machineLaneAt = 30; // below the highway's edge: the lane's name lies between
constexpr double podLaneAt = 53;
constexpr double badgeGap = 48; // between rows: for waits below a card and faults above one
// The rail grows by this much for each member beyond three.
constexpr double lampRoom = 30;
constexpr std::size_t mostPhotos = 2;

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
        if (frame_.onPage()) clearTopOfPage();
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

    void chooseGrids() {
        const std::size_t n = controlPlanes_.size();
        if (n <= 3) {
            cpGrid_ = {.columns = 3, .cellW = wideCard, .cellH = 156};
        } else {
            // Balanced rows: 5 = 3 + 2, 7 = 4 + 3.
            const std::size_t rows = (n + 3) / 4;
            cpGrid_ = {.columns = (n + rows - 1) / rows,
                       .cellW = slimPlane,
                       .cellH = external() ? 123.0 : 150.0,
                       .rowGap = badgeGap};
        }
        // Machines of etcd: three in a row, or four of the narrower cards.
        const std::size_t s = stores_.size();
        const bool four = s == 4 || s > 6;
        storeGrid_ = {.columns = four ? 4U : 3U,
                      .cellW = four ? slimStore : wideCard,
                      .cellH = storeHeight,
                      .rowGap = 1.5 * cardGap};
        if (n > 0) frame_.widenTo(cpGrid_.width(std::min(n, cpGrid_.columns)));
        if (s > 0) frame_.widenTo(storeGrid_.width(std::min(s, storeGrid_.columns)));
        if (n <= 3)
            cpGrid_.cellW = std::clamp((frame_.width() - 2 * cardGap) / 3, wideCard, widestCard);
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
        cpGrid_.cellH = external() ? 123 : 150;
        cpGrid_.rowGap = 2 * cardGap;
        storeGrid_ = gridAcross(frame_.width(), stores_.size(), store);
        storeGrid_.cellH = storeHeight;
    }

    // A page has no client and no empty shelf.
    void clearTopOfPage() {
        out_.clientMachine = -1;
        out_.client = out_.camera = {};
        out_.clientRoad = {};
        if (out_.photos.empty())
            out_.shelf = {};
        else
            out_.loadBalancer.x = FrameBuilder::left;
    }

    void top() {
        out_.client = {FrameBuilder::left, 10, 150, 36};
        out_.loadBalancer = {frame_.centre() - 128, 10, 256, 36};
        out_.shelf = {FrameBuilder::left + frame_.width() - 314, 8, 314, 40};
        out_.camera = {out_.shelf.x + 6, 12, 34, 32};
        const std::size_t n = std::min(frame_.picture.snapshots.size(), mostPhotos);
        out_.firstPhoto = frame_.picture.snapshots.size() - n;
        for (std::size_t i = 0; i < n; ++i)
            out_.photos.push_back({out_.shelf.x + 126 + 94 * static_cast<double>(i), 14, 86, 28});
        out_.clientRoad.points = {{out_.client.right(), 28}, {out_.loadBalancer.x, 28}};
    }

    void controlPlanes() {
        const auto boxes = frame_.block(cpGrid_, controlPlanes_.size(), cardsTop);
        for (std::size_t i = 0; i < boxes.size(); ++i) {
            ControlPlaneCard card;
            card.machine = controlPlanes_[i];
            card.box = frame_.placed(boxes[i], card.machine);
            card.slim = controlPlanes_.size() > 3 || frame_.onPage();
            const Box& b = card.box;
            card.power = {b.right() - 56, b.y + 4, 52, 32};
            placeChips(card);
            card.entry = {b.centre().x, b.y};
            card.exit = {b.centre().x, b.bottom()};
            out_.cards.push_back(card);
        }
        double y = cardsTop + cpGrid_.height(controlPlanes_.size());
        if (external()) y = stores(y + badgeGap);
        middleTop_ = y + (controlPlanes_.size() > 3 && !external() ? 26 : 18);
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

    // Four in two rows, or in one column where the card is slim. Without etcd the only door takes
    // both rows of its side.
    void placeChips(ControlPlaneCard& card) const {
        const Box& b = card.box;
        if (card.slim) {
            double y = b.y + 38;
            for (std::size_t k = 0; k < chipCount; ++k) {
                if (external() && static_cast<Chip>(k) == Chip::Etcd) continue;
                card.chips[k] = {b.x + 10, y, b.w - 20, 24};
                y += 27;
            }
            return;
        }
        const double wideChip = (b.w - 2 * cardPad - innerRoad) / 2;
        const auto at = [&](std::size_t column, std::size_t row, double h) {
            return Box{b.x + cardPad + (wideChip + innerRoad) * static_cast<double>(column),
                       b.y + 38 + 57 * static_cast<double>(row), wideChip, h};
        };
        if (!external()) {
            for (std::size_t k = 0; k < chipCount; ++k) card.chips[k] = at(k % 2, k / 2, 51);
            return;
        }
        card.chips[static_cast<std::size_t>(Chip::ApiServer)] = at(0, 0, 108);
        card.chips[static_cast<std::size_t>(Chip::Scheduler)] = at(1, 0, 51);
        card.chips[static_cast<std::size_t>(Chip::ControllerManager)] = at(1, 1, 51);
    }
    bool external() const { return frame_.picture.etcdRole == Role::Etcd; }

    double moreLamps() const {
        const std::size_t members = external() ? stores_.size() : controlPlanes_.size();
        return lampRoom * static_cast<double>(std::clamp<std::size_t>(members, 3, 7) - 3);
    }

    // The tray has a row of its own while pods wait, and the network has one lane without
    // addresses.
    void middleOfPage() {
        double y = middleTop_;
        out_.rail = {FrameBuilder::left, y, 324 + moreLamps(), 32};
        out_.gauge = {out_.rail.right() + 10, y - 1, 240, 34};
        y = frame_.placeTray(out_.tray, out_.rail.bottom() + cardGap);
        frame_.placeHighway(frame_.across(y, 30));
    }

    void middle() {
        const double y = middleTop_;
        const double lamps = moreLamps();
        out_.rail = {FrameBuilder::left, y, 324 + lamps, 32};
        out_.tray.box = {frame_.centre() + 30 + lamps, y, 274, 32};
        out_.gauge = {out_.rail.right() + 10, y - 1, 222, 34};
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
    CardGrid cpGrid_;
    CardGrid storeGrid_;
    double middleTop_ = 0;
};

} // namespace

void layOutControlPlane(FrameBuilder& frame) {
    ControlPlaneBuilder(frame).build();
}

} // namespace maqueta::diagram
