// The Workloads view is a grid: rows are owners, columns are workers, and each pod is drawn once or
// counted once. grid/ has its parts.
#pragma once

#include "diagram/control_plane/record_cards.h"
#include "diagram/fleet/fleet.h"
#include "picture/words/scheduler_choice.h"

namespace maqueta::application {
struct Graph;
}

namespace maqueta::diagram {

class FrameBuilder;
struct Layout;
struct LayoutOptions;

// With more workers than this, columns are zones, unless the room is wide enough for all.
inline constexpr std::size_t mostWorkerColumns = 8;
// The key of the handle that shows the rows for which there is no room.
inline constexpr const char* allGridRows = "*";

// What a story, a lesson or the person looks at.
struct GridFocus {
    enum class Actor : std::uint8_t { Other, DeploymentController, Autoscaler, Scheduler };

    std::vector<story::WorkloadId> open = {};
    cluster::RecordSeq openedBy = 0;      // The action whose story has set `open` or `scales`.
    std::vector<api::ObjectId> kept = {}; // Their rows are the last to fold.
    std::vector<story::WorkloadId> earlier = {}; // As in StoryParts.
    std::vector<story::WorkloadId> lit = {};     // If not empty, all other rows are dimmed.
    std::vector<std::string> machines = {}; // They get a column, however many workers there are.
    story::Named pod = {};
    bool updates = false; // An open Deployment keeps a row for the ReplicaSet to come.
    bool scales = false;  // Expands the workloads that have an autoscaler.
    bool teaches = false; // Expands every workload that has details, for a lesson.

    Actor actor = Actor::Other;
    std::string actorName = {}; // The translated name of an actor that the grid does not draw.
    // The ReplicaSets that have just been scaled, as "namespace/name", with their sizes before.
    std::map<std::string, std::int64_t> sizesBefore = {};
    std::shared_ptr<const cluster::SchedulerChoice> choice = {};
    friend bool operator==(const GridFocus&, const GridFocus&) = default;
};

// A click here opens a row, or closes it.
struct GridHandle {
    std::string key; // As in LayoutOptions::opened.
    api::ObjectId object;
    Box box;
    bool isOpen = false;
};

// The view's records are in Layout::shapes, and the workers with a column in Layout::workers.
struct WorkloadsLayout {
    Tray tray; // The column "No node".
    // The columns that stand for several nodes. They have one pool, and each node has a tile.
    Fleet zones;
    std::vector<WorkerCard> tiles;
    std::optional<std::size_t> controlPlane; // Index into the zones, if the picture has pods there.
    std::vector<PodSlot> podsInZones;

    std::vector<RecordCard> scalable; // The records with − and +.
    std::vector<GridHandle> handles;
    std::vector<api::ObjectId> folded; // The objects that share the last row.
    Box foldedBox;
    Box remark;   // For the time that a stuck rollout has left, or else for the visitors.
    Box loadName; // For the name of the resource in the workers' bars.
    bool showsNetwork = false; // True only while the network has a fault.
};

// Returns whether zones and pools replace the grid: in a what-if, which is about nodes, and in a
// cluster so large that only a few of its rows would fit.
bool showsFleetAlone(const cluster::Picture& picture, const LayoutOptions& options);
void layOutFleetAlone(FrameBuilder& frame);

Layout gridLayoutOf(const cluster::Picture& picture, const LayoutOptions& options);

} // namespace maqueta::diagram
