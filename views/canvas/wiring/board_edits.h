// Sends the user's edits on the board to the cluster, and shows their results. It first saves the
// positions of the units, so that an edit moves nothing.
//
// Positions are kept once the structure has been unchanged for two simulated seconds, or before the
// user's next edit. Keeping them at once would freeze the order in which a file's objects arrive,
// and a wall-clock timer would fire in the middle of a paused file. While the user builds, the view
// shifts only to keep everything in sight, and zooms only when shifting is not enough.
#pragma once

#include "sim/time.h"
#include "views/canvas/wiring/board_editor.h"

#include <future>

namespace maqueta::views {

struct EditAnswer;

class BoardEdits : public BoardEditor {
public:
    using BoardEditor::BoardEditor;

    bool startsWires(const application::ObjectId& id) const override;
    application::Wire wire(const application::ObjectId& from, const application::ObjectId& to,
                           application::Use use) const override;
    application::Wire unwire(const Part& edge) const override;
    std::optional<QString> nameOf(const Part& part) const override;
    application::Wire rename(const Part& part, const QString& name) const override;
    void moveUnits(const CardMoves& moves) override;
    void settle() override;

    void tidyUp();
    void answer(const EditAnswer& said);
    bool building() const { return building_; }
    // Whether units are appearing that the user did not place. The view may zoom to show them.
    bool arriving() const { return !atRest_ && !building_; }

    void follow() override;

protected:
    void carryOut(const application::Wire& wire) override;

private:
    using Places = std::map<std::string, diagram::Point>;

    void moveAllTo(const Places& places);
    const application::Graph* graph() const; // Also in a view without a board. May be null.
    void report();
    void watchStructure();
    void showResult();

    std::vector<std::string> keys_;
    std::size_t links_ = 0;
    std::string groupBy_;
    sim::Time changedAt_;
    bool atRest_ = false;
    bool building_ = false;
    application::Wire sent_;     // Sent, but not yet answered by the API.
    application::Wire taken_;    // Accepted, but not yet on the board.
    std::future<Places> tidied_; // Of a large board. Its destructor waits for the thread.
};

} // namespace maqueta::views
