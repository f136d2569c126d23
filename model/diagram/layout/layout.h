// A layout says where everything stands on the canvas. It is a pure function of a Picture, made of
// plain numbers.
//
// It has a frame, which the subjects have in common, and the struct of its one subject (subjects/).
// The frame is the virtual network as a highway across the middle, and the workers below it. It is
// made for a room (room.h). Positions that a person gave win.
#pragma once

#include "cluster/picture/picture.h"
#include "cluster/picture/subject.h"
#include "diagram/layout/fleet/fleet.h"
#include "diagram/layout/room.h"
#include "diagram/layout/subjects/application_layout.h"
#include "diagram/layout/subjects/control_plane_layout.h"
#include "diagram/layout/subjects/traffic_layout.h"
#include "diagram/layout/subjects/workloads_layout.h"
#include "diagram/notes/note.h"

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

namespace maqueta::diagram {

struct WhatIfMarks;

// Returns the pattern of a sentence in the reader's language.
using LocalPattern = std::function<std::string(const char*)>;

struct LayoutOptions {
    // A machine's card has its top left corner here under its name, and a unit of the application
    // under its key.
    std::map<std::string, Point> positions;
    std::vector<Note> notes;
    std::string groupBy; // This label groups the application. Namespaces do when it is empty.
    FleetLabels fleet;
    std::shared_ptr<const WhatIfMarks> whatIf; // A scene takes it from its frame.
    // These Deployments, as "namespace/name", show their ReplicaSets although no rollout runs.
    std::set<std::string> opened;
    Room room;
    bool legend = true;
    cluster::Subject subject = cluster::Subject::ControlPlane;
    // Paper has no tabs and more room: it shows more plates, and Services whatever the subject is.
    bool onPaper = false;
    double pageWidth = 0; // It is drawn for a page of this width. 0 means a window.
    // The rest concerns the application alone.
    double wider = 1;     // Units, and the x of `positions`, are so many times their usual width.
    double larger = 1;    // A board that is zoomed out needs its words so much larger.
    std::string selected; // This id keeps its calls where there are too many to draw.
    LocalPattern local;   // Words are English without it.
};

// Where a cut of the network is seen: a gap in the highway between the two sides, or where they
// do not lie apart, in the ramps of the smaller one.
struct Gap {
    std::uint32_t fault = 0; // index into Picture::faults
    // The gap in the highway is at this place.
    std::optional<double> x;
    bool leftIsA = true;              // which side lies left of it
    std::vector<std::uint32_t> ramps; // machines whose ramp is broken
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
    std::variant<ControlPlaneLayout, WorkloadsLayout, TrafficLayout, ApplicationLayout> subject;

    Fit fit;
    Stretch stretch;
    Box bounds; // It holds everything, with a margin.
    Box highway;
    double machineLane = 0; // This is the y of the lane of node addresses.
    double podLane = 0;     // This is the y of the overlay's lane.
    std::vector<Gap> gaps;
    std::vector<WorkerCard> workers;
    std::optional<Fleet> fleet;         // It is there when the workers are tiles.
    std::vector<ZoneArea> zones;        // There are two at least, or none.
    std::optional<SignBand> signsBelow; // They stand below a subject that has no signs.
    std::vector<MoreNote> more;
    Box addWorker; // Empty unless the room asks for it and the cards leave a place.
    Box legend;    // It stands below everything else, and may be empty.

    // Returns null when the layout has another subject.
    template <class SubjectLayout>
    const SubjectLayout* as() const {
        return std::get_if<SubjectLayout>(&subject);
    }
    // These return null, or no cards, when the layout has no such thing.
    Tray* tray();
    const Tray* tray() const;
    const SignBand* signs() const;
    std::span<const ControlPlaneCard> controlPlanes() const;
    const ControlPlaneCard* controlPlane(std::uint32_t machine) const;
    const WorkerCard* worker(std::uint32_t machine) const;
    // The zones and pools of a large cluster have the picture to themselves, without a network.
    bool fleetAlone() const { return fleet && highway.empty(); }
    // Returns the card, pill or tile of a machine, or an empty box when it has none.
    Box boxOf(std::uint32_t machine) const;
};

// Only the subject Application reads the graph. Without one its board is empty.
Layout layoutOf(const cluster::Picture& picture, const LayoutOptions& options = {},
                const std::shared_ptr<const application::Graph>& graph = {});

// This says how much of a layout can be reused for another picture. What is reused has the same
// indices in both pictures.
enum class LayoutReuse : std::uint8_t { None, AllButPods, All };
// The layout was made of `before`.
LayoutReuse reuseOf(const Layout& layout, const cluster::Picture& before,
                    const cluster::Picture& now);

} // namespace maqueta::diagram
