#include "diagram/layout/layout.h"

#include "diagram/layout/areas.h"
#include "diagram/layout/card_grid.h"
#include "diagram/layout/card_words.h"
#include "diagram/layout/gaps.h"
#include "diagram/layout/plates.h"
#include "diagram/layout/pod_grid.h"
#include "diagram/layout/signs.h"
#include "diagram/layout/word_width.h"
#include "diagram/layout/worker_grid.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using cluster::Picture;
using cluster::Role;

// Sizes of the target picture, in scene units.
constexpr double left = 16;
constexpr double baseWidth = 1088;
constexpr double cardsTop = 70;
constexpr double busY = 58;
constexpr double wideCard = 352;
constexpr double innerRoad = 24;   // between the chips of a wide card: a token's width and some
constexpr double cardPad = 10;     // from a wide card's edge to its chips
constexpr double widestCard = 450; // above five or six workers: its name has more room
constexpr double slimPlane = 300;  // in rows of up to four: its name beside what the API says
constexpr double slimStore = 260;
constexpr double storeHeight = 46; // of a card with the one chip of external etcd, on one line
constexpr double cardEdge = 6;     // where tokens pass above what is written on a card
constexpr double rampHeight = 24;
constexpr double highwayHeight = 64;
constexpr double thinHighway = 30;   // where no message of the control plane is drawn
constexpr double highwayEnd = 20;    // beyond the cards: room for the road from the load balancer
constexpr double machineLaneAt = 30; // below the highway's edge: the lane's name lies between
constexpr double podLaneAt = 53;
constexpr double badgeGap = 48; // between rows: for waits below a card and faults above one
constexpr double lampRoom = 30; // of the rail, for each member beyond three
constexpr double aboveLegend = 10;
constexpr double legendHeight = 43; // two rows
constexpr std::size_t mostPhotos = 2;
constexpr double postHeight = 12; // of a Service's sign
constexpr double trafficRoad = 44;

// Lays a layout out in passes, top to bottom.
class Surveyor {
public:
    Surveyor(const Picture& picture, const LayoutOptions& options, double words)
        : picture_(picture), options_(options), words_(words) {}

