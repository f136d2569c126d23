#include "diagram/layout/traffic/sign_arrows.h"
#include "picture/indices.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

// The word stands above the last stretch, which runs from `x` to the sign.
void endAtSign(CallEdge& call, double x, const Box& to, double y, double words) {
    call.road.to({x, y});
    call.road.to({to.x - 0.15 * words, y});
    if (to.x - x >= arrowWord * words) call.word = {x, y - 1.4 * words, to.x - x, 1.1 * words};
}

class GutterFinder {
public:
    GutterFinder(const SignBand& band, const Gutters& gutters) : aside_(0.3 * gutters.words) {
        for (const Sign& sign : band.signs) boxes_.push_back(sign.box);
        for (const SignHeading& heading : band.headings) boxes_.push_back(heading.box);
        tracks_ = {gutters.right + aside_};
        for (const Sign& sign : band.signs)
            if (sign.kind != Sign::Kind::Visitors)
                tracks_.push_back(sign.box.x - gutters.betweenColumns + aside_);
        std::sort(tracks_.begin(), tracks_.end());
        tracks_.erase(std::unique(tracks_.begin(), tracks_.end()), tracks_.end());
    }
    bool isFree(double x, double y0, double y1) const {
        const Box way{x, std::min(y0, y1), 0, std::abs(y1 - y0)};
        return std::ranges::none_of(boxes_, [&](const Box& box) { return box.intersects(way); });
    }
    // The way along the right edge of the band is always free.
    double nearestFree(double x, double y0, double y1) const {
        double best = tracks_.back();
        for (const double track : tracks_)
            if (std::abs(track - x) < std::abs(best - x) && isFree(track, y0, y1)) best = track;
        return best;
    }

private:
    double aside_;
    std::vector<Box> boxes_;
    std::vector<double> tracks_;
};

} // namespace

std::vector<int> lanesOverRow(const std::vector<CallEdge>& calls) {
    const auto first = [&](std::size_t i) { return std::min(calls[i].from, calls[i].to); };
    const auto last = [&](std::size_t i) { return std::max(calls[i].from, calls[i].to); };
    const std::vector<std::size_t> order =
        cluster::indicesBy(calls.size(), [&](std::size_t i) { return last(i) - first(i); });
    std::vector<int> lanes(calls.size());
    for (const std::size_t i : order) {
        if (calls[i].to == calls[i].from + 1) continue;
        int below = 0;
        for (std::size_t k = 0; k < calls.size(); ++k)
            if (first(k) < last(i) && first(i) < last(k)) below = std::max(below, lanes[k]);
        lanes[i] = below + 1;
    }
    return lanes;
}

void routeOverRow(SignBand& band, const std::vector<int>& lanes, double words) {
    for (std::size_t i = 0; i < lanes.size(); ++i) {
        CallEdge& call = band.callEdges[i];
        const Box& from = band.signs[call.from].box;
        const Box& to = band.signs[call.to].box;
        if (lanes[i] == 0) {
            endAtSign(call, from.right() + 0.15 * words, to, to.centre().y, words);
            continue;
        }
        // A higher lane begins nearer to the middle of its sign, so it encloses the lower ones.
        const double inward = (1.2 + 0.9 * lanes[i]) * words;
        const bool rightwards = call.from < call.to;
        const double x0 = rightwards ? from.right() - inward : from.x + inward;
        const double x1 = rightwards ? to.x + inward : to.right() - inward;
        const double y = to.y - (lanes[i] * arrowLane - 0.4) * words;
        call.road.points = {{x0, from.y}, {x0, y}, {x1, y}, {x1, to.y - 0.1 * words}};
        const double wide = arrowWord * words;
        call.word = {rightwards ? x0 : x0 - wide, y - 1.2 * words, wide, 1.1 * words};
    }
}

bool isNextTo(const Box& from, const Box& to, const Gutters& gutters) {
    return from.y == to.y && std::abs(to.x - from.right() - gutters.betweenColumns) < 0.5;
}

void routeThroughGutters(SignBand& band, const Gutters& gutters) {
    const GutterFinder finder(band, gutters);
    const double aside = 0.3 * gutters.words, half = gutters.betweenRows / 2;
    for (CallEdge& call : band.callEdges) {
        const Box& from = band.signs[call.from].box;
        const Box& to = band.signs[call.to].box;
        const double y1 = to.centre().y;
        const bool straight = isNextTo(from, to, gutters);
        const double y0 = straight ? y1 : from.centre().y;
        const double x0 = from.right() + aside, x1 = to.x - gutters.betweenColumns + aside;
        call.road.to({from.right(), y0});
        call.road.to({x0, y0});
        if (!straight && (std::abs(x1 - x0) > 0.5 || !finder.isFree(x0, y0, y1))) {
            const bool upwards = to.y < from.y;
            const double arrives = upwards ? to.bottom() + half : to.y - half;
            double x = x0;
            if (!finder.isFree(x0, y0, arrives)) {
                const double leaves = upwards ? from.y - half : from.bottom() + half;
                x = finder.nearestFree(x1, leaves, arrives);
                call.road.to({x0, leaves});
                call.road.to({x, leaves});
            }
            call.road.to({x, arrives});
            call.road.to({x1, arrives});
        }
        endAtSign(call, x1, to, y1, gutters.words);
    }
}

} // namespace maqueta::diagram
