// A plate stands for one thing that keeps pods running. This file says what is on it, and how much
// room that takes at each fold.
#pragma once

#include "cluster/picture/picture.h"
#include "diagram/layout/room.h"
#include "diagram/layout/subjects/plate_grid.h"

#include <string>

namespace maqueta::diagram {

// With more workloads than these, the tiles of a fleet have the subject Workloads to themselves.
inline constexpr std::size_t mostPlatesAboveFleet = 24;

struct LayoutOptions;

struct ReplicaSetRow {
    std::size_t set = 0; // It counts DeploymentPicture::replicaSets.
    Box box;
};

struct WorkloadPlate {
    std::string ns;
    std::string name;
    // Any kind may own pods, a custom one too. A pod that nobody owns has the kind "Pod".
    std::string kind;
    // One of these counts Picture::deployments or Picture::workloads, unless it has only pods.
    std::int32_t deploymentIndex = -1;
    std::int32_t workloadIndex = -1;
    std::vector<std::uint32_t> pods = {}; // These are indices into Picture::pods.
    // These count pods, and the successes of a Job.
    std::int32_t ready = 0;
    std::int32_t wanted = 0;

    Fold fold = Fold::None; // It is never Fold::Least, whose plates have one line.
    Box box = {};
    Box handle = {}; // A click here opens a Deployment, or closes it.
    // The rest concerns an open Deployment.
    std::vector<ReplicaSetRow> rows = {};
    bool heldOpen = false; // A rollout has opened it.
    Box troubleBox = {};
    Box olderBox = {}; // It counts the ReplicaSets that have no row.

    std::string key() const { return ns + "/" + name; } // LayoutOptions::opened has these.
    const cluster::DeploymentPicture* deployment(const cluster::Picture& picture) const;
    const cluster::WorkloadPicture* workload(const cluster::Picture& picture) const;
    cluster::Trouble trouble(const cluster::Picture& picture) const;
};

// Returns the plates without their places: Deployments in their order, then all others that make
// pods, then pods that nobody owns.
std::vector<WorkloadPlate> platesOf(const cluster::Picture& picture);

// A plate has so many pods of a revision.
struct VersionCount {
    std::int64_t revision = 0;
    int pods = 0;
};
// The oldest revision comes first. There is none unless the workload rolls out.
std::vector<VersionCount> versionsOn(const cluster::Picture& picture, const WorkloadPlate& plate);

// Returns "nginx:1.27" for "registry.example.org/library/nginx:1.27".
inline std::string shortImage(const std::string& image) {
    return image.substr(image.rfind('/') + 1);
}

// Layout and painter share these measures. Their unit is the size of small words.
namespace plate_em {
inline constexpr double mark = 1.55;  // The workload's hexagon takes this much before its name.
inline constexpr double handle = 1.7; // The handle takes this much at the end of the first line.
inline constexpr double space = 0.7;  // It parts two things on a line.
inline constexpr double line = 1.3;
inline constexpr double podPitch = 2.1;
constexpr double margin(Fold fold) {
    return fold == Fold::None ? 0.85 : 0.55;
}
// The first line has this height.
constexpr double head(Fold fold) {
    return fold == Fold::None ? 2.7 : 1.9;
}
} // namespace plate_em

// It measures a plate once, and then knows its size at every fold and scale.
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
    bool opened_ = false;           // A person has opened it.
    std::vector<std::size_t> sets_; // These get a row when it is open.
    std::size_t olderSets_ = 0;
    // These are widths, in the unit of plate_em.
    double name_ = 0, kind_ = 0, count_ = 0, word_ = 0, plain_ = 0, versions_ = 0, image_ = 0;
};

} // namespace maqueta::diagram