    Layout survey() {
        out_.subject = options_.subject;
        sort();
        chooseGrids();
        if (options_.subject == Subject::Traffic) {
            signs();
        } else if (options_.subject == Subject::Workloads) {
            plates();
        } else {
            top();
            controlPlanes();
            middle();
        }
        workers();
        roads();
        out_.gaps = gapsOf(picture_, out_);
        placePodsAnew(picture_, out_);
        finish();
        return std::move(out_);
    }

private:
    void sort() {
        for (std::uint32_t i = 0; i < picture_.machines.size(); ++i) {
            if (!picture_.machines[i].exists) {
                workers_.push_back(i); // a Node object alone: a card without switch and road
                continue;
            }
            const Role role = picture_.machines[i].spec.role;
            if (options_.subject != Subject::ControlPlane && role != Role::Worker) continue;
            switch (role) {
            case Role::ControlPlane: controlPlanes_.push_back(i); break;
            case Role::Etcd: stores_.push_back(i); break;
            case Role::Worker: workers_.push_back(i); break;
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
        const std::size_t w = workers_.size();
        look_ = lookFor(w, options_);
        workerGrid_ = workerGridOf(picture_, workers_, options_, words_);
        for (CardGrid* grid : {&cpGrid_, &storeGrid_, &workerGrid_})
            grid->cellW = wide(grid->cellW);
        width_ = wide(baseWidth);
        if (options_.subject == Subject::Workloads)
            width_ = std::max(width_, widthForPlates(picture_, words_));
        if (!workers_.empty())
            width_ = std::max(width_, workerGrid_.width(std::min(w, workerGrid_.columns)));
        if (n > 0) width_ = std::max(width_, cpGrid_.width(std::min(n, cpGrid_.columns)));
        if (s > 0) width_ = std::max(width_, storeGrid_.width(std::min(s, storeGrid_.columns)));
        if (n <= 3)
            cpGrid_.cellW =
                std::clamp((width_ - 2 * cardGap) / 3, wide(wideCard), wide(widestCard));
        centre_ = left + width_ / 2;
    }

    double wide(double length) const { return length * options_.wider; }
    Band bandAt(double y) const { return {left, y, width_, words_, options_.onPaper}; }

    void top() {
        out_.client = {left, 10, wide(150), 36};
        out_.loadBalancer = {centre_ - wide(128), 10, wide(256), 36};
        out_.shelf = {left + width_ - 314, 8, 314, 40};
        out_.camera = {out_.shelf.x + 6, 12, 34, 32};
        const std::size_t n = std::min(picture_.snapshots.size(), mostPhotos);
        out_.firstPhoto = picture_.snapshots.size() - n;
        for (std::size_t i = 0; i < n; ++i)
            out_.photos.push_back({out_.shelf.x + 126 + 94 * static_cast<double>(i), 14, 86, 28});
        out_.clientRoad.points = {{out_.client.right(), 28}, {out_.loadBalancer.x, 28}};
    }

    // The network follows, with the tray of waiting pods above it.
    void plates() {
        const double y = placePlates(picture_, bandAt(14), out_);
        out_.tray = {centre_ - 155, y, 310, 32};
        const double road = out_.tray.bottom() + cardGap;
        out_.highway = {left - highwayEnd, road, width_ + 2 * highwayEnd, thinHighway};
        out_.machineLane = out_.podLane = out_.highway.centre().y;
    }

    // The road is as high as what a followed request needs.
    void signs() {
        const double y = placeSigns(picture_, bandAt(12), out_);
        out_.highway = {left, y + postHeight, width_, trafficRoad};
        out_.machineLane = out_.podLane = out_.highway.centre().y;
        if (out_.plates.empty() || out_.plates.front().kind != "Visitors") return;
        const Box& pill = out_.plates.front().box;
        out_.highway.x += pill.w;
        out_.highway.w -= pill.w;
        out_.clientRoad.points = {{pill.centre().x, y},
                                  {pill.centre().x, out_.machineLane},
                                  {out_.highway.x, out_.machineLane}};
    }

    // The boxes of a block of cells, its rows centred.
    std::vector<Box> block(const CardGrid& grid, std::size_t n, double y) const {
        std::vector<Box> out;
        for (std::size_t i = 0; i < n; ++i) {
            const std::size_t row = i / grid.columns;
            const std::size_t inRow = std::min(grid.columns, n - row * grid.columns);
            const double x = centre_ - grid.width(inRow) / 2 +
                             static_cast<double>(i % grid.columns) * (grid.cellW + grid.columnGap);
            out.push_back({x, y + static_cast<double>(row) * (grid.cellH + grid.rowGap), grid.cellW,
                           grid.cellH});
        }
        return out;
    }

    Box placed(Box box, std::uint32_t machine) const {
        const auto at = options_.positions.find(picture_.machines[machine].spec.name);
        return at == options_.positions.end() ? box
                                              : Box{wide(at->second.x), at->second.y, box.w, box.h};
    }

    void controlPlanes() {
        const auto boxes = block(cpGrid_, controlPlanes_.size(), cardsTop);
        for (std::size_t i = 0; i < boxes.size(); ++i) {
            ControlPlaneCard card;
            card.machine = controlPlanes_[i];
            card.box = placed(boxes[i], card.machine);
            card.slim = controlPlanes_.size() > 3;
            const Box& b = card.box;
            card.power = {b.right() - 56, b.y + 4, 52, 32};
            placeChips(card);
            card.entry = {b.centre().x, b.y};
            card.exit = {b.centre().x, b.bottom()};
            out_.controlPlanes.push_back(card);
        }
        double y = cardsTop + cpGrid_.height(controlPlanes_.size());
        if (external()) y = stores(y + badgeGap);
        middleTop_ = y + (controlPlanes_.size() > 3 && !external() ? 26 : 18);
    }

    // The machines of external etcd; the y below them.
    double stores(double y) {
        const auto boxes = block(storeGrid_, stores_.size(), y);
        for (std::size_t i = 0; i < boxes.size(); ++i) {
            ControlPlaneCard card;
            card.machine = stores_[i];
            card.box = placed(boxes[i], card.machine);
            card.slim = card.store = true;
            const Box& b = card.box;
            card.power = {b.right() - 56, b.y + 7, 52, 32};
            const double chipX = b.x + 0.4 * b.w;
            const Box chip{chipX, b.y + 11, b.right() - 62 - chipX, 24};
            card.chips[static_cast<std::size_t>(Chip::Etcd)] = chip;
            card.entry = {chip.centre().x, b.y};
            card.exit = {chip.centre().x, b.bottom()};
            out_.controlPlanes.push_back(card);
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
    bool external() const { return picture_.etcdRole == Role::Etcd; }

    void middle() {
        const double y = middleTop_;
        const std::size_t members = external() ? stores_.size() : controlPlanes_.size();
        const double lamps =
            lampRoom * static_cast<double>(std::clamp<std::size_t>(members, 3, 7) - 3);
        out_.rail = {left, y, wide(324) + lamps, 32};
        out_.tray = {centre_ + 30 + lamps, y, wide(274), 32};
        out_.gauge = {out_.rail.right() + 10, y - 1, wide(222), 34};
        out_.highway = {left - highwayEnd, y + 46, width_ + 2 * highwayEnd, highwayHeight};
        out_.machineLane = out_.highway.y + machineLaneAt;
        out_.podLane = out_.highway.y + podLaneAt;
    }

    void workers() {
        const double y = out_.highway.bottom() + rampHeight;
        const auto boxes = block(workerGrid_, workers_.size(), y);
        for (std::size_t i = 0; i < boxes.size(); ++i) {
            WorkerCard card;
            card.machine = workers_[i];
            card.look = look_;
            card.box = placed(boxes[i], card.machine);
            const Box& b = card.box;
            card.entry = {b.centre().x, b.y};
            if (look_ == WorkerLook::Cards && options_.subject == Subject::Traffic) {
                // A request goes into the card there: behind the name.
                constexpr double beside = 14;
                const double name =
                    titleWidth(hostOf(picture_.machines[card.machine].spec.name), 16, words_);
                card.entry.x = std::min(std::max(b.centre().x, b.x + nameAt + name + beside),
                                        b.right() - beside);
            }
            if (look_ == WorkerLook::Cards) {
                card.power = {b.x + 6, b.y + 8, 40, 32};
                card.ear = {b.right() - earInside, b.y + cardEdge};
                const double floor = haveFloor(picture_) ? floorHeight : 0;
                // Nothing stands between the rules of a node and its pods: a request passes there.
                const bool traffic = options_.subject == Subject::Traffic;
                const double bars = traffic ? b.bottom() - floor - 40 : b.y + 46;
                card.cpu = {b.x + 68, bars, b.w - 124, 10};
                card.memory = {b.x + 68, bars + 17, b.w - 124, 10};
                if (traffic) card.proxy = {b.x + 8, b.y + 42, b.w - 16, 27};
                card.dns = traffic && picture_.machines[card.machine].dns;
                card.podArea = {b.x + 10, b.y + 82, b.w - 20,
                                traffic ? bars - 8 - (b.y + 82) : b.h - 88 - floor};
                if (floor > 0) card.floor = {b.x, b.bottom() - floor, b.w, floor};
            } else if (look_ == WorkerLook::Compact) {
                card.power = {b.x + 2, b.y + 2, 32, 24};
                card.ear = card.entry; // its name fills the card
                card.podArea = {b.x + 8, b.y + 28, b.w - 16, b.h - 34};
            } else {
                card.ear = b.centre();
            }
            if (!picture_.machines[card.machine].exists) card.power = {};
            out_.workers.push_back(std::move(card));
        }
        const double height = std::max(workerGrid_.height(workers_.size()), 40.0);
        // While the board shows traffic, only what is broken needs to be explained.
        const bool explains = options_.subject != Subject::Traffic || !picture_.faults.empty();
        if (options_.legend && explains)
            out_.legend = {left, y + height + aboveLegend, width_, legendHeight};
    }

    // --- roads
    bool free(double x, double y0, double y1, const Box& own) const {
        const Box lane{x - 4, std::min(y0, y1), 8, std::abs(y1 - y0)};
        const auto hits = [&](const Box& b) { return !(b == own) && b.intersects(lane); };
        return std::none_of(out_.controlPlanes.begin(), out_.controlPlanes.end(),
                            [&](const auto& c) { return hits(c.box); }) &&
               std::none_of(out_.workers.begin(), out_.workers.end(),
                            [&](const auto& c) { return hits(c.box); });
    }

    // Straight up or down where nothing stands in the way; else through the nearest gutter beside
    // the card, or beside another one where those are not free.
    Road vertical(Point from, double toY, const Box& own) const {
        Road road;
        road.to(from);
        if (free(from.x, from.y, toY, own)) {
            road.to({from.x, toY});
            return road;
        }
        const double step = (toY > from.y ? 1 : -1) * cardGap / 2;
        std::vector<double> gutters{own.x - cardGap / 2, own.right() + cardGap / 2};
        const auto isFree = [&](double x) {
            return x > out_.highway.x && free(x, from.y, toY, own);
        };
        if (look_ == WorkerLook::Cards && std::none_of(gutters.begin(), gutters.end(), isFree)) {
            for (const auto& card : out_.controlPlanes) addGutters(card.box, gutters);
            for (const auto& card : out_.workers) addGutters(card.box, gutters);
            std::stable_sort(gutters.begin(), gutters.end(), [&](double a, double b) {
                return std::abs(a - from.x) < std::abs(b - from.x);
            });
        }
        auto x = std::find_if(gutters.begin(), gutters.end(), isFree);
        if (x == gutters.end()) x = gutters.begin();
        road.to({from.x, from.y + step});
        road.to({*x, from.y + step});
        road.to({*x, toY});
        return road;
    }
    static void addGutters(const Box& box, std::vector<double>& out) {
        out.push_back(box.x - cardGap / 2);
        out.push_back(box.right() + cardGap / 2);
    }

    void workerRoads() {
        for (WorkerCard& card : out_.workers) {
            if (!picture_.machines[card.machine].exists) continue;
            if (card.look == WorkerLook::Tiles) {
                card.ramp.points = {card.entry, {card.entry.x, out_.highway.bottom()}};
                continue;
            }
            const bool above = card.box.bottom() <= out_.highway.y;
            if (above) card.entry.y = card.box.bottom();
            card.ramp =
                vertical(card.entry, above ? out_.highway.y : out_.highway.bottom(), card.box);
        }
    }

    void roads() {
        workerRoads();
        if (options_.subject != Subject::ControlPlane) return;
        const Point balancer{out_.loadBalancer.centre().x, out_.loadBalancer.bottom()};
        for (ControlPlaneCard& card : out_.controlPlanes) {
            if (!card.store) {
                const Road up = vertical(card.entry, busY, card.box);
                card.feeder.to(balancer);
                card.feeder.to({balancer.x, busY});
                card.feeder.to({up.points.back().x, busY});
                card.feeder.to(up.reversed());
            }
            const bool below = card.box.y >= out_.highway.bottom();
            card.ramp = vertical(below ? card.entry : card.exit,
                                 below ? out_.highway.bottom() : out_.highway.y, card.box);
        }
        const double beside = left + width_ + highwayEnd / 2;
        out_.bypass.points = {
            balancer, {balancer.x, busY}, {beside, busY}, {beside, out_.machineLane}};
    }

    void finish() {
        if (!workers_.empty() && look_ == WorkerLook::Cards) out_.zones = areasOf(picture_, out_);
        Box all = united(out_.highway, {left, 8, width_, 40});
        for (const ZoneArea& zone : out_.zones) all = united(all, zone.box);
        for (const auto& card : out_.controlPlanes) all = united(all, card.box);
        for (const auto& card : out_.workers) all = united(all, card.box);
        const bool haveSigns = !picture_.services.empty() || !picture_.ingresses.empty();
        if (options_.onPaper && options_.subject != Subject::Traffic && haveSigns)
            all.h = placeSigns(picture_, bandAt(all.bottom() + rampHeight), out_) - all.y;
        // It stands below all that somebody put farther down, too.
        if (!out_.legend.empty())
            out_.legend.y = std::max(out_.legend.y, all.bottom() + aboveLegend);
        constexpr double margin = 12;
        constexpr double belowLegend = 3;
        const double bottom =
            out_.legend.empty() ? all.bottom() + margin : out_.legend.bottom() + belowLegend;
        out_.bounds = {all.x - margin, all.y - margin, all.w + 2 * margin, bottom - all.y + margin};
    }

    const Picture& picture_;
    const LayoutOptions& options_;
    double words_; // small words are drawn this large at most
    Layout out_;
    std::vector<std::uint32_t> controlPlanes_;
    std::vector<std::uint32_t> stores_;
    std::vector<std::uint32_t> workers_;
    CardGrid cpGrid_;
    CardGrid storeGrid_;
    CardGrid workerGrid_;
    WorkerLook look_ = WorkerLook::Cards;
    double width_ = baseWidth;
    double centre_ = left + baseWidth / 2;
    double middleTop_ = 0;
};

// Words keep their size on a projector, so in a larger picture they need larger boxes, which make
// the picture larger again. This is the size at which that ends.
double largestWords(const Picture& picture, LayoutOptions options) {
    constexpr double screenWidth = 1366, screenHeight = 570, smallestText = 16;
    options.positions.clear(); // cards keep their size while somebody moves them
    options.onPaper = false;
    options.wider = 1;
    double words = picture.machines.size() < options.compactFrom ? smallWords * projectorWords
                                                                 : largestCardWords;
    while (words < largestCardWords) {
        const Box all = Surveyor(picture, options, words).survey().bounds;
        const double drawn = smallestText * std::max(all.w / screenWidth, all.h / screenHeight);
        if (drawn <= words) break;
        words = std::min(std::ceil(2 * drawn) / 2, largestCardWords);
    }
    return words;
}

} // namespace

Layout layoutOf(const Picture& picture, const LayoutOptions& options) {
    return Surveyor(picture, options, largestWords(picture, options)).survey();
}

} // namespace maqueta::diagram
