// A layout says where everything stands in the diagram. It is a pure function of a Picture, made of
// plain numbers.
//
// It has a frame, which the views with a road share, and the struct of its one view (subjects/).
// The frame is the network across the middle and the workers below it. A layout is made
// for a room (room.h). Positions that the user gave win.
#pragma once

#include "application/detail.h"
#include "diagram/application/application_layout.h"
#include "diagram/architecture/architecture_layout.h"
#include "diagram/control_plane/control_plane_layout.h"
#include "diagram/fleet/fleet.h"
#include "diagram/layout/room.h"
#include "diagram/layout/scrolled_list.h"
#include "diagram/notes/note.h"
#include "diagram/store/store_layout.h"
#include "diagram/text/local_text.h"
#include "diagram/traffic/traffic_layout.h"
#include "diagram/worker/worker_layout.h"
#include "diagram/workloads/workloads_layout.h"
#include "picture/picture.h"
#include "picture/subject.h"

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <variant>
#include <vector>

namespace maqueta::application {
struct Graph;
}

namespace maqueta::application {
struct SideFile;
}

namespace maqueta::diagram {

class BoardCache;
struct Board;

struct WhatIfMarks;

// What a person has chosen.
struct LayoutChoices {
    cluster::Subject subject = cluster::Subject::ControlPlane;
    // Top left corners, by a machine's name or a unit's key.
    std::map<std::string, Point> positions;
    std::vector<Note> notes;
    std::string groupBy; // The label that groups the application. Empty: namespaces.
    FleetLabels fleet;
    std::map<std::string, bool> opened; // Or closed, by the keys of the grid's handles.
    // The boxes of the window's units by key, if some were moved. A figure begins with them.
    std::map<std::string, Box> arrangement;
    std::shared_ptr<const application::SideFile> sideFile; // Only a figure may have one.
    // If set, the Application view and a storyboard show it; see figure/live_figure.h.
    std::shared_ptr<const Board> liveFigure;
};

// The window or the page that a diagram is made for.
struct PageOptions {
    Room room;
    LocalPattern local;
    // Machines by name, and pods as NAMESPACE/NAME, of a picture that shows nothing else. They get
    // a place of their own, where the view would only count them.
    std::vector<std::string> only;
    bool legend = true;
    bool onPaper = false; // The picture cannot scroll, so all of it is fitted in, notes included.
    bool controls = true; // An export keeps the places of the buttons, and draws none.
    double wider = 1;     // Factor for the width of an application's units, and for their x.

    // The rest concerns figures.
    double pageWidth = 0;   // 0 means a window. On a page, cards fill the width in rows.
    double pageHeight = 0;  // What the page leaves for the diagram. 0 means any height.
    bool fillsPage = false; // The diagram will be enlarged to the page, so it takes its shape.
    application::Detail detail = application::Detail::Normal;
    bool troubles = true; // Cards say why their pods do not run.
    std::function<int(const std::string& ns, const std::string& workload)> hueOf;
    std::shared_ptr<BoardCache> boards;      // If set, boardOf() asks it.
    const std::atomic<bool>* stop = nullptr; // Once set, a figure is finished without any search.

    bool drawsLegend() const { return legend && !room.buttons; } // A window has a button for it.
};

// What a view looks at. A scene takes it from its frame and its selection.
struct ViewState {
    std::vector<std::string> toldMachines; // Those of the story, which are folded last.
    StoryParts told;
    TrafficFocus traffic;
    GridFocus grid;
    StoreFocus store;
    std::shared_ptr<const WhatIfMarks> whatIf;
    std::shared_ptr<const cluster::Picture> compared; // The other side of a comparison, or null.
    std::optional<std::size_t> firstInList;           // Set once Layout::list was scrolled.
    double larger = 1;    // Factor for the text of an application that is zoomed out.
    std::string selected; // The id whose calls are drawn when there are too many to draw all.
    RunOrder order;
    std::optional<sim::Time> storyBegin; // A live figure marks the pods that have come since.
};

struct LayoutOptions : LayoutChoices, PageOptions, ViewState {};

// Where a cut of the network is seen: a gap in the network between the two sides, or where they do
// not lie apart, in the cables of the smaller one.
struct Gap {
    std::uint32_t fault = 0; // index into Picture::faults
    // Position of the gap in the network.
    std::optional<double> x;
    bool leftIsA = true;               // which side lies left of it
    std::vector<std::uint32_t> cables; // machines whose cable is broken
};

// The workers of a zone, or those with the same value of a label, where they stand apart from all
// others: an area with a name.
struct ZoneArea {
    std::string label; // its key; empty = the zone
    std::string name;  // its value; empty = they lack the label
    Box box;
    std::vector<std::uint32_t> machines = {}; // indices into Picture::machines
};

struct Layout {
    std::variant<ControlPlaneLayout, WorkloadsLayout, TrafficLayout, ApplicationLayout, StoreLayout,
                 WorkerLayout, ArchitectureLayout>
        subject;

    Fit fit;
    Stretch stretch;
    std::string namePrefix; // Records and pods are named without it.
    Box bounds;             // Holds everything, with a margin.
    // Tells a note which drawn thing is nearest to its object. It may be null.
    std::shared_ptr<const application::Graph> graph;
    Box boundsWithoutNotes; // Empty unless notes have widened them.
    Box network;
    std::vector<Gap> gaps;
    std::vector<WorkerCard> workers;
    std::vector<PodSlot>
        podsApart; // Of an open worker, or those of LayoutOptions::only without a slot.
    std::optional<Fleet> fleet;  // Set when the workers are tiles.
    std::vector<ZoneArea> zones; // Two at least, or none.
    // Those of Traffic and Workloads. Any view may have the Services, below its workers.
    ShapeList shapes;
    ScrolledList list;
    Box addWorker; // Empty unless the room asks for it and the cards leave a place.
    Box legend;    // Below everything else. May be empty.

    // Returns null when the layout is of another view.
    template <class SubjectLayout>
    const SubjectLayout* as() const {
        return std::get_if<SubjectLayout>(&subject);
    }
    // Null, or no cards, when the layout has no such thing.
    Tray* tray();
    const Tray* tray() const;
    std::span<const ControlPlaneCard> controlPlanes() const;
    const ControlPlaneCard* controlPlane(std::uint32_t machine) const;
    const WorkerCard* worker(std::uint32_t machine) const;
    // For an index that may be -1, such as a pod's machine.
    const WorkerCard* workerOrNone(std::int32_t machine) const {
        return worker(static_cast<std::uint32_t>(machine));
    }
    // From a machine's edge to the network; empty when it has none.
    Road cableOf(std::uint32_t machine) const;
    // The zones and pools of a large cluster have the picture to themselves, without a network.
    bool fleetAlone() const { return fleet && network.empty(); }
    // The Workloads view, unless that is the fleet alone.
    const WorkloadsLayout* grid() const { return fleet ? nullptr : as<WorkloadsLayout>(); }
    // Returns the card, pill or tile of a machine, or an empty box when it has none.
    Box boxOf(std::uint32_t machine) const;
};

// Without a graph the board is empty, and Traffic has no policies or broken references.
Layout layoutOf(const cluster::Picture& picture, const LayoutOptions& options = {},
                const std::shared_ptr<const application::Graph>& graph = {});

// How much of a layout can be reused for another picture. What is reused has the same indices in
// both pictures.
enum class LayoutReuse : std::uint8_t { None, AllButPods, All };
// `layout` must have been made from `before`.
LayoutReuse reuseOf(const Layout& layout, const cluster::Picture& before,
                    const cluster::Picture& now);

} // namespace maqueta::diagram
