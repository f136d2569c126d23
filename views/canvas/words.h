// The canvas's own words: names of parts, states and times as people read them.
#pragma once

#include "diagram/motion/pose.h"
#include "picture/picture.h"
#include "views/canvas/frame.h"
#include "views/canvas/part.h"
#include "views/style/colours.h"
#include "views/style/drawing.h"
#include "views/style/texts.h"

#include <QString>

namespace maqueta::views {

QString partName(const Part& part); // "API server on control-plane-1"
// A machine's name, or a shorter one, "cp-3", "3", for the room there is; empty when none fits.
// Names that differ in their digits alone are shortened alike.
QString nameThatFits(const Drawing& d, const QString& machine, const Words& words, double room);
// As wide as any name that differs in its digits alone.
QString withWideDigits(QString name);
QString processName(cluster::ProcessKind kind);  // "API server"
QString processShort(cluster::ProcessKind kind); // "API"
// From the longest on, for where there is little room.
QStringList processNames(cluster::ProcessKind kind);
QString processJob(cluster::ProcessKind kind); // "the only way in"
// What is unusual about it; empty while all is well.
QString processState(const cluster::ProcessPicture& process);
QString processRole(const cluster::ProcessPicture& process); // "leader", "standby"
// A line for each of the first few nodes that are not Ready, or pods that do not run: its name and
// why. Empty when there are none.
QString nodesAndWhy(const cluster::Picture& picture);
QString podsAndWhy(const cluster::Picture& picture);
// "waits for a node: 0/4 nodes are available: ..."
QString podState(const cluster::Picture& picture, const cluster::PodPicture& pod);
// It says all that the pod's hexagon shows, for the hover text and for screen readers.
QString podInWords(const cluster::Picture& picture, const cluster::PodPicture& pod);
QString troubleText(const cluster::Trouble& trouble); // It reads "Pending: no node is ready".
QString containerRole(cluster::ContainerPicture::Role role);
QString containerState(cluster::ContainerPicture::State state);
QString restartsText(int restarts);
// The colour of a cut's sides.
Tone sideTone(bool a);
// Translates a text of the table of faults.
QString faultText(const char* text);
QString faultName(const cluster::FaultPicture& fault);    // "slow disk"
QString faultMeaning(const cluster::FaultPicture& fault); // "each write waits"
QString ringTime(const diagram::Ring& ring);              // "5:03"
QString ringText(const diagram::Ring& ring);              // "replaced in 5:03"
QString groupedText(std::int64_t number);                 // "1 284", in every language
QString revisionText(std::int64_t revision);              // "rev 1 284"
QString missedText(int heartbeats);                       // that a kubelet did not send
QString labelText(const char* label);                     // a message's label, translated

// The sentence of a beat in the person's language.
Caption captionText(const story::Step& step);
Caption captionText(const story::Conclusion& conclusion);

// Returns "2 of 3". More than are wanted read "5 → 4", because "5 of 4" looks like a mistake.
QString readyText(int ready, int wanted);

} // namespace maqueta::views
