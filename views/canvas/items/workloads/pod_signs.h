// What tells the kinds of pods apart without colour: a number on a disk for a StatefulSet, a flag
// for a Job, a plus for one that an autoscaler adds.
#pragma once

#include "cluster/picture/picture.h"
#include "views/style/drawing.h"

namespace maqueta::views {

enum class PodSign : quint8 { None, Ordinal, Flag };
PodSign signOf(const cluster::PodPicture& pod);
// 2 of "db-2"; -1 = it has none.
int ordinalOf(const cluster::PodPicture& pod);

// A short text that grows with its hexagon: a shape, not words to read.
void drawMark(Drawing& d, QPointF at, double radius, const QString& sign, const QColor& ink);
void drawFlag(Drawing& d, QPointF at, double radius, const QColor& ink);
void drawPlus(Drawing& d, QPointF at, double radius, const QColor& ink);
// Below the middle of a hexagon: what it keeps stays.
void drawDisk(Drawing& d, QPointF at, double radius);
// The number or the flag.
void drawSign(Drawing& d, const cluster::PodPicture& pod, QPointF at, double radius,
              const QColor& ink);

} // namespace maqueta::views
