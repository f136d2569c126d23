// The symbol on a workload's box that shows what its kind does. Each is drawn from the left end of
// its room, at its middle, in a size that follows the height of the room, and returns the width
// that it took.
#pragma once

#include "picture/picture.h"
#include "views/style/drawing.h"

namespace maqueta::views {

// Cells have one size however many there are, in one row or two. Those that find no room are a
// number.
double drawCells(Drawing& d, const QRectF& room, QSizeF pitch, int count,
                 const std::function<void(int, const QRectF&)>& draw);
int cellsIn(const QRectF& room, QSizeF pitch); // How many cells fit.
// What a HorizontalPodAutoscaler measures, with a mark at its target.
double drawDial(Drawing& d, const QRectF& room, const cluster::AutoscalerPicture& scaler);
// A floor for each node that a DaemonSet is to have a pod on; filled where it is ready.
double drawFloors(Drawing& d, const QRectF& room, const cluster::WorkloadPicture& set,
                  const QColor& hue);
// A box for each success that a Job needs: done, running, to come.
double drawCompletions(Drawing& d, const QRectF& room, const cluster::WorkloadPicture& job,
                       const QColor& hue);
// The time from the last run of a CronJob to its next one, and how much of it is left.
double drawClock(Drawing& d, const QRectF& room, const cluster::WorkloadPicture& cronJob,
                 sim::Time now);

// The handle opens a Deployment. It is `held` while a rollout keeps that open.
void drawHandle(Drawing& d, QPointF at, double side, bool open, bool held = false);
// `share` of a quota is used. A full one is red, and ends at a wall.
void drawQuotaBar(Drawing& d, const QRectF& bar, double share);

// "12:40", "3 h 05 min", "2 d 4 h"
QString timeLeft(sim::Duration left);
// "every hour", "every 5 min", "every day at 03:00"; or the five fields as they are.
QString scheduleText(const std::string& schedule);

// No requests come here.
void drawNoEntry(Drawing& d, QPointF at, double radius);
// "99.8 %" of 998 in a thousand.
QString shareText(std::int64_t ofThousand);

} // namespace maqueta::views
