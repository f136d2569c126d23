// The interface that turns gestures on a board into edits. In the Application view they edit the
// cluster's objects (BoardEdits). On a figure they correct only the drawing (FigureEdits).
#pragma once

#include "application/wiring/wire.h"
#include "views/canvas/arrange.h"
#include "views/canvas/wiring/canvas_tool.h"

#include <functional>

namespace maqueta::views {

class BoardEditor : public CanvasTool {
public:
    using CanvasTool::CanvasTool;

    // These say what a gesture would do, and change nothing. The scene must have a board, except
    // for renaming.
    virtual bool startsWires(const application::ObjectId& id) const = 0;
    virtual application::Wire wire(const application::ObjectId& from,
                                   const application::ObjectId& to, application::Use use) const = 0;
    virtual application::Wire unwire(const Part& edge) const = 0;
    virtual std::optional<QString> nameOf(const Part& part) const = 0; // Empty if not renamable.
    virtual application::Wire rename(const Part& part, const QString& name) const = 0;

    // Applies the wire's edit, or tells the user why it is invalid. A unit that the edit creates is
    // put at `place`, if given. `refused` is called if the wire is invalid or the API rejects it.
    void send(const application::Wire& wire, std::optional<diagram::Point> place = {},
              std::function<void()> refused = {});
    // The moves are one step of undo.
    virtual void moveUnits(const CardMoves& moves) = 0;
    // Called before an edit. Saves the position of every unit, so that the edit moves none.
    virtual void settle() {}

protected:
    virtual void carryOut(const application::Wire& wire) = 0;

    std::function<void()> ifRefused_; // The `refused` callback of the last send().
};

} // namespace maqueta::views
