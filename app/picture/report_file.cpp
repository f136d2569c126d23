#include "app/picture/report_file.h"

#include "app/console/arguments.h"
#include "app/console/output.h"
#include "app/picture/offscreen_application.h"
#include "app/platform/files.h"
#include "cluster/world.h"
#include "diagram/fleet/what_if_marks.h"
#include "picture/picture.h"
#include "views/export/report/report.h"

namespace maqueta::app {

int writeReportFile(const ReportRequest& request) {
    const OffscreenApplication application(request.language);
    const auto pictureOf = [](const cluster::World& world) {
        return std::make_shared<const cluster::Picture>(
            cluster::pictureOf(world, {.system = true}));
    };
    views::Report report{.frame = {},
                         .name = QString::fromStdString(request.name),
                         .origin = request.origin,
                         .answer = request.answer,
                         .weakSpots = request.weakSpots};
    const bool changed = request.answer && !request.answer->question.changes.empty();
    diagram::WhatIfMarks marks;
    if (changed) marks.today = pictureOf(*request.today);
    if (changed && request.weakSpots) {
        int rank = 0;
        for (const whatif::WeakSpot& spot : request.weakSpots->ranked)
            if (++rank; !nodesHit(spot, *request.answer).empty())
                marks.ranks.push_back(
                    {rank, spot.workload.kind, spot.workload.ns, spot.workload.name});
    }
    report.frame.picture = pictureOf(changed ? *request.afterwards : *request.today);
    report.frame.whatIf = std::make_shared<const diagram::WhatIfMarks>(std::move(marks));
    const views::ExportOutcome outcome =
        views::saveReport(report, QString::fromStdString(request.path), platform::replaceFile);
    if (outcome.kind == views::ExportOutcome::Kind::Done) return success;
    return complain(base::Error{.message = outcome.why.toStdString()}, workFailed);
}

} // namespace maqueta::app
