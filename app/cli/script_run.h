// A script as it is played on a history: acts at their time, and what is expected judged.
#pragma once

#include "app/cli/script.h"
#include "expectations/watch.h"
#include "history/history.h"

#include <string>
#include <vector>

namespace maqueta::app {

// What became of one expectation.
struct Checked {
    int line = 0; // of the script
    bool ok = false;
    std::string message; // what was expected; when it failed also what was, and why
};

// An act `exec` of the script has printed this so far.
struct RanCommand {
    int line = 0;
    cluster::ExecInContainer act;
    std::string output = {};
    std::optional<int> status = {}; // It is missing while the command runs.
};

class ScriptRun {
public:
    // Times count from the history's moment. Both must live as long as this does.
    ScriptRun(history::History& history, const Script& script);

    // Runs to that moment. The first refused act ends it with its reason.
    base::Status runTo(sim::Time until);
    // Every expectation that is judged by now, as they stand in the script.
    std::vector<Checked> checked() const;
    const std::vector<RanCommand>& commands() const { return commands_; }

private:
    // An expectation that is not decided yet.
    struct Open {
        std::size_t entry;
        expectations::Watch watch;
    };
    base::Status act(const ScriptEntry& entry, const cluster::Intervention& what);
    void advance(sim::Time until);
    void lookAgain();
    void takeOutputs();

    history::History& history_;
    const Script& script_;
    sim::Time begin_;
    std::optional<cluster::World> start_; // It is kept only for a script that expects something.
    std::size_t next_ = 0;
    std::vector<Open> open_;
    std::vector<RanCommand> commands_;
    struct Judged {
        std::size_t number;
        Checked checked;
    };
    std::vector<Judged> verdicts_;
};

} // namespace maqueta::app
