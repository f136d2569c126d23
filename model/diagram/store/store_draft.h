// The layout of the view inside etcd, under construction. All lengths are multiples of the small
// font size. storeLayoutOf() converts them to scene units at the end.
#pragma once

#include "diagram/layout/layout.h"
#include "diagram/shapes/shape_sketch.h"
#include "picture/store/store_picture.h"

namespace maqueta::diagram {

struct StoreDraft {
    struct LogRow {
        Box box;
        Box lastCell = {}; // Empty where the member lacks the last entry.
    };

    const cluster::Picture& picture;
    const cluster::StorePicture& store;
    const LayoutOptions& options;
    Layout& layout;
    StoreLayout& out;
    ShapeSketch sketch;
    Box foot = {};
    bool tellsOfRestore = false;
    std::vector<std::string> workloadNames = {}; // A shortened name has to differ from these.
    std::map<std::string, Box> keyRows = {};     // By key.
    std::vector<LogRow> logRows = {};            // One for each member.

    bool isInWindow() const { return options.room.buttons && options.controls; }
    const cluster::ProcessPicture& processOf(std::size_t member) const {
        return picture.processes[store.members[member].process];
    }
    const cluster::MachinePicture& machineOf(std::size_t member) const {
        return picture.machines[processOf(member).machine];
    }

    // Adds a shape without a background, and returns its line for adding texts.
    TextRow wordsIn(const Box& line);
    // A machine has one card, even if it has both a log and pods. The first call adds it.
    WorkerCard& cardOf(std::uint32_t machine);
    // A power cut needs no badge, because the switch shows it.
    bool hasBadge(std::uint32_t machine) const;
    double switchWidth() const;
    // Adds a card with the machine's name and power switch in `head`. If the machine has a fault
    // with a badge, WorkerCard::badges is the line below.
    WorkerCard& addMachine(std::uint32_t machine, const Box& box, const Box& head);
    // Adds an invisible shape with which the user selects the member's process.
    std::size_t addMember(std::size_t member, const Box& box);
    void addLink(std::vector<Point> points, DrawnShape::Look look = DrawnShape::Look::Plain);
    void addThinLine(std::vector<Point> points, DrawnShape::Look look);
    // Returns an empty box when the line has no room for it.
    Box addButton(TextRow& line, const base::Sentence& name);
};

DrawnText::Ink inkFor(DrawnShape::Look look);

// key_band.cpp
struct KeyRowLook {
    DrawnShape::Look look = DrawnShape::Look::Plain;
    double size = 1;        // of its text
    double changeWidth = 0; // of its last column
};
// Adds the band and its title, and returns the unused rest of the title's line.
TextRow addBandOfKeys(StoreDraft& draft, const Box& band);
void addKeyRow(StoreDraft& draft, const cluster::KeyRow& row, const Box& box,
               const KeyRowLook& look);
// The rows leave `side` free, for the arrow from the logs.
void addKeyBand(StoreDraft& draft, const Box& band, double side);
// log_rows.cpp. The headings stand above the box.
void addLogRows(StoreDraft& draft, const Box& rows);
// majority.cpp. The keys and logs must already be placed.
void addMajority(StoreDraft& draft, const Box& side);
// cluster_sizes.cpp
bool comparesSizes(const StoreDraft& draft);
void addClusterSizes(StoreDraft& draft, const Box& box);
// restore_panel.cpp
void addRestore(StoreDraft& draft, const Box& top, const Box& members);
// machine_strip.cpp. If `row` is high enough, also names the pods on which etcd and the machine
// disagree.
void addMachineStrip(StoreDraft& draft, Box row);

} // namespace maqueta::diagram
