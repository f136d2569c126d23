// Draws machines, processes and pods for the architecture and storyboards, so
// that both share their grid, their states and their legend.
#pragma once

#include "base/strings.h"
#include "diagram/figure/sketch.h"
#include "diagram/machine/machine_forms.h"
#include "picture/picture.h"

#include <algorithm>

namespace maqueta::diagram {

// Cards of one size in rows, filled from the left.
struct FigureGrid {
    Box first;
    std::size_t columns = 1; // At least 1.
    Point gap;

    // The cards share the width of `row`, and each is as high as it.
    static FigureGrid across(const Box& row, std::size_t columns, Point gap);
    // Makes the cards no wider than `widest`, and keeps the middle of the row where it is.
    FigureGrid narrowedTo(double widest) const;
    Box operator[](std::size_t index) const;
};

// Returns a card for the functions of machine/machine_forms.h.
WorkerCard cardInFigure(const Box& box);
// Writes the facts into the card's lines. A figure leaves taints out, because it has no key to
// them.
void sketchFacts(Sketch& sketch, std::size_t element, const MachineFacts& facts,
                 const WorkerCard& card, const Label::Style& nameStyle);
void sketchPodsOf(Sketch& sketch, const cluster::Picture& now, const WorkerCard& card,
                  const std::function<bool(const cluster::PodPicture&)>& isPale = {});

// Draws the machine's frame and name. An unusual state is written on its upper edge.
void sketchMachine(Sketch& sketch, const cluster::Picture& now, std::uint32_t machine,
                   const Box& box, double roomForName);

enum class ProcessStanding : std::uint8_t { Stopped, LeadsEtcd, HoldsLease, StandsBy, Works };
ProcessStanding standingOfProcess(const cluster::ProcessPicture& process);
const char* legendTextOf(ProcessStanding standing);
std::string processLabelOf(const Sketch& sketch, cluster::ProcessKind kind);

// Adds to the legend what the pod's filled or hollow shape means.
void explainPod(Sketch& sketch, const cluster::PodPicture& pod);
// The height that the fullest of these machines needs to show its pods with their names. Infinite
// if a name is wider than `width`.
double heightOfNamedPods(const cluster::Picture& now, const std::vector<std::uint32_t>& machines,
                         double width);
// If pods without names do not all fit, the rest becomes a count such as "+3".
void sketchPods(Sketch& sketch, const cluster::Picture& now, std::uint32_t machine, const Box& room,
                bool named);
// Returns a line for each workload whose pods run there: "web ×2".
std::vector<std::string> podsInWordsAt(const cluster::Picture& now, std::uint32_t machine);

std::string otherWorkersText(const Sketch& sketch, std::size_t count);
void sketchOtherWorkers(Sketch& sketch, std::size_t count, const Box& box);

} // namespace maqueta::diagram
