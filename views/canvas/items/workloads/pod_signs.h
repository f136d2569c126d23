// These signs tell pods apart without colour: a pattern for the workload, a version, a number for
// a StatefulSet, a flag for a Job, a disk for a claim, a plus for one that an autoscaler adds.
#pragma once

#include "cluster/picture/picture.h"
#include "views/style/drawing.h"

namespace maqueta::views {

// It stands for a workload, or for one of its versions, wherever no single pod is meant.
struct PlainPod {
    int hue = 0; // CanvasScene::hueOf gives it.
    bool hollow = false;
    std::int64_t version = 0; // It is written inside where it fits.
    bool old = false;
};
void paintPlainPod(Drawing& d, QPointF middle, double radius, const PlainPod& pod);
// From the ninth workload on, this is cut out of a hexagon of that radius. It has no slanted lines,
// because those mean Terminating.
QPainterPath patternOf(int hue, QPointF at, double radius);

// Returns "v2", or less where that is too wide for the hexagon, or nothing.
QString versionThatFits(const Look& look, std::int64_t version, double radius);
// The newest version fills its whole hexagon, and an old one only the tip.
void fillVersioned(Drawing& d, QPointF at, double radius, const QColor& hue, bool old);
void drawVersion(Drawing& d, QPointF at, double radius, const QString& version, const QColor& ink);

// NetworkPolicies judge what passes its gate. It stays within the square around that radius.
void drawPodFence(Drawing& d, QPointF at, double radius);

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
// A number that would be too small to read is left off, since the name has it.
bool showsSign(const Look& look, const cluster::PodPicture& pod, double radius);
// It draws the number or the flag.
void drawSign(Drawing& d, const cluster::PodPicture& pod, QPointF at, double radius,
              const QColor& ink);

} // namespace maqueta::views
