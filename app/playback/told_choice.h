// The decision of the Scheduler that a caption tells of. The Scheduler of that moment is asked,
// because it also counts pods whose bindings are still on their way to the store.
#pragma once

#include "history/history.h"
#include "picture/words/scheduler_choice.h"

#include <memory>

namespace maqueta::app {

class ToldChoice {
public:
    // Null for a beat about something else. Asking replays a part of the run, so the last answer is
    // kept.
    std::shared_ptr<const cluster::SchedulerChoice>
    of(const cluster::Beat& told, const history::History& history, const cluster::Picture& picture);
    void forget() { told_ = 0; }

private:
    cluster::RecordSeq told_ = 0;
    std::shared_ptr<const cluster::SchedulerChoice> choice_;
};

} // namespace maqueta::app
