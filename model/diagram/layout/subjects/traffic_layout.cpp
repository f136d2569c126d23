#include "diagram/layout/subjects/traffic_layout.h"

#include "diagram/layout/frame_builder.h"

#include <algorithm>

namespace maqueta::diagram {

void layOutTraffic(FrameBuilder& frame) {
    constexpr double forRequest = 44; // The road has room for the labels of a followed request.
    const bool thin = frame.layout.fit.band != Fold::None && frame.picture.request.empty();
    const double roadHeight = thin ? std::min(forRequest, 1.9 * frame.words) : forRequest;
    const double postHeight = thin ? 8 : 12;
    frame.sizeWorkers({.proxyRow = true});
    auto& out = frame.layout.subject.emplace<TrafficLayout>();
    out.band = frame.onPage() ? placeSignsOnPage(frame, frame.bandAt(8))
                              : placeSigns(frame, frame.bandAt(8));
    const double y = out.band.bottom;
    Box highway{FrameBuilder::left, y + postHeight, frame.width(), roadHeight};
    if (frame.onPage()) {
        highway = frame.across(y + cardGap, 30);
    } else if (!out.band.signs.empty() && out.band.signs.front().kind == Sign::Kind::Visitors) {
        const auto isPill = [](const Sign& sign) { return sign.kind == Sign::Kind::Visitors; };
        const Box& pill = std::find_if(out.band.signs.rbegin(), out.band.signs.rend(), isPill)->box;
        highway.x += pill.w;
        highway.w -= pill.w;
        const double lane = highway.centre().y;
        out.visitorsRoad.points = {
            {pill.centre().x, pill.bottom()}, {pill.centre().x, lane}, {highway.x, lane}};
    }
    frame.placeHighway(highway);
    frame.placeWorkers();
    frame.finish();
}

} // namespace maqueta::diagram
