#include "app/playback/lessons/spoiler_filter.h"

#include "application/graph.h"
#include "lessons/exercise/tools.h"

#include <utility>

namespace maqueta::app {
namespace {

base::Sentence symptomOf(const cluster::PodPicture& pod) {
    if (pod.machine < 0) return {MAQUETA_TEXT("Trouble", "it has no node")};
    if (pod.restarts > 0 || pod.phase == "Failed")
        return {MAQUETA_TEXT("Trouble", "it does not stay up")};
    return {pod.running ? MAQUETA_TEXT("Trouble", "it is not ready")
                        : MAQUETA_TEXT("Trouble", "it does not run")};
}

} // namespace

void keepSymptoms(cluster::Picture& picture) {
    for (std::size_t i = 0; i < picture.pods.size(); ++i) {
        const cluster::PodPicture& seen = picture.pods[i];
        const cluster::Trouble trouble = picture.troubleOf(seen);
        if (trouble.empty() && seen.message.empty() && seen.obstacle.empty()) continue;
        cluster::PodPicture& pod = picture.pods.edit(i);
        pod.message.clear();
        pod.obstacle = symptomOf(pod);
        if (!trouble.empty())
            pod.trouble = std::make_shared<const cluster::Trouble>(
                cluster::Trouble{trouble.word, symptomOf(pod)});
    }
    const auto silence = [](auto& all) {
        for (auto& one : all)
            if (one.complaint.reason.starts_with("Failed")) one.complaint.message.clear();
    };
    silence(picture.workloads);
    silence(picture.autoscalers);
    picture.diagnoses.clear();
    // A stopped process shows on its chip, and its menu starts it. Other faults keep their badges,
    // because they are healed there.
    std::erase_if(picture.faults, [](const cluster::FaultPicture& fault) {
        return std::holds_alternative<cluster::StartProcess>(fault.heal) || !fault.advice.empty();
    });
}

void SpoilerFilter::drawOver(views::Frame& frame) {
    frame.switches = lessons::allowed(cluster::PowerOff{}, tools_).ok();
    frame.machines = tools_.machines;
    if (hidesCauses() || !frame.picture->diagnoses.empty()) {
        auto picture = std::make_shared<cluster::Picture>(*frame.picture);
        for (cluster::Diagnosis& diagnosis : picture->diagnoses) diagnosis.dropRemedy();
        if (hidesCauses()) keepSymptoms(*picture);
        frame.picture = std::move(picture);
    }
    if (!frame.application) return;
    if (std::exchange(given_, frame.application) != frame.application) {
        auto graph = std::make_shared<application::Graph>(*frame.application);
        for (application::Problem& problem : graph->problems) problem.remedy.reset();
        if (hidesCauses()) {
            graph->problems.clear();
            for (application::Edge& edge : graph->edges) edge.refusedBy = {};
        }
        filtered_ = std::move(graph);
    }
    frame.application = filtered_;
}

} // namespace maqueta::app
