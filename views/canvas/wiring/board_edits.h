// Every change that a person makes on the board leaves through this tool. It has the places of the
// units kept first, so that the change moves nothing, and it shows what came of the change.
//
// Positions are kept once the structure has been unchanged for two simulated seconds, or before the
// user's next edit. Keeping them at once would freeze the order in which a file's objects arrive,
// and a wall-clock timer would fire in the middle of a paused file. While the user builds, the view
// shifts only to keep everything in sight, and zooms only when shifting is not enough.
#pragma once

#include "application/wiring/wire.h"
#include "sim/time.h"
#include "views/canvas/arrange.h"
#include "views/canvas/wiring/canvas_tool.h"

#include <functional>

namespace maqueta::views {

struct EditAnswer;

class BoardEdits : public CanvasTool {
public:
    using CanvasTool::CanvasTool;

    // Sends the act, or says why there is none. The unit that it makes gets the place, if given.
    // `refused` is called when there is no act, or when the API refuses it.
    void send(const application::Wire& wire, std::optional<diagram::Point> place = {},
              std::function<void()> refused = {});
    // The moves are one step of undo.
    void moveUnits(const CardMoves& moves);
    void tidyUp();
    // A person is about to change something, so every unit keeps its place from now on.
    void settle();
    void answer(const EditAnswer& said);
    bool building() const { return building_; }
    // Units come that nobody has placed by hand. The view may follow them.
    bool arriving() const { return !atRest_ && !building_; }

    void follow() override;

private:
    void report();
    void watchStructure();
    void showResult();

    std::vector<std::string> keys_;
    std::size_t links_ = 0;
    std::string groupBy_;
    sim::Time changedAt_;
    bool atRest_ = false;
    bool building_ = false;
    application::Wire sent_;  // Sent, but not yet answered by the API.
    application::Wire taken_; // Accepted, but not yet on the board.
    std::function<void()> ifRefused_;
};

} // namespace maqueta::views
