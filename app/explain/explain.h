// The half of `maqueta explain` that answers about one pod in a dump of a real cluster.
#pragma once

#include "api/object.h"
#include "app/input/input_options.h"
#include "base/result.h"
#include "scheduler/framework/explain.h"
#include "scheduler/framework/scoring.h"

#include <string>
#include <vector>

namespace maqueta::app {

struct PodQuestion {
    std::vector<std::string> dump; // files and folders
    std::string pod;               // its manifest
    scheduler::Scoring scoring = scheduler::Scoring::LeastAllocated;
    bool json = false;
    InputOptions options = {};
};
struct PodAnswer {
    base::Ref<const api::Pod> pod;
    scheduler::Explanation verdict;
    std::vector<std::string> remarks;
};
base::Result<PodAnswer> answerAbout(const PodQuestion& question);
// Prints the answer as text or JSON; the exit status.
int explainPod(const PodQuestion& question);

} // namespace maqueta::app
