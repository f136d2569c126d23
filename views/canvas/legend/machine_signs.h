// Paints the symbols of machines and their links. Needs no scene, so the canvas and its legend
// share it.
#pragma once

#include "views/style/drawing.h"

#include <optional>

namespace maqueta::views {

// Draws a fact such as "NotReady" in an outline.
void drawNews(Drawing& d, const QRectF& box, const QString& text, Words words, Tone tone,
              const QColor& ground = {});
// A toggle of 38 x 20 units around `at`.
void drawPowerSwitch(Drawing& d, QPointF at, bool on);
// A process that is null does not run.
void drawProcessDot(Drawing& d, QPointF at, const cluster::ProcessPicture* process);

// Draws the symbol of the kubelet. `hears` is false for a stopped kubelet.
void drawEar(Drawing& d, QPointF at, bool hears);
// The solid bar is what pods request, and the needle is what they use. Both are shares.
void drawLoadBar(Drawing& d, const QRectF& bar, double requested, std::optional<double> used,
                 bool live);

// The state of the light that stands for one member of etcd. Members that count towards the quorum
// come first.
enum class MemberLamp : quint8 { Voted, Lit, Waiting, Dark };
void drawMemberLamp(Drawing& d, QPointF at, MemberLamp lamp);

// Draws a machine's link to the network. A broken link has a jagged gap.
void drawCable(Drawing& d, const diagram::Road& road, double width, bool broken);
void drawPlug(Drawing& d, QPointF socket, bool comesFromAbove, Tone tone);
// A link with a fault, in the directions of the arrowheads.
void drawFaultyWay(Drawing& d, const diagram::Road& road, bool oneWay);

} // namespace maqueta::views
