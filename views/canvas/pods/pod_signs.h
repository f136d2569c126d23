// Symbols that tell pods apart without colour: a pattern for the workload, a version, a number for
// a StatefulSet, a flag for a Job, a disk for a claim, and a plus for a pod that an autoscaler
// adds.
#pragma once

#include "picture/picture.h"
#include "views/style/drawing.h"

namespace maqueta::views {

// A pod symbol for a whole workload, or one of its versions.
struct PlainPod {
    int hue = 0; // CanvasScene::hueOf gives it.
    bool hollow = false;
    std::int64_t version = 0; // Written inside if it fits.
};
void paintPlainPod(Drawing& d, QPointF middle, double radius, const PlainPod& pod);
// Returns the pattern that is cut out of a pod's hexagon from the ninth workload on, when colours
// repeat. No pattern has slanted lines, because those mean Terminating.
QPainterPath patternOf(int hue, QPointF at, double radius);

// Returns "v2" or else "2", whichever fits the hexagon, or an empty string.
QString versionThatFits(const Look& look, std::int64_t version, double radius);
void drawVersion(Drawing& d, QPointF at, double radius, const QString& version, const QColor& ink);

// The fence around a pod that NetworkPolicies select. It stays within the square of that radius.
void drawPodFence(Drawing& d, QPointF at, double radius);

enum class PodSign : quint8 { None, Ordinal, Flag };
PodSign signOf(const cluster::PodPicture& pod);
// Returns the 2 of "db-2", or -1.
int ordinalOf(const cluster::PodPicture& pod);

// Draws a short text as a shape, which scales with the hexagon and has no minimum size.
void drawMark(Drawing& d, QPointF at, double radius, const QString& sign, const QColor& ink);
void drawFlag(Drawing& d, QPointF at, double radius, const QColor& ink);
void drawPlus(Drawing& d, QPointF at, double radius, const QColor& ink);
// A tilde in the upper left corner: the pod is only assumed to work.
void drawAssumed(Drawing& d, QPointF at, double radius);
// The symbol of persistent storage, below the middle of a hexagon.
void drawDisk(Drawing& d, QPointF at, double radius);
// Returns whether the pod's ordinal or flag is drawn. An ordinal that would be too small to read is
// left out, since the pod's name contains it.
bool showsSign(const Look& look, const cluster::PodPicture& pod, double radius);
// Draws the number or the flag.
void drawSign(Drawing& d, const cluster::PodPicture& pod, QPointF at, double radius,
              const QColor& ink);

} // namespace maqueta::views
