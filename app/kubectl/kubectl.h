// What a line at the prompt means: a question that the API server's picture answers at once, or an
// act that is asked of the cluster like any other, so that undo and the journal know it.
//
// The words, tables and refusals are kubectl's own. What kubectl can do and this model cannot, it
// says, with what to do instead; nothing of a line is passed over.
#pragma once

#include "app/server/kubelet/programs.h"
#include "cluster/world.h"

#include <QString>

#include <vector>

namespace maqueta::app {

struct KubectlAnswer {
    QString text = {};                            // to be printed at once; may be empty
    std::vector<cluster::Intervention> acts = {}; // their answers come with the cluster's time
    std::optional<PodProgram> program = {};       // of exec: its request is the one act
};

// `world` is the displayed moment. Files are read from the folder that the program runs in.
KubectlAnswer kubectl(const QString& line, const cluster::World& world);

// What kubectl prints when the API has answered ("deployment.apps/web scaled"), and while a drain
// waits for a budget.
QString kubectlOutcome(const cluster::Intervention& act, const cluster::Beat& answered);

// What kubectl prints of a program that ran in a pod.
QString kubectlOutcome(const ProgramOutput& output);

} // namespace maqueta::app
