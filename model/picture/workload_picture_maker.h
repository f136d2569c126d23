// Fills the parts of a picture that tell of workloads; and whom a pod belongs to.
#pragma once

#include "api/kinds/pod.h"
#include "picture/picture.h"
#include "store/value.h"

namespace maqueta::cluster {

// The owner that a person made: the Deployment of a ReplicaSet, the CronJob of a Job, the pod
// itself when it has none.
struct PodOwner {
    std::string kind;
    std::string name;
};
PodOwner ownerOf(const store::Root& root, const api::Pod& pod);

void paintWorkloads(const store::Root& root, Picture& picture);
AutoscalerPicture autoscalerPictureOf(const api::Object& object);

// Of its first container; empty when it has none.
std::string firstImage(const api::PodSpec& spec);

} // namespace maqueta::cluster
