// Finds the scheduling decision that the current caption describes. It asks the Scheduler as it was
// at that time, because the Scheduler also counts pods whose bindings are not yet in etcd.
#pragma once

#include "history/history.h"
#include "picture/words/scheduler_choice.h"

#include <memory>

namespace maqueta::app {

class ToldChoice {
public:
    // Returns null if `told` is not about scheduling. The last result is cached, because computing
    // it replays a part of the run.
    std::shared_ptr<const cluster::SchedulerChoice>
    of(const cluster::Beat& told, const history::History& history, const cluster::Picture& picture,
       const std::optional<cluster::Beat>& decision = {});
    void forget() { told_ = 0; }

private:
    cluster::RecordSeq told_ = 0;
    std::shared_ptr<const cluster::SchedulerChoice> choice_;
};

} // namespace maqueta::app
