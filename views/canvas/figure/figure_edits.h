// Turns the gestures on a figure into changes of its side file, which holds the user's corrections
// to the drawing. The objects of the cluster do not change.
#pragma once

#include "application/figure/side_file.h"
#include "diagram/application/board.h"
#include "views/canvas/wiring/board_editor.h"

namespace maqueta::views {

class FigureEdits : public BoardEditor {
    Q_OBJECT

public:
    using BoardEditor::BoardEditor;

    bool startsWires(const application::ObjectId& id) const override;
    application::Wire wire(const application::ObjectId& from, const application::ObjectId& to,
                           application::Use use) const override;
    application::Wire unwire(const Part& edge) const override;
    std::optional<QString> nameOf(const Part& part) const override;
    application::Wire rename(const Part& part, const QString& name) const override;
    void moveUnits(const CardMoves& moves) override;

    // Sets the side file that the board now shows.
    void setShown(application::SideFile side);
    // Sets a side file that the board does not show yet. Further corrections build on it.
    void expect(application::SideFile side);
    const application::SideFile& sideFile() const { return side_; }
    // Copies the side file, stores the shown layout in the copy, applies `change`, and emits
    // corrected().
    void correct(const std::function<void(application::SideFile&)>& change);

Q_SIGNALS:
    void corrected(const maqueta::application::SideFile& side);

protected:
    void carryOut(const application::Wire& wire) override;

private:
    // Returns the boxes that `end` stands for: if it is one of several selected boxes, a call
    // applies to each of them.
    std::vector<application::ObjectId> withSelected(const application::ObjectId& end,
                                                    const application::ObjectId& otherEnd) const;
    std::string labelOf(const application::ObjectId& box) const;

    application::SideFile side_;
    bool isShown_ = false;
};

// Removes the box's lines and its group's frame from `layout`, so that they are laid out again.
void releaseBox(const diagram::Unit& box, application::SavedLayout& layout);

} // namespace maqueta::views
