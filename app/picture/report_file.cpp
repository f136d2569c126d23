#include "app/picture/report_file.h"

#include "app/console/output.h"
#include "app/picture/offscreen_application.h"
#include "app/platform/files.h"
#include "cluster/world.h"
#include "diagram/layout/fleet/what_if_marks.h"
#include "views/export/report/report.h"

namespace maqueta::app {

int writeReportFile(const ReportWish& wish) {
    const OffscreenApplication application(wish.language);
    const auto pictureOf = [](const cluster::World& world) {
        return std::make_shared<const cluster::Picture>(world.picture({.system = true}));
    };
    views::Report report{.frame = {},
                         .name = QString::fromStdString(wish.name),
                         .origin = wish.origin,
                         .answer = wish.answer,
                         .weakSpots = wish.weakSpots};
    const bool changed = wish.answer && !wish.answer->question.changes.empty();
    diagram::WhatIfMarks marks;
    if (changed) marks.today = pictureOf(*wish.today);
    if (changed && wish.weakSpots) {
        int rank = 0;
        for (const whatif::WeakSpot& spot : wish.weakSpots->ranked)
            if (++rank; !nodesHit(spot, *wish.answer).empty())
                marks.ranks.push_back(
                    {rank, spot.workload.kind, spot.workload.ns, spot.workload.name});
    }
    report.frame.picture = pictureOf(changed ? *wish.afterwards : *wish.today);
    report.frame.whatIf = std::make_shared<const diagram::WhatIfMarks>(std::move(marks));
    const views::ExportOutcome outcome =
        views::saveReport(report, QString::fromStdString(wish.path), platform::replaceFile);
    if (outcome.kind == views::ExportOutcome::Kind::Done) return success;
    return complain(base::Error{.message = outcome.why.toStdString()}, workFailed);
}

} // namespace maqueta::app
