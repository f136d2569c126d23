// Finds the evidence and the remedy for each cause of failure that a picture has. The functions
// for one sort of cause are in the file that is named beside them.
#pragma once

#include "api/view/cluster_view.h"
#include "picture/picture.h"
#include "traffic/rules.h"

namespace maqueta::cluster {

// The rest of the picture must be finished.
void paintDiagnoses(const World& world, const api::ClusterView& view, const traffic::Rules& rules,
                    Picture& picture);

// A diagnosis of a workload under construction. Pointers begin at the spec of its pods.
struct WorkloadCase {
    const World& world;
    const api::ClusterView& view;
    const Picture& picture;
    const api::PodSpec& asked; // As the template has it, without the defaults of a pod.
    Diagnosis& out;

    Field field(const std::string& pointer) const;
    void blame(const std::string& pointer, base::Sentence advice) const;
    void offer(base::Sentence label, const std::string& pointer, base::Json value) const;
    void offer(base::Sentence label, Intervention action) const;
    // Offers to end the first fault of that machine, if it has one.
    void offerRepair(const MachinePicture& machine) const;
    // Returns "/containers/0" or "/initContainers/1".
    std::string pointerOf(std::string_view container) const;
};

// machines.cpp. Adds to the faults, once the picture has its machines and processes.
void paintMistakes(const World& world, Picture& picture);
// scheduling.cpp
void diagnoseScheduling(const WorkloadCase& in, const api::Pod& pod, const PodPicture& shown);
// containers.cpp
void diagnoseContainer(const WorkloadCase& in, const api::Pod& pod, const Trouble& trouble);
void diagnoseMissingData(const WorkloadCase& in, const api::Pod& pod);
// services.cpp
std::optional<Diagnosis> diagnosisOf(const ServicePicture& service, const traffic::Service& rule,
                                     const World& world, const api::ClusterView& view);

} // namespace maqueta::cluster
