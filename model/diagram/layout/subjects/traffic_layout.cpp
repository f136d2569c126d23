#include "diagram/layout/subjects/traffic_layout.h"

#include "diagram/layout/frame_builder.h"

#include <algorithm>

namespace maqueta::diagram {

void layOutTraffic(FrameBuilder& frame) {
    constexpr double postHeight = 12;
    constexpr double roadHeight = 44; // A followed request needs so much.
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
    // Only what is broken needs to be explained here.
    if (frame.picture.faults.empty()) frame.layout.legend = {};
    frame.finish();
}

} // namespace maqueta::diagram
