// A plate is the box of one workload in the Workloads view. This file says what is on it, and how
// much room that takes at each fold.
//
// A problem replaces other content, so that the workers below do not move. Only an open Deployment
// grows by a line or two. A rollout opens its Deployment at the two roomy folds. One that the user
// has opened has its rows at every fold: four, unless more ReplicaSets have pods. System workloads
// have one line and come last.
#pragma once

#include "diagram/layout/room.h"
#include "diagram/layout/subjects/plate_grid.h"
#include "picture/picture.h"

#include <string>

namespace maqueta::diagram {

// With more workloads than this, and in every what-if, the Workloads view shows only the fleet.
inline constexpr std::size_t mostPlatesAboveFleet = 24;

struct LayoutOptions;

struct ReplicaSetRow {
    std::size_t set = 0; // Index into WorkloadPicture::replicaSets.
    Box box;
};

struct WorkloadPlate {
    std::string ns;
    std::string name;
    // Any kind may own pods, a custom one too. A pod that nobody owns has the kind "Pod".
    std::string kind;
    // Index into Picture::deployments or Picture::workloads. Both are -1 if it has only pods.
    std::int32_t workloadIndex = -1;
    std::vector<std::uint32_t> pods = {}; // Indices into Picture::pods.
    // Numbers of pods; for a Job, of successes.
    std::int32_t ready = 0;
    std::int32_t wanted = 0;

    Fold fold = Fold::None; // Never Fold::Least, whose plates have one line.
    Box box = {};
    Box handle = {}; // A click here opens a Deployment, or closes it.
    // The rest concerns an open Deployment.
    std::vector<ReplicaSetRow> rows = {};
    bool heldOpen = false; // A rollout has opened it.
    Box troubleBox = {};
    Box olderBox = {}; // The note that counts the ReplicaSets without a row.

    std::string key() const { return ns + "/" + name; } // As in LayoutOptions::opened.
    const cluster::WorkloadPicture* workload(const cluster::Picture& picture) const;
    cluster::Trouble trouble(const cluster::Picture& picture) const;
};

// Returns the plates without their places: Deployments in their order, then all others that make
// pods, then pods that nobody owns.
std::vector<WorkloadPlate> platesOf(const cluster::Picture& picture);

// The pods of one revision, numbered as by `kubectl rollout history`. An image tag would not do,
// because a changed variable makes a revision, too.
struct VersionCount {
    std::int64_t revision = 0;
    int pods = 0;
};
// The oldest revision comes first. There is none unless the workload rolls out.
std::vector<VersionCount> versionsOn(const cluster::Picture& picture, const WorkloadPlate& plate);

// Returns "nginx:1.27" for "registry.example.org/library/nginx:1.27".
inline std::string shortImage(const std::string& image) {
    const std::string named = image.substr(0, image.find('@'));
    return named.substr(named.rfind('/') + 1);
}

// Layout and painter share these measures. Their unit is the size of small words.
namespace plate_em {
inline constexpr double mark = 1.55;  // Width of the hexagon before the name.
inline constexpr double handle = 1.7; // Width of the handle at the end of the first line.
inline constexpr double space = 0.7;  // Between two things on a line.
inline constexpr double line = 1.3;
inline constexpr double podPitch = 2.1;
constexpr double margin(Fold fold) {
    return fold == Fold::None ? 0.85 : 0.55;
}
// Height of the first line.
constexpr double head(Fold fold) {
    return fold == Fold::None ? 2.7 : 1.9;
}
} // namespace plate_em

// Measures a plate once, and then gives its size at every fold and scale.
class PlateSizer {
public:
    PlateSizer(const cluster::Picture& picture, const LayoutOptions& options, WorkloadPlate plate);

    const WorkloadPlate& plate() const { return plate_; }
    // Where not all plates find room, those with the lowest number stay.
    int urgency() const;
    // Small words have the size `words`, and a name at Fold::None has the size `title`.
    PlateCell cell(Fold fold, double words, double title) const;
    WorkloadPlate placed(const Box& box, Fold fold, double words) const;

private:
    bool isOpen(Fold fold) const;
    double troubleLines() const;

    WorkloadPlate plate_;
    bool hasHandle_ = false;
    bool opened_ = false;           // Opened by the user.
    std::vector<std::size_t> sets_; // The ReplicaSets that get a row when it is open.
    std::size_t olderSets_ = 0;
    // Widths, in the unit of plate_em.
    double name_ = 0, kind_ = 0, count_ = 0, word_ = 0, plain_ = 0, versions_ = 0, image_ = 0;
};

} // namespace maqueta::diagram
