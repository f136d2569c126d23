// Makes pictures of a cluster, one after another. Whoever shows a cluster for a while keeps one:
// what did not change since its last picture is shared with that, and costs nothing. Any worlds
// will do, in any order: moments of one run, another branch, the same moment again. A maker stays
// on the thread of its worlds; its pictures go wherever they are wanted.
#pragma once

#include "picture/kept/pod_pictures.h"
#include "picture/traffic_picture_maker.h"
#include "traffic/known.h"

namespace maqueta::cluster {

class PictureMaker {
public:
    void setScope(PictureScope scope) { scope_ = std::move(scope); }
    Picture make(const World& world) { return make(world, scope_); }
    // A picture of everything, regardless of the scope. Shares its pods with the other pictures.
    Picture makeWhole(const World& world) { return make(world, {.system = true}); }

private:
    Picture make(const World& world, const PictureScope& scope);
    void paintSnapshots(const World& world, Picture& picture);

    PictureScope scope_;
    MachinePictures machines_;
    PodPictures pods_;
    base::Ref<const traffic::Known> traffic_; // The last picture had this.
    Signs signs_;                             // Derived from `traffic_`.
    store::Table counted_;                    // The source of keptKinds_.
    std::vector<std::pair<std::string, std::int64_t>> keptKinds_;
    std::vector<std::pair<store::Table, SnapshotPicture>> snapshots_; // The last picture had these.
};

} // namespace maqueta::cluster
