// What the workers' cards have to show, whatever their size. Widths are relative to the size of
// small text, so that a layout can try many sizes with one count.
//
// Only healthy pods that look alike merge into "× 7", and only when room is short. Pods with
// problems are the last to be left out. An imported control-plane node has a worker's card too,
// because it runs pods; in the Control plane view only if its taints admit any.
#pragma once

#include "diagram/layout/workload_order.h"
#include "diagram/machine/pod_slot.h"
#include "picture/picture.h"

#include <span>

namespace maqueta::diagram {

// Returns a slot's label, such as "web v2 × 7". It uses the workload's name, except below a pod of
// a StatefulSet, where it uses the pod's name.
std::string labelOf(const cluster::PodPicture& pod, const PodSlot& slot);

// Returns the label in the lines of its box, at the small font size `words`. A line may still be
// too wide. On paper, where no tooltip has the whole name, it rather breaks inside a word.
std::vector<std::string> nameLinesOf(const cluster::PodPicture& pod, const PodSlot& slot,
                                     double words, bool onPaper);

// Estimates a text's width as a multiple of the font size. Errs on the wide side.
double smallWidth(std::string_view text);
// Returns the width of "who · word: plain" in the same way, with room for a longer language.
double noteWidth(std::string_view who, const cluster::Trouble& trouble);

// A large pod has its name below it.
struct NamedPod {
    PodSlot slot;
    double name = 0;    // Width of the name on one line.
    double broken = 0;  // Width of the name on two lines.
    bool isGap = false; // The cell has no pod; see pod_cells.h.
};

// A row of pods of one workload and version, followed by one name.
struct PodRow {
    std::vector<PodSlot> slots;
    double name = 0; // Width of the name.
    bool troubled = false;
    bool visited = false; // There are visitors, and a Service leads to these pods.
};

struct PodSet {
    std::vector<NamedPod> pods;
    std::vector<PodRow> rows;
    // Shorter rows, for when space is tight. Healthy pods that look alike may be merged.
    std::vector<PodRow> brief;
    std::size_t staying = 0;   // Pods that are not terminating.
    std::size_t workloads = 0; // Number of their workloads.
};

struct WantedNote {
    TroubleNote note;
    double width = 0;
};

struct CardContent {
    std::uint32_t machine = 0;
    PodSet all;
    PodSet usual, daemons; // `all`, divided when the picture has a DaemonSet.
    std::vector<WantedNote> notes;
    double why = 0;                  // Width of the reason why the node is not Ready.
    double name = 0;                 // Width of the node's name.
    double zone = 0;                 // Width of "zone a".
    std::vector<std::string> taints; // See ownTaintsOf().
};

struct CardContents {
    std::vector<CardContent> cards;
    bool daemons = false;
};

// `workers` are indices into Picture::machines. Large pods stand in their cells, and rows are
// sorted by workloadOrder().
CardContents contentsOf(const cluster::Picture& picture, std::span<const std::uint32_t> workers,
                        const RunOrder& order = {}, std::string_view namePrefix = {});

} // namespace maqueta::diagram
